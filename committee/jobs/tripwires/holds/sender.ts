import { id } from "ethers";
import { addMargin } from "../../../chain/gas-wallet.ts";
import type { Roster } from "../../../chain/roster.ts";
import { sendAndWait } from "../../../chain/send.ts";
import { answerIn } from "../../../chain/views.ts";
import { revertIn } from "../../../consensus/oracle.ts";
import type { GuardianView } from "../../../consensus/orders/guardian.ts";
import { missingOf } from "../../../consensus/orders/send.ts";
import { recoverSigner } from "../../../consensus/report/verify.ts";
import { turnOf } from "../../../consensus/transmit.ts";
import { holdsAbi } from "../../../lib/abi.ts";
import type { Call, View } from "../../../lib/calls.ts";
import { sleepUnlessAborted } from "../../../lib/clock.ts";
import { messageOf } from "../../../lib/errors.ts";
import type { Hex } from "../../../lib/hex.ts";
import { signTyped } from "../../../lib/keys/keys.ts";
import type { NodeDeps } from "../../../node/parts.ts";
import type { SendDeps } from "../send.ts";
import type { HoldBook } from "./book.ts";
import { toTypedData } from "./order.ts";
import type { HoldOrder } from "./order.ts";

export interface SenderDeps extends SendDeps, Pick<NodeDeps, "reportKey" | "dryRun" | "config"> {
  readonly book: HoldBook;
}

/** Where a call is made: at a block, in the turns of a roster. */
export interface Turn {
  readonly block: bigint;
  readonly roster: Roster;
}

export interface ExpiredHold {
  readonly adapter: Hex;
  readonly marketId: Hex;
  readonly asset: Hex;
  readonly until: bigint;
}

interface Sending {
  readonly call: Call;
  readonly key: Hex;
  /** So many members come first. */
  readonly rank: number;
  readonly isDone: (ask: <Answer>(view: View<Answer>) => Promise<Answer>) => Promise<boolean>;
}

interface Attempt {
  /** Tells one step of a hold from the next. */
  readonly step: string;
  readonly firstBlock: bigint;
  readonly block: bigint;
  sending: Promise<void> | null;
  failure: string | null;
}

/** Signs the orders that this node finds due, and sends those that a quorum has signed. */
export class HoldSender {
  readonly #deps: SenderDeps;
  /** By market, or by adapter for the ending of expired holds. */
  readonly #attempts = new Map<Hex, Attempt>();
  /** By market, the block at which this member last told its signature. */
  readonly #saidAt = new Map<Hex, bigint>();

  constructor(deps: SenderDeps) {
    this.#deps = deps;
  }

  async idle(): Promise<void> {
    await Promise.all([...this.#attempts.values()].flatMap(({ sending }) => sending ?? []));
  }

  /** Resolves with the reason why the order could not be sent, if an attempt has failed. */
  async order(adapter: Hex, order: HoldOrder, view: GuardianView, turn: Turn): Promise<string | null> {
    const { book, member, reportKey, config, signal } = this.#deps;
    const { marketId, nonce } = order;
    const typed = toTypedData(config.chain.chainId, adapter, order);
    const { digest } = typed;

    // A peer that has just connected, or has restarted, hears it with the next block.
    const own = book.listSignatures(marketId, digest).find((one) => one.member === member);
    if (own === undefined || this.#saidAt.get(marketId) !== turn.block) {
      const { r, vs } = own ?? (await signTyped(reportKey, typed, (signature) => signature, signal));
      book.say({ marketId, digest, r, vs });
      this.#saidAt.set(marketId, turn.block);
    }

    const signatures = book.listSignatures(marketId, digest).filter((signature) => {
      const seat = view.members[signature.member];
      return seat?.counts === true && recoverSigner(digest, signature) === seat.signer;
    });
    if (missingOf(signatures, view).length > 0) return null;

    const rankOf = (one: number): number => turnOf(turn.roster, nonce + 1n, one).rank;
    const rank = signatures.filter((one) => rankOf(one.member) < rankOf(member)).length;
    const call = holdsAbi.at(adapter).submitHold({ ...order, kept: [...order.kept] }, signatures);
    const isDone: Sending["isDone"] = async (ask) =>
      (await ask(holdsAbi.at(adapter).holdOf(marketId))).nonce > nonce;

    return this.#attempt({ call, key: marketId, rank, isDone }, `${adapter} ${nonce}`, turn);
  }

  /** Ends the holds that have expired, which takes no signature. Returns why an attempt has failed. */
  endExpired({ adapter, marketId, until }: ExpiredHold, turn: Turn): string | null {
    const { rank } = turnOf(turn.roster, until, this.#deps.member);
    const call = holdsAbi.at(adapter).endHolds();
    const isDone: Sending["isDone"] = async (ask) =>
      (await ask(holdsAbi.at(adapter).holdOf(marketId))).until !== until;

    return this.#attempt({ call, key: adapter, rank, isDone }, `${marketId} ${until}`, turn);
  }

  /** One attempt at a time, and one a block. A peer's pending transaction is waited for until two blocks have left it out. */
  #attempt(sending: Sending, step: string, { block }: Turn): string | null {
    const last = this.#attempts.get(sending.key);
    const { firstBlock = block, failure = null } = last?.step === step ? last : {};
    if (this.#deps.dryRun || last?.sending != null || (last?.step === step && last.block === block))
      return failure;

    const attempt: Attempt = { step, firstBlock, block, sending: null, failure };
    attempt.sending = this.#send(sending, block > firstBlock + 1n ? "latest" : "pending")
      .then(
        () => null,
        (error: unknown) => revertIn(error) ?? messageOf(error),
      )
      .then((reason) => {
        attempt.sending = null;
        attempt.failure = reason;
      });
    this.#attempts.set(sending.key, attempt);

    return failure;
  }

  async #send({ call: { target: to, data }, key, rank, isDone }: Sending, tag: string): Promise<void> {
    const { rpc, wallet, clock, turnMs, stageMs, log, signal } = this.#deps;
    if (!(await sleepUnlessAborted(clock, rank * turnMs, signal))) return;

    // This look only saves gas.
    const ask = async <Answer>(view: View<Answer>): Promise<Answer> =>
      answerIn(view, await rpc.send("eth_call", [{ to, data: view.data }, tag], signal));
    if (await isDone(ask).catch(() => false)) return;

    const estimate = await rpc.send(
      "eth_estimateGas",
      [{ from: wallet.address, to, data }, "latest"],
      signal,
    );
    const outgoing = {
      to,
      data,
      gas: addMargin(BigInt(estimate as string)),
      priority: "order",
      // An order replaces a waiting one of the same id, and this must not replace the market's freeze.
      marketId: id(`hold ${key}`) as Hex,
      onSent: ({ hash: txHash }: { readonly hash: Hex }): void => {
        log.info({ event: "hold.sent", adapter: to, txHash }, "A hold's transaction is sent.");
      },
    } as const;

    await sendAndWait(outgoing, { ...this.#deps, stageMs: 2 * stageMs }, signal);
  }
}
