// docs/protect-a-loan.md as a reader follows it: on the real `breakwater dev`, with the page's own commands, and in Chromium.
import { spawn } from "node:child_process";
import type { ChildProcessWithoutNullStreams } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { expect } from "chai";
import { chromium } from "playwright-core";
import type { Browser } from "playwright-core";
import { freePorts } from "../../scripts/local-chain/members.ts";
import { says } from "./browser.ts";

const ROOT = join(import.meta.dirname, "../..");
const BREAKWATER = join(ROOT, "scripts/breakwater.ts");
const PATIENCE_MS = 180_000;

const [port, pagePort, statusPort] = (await freePorts(3)).map(String) as [string, string, string];

/** The tutorial's commands, on free ports. */
function readCommands(): string {
  const blocks = readFileSync(join(ROOT, "docs/protect-a-loan.md"), "utf8").matchAll(/```bash\n([^]*?)```/g);

  return [...blocks]
    .map(([, block]) => block)
    .join("")
    .replaceAll(":8545", `:${port}`)
    .replaceAll(":7300", `:${pagePort}`)
    .replaceAll(":7290", `:${statusPort}`)
    .replaceAll(".breakwater/dev/", `.breakwater/dev-${port}/`);
}

describe("A reader of the tutorial on protecting a loan", function () {
  this.timeout(900_000);
  const folder = mkdtempSync(join(tmpdir(), "breakwater-tutorial-"));
  const started: ChildProcessWithoutNullStreams[] = [];
  let browser: Browser;

  /** Starts a program in a group of its own, and resolves with its output once that has these words. */
  async function startUntil(words: string, program: string, ...args: readonly string[]): Promise<string> {
    const child = spawn(program, args, { cwd: folder, detached: true });
    started.push(child);

    let printed = "";
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (printed += String(text)));

    while (!printed.includes(words)) {
      expect(child.exitCode, printed).to.equal(null);
      await delay(200);
    }
    return printed;
  }

  before(async () => {
    // With this, npx finds the command as it does in a project that has installed the package.
    mkdirSync(join(folder, "node_modules/.bin"), { recursive: true });
    const launcher = `#!/bin/sh\nexec "${process.execPath}" "${BREAKWATER}" "$@"\n`;
    writeFileSync(join(folder, "node_modules/.bin/breakwater"), launcher, { mode: 0o755 });

    browser = await chromium.launch({ executablePath: process.env["CHROMIUM"] ?? "chromium" });
    await startUntil(
      "--send\n",
      process.execPath,
      BREAKWATER,
      "dev",
      "--port",
      port,
      "--page-port",
      pagePort,
    );
  });

  after(async () => {
    for (const child of started.filter(({ exitCode }) => exitCode === null).toReversed()) {
      process.kill(-child.pid!, "SIGTERM");
      await once(child, "close");
    }

    await browser.close();
    rmSync(folder, { recursive: true });
  });

  it("protects the loan, starts a keeper that watches it, and sees it repaid in a crash", async () => {
    const page = await (await browser.newContext({ viewport: { width: 360, height: 740 } })).newPage();
    const press = (name: string): Promise<void> => page.getByRole("button", { name, exact: true }).click();
    page.setDefaultTimeout(PATIENCE_MS);

    await page.goto(`http://127.0.0.1:${pagePort}/`);
    await page.getByRole("link", { name: "My loan" }).first().click();
    await press("End the protection");
    await press("Protect this loan");
    await press("Sign and protect");
    await says(page, "This loan is protected", PATIENCE_MS);

    const printed = await startUntil("\nDone.", "bash", "-ec", `${readCommands()}printf '\\nDone.'; wait`);
    const status = JSON.parse(printed.split("\n").findLast((line) => line.startsWith("{"))!) as {
      deleverager: object;
    };

    expect(printed).to.include('"ready":true');
    // The reader's loan, and half of the 36 made-up ones.
    expect(status.deleverager).to.include({ borrowers: 19 });

    await page.getByText(/^History/).click();
    await says(page, /A keeper repaid/, PATIENCE_MS);
  });
});
