import { sendAndWait } from "../../chain/send.ts";
import { readView } from "../../chain/views.ts";
import { revertIn } from "../../consensus/oracle.ts";
import { turnOf } from "../../consensus/transmit.ts";
import { cancellerAbi } from "../../lib/abi.ts";
import { messageOf } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import { Job } from "../../lib/job.ts";
import type { NodeDeps } from "../../node/parts.ts";
import { encodeCancel, readRisk } from "../../proposals/chain/canceller.ts";
import type { Dao } from "../../proposals/chain/dao.ts";
import type { CreatedProposal } from "../../proposals/chain/governor-log.ts";
import { readStates } from "../../proposals/chain/under-way.ts";

/** `IGovernor.ProposalState.Queued`. */
const QUEUED = 5n;

/** A cancellation asks the governor a dozen questions, and then writes two slots. */
export const CANCEL_GAS = 400_000n;
/** What a byte of calldata costs at most (EIP-7623), and its hashing. */
const BYTE_GAS = 45n;

/** A transaction that only waits for a block is no failure for so long. */
const PATIENCE_MS = 120_000;

interface Cancellation {
  /** When this node first saw that the proposal can be cancelled. */
  readonly since: number;
  failure: string | null;
}

/** The queued proposals that missed the quorum of their class, the oldest first. */
async function findCancellable(dao: Dao, canceller: Hex): Promise<readonly CreatedProposal[]> {
  const { config, history, at } = dao;
  const unexecuted = history.proposals.filter(({ id }) => !history.executed.has(id));
  const states = await readStates(
    unexecuted.map(({ id }) => id),
    dao,
  );

  const found: CreatedProposal[] = [];
  for (const proposal of unexecuted.filter((_, i) => states[i] === QUEUED)) {
    const risk = await readRisk({ governor: config.governor, canceller }, proposal, at);
    if (risk === null || !risk.isFinal || risk.class === 0n) continue;

    const votes = await readView(cancellerAbi.at(canceller).quorumVotes(proposal.id), at);
    if (votes < risk.quorumRequired) found.push(proposal);
  }
  return found;
}

/** Cancels what one governor has queued without the raised quorum. It needs neither a score nor any other member. */
export class CancelKeeper {
  readonly #deps: NodeDeps;
  readonly #signal: AbortSignal;
  readonly #job = new Job(() => this.#work());
  #dao: Dao | null = null;
  /** The newest state in which nothing was left to cancel. */
  #settled: Dao | null = null;
  #open = new Map<bigint, Cancellation>();
  #readFailure: string | null = null;

  constructor(deps: NodeDeps, signal: AbortSignal) {
    this.#deps = deps;
    this.#signal = signal;
  }

  /** What this node should have cancelled and could not; null where there is nothing. */
  get failure(): string | null {
    const name = this.#dao?.config.name ?? "the DAO";
    if (this.#readFailure !== null)
      return `This node cannot tell whether a proposal of ${name} must be cancelled. ${this.#readFailure}`;

    const [first] = [...this.#open].flatMap(([id, { failure }]) => (failure === null ? [] : { id, failure }));
    return first === undefined
      ? null
      : `Proposal ${first.id} of ${name} is queued without its raised quorum, and this node cannot cancel it. ${first.failure} Anybody can cancel it in the web app, until it is executed.`;
  }

  /** Resolves once the work in hand has ended. */
  get done(): Promise<void> {
    return this.#job.done;
  }

  /** Returns at once. */
  onLook(dao: Dao): void {
    this.#dao = dao;
    if (dao !== this.#settled) this.#job.ask();
  }

  async #work(): Promise<void> {
    const dao = this.#dao;
    if (dao === null || this.#signal.aborted) return;

    try {
      const due = dao.canceller === null ? [] : await findCancellable(dao, dao.canceller);
      const first = (): Cancellation => ({ since: this.#deps.clock.now(), failure: null });

      this.#readFailure = null;
      this.#open = new Map(due.map(({ id }) => [id, this.#open.get(id) ?? first()]));
      if (due.length === 0) this.#settled = dao;

      for (const proposal of due) await this.#cancelInTurn(proposal, dao);
    } catch (error) {
      this.#readFailure = messageOf(error);
    }
  }

  /** The member of rank k leaves the others k stages, so that usually only one pays for the transaction. */
  async #cancelInTurn(proposal: CreatedProposal, { canceller, config: { governor } }: Dao): Promise<void> {
    const { contexts, config, clock, stageMs, log } = this.#deps;
    const cancellation = this.#open.get(proposal.id);
    if (cancellation === undefined || canceller === null) return;

    const roster = contexts.current?.roster;
    const rank =
      roster === undefined ? 0 : turnOf(roster, BigInt.asUintN(64, proposal.id), config.member).rank;
    const lateMs = clock.now() - cancellation.since - rank * stageMs;
    if (lateMs < 0) return;

    const fields = { governor, proposalId: proposal.id.toString() };
    try {
      const txHash = await this.#send(canceller, encodeCancel(canceller, proposal));
      if (txHash !== null)
        log.info({ event: "proposal.cancelled", ...fields, txHash }, "A proposal is cancelled.");

      cancellation.failure = txHash === null && lateMs > PATIENCE_MS ? "Its transaction is not mined." : null;
    } catch (error) {
      const revert = revertIn(error);
      // Somebody else's cancellation may be in the pending block, and may still be dropped.
      const isOvertaken = revert?.includes("ProposalNotQueued") === true && lateMs <= PATIENCE_MS;
      const reason = isOvertaken
        ? null
        : revert === null
          ? messageOf(error)
          : `The call reverts with ${revert}.`;

      if (reason !== null && reason !== cancellation.failure && !this.#signal.aborted)
        log.warn({ event: "proposal.uncancelled", ...fields, reason }, "A proposal cannot be cancelled.");
      cancellation.failure = reason;
    }
  }

  /** The hash of the transaction that has cancelled it; null while none has. */
  async #send(to: Hex, data: Hex): Promise<Hex | null> {
    const { wallet, dryRun } = this.#deps;
    const gas = await wallet.simulate(
      to,
      data,
      CANCEL_GAS + BYTE_GAS * BigInt(data.length / 2),
      this.#signal,
    );
    if (dryRun) throw new Error('The node sends nothing, because "dryRun" is set.');

    const result = await sendAndWait({ to, data, gas, priority: "idle" }, this.#deps, this.#signal);
    return result.outcome === "mined" ? result.txHash : null;
  }
}
