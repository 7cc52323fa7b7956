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
import { gasLimit } from "../../chain/transmit.ts";
import { hasActingRule } from "../../config-sections.ts";
import type { NodeConfig } from "../../config.ts";
import { callOf } from "../../keeping/hooks/due.ts";
import { hookContracts } from "../../keeping/hooks/turns.ts";
import { nameCurrency } from "../../lib/currency.ts";
import { hostOf } from "../../lib/secrets.ts";
import type { Roster } from "../../market/roster.ts";
import type { Doctor } from "./check.ts";

/** A kind of transaction that the node sends, and the gas limit of its smallest one. */
export interface SentAction {
  readonly name: string;
  readonly gas: bigint;
}

/** Limits that cover what `npm run bench -- hooks` measures on Aave. An estimate cannot show them while nothing is due. */
export const TIGHTEN_GAS = 300_000n;
export const RAISE_GAS = 2_000_000n;
/** Compound v3 builds a market's whole implementation for each change. */
const COMET_CHANGE_GAS = 7_000_000n;

const PRIVATE_MEMPOOLS = /(^|\.)(flashbots\.net|mevblocker\.io)$/;

/** What a member sends. Hooks of release 0.6.0 ask for millions of gas even while nothing is due, which an estimate shows. */
export async function listActionsOfSeat(
  { config, rpc, roster }: Omit<Doctor, "check"> & { readonly roster: Roster },
  signal: AbortSignal,
): Promise<readonly SentAction[]> {
  const { hooks, chain, tripwires, pools } = config;
  const actions = [{ name: "a report of one market", gas: gasLimit(roster.members.length, 1) }];

  const estimate = async (act: "tighten" | "trigger", least: bigint): Promise<bigint> => {
    const marketIds = roster.markets.slice(0, 1).map(({ id }) => id);
    const { target: to, data } = callOf(act, marketIds, hookContracts(config));
    const gas = await rpc.send("eth_estimateGas", [{ to, data }, "pending"], signal).catch(() => null);
    return typeof gas === "string" && BigInt(gas) > least ? BigInt(gas) : least;
  };

  const changeGas = pools.some(({ protocol }) => protocol === "comet") ? COMET_CHANGE_GAS : TIGHTEN_GAS;
  if (hooks?.steward !== undefined)
    actions.push({ name: "a lower LTV", gas: await estimate("tighten", changeGas) });
  if (hooks !== undefined && (hooks.guardian ?? chain.guardian) !== undefined)
    actions.push({ name: "the guardian's LTV of 0 or freeze", gas: await estimate("trigger", RAISE_GAS) });
  if (hasActingRule(tripwires)) actions.push({ name: "an order to freeze", gas: RAISE_GAS });
  return actions;
}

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

/** Rejects where an action does not fit now. Only then is the endpoint asked for its own cap. */
async function describeFeeCap(
  actions: readonly SentAction[],
  chainId: number,
  rpc: Rpc,
  signal: AbortSignal,
): Promise<string> {
  const baseFee = findBaseFee(await readFees(chainId, rpc, signal));
  const listMisfits = (capWei: bigint) =>
    actions.filter(({ gas }) => findHighestBaseFee(gas, capWei) < baseFee);

  const limits = actions.map(({ name, gas }) => `${name} ${formatGwei(findHighestBaseFee(gas))}`).join(", ");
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
