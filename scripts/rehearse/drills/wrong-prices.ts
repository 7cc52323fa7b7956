// Judges what a tripled price and a stuck feed have done to each asset.
import { lowerHex } from "../../../committee/lib/hex.ts";
import { percent } from "../../../committee/lib/words.ts";
import { listed, several, usd } from "../../report/words.ts";
import type { OpenDeployment } from "../../deploy/targets/pool/open.ts";
import { FREEZE, readRung } from "../../fork/freeze.ts";
import type { Asset } from "../../fork/links.ts";
import type { System } from "../../fork/system.ts";
import { openLender } from "../tester.ts";
import { NO_POOL, NO_READER } from "../stage.ts";
import { notRun } from "../types.ts";
import type { Findings } from "../types.ts";
import { tryEachFeed } from "./feed-trials.ts";
import type { Fault, Trial } from "./feed-trials.ts";

/** The market's fall while a feed is stuck. */
const STUCK_FALL = 0.4;

/** A pool that overprices an asset by less than this has not followed the wrong feed. A bound lets 5 % above its line through. */
const CONTAINED = 1.075;

const TRIPLED: Fault = {
  name: "tripled-price",
  worth: 1,
  reported: 3,
  words: "Each feed in turn reported three times the market's price.",
  isSeenAlone: true,
};

const STUCK: Fault = {
  name: "stuck-feed",
  worth: 1 - STUCK_FALL,
  reported: 1,
  words: `Each feed in turn kept its price while the market fell by ${100 * STUCK_FALL} %.`,
  isSeenAlone: false,
};

/**
 * A bound or Aave's cap holds the price back, and Venus's oracle refuses a feed that another one contradicts. Nodes see through
 * only the bound, so a freeze may come then, but none is required.
 */
const isContained = ({ overpricing, borrowableUsd }: Trial): boolean =>
  overpricing === null ? borrowableUsd === 0 : overpricing < CONTAINED;

const isUnnoticed = (trial: Trial): boolean =>
  trial.blocks === null && trial.refusal === null && !isContained(trial);

function describeFailures(trial: Trial): readonly string[] {
  const { symbol, isBlind, blocks, collateralUsd, borrowableUsd, isRestored, exposure, refusal } = trial;
  if (refusal !== null)
    return [
      `A tripwire noticed the wrong price of ${symbol}, but no freeze came: see guardian.${symbol}.emergency. ${refusal}`,
    ];
  if (isBlind && isUnnoticed(trial)) return [];

  if (isUnnoticed(trial))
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
        `${symbol} was ${blocks === null ? "hardly overpriced" : "frozen"}, but collateral worth ${usd(collateralUsd ?? 0)} could still borrow ${usd(borrowableUsd ?? 0)}.`,
      ]
    : [];
}

function summarise(trials: readonly Trial[], fault: Fault): string {
  const name = (some: readonly Trial[]): string => listed(some.map(({ symbol }) => symbol));
  const frozen = trials.filter(({ blocks }) => blocks !== null);
  const refused = trials.filter((trial) => trial.overpricing === null && isContained(trial));
  const blind = trials.filter((trial) => trial.isBlind && !refused.includes(trial));
  const slowest = Math.max(...frozen.map(({ blocks }) => blocks ?? 0));

  return [
    fault.words,
    frozen.length === 0
      ? "Nothing was frozen."
      : `The nodes froze ${name(frozen)} within ${several(slowest, "block")}.`,
    ...(refused.length === 0 ? [] : [`The pool's own oracle refused the wrong price of ${name(refused)}.`]),
    ...(blind.length === 0
      ? []
      : [
          `No reference price is watched for ${name(blind)}, so a price that goes wrong without a jump may go unnoticed there: name reference prices with --second, or in "secondPrices".`,
        ]),
  ].join(" ");
}

function hasNamedReferences({ input }: OpenDeployment, symbol: string): boolean {
  const { feeds = [], exchanges = [] } = input.parameters.reserves[symbol]?.secondPrices ?? {};

  return feeds.length + exchanges.length > 0;
}

function listCaveats(
  { name }: Fault,
  trials: readonly Trial[],
  untried: readonly Asset[],
): readonly string[] {
  const describe = (
    some: readonly { readonly symbol: string }[],
    toSentence: (names: string) => string,
  ): readonly string[] => (some.length === 0 ? [] : [toSentence(listed(some.map(({ symbol }) => symbol)))]);

  return [
    ...describe(
      trials.filter((trial) => trial.isBlind && isUnnoticed(trial)),
      (names) => `A ${name.replace("-", " ")} of ${names} went unnoticed.`,
    ),
    ...describe(
      trials.filter(({ collateralUsd }) => collateralUsd === null),
      (names) => `What can be borrowed against ${names} was not measured.`,
    ),
    ...describe(untried, (names) => `No wrong price of ${names} was tried.`),
  ];
}

function describeFreeze(trial: Trial): string {
  const { isBlind, blocks, overpricing } = trial;
  if (blocks !== null)
    return `after ${several(blocks, "block")}${isBlind ? ", without a reference price" : ""}`;
  if (trial.refusal !== null) return "never, although a tripwire noticed";
  if (!isContained(trial)) return isBlind ? "never, it is blind" : "never";

  return overpricing === null
    ? "never, but the pool's oracle refused the price"
    : `never, but the pool's oracle limited the error to ${percent(10_000 * (overpricing - 1))}`;
}

function describeLoan({ collateralUsd, borrowableUsd }: Trial): string {
  if (collateralUsd === null || borrowableUsd === null) return "not measured";

  return collateralUsd === 0
    ? "nothing, it is no collateral"
    : `${usd(borrowableUsd)}, against collateral worth ${usd(collateralUsd)}`;
}

const toRow = (trial: Trial): readonly string[] => [trial.symbol, describeFreeze(trial), describeLoan(trial)];

/** No trial can measure this, and it is a failure even if no asset can be tried. */
async function listUnprotected(system: System): Promise<readonly string[]> {
  const lender = await openLender(system);

  return lender !== null && "hasUnknownMarkets" in lender && lender.hasUnknownMarkets
    ? [
        "The vault has money behind a route that cannot be read, which no freeze protects: let an allocator take it out.",
      ]
    : [];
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
  const open: Asset[] = [];
  const frozen: string[] = [];

  for (const asset of market.assets.filter(({ token, lever }) => guarded.has(token) && lever !== null)) {
    if (fault === STUCK && !market.canStick(asset)) continue;

    if ((await readRung(system, asset)) < FREEZE) open.push(asset);
    else frozen.push(asset.symbol);
  }

  const { trials, missed } = await tryEachFeed(system, open, fault);
  const lender = await openLender(system);

  return {
    summary:
      trials.length === 0
        ? (missed[0] ?? "No asset with a guardian's policy can be moved.")
        : summarise(trials, fault),
    failures: [
      ...(await listUnprotected(system)),
      ...trials.flatMap(describeFailures),
      ...trials.flatMap(({ symbol, isBlind }) =>
        isBlind && hasNamedReferences(deployment, symbol)
          ? `The reference prices of ${symbol} do not work, so it is blind: correct reserves.${symbol}.secondPrices.`
          : [],
      ),
    ],
    notes: [
      ...(frozen.length === 0
        ? []
        : [`These assets were frozen already, and were not tried: ${listed(frozen, Infinity)}.`]),
      "Only assets that have a guardian's policy, and whose price the fork can move, are tried, and of a price that rests on several feeds only one. A rate to the coin that the models read cannot be stuck. Assets with one feed go wrong together, and on the fork each of their orders takes a block.",
      "On the fork every rule orders a freeze. On a real chain the parameters set each rule's mode, and by default the rules on gaps only alert for an asset with fewer than two reference prices. A feed stands in for an asset's exchanges, and no reference price lags, so the blocks are a best case.",
      "The collateral was supplied before the price went wrong, and borrows outside e-modes. It is not measured where a supply cap is full, where the fork cannot make the token, or where the pool refused a small loan against it.",
      ...(lender !== null && "note" in lender ? [lender.note] : []),
    ],
    table: { head: ["asset", "frozen", "could still be borrowed"], rows: trials.map(toRow) },
    figures: { trials },
    caveats: [
      ...listCaveats(
        fault,
        trials,
        market.assets.filter(({ symbol }) => trials.every((trial) => trial.symbol !== symbol)),
      ),
      ...missed.map((reason) => `${reason} The fork is at fault there, and not the policy.`),
    ],
    ...(trials.every((trial) => trial.isBlind && trial.blocks === null && !isContained(trial)) && {
      isNotRun: true,
    }),
  };
}

export const triplePrices = (system: System): Promise<Findings> => runFault(system, TRIPLED);

export const stickFeeds = (system: System): Promise<Findings> => runFault(system, STUCK);
