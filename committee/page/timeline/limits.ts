// What the chain's present state restricts. restrictions.ts adds when it began and how it ends.
import { MarketError } from "../../chain/chain-reader.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readEach, readOptionalView, readView, silence } from "../../chain/views.ts";
import { collateralAdapterAbi, guardianAbi, stewardAbi } from "../../lib/abi.ts";
import type { View } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { RISK_NAMES, percent } from "../../lib/words.ts";
import type { SetSwitch } from "../../pool/controls.ts";
import { somebody } from "../../pool/protocol.ts";
import { PROTOCOLS } from "../../pool/protocols.ts";
import type { EntryDeps } from "./entry.ts";
import { readHeldLimits } from "./held-limits.ts";
import { RISK_KINDS, listPoolSources } from "./sources.ts";
import type { PoolSource, ScoredMarket, Sources, TimelineConfig } from "./sources.ts";
import { PARAMETERS, RUNG_SWITCHES } from "./words.ts";

interface LoweredParameter extends Omit<SetSwitch, "setting"> {
  readonly setting: (typeof PARAMETERS)[number];
  readonly now: number;
  readonly calm: number;
  /** Set where the steward will not raise it again. */
  readonly isLeftToDao?: boolean;
}

/** `ending` is set where the steward has a say in it, or it belongs to a hold. */
type Limit = (SetSwitch | LoweredParameter) & {
  readonly pool: Hex;
  readonly ending?: string;
  readonly isHeld?: true;
};

/** Is told each LTV that a steward moves. */
type NoteLtv = (asset: Hex, bps: number) => void;

export type NamedLimit = Limit & { readonly name: string };

const keyOf = ({ pool, asset, setting }: Limit): string => `${pool} ${asset} ${setting}`;

/** Of IPauseGuardian.Reason. */
const GUARDIAN_ADAPTER_FAILED = 10n;

/**
 * Rejects if any part cannot be read.
 * @param listSeen the assets of a pool that were restricted before, and that the pool may no longer list
 */
export async function readLimits(
  config: TimelineConfig,
  sources: Sources,
  listSeen: (pool: Hex) => readonly Hex[],
  {
    at,
    markets,
    lookups,
    onLtv,
  }: Pick<EntryDeps, "at" | "markets" | "lookups"> & { readonly onLtv?: NoteLtv },
): Promise<readonly NamedLimit[]> {
  const { steward, guardian = config.chain.guardian } = config.hooks ?? {};
  const pools = listPoolSources(sources);

  const gather = async <One>(readings: readonly Promise<One[]>[]): Promise<One[]> =>
    (await Promise.all(readings)).flat();
  const [ofPools, ofHolds, ofSteward, ofGuardian] = await Promise.all([
    gather(pools.map((source) => readPoolLimits(source, listNamed(source.pool, config, listSeen), at))),
    gather(pools.map((source) => readHeldLimits(source, sources, at))),
    gather(
      steward === undefined ? [] : markets.map((market) => readStewardLimits(steward, market, at, onLtv)),
    ),
    gather(guardian === undefined ? [] : markets.map((market) => readRung(guardian, market, pools, at))),
  ]);

  // A rung is made of the pool's switches, which say more.
  const rungs = ofGuardian.filter(
    ({ pool, asset }) =>
      !ofPools.some((one) => one.pool === pool && [asset, pool].includes(one.asset) && !one.mayBeUsual),
  );
  // The pool says which switches are set, because an admin may have opened a hold's.
  const held = ofHolds.filter(
    (one) => one.isGrace === true || ofPools.some((other) => keyOf(other) === keyOf(one)),
  );
  const distinct = new Map([...rungs, ...ofPools, ...held, ...ofSteward].map((one) => [keyOf(one), one]));

  return Promise.all(
    [...distinct.values()].map(async (one) => ({ ...one, ...(await lookups.name(one.pool, one.asset, at)) })),
  );
}

function listNamed(pool: Hex, { pools }: TimelineConfig, listSeen: (pool: Hex) => readonly Hex[]): Hex[] {
  const configured = Object.keys(pools.find((one) => one.pool === pool)?.assets ?? {});

  return [...new Set([...configured, ...listSeen(pool)])] as Hex[];
}

export async function readPoolLimits(
  { pool, protocol }: Pick<PoolSource, "pool" | "protocol">,
  named: readonly Hex[],
  at: PinnedReader,
): Promise<Limit[]> {
  const { controls, list, words } = PROTOCOLS[protocol];
  if (controls === undefined)
    throw new MarketError("CALL_FAILED", `This node cannot read what a ${words.title} has stopped.`, {
      pool,
    });

  const switches = await controls.readSwitches(pool, at, named);
  const listings = switches.some(({ calls }) => calls === undefined) ? await list(pool, at, named) : null;

  return switches.map((one) => ({ ...one, pool, calls: one.calls ?? listings?.liftOf(one.asset) ?? [] }));
}

/** Null for a market without a policy. */
async function readPolicy<Policy extends { readonly adapter: Hex }>(
  view: View<Policy>,
  at: PinnedReader,
): Promise<Policy | null> {
  const [read] = await readEach([view], at);
  if (read.is === "silence") throw silence(view);

  return read.is === "answer" && somebody(read.value.adapter) !== null ? read.value : null;
}

async function readRung(
  address: Hex,
  { id }: ScoredMarket,
  pools: readonly PoolSource[],
  at: PinnedReader,
): Promise<Limit[]> {
  const guardian = guardianAbi.at(address);
  const policy = await readPolicy(guardian.policyOf(id), at);
  if (policy === null) return [];

  const pool = policy.target;
  const protocol = pools.find((one) => one.pool === pool)?.protocol;
  if (protocol !== undefined && PROTOCOLS[protocol].showsEveryRung) return [];

  const { current, reason } = await readView(guardian.preview(id), at);
  if (reason === GUARDIAN_ADAPTER_FAILED && protocol === undefined) throw silence(guardian.preview(id));

  const setting = RUNG_SWITCHES[Number(current)];
  if (setting === undefined) return [];

  return [{ pool, asset: somebody(policy.asset) ?? pool, setting }];
}

async function readStewardLimits(
  address: Hex,
  { id, kind }: ScoredMarket,
  at: PinnedReader,
  onLtv: NoteLtv | undefined,
): Promise<Limit[]> {
  const steward = stewardAbi.at(address);
  const policy = await readPolicy(steward.policyOf(id), at);
  if (policy === null) return [];

  const { target: pool, asset, bands, rules } = policy;
  const report = collateralAdapterAbi.at(policy.adapter).collateralState(pool, asset);
  const [state, reported, baselines] = await Promise.all([
    readView(steward.stateOf(id), at),
    readOptionalView(report, at),
    readView(steward.baselinesOf(id), at),
  ]);

  // The policy of a delisted asset stays, switched off.
  if (reported === null && !state.enabled) return [];
  if (reported === null) throw silence(report);
  if ((rules[0]?.anchor ?? 0n) > 0n) onLtv?.(asset, Number(reported.parameters[0]));

  const describeEnding = (exit: bigint | undefined): string => {
    if (!state.enabled) return "Automatic changes are switched off, so the DAO or an admin must end it.";
    if (reported.held) return "It stays for as long as the asset is stopped.";

    const risk = RISK_NAMES[RISK_KINDS[kind] ?? "price"];
    return `It ends by itself, in steps, once the ${risk} stays below ${percent(Number(exit ?? bands[0]?.exit))}.`;
  };

  const lowered = PARAMETERS.flatMap((setting, place): Limit[] => {
    const now = reported.parameters[place] ?? 0n;
    const anchor = rules[place]?.anchor ?? 0n;
    const { calm, seen } = baselines[place] ?? { calm: anchor, seen: now };

    // Any other value than the one that the steward saw last is somebody else's.
    if (anchor === 0n || now === 0n || now !== seen || now >= calm) return [];

    const ending = describeEnding(bands.find(({ targets }) => (targets[place] ?? 0n) < anchor)?.exit);
    return [
      { pool, asset, setting, now: Number(now), calm: Number(calm), ending, isLeftToDao: !state.enabled },
    ];
  });
  if (state.closedEModes === 0n || reported.held) return lowered;

  const ending = describeEnding(bands[Number(policy.eModes.fromBand) - 1]?.exit);
  return [...lowered, { pool, asset, setting: "emode-off", ending }];
}
