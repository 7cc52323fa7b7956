import { PARAMETERS } from "../../committee/proposals/effects/parameters.ts";
import type { ProposalAction } from "../../committee/proposals/snapshot.ts";
import { conditionAbi, oracleAbi } from "../../committee/lib/abi.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Call } from "../../committee/lib/calls.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import type { PinnedReader } from "../../committee/chain/chain-reader.ts";
import { MARKET_KIND } from "../../committee/chain/roster.ts";
import { readOptionalView, readOptionalViews, readView } from "../../committee/chain/views.ts";
import { poolAbi, providerAbi } from "../../committee/pool/aave/abi.ts";
import { readSymbol } from "../../committee/pool/symbols.ts";
import { printable } from "../command-line/terminal.ts";
import { planReserve } from "./reserve.ts";
import type { Expectation } from "./reserve.ts";
import { ReviewError } from "./reviewer.ts";
import type { Wish } from "./wishes.ts";

interface Reserve {
  readonly asset: Hex;
  readonly symbol: string;
}

export interface Calls {
  /** Conditions come first. */
  readonly actions: readonly ProposalAction[];
  /** Of the markets that the conditions name. */
  readonly names: Readonly<Record<string, string>>;
}

interface Plan extends Calls {
  /** What must be true afterwards. */
  readonly expected: readonly Expectation[];
  readonly warnings: readonly string[];
}

const act = ({ target, data }: Call): ProposalAction => ({
  target: lowerHex(target),
  value: 0n,
  signature: null,
  calldata: data,
  encoding: "selector",
  delegatecall: false,
});

/**
 * The calls that make the wishes true in an Aave v3 pool.
 * @param named the pool, or its `PoolAddressesProvider`
 */
export async function callsFor(
  wishes: readonly Wish[],
  named: Hex,
  condition: Hex | undefined,
  at: PinnedReader,
): Promise<Plan> {
  const pool = (await readOptionalView(providerAbi.at(named).getPool(), at)) ?? named;
  const [provider, list] = await readOptionalViews(
    [poolAbi.at(pool).ADDRESSES_PROVIDER(), poolAbi.at(pool).getReservesList()],
    at,
  );
  if (provider === null || list === null)
    throw new ReviewError(`There is no Aave v3 pool at ${pool}: check --pool and --rpc.`);

  const reserves = await Promise.all(
    list.map(async (asset) => ({ asset, symbol: (await readSymbol(asset, at)) ?? asset })),
  );
  const configurator = await readView(providerAbi.at(provider).getPoolConfigurator(), at);
  const byAsset = Map.groupBy(wishes, ({ asset, place }) => find(asset, place, reserves).asset);
  const plans = await Promise.all(
    [...byAsset].map(([asset, own]) => planReserve(own, { pool, configurator, asset }, at)),
  );
  const made = plans.flatMap(({ steps }) => steps.map(act));
  const { actions, names } = await conditionsOf(wishes, reserves, pool, condition, at);
  const tightenings = plans.flatMap((plan) => plan.tightenings);

  return {
    actions: [...actions, ...made],
    names,
    expected: plans.flatMap(({ expected }) => expected),
    warnings: wishes.some((wish) => wish.condition !== null) ? tightenings.map(describeBlocked) : [],
  };
}

const SWITCHES: Partial<Readonly<Record<Wish["parameter"], string>>> = {
  frozen: "freezes",
  borrowing: "switches off borrowing of",
};

/** A failed condition reverts the whole execution, so it blocks the changes on all lines. */
function describeBlocked({ place, asset, parameter, condition }: Wish): string {
  const change = SWITCHES[parameter] ?? `lowers ${String(PARAMETERS[parameter]?.name)} of`;
  const blocker = condition === null ? "The condition on another line" : "Its condition";

  return `${place} ${change} ${asset}, which reduces risk. ${blocker} blocks the whole proposal while the score is high or missing, which is when this change matters most. Make the change in a proposal without a condition.`;
}

function find(written: string, place: string, reserves: readonly Reserve[]): Reserve {
  const found = reserves.filter(({ asset, symbol }) =>
    [asset, symbol.toLowerCase()].includes(written.toLowerCase()),
  );
  if (found.length === 1 && found[0]) return found[0];
  if (found.length > 1)
    throw new ReviewError(
      `${place} names ${written}, and the pool has ${found.map(({ asset }) => asset).join(" and ")} of that name: write the address.`,
    );
  throw new ReviewError(
    `${place} names ${printable(written)}, which the pool does not list. It lists ${printable(reserves.map(({ symbol }) => symbol).join(", "))}.`,
  );
}

async function conditionsOf(
  wishes: readonly Wish[],
  reserves: readonly Reserve[],
  pool: Hex,
  contract: Hex | undefined,
  at: PinnedReader,
): Promise<Calls> {
  const asked = wishes.flatMap(({ condition, place }) => (condition ? { ...condition, place } : []));
  if (asked[0] === undefined) return { actions: [], names: {} };
  if (contract === undefined)
    throw new ReviewError(`${asked[0].place} has a condition: name the ScoreCondition with --condition.`);
  const address = await readOptionalView(conditionAbi.at(contract).oracle(), at);
  if (address === null)
    throw new ReviewError(`There is no ScoreCondition at ${contract}: check --condition.`);
  const oracle = oracleAbi.at(address);
  const [ids, roundLength] = await Promise.all([
    readView(oracle.marketIds(), at),
    readView(oracle.roundLength(), at),
  ]);
  const markets = await Promise.all(ids.map((id) => readView(oracle.marketOf(id), at)));
  const bounds = asked.map(({ asset: written, belowBps, place }) => {
    const { asset, symbol } = find(written, place, reserves);
    const id = ids.find((_, i) => {
      const { kind, target, subject } = markets[i] ?? {};
      return Number(kind) === MARKET_KIND.Collateral && target === pool && subject?.endsWith(asset.slice(2));
    });
    if (id === undefined)
      throw new ReviewError(
        `${place} asks for the score of ${written}, which the committee does not score in this pool.`,
      );
    // One round may be missing.
    return {
      id,
      symbol,
      action: act(conditionAbi.at(contract).requireScoreBelow(id, belowBps, 2n * roundLength)),
    };
  });
  return {
    actions: [...new Map(bounds.map(({ action }) => [action.calldata, action])).values()],
    names: Object.fromEntries(bounds.map(({ id, symbol }) => [id, symbol])),
  };
}
