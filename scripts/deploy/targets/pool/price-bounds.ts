// Plans a PriceBound for each entry of `bounds`, and the calls that put it between the pool and its feed.
import { dataSlice, getAddress, isError } from "ethers";
import type { TransactionRequest } from "ethers";
import { boundAbi } from "../../../../committee/lib/abi.ts";
import { creationCode, readArtifact } from "../../../planning/artifacts.ts";
import type { MarketInput } from "../../../planning/core.ts";
import { addressFrom, orNull } from "../../../planning/listings.ts";
import { ParametersError } from "../../../planning/parameters.ts";
import { addressOf, callOf, stepOf } from "../../../planning/plan.ts";
import type { Plan, Step } from "../../../planning/plan.ts";
import type { PriceSources, SourceSlot } from "../../../planning/price-sources.ts";
import { toBoundTerms } from "../../../planning/schemas/price-bounds.ts";
import type { BoundParameters } from "../../../planning/schemas/price-bounds.ts";
import { explainWith, revertDataOf } from "../../engine/reverts.ts";

/** The id of a bound in a plan. Other terms take a new one. */
export const BOUND_ID = /^(.+)PriceBound$/;

const CHECK_GAS = 250_000;
const SETTER_GAS = 100_000;
/** With their upgrade, the calls for so many fit into the ten actions of Compound's governor. */
const BOUNDS_PER_UPGRADE = 4;

export interface PlannedBound extends BoundParameters {
  readonly symbol: string;
  readonly asset: string;
  readonly address: string;
  /** What the pool reads now. */
  readonly present: string;
  readonly isCreated: boolean;
  /** Whether the pool reads a bound now. */
  readonly isRenewal: boolean;
  /** Why it cannot be installed now, as a sentence. */
  readonly obstacle: string | null;
  readonly steps: readonly Step[];
  readonly isInstalled: Step["isDone"];
}

export async function readSource(
  { provider }: Plan,
  { question, index }: SourceSlot,
  symbol: string,
): Promise<string> {
  const answer = await orNull(provider.call(question));
  if (answer === null)
    throw new ParametersError(`The pool does not list ${symbol}: correct reserves.${symbol}.token.`);

  return getAddress(dataSlice(answer, 32 * index + 12, 32 * index + 32));
}

/** A follower is tried on its leader's feed, whose bound may not stand yet. */
const toCreation = (reviewed: BoundParameters): TransactionRequest => ({
  data: creationCode(readArtifact("PriceBound"), [toBoundTerms(reviewed)], new Map()),
});

/** The factory would drop the constructor's reason. */
async function explainUnfit(plan: Plan, symbol: string, trial: TransactionRequest): Promise<string | null> {
  try {
    await plan.provider.call(trial);
    return null;
  } catch (error) {
    if (!isError(error, "CALL_EXCEPTION")) throw error;

    const reason = explainWith(plan)(revertDataOf(error) ?? "0x");
    return `bounds.${symbol} does not fit its sources now (${reason}): correct it, or wait while the token is off its peg. If an older bound holds the price back, delete the entry to remove that one first.`;
  }
}

async function planBound(
  plan: Plan,
  { admin, locate }: PriceSources,
  { symbol, asset }: Pick<PlannedBound, "symbol" | "asset">,
  reviewed: BoundParameters,
  leader?: PlannedBound,
): Promise<PlannedBound> {
  const terms = toBoundTerms({ ...reviewed, base: leader?.address ?? reviewed.base });
  const bound = plan.create("PriceBound", [terms], `${symbol}PriceBound`);
  const address = addressOf(bound);
  const slot = await locate(symbol, asset);

  const present = await readSource(plan, slot, symbol);
  const behind = (await addressFrom(plan, boundAbi.at(present).boundedFeed())) ?? present;
  const isInstalled = async (): Promise<boolean> => (await readSource(plan, slot, symbol)) === address;

  const check = callOf(bound, "requireSamePrice", [
    slot.question.to,
    slot.question.data,
    slot.index,
    present,
  ]);
  const steps: readonly Step[] = [
    {
      ...stepOf(`Check the price of ${symbol}`, admin, check, CHECK_GAS, isInstalled),
      reason: "this reverts if the bound would move it by over 0.5 %, or if its source has changed",
    },
    {
      ...stepOf(`Bound the price of ${symbol}`, admin, slot.callToSet(address), SETTER_GAS, isInstalled),
      reason: `the pool goes on reading ${reviewed.feed}, but through a contract that nobody can change, and that holds an error back`,
    },
  ];

  // Once the pool has turned to another feed, the bound must not take it back.
  const isCreated = (await plan.provider.getCode(address)) !== "0x";
  const obstacle =
    behind === reviewed.feed
      ? await explainUnfit(plan, symbol, isCreated ? check : toCreation(reviewed))
      : `The pool reads ${symbol} from ${present}, and not from ${reviewed.feed}: correct bounds.${symbol}, or remove it.`;

  return {
    ...reviewed,
    symbol,
    asset,
    address,
    present,
    isCreated,
    isRenewal: behind !== present,
    obstacle: present === address ? null : obstacle,
    steps,
    isInstalled,
  };
}

const nameFamily = ({ symbol, follows = symbol }: PlannedBound): string => follows;

/** The bounds that one proposal must install together: each with its followers, and as many as share an upgrade. */
function listGroups(open: readonly PlannedBound[], most: number): PlannedBound[][] {
  const groups: PlannedBound[][] = [];

  for (const family of Map.groupBy(open, nameFamily).values()) {
    const last = groups.at(-1);
    if (last !== undefined && last.length + family.length <= most) last.push(...family);
    else groups.push(family);
  }

  return groups;
}

function listSteps(open: readonly PlannedBound[], { planUpgrade }: PriceSources): Step[] {
  return listGroups(open, planUpgrade ? BOUNDS_PER_UPGRADE : 1).flatMap((group) => {
    const areInstalled = async (): Promise<boolean> =>
      (await Promise.all(group.map(({ isInstalled }) => isInstalled()))).every(Boolean);
    const all = [...group.flatMap(({ steps }) => steps), ...(planUpgrade ? [planUpgrade(areInstalled)] : [])];

    return all.map((step, place): Step => ({
      ...step,
      kind: "role",
      grantsNothing: true,
      needsNext: place < all.length - 1,
    }));
  });
}

const describeDifference = ({ symbol, address, obstacle }: PlannedBound): string =>
  obstacle ?? `the price of ${symbol} does not pass through its bound ${address} yet`;

/** Null where the parameters have no bounds. */
export async function planPriceBounds(plan: Plan, { market, parameters }: MarketInput) {
  const entries = Object.entries(parameters.bounds ?? {});
  if (entries.length === 0) return null;

  const sources = await market.openPriceSources?.();
  if (sources === undefined)
    throw new ParametersError('"bounds" works on Aave, Compound v2 and Compound v3 only: remove it.');

  // A follower needs its leader's address.
  const bounds: PlannedBound[] = [];
  for (const [symbol, reviewed] of entries.toSorted(
    ([, a], [, b]) => Number(!!a.follows) - Number(!!b.follows),
  )) {
    const leader = bounds.find((one) => one.symbol === reviewed.follows);
    bounds.push(
      await planBound(plan, sources, { symbol, asset: market.tokens[symbol] ?? "" }, reviewed, leader),
    );
  }

  // A bound that cannot be installed holds up only those that share its feed.
  const missing = bounds.filter(({ address, present }) => present !== address);
  const held = new Set(missing.filter(({ obstacle }) => obstacle !== null).map(nameFamily));
  const open = missing.filter((one) => !held.has(nameFamily(one)));
  for (const one of missing)
    if (!one.isCreated && !open.includes(one)) plan.withdraw(`${one.symbol}PriceBound`);

  return {
    bounds,
    open,
    contracts: sources.contracts,
    steps: listSteps(open, sources),
    differences: missing.map(describeDifference),
  };
}
