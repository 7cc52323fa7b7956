// Makes one feed of the pool wrong at a time, lets the tripwires react, and then borrows against the overpriced asset.
import { lowerHex } from "../../../committee/lib/hex.ts";
import { listed, several, usd } from "../../assess/words.ts";
import { say } from "../../command-line/terminal.ts";
import type { OpenDeployment } from "../../deploy/open.ts";
import type { Clock } from "../../fork/clock.ts";
import { FREEZE, awaitFreeze, readRung } from "../../fork/freeze.ts";
import type { Asset } from "../../fork/market.ts";
import type { System } from "../../fork/system.ts";
import { openTester } from "../lenders/tester.ts";
import type { Tester } from "../lenders/tester.ts";
import { NO_POOL, NO_READER, isolate, withNodes } from "../stage.ts";
import { notRun } from "../types.ts";
import type { Findings } from "../types.ts";

/** The market's fall while a feed is stuck. */
const STUCK_FALL = 0.4;
/** Without a reference price only a jump can trip a rule, and that does so within these blocks. */
const BLIND_BLOCKS = 4;

const VAULT_NOTE =
  "Only the vault's own money is counted, because nobody can stop a market of Morpho Blue. What was lent before stays at risk, and a MetaMorpho vault's shareholders can still use a wrong price.";

interface Fault {
  readonly name: string;
  /** What the asset is really worth afterwards, as a multiple of its price before. */
  readonly worth: number;
  readonly begin: (system: System, asset: Asset) => void;
  readonly words: string;
  /** Whether a rule can notice it without a reference price. */
  readonly isSeenAlone: boolean;
}

const TRIPLED: Fault = {
  name: "tripled-price",
  worth: 1,
  begin: ({ market }, asset) => {
    market.setWrong(asset, 3);
  },
  words: "Each feed in turn reported three times the market's price.",
  isSeenAlone: true,
};

const STUCK: Fault = {
  name: "stuck-feed",
  worth: 1 - STUCK_FALL,
  begin: ({ market }, asset) => {
    market.setWrong(asset, 1);
    market.move(asset, 1 - STUCK_FALL);
  },
  words: `Each feed in turn kept its price while the market fell by ${100 * STUCK_FALL} %.`,
  isSeenAlone: false,
};

interface Trial {
  readonly symbol: string;
  readonly isBlind: boolean;
  /** After the wrong price; null if no freeze came. */
  readonly blocks: number | null;
  /** What the tester's collateral is really worth: 0 if it is no collateral, and null if that is unknown. */
  readonly collateralUsd: number | null;
  readonly borrowableUsd: number | null;
  /** Whether nodes restored the freeze after somebody had reopened borrowing; null where assets share no switch. */
  readonly isRestored: boolean | null;
  /** What the freeze of a vault has left to borrow, in words. */
  readonly exposure: string | null;
}

interface Subject {
  readonly asset: Asset;
  readonly isBlind: boolean;
}

/** @param clock Null where no rule can notice the fault, so that no node needs to run. */
async function tryFault(
  system: System,
  tester: Tester | null,
  { asset, isBlind }: Subject,
  fault: Fault,
  clock: Clock | null,
): Promise<Trial> {
  const { fork, market } = system;
  const pledgedUsd = (await tester?.pledge(asset.token)) ?? null;

  fault.begin(system, asset);
  const awaitBlocks = async (): Promise<number | null> =>
    (clock && (await awaitFreeze(system, clock, [asset], isBlind ? BLIND_BLOCKS : undefined)).get(asset)) ??
    null;
  if (clock === null) await market.passTo((await fork.now()) + 1);
  const blocks = await awaitBlocks();

  const isUndone = blocks !== null && (await tester?.reopenSharedBorrowing()) === true;
  const isRestored = isUndone ? (await awaitBlocks()) !== null : null;

  return {
    symbol: asset.symbol,
    isBlind,
    blocks,
    collateralUsd: pledgedUsd && pledgedUsd * fault.worth,
    borrowableUsd: pledgedUsd && ((await tester?.findBorrowable()) ?? null),
    isRestored,
    exposure: blocks === null ? null : ((await tester?.describeExposure(asset.token)) ?? null),
  };
}

/** The nodes' own word on which assets no rule can judge. */
const findSeen = (system: System, name: string): Promise<ReadonlySet<string>> =>
  isolate(system, () =>
    withNodes(system, name, async (clock) => {
      const { assets } = await clock.committee.awaitLooks(await clock.mine(true));
      return new Set(assets.flatMap(({ asset, isBlind }) => (isBlind === false ? asset : [])));
    }),
  );

function describeFailures({
  symbol,
  isBlind,
  blocks,
  collateralUsd,
  borrowableUsd,
  isRestored,
  exposure,
}: Trial): readonly string[] {
  if (isBlind && blocks === null) return [];
  if (blocks === null)
    return [
      `${symbol} was not frozen, although the nodes watch its price. Its policy must allow an emergency order to freeze.`,
    ];
  if (isRestored === false)
    return [
      `The freeze of ${symbol} was not restored after the owner had reopened borrowing for another asset.`,
    ];
  if (exposure !== null) return [`${symbol} was frozen, but ${exposure}`];

  const isDrained = (borrowableUsd ?? 0) > (collateralUsd ?? Infinity);
  return isDrained
    ? [
        `${symbol} was frozen, but collateral worth ${usd(collateralUsd ?? 0)} could still borrow ${usd(borrowableUsd ?? 0)}.`,
      ]
    : [];
}

function summarise(trials: readonly Trial[], fault: Fault): string {
  const name = (some: readonly Trial[]): string => listed(some.map(({ symbol }) => symbol));
  const frozen = trials.filter(({ blocks }) => blocks !== null);
  const blind = trials.filter(({ isBlind }) => isBlind);
  const slowest = Math.max(...frozen.map(({ blocks }) => blocks ?? 0));

  return [
    fault.words,
    frozen.length === 0
      ? "Nothing was frozen."
      : `The nodes froze ${name(frozen)} within ${several(slowest, "block")}.`,
    ...(blind.length === 0
      ? []
      : [
          `No reference price is watched for ${name(blind)}, so a price that goes wrong without a jump is not noticed there: name reference prices with --second, or in "secondPrices".`,
        ]),
  ].join(" ");
}

function hasNamedReferences({ input }: OpenDeployment, symbol: string): boolean {
  const { feeds = [], exchanges = [] } = input.parameters.reserves[symbol]?.secondPrices ?? {};

  return feeds.length + exchanges.length > 0;
}

function listCaveats(trials: readonly Trial[], untried: readonly Asset[]): readonly string[] {
  const describe = (
    some: readonly { readonly symbol: string }[],
    toSentence: (names: string) => string,
  ): readonly string[] => (some.length === 0 ? [] : [toSentence(listed(some.map(({ symbol }) => symbol)))]);

  return [
    ...describe(
      trials.filter(({ isBlind, blocks }) => isBlind && blocks === null),
      (names) => `A wrong price of ${names} went unnoticed.`,
    ),
    ...describe(
      trials.filter(({ collateralUsd }) => collateralUsd === null),
      (names) => `What can be borrowed against ${names} was not measured.`,
    ),
    ...describe(untried, (names) => `No wrong price of ${names} was tried.`),
  ];
}

async function runFault(system: System, fault: Fault): Promise<Findings> {
  const { deployment, market, pool } = system;
  if (deployment === null) return notRun(NO_POOL);
  if (pool === null)
    return notRun(`${NO_READER} So no tripwire watches its prices, and every asset is blind.`);

  const guarded = new Set(
    deployment.breakwater.guarded.flatMap(({ asset, guardian }) =>
      guardian === null ? [] : lowerHex(asset),
    ),
  );
  const tester = await openTester(system);
  const seen = await findSeen(system, fault.name);
  const trials: Trial[] = [];
  const notes: string[] = [];

  for (const asset of market.assets.filter(({ token, lever }) => guarded.has(token) && lever !== null)) {
    if ((await readRung(system, asset)) >= FREEZE) {
      notes.push(`${asset.symbol} was not tried, because it is frozen already.`);
      continue;
    }

    say(`Making the feed of ${asset.symbol} wrong.`);
    const isBlind = !seen.has(asset.token);
    const run = (clock: Clock | null): Promise<Trial> =>
      tryFault(system, tester, { asset, isBlind }, fault, clock);
    trials.push(
      await isolate(system, () =>
        !isBlind || fault.isSeenAlone ? withNodes(system, `${fault.name}-${asset.token}`, run) : run(null),
      ),
    );
  }

  const toRow = ({ symbol, isBlind, blocks, collateralUsd, borrowableUsd }: Trial): readonly string[] => [
    symbol,
    blocks === null
      ? isBlind
        ? "never, it is blind"
        : "never"
      : `after ${several(blocks, "block")}${isBlind ? ", on the jump alone" : ""}`,
    collateralUsd === null || borrowableUsd === null
      ? "not measured"
      : collateralUsd === 0
        ? "nothing, it is no collateral"
        : `${usd(borrowableUsd)}, against collateral worth ${usd(collateralUsd)}`,
  ];

  return {
    summary:
      trials.length === 0 ? "No asset with a guardian's policy can be moved." : summarise(trials, fault),
    failures: [
      ...trials.flatMap(describeFailures),
      ...trials.flatMap(({ symbol, isBlind }) =>
        isBlind && hasNamedReferences(deployment, symbol)
          ? `The reference prices of ${symbol} do not work, so it is blind: correct reserves.${symbol}.secondPrices.`
          : [],
      ),
    ],
    notes: [
      ...notes,
      "Only assets that have a guardian's policy, and whose price the fork can move, are tried.",
      "On the fork every rule orders a freeze. On a real chain each member chooses that in node.json, and a rule only alerts by default. A feed stands in for an asset's exchanges.",
      "The collateral was supplied before the price went wrong. It is not measured where a supply cap is full, where the fork cannot make the token, or where the pool refused a small loan against it.",
      ...(pool.found.protocol === "morpho" ? [VAULT_NOTE] : []),
    ],
    table: { head: ["asset", "frozen", "could still be borrowed"], rows: trials.map(toRow) },
    figures: { trials },
    caveats: listCaveats(
      trials,
      market.assets.filter(({ symbol }) => trials.every((trial) => trial.symbol !== symbol)),
    ),
    ...(trials.every(({ isBlind, blocks }) => isBlind && blocks === null) && { isNotRun: true }),
  };
}

export const triplePrices = (system: System): Promise<Findings> => runFault(system, TRIPLED);

export const stickFeeds = (system: System): Promise<Findings> => runFault(system, STUCK);
