// The calls for the lines that change a pool, on any protocol.
import type { PinnedRpc } from "../chain/rpc.ts";
import type { Call } from "../lib/calls.ts";
import { ReviewError } from "../lib/errors.ts";
import type { Hex } from "../lib/hex.ts";
import { printable } from "../lib/words.ts";
import type { AssetPlan, Place, Wish } from "../pool/changes.ts";
import { SWITCHES } from "../pool/controls.ts";
import type { SetSwitch, Switch } from "../pool/controls.ts";
import type { Protocol } from "../pool/protocol.ts";
import { KINDS_OF_POOL, PROTOCOLS, findPool } from "../pool/protocols.ts";
import { readSymbol } from "../pool/symbols.ts";
import { COMPOUND_CONFIGURATORS } from "../proposals/decode/functions.ts";
import { WHOLE_POOL } from "./lines.ts";

export interface ListedAsset {
  readonly asset: Hex;
  /** Anybody's text. */
  readonly name: string;
}

export interface OpenPool {
  readonly address: Hex;
  readonly protocol: Protocol;
  readonly assets: readonly ListedAsset[];
}

/** @param assets those that the pool may have without listing them */
export async function openPool(named: Hex, assets: readonly Hex[], at: PinnedRpc): Promise<OpenPool> {
  const behind = await Promise.all(
    Object.values(PROTOCOLS).map(async ({ changes }) => changes?.findPoolBehind?.(named, at)),
  );
  const address = behind.find((pool) => pool != null) ?? named;
  const found = await findPool(address, at, assets);
  if (found === null)
    throw new ReviewError(`There is no ${KINDS_OF_POOL} at ${address}: check --pool and --rpc.`);

  // A Vault V2 no longer lists a collateral that it has frozen.
  const unlisted =
    found.lent === undefined
      ? []
      : assets.filter((asset) => found.assets.every((one) => one.asset !== asset));
  const listed = [...found.assets, ...unlisted.map((asset) => ({ asset, symbol: undefined }))].map(
    async ({ asset, symbol }) => ({
      asset,
      name: symbol ?? (await readSymbol(asset, at)) ?? asset,
    }),
  );
  return { address, protocol: PROTOCOLS[found.protocol], assets: await Promise.all(listed) };
}

export function findAsset(written: string, place: string, assets: readonly ListedAsset[]): Hex {
  const found = [
    ...new Set(
      assets
        .filter(({ asset, name }) => [asset, name.toLowerCase()].includes(written.toLowerCase()))
        .map(({ asset }) => asset),
    ),
  ];
  if (found.length === 1 && found[0]) return found[0];

  throw new ReviewError(
    found.length > 1
      ? `${place} names ${printable(written)}, and the pool has ${found.join(" and ")} of that name: write the address.`
      : `${place} names ${printable(written)}, which the pool does not list. It lists ${printable(assets.map(({ name }) => name).join(", ")) || "nothing that is known here: write the address"}.`,
  );
}

/** The switch that a line lifts; null for a line that sets a value or a switch. */
export function findLifted({ parameter, value }: Wish): Switch | null {
  if (parameter === "borrowing") return value === 1n ? "borrowing-off" : null;

  return value === 0n ? (SWITCHES.find((one) => one === parameter) ?? null) : null;
}

function planLifting(
  wish: Wish,
  asset: Hex,
  switches: readonly SetSwitch[],
  { words }: Protocol,
): readonly Call[] {
  const { place } = wish;
  const setting = findLifted(wish);
  if (setting === null)
    throw new ReviewError(
      `${place} asks for a change that no line can make on a ${words.title}: give its calls in a file.`,
    );

  const found = switches
    .flatMap((one) => [one, ...(one.included ?? [])])
    .filter((one) => one.asset === asset && one.setting === setting);
  if (found.length === 0)
    throw new ReviewError(
      `${place} changes nothing: ${printable(wish.asset)} has no such stop now. Delete the line.`,
    );

  const lifts = found.flatMap((one) => one.lifts ?? []);
  if (lifts.length === 0)
    throw new ReviewError(
      `${place} cannot be done by a switch on a ${words.title}: set the supply cap of ${printable(wish.asset)} instead.`,
    );
  return lifts;
}

function refuseRepeats(wishes: readonly Wish[]): void {
  const twice = wishes.find(
    (wish) =>
      wishes.find(
        (one) => one.parameter === wish.parameter && one.eMode === wish.eMode && one.market === wish.market,
      ) !== wish,
  );

  if (twice)
    throw new ReviewError(
      `${twice.place} changes what an earlier line changes for ${twice.asset}: keep one of them.`,
    );
}

const withoutRepeats = (calls: readonly Call[]): Call[] => [
  ...new Map(calls.map((call) => [call.target + call.data, call])).values(),
];

export type PoolPlan = Required<Omit<AssetPlan, "lastSteps">>;

/** Switches are lifted first, because a pool may take no other change while it is paused. */
export async function planPoolWishes(
  wishes: readonly Wish[],
  pool: OpenPool,
  { configurators, findEditor }: Pick<Place, "configurators" | "findEditor">,
  at: PinnedRpc,
): Promise<PoolPlan> {
  const { address, protocol, assets } = pool;
  const { changes, controls } = protocol;
  const byAsset = Map.groupBy(wishes, ({ asset, place }) =>
    asset.toLowerCase() === WHOLE_POOL ? address : findAsset(asset, place, assets),
  );
  const switches =
    (await controls?.readSwitches(
      address,
      at,
      assets.map(({ asset }) => asset),
    )) ?? [];

  const liftings: Call[] = [];
  const plans: AssetPlan[] = [];

  for (const [asset, own] of byAsset) {
    refuseRepeats(own);
    const planned = own.filter(
      ({ parameter, eMode, market }) =>
        asset !== address &&
        changes?.parameters.includes(parameter) &&
        (eMode === undefined || parameter === changes.scoped?.eMode) &&
        (market === undefined || parameter === changes.scoped?.market),
    );

    for (const wish of own.filter((one) => !planned.includes(one)))
      liftings.push(...planLifting(wish, asset, switches, protocol));
    if (changes !== undefined && planned.length > 0)
      plans.push(
        await changes.plan(
          planned,
          { pool: address, asset, configurators: [...configurators, ...COMPOUND_CONFIGURATORS], findEditor },
          at,
        ),
      );
  }

  const lifts = withoutRepeats(liftings);
  const joined = (await controls?.joinLifts?.(lifts, at)) ?? { calls: lifts, repeated: [] };
  return {
    steps: [
      ...joined.calls,
      ...plans.flatMap(({ steps }) => steps),
      ...withoutRepeats(plans.flatMap(({ lastSteps = [] }) => lastSteps)),
    ],
    expected: plans.flatMap(({ expected }) => expected),
    tightenings: plans.flatMap(({ tightenings }) => tightenings),
    repeated: [...joined.repeated, ...plans.flatMap(({ repeated = [] }) => repeated)],
    warnings: plans.flatMap(({ warnings = [] }) => warnings),
  };
}
