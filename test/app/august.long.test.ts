// "Play August 2024" to its end on the real `breakwater dev`, and what a phone shows afterwards.
import { expect } from "chai";
import type { Browser } from "playwright-core";
import type { PanelState } from "../../scripts/dev/panel-types.ts";
import { aDev } from "./aDev.ts";
import type { Dev } from "./aDev.ts";
import { expectOnFirstScreen, expectUsable, launchBrowser, says } from "./browser.ts";
import { readLossClaims } from "./walk/claims.ts";
import { connectContracts } from "./walk/contracts.ts";
import { compareLosses, readLossFacts } from "./walk/losses.ts";

describe("After August 2024 in breakwater dev", function () {
  this.timeout(1_800_000);
  let dev: Dev;
  let browser: Browser;

  before(async () => {
    dev = await aDev();
    browser = await launchBrowser();
  });

  after(async () => {
    await dev.stop();
    await browser.close();
  });

  it("a phone's first screen says what was lost, as the chain has it, and what Breakwater did", async () => {
    // Half of the 36 made-up loans are protected, and the visitor's.
    const contracts = await connectContracts(dev);
    expect(Number(await contracts.deleverager.borrowerCount())).to.equal(19);

    const page = await browser.newPage({ viewport: { width: 360, height: 740 } });
    const panel = page.getByText("Test chain: move a price or skip time");
    await page.goto(`${dev.pageUrl}#/markets`);
    await panel.click();
    await page.getByRole("button", { name: "Play August 2024" }).click();
    await page.getByRole("button", { name: "Stop August 2024" }).waitFor();
    await page.getByRole("button", { name: "Stop August 2024" }).waitFor({ state: "detached", timeout: 0 });

    const { play } = (await (await fetch(new URL("dev/state", dev.pageUrl))).json()) as PanelState;
    expect(play).to.deep.equal({ played: play!.hours, hours: play!.hours, isRunning: false });

    const facts = await readLossFacts(contracts, (await contracts.provider.getBlock("latest"))!.timestamp);
    const { liquidations, repayments } = facts;
    contracts.provider.destroy();

    expect(Math.min(liquidations.length, repayments.length)).to.be.above(0);

    const sums = [`Liquidations: ${liquidations.length}`, `Early repayments: ${repayments.length}`];
    await page.reload();
    for (const sum of sums) await says(page, sum, 90_000);

    const picture = process.env["BREAKWATER_PICTURE"];
    if (picture !== undefined) await page.screenshot({ path: picture });

    for (const text of [...sums, "Written off", /LTV cut/]) await expectOnFirstScreen(page, text);
    expect(compareLosses(readLossClaims(await page.locator(".lost").innerText()), facts)).to.deep.equal([]);
    await expectUsable(page);
  });
});
