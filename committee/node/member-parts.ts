import type { GasWallet } from "../chain/gas-wallet.ts";
import { openKey } from "../chain/open-key.ts";
import type { Roster } from "../chain/roster.ts";
import type { Config } from "../config.ts";
import type { GateConfig } from "../config/gate.ts";
import { Mesh } from "../consensus/network/mesh.ts";
import type { Transport } from "../consensus/network/transport.ts";
import type { Hex } from "../lib/hex.ts";
import type { Key } from "../lib/keys/keys.ts";
import { loadTransportKey } from "../lib/keys/keystore.ts";
import type { PoolReader } from "../pool/pools.ts";
import type { ChainDeps, ChainParts } from "./chain-parts.ts";

/** What every member runs on, whether or not it scores markets. */
export interface MemberParts extends ChainParts {
  readonly transport: Transport & { address?(): string };
  readonly reportKey: Key;
  readonly gasKey: Key;
}

/** The committee as a member has read it last. */
export interface MemberContext {
  readonly roster: Omit<Roster, "markets">;
  /** Why this node may not sign; null when it may. */
  readonly problem: string | null;
}

/** What the jobs about proposals need of a member. */
export interface MemberDeps
  extends ChainDeps<Config | GateConfig>, Pick<MemberParts, "transport" | "reportKey" | "gasKey"> {
  readonly wallet: GasWallet;
  /** What the committee must list as this member's model. */
  readonly modelHash: Hex;
  /** `current` is null as long as the node knows no committee. */
  readonly contexts: { readonly current: MemberContext | null; readonly pools: readonly PoolReader[] };
}

/** The oracle whose address keeps this committee's sessions apart from any other's. */
export const findSessionOracle = (config: Config | GateConfig): Hex =>
  "model" in config ? config.chain.oracle : config.proposals.oracle;

export async function openMemberKeys(config: Config | GateConfig) {
  const { keys } = config;

  return {
    transportKey: loadTransportKey(keys.transport),
    reportKey: await openKey("report key", keys.report, config),
    gasKey: await openKey("gas key", keys.gas, config),
  };
}

export function createMesh(
  config: Config | GateConfig,
  key: ReturnType<typeof loadTransportKey>,
  { clock, log, metrics }: ChainParts,
): Mesh {
  return new Mesh({
    member: config.member,
    chainId: config.chain.chainId,
    oracle: findSessionOracle(config),
    key,
    clock,
    log,
    ...config.transport,
    onRefused: (reason) => {
      metrics.count("breakwater_refusals_total", { reason: `session-${reason}` });
    },
  });
}
