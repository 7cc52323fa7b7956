// The visitor's tour on the real `breakwater dev`. It uses no fixture and no mock: only the command, what it prints, and Chromium.
import { exec, execFileSync, spawn, spawnSync } from "node:child_process";
import type { ChildProcessWithoutNullStreams } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { promisify } from "node:util";
import { expect } from "chai";
import { chromium } from "playwright-core";
import type { Browser, Locator, Page } from "playwright-core";
import { freePorts } from "../../scripts/demo/stage/members.ts";
import { expectUsable, says } from "./browser.ts";

const BREAKWATER = join(import.meta.dirname, "../../scripts/breakwater.ts");
const PATIENCE_MS = 180_000;

describe("A visitor of breakwater dev", function () {
  this.timeout(900_000);
  const folder = mkdtempSync(join(tmpdir(), "breakwater-dev-"));
  let dev: ChildProcessWithoutNullStreams;
  let options: readonly string[];
  let printed = "";
  let browser: Browser;
  let page: Page;

  const findPrinted = (pattern: RegExp): string => pattern.exec(printed)![1]!;
  const see = (text: string | RegExp): Promise<void> => says(page, text, PATIENCE_MS);
  const press = (name: string): Promise<void> => page.getByRole("button", { name, exact: true }).click();
  const open = (name: string | RegExp): Promise<void> => page.getByRole("link", { name }).first().click();
  const listProcesses = (): string => execFileSync("ps", ["-eo", "args"], { encoding: "utf8" });

  const findRow = (symbol: string): Locator => page.getByRole("row", { name: new RegExp(`^${symbol}`) });

  /** Score and LTV in an asset's row of the markets. */
  async function readRow(symbol: string): Promise<{ readonly score: number; readonly ltv: number }> {
    const cells = await findRow(symbol).locator("td b").allInnerTexts();
    return { score: Number.parseFloat(cells[0]!), ltv: Number.parseFloat(cells[1]!) };
  }

  before(async () => {
    const [port, pagePort] = (await freePorts(2)).map(String);
    options = ["dev", "--port", port!, "--page-port", pagePort!];
    dev = spawn(process.execPath, [BREAKWATER, ...options], { cwd: folder, detached: true });
    for (const stream of [dev.stdout, dev.stderr]) stream.on("data", (text) => (printed += String(text)));

    while (!printed.includes("--send\n")) {
      expect(dev.exitCode, printed).to.equal(null);
      await delay(200);
    }

    browser = await chromium.launch({ executablePath: process.env["CHROMIUM"] ?? "chromium" });
    page = await (await browser.newContext({ viewport: { width: 360, height: 740 } })).newPage();
    page.setDefaultTimeout(PATIENCE_MS);
  });

  after(async () => {
    dev.kill();
    await browser.close();
    rmSync(folder, { recursive: true });
  });

  it("votes, queues and executes, proposes, and sees a crash and a stuck feed answered", async () => {
    const errors: Error[] = [];
    page.on("pageerror", (error) => errors.push(error));
    expect(existsSync(join(folder, findPrinted(/Record +(\S+)/)))).to.equal(true);

    await page.goto(findPrinted(/Page +(\S+)/));
    await see("Connected: 0x7099…79C8");
    const drain = page.getByRole("link", { name: /reserve factor/ });
    // A card's `innerText` is empty until the browser has laid it out, which it puts off (`content-visibility`).
    expect(await drain.textContent()).to.match(
      /High risk[^]*2,000 WETH[^]*For 60,000[^]*Against 12,000[^]*20,000 votes short/,
    );

    await open(/Low risk.*Lower the LTV of WBTC/);
    await see("You have 45,000 votes.");
    await press("Vote for");
    await see("You voted for, with 45,000 votes.");
    await page.reload();
    await see("You voted for, with 45,000 votes.");
    await see("45,000 more votes came after");
    expect(await page.getByRole("button", { name: "Vote against" }).count()).to.equal(0);

    await page.getByText("Test chain: move a price or skip time").click();
    await expectUsable(page);
    await press("Skip to the vote's next stage");
    await see("has closed.");
    await press("Queue");
    await see("It can be executed in");
    await press("Skip to the vote's next stage");
    await see("Anybody may execute it now.");
    await press("Execute");
    await see("Passed and executed");

    await open("Markets");
    await findRow("WBTC")
      .filter({ hasText: /70\.0\s%$/ })
      .waitFor();

    const propose = findPrinted(/npx breakwater (propose .*)/);
    const { stdout } = await promisify(exec)(`"${process.execPath}" "${BREAKWATER}" ${propose}`, {
      cwd: folder,
    });
    expect(stdout)
      .to.contain("Low so far.")
      .and.to.contain("Not known yet:")
      .and.to.match(/Proposed as \d+/);
    await open("Votes");
    await see("Raise the LTV of LINK");
    await press("Skip to the vote's next stage");
    await see("has opened.");
    await page.getByRole("link", { name: /^Low risk “Raise the LTV of LINK/ }).waitFor();
    await page.getByText("Ended votes (2)").click();
    await drain.scrollIntoViewIfNeeded();
    expect(await drain.textContent()).to.contain("Defeated: 20,000 votes short");

    await open("Markets");
    await see(/Took 70\.0\s% as the normal loan limit/);
    expect(await findRow("WBTC").innerText()).not.to.match(/normally\s73/);
    const calm = await readRow("WETH");
    const calmRow = await findRow("WETH").innerText();
    await press("Move the price");
    await see("3 hours have passed");
    await page.getByText(/USD\s[\d,.]+/.exec(calmRow)![0]).waitFor({ state: "detached" });
    const crashed = await readRow("WETH");
    expect(crashed.score).to.be.above(calm.score);
    expect(crashed.ltv).to.be.below(calm.ltv);

    await open("My loan");
    await press("Use my wallet's address");
    await see(/A keeper repaid/);
    await see("no liquidation");

    await open("Markets");
    await page.getByLabel("Asset").selectOption("LINK");
    await press("Stick the feed");
    await page.getByRole("row", { name: /^LINK.*Frozen/ }).waitFor();
    expect(await page.getByRole("row", { name: /Frozen/ }).count()).to.equal(1);
    await expectUsable(page);
    expect(errors).to.deep.equal([]);
  });

  it("is told which port is in use when starting a second one", () => {
    const { status, stderr } = spawnSync(process.execPath, [BREAKWATER, ...options], {
      cwd: folder,
      encoding: "utf8",
    });

    expect(status).to.equal(1);
    expect(stderr).to.match(/^Port \d+ on 127\.0\.0\.1 is in use: .* another --port\.\n$/);
    expect(existsSync(join(folder, findPrinted(/Record +(\S+)/)))).to.equal(true);
  });

  it("ends it with Ctrl-C, which leaves no process", async () => {
    expect(listProcesses().split(folder).length - 1, "nodes").to.equal(4);

    process.kill(-dev.pid!, "SIGINT");
    expect(await once(dev, "exit")).to.deep.equal([0, null]);
    expect(listProcesses()).not.to.contain(folder);
  });
});
