import type { Block } from "../../chain/chain-reader.ts";
import type { PinnedRpc, Rpc } from "../../chain/rpc.ts";
import type { Config, GovernorConfig } from "../../config.ts";
import type { TripwiresState } from "../../jobs/tripwires/types.ts";
import type { Hex } from "../../lib/hex.ts";
import { withTimeout } from "../../lib/signals.ts";
import type { ReaderDeps } from "../../proposals/chain/apart/reader.ts";
import { readDao } from "../../proposals/chain/dao.ts";
import type { Dao } from "../../proposals/chain/dao.ts";
import { historyOf } from "../../proposals/chain/governor-log.ts";
import { readVoteDecimals } from "../../proposals/chain/quorums.ts";
import type { BookReader } from "../../proposals/simulation/loans.ts";
import type { VisitorAccess } from "../access.ts";
import { QueryError } from "../replies.ts";
import type { DaosState } from "./types.ts";

export interface ProposingDeps extends Pick<VisitorAccess, "rpc" | "openSlowRpc"> {
  /** Without both, the words about a passed vote stay those of its last score. */
  readonly log?: ReaderDeps["log"];
  readonly store?: ReaderDeps["store"] | undefined;
  readonly config: Partial<Pick<Config, "pools" | "hooks">> & {
    readonly chain: {
      readonly chainId: number;
      readonly multicall: Hex;
      readonly guardian?: Hex | undefined;
    };
    readonly proposals?: Omit<NonNullable<Config["proposals"]>, "oracle" | "submitStageMs"> | undefined;
  };
  readonly clock: { now(): number };
  readonly pollMs?: number;
  /** As the node's own job has read it last. */
  readonly findDao?: (governor: Hex) => Dao | undefined;
  readonly tripwires?: () => TripwiresState | undefined;
  readonly readBook?: BookReader;
  readonly listMarketIds?: () => readonly Hex[];
}

const LONGEST_MS = 90_000;
const KEPT_MS = 600_000;

/** The node's DAOs as visitors read them: slowly, and with the events that the node's own jobs have found. */
export class VisitedDaos {
  readonly deps: ProposingDeps;
  /** Copies, because `readDao` keeps failures by configuration, and the jobs must not inherit a visitor's. */
  readonly governors: readonly GovernorConfig[];
  readonly #rpc: Rpc;
  readonly #stop: AbortSignal;
  readonly describe: () => Promise<DaosState>;

  constructor(deps: ProposingDeps, stop: AbortSignal) {
    this.deps = deps;
    this.governors = deps.config.proposals?.governors.map((governor) => ({ ...governor })) ?? [];
    this.#rpc = deps.openSlowRpc?.() ?? deps.rpc;
    this.#stop = stop;
    this.describe = this.share(KEPT_MS, (block, at) => this.#describe(block, at));
  }

  find(governor: string): GovernorConfig {
    const found = this.governors.find((one) => one.governor === governor.toLowerCase());
    if (found !== undefined) return found;

    throw new QueryError(
      "BAD_QUERY",
      "This node does not follow that governor: choose another DAO, or another node's page.",
    );
  }

  atHead<Result>(read: (block: Block, at: PinnedRpc) => Promise<Result>): Promise<Result> {
    return withTimeout(LONGEST_MS, this.#stop, async (signal) => {
      const block = await this.deps.rpc.head(signal);
      const { multicall } = this.deps.config.chain;

      return read(block, { reader: this.#rpc, multicall, blockHash: block.hash, signal });
    });
  }

  /** All visitors get one reading while it runs, and for `keptMs` after a success. */
  share<Result>(
    keptMs: number,
    read: (block: Block, at: PinnedRpc) => Promise<Result>,
  ): () => Promise<Result> {
    const { clock } = this.deps;
    let reading: Promise<Result> | undefined;
    let until = -Infinity;

    return () => {
      if (reading !== undefined && clock.now() < until) return reading;

      until = Infinity;
      reading = this.atHead(read);
      reading.then(
        () => (until = clock.now() + keptMs),
        () => (until = clock.now()),
      );
      return reading;
    };
  }

  readDao(config: GovernorConfig, block: Block, at: PinnedRpc): Promise<Dao> {
    const { chain, proposals } = this.deps.config;
    const unread = { ...historyOf([]), searchedFrom: block.number };
    const history = this.deps.findDao?.(config.governor)?.history ?? unread;
    const freshBlocks = BigInt(proposals?.freshBlocks ?? 0);

    return readDao({ config, chainId: chain.chainId, freshBlocks, history, block, at });
  }

  async #describe(block: Block, at: PinnedRpc): Promise<DaosState> {
    const daos = this.governors.map(async (config) => {
      const dao = await this.readDao(config, block, at);
      const { governor, name } = config;

      return { governor, name, token: dao.votesAt, decimals: await readVoteDecimals(dao) };
    });

    return { daos: await Promise.all(daos) };
  }
}
