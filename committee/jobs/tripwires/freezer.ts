import { messageOf } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import { addressOfKey } from "../../lib/keys/keys.ts";
import { trueOf } from "../../lib/words.ts";
import type { Block } from "../../chain/chain-reader.ts";
import type { Roster } from "../../chain/roster.ts";
import type { OrderContracts } from "../../consensus/orders/guardian.ts";
import { signOrder } from "../../consensus/orders/order.ts";
import type { Order } from "../../consensus/orders/order.ts";
import { faultOfSignature, missingOf } from "../../consensus/orders/send.ts";
import { faultsOfMember } from "../../consensus/orders/sign.ts";
import { faultsOf, faultsOfDomain } from "../../consensus/orders/terms.ts";
import type { NodeDeps } from "../../node/parts.ts";
import { checkReadings, evidenceIn, rationed, reasonOf, tripOf } from "./evidence.ts";
import { findMarket, freezeOrder, isFrozen, LONGEST_VALID_SECONDS } from "./freeze-order.ts";
import type { MarketView } from "./freeze-order.ts";
import { Job } from "../../lib/job.ts";
import { describeOwnTrip, findOwnFault, ownEvidenceIn } from "./own-rules/evidence.ts";
import type { OwnTrip } from "./own-rules/evidence.ts";
import { marketsOf } from "./plans.ts";
import { sendInTurn } from "./send.ts";
import type { SendDeps } from "./send.ts";
import type { Proposal, SignatureBook } from "./signatures.ts";
import { describeUndone, readUndoneTime } from "./undone.ts";
import type { Undone } from "./undone.ts";
import type { Finding } from "./watcher.ts";

export interface FreezerDeps extends SendDeps, Pick<NodeDeps, "reportKey" | "metrics" | "dryRun"> {
  readonly contracts: OrderContracts;
  readonly book: SignatureBook;
  readonly isRestoring?: (grounds: Findings, head: Block) => boolean;
  readonly onOutcome: (ground: Ground, outcome: Outcome) => void;
}

/** Why an asset is to be frozen: a rule in the mode `act` trips, or its freeze was undone. */
export type Ground = Finding | OwnTrip | Undone;

/** All grounds for one asset; the first is the one that this member proposes. */
export type Findings = readonly [Ground, ...Ground[]];

const timeOf = (ground: Ground): number =>
  "at" in ground ? ground.at : (ground.trip.evidence.at(-1)?.at ?? 0);

function describeGround(ground: Ground): string {
  if (ground.rule === "own") return describeOwnTrip(ground);

  return ground.rule === "undone" ? describeUndone(ground) : reasonOf(ground);
}

/** A market, and the block at which it was found frozen. */
export interface Frozen {
  readonly marketId: Hex;
  readonly block: Pick<Block, "number" | "hash" | "timestamp">;
}

/** What has come of a trip so far. */
export interface Outcome {
  readonly kind: "signed" | "frozen" | "refused" | "lifted" | "reorganised";
  readonly sentence: string;
  /** Where the freeze is news. */
  readonly frozen?: Frozen;
}

/** Of one peer: the proposal that it had before the block, and the one that replaces it. */
const CHECKS_A_BLOCK = 2;
/** A peer's endpoint may be this far ahead. A later time would make a signature valid for longer. */
const AHEAD_SECONDS = 60n;

interface Case {
  readonly findings: Findings;
  /** False once these rules have stopped tripping. */
  readonly isTripped: boolean;
  readonly head: Block;
  readonly roster: Roster;
}

/**
 * Gets one asset frozen. It signs only while this node's own readings give it a ground, whatever its peers say.
 *
 * - W6 Rules spend the last order that people have only to bring back a freeze whose cause the DAO has not accepted.
 * - W7 Nothing that a peer says is waited for before an order is signed or sent.
 */
export class Freezer {
  readonly #deps: FreezerDeps;
  /** The guardian is read, and a proposal checked, once a block at most. */
  #turn: {
    readonly hash: Hex;
    readonly view: MarketView | string;
    readonly checked: Map<number, readonly Hex[]>;
  } | null = null;
  readonly #job = new Job(() => this.#work());
  #case: Case | null = null;
  /** By peer: the checks that wait for the endpoints. */
  readonly #checking = new Map<number, Promise<void>>();
  #repeatedAt = -Infinity;
  /** The last block up to which a peer's pending transaction is waited for. */
  #awaited: bigint | null = null;
  #sending: Promise<void> | null = null;
  #failure: string | null = null;

  constructor(deps: FreezerDeps) {
    this.#deps = deps;
  }

  /** Returns at once. Without findings it only follows what becomes of an order that may still be valid. */
  see(findings: Findings | undefined, head: Block, roster: Roster): void {
    const last = findings ?? this.#case?.findings;
    const at = last === undefined ? 0 : timeOf(last[0]);
    const isOver = last === undefined || Number(head.timestamp) - at > LONGEST_VALID_SECONDS;
    this.#case = isOver ? null : { findings: last, isTripped: findings !== undefined, head, roster };
    if (isOver) this.#awaited = null;
    else this.#job.ask();
  }

  /** Resolves when nothing is being signed or sent. */
  async idle(): Promise<void> {
    await this.#job.done;
    await Promise.all(this.#checking.values());
    await this.#job.done;
    await this.#sending;
  }

  async #work(): Promise<void> {
    const [now, { onOutcome, signal }] = [this.#case, this.#deps];
    if (now === null) return;
    const failed = (error: unknown): Outcome => ({ kind: "refused", sentence: messageOf(error) });
    const outcome = await this.#act(now).catch(failed);
    if (outcome === null || signal.aborted) return;
    if (outcome.kind === "frozen") [this.#case, this.#awaited] = [null, null];
    onOutcome(now.findings[0], outcome);
  }

  async #act({ findings, isTripped, head, roster }: Case): Promise<Outcome | null> {
    const [{ watcher, asset }] = findings;
    const { member, reportKey, book } = this.#deps;
    if (this.#turn?.hash !== head.hash) {
      const ids = marketsOf(roster.markets, watcher.plan.pool, asset).map(({ id }) => id);
      const isRestoring = this.#deps.isRestoring?.(findings, head);
      this.#turn = {
        hash: head.hash,
        view: await findMarket(ids, this.#deps, isRestoring),
        checked: new Map(),
      };
    }
    const { view, checked } = this.#turn;
    if (typeof view === "string") return { kind: "refused", sentence: view };
    if (isFrozen(view))
      return {
        kind: "frozen",
        sentence: `The market is frozen at block ${view.block.number}.`,
        frozen: view,
      };
    if (!isTripped) return null;
    const [fault] = faultsOfMember(member, addressOfKey(reportKey), view);
    if (fault !== undefined) return { kind: "refused", sentence: fault };
    await this.#propose(findings[0], view);
    this.#sendIfSigned(view, roster);
    for (const [peer, proposal] of book.proposalsOf(view.marketId)) {
      const digests = checked.get(peer) ?? [];
      const isDone = digests.includes(proposal.digest) || digests.length >= CHECKS_A_BLOCK;
      if (peer === member || isDone || this.#checking.has(peer) || book.hasSigned(peer, proposal)) continue;
      checked.set(peer, [...digests, proposal.digest]);
      const check = this.#signIfTrue(peer, proposal, findings, view).finally(() => {
        this.#checking.delete(peer);
        if (!this.#deps.signal.aborted) this.#job.ask();
      });
      this.#checking.set(peer, check);
    }
    if (this.#failure !== null) return { kind: "refused", sentence: this.#failure };
    return {
      kind: "signed",
      sentence: `This member has signed an order to freeze it, which takes ${view.signers} signatures.`,
    };
  }

  async #propose(ground: Ground, view: MarketView): Promise<void> {
    const { member, book, contracts, reportKey, clock, turnMs, log, metrics, signal } = this.#deps;
    const own = book.proposalsOf(view.marketId).get(member);
    const isLive = own !== undefined && faultsOf(own.order, view).length === 0;
    if (isLive && own.order.committeeDigest === view.committeeDigest) {
      if (clock.now() - this.#repeatedAt < Math.max(turnMs, 1_000)) return;
      book.repeat(view.marketId);
    } else {
      const reason = describeGround(ground);
      const domain = { chainId: contracts.chainId, guardian: contracts.guardian };
      const order = freezeOrder(view, timeOf(ground), reason);
      book.propose({
        domain,
        order,
        reason,
        signature: await signOrder(domain, order, member, reportKey, signal),
      });
      metrics.count("breakwater_tripwire_orders_total", { step: "proposed" });
      const fields = {
        event: "tripwire.signed",
        marketId: view.marketId,
        reasonHash: order.reasonHash,
        reason,
      };
      log.info(fields, "An order to freeze is signed and proposed.");
    }
    this.#repeatedAt = clock.now();
  }

  /** A peer may be a block apart, so its evidence differs. It is signed if it is true on this node's own endpoints. */
  async #signIfTrue(peer: number, proposal: Proposal, findings: Findings, view: MarketView): Promise<void> {
    const { member, book, contracts, reportKey, log, metrics, signal } = this.#deps;
    const { marketId, reasonHash } = proposal.order;
    try {
      const faults = await this.#faultsOf(proposal, findings, view);
      if (faults.length > 0) throw new Error(faults.join(" "));
      if (this.#case?.isTripped !== true) return;
      book.sign(peer, proposal, await signOrder(contracts, proposal.order, member, reportKey, signal));
    } catch (error) {
      const fields = { event: "tripwire.declined", marketId, peer, reason: messageOf(error) };
      if (!signal.aborted) log.info(fields, "A peer's order is not signed at this block.");
      return;
    }
    metrics.count("breakwater_tripwire_orders_total", { step: "confirmed" });
    log.info(
      { event: "tripwire.confirmed", marketId, peer, reasonHash },
      "A peer's evidence is true: its order is signed.",
    );
  }

  async #faultsOf(
    { domain, order, reason }: Proposal,
    findings: Findings,
    view: MarketView,
  ): Promise<readonly string[]> {
    const [{ watcher, asset }] = findings;
    const { rpc, contracts, signal } = this.#deps;
    const checkTerms = (at: number): readonly string[] => {
      const due = freezeOrder(view, at, reason);
      if (Object.entries(due).some(([name, value]) => order[name as keyof Order] !== value))
        return ["Its terms are not those of a freeze now."];
      return [...faultsOfDomain("It", domain, contracts), ...faultsOf(order, view)];
    };

    const checkStatedTime = (at: number): readonly string[] =>
      at > view.block.timestamp + AHEAD_SECONDS ? ["Its time is in the future."] : checkTerms(at);

    const undone = findings.find((ground) => ground.rule === "undone");
    const undoneAt = undone === undefined ? null : readUndoneTime(reason, undone);
    if (undoneAt !== null) return checkStatedTime(undoneAt);

    const ofOwnRule = ownEvidenceIn(reason);
    if (ofOwnRule !== null) {
      const faults = checkStatedTime(ofOwnRule.at);
      const trips = findings.filter((ground) => ground.rule === "own");

      return faults.length > 0 ? faults : trueOf([(await findOwnFault(reason, ofOwnRule, trips)) ?? false]);
    }

    const evidence = evidenceIn(reason);
    const subject = evidence?.carriedTo ?? evidence?.asset;
    if (evidence?.pool !== watcher.plan.pool || subject !== asset || tripOf(evidence) === null)
      return ["Its reason is no evidence against this asset."];
    // Padding would make the transaction too large to send.
    if (/\s/.test(reason) || reason.length > 2 * JSON.stringify(evidence).length)
      return ["Its reason is padded."];
    const causes = findings.map((ground) => ("cause" in ground ? ground.cause : ground));
    if (!causes.some((one) => one.asset === evidence.asset && one.rule === evidence.tripwire))
      return [`The rule ${evidence.tripwire} does not ask for a freeze on this node.`];
    const faults = checkTerms(evidence.readings.at(-1)?.at ?? 0);
    return faults.length > 0
      ? faults
      : checkReadings(evidence, { rpc: rationed(rpc), multicall: contracts.multicall, signal }, watcher);
  }

  #sendIfSigned(view: MarketView, roster: Roster): void {
    const { member, book, contracts, dryRun, signal } = this.#deps;
    if (this.#sending !== null || dryRun) return;
    // A faulty member may propose an order that expires before it is mined.
    const proposals = [...book.proposalsOf(view.marketId).values()].sort((a, b) =>
      Number(b.order.validUntil - a.order.validUntil),
    );
    for (const proposal of proposals) {
      const all = book.signaturesOf(proposal);
      const isOwn = all.some((one) => one.member === member);
      if (!isOwn || all.length < view.signers || faultsOf(proposal.order, view).length > 0) continue;
      const signatures = all.filter(
        (signature) => faultOfSignature({ ...proposal, signature }, contracts, view) === null,
      );
      if (missingOf(signatures, view).length > 0) continue;
      const end = (failure: string | null) => {
        // While it waited for its turn, the market may have been frozen and opened, and need a new order.
        const now = this.#turn?.view;
        const isOutdated = typeof now === "object" && now.nonce !== view.nonce;
        [this.#sending, this.#failure] = [null, signal.aborted || isOutdated ? null : failure];
        if (isOutdated && !signal.aborted) this.#job.ask();
      };
      const trustsPending = this.#awaited === null || view.block.number <= this.#awaited;
      this.#sending = sendInTurn(proposal, signatures, roster, {
        ...this.#deps,
        trustsPending,
      }).then(
        () => {
          this.#awaited ??= view.block.number + 1n;
          end(null);
        },
        (error: unknown) => {
          end(`The order could not be sent. ${messageOf(error)}`);
        },
      );
      return;
    }
  }
}
