import type { Block } from "../../../chain/chain-reader.ts";
import { openEndpoints } from "../../../chain/endpoint.ts";
import { ChainError } from "../../../chain/errors.ts";
import { LOCAL_CHAINS } from "../../../chain/progress.ts";
import { createRpc } from "../../../chain/rpc.ts";
import type { Rpc } from "../../../chain/rpc.ts";
import type { ChainDeps } from "../../../node/chain-parts.ts";
import type { Terms } from "./rule.ts";
import { UnreadSourceError } from "./source.ts";

type Deps = Pick<ChainDeps, "config" | "rpc" | "clock" | "log"> & Partial<Pick<ChainDeps, "metrics">>;

/** Another chain's newest block may be so much older than that of the pool's chain. */
const STALE_SECONDS = 300n;

/** The endpoints of each chain that a rule may name: the pool's own, and those of `tripwires.chains`. */
export class OwnChains {
  readonly #deps: Deps;
  readonly #others = new Map<number, Rpc>();
  /** The chains whose endpoints have said that they serve them. */
  readonly #proven = new Set<number>();

  constructor(deps: Deps) {
    const { config, clock, log, metrics } = deps;
    this.#deps = deps;

    for (const { chainId, rpcUrls } of config.tripwires?.chains ?? []) {
      const { endpoints } = openEndpoints({ rpcUrls }, config.timing.rpcTimeoutMs);
      for (const endpoint of endpoints) endpoint.wantPushes?.(false);

      const rpc = createRpc({
        endpoints,
        chainId,
        clock,
        log,
        onFailure: (host, reason) => metrics?.count("breakwater_endpoint_failures_total", { host, reason }),
        onRequest: (host, method) => metrics?.count("breakwater_endpoint_requests_total", { host, method }),
      });
      this.#others.set(chainId, rpc);
    }
  }

  /** Throws where the rule's chain has no endpoint. */
  rpcOf({ chainId }: Pick<Terms, "chainId">): Rpc {
    const { config, rpc } = this.#deps;
    if (chainId === undefined || chainId === config.chain.chainId) return rpc;

    const other = this.#others.get(chainId);
    if (other === undefined)
      throw new UnreadSourceError(
        `Chain ${chainId} has no endpoint: add one to "tripwires.chains" in node.json.`,
      );

    return other;
  }

  /** The newest block of a rule's chain. Rejects where its endpoints serve another chain, have stalled or are behind. */
  async readHead(
    { chainId = 0 }: Pick<Terms, "chainId">,
    poolHead: Block,
    signal: AbortSignal,
  ): Promise<Block> {
    if (chainId === 0 || chainId === this.#deps.config.chain.chainId) return poolHead;

    const rpc = this.rpcOf({ chainId });
    if (!this.#proven.has(chainId)) await prove(rpc, chainId, signal);
    this.#proven.add(chainId);

    const ageOf = (block: Block): bigint =>
      LOCAL_CHAINS.has(chainId) ? 0n : poolHead.timestamp - block.timestamp;
    let head = await rpc.head(signal);
    if (ageOf(head) > STALE_SECONDS && (await rpc.compareHeads(signal))) head = await rpc.head(signal);

    if (ageOf(head) > STALE_SECONDS)
      throw new UnreadSourceError(
        `The newest block of chain ${chainId} is ${ageOf(head)} seconds old: that chain has halted, or its endpoints in "tripwires.chains" are behind.`,
      );
    return head;
  }

  close(): void {
    for (const rpc of this.#others.values()) rpc.close();
  }
}

const prove = (rpc: Rpc, chainId: number, signal: AbortSignal): Promise<void> =>
  rpc.assertChain(signal).catch((error: unknown) => {
    if (!(error instanceof ChainError) || error.code !== "WRONG_CHAIN") throw error;

    throw new UnreadSourceError(
      `An endpoint of chain ${chainId} serves chain ${Number(error.data["found"])}: correct "tripwires.chains".`,
    );
  });
