import { readScores } from "../../consensus/oracle.ts";
import { dueMask, transmit } from "../../consensus/transmit.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Block } from "../../chain/chain-reader.ts";
import type { Roster } from "../../chain/roster.ts";
import { assertCanonical } from "../../chain/rounds.ts";
import type { SharedRound } from "../../consensus/network/exchange.ts";
import type { NodeDeps } from "../../node/parts.ts";
import { selectReport } from "../../consensus/quorum/select.ts";
import type { MarketPreview, QuorumReport } from "../../consensus/quorum/select.ts";
import type { RoundHeader } from "../../consensus/report/observation.ts";
import type { ScoredMarket } from "../../scoring/scorer.ts";

/** What is known of one round so far; /status shows the newest. */
export interface RoundRecord {
  round: bigint;
  observedAt?: bigint;
  blockNumber?: bigint;
  blockHash?: Hex;
  outcome?: "accepted" | "no-quorum" | "nothing-due" | "dropped" | "dry-run" | "failed";
  reason?: string;
  observations: number;
  members: readonly number[];
  scores: readonly ScoredMarket[];
  aggregate: readonly MarketPreview[];
  txHash?: Hex;
}

/** What a report is made of. Observations may still come after it was sent. */
export interface Gathered {
  readonly block: Block;
  readonly header: RoundHeader;
  readonly roster: Roster;
  readonly shared: SharedRound;
}

/** Sees a round's report onto the chain, and knows when the chain lacks it again. */
export class Delivery {
  readonly #gathered: Gathered;
  readonly #record: RoundRecord;
  readonly #deps: NodeDeps;
  /** The newest block that was known to lack nothing, and how many observations had come by then. */
  #checked: { readonly block: Block; readonly observations: number } | null = null;
  /** The report whose sending was begun and not finished. */
  #unfinished: QuorumReport | null = null;

  constructor(gathered: Gathered, record: RoundRecord, deps: NodeDeps) {
    this.#gathered = gathered;
    this.#record = record;
    this.#deps = deps;
  }

  /** Resolves once the report is on chain, whoever sent it. */
  async send(report: QuorumReport, signal: AbortSignal): Promise<void> {
    const [deps, record] = [this.#deps, this.#record];
    const { config, wallet, metrics, log } = deps;
    const counting: typeof wallet = {
      ...wallet,
      submit: (...call) => {
        metrics.count("breakwater_reports_sent_total");
        return wallet.submit(...call);
      },
    };
    delete record.outcome;
    delete record.txHash;
    record.aggregate = report.preview;
    this.#unfinished = report;
    await assertCanonical(deps.rpc, this.#gathered.block, signal);
    const { oracle, multicall } = config.chain;
    const own = { member: config.member, oracle, multicall, policyOf: this.#policyOf, wallet: counting };
    const result = await transmit(report, this.#gathered.roster, { ...deps, ...own }, signal);
    this.#unfinished = null;
    record.outcome = result.outcome;
    delete record.reason;
    if (result.outcome !== "accepted") return;
    const { by, txHash } = result;
    if (txHash !== undefined) record.txHash = txHash;
    log.info({ event: "report.accepted", round: record.round.toString(), by, txHash }, "Report accepted.");
  }

  /**
   * The report, if the chain lacks a score of it at a new head: its block was reorganised away, or an observation that came
   * late has given another market its quorum. Also a report whose sending has failed, whoever has sent it since. Null otherwise.
   */
  async missingAt(head: Block, signal: AbortSignal): Promise<QuorumReport | null> {
    if (this.#unfinished !== null) return this.#unfinished;

    const { header, roster, shared } = this.#gathered;
    const observations = shared.accepted.size + shared.copies().length;
    if (
      this.#checked?.observations !== observations ||
      !(await this.#stands(this.#checked.block, head, signal))
    ) {
      const selection = selectReport(header, shared.accepted.values(), roster, shared.copies());
      if (selection.ok && (await this.#isDue(selection.report, head, signal))) {
        // The head may be older than the block that took the report.
        const isDue = await this.#isDue(selection.report, await this.#deps.rpc.head(signal), signal);
        return isDue ? selection.report : null;
      }
    }
    this.#checked = { block: head, observations };
    return null;
  }

  readonly #policyOf = (marketId: Hex) => this.#deps.config.due.markets[marketId] ?? this.#deps.config.due;

  async #stands({ number, hash }: Block, head: Block, signal: AbortSignal): Promise<boolean> {
    return head.parentHash === hash || (await this.#deps.rpc.block(number, signal))?.hash === hash;
  }

  async #isDue({ header, preview }: QuorumReport, { hash }: Block, signal: AbortSignal): Promise<boolean> {
    const { rpc, config } = this.#deps;
    const at = { reader: rpc, multicall: config.chain.multicall, blockHash: hash, signal };
    const marketIds = preview.map(({ marketId }) => marketId);
    const stored = await readScores(config.chain.oracle, marketIds, at);
    return dueMask(header.round, header.observedAt, preview, stored, this.#policyOf) !== 0n;
  }
}
