import { formatEther } from "ethers";
import { io } from "../../lib/command-line/io.ts";
import type { Rpc } from "../../chain/rpc.ts";
import type { Config, NodeConfig } from "../../config.ts";
import { messageOf } from "../../lib/errors.ts";
import { addressOfKey } from "../../lib/keys/keys.ts";
import type { Key } from "../../lib/keys/keys.ts";

/** One line: what is checked, the check, and what to say when it holds. */
export type Check = <T>(
  name: string,
  action: () => Promise<T> | T,
  /** The value itself where this is left away. */
  tell?: (value: T) => string,
) => Promise<T | null>;

export const say = (line: string): void => {
  io.stdout.write(`${line}\n`);
};

const SILENCE_MS = 10_000;

/** Writes a line for each check, and remembers whether all have held. */
export function beginExamination(): { readonly check: Check; readonly isWell: () => boolean } {
  let isWell = true;
  const check: Check = async (name, action, tell = String) => {
    const reminder = setInterval(() => io.stderr.write(`Still checking ${name}.\n`), SILENCE_MS);

    try {
      const value = await action();
      say(`ok    ${name}: ${tell(value)}`);
      return value;
    } catch (error) {
      isWell = false;
      say(`FAIL  ${name}: ${messageOf(error)}`);
      return null;
    } finally {
      clearInterval(reminder);
    }
  };
  return { check, isWell: () => isWell };
}

/** What every part of the examination is given. */
export interface Doctor<Examined extends NodeConfig = Config> {
  readonly config: Examined;
  readonly rpc: Rpc;
  readonly check: Check;
}

/** What the account of a key has to pay with; rejects where that is nothing. */
export async function moneyOf(key: Key, rpc: Pick<Rpc, "send">, signal: AbortSignal): Promise<string> {
  const account = addressOfKey(key);
  const balance = BigInt((await rpc.send("eth_getBalance", [account, "latest"], signal)) as string);
  if (balance > 0n) return `${formatEther(balance)} on ${account}`;
  throw new Error(`the account ${account} is empty: send it some of the chain's currency`);
}
