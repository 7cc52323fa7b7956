import { messageOf } from "../lib/errors.ts";
import type { Hex } from "../lib/hex.ts";
import { addressOfKey } from "../lib/keys.ts";
import type { Block } from "../market/chain-reader.ts";
import type { Roster } from "../market/roster.ts";
import { readGuardian } from "../operator/orders/guardian.ts";
import type { GuardianView, OrderContracts } from "../operator/orders/guardian.ts";
import { reasonHashOf, RUNGS, signOrder } from "../operator/orders/order.ts";
import type { Order } from "../operator/orders/order.ts";
import { faultOfSignature, missingOf } from "../operator/orders/send.ts";
import { faultsOfMember } from "../operator/orders/sign.ts";
import { faultsOf, faultsOfDomain } from "../operator/orders/terms.ts";
import type { NodeDeps } from "../parts.ts";
import { checkReadings, evidenceIn, reasonOf, tripOf } from "./evidence.ts";
import { Job } from "./job.ts";
import { marketsOf } from "./plans.ts";
import { sendInTurn } from "./send.ts";
import type { SendDeps } from "./send.ts";
import type { Proposal, SignatureBook } from "./signatures.ts";
import type { Finding } from "./watcher.ts";

export interface FreezerDeps extends SendDeps, Pick<NodeDeps, "reportKey" | "metrics" | "dryRun"> {
  readonly contracts: OrderContracts;
  readonly book: SignatureBook;
  readonly onOutcome: (finding: Finding, outcome: Outcome) => void;
}

/** The rules in the mode `act` that trip on one asset; the first is the one that this member proposes. */
export type Findings = readonly [Finding, ...Finding[]];

/** What has come of a trip so far. */
export interface Outcome {
  readonly kind: "signed" | "frozen" | "refused";
  readonly sentence: string;
  /** At which the market is frozen. */
  readonly block?: Block;
}

/** A rule orders this rung, and never a higher one. */
const RUNG = "freeze";
/** Signatures on a trip that has passed should not lie about for long. */
const LONGEST_VALID_SECONDS = 600;

interface Case {
  readonly findings: Findings;
  /** False once these rules have stopped tripping. */
  readonly isTripped: boolean;
  readonly head: Block;
  readonly roster: Roster;
}

type MarketView = GuardianView & { readonly marketId: Hex };

const validUntilOf = (at: number, { validity }: GuardianView): bigint =>
  BigInt(at + Math.min(LONGEST_VALID_SECONDS, Math.floor(Number(validity) / 2)));

/** An order to freeze on evidence whose last block has this time. */
const freezeOrder = (view: MarketView, at: number, reason: string): Order => ({
  marketId: view.marketId,
  rung: RUNG,
  from: view.current,
  nonce: view.nonce,
  validUntil: validUntilOf(at, view),
  committeeDigest: view.committeeDigest,
  reasonHash: reasonHashOf(reason),
});

const isFrozen = ({ current }: GuardianView): boolean => RUNGS.indexOf(current) >= RUNGS.indexOf(RUNG);

/** The first of these markets that is frozen or takes an order to freeze; else why none does. */
export async function findMarket(
  marketIds: readonly Hex[],
  deps: Pick<FreezerDeps, "rpc" | "contracts" | "signal">,
): Promise<MarketView | string> {
  const faults: string[] = [];
  for (const marketId of marketIds) {
    const view = {
      ...(await readGuardian({ marketId, rung: RUNG }, { ...deps, say: () => undefined })),
      marketId,
    };
    const own = faultsOf(freezeOrder(view, Number(view.block.timestamp), ""), view);
    if (isFrozen(view) || own.length === 0) return view;
    faults.push(own.join(" "));
  }
  return faults[0] ?? "The oracle lists no market of this asset, so the guardian cannot freeze it.";
}

/** Gets one asset frozen. It signs only while a rule trips on this node's own readings, whatever its peers say. */
export class Freezer {
  readonly #deps: FreezerDeps;
  /** The guardian is read, and each peer's proposal checked, once a block at most. */
  #turn: { readonly hash: Hex; readonly view: MarketView | string; readonly checked: Set<number> } | null =
    null;
  readonly #job = new Job(() => this.#work());
  #case: Case | null = null;
  #repeatedAt = -Infinity;
  #sending: Promise<void> | null = null;
  #failure: string | null = null;

  constructor(deps: FreezerDeps) {
    this.#deps = deps;
  }

  /** Returns at once. Without findings it only follows what becomes of an order that may still be valid. */
  see(findings: Findings | undefined, head: Block, roster: Roster): void {
    const last = findings ?? this.#case?.findings;
    const at = last?.[0].trip.evidence.at(-1)?.at ?? 0;
    const isOver = last === undefined || Number(head.timestamp) - at > LONGEST_VALID_SECONDS;
    this.#case = isOver ? null : { findings: last, isTripped: findings !== undefined, head, roster };
    if (!isOver) this.#job.ask();
  }

  /** Resolves when nothing is being signed or sent. */
  async idle(): Promise<void> {
    await this.#job.done;
    await this.#sending;
  }

  async #work(): Promise<void> {
    const [now, { onOutcome, signal }] = [this.#case, this.#deps];
    if (now === null) return;
    const failed = (error: unknown): Outcome => ({ kind: "refused", sentence: messageOf(error) });
    const outcome = await this.#act(now).catch(failed);
    if (outcome === null || signal.aborted) return;
    if (outcome.kind === "frozen") this.#case = null;
    for (const finding of now.findings) onOutcome(finding, outcome);
  }

  async #act({ findings, isTripped, head, roster }: Case): Promise<Outcome | null> {
    const [{ watcher, asset }] = findings;
    const { member, reportKey, book } = this.#deps;
    if (this.#turn?.hash !== head.hash) {
      const ids = marketsOf(roster.markets, watcher.plan.pool, asset).map(({ id }) => id);
      this.#turn = { hash: head.hash, view: await findMarket(ids, this.#deps), checked: new Set([member]) };
    }
    const { view, checked } = this.#turn;
    if (typeof view === "string") return { kind: "refused", sentence: view };
    if (isFrozen(view))
      return {
        kind: "frozen",
        sentence: `The market is frozen at block ${view.block.number}.`,
        block: view.block,
      };
    if (!isTripped) return null;
    const [fault] = faultsOfMember(member, addressOfKey(reportKey), view);
    if (fault !== undefined) return { kind: "refused", sentence: fault };
    await this.#propose(findings[0], view);
    const unsigned = [...book.proposalsOf(view.marketId)].filter(
      ([peer, proposal]) => !checked.has(peer) && !book.hasSigned(peer, proposal),
    );
    for (const [peer] of unsigned) checked.add(peer);
    await Promise.all(unsigned.map(([peer, proposal]) => this.#signIfTrue(peer, proposal, findings, view)));
    this.#sendIfSigned(view, roster);
    if (this.#failure !== null) return { kind: "refused", sentence: this.#failure };
    return {
      kind: "signed",
      sentence: `This member has signed an order to freeze it, which takes ${view.signers} signatures.`,
    };
  }

  async #propose(finding: Finding, view: MarketView): Promise<void> {
    const { member, book, contracts, reportKey, clock, turnMs, log, metrics, signal } = this.#deps;
    const own = book.proposalsOf(view.marketId).get(member);
    const isLive = own !== undefined && faultsOf(own.order, view).length === 0;
    if (isLive && own.order.committeeDigest === view.committeeDigest) {
      if (clock.now() - this.#repeatedAt < Math.max(turnMs, 1_000)) return;
      book.repeat(view.marketId);
    } else {
      const [reason, domain] = [
        reasonOf(finding),
        { chainId: contracts.chainId, guardian: contracts.guardian },
      ];
      const order = freezeOrder(view, finding.trip.evidence.at(-1)?.at ?? 0, reason);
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
    const faults = await this.#faultsOf(proposal, findings, view).catch((error: unknown) => {
      signal.throwIfAborted();
      return [messageOf(error)];
    });
    const { marketId, reasonHash } = proposal.order;
    if (faults.length > 0) {
      const fields = { event: "tripwire.declined", marketId, peer, reason: faults.join(" ") };
      log.info(fields, "A peer's order is not signed at this block.");
      return;
    }
    book.sign(peer, proposal, await signOrder(contracts, proposal.order, member, reportKey, signal));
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
    const evidence = evidenceIn(reason);
    if (evidence?.pool !== watcher.plan.pool || evidence.asset !== asset || tripOf(evidence) === null)
      return ["Its reason is no evidence against this asset."];
    if (findings.every(({ rule }) => rule !== evidence.tripwire))
      return [`The rule ${evidence.tripwire} does not ask for a freeze on this node.`];
    const due = freezeOrder(view, evidence.readings.at(-1)?.at ?? 0, reason);
    if (Object.entries(due).some(([name, value]) => order[name as keyof Order] !== value))
      return ["Its terms are not those of a freeze now."];
    const faults = [...faultsOfDomain("It", domain, contracts), ...faultsOf(order, view)];
    return faults.length > 0
      ? faults
      : checkReadings(evidence, { rpc, multicall: contracts.multicall, signal }, watcher);
  }

  #sendIfSigned(view: MarketView, roster: Roster): void {
    const { member, book, contracts, dryRun, signal } = this.#deps;
    if (this.#sending !== null || dryRun) return;
    for (const proposal of book.proposalsOf(view.marketId).values()) {
      const all = book.signaturesOf(proposal);
      const isOwn = all.some((one) => one.member === member);
      if (!isOwn || all.length < view.signers || faultsOf(proposal.order, view).length > 0) continue;
      const signatures = all.filter(
        (signature) => faultOfSignature({ ...proposal, signature }, contracts, view) === null,
      );
      if (missingOf(signatures, view).length > 0) continue;
      const end = (failure: string | null) => {
        [this.#sending, this.#failure] = [null, signal.aborted ? null : failure];
      };
      this.#sending = sendInTurn(proposal, signatures, roster, this.#deps).then(
        () => {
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
