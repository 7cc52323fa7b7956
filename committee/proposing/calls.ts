// All calls of a proposal, from the lines of its text and from a file of calls.
import type { PinnedRpc } from "../chain/rpc.ts";
import type { Call } from "../lib/calls.ts";
import { currencySymbolOf } from "../lib/currency.ts";
import { ReviewError } from "../lib/errors.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import type { Expectation } from "../pool/changes.ts";
import { calldataOf } from "../proposals/decode/calls.ts";
import { PARAMETERS } from "../proposals/effects/parameters.ts";
import type { ProposalAction } from "../proposals/snapshot.ts";
import { planConditions } from "./conditions.ts";
import type { ProposalFile } from "./file/proposal-file.ts";
import { planFundWish } from "./fund-calls.ts";
import { planGaps } from "./gap-calls.ts";
import { findAsset, openPool, planPoolWishes } from "./pool-calls.ts";
import type { ListedAsset } from "./pool-calls.ts";
import { findEditor, protectRepeated } from "./unnamed-values.ts";
import type { Wish, Wishes } from "./wishes.ts";

export interface Calls {
  /** Conditions come first, then accepted gaps, the pool, the funds, and the calls of a file. */
  readonly actions: readonly ProposalAction[];
  /** Of the markets and the gates that they name. */
  readonly names: Readonly<Record<string, string>>;
}

interface Plan extends Calls {
  /** What must be true afterwards. */
  readonly expected: readonly Expectation[];
  readonly warnings: readonly string[];
  /** If set, the calls could write an old value. They may be reviewed, but never be proposed or handed out. */
  readonly lacksCondition: boolean;
}

/** What a proposal has besides its changes of a pool, and what those need. */
export interface Others extends Partial<Pick<Wishes, "funds" | "gaps" | "conditions">> {
  readonly file?: ProposalFile | undefined;
  /** Makes the calls. Lines about funds need it. */
  readonly executor?: Hex;
  readonly chainId?: number;
  /** Lines that accept a gap need the `PauseGuardian`, and the time of the block in unix seconds. */
  readonly guardian?: Hex | undefined;
  readonly now?: bigint;
  /** Tokens that a payment may name by their symbols, besides those of the pool. */
  readonly tokens?: readonly ListedAsset[];
  /** Assets that the pool may have without listing them. */
  readonly assets?: readonly Hex[];
  readonly configurators?: readonly Hex[];
  /** The steward's adapters. */
  readonly listAdapters?: (pool: Hex) => Promise<readonly Hex[]>;
  /** The DAO's own. */
  readonly vaults?: readonly Hex[] | undefined;
}

const toAction = ({ target, data, value = 0n }: Call & { readonly value?: bigint }): ProposalAction => ({
  target: lowerHex(target),
  value,
  signature: null,
  calldata: data,
  encoding: "selector",
  delegatecall: false,
});

/** The calls of a file as a governor makes them. */
function listFileCalls({ file, chainId }: Others): ProposalAction[] {
  if (file === undefined) return [];
  if (file.chainId !== undefined && file.chainId !== chainId)
    throw new ReviewError(
      `The file of calls is for chain ${file.chainId}, and this DAO is on chain ${chainId ?? 0}.`,
    );
  if (file.hasRefunds || file.actions.some(({ delegatecall }) => delegatecall))
    throw new ReviewError(
      "The file of calls has a delegatecall or a Safe's refund of gas, which a proposal cannot make: list plain calls.",
    );

  return file.actions.map((action) => toAction({ ...action, data: calldataOf(action) }));
}

function warnOfFile({ file, executor }: Others): string[] {
  const { warnings = [], type = 0n, executor: meant = executor } = file ?? {};

  return [
    ...warnings,
    ...(type === 0n
      ? []
      : [`The file of calls asks for a proposal of type ${type}, and this one is of the normal type.`]),
    ...(meant === executor
      ? []
      : [`The file of calls was made for ${meant ?? ""}, and ${executor ?? ""} will make them.`]),
  ];
}

/**
 * The calls that make the wishes true.
 * @param named the pool, or Aave's `PoolAddressesProvider`
 * @param condition the `ScoreCondition`
 */
export async function callsFor(
  wishes: readonly Wish[],
  named: Hex | undefined,
  condition: Hex | undefined,
  at: PinnedRpc,
  others: Others = {},
): Promise<Plan> {
  const { funds = [], gaps = [], guardian, now, executor = "0x", tokens = [], configurators = [] } = others;
  if (named === undefined && wishes[0] !== undefined)
    throw new ReviewError(`${wishes[0].place} changes a pool, and none is named: add --pool.`);

  const written = [...wishes, ...gaps].flatMap(({ asset }) =>
    /^0x[\da-f]{40}$/i.test(asset) ? lowerHex(asset) : [],
  );
  const pool = named && (await openPool(named, [...new Set([...(others.assets ?? []), ...written])], at));
  const ways = {
    configurators,
    findEditor: async (setter: Hex) =>
      findEditor((pool && (await others.listAdapters?.(pool.address))) ?? [], { setter, executor }, at),
  };
  const ofPool = pool && wishes.length > 0 ? await planPoolWishes(wishes, pool, ways, at) : null;
  const protection = await protectRepeated(ofPool?.repeated ?? [], condition, at);

  const context = {
    executor,
    at,
    vaults: others.vaults ?? [],
    wishes: funds,
    currency: currencySymbolOf(others.chainId),
    findToken: (symbol: string, place: string) =>
      findAsset(symbol, place, [...(pool?.assets ?? []), ...tokens]),
  };
  const ofFunds = await Promise.all(funds.map((wish) => planFundWish(wish, context)));

  const asked = [
    ...wishes.flatMap(({ condition: own, place }) => (own ? { ...own, place } : [])),
    ...(others.conditions ?? []),
  ];
  const conditions = await planConditions(asked, { contract: condition, pool: pool?.address }, at);
  const blocked = [
    ...(ofPool?.tightenings.map(describeBlocked) ?? []),
    ...funds.flatMap(({ kind, amount, place }) =>
      kind === "rewards" && amount === "0"
        ? `${place} suspends rewards. ${describeBlocking("A condition")}`
        : [],
    ),
  ];

  const steps = [
    ...conditions.steps,
    ...(protection ?? []),
    ...(await planGaps(gaps, { pool, guardian, now }, at)),
    ...(ofPool?.steps ?? []),
    ...ofFunds.flatMap((plan) => plan.steps),
  ];
  return {
    actions: [...steps.map(toAction), ...listFileCalls(others)],
    names: Object.assign({}, conditions.names, ...ofFunds.map(({ names }) => names)) as Calls["names"],
    expected: ofPool?.expected ?? [],
    lacksCondition: protection === null,
    warnings: [
      ...(asked.length > 0 ? blocked : []),
      ...(ofPool?.warnings ?? []),
      ...ofFunds.flatMap(({ warnings }) => warnings),
      ...warnOfFile(others),
    ],
  };
}

const SWITCHES: Partial<Readonly<Record<Wish["parameter"], string>>> = {
  frozen: "freezes",
  borrowing: "switches off borrowing of",
};

/** A failed condition reverts the whole execution, so it blocks the changes on all lines. */
const describeBlocking = (blocker: string): string =>
  `${blocker} blocks the whole proposal while the score is high or missing, which is when this change matters most. Make the change in a proposal without a condition.`;

function describeBlocked({ place, asset, parameter, condition }: Wish): string {
  const change = SWITCHES[parameter] ?? `lowers ${String(PARAMETERS[parameter]?.name)} of`;
  const blocker = condition === null ? "The condition on another line" : "Its condition";

  return `${place} ${change} ${asset}, which reduces risk. ${describeBlocking(blocker)}`;
}
