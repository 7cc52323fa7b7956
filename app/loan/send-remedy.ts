import { BallotError, sentenceOf } from "../transaction.ts";
import { read } from "../wallet.ts";
import type { Sending, Transaction } from "../transaction.ts";
import { spellAmount } from "./amounts.ts";
import { encodeCall } from "./protect-calls.ts";
import type { Name } from "./protect-calls.ts";
import type { Batch } from "./safe-batch.ts";
import { ask, connectOwner, transact } from "./transact.ts";
import type { Remedy } from "./types.ts";

/** A repayment or a deposit into an Aave pool, from the wallet of the loan's owner. */
export interface Payment {
  readonly owner: string;
  readonly pool: string;
  readonly remedy: Remedy;
  readonly units: bigint;
}

const VARIABLE_RATE = 2;
const NO_REFERRAL = 0;

const encodePayment = ({ owner, pool, remedy: { kind, asset }, units }: Payment): Transaction =>
  kind === "repay"
    ? encodeCall(pool, "repay(address,uint256,uint256,address)", [asset, units, VARIABLE_RATE, owner])
    : encodeCall(pool, "supply(address,uint256,address,uint16)", [asset, units, owner, NO_REFERRAL]);

const encodeAllowance = ({ pool, remedy }: Payment, units: bigint): Transaction =>
  encodeCall(remedy.asset, "approve(address,uint256)", [pool, units]);

/** The allowances to set, in their order. Tokens such as USDT change one only from or to 0. */
function listApprovals(allowance: bigint, units: bigint): bigint[] {
  if (allowance >= units) return [];

  return allowance === 0n ? [units] : [0n, units];
}

/** The transactions of a payment, by the allowance that the node has read. */
export function planPayment(payment: Payment): Batch {
  const { remedy, units } = payment;
  const amount = spellAmount(units, remedy);
  const name = `${remedy.kind === "repay" ? "Repay" : "Add"} ${amount}`;

  const approvals = listApprovals(BigInt(remedy.allowance), units).map((allowed) => ({
    what: allowed === 0n ? "Reset the pool's old allowance to 0" : `Let the pool take exactly ${amount}`,
    transaction: encodeAllowance(payment, allowed),
  }));

  return { name, steps: [...approvals, { what: name, transaction: encodePayment(payment) }] };
}

/** Approves the exact amount where the allowance is lower, and pays unless the pool would refuse. */
export async function sendPayment(payment: Payment, sending: Sending): Promise<void> {
  const { remedy, units } = payment;
  await connectOwner(payment, sending);

  const { balance, allowance } = await readBalances(payment, sending);
  if (balance < units)
    throw new BallotError(`The wallet no longer holds ${spellAmount(units, remedy)}. Nothing was sent.`);

  let hasApproved = false;
  try {
    for (const allowed of listApprovals(allowance, units)) {
      await approve(payment, allowed, sending);
      hasApproved = true;
    }

    await pay(payment, sending);
  } catch (error) {
    throw hasApproved
      ? new BallotError(`Only the allowance was changed. The next step failed: ${sentenceOf(error)}`)
      : error;
  }
}

/** `position` is the debt that a repayment lowers, or the collateral that a deposit raises. */
async function readBalances(
  { owner, pool, remedy }: Payment,
  { wallet }: Sending,
): Promise<Record<"balance" | "allowance" | "position", bigint>> {
  const askToken = async (token: string, name: Name, ...args: readonly string[]): Promise<bigint> => {
    const [answer] = await ask(wallet, token, name, ...args);
    if (answer === undefined)
      throw new BallotError("Your wallet could not read its balance. Nothing was sent.");

    return answer;
  };

  const [balance, allowance, position] = await Promise.all([
    askToken(remedy.asset, "balanceOf(address)", owner),
    askToken(remedy.asset, "allowance(address,address)", owner, pool),
    askToken(remedy.kind === "repay" ? remedy.debtToken : remedy.aToken, "balanceOf(address)", owner),
  ]);

  return { balance, allowance, position };
}

async function approve(payment: Payment, allowed: bigint, sending: Sending): Promise<void> {
  // A wallet lets its owner edit the amount.
  const isDone = async (): Promise<boolean | null> => {
    const now = await readBalances(payment, sending).catch(() => null);
    return now && (allowed === 0n ? now.allowance === 0n : now.allowance > 0n);
  };

  await transact(
    payment.owner,
    { transaction: encodeAllowance(payment, allowed), isDone, otherwise: "" },
    sending,
  );
}

async function pay(payment: Payment, sending: Sending): Promise<void> {
  const { owner, remedy, units } = payment;
  // The wallet may have changed its chain or account while the approval was mined.
  await connectOwner(payment, sending);

  const before = await readBalances(payment, sending);
  if (before.allowance < units)
    throw new BallotError("The allowance is lower than the amount. Nothing was sent.");

  const transaction = encodePayment(payment);
  const tried = { from: owner, ...transaction };
  if ((await read(sending.wallet, tried)) === null)
    throw new BallotError("Aave would refuse this now, or your wallet could not ask it. Nothing was sent.");

  // A keeper moves the position too, and any transfer the balance. So it takes both to show a payment, and an untouched
  // balance or exact allowance to show that there was none.
  const isDone = async (): Promise<boolean | null> => {
    const now = await readBalances(payment, sending).catch(() => null);
    if (now === null) return null;
    if (now.balance === before.balance || (before.allowance === units && now.allowance === units))
      return false;

    const hasMoved =
      remedy.kind === "repay" ? now.position < before.position : now.position > before.position + units / 2n;
    return hasMoved && now.balance < before.balance ? true : null;
  };

  await transact(owner, { transaction, isDone, otherwise: "" }, sending);
}
