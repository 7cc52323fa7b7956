import { connect } from "../network.ts";
import { BallotError, Replaced, send } from "../transaction.ts";
import { read } from "../wallet.ts";
import type { Provider, Sending, Transaction } from "../transaction.ts";
import { encode } from "./protect-calls.ts";
import type { Name, Place, Word } from "./protect-calls.ts";

/** The words of an answer through the wallet's own endpoint; none where it does not answer. */
export async function ask(
  wallet: Provider,
  to: string,
  name: Name,
  ...args: readonly Word[]
): Promise<bigint[]> {
  const answer = await read(wallet, { to, data: encode(name, args) });
  return (answer?.slice(2).match(/[0-9a-f]{64}/gi) ?? []).map((one) => BigInt(`0x${one}`));
}

export async function connectOwner({ owner }: Pick<Place, "owner">, sending: Sending): Promise<void> {
  if ((await connect(sending, "loan")).toLowerCase() !== owner)
    throw new BallotError("Your wallet shows another account than this loan's. Nothing was sent.");
}

interface Job {
  readonly transaction: Transaction;
  /** Null where the chain could not be read, or does not tell. */
  readonly isDone: () => Promise<boolean | null>;
  /** What holds if another transaction takes its place. */
  readonly otherwise: string;
}

/** Sends a transaction, and waits until the chain shows what it is for. */
export async function transact(
  from: string,
  { transaction, isDone, otherwise }: Job,
  sending: Sending,
): Promise<void> {
  const look = async () => {
    const done = await isDone();
    return done === null ? "unread" : done ? "done" : "open";
  };

  const end = await send({ from, ...transaction }, sending, look).catch((error: unknown) => {
    throw error instanceof Replaced ? new Replaced(`${error.message} ${otherwise}`.trim()) : error;
  });
  if (end !== "done") throw new BallotError("The chain refused it. The network fee is spent.");
}

/** The newest block that the wallet knows. */
export async function headOf(wallet: Provider): Promise<{ readonly block: number; readonly time: number }> {
  const head = await wallet.request({ method: "eth_getBlockByNumber", params: ["latest", false] });
  const { number, timestamp } = head as Readonly<Record<string, string>>;
  return { block: Number(number), time: Number(timestamp) };
}
