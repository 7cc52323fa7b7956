import type { Block } from "../../chain/chain-reader.ts";
import type { Channels } from "../../consensus/network/channels.ts";
import { faultsOfReason, idOfOrder, isOpen } from "../../consensus/orders/approvals.ts";
import type { OrderList } from "../../consensus/orders/approvals.ts";
import { readGuardian } from "../../consensus/orders/guardian.ts";
import type { OrderDeps } from "../../consensus/orders/guardian.ts";
import { readOrder, refusal, refuse, signerOfOrder } from "../../consensus/orders/order.ts";
import { faultsOf, faultsOfDomain } from "../../consensus/orders/terms.ts";
import { sleepUnlessAborted } from "../../lib/clock.ts";
import { messageOf } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import { Job } from "../../lib/job.ts";
import type { NodeDeps } from "../../node/parts.ts";
import { endAlert, tellStanding } from "./alerts.ts";
import type { AlertDeps } from "./alerts.ts";
import { OrderBook, ORDERS_AT_ONCE, ORDERS_SUBJECT, SECONDS_PER_ORDER } from "./book.ts";
import type { HeldOrder } from "./book.ts";
import { rankOf, sendApproved } from "./send.ts";
import { judge, readChain } from "./standing.ts";
import type { Standing } from "./standing.ts";

/** A message may be lost, so a member repeats its signatures on open orders. */
const REPEAT_MS = 30_000;
/** This node's endpoint may be behind the proposer's, so an order that it cannot confirm is tried for a while. */
const UNCONFIRMED_MS = 600_000;
/** An operator who comes late can still ask what has become of an order. */
const KEPT_SECONDS = 3_600n;
/** Only a reorganisation opens an ended order again, so it is read less often. */
const REREAD_SECONDS = 60n;

/** This node's attempts to send one order. */
interface Attempts {
  running: Promise<void> | null;
  /** What came of the last one. */
  sentence: string | null;
}

/** Collects the signatures that operators give to emergency orders, alerts, and sends what a quorum has signed. It signs no order. */
export class OrdersJob {
  readonly #deps: Omit<NodeDeps, "reportKey"> & OrderDeps & AlertDeps;
  readonly #stop = new AbortController();
  readonly #job = new Job(() => this.#look());
  readonly #book: OrderBook;
  readonly #standings = new WeakMap<HeldOrder, Standing>();
  readonly #attempts = new WeakMap<HeldOrder, Attempts>();
  #head: Block | null = null;
  #repeatAt = 0;

  constructor(
    deps: Omit<NodeDeps, "reportKey">,
    channels: Channels,
    guardian: Hex,
    outbox: AlertDeps["outbox"],
  ) {
    const { member, chain } = deps.config;
    const contracts = { ...chain, guardian };
    this.#deps = { ...deps, member, contracts, outbox, signal: this.#stop.signal, say: () => undefined };

    this.#book = new OrderBook({
      ...deps,
      member,
      domain: contracts,
      channel: channels.channel(ORDERS_SUBJECT),
      onAdded: ({ id: order }, signer) => {
        deps.log.info(
          { event: "order.heard", order, signer },
          "A member's signature on an order has arrived.",
        );
        this.#job.ask();
      },
      onConnected: () => {
        this.#repeatAt = 0;
        this.#job.ask();
      },
      onRefused: (reason) => {
        deps.metrics.count("breakwater_refusals_total", { reason });
      },
    });
  }

  start(head: Block): Promise<void> {
    const { outbox } = this.#deps;
    for (const { order } of outbox.open.map(({ fields }) => fields))
      if (order !== undefined && !this.#book.orders.has(order))
        endAlert(order, { outcome: "void" }, "is not known to this node any more.", this.#deps);

    this.onHead(head);
    return Promise.resolve();
  }

  onHead(head: Block): void {
    this.#head = head;
    this.#job.ask();
  }

  /** Open orders that this node's operator has not signed. */
  measure(): void {
    const { member, metrics } = this.#deps;
    const unsigned = this.list().orders.filter(
      ({ state, signers }) => state === "waiting" && !signers.includes(member),
    );

    metrics.set("breakwater_orders_waiting", unsigned.length);
  }

  list(): OrderList {
    const orders = [...this.#book.orders.values()].flatMap((held) => {
      const status = this.#standings.get(held)?.status;
      if (status?.state !== "approved") return status ?? [];

      const sentence = this.#attempts.get(held)?.sentence ?? "The members' nodes send it in turn.";
      return { ...status, progress: `${status.progress} ${sentence}` };
    });

    return { connectedPeers: this.#deps.transport.connected().length, orders };
  }

  /** Takes an order that this node's own member has signed, and passes it on. Rejects with why it does not. */
  async take(text: string): Promise<OrderList> {
    const { contracts, member, signer } = this.#deps;
    const signed = readOrder("The request", text);
    const { domain, order, reason, signature } = signed;

    refuse([...faultsOfDomain("The order", domain, contracts), ...faultsOfReason(reason)]);
    if (signature.member !== member || signerOfOrder(domain, order, signature) !== signer.address)
      throw refusal([`This node takes only signatures of member ${member}, whose key is ${signer.address}.`]);

    // The quorum may have been completed while the operator was reading: the list says so best.
    const known = this.#book.orders.get(idOfOrder(signed));
    if (known === undefined) refuse(faultsOf(order, await readGuardian(order, this.#deps)));

    const held = this.#book.add({ ...signed, isProposal: known === undefined });
    if (held === null)
      throw refusal([
        `A member may propose ${ORDERS_AT_ONCE} orders at once, and then one in ${SECONDS_PER_ORDER / 60} min: let another operator propose this one.`,
      ]);

    this.#book.announce(held);
    await this.#follow(held);
    return this.list();
  }

  async close(): Promise<void> {
    this.#stop.abort();
    await this.#book.close();
    await this.#job.done;

    for (const held of this.#book.orders.values()) await this.#attempts.get(held)?.running;
  }

  async #look(): Promise<void> {
    const { clock, signal } = this.#deps;
    const now = this.#head?.timestamp;
    if (now === undefined || signal.aborted) return;

    const all = [...this.#book.orders.values()];
    await Promise.all(all.filter((held) => this.#isDue(held, now)).map((held) => this.#follow(held)));
    for (const held of all) this.#forgetIfOld(held, now);

    if (clock.now() < this.#repeatAt) return;
    this.#repeatAt = clock.now() + REPEAT_MS;

    for (const held of all) {
      const status = this.#standings.get(held)?.status;
      if (status === undefined || isOpen(status)) this.#book.announce(held);
    }
  }

  #isDue(held: HeldOrder, now: bigint): boolean {
    const last = this.#standings.get(held);
    if (last === undefined || held.openedIn === null || isOpen(last.status)) return true;

    const readAt = last.view.block.timestamp;
    return readAt <= held.approvals[0].order.validUntil && now >= readAt + REREAD_SECONDS;
  }

  #forgetIfOld(held: HeldOrder, now: bigint): void {
    const isOld =
      held.openedIn === null
        ? this.#deps.clock.now() > held.heardAt + UNCONFIRMED_MS
        : now > held.approvals[0].order.validUntil + KEPT_SECONDS;
    if (!isOld) return;

    endAlert(held.id, { outcome: "expired" }, "has expired.", this.#deps);
    this.#book.forget(held);
  }

  /** Never rejects: an order that cannot be read keeps its state, and the next block tries again. */
  async #follow(held: HeldOrder): Promise<void> {
    const { log, signal } = this.#deps;
    const read = await readChain(held, this.#standings.get(held), this.#deps).catch((error: unknown) => {
      const about = { event: "order.unread", order: held.id, reason: messageOf(error) };
      if (!signal.aborted) log.warn(about, "An order cannot be checked against the chain.");
    });

    // An endpoint that is behind must not open an ended order again.
    const last = this.#standings.get(held);
    const reading =
      read === undefined || (last && last.view.block.number > read.view.block.number) ? last : read;
    if (reading === undefined || signal.aborted) return;

    const standing = judge(held, reading, this.#deps);
    this.#standings.set(held, standing);
    this.#noteProgress(held, standing);

    tellStanding(standing, this.#deps);
    if (standing.status.state === "approved") this.#sendInTurn(held, standing);
  }

  #noteProgress(held: HeldOrder, { status, view }: Standing): void {
    const block = Number(view.block.number);

    if (held.openedIn === null && isOpen(status)) held.openedIn = block;
    // After a restart, an endpoint that is behind may show the time before the order.
    else if (!held.isDropped && status.state === "void" && block >= (held.openedIn ?? Infinity))
      held.isDropped = true;
    else return;

    this.#book.save();
  }

  #sendInTurn(held: HeldOrder, { counted }: Standing): void {
    const { member, dryRun } = this.#deps;
    const attempts = this.#attempts.get(held) ?? { running: null, sentence: null };
    this.#attempts.set(held, attempts);

    if (dryRun) attempts.sentence = "This node is in a dry run, so another one sends it.";
    if (dryRun || attempts.running !== null) return;

    const turns = Math.max(rankOf(member, counted), attempts.sentence === null ? 0 : 1);
    attempts.running = this.#send(held, turns, attempts).finally(() => {
      attempts.running = null;
      this.#job.ask();
    });
  }

  async #send(held: HeldOrder, turns: number, attempts: Attempts): Promise<void> {
    const { clock, stageMs, log, signal } = this.#deps;
    if (!(await sleepUnlessAborted(clock, turns * 2 * stageMs, signal))) return;

    const standing = this.#standings.get(held);
    if (standing?.status.state !== "approved") return;

    const onSent = ({ hash: txHash }: { readonly hash: Hex }): void => {
      attempts.sentence = `Transaction ${txHash} is sent, and not mined yet.`;
      log.info({ event: "order.sent", order: held.id, txHash }, "An approved order is sent.");
    };

    attempts.sentence ??= "This node is sending it.";
    await sendApproved(held.approvals[0].order, standing.counted, onSent, this.#deps).catch(
      (error: unknown) => {
        const reason = messageOf(error);
        attempts.sentence = `This node could not send it, so the other nodes try in turn. ${reason}`;
        if (!signal.aborted)
          log.warn({ event: "order.unsent", order: held.id, reason }, "An approved order could not be sent.");
      },
    );
  }
}
