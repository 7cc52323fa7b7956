import { formatEther, formatUnits } from "ethers";
import { readFees } from "../../chain/fees.ts";
import type { Rpc } from "../../chain/rpc.ts";
import type { Config, NodeConfig } from "../../config.ts";
import { gasOfRound } from "../../node/vitals.ts";
import { messageOf } from "../../lib/errors.ts";
import { addressOfKey } from "../../lib/keys/keys.ts";
import type { Key } from "../../lib/keys/keys.ts";
import type { Roster } from "../../chain/roster.ts";

/** One line: what is checked, the check, and what to say when it holds. */
export type Check = <T>(
  name: string,
  action: () => Promise<T> | T,
  /** The value itself where this is left away. */
  tell?: (value: T) => string,
) => Promise<T | null>;

export const say = (line: string): void => {
  process.stdout.write(`${line}\n`);
};

const SILENCE_MS = 10_000;

/** Writes a line for each check, and remembers whether all have held. */
export function beginExamination(): { readonly check: Check; readonly isWell: () => boolean } {
  let isWell = true;
  const check: Check = async (name, action, tell = String) => {
    const reminder = setInterval(() => process.stderr.write(`Still checking ${name}.\n`), SILENCE_MS);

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

/** What the account of a key has to pay with; rejects where that is nothing. `need` is said in either case. */
export async function moneyOf(
  key: Key,
  rpc: Pick<Rpc, "send">,
  signal: AbortSignal,
  need = "",
): Promise<string> {
  const account = addressOfKey(key);
  const balance = BigInt((await rpc.send("eth_getBalance", [account, "latest"], signal)) as string);
  if (balance > 0n) return `${formatEther(balance)} on ${account}${need}`;
  throw new Error(`the account ${account} is empty: send it some of the chain's currency${need}`);
}

const DAYS = 30n;
const DAY = 86_400n;

const short = (amount: string): string =>
  Number(amount).toLocaleString("en", { maximumSignificantDigits: 2, useGrouping: false });

/** What a member's share of the rounds costs, as the end of a sentence: members take turns to send. Release 0.6.0 exported it. */
export async function costOfReports(
  { members, quorum, markets, roundLength }: Roster,
  chainId: number,
  rpc: Pick<Rpc, "send">,
  signal: AbortSignal,
): Promise<string> {
  const { maxFeePerGas, maxPriorityFeePerGas } = await readFees(chainId, rpc, signal);
  // The offer has room for twice the base fee, which is not paid.
  const price = (maxFeePerGas + maxPriorityFeePerGas) / 2n;
  const rounds = (DAYS * DAY) / roundLength;
  const cost = (gasOfRound(quorum, markets.length) * price * rounds) / BigInt(members.length);
  return `; ${DAYS} days of reports cost about ${short(formatEther(cost))} at the present ${short(formatUnits(price, "gwei"))} gwei`;
}
