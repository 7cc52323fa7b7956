import { spawnSync } from "node:child_process";
import { globSync } from "node:fs";
import { join } from "node:path";
import { BreakwaterError } from "../../committee/lib/errors.ts";
import { defineCommand } from "../../committee/lib/command-line/command.ts";
import { runCommand } from "../command-line/run.ts";

const ROOT = join(import.meta.dirname, "../..");
const LONGEST_MS = 60_000;

const command = defineCommand({
  call: "npm run app:test --",
  about: `Tests the web app in Chromium, as a node serves it. Debian: apt-get install chromium. Elsewhere the variable CHROMIUM
names the browser.`,
  options: {},
  words: "[FILE...]",
  example: "test/app/wallet.page.ts",
  read: (_, files) => files,
});

/** Names of the same browser, as systems install it. */
const BROWSERS = ["chromium", "chromium-browser", "google-chrome", "chrome"];

function findBrowser(): string {
  const named = process.env["CHROMIUM"];
  // Prints the path of each that is there.
  const { stdout, error } = spawnSync("which", named === undefined ? BROWSERS : [named], {
    encoding: "utf8",
  });
  const [found = ""] = error === undefined ? stdout.split("\n") : [];
  if (found !== "") return found;
  const missing =
    named === undefined ? "Chromium is not installed" : `CHROMIUM names ${named}, which is no program`;
  throw new BreakwaterError(
    "BROWSER_MISSING",
    `${missing}: install it (Debian: apt-get install chromium), or name a browser in the variable CHROMIUM.`,
  );
}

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
