import { addMargin, createGasWallet } from "../../chain/gas-wallet.ts";
import { revertIn } from "../oracle.ts";
import { sendAndWait } from "../../chain/send.ts";
import { guardianAbi } from "../../lib/abi.ts";
import { createPulse } from "../../lib/clock.ts";
import type { Clock } from "../../lib/clock.ts";
import type { Hex } from "../../lib/hex.ts";
import { addressOfKey } from "../../lib/keys/keys.ts";
import type { Key } from "../../lib/keys/keys.ts";
import { trueOf } from "../../lib/words.ts";
import type { Block } from "../../chain/chain-reader.ts";
import { readGuardian } from "./guardian.ts";
import type { GuardianView, OrderContracts, OrderDeps } from "./guardian.ts";
import { nameAsset } from "./markets.ts";
import { OrderError, orderDigest, orderTuple, refusal, refuse, signerOfOrder } from "./order.ts";
import type { MemberSignature, Order, SignedOrder } from "./order.ts";
import { describeOrder, faultsOf, faultsOfDomain } from "./terms.ts";

export interface SendDeps extends OrderDeps {
  /** Pays; anyone's may. */
  readonly gasKey: Key;
  readonly clock: Clock;
  readonly pollMs: number;
  /** How long one transaction is waited for before it is sent again at a higher fee. */
  readonly stageMs: number;
  readonly dryRun: boolean;
}

/** Each at a fee at least an eighth above the one before: the last is at more than 2.5 times the first. */
const ATTEMPTS = 9;

/**
 * Checks signed orders against the chain and submits the one that a quorum has signed; says what it leaves out. Returns
 * the transaction's hash, null for a dry run. Rejects with ORDER_REFUSED, one line a fault.
 */
export async function sendPause(files: readonly Submitted[], deps: SendDeps): Promise<Hex | null> {
  const { contracts, say } = deps;
  const { order, reason, view, signatures, leftOut } = await chooseOrder(files, deps);
  for (const line of leftOut) say(`Left out: ${line}`);
  const assetName = await nameAsset(view, deps);
  for (const line of describeOrder(order, reason, assetName, contracts, view)) say(line);
  say(`Signed by members ${signatures.map(({ member }) => member).join(", ")}.`);
  return submit(order, signatures, deps);
}

/** The calldata and the gas limit of an order with its signatures, ascending. Rejects with ORDER_REFUSED if it would revert. */
export async function prepareRaise(
  order: Order,
  signatures: readonly MemberSignature[],
  from: Hex,
  { rpc, contracts, signal }: OrderDeps,
): Promise<{ readonly data: Hex; readonly gas: bigint }> {
  const data = guardianAbi.at(contracts.guardian).emergencyRaise(orderTuple(order), signatures).data;
  const call = { from, to: contracts.guardian, data };
  const estimate = await rpc.send("eth_estimateGas", [call, "pending"], signal).catch((error: unknown) => {
    const why = revertIn(error);
    throw why === null ? error : refusal([`The guardian would refuse the order: ${why}.`]);
  });

  return { data, gas: addMargin(BigInt(estimate as string)) };
}

async function submit(
  order: Order,
  signatures: readonly MemberSignature[],
  deps: SendDeps,
): Promise<Hex | null> {
  const { gasKey, dryRun, say } = deps;
  const { data, gas } = await prepareRaise(order, signatures, addressOfKey(gasKey), deps);
  if (dryRun) {
    say("The guardian would act on it. Nothing was sent: this is a dry run.");
    return null;
  }
  const hash = await sendUntilMined(order.marketId, data, gas, deps);
  const { current } = await readGuardian(order, deps);
  say(`Transaction ${hash} is mined; the market stands at ${current} now.`);
  return hash;
}

/**
 * Sends, and sends again at a higher fee while nothing is mined. The node itself may have a transaction waiting from the
 * same account: the wallet displaces it.
 */
async function sendUntilMined(marketId: Hex, data: Hex, gas: bigint, deps: SendDeps): Promise<Hex> {
  const { rpc, contracts, gasKey, clock, pollMs, stageMs, signal } = deps;
  const wallet = createGasWallet(gasKey, contracts.chainId, rpc, {
    recordSent: () => undefined,
    lastSent: () => null,
  });
  const sending = { rpc, wallet, clock, heads: createPulse<Block>(), pollMs, stageMs };
  const order = { to: contracts.guardian, data, gas, priority: "order", marketId } as const;

  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const result = await sendAndWait(order, sending, signal);
    if (result.outcome === "mined") return result.txHash;
    if (result.outcome === "reverted")
      throw refusal([`Transaction ${result.txHash} was mined and reverted.`]);
  }
  throw new OrderError(
    "ORDER_NOT_MINED",
    `No transaction of ${wallet.address} was mined in ${ATTEMPTS} attempts: run the command again, or let another account send it.`,
  );
}

/** A signed order and the file that it came from. */
export interface Submitted {
  readonly file: string;
  readonly signed: SignedOrder;
}

/** Files that hold one and the same order. */
type SameOrder = readonly [Submitted, ...Submitted[]];

/**
 * Finds the order that a quorum has signed, whatever else lies among the files: the orders of last week, too. Rejects
 * with what is wrong with the one that most members signed where there is none.
 */
async function chooseOrder(files: readonly Submitted[], deps: OrderDeps) {
  const faultsOfFile = ({ file, signed }: Submitted) => faultsOfDomain(file, signed.domain, deps.contracts);
  const foreign = files.flatMap(faultsOfFile);
  const own = files.filter((submitted) => faultsOfFile(submitted).length === 0);
  const byOrder = Map.groupBy(own, ({ signed }) => orderDigest(signed.domain, signed.order));
  const groups = [...byOrder.values()].map((group) => group as unknown as SameOrder);
  const refusals: OrderError[] = [];
  for (const group of groups.sort((a, b) => membersOf(b) - membersOf(a))) {
    const others = groups.filter((other) => other !== group).flat();
    const leftOut = [...foreign, ...others.map((other) => differenceOf(other, group[0]))];
    try {
      return await checkOrder(group, leftOut, deps);
    } catch (error) {
      if (!(error instanceof OrderError)) throw error;
      refusals.push(error);
    }
  }
  throw refusals[0] ?? refusal([...foreign, "No file holds an order for this guardian."]);
}

/** A member's file that was copied counts once. */
const membersOf = (group: SameOrder): number =>
  new Set(group.map(({ signed }) => signed.signature.member)).size;

function differenceOf({ file, signed: { order } }: Submitted, chosen: Submitted): string {
  const wanted = chosen.signed.order;
  const differences = (Object.keys(order) as (keyof Order)[])
    .filter((name) => order[name] !== wanted[name])
    .map((name) => `${name} ${order[name]}, there ${wanted[name]}`);
  return `${file} holds another order than ${chosen.file}: ${differences.join("; ")}.`;
}

/** Keeps one signature of each member that counts, and refuses the order unless the guardian takes it with them. */
async function checkOrder(group: SameOrder, setAside: readonly string[], deps: OrderDeps) {
  const { order, reason } = group[0].signed;
  const view = await readGuardian(order, deps);
  /** A sentence for each file that adds nothing. */
  const leftOut = [...setAside];
  const counted = new Map<number, Submitted>();
  for (const submitted of group) {
    const { file, signed } = submitted;
    const { member } = signed.signature;
    const before = counted.get(member);
    const fault = faultOfSignature(signed, deps.contracts, view);
    if (fault !== null) leftOut.push(`${file} ${fault}.`);
    else if (before !== undefined) leftOut.push(`${file} repeats member ${member} of ${before.file}.`);
    else counted.set(member, submitted);
  }
  /** As the guardian wants them. */
  const signatures = [...counted.values()]
    .map(({ signed }) => signed.signature)
    .sort((a, b) => a.member - b.member);
  const faults = [...faultsOf(order, view), ...missingOf(signatures, view)];
  if (faults.length > 0) refuse([...leftOut, ...faults]);
  return { order, reason, view, signatures, leftOut };
}

export function faultOfSignature(
  { order, signature }: SignedOrder,
  contracts: OrderContracts,
  { members }: GuardianView,
): string | null {
  const { member } = signature;
  const listed = members[member];
  const signedFor = `is signed for member ${member}`;
  if (listed === undefined) return `${signedFor}, the committee has ${members.length} members`;
  if (listed.suspended) return `${signedFor}, who is suspended`;
  if (!listed.counts) return `${signedFor}, whose model is not active`;
  const signer = signerOfOrder(contracts, order, signature);
  if (signer === listed.signer) return null;
  if (signer === null) return `holds no signature that any key could have made for member ${member}`;
  return `${signedFor} by ${signer}, whose key is ${listed.signer}`;
}

/** What a quorum still lacks, one sentence each. */
export function missingOf(signatures: readonly MemberSignature[], view: GuardianView): string[] {
  const operators = new Set(signatures.map(({ member }) => view.members[member]?.operator)).size;
  return trueOf([
    signatures.length < view.signers &&
      `The order has ${signatures.length} of the ${view.signers} signatures that it needs.`,
    operators < view.operators &&
      `Its signers belong to ${operators} of the ${view.operators} operators that it needs.`,
  ]);
}
