import { Wallet, ZeroAddress } from "ethers";
import {
  DEFAULT_FEE_CAP,
  RAISE_FEE_CAP,
  findHighestBaseFee,
  formatGwei,
  readFeeCap,
} from "../../chain/fee-cap.ts";
import { findBaseFee, readFees, refusalOf } from "../../chain/fees.ts";
import type { Rpc } from "../../chain/rpc.ts";
import type { NodeConfig } from "../../config.ts";
import { nameCurrency } from "../../lib/currency.ts";
import { hostOf } from "../../lib/secrets.ts";
import type { SentAction } from "./actions.ts";
import type { Doctor } from "./check.ts";

const PRIVATE_MEMPOOLS = /(^|\.)(flashbots\.net|mevblocker\.io)$/;

/** Says where transactions go, and at which price of gas each action stops fitting the client's cap on fees. */
export async function diagnoseSending(
  { config, rpc, check }: Doctor<NodeConfig>,
  actions: readonly SentAction[],
  signal: AbortSignal,
): Promise<void> {
  if (actions.length === 0) return;

  await check("sending", () => describeSenders(config.chain));
  await check("fee cap", () => describeFeeCap(actions, config.chain.chainId, rpc, signal));
}

function describeSenders({ rpcUrls, sendUrls }: NodeConfig["chain"]): string {
  const misplaced = rpcUrls.find((url) => PRIVATE_MEMPOOLS.test(new URL(url).hostname));
  if (misplaced !== undefined)
    throw new Error(
      `${hostOf(misplaced)} is a private mempool, which limits reads and gives false nonces: move it from "chain.rpcUrls" to "chain.sendUrls"`,
    );

  return sendUrls === undefined
    ? 'transactions go to the endpoints that are read; name a private mempool in "chain.sendUrls"'
    : `transactions go only to ${sendUrls.map(hostOf).join(", ")}`;
}

/** The first to stop fitting comes first, and actions with the same limit share it. */
function describeLimits(actions: readonly SentAction[]): string {
  const sorted = actions.toSorted((a, b) => Number(b.gas - a.gas));

  return [...Map.groupBy(sorted, ({ gas }) => gas)]
    .map(
      ([gas, same]) => `${same.map(({ name }) => name).join(" or ")} ${formatGwei(findHighestBaseFee(gas))}`,
    )
    .join("; ");
}

/** Rejects where an action does not fit now. Only then is the endpoint asked for its own cap. */
async function describeFeeCap(
  actions: readonly SentAction[],
  chainId: number,
  rpc: Rpc,
  signal: AbortSignal,
): Promise<string> {
  const baseFee = findBaseFee(await readFees(chainId, rpc, signal));
  const listMisfits = (capWei: bigint) =>
    actions.filter(
      ({ gas, isElsewhere }) => isElsewhere !== true && findHighestBaseFee(gas, capWei) < baseFee,
    );

  const limits = describeLimits(actions);
  const told = `with the default --rpc.txfeecap of geth and reth, 1 ${nameCurrency(chainId)}, these stop fitting above a base fee of: ${limits}. It is ${formatGwei(baseFee)} now`;
  if (listMisfits(DEFAULT_FEE_CAP).length === 0) return told;

  const capWei = await probeFeeCap(chainId, rpc, signal);
  const misfits = capWei === null ? [] : listMisfits(capWei);
  if (misfits.length === 0) return `${told}, and this endpoint has a higher cap`;

  throw new Error(
    `${told}, so ${misfits.map(({ name }) => name).join(" and ")} cannot be sent: ${RAISE_FEE_CAP}`,
  );
}

/**
 * Offers a transaction of an account that has just been made up, and so can never pay for it. Clients look at the cap before
 * the balance. Null where only the balance is in the way; the default where the answer says neither.
 */
async function probeFeeCap(chainId: number, rpc: Rpc, signal: AbortSignal): Promise<bigint | null> {
  const gas = 1_000_000n;
  const feeWei = 1_000n * DEFAULT_FEE_CAP;
  const fees = { maxFeePerGas: feeWei / gas, maxPriorityFeePerGas: feeWei / gas };
  const signed = await Wallet.createRandom().signTransaction({
    type: 2,
    chainId,
    to: ZeroAddress,
    gasLimit: gas,
    ...fees,
  });

  const answer = await rpc.send("eth_sendRawTransaction", [signed], signal).catch((error: unknown) => error);
  if (refusalOf(answer) === "no money") return null;
  return refusalOf(answer) === "over a cap" ? readFeeCap(answer, feeWei) : DEFAULT_FEE_CAP;
}
