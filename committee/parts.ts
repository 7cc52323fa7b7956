import { createNodeCalibrator } from "./calibration/calibrator.ts";
import { openEndpoint } from "./chain/endpoint.ts";
import type { Endpoint } from "./chain/endpoint.ts";
import { createGasWallet } from "./chain/gas-wallet.ts";
import { createRpc } from "./chain/rpc.ts";
import type { Config, MirrorConfig } from "./config.ts";
import { loadModel } from "./inference/model.ts";
import type { Model } from "./inference/model.ts";
import { createPulse, systemClock } from "./lib/clock.ts";
import type { Clock } from "./lib/clock.ts";
import { openKey } from "./chain/open-key.ts";
import type { Key } from "./lib/keys.ts";
import { loadTransportKey } from "./lib/keystore.ts";
import { createLogger } from "./lib/logger.ts";
import type { Logger } from "./lib/logger.ts";
import { createMetrics } from "./lib/metrics.ts";
import type { Metrics } from "./lib/metrics.ts";
import type { Block } from "./market/chain-reader.ts";
import { Mesh } from "./network/mesh.ts";
import type { Transport } from "./network/transport.ts";
import type { SigningDomain } from "./report/observation.ts";
import { createObservationSigner } from "./report/signer.ts";
import { createContextKeeper } from "./round/context.ts";
import { openSqliteStore } from "./store/sqlite.ts";
import type { Store } from "./store/sqlite.ts";

/** Another chain that reports are carried to. */
interface MirrorParts {
  readonly config: MirrorConfig;
  readonly endpoints: readonly Endpoint[];
  readonly gasKey: Key;
}

/** Everything outside the pipeline that a node runs on; tests and the simulator bring their own. */
export interface NodeParts {
  readonly clock: Clock;
  readonly log: Logger;
  readonly metrics: Metrics;
  readonly endpoints: readonly Endpoint[];
  readonly transport: Transport & { address?(): string };
  readonly store: Store;
  readonly model: Model;
  /** The candidate of `ledger.shadow`. */
  readonly shadowModel?: Model | undefined;
  readonly reportKey: Key;
  readonly gasKey: Key;
  /** Pays for the hooks; null where `gasKey` does. */
  readonly hooksKey: Key | null;
  /** Of `deleverager.keeper`. */
  readonly keeperKey?: Key | undefined;
  readonly mirrors: readonly MirrorParts[];
}

/** What the rounds and all that follows them share. */
export type NodeDeps = ReturnType<typeof assemble>;

/** Puts together what a node reads chains with, signs with and pays with. */
export function assemble(config: Config, parts: NodeParts) {
  const { clock, log, metrics, store } = parts;
  const { chainId, oracle } = config.chain;
  const { pollMs, stageMs } = config.timing;
  const onFailure = (host: string, reason: string) => {
    metrics.count("breakwater_endpoint_failures_total", { host, reason });
  };
  const open = (id: number, { endpoints, gasKey }: Pick<NodeParts, "endpoints" | "gasKey">, lane: string) => {
    const rpc = createRpc({ endpoints, chainId: id, clock, log, onFailure });
    return { rpc, wallet: createGasWallet(gasKey, id, rpc, store, lane) };
  };
  const home = open(chainId, parts, "home");
  const domain: SigningDomain = { chainId: BigInt(chainId), oracle };
  const signer = createObservationSigner(parts.reportKey, domain, store);
  const calibrator = createNodeCalibrator(parts);
  return {
    ...parts,
    ...home,
    config,
    domain,
    signer,
    pollMs,
    stageMs,
    dryRun: config.dryRun,
    heads: createPulse<Block>(),
    contexts: createContextKeeper({
      ...parts,
      ...home,
      config,
      calibrator,
      signer: signer.address,
      limitsPools: true,
    }),
    mirrors: parts.mirrors.map(({ config: mirror, ...away }) => ({
      mirror,
      gasKey: away.gasKey,
      ...open(mirror.chainId, away, `mirror ${mirror.chainId}`),
    })),
  };
}

/** Opens keys, model and store as the configuration says; what was opened is closed again if one of them fails. */
export async function openParts(config: Config): Promise<NodeParts> {
  const { keys, chain, hooks, timing, member } = config;
  const log = createLogger(config.logLevel, { node: config.name });
  const metrics = createMetrics(config.name);
  const loadKey = (what: string, uri: string) => openKey(what, uri, config);
  const open = (urls: readonly string[]) => urls.map((url) => openEndpoint(url, timing.rpcTimeoutMs));
  const transportKey = loadTransportKey(keys.transport);
  const reportKey = await loadKey("report key", keys.report);
  const gasKey = await loadKey("gas key", keys.gas);
  const hooksKey = hooks?.gas === undefined ? null : await loadKey("hooks' gas key", hooks.gas);
  const keeper = config.deleverager?.keeper;
  const keeperKey = keeper === undefined ? undefined : await loadKey("keeper's key", keeper);
  const mirrors = await Promise.all(
    config.mirrors.map(async (mirror) => ({
      config: mirror,
      endpoints: open(mirror.rpcUrls),
      gasKey: await loadKey(`gas key of chain ${mirror.chainId}`, mirror.gas),
    })),
  );
  const model = await loadModel(config.model, config);
  const candidate = config.ledger?.shadow?.model;
  let shadowModel: Model | undefined;
  let store: Store;
  try {
    shadowModel = candidate === undefined ? undefined : await loadModel(candidate, config);
    store = openSqliteStore(config.store);
  } catch (error) {
    await Promise.all([model.close(), shadowModel?.close()]);
    throw error;
  }
  const transport = new Mesh({
    member,
    chainId: chain.chainId,
    oracle: chain.oracle,
    key: transportKey,
    clock: systemClock,
    log,
    ...config.transport,
    onRefused: (reason) => {
      metrics.count("breakwater_refusals_total", { reason: `session-${reason}` });
    },
  });
  return {
    clock: systemClock,
    log,
    metrics,
    transport,
    store,
    model,
    shadowModel,
    reportKey,
    gasKey,
    hooksKey,
    keeperKey,
    mirrors,
    endpoints: open(chain.rpcUrls),
  };
}
