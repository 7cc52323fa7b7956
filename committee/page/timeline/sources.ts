// The contracts whose events make the timeline.
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { MARKET_KIND } from "../../chain/roster.ts";
import type { Market } from "../../chain/roster.ts";
import { readOptionalView, readView } from "../../chain/views.ts";
import type { GovernorConfig, PoolConfig } from "../../config.ts";
import type { FundContracts } from "../../jobs/hooks/funds/call-funds.ts";
import { findHoldingMarkets } from "../../jobs/tripwires/holds/state.ts";
import { deleveragerAbi, successorAbi } from "../../lib/abi.ts";
import type { Hex } from "../../lib/hex.ts";
import type { RISK_NAMES } from "../../lib/words.ts";
import { PROTOCOLS, findPool } from "../../pool/protocols.ts";
import type { ProtocolName } from "../../pool/protocols.ts";

export interface TimelineConfig {
  readonly chain: { readonly multicall: Hex; readonly guardian?: Hex | undefined };
  readonly pools: readonly Pick<PoolConfig, "pool" | "protocol" | "fromBlock" | "assets">[];
  readonly hooks?: (Readonly<Partial<Record<Hook, Hex | undefined>>> & FundContracts) | undefined;
  readonly deleverager?: { readonly address: Hex } | undefined;
  readonly proposals?:
    | {
        readonly governors: readonly Pick<
          GovernorConfig,
          "governor" | "canceller" | "formerCancellers" | "fromBlock"
        >[];
      }
    | undefined;
}

export type ScoredMarket = Pick<Market, "id" | "kind" | "target">;
export type Hook = "steward" | "guardian" | "caps";
export type Role = Hook | "deleverager" | "canceller" | "governor" | "gate" | "rebalancer";

export interface PoolSource {
  readonly role: "pool";
  readonly pool: Hex;
  readonly protocol: ProtocolName;
  /** The contracts that tell its liquidations and write-offs. */
  readonly lossEmitters?: readonly Hex[];
}

/** By the address that emits the events. */
export type Sources = Readonly<
  Record<Hex, PoolSource | { readonly role: "holds"; readonly pool: Hex } | { readonly role: Role }>
>;

export const listPoolSources = (sources: Sources): PoolSource[] =>
  Object.values(sources).filter((source) => source.role === "pool");

/** It differs between two sets of sources if their events do. */
export const listEmitters = (sources: Sources): string[] => [
  ...Object.keys(sources),
  ...listPoolSources(sources).flatMap(({ pool, lossEmitters = [] }) =>
    lossEmitters.map((one) => `${pool} ${one}`),
  ),
];

/** Of a pool whose switches no reader knows, the guardian still tells the rung. */
export const keepReadable = (sources: Sources): Sources =>
  Object.fromEntries(
    Object.entries(sources).filter(
      ([, source]) => source.role !== "pool" || PROTOCOLS[source.protocol].controls !== undefined,
    ),
  );

export const RISK_KINDS: Readonly<Record<number, keyof typeof RISK_NAMES>> = {
  [MARKET_KIND.Collateral]: "price",
  [MARKET_KIND.Peg]: "peg",
  [MARKET_KIND.Liquidity]: "liquidity",
  [MARKET_KIND.Pool]: "pool",
};

export async function findSources(
  config: TimelineConfig,
  markets: readonly ScoredMarket[],
  cancellers: readonly Hex[],
  at: PinnedReader,
): Promise<Sources> {
  const { chain, hooks, deleverager, proposals } = config;
  const sources: Record<Hex, Sources[Hex]> = {};

  const addWithPredecessors = async (role: Role, address: Hex | null | undefined): Promise<void> => {
    if (address == null || address in sources) return;

    sources[address] = { role };
    await addWithPredecessors(role, await readOptionalView(successorAbi.at(address).predecessor(), at));
  };

  const addPool = async (pool: Hex): Promise<void> => {
    const { protocol } = config.pools.find((one) => one.pool === pool) ?? (await findPool(pool, at)) ?? {};
    if (protocol === undefined) return;

    const { controls, losses } = PROTOCOLS[protocol];
    const [emitter, reader] = await Promise.all([controls?.findEmitter?.(pool, at), losses?.open(pool, at)]);
    sources[emitter ?? pool] = {
      role: "pool",
      pool,
      protocol,
      ...(reader && { lossEmitters: reader.emitters }),
    };
  };

  const guardian = hooks?.guardian ?? chain.guardian;
  const addHolds = async (): Promise<void> => {
    const ids = markets.map(({ id }) => id);

    for (const { adapter, pool } of guardian ? await findHoldingMarkets(guardian, ids, at) : [])
      sources[adapter] = { role: "holds", pool };
  };

  const pools = new Set([...config.pools.map(({ pool }) => pool), ...markets.map(({ target }) => target)]);
  if (deleverager !== undefined) pools.add(await readView(deleveragerAbi.at(deleverager.address).pool(), at));

  await Promise.all([
    addWithPredecessors("steward", hooks?.steward),
    addWithPredecessors("guardian", guardian),
    addHolds(),
    addWithPredecessors("caps", hooks?.caps),
    addWithPredecessors("deleverager", deleverager?.address),
    ...[...pools].map(addPool),
  ]);

  for (const gate of hooks?.incentives ?? []) sources[gate] = { role: "gate" };
  for (const { rebalancer } of hooks?.treasury ?? []) sources[rebalancer] = { role: "rebalancer" };

  for (const { governor, canceller = [], formerCancellers = [] } of proposals?.governors ?? []) {
    sources[governor] = { role: "governor" };
    for (const address of [canceller, formerCancellers, cancellers].flat())
      sources[address] = { role: "canceller" };
  }

  return sources;
}
