// The visitor's tour on the real `breakwater dev`. It uses no fixture and no mock: only the command, what it prints, and Chromium.
import { execFileSync, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, writeFileSync } from "node:fs";
import { expect } from "chai";
import type { Browser, Locator, Page } from "playwright-core";
import type { PageState } from "../../committee/page/types.ts";
import type { PanelState } from "../../scripts/dev/panel-types.ts";
import { expectNearly } from "../fixtures/nearly.ts";
import { aDev } from "./aDev.ts";
import type { Dev } from "./aDev.ts";
import { expectUsable, launchBrowser, says } from "./browser.ts";

const PATIENCE_MS = 180_000;
/** What one wstETH is worth in WETH. */
const STAKED_RATE = 1.2;

describe("A visitor of breakwater dev", function () {
  this.timeout(900_000);
  // Each test goes on from where the one before has ended.
  this.bail(true);
  let dev: Dev;
  let browser: Browser;
  let page: Page;

  const see = (text: string | RegExp): Promise<void> => says(page, text, PATIENCE_MS);
  const press = (name: string): Promise<void> => page.getByRole("button", { name, exact: true }).click();
  const open = (name: string | RegExp): Promise<void> => page.getByRole("link", { name }).first().click();
  const listProcesses = (): string => execFileSync("ps", ["-eo", "args"], { encoding: "utf8" });

  const findRow = (symbol: string): Locator => page.getByRole("listitem", { name: symbol, exact: true });

  /** Score and LTV in an asset's card of the markets. */
  async function readRow(symbol: string): Promise<{ readonly score: number; readonly ltv: number }> {
    const [, score, ltv] = /Fall risk\s(\d+)[^]*LTV\s([\d.]+)/.exec(await findRow(symbol).innerText())!;
    return { score: Number(score), ltv: Number(ltv) };
  }

  async function readStakedRate(): Promise<number> {
    const readPrice = async (symbol: string): Promise<number> =>
      Number(/USD\s([\d,.]+)/.exec(await findRow(symbol).innerText())![1]!.replaceAll(",", ""));

    return (await readPrice("wstETH")) / (await readPrice("WETH"));
  }

  const readState = async (): Promise<PageState> =>
    (await (await fetch(new URL("api/state", dev.pageUrl))).json()) as PageState;

  async function expectHealthyLedger(): Promise<void> {
    const { checks, seats } = (await readState()).committee;

    expect(checks.filter(({ name, ok }) => !ok && /^(keeper|keeping|ledger|bond)$/.test(name))).to.deep.equal(
      [],
    );
    expect(seats.filter(({ suspended }) => suspended)).to.deep.equal([]);
  }

  before(async () => {
    dev = await aDev();
    browser = await launchBrowser();
    page = await (await browser.newContext({ viewport: { width: 360, height: 740 } })).newPage();
    page.setDefaultTimeout(PATIENCE_MS);
  });

  after(async () => {
    await dev.stop();
    await browser.close();
  });

  it("votes, queues and executes, proposes, and sees a crash and a stuck feed answered", async () => {
    const errors: Error[] = [];
    page.on("pageerror", (error) => errors.push(error));
    expect(existsSync(dev.recordFile)).to.equal(true);

    await page.goto(dev.pageUrl);
    await see("Connected: 0x7099…79C8");
    await expectHealthyLedger();
    await see("The pool is calm");
    await open("Markets");
    await see("The pool is calm");
    await see("All of the debt was judged (38 loans)");
    await open("Record");
    await see("move a price and skip a day");
    await open("Votes");
    const drain = page.getByRole("link", { name: /reserve factor/ });
    // A card's `innerText` is empty until the browser has laid it out, which it puts off (`content-visibility`).
    expect(await drain.textContent()).to.match(
      /Risk class Strict[^]*2,000 WETH[^]*For 60,000[^]*Against 12,000[^]*20,000 votes short/,
    );

    await open(/Risk class Low.*Raise the LTV of WBTC/);
    await see("You have 65,000 votes.");
    await press("Vote for");
    await see("You voted for, with 65,000 votes.");
    await page.reload();
    await see("You voted for, with 65,000 votes.");
    await page.getByRole("row", { name: "You For 65,000" }).waitFor();
    expect(await page.getByRole("button", { name: "Vote against" }).count()).to.equal(0);

    expect(
      (await page.getByRole("complementary", { name: "Test chain" }).boundingBox())?.height,
    ).to.be.at.most(40);
    await page.getByText("Test chain: move a price or skip time").click();
    await expectUsable(page);
    await press("Skip to the vote's next stage");
    await see("has closed.");
    await see(
      /USDC” failed only because of the gate: it had 60,000 votes, and needed 80,000 instead of 40,000/,
    );
    await press("Queue");
    await see("It can be executed in");
    await press("Skip to the vote's next stage");
    await see("This vote can be executed now.");
    await see("Anybody may execute it now.");
    await press("Execute");
    await see("Passed and executed");

    await open("Markets");
    await findRow("WBTC")
      .filter({ hasText: /LTV75\.0\s%/ })
      .waitFor();

    expect(await dev.propose())
      .to.contain("Low so far.")
      .and.to.contain("Not known yet:")
      .and.to.match(/Proposed as \d+/);
    await open("Votes");
    await see("Raise the LTV of LINK");
    await page.getByText("Ended votes (2)").click();
    await drain.scrollIntoViewIfNeeded();
    expect(await drain.textContent()).to.contain("Defeated: 20,000 votes short");

    await open("Markets");
    await see(/Set the loan limit \(LTV\) of WBTC to 75\.0\s%/);
    expect(await findRow("WBTC").innerText()).not.to.match(/normally\s73/);
    expect((await readRow("WBTC")).ltv, "the steward keeps the raise").to.equal(75);
    const calm = await readRow("WETH");
    const calmRow = await findRow("WETH").innerText();
    await press("Move the price");
    await see("3 hours have passed");
    await page.getByText(/USD\s[\d,.]+/.exec(calmRow)![0]).waitFor({ state: "detached" });
    await see("The pool is in danger");
    const crashed = await readRow("WETH");
    expect(crashed.score).to.be.above(calm.score);
    expect(crashed.ltv).to.be.below(calm.ltv);
    await see(/rewards in RWD .* are suspended/);
    await see("500,000 USDC in the refuge");
    expect(await readStakedRate()).to.be.within(STAKED_RATE - 1e-4, STAKED_RATE + 1e-4);

    await open("My loan");
    await see(/A keeper sold [\d.]+\sWETH/);
    await page.locator("summary", { hasText: "History" }).click();
    await see(/A keeper repaid/);
    await see("no liquidation");

    await open("Markets");
    await page.getByRole("complementary").getByLabel("Asset").selectOption("LINK");
    await press("Stick the feed");
    await findRow("LINK").getByText("Frozen").waitFor();
    expect(await page.locator("li.asset", { hasText: "Frozen" }).count()).to.equal(1);
    await expectUsable(page);
    expect(errors).to.deep.equal([]);
  });

  it("skips to a later vote, and finds the own proposal scored on the way", async () => {
    await press("Release the feed");
    await see("reports again");
    // With these three hours, the next vote opens after the score window of the first has closed.
    await press("Move the price");
    await see("3 hours have passed");
    writeFileSync(
      dev.proposalFile,
      "# Reopen LINK\nunfreeze LINK\nrestore LINK's LTV\nswitch on borrowing of LINK\n",
    );
    expect(await dev.propose("--accept Elevated")).to.contain("Allows deposits and loans of LINK again.");

    await open("Votes");
    await open(/Reopen LINK/);
    await press("Skip to the vote's next stage");
    await see("Voting on “Reopen LINK” has opened.");

    await open("Votes");
    await open(/Risk class Low.*Raise the LTV of LINK/);
    await see("Vote for");
  });

  it("is not told to execute a vote whose condition fails", async () => {
    await press("Vote for");
    await see("You voted for");
    await press("Skip to the vote's next stage");
    await press("Queue");
    await see("It can be executed in");
    await press("Skip to the vote's next stage");
    await see("LINK” is over.");

    await page.getByRole("complementary").getByLabel("Asset").selectOption("WETH");
    await press("Move the price");
    await see("3 hours have passed");
    await see(/condition fails/);
    await press("Skip to the vote's next stage");
    await see("“Raise the LTV of LINK” has waited another day.");
    await expectHealthyLedger();
  });

  it("sticks and releases the feed of wstETH with that of ether", async () => {
    await open("Markets");
    await press("Stick the feed");
    await findRow("wstETH").getByText("Frozen").waitFor();
    expect(await readStakedRate()).to.be.within(STAKED_RATE - 1e-4, STAKED_RATE + 1e-4);

    const stuckPrice = /USD\s[\d,.]+/.exec(await findRow("WETH").innerText())![0];
    await press("Release the feed");
    await see("reports again");
    await findRow("WETH").filter({ hasNotText: stuckPrice }).waitFor();
    expect(await readStakedRate()).to.be.within(STAKED_RATE - 1e-4, STAKED_RATE + 1e-4);
  });

  it("drops a price and skips a day, and sees the CNN and the Transformer judged on the fall", async () => {
    await open("Record");
    await page.getByRole("complementary").getByLabel("Asset").selectOption("WBTC");
    await press("Move the price");
    await see("3 hours have passed");
    await page.getByText("The newest forecasts").click();
    const fall = page.getByRole("row", { name: /^WBTC fell/ });
    expect(await fall.count()).to.equal(0);

    await press("Skip a day");
    await see("The tab Record shows what came of the forecasts.");
    await fall.first().waitFor({ timeout: 5_000 });

    const scores = await page.locator(".comparisons li").allInnerTexts();
    expect(scores.map((row) => /^\w+/.exec(row)?.[0])).to.have.members(["CNN", "Transformer"]);
    await see(/rest on \d+\soutcomes from \d+\sdays, with \d+\sfalls/);
    await expectUsable(page);

    const { trial, committee } = await readState();
    for (const { evidence, records } of trial!.models) {
      expect(records!.map(({ forecasts }) => forecasts)).to.deep.equal([
        evidence!.outcomes,
        evidence!.outcomes,
      ]);
      expectNearly(evidence!.brierLoss, records![0]!.brierLoss, 1e-9);
    }
    await expectHealthyLedger();
    expect(committee.seats.map(({ brierLoss }) => brierLoss)).not.to.include(null);
  });

  it("plays the first hours of August 2024, and stops them", async () => {
    const before = (await readState()).committee.round!.number;

    await press("Play August 2024");
    await see(/August 2024, hour [1-9] of/);
    await press("Stop August 2024");
    await see("has stopped after");

    const { play } = (await (await fetch(new URL("dev/state", dev.pageUrl))).json()) as PanelState;
    const rounds = (await readState()).committee.round!.number - before;
    expect(play!.isRunning).to.equal(false);
    expect(rounds).to.be.within(play!.played, play!.played + 1);
  });

  it("is told which port is in use when starting a second one", () => {
    const { status, stderr } = spawnSync(process.execPath, dev.command, {
      cwd: dev.folder,
      encoding: "utf8",
    });

    expect(status).to.equal(1);
    expect(stderr).to.match(/^Port \d+ on 127\.0\.0\.1 is in use: .* another --port\.\n$/);
    expect(existsSync(dev.recordFile)).to.equal(true);
  });

  it("ends it with Ctrl-C, which leaves no process", async () => {
    expect(listProcesses().split(dev.folder).length - 1, "nodes").to.equal(4);

    process.kill(-dev.process.pid!, "SIGINT");
    expect(await once(dev.process, "exit")).to.deep.equal([0, null]);
    expect(listProcesses()).not.to.contain(dev.folder);
  });
});
