import { globSync } from "node:fs";
import { join } from "node:path";
import { defineCommand } from "../../committee/lib/command-line/command.ts";
import { runCommand } from "../command-line/run.ts";
import { findBrowser } from "./find-browser.ts";

const ROOT = join(import.meta.dirname, "../..");
const LONGEST_MS = 60_000;

const command = defineCommand({
  call: "npm run app:test --",
  about: `Tests the web app in Chromium, as a node serves it. Debian: apt-get install chromium. Elsewhere the variable CHROMIUM
names the browser. The tests on a running dev chain are among the long ones.`,
  options: {},
  words: "[FILE...]",
  example: "test/app/wallet.page.ts",
  read: (_, files) => files,
});

async function main(files: readonly string[]): Promise<void> {
  process.env["CHROMIUM"] = findBrowser();
  const { default: Mocha } = await import("mocha");
  const mocha = new Mocha({ timeout: LONGEST_MS });
  const chosen = files.length > 0 ? files : globSync("test/app/*.page.ts", { cwd: ROOT }).sort();
  for (const file of chosen) mocha.addFile(join(ROOT, file));
  await mocha.loadFilesAsync();
  // At once: a browser that hangs would keep the process.
  mocha.run((failures) => process.exit(failures === 0 ? 0 : 1));
}

await runCommand(command, () => Promise.resolve({ main }));
