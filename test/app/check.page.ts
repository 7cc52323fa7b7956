import { expect } from "chai";
import type { Page } from "playwright-core";
import type { CheckState } from "../../committee/page/check-types.ts";
import type { MarketState } from "../../committee/page/types.ts";
import { aCheck } from "./aCheck.ts";
import { aMarket, aState } from "./aState.ts";
import { hurry, says, textOf, visit } from "./browser.ts";

/** Longer than the page waits for news, when it is hurried. */
const SLOW_MS = 1_200;

describe("Checking a score in the browser", () => {
  let check: CheckState;
  let scoreBps: number;
  before(async () => {
    ({ check, scoreBps } = await aCheck());
  });

  const visitWith = (
    answer: () => CheckState | Promise<CheckState>,
    test: (page: Page) => Promise<void>,
    shown: Partial<MarketState> = { members: [] },
  ) => {
    // The median of five that lie one bps apart, and their deviation from it.
    const score = {
      ...aMarket().score!,
      observedAt: check.header.observedAt,
      scoreBps: scoreBps + 2,
      spreadBps: 1,
    };
    const state = aState({
      markets: [
        aMarket({ score, scoredRound: check.header.round, fallBps: check.prices!.fallBps, ...shown }),
      ],
    });
    const routes = {
      "/api/state": () => Promise.resolve(state),
      "/api/check": () => Promise.resolve(answer()),
    };
    return visit({ path: `markets/${aMarket().id}`, routes, prepare: hurry }, async (page) => {
      await page.getByRole("button", { name: "Check this score" }).click();
      await test(page);
    });
  };
  const percent = (bps: number) => `${(bps / 100).toFixed(1)} %`;

  it("verifies signatures and median, and runs the member's own model with the same result, however slow the node is", () =>
    visitWith(
      () => new Promise((resolve) => setTimeout(resolve, SLOW_MS, check)),
      async (page) => {
        await says(page, "5 nodes signed it; 5 must.", 40_000);
        await says(page, `Their median is ${percent(scoreBps + 2)}, as this page has it.`);
        const done = `Your browser ran node 0's model on the prices that it signed: ${percent(scoreBps)}, the same.`;
        await says(page, done, 40_000);
        await says(page, "This browser has no wallet that could ask the chain. So this check trusts node 0");
        await says(page, "No step failed, but some points stay open.");
        expect(await page.locator(".check .problem").count()).to.equal(0);
      },
    ));

  it("finds a forged signature, another median and other prices", () => {
    const [first, ...others] = check.observations;
    const forged = { ...first!, scores: "0x0001" as const };
    const feeds = check.prices!.feeds.map((feed) => ({
      ...feed,
      decimals: 8,
      closes: feed.closes.toReversed(),
    }));
    const lie = { ...check, observations: [forged, ...others], prices: { ...check.prices!, feeds } };
    return visitWith(
      () => lie,
      async (page) => {
        await says(page, "4 of its 5 signatures are right; 5 must be.");
        await says(page, "Node 0 signed for other prices than it shows.");
        await says(page, "The check failed.");
      },
    );
  });

  it("finds a node's score and bars that were altered on their way to the page", () => {
    const attribution = {
      scoreBps,
      baselineBps: scoreBps - 100,
      attributions: [{ group: "market", bps: 100 }],
    };
    const explanations = [
      { marketId: check.marketId, scoreBps, attribution },
    ] as unknown as CheckState["explanations"];
    const shown = {
      members: [{ member: 0, scoreBps: scoreBps + 500 }],
      movedBy: [{ group: "market", bps: -900 }],
    };

    return visitWith(
      () => ({ ...check, explanations }),
      async (page) => {
        await says(page, "This page shows another score for node 0 than it signed.", 40_000);
        await says(page, "The bars on this page are not those of the signed explanation.");
        await says(page, "The check failed.");
      },
      shown,
    );
  });

  it("leaves open what the page shows of another round than the report's", () =>
    visitWith(
      () => check,
      async (page) => {
        await says(page, "are of another round than the report.", 40_000);
        await says(page, "No step failed, but some points stay open.");
      },
      { scoredRound: check.header.round - 1 },
    ));

  it("says why a score cannot be checked, and does not call it wrong", () =>
    visitWith(
      () => {
        throw new Error("There is no score to check yet.");
      },
      async (page) => {
        await says(page, "There is no score to check yet.");
        await says(page, "The score could not be checked");
        expect(await textOf(page)).not.to.contain("Do not rely");
      },
    ));
});
