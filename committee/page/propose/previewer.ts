// POST /api/preview: who gets a preview, when, and at which block.
import type { Block } from "../../chain/chain-reader.ts";
import type { GovernorConfig } from "../../config.ts";
import { ReviewError } from "../../lib/errors.ts";
import { SandboxError } from "../../lib/sandbox/messages.ts";
import { Sandbox } from "../../lib/sandbox/sandbox.ts";
import { withSignals } from "../../lib/signals.ts";
import type { ProposalTasks } from "../../node/sandbox.ts";
import { offerDao, packDao } from "../../proposals/chain/apart/bridge.ts";
import { PROPOSAL_SANDBOX } from "../../proposals/chain/apart/settings.ts";
import { findSlowSpacingMs } from "../access.ts";
import { Queue } from "../queue.ts";
import { BusyError, QueryError } from "../replies.ts";
import type { VisitedDaos } from "./daos.ts";
import { estimateRequests } from "./form.ts";
import type { Form } from "./form.ts";
import { mayShareBlock } from "./plan.ts";
import { PreviewBudget } from "./preview-budget.ts";
import type { PreviewServices } from "./preview.ts";
import { readNewProposalFacts } from "./review-new.ts";
import { SharedReader } from "./shared-reader.ts";
import type { Preview } from "./types.ts";

/** From its arrival. That is longer than what is admitted, because a cost is an estimate. */
const LONGEST_MS = 90_000;
const MOST_QUEUED = 20;
/** While previews follow each other, they may simulate at one block for so long. A new one costs as much as three of them. */
const SHARED_BLOCK_MS = 120_000;

const BUSY = "This node is busy with other previews: try again in a minute, or use the command propose.";
const TOO_SLOW =
  "The preview has not finished in time: try again, split the proposal, or use the command propose.";

/** Visitors have their own, so that no preview can delay a proposal's score. */
const sandbox = new Sandbox<ProposalTasks>(PROPOSAL_SANDBOX);

function toVisitorsError(error: unknown): unknown {
  if (error instanceof SandboxError && error.code !== "NO_SANDBOX")
    return new QueryError(
      "BAD_QUERY",
      `This proposal is unreadable here (${error.message}): split it, or use the command propose.`,
    );

  return error instanceof ReviewError ? new QueryError("BAD_QUERY", error.message) : error;
}

/** Previews proposals one at a time, in order of arrival, with a slow reader of its own. */
export class Previewer {
  readonly #daos: VisitedDaos;
  readonly #stop: AbortSignal;
  readonly #reader: SharedReader;
  readonly #budget: PreviewBudget;
  readonly #queue = new Queue();
  #visitors = 0;
  #shared: { readonly block: Block; readonly until: number } | null = null;

  constructor(daos: VisitedDaos, stop: AbortSignal) {
    const { rpc, openSlowRpc, clock, pollMs } = daos.deps;

    this.#daos = daos;
    this.#stop = stop;
    this.#reader = new SharedReader(openSlowRpc?.() ?? rpc);
    this.#budget = new PreviewBudget(clock, findSlowSpacingMs(pollMs));
  }

  /** @param visit fires when the visitor has left */
  async preview(body: unknown, visit: AbortSignal): Promise<Preview> {
    if (this.#visitors >= MOST_QUEUED) throw new BusyError("BUSY", BUSY);

    this.#visitors += 1;
    try {
      return await this.#withDeadline(visit, (signal) => this.#admit(body, signal));
    } catch (error) {
      throw toVisitorsError(error);
    } finally {
      this.#visitors -= 1;
    }
  }

  async #admit(body: unknown, signal: AbortSignal): Promise<Preview> {
    const hasPaused = this.#budget.isRested && this.#visitors === 1;
    if (hasPaused || this.#daos.deps.openSlowRpc === undefined) this.#shared = null;

    this.#budget.enter();
    const form = await sandbox.run("parse", body, {}, signal).catch((error: unknown) => {
      // Handing a body to the sandbox overflows the stack at some thousand levels.
      throw error instanceof RangeError
        ? new QueryError("BAD_QUERY", "This proposal is nested too deeply.")
        : error;
    });
    const governor = this.#daos.find(form.governor);
    const settle = this.#budget.admit(estimateRequests(form));
    let sent = 0;

    const run = (): Promise<Preview> => {
      const before = this.#reader.requests;

      return this.#previewOrRepeat(form, governor, signal).finally(
        () => (sent = this.#reader.requests - before),
      );
    };

    try {
      return await this.#queue.run(signal, run);
    } finally {
      settle(sent);
    }
  }

  /** The signal also fires when the action has ended, so that none of its requests stays in the reader's queue. */
  async #withDeadline<Result>(
    visit: AbortSignal,
    action: (signal: AbortSignal) => Promise<Result>,
  ): Promise<Result> {
    const end = new AbortController();
    const timer = setTimeout(() => {
      end.abort(new Error(TOO_SLOW));
    }, LONGEST_MS);

    return withSignals([this.#stop, visit, end.signal], async (signal) => {
      try {
        return await action(signal);
      } catch (error) {
        throw signal.aborted ? signal.reason : error;
      } finally {
        clearTimeout(timer);
        end.abort();
      }
    });
  }

  /** The shared block may be too old for the proposal, or the endpoint may no longer have it. A repeat is at the head. */
  async #previewOrRepeat(form: Form, governor: GovernorConfig, signal: AbortSignal): Promise<Preview> {
    for (let isRepeat = false; ; isRepeat = true) {
      const attempt = this.#previewAtSharedBlock(form, governor, signal);
      await Promise.allSettled([attempt]);

      const preview = this.#reader.hasLostBlock && !isRepeat ? null : await attempt;
      if (preview !== null) return preview;

      this.#shared = null;
    }
  }

  #chooseBlock(form: Form, head: Block): Block {
    const now = this.#daos.deps.clock.now();
    const shared = this.#shared;
    if (shared !== null && now < shared.until && shared.block.number < head.number && mayShareBlock(form))
      return shared.block;

    this.#shared = { block: head, until: now + SHARED_BLOCK_MS };
    return head;
  }

  async #previewAtSharedBlock(
    form: Form,
    governor: GovernorConfig,
    signal: AbortSignal,
  ): Promise<Preview | null> {
    const { config, tripwires, listMarketIds, readBook } = this.#daos.deps;

    const head = await this.#reader.head(signal);
    const block = this.#chooseBlock(form, head);
    await this.#reader.moveTo(block, signal);

    const { chainId, multicall } = config.chain;
    const at = { reader: this.#reader, multicall, blockHash: block.hash, signal };
    const dao = await this.#daos.readDao(governor, block, at);

    const { pools = [], hooks, proposals } = config;
    const input = {
      form,
      dao: packDao(dao),
      headHash: head.hash,
      // The other sections name keys and endpoints.
      config: { chain: { chainId, multicall }, pools, hooks, proposals },
      tripwires: tripwires?.(),
      marketIds: listMarketIds?.() ?? [],
    };
    const services: PreviewServices = {
      ...offerDao(dao, readBook),
      readFacts: (_, parties) => readNewProposalFacts(dao, parties),
    };
    return sandbox.run("preview", input, services, signal);
  }
}
