import { toBeHex } from "ethers";
import type { Hex } from "../../committee/lib/hex.ts";
import type {
  DashboardState,
  LoanFigures,
  ReserveState,
  Totals,
} from "../../committee/page/dashboard/types.ts";
import type {
  FundState,
  LossSum,
  Restriction,
  TimelineEntry,
  TimelineState,
} from "../../committee/page/timeline/types.ts";
import type { MarketState, PageState } from "../../committee/page/types.ts";
import { aMarket, aState } from "./aState.ts";

export const POOL = toBeHex(0xa0, 20) as Hex;
export const DAY = 86_400;
const WETH = { asset: toBeHex(1, 20) as Hex, name: "WETH" };

/** What a node answers to the tab Markets. */
export interface Answers {
  readonly state: PageState;
  readonly dashboard: DashboardState;
  readonly timeline: TimelineState;
}

export interface Changes {
  /** Of WETH, which is the first market. */
  readonly market?: Partial<MarketState>;
  readonly reserve?: Partial<ReserveState>;
  readonly totals?: Partial<Totals & { block: number; time: number }>;
  readonly haveTotalsFailed?: boolean;
  readonly scoreBps?: number;
  readonly scoreAge?: number;
  readonly loans?: Partial<LoanFigures & { block: number; time: number }> | null;
  readonly state?: Partial<PageState>;
  readonly timeline?: Partial<TimelineState>;
  readonly markets?: number;
}

export const anEntry = (secondsAgo: number, more: Partial<TimelineEntry> = {}): TimelineEntry => ({
  id: String(secondsAgo),
  time: Math.floor(Date.now() / 1_000) - secondsAgo,
  block: 1,
  txHash: toBeHex(secondsAgo, 32) as Hex,
  kind: "rung",
  by: "guardian",
  pool: POOL,
  assets: [WETH],
  action: "Froze WETH.",
  reason: "The pool's price was USD 2,000, and the market's USD 1,700.",
  ...more,
});

export const aRestriction = (secondsAgo: number, more: Partial<Restriction> = {}): Restriction => ({
  ...WETH,
  pool: POOL,
  kind: "frozen",
  title: "WETH is frozen",
  cause: anEntry(secondsAgo),
  ending: { sentence: "Only a vote of the DAO ends it.", calls: ["setReserveFreeze(WETH, false)"] },
  ...more,
});

/** As they stand after a crash. */
export const HELD_FUNDS: readonly FundState[] = [
  {
    kind: "rewards",
    title: "The rewards in RWD for aWETH are suspended",
    isUnusual: true,
    restriction: "suspended",
    ending: "They resume once the fall risk of WETH is low.",
  },
  {
    kind: "treasury",
    title: "The treasury has 0 USDC in lendUSDC, and 500,000 USDC in the refuge safeUSDC",
    isUnusual: true,
    restriction: "moved",
    ending: "The funds return once the fall risk of WETH is low.",
  },
];

const NO_LOSS: LossSum = { count: 0, unvalued: 0, amount: 0, cost: 0 };

/** A timeline with one write-off of today, and with liquidations and early repayments. */
export function someLosses(writeOff: Partial<LossSum>, hasWholeDay = true): Partial<TimelineState> {
  const time = Math.floor(Date.now() / 1_000);
  const writeOffs = { ...NO_LOSS, count: 1, ...writeOff };
  const sums = {
    liquidations: { ...NO_LOSS, count: 12, amount: 1_330_000, cost: 66_500 },
    repayments: { ...NO_LOSS, count: 7, amount: 200_000, cost: 2_000 },
  };
  const span = { pool: POOL, since: time - 3 * DAY, unit: null, hasWholeDay };

  return { losses: [{ ...span, ...sums, writeOffs, writeOffsOfDay: writeOffs, hours: [{ time, ...sums }] }] };
}

export function aStuckFeed(): Partial<PageState> {
  const time = Math.floor(Date.now() / 1_000);
  const prices = { poolUsd: 2_000, referenceUsd: 1_700, at: time };
  const alert = {
    ...WETH,
    pool: POOL,
    block: 1,
    time,
    prices,
    isActive: true,
    isFrozen: true,
    sentence: "",
    outcome: "",
    lift: [],
  };

  return {
    tripwires: {
      block: 1,
      problems: [],
      assets: [],
      alerts: [{ ...alert, rule: "stuck-price", mode: "act" }],
    },
  };
}

/** A calm pool that has lent USD 3 million, with some changes. */
export function someAnswers(changes: Changes = {}): Answers {
  const time = Math.floor(Date.now() / 1_000);
  const markets = Array.from({ length: changes.markets ?? 2 }, (_, i) =>
    aMarket({
      id: toBeHex(i + 1, 32) as Hex,
      target: POOL,
      asset: toBeHex(i + 1, 20) as Hex,
      name: i === 0 ? "WETH" : `TOKEN-${i}`,
      priceUsd: 2_000,
      score: {
        ...aMarket().score!,
        scoreBps: changes.scoreBps ?? 3_00,
        observedAt: time - (changes.scoreAge ?? 0),
      },
      bandsBps: [6_00, 12_00, 20_00, 45_00],
      alarmBps: 45_00,
      ltv: { nowBps: 80_00, calmBps: 80_00 },
      baselineBps: 2_00,
      movedBy: [
        { group: "volatility today", bps: 16_00 },
        { group: "jumps and falls", bps: -8_00 },
      ],
      ...(i === 0 && changes.market),
    }),
  );

  const usage = {
    hasOwnPast: true,
    suppliedUsd: 5e6,
    borrowedUsd: 1.5e6,
    ltvBps: 80_00,
    caps: [{ kind: "supply", usedBps: 62_00 } as const],
  };
  const reserves = markets.map(({ asset, name, priceUsd }, i) => ({
    ...usage,
    asset: asset!,
    name,
    priceUsd,
    isChangeComplete: priceUsd !== null,
    changeBps: priceUsd && Math.round(100_00 * (priceUsd / 2_000 - 1)),
    ...(i === 0 && changes.reserve),
  }));
  const distances = [0, 10_00, null].map((upToBps, loans) => ({ upToBps, loans, debtUsd: loans * 1e6 }));
  const loans = {
    block: 1,
    time,
    count: 38,
    debtUsd: 3e6,
    judgedShare: 1,
    dueUsd: 0,
    badDebtUsd: 0,
    oldBadDebtUsd: 0,
    falls: [1, 2, 3].map((tens) => ({
      fallBps: tens * 10_00,
      liquidatedUsd: tens * 410_000,
      badDebtUsd: (tens - 1) * 37_000,
    })),
    collaterals: { [WETH.asset]: { backedUsd: 3e6, distances } },
    flags: [],
    ...changes.loans,
  };
  const pool = {
    pool: POOL,
    title: "Aave v3 pool",
    totals: {
      last: {
        block: 1,
        time,
        suppliedUsd: 1e7,
        borrowedUsd: 3e6,
        reserves,
        writtenOffUsd: 0,
        ...changes.totals,
      },
      hasFailed: changes.haveTotalsFailed ?? false,
    },
    loans: { last: changes.loans === null ? null : loans, hasFailed: false },
  };
  const trend = { scoresBps: Array<number>(72).fill(3_00), dayAgoUsd: 2_000 };

  return {
    state: aState({ markets, ...changes.state }),
    dashboard: { pools: [pool], trends: Object.fromEntries(markets.map(({ id }) => [id, trend])) },
    timeline: { entries: [], completeSince: 0, restrictions: [], losses: [], ...changes.timeline },
  };
}
