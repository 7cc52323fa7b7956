import { expect } from "chai";
import { listLtvs } from "../../app/markets/ltvs.ts";
import { listPools } from "../../app/markets/pools.ts";
import { judgePool } from "../../app/markets/verdict.ts";
import type { Verdict } from "../../app/markets/verdict.ts";
import type { WatchedState } from "../../committee/jobs/tripwires/types.ts";
import { chooseChange } from "../../committee/page/dashboard/prices.ts";
import type { PageState } from "../../committee/page/types.ts";
import {
  DAY,
  HELD_FUNDS,
  POOL,
  aRestriction,
  aStuckFeed,
  anEntry,
  someAnswers,
  someLosses,
} from "./aDashboard.ts";
import type { Changes } from "./aDashboard.ts";

function judge(changes: Changes, isOutdated = false): Verdict {
  const { state, ...answers } = someAnswers(changes);
  const [pool] = listPools({ ...answers, markets: state.markets, now: state.block.time });

  return judgePool(pool!, { ...state, now: state.block.time, isOutdated, isRecording: false });
}

const RETIRED = { loans: { collaterals: {} }, reserve: { suppliedUsd: 0, borrowedUsd: 0 } };
const OLD_FREEZE = { timeline: { restrictions: [aRestriction(0, { cause: null })] } };

const UNUSUAL_REWARDS = {
  kind: "rewards",
  title: "They flow",
  isUnusual: true,
  ending: "They are due to stop.",
} as const;

function anEarlyGap(): Partial<PageState> {
  const tripwires = aStuckFeed().tripwires!;
  const { asset, name, prices } = tripwires.alerts[0]!;
  const watched = { pool: POOL, asset, name, earlyGap: prices! } as WatchedState;

  return { tripwires: { ...tripwires, alerts: [], assets: [watched] } };
}

describe("The parts of Markets that are being updated", () => {
  const cases: readonly (readonly [when: string, Changes, lagging: readonly string[]])[] = [
    ["nothing has happened since the reading", { timeline: { block: 9, entries: [anEntry(0)] } }, []],
    [
      "the pool has a newer entry",
      { timeline: { entries: [anEntry(0, { block: 2 })] } },
      ["totals", "loans"],
    ],
    ["only another pool has", { timeline: { entries: [anEntry(0, { block: 2, pool: null })] } }, []],
    [
      "newer entries of others may hide one",
      { timeline: { entries: [anEntry(0, { block: 2, pool: null })], next: "older" } },
      ["totals", "loans"],
    ],
    ["a score is newer", { scoreAge: -60 }, ["totals", "loans"]],
    ["the totals are read first", { totals: { block: 2 } }, ["loans"]],
    ["the timeline is behind", { timeline: { block: 0 } }, ["losses"]],
  ];

  for (const [when, changes, lagging] of cases)
    it(`are ${lagging.join(" and ") || "none"} if ${when}`, () => {
      const { state, ...answers } = someAnswers(changes);
      const { lags } = listPools({ ...answers, markets: state.markets, now: state.block.time })[0]!;

      expect(Object.entries(lags).flatMap(([part, isLagging]) => (isLagging ? part : []))).to.deep.equal(
        lagging,
      );
    });
});

describe("A day's change of a price", () => {
  const moves = [null, 5_00, 0, -1_50, -7_00, -10_00, -30_00];
  const feedCases = [[], ...moves.flatMap((first) => moves.map((second) => [first, second]))];
  const poolCases = moves.flatMap((bps) =>
    bps === null ? null : [true, false].map((isFullDay) => ({ bps, isFullDay })),
  );
  const assets = [
    { what: "a collateral", name: "WETH", crashBps: 10_00, loans: {} },
    { what: "a stablecoin that backs debt", name: "USDC", crashBps: 2_00, loans: {} },
    { what: "a stablecoin that is only lent", name: "USDC", crashBps: 2_00, loans: { collaterals: {} } },
  ];

  for (const { what, name, crashBps, loans } of assets) {
    it(`shows every fall of ${what} that a source has seen, and calm only if no source is missing`, () => {
      for (const ofFeeds of feedCases) {
        for (const ofPool of poolCases) {
          const fallBps = -Math.min(...[...ofFeeds, ofPool?.bps].map((bps) => bps ?? 0));
          const hasEvidence = ofFeeds.length === 0 ? ofPool?.isFullDay === true : !ofFeeds.includes(null);

          const { level, findings } = judge({
            reserve: { name, ...chooseChange({ ofFeeds, ofPool }) },
            loans,
          });

          expect(
            [level === "danger", findings.join().includes(`${name} fell`), level === "calm"],
            JSON.stringify([ofFeeds, ofPool]),
          ).to.deep.equal([
            fallBps >= crashBps,
            fallBps >= crashBps / 2,
            hasEvidence && fallBps < crashBps / 2,
          ]);
        }
      }
    });
  }
});

describe("The verdict on a pool", () => {
  const cases: readonly (readonly [when: string, Changes, level: string, words: RegExp])[] = [
    [
      "only a lower band trims an LTV",
      { timeline: { restrictions: [aRestriction(60, { kind: "lowered-ltv" })] } },
      "calm",
      /risk is normal/,
    ],
    [
      "a rule of the DAO's own trips that names no asset",
      {
        state: {
          tripwires: {
            block: 1,
            problems: [],
            assets: [],
            alerts: [],
            ownRules: [{ name: "bridge", assets: [], trip: "It trips.", fault: null }],
          },
        },
      },
      "danger",
      /own rule "bridge"/,
    ],
    ["a collateral crashes", { market: { priceUsd: 1_700 } }, "danger", /WETH fell 15\s%.*USD 3.0 million/],
    [
      "an asset crashes that backs no debt",
      { market: { priceUsd: 1_700 }, ...RETIRED },
      "caution",
      /WETH fell/,
    ],
    ["a stablecoin loses 3 %", { market: { name: "USDC", priceUsd: 1_940 } }, "danger", /USDC fell 3\s%/],
    [
      "a linked asset crashes, and its market's feed does not",
      { reserve: { priceUsd: 1_600, changeBps: -33_00 } },
      "danger",
      /fell 33/,
    ],
    ["a depeg lasts", { reserve: { name: "USDe", priceUsd: 0.85, changeBps: 0 } }, "danger", /peg of USDe/],
    [
      "a principal token has its usual discount",
      { reserve: { name: "PT-USDe", priceUsd: 0.95, changeBps: 0 } },
      "calm",
      /normal/,
    ],
    ["a reserve is lent out", { reserve: { borrowedUsd: 5e6 } }, "caution", /unable to withdraw/],
    [
      "a freeze of unknown age may be new",
      { timeline: { completeSince: null, restrictions: [aRestriction(0, { cause: null })] } },
      "caution",
      /frozen/,
    ],
    [
      "the guardian's freeze is old",
      { timeline: { restrictions: [aRestriction(90 * DAY)] } },
      "caution",
      /90\sdays/,
    ],
    [
      "the tripwires fail",
      { state: { tripwires: { block: 1, problems: ["It failed."], assets: [], alerts: [] } } },
      "unknown",
      /incomplete/,
    ],
    [
      "only a linked feed has a past",
      { reserve: { hasOwnPast: false } },
      "calm",
      /For WETH, that goes by linked/,
    ],
    [
      "a second asset is frozen",
      { timeline: { restrictions: [aRestriction(60), aRestriction(90, { title: "LINK is frozen" })] } },
      "caution",
      /WETH is frozen.*LINK is frozen/,
    ],
    ["an asset was retired long ago", { ...OLD_FREEZE, ...RETIRED }, "calm", /normal/],
    ["a main asset was frozen long ago", OLD_FREEZE, "caution", /frozen/],
    [
      "a lent dollar stays off its peg",
      { ...RETIRED, reserve: { name: "USDC", priceUsd: 0.8 } },
      "danger",
      /peg/,
    ],
    [
      "an old freeze holds only deposits",
      { ...OLD_FREEZE, ...RETIRED, reserve: { borrowedUsd: 0 } },
      "caution",
      /frozen/,
    ],
    [
      "an asset falls that is only owed",
      { loans: RETIRED.loans, market: { priceUsd: 1_700 } },
      "caution",
      /fell/,
    ],
    ["the last reading of the prices failed", { haveTotalsFailed: true }, "unknown", /no current reading/],
    ["a feed is stuck", { state: aStuckFeed() }, "danger", /trades at USD\s1,700/],
    ["bad debt is new", { loans: { badDebtUsd: 9_000 } }, "danger", /USD 9,000 of debt is not covered/],
    [
      "a large write-off is unpaid",
      { totals: { writtenOffUsd: 221_357 } },
      "danger",
      /221,357.*nobody has covered/,
    ],
    [
      "an old, small one is unpaid",
      { totals: { writtenOffUsd: 9_000 } },
      "caution",
      /USD 9,000.*written off/,
    ],
    ["only dust is unpaid", { totals: { writtenOffUsd: 90 } }, "calm", /risk is normal/],
    ["a write-off has no price", { totals: { writtenOffUsd: null } }, "unknown", /could not be valued/],
    [
      "lenders bore a write-off today",
      { timeline: someLosses({ amount: 9_000 }) },
      "danger",
      /in the last day/,
    ],
    [
      "today's write-off is unvalued",
      { timeline: someLosses({ unvalued: 1 }) },
      "unknown",
      /could not be valued/,
    ],
    [
      "bad debt was last seen an hour ago",
      { loans: { badDebtUsd: 9_000, time: Date.now() / 1_000 - 3_700 } },
      "danger",
      /As of 1\sh.* ago: USD 9,000/,
    ],
    [
      "an unvalued one joins a large one",
      { timeline: someLosses({ amount: 5e5, unvalued: 1 }) },
      "danger",
      /500,000.*valued/,
    ],
    [
      "half of the new bad debt has been written off",
      { loans: { badDebtUsd: 2_500 }, timeline: someLosses({ amount: 2_500 }) },
      "danger",
      /last day.*not covered/,
    ],
    [
      "less than a day's losses are read",
      { timeline: someLosses({}, false) },
      "unknown",
      /last day's write-offs/,
    ],
    [
      "the rewards are suspended, and the treasury has moved",
      { timeline: { funds: HELD_FUNDS } },
      "caution",
      /rewards in RWD for aWETH are suspended.*500,000 USDC in the refuge/,
    ],
    ["they are unread", { timeline: { funds: null } }, "unknown", /the rewards and the treasury/],
    [
      "one gate is unread",
      { timeline: { funds: [{ ...UNUSUAL_REWARDS, title: "It is unread", isUnread: true }] } },
      "unknown",
      /It is unread/,
    ],
    [
      "the rewards flow, but are due to stop",
      { timeline: { funds: [UNUSUAL_REWARDS] } },
      "calm",
      /due to stop/,
    ],
    ["a price is in doubt before any alert", { state: anEarlyGap() }, "unknown", /price of WETH is in doubt/],
    [
      "loans are due at a stuck price",
      { state: aStuckFeed(), loans: { dueUsd: 90_000 } },
      "danger",
      /liquidated now, at prices that are in doubt/,
    ],
    ["loans are due", { loans: { dueUsd: 90_000 } }, "danger", /can be liquidated now/],
    ["score and spread reach the alarm level", { scoreBps: 41_00 }, "danger", /alarm level/],
    ["they reach an upper band", { scoreBps: 16_00 }, "caution", /raised/],
    ["a freeze lasts", { timeline: { restrictions: [aRestriction(12 * DAY)] } }, "caution", /12\sdays/],
    ["the committee is silent", { scoreAge: 5 * 3_600 }, "unknown", /no score for 5\sh/],
    ["one score is missing", { market: { score: null } }, "unknown", /1 of 2 scores/],
    ["a price is missing", { market: { priceUsd: null } }, "unknown", /price change of WETH/],
    ["the loans are unread", { loans: null }, "unknown", /not read the pool's loans/],
    ["their reading is old", { loans: { time: 1 } }, "unknown", /last read/],
    ["a part of them is unjudged", { loans: { judgedShare: 0.6 } }, "unknown", /60.0\s% of the debt/],
    ["the restrictions are unread", { timeline: { restrictions: null } }, "unknown", /which restrictions/],
    [
      "a crash meets a silent committee",
      { market: { priceUsd: 1_700 }, scoreAge: DAY },
      "danger",
      /fell.*no score/,
    ],
  ];

  for (const [when, changes, level, words] of cases) {
    it(`is "${level}" if ${when}`, () => {
      const verdict = judge(changes);

      expect(verdict.level).to.equal(level);
      expect(verdict.findings.join(" ")).to.match(words);
    });
  }

  it("is unknown while the timeline has no sums of losses", () => {
    const { state, dashboard } = someAnswers();
    const timeline = { entries: [], completeSince: null, restrictions: [] };
    const [pool] = listPools({ dashboard, timeline, markets: state.markets, now: state.block.time });

    const situation = { ...state, now: state.block.time, isOutdated: false, isRecording: false };
    expect(judgePool(pool!, situation).level).to.equal("unknown");
  });

  it("is calm only while the node answers", () => {
    expect([judge({}).level, judge({}, true).level]).to.deep.equal(["calm", "unknown"]);
  });
});

describe("The chart of an LTV", () => {
  const entries = [
    anEntry(2, { time: 25, ltv: { fromBps: 79_00, toBps: 0 } }),
    anEntry(1, { time: 15, ltv: { fromBps: 80_00, toBps: 79_00 } }),
  ];
  const { timeline } = someAnswers({ timeline: { entries, completeSince: 5 } });

  it("follows the timeline, and has a gap where that is incomplete", () => {
    const times = [0, 10, 20, 30];

    expect(listLtvs(times, timeline, 0)).to.deep.equal([null, 80_00, 79_00, 0]);
    expect(listLtvs(times, { ...timeline, next: "older" }, 0)).to.deep.equal([null, null, 79_00, 0]);
    expect(listLtvs(times, { ...timeline, completeSince: null }, 0)).to.deep.equal([null, null, null, null]);
  });
});
