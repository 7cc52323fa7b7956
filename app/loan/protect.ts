import type { Clearing, Offer } from "../../committee/page/borrower/types.ts";
import {
  UNLIMITED,
  computeHighestTrigger,
  encodeApproval,
  encodeClearing,
  encodeProtection,
  encodeRevocation,
  listTermWords,
} from "./protect-calls.ts";
import type { ChosenTerms, Place, Word } from "./protect-calls.ts";
import { ask, connectOwner, headOf, transact } from "./transact.ts";
import { mayBeRefusal } from "../refusal.ts";
import { BallotError, sentenceOf } from "../transaction.ts";
import { read, word } from "../wallet.ts";
import type { Provider, Sending } from "../transaction.ts";

const HOUR = 3_600;

/** The node's figures are some seconds old, and a person may take minutes to sign. */
async function assertRoom(
  { owner, pool }: Place,
  { highTriggerBps }: ChosenTerms,
  wallet: Provider,
): Promise<void> {
  const [, , , , , health] = await ask(wallet, pool, "getUserAccountData(address)", owner);
  if (health === undefined)
    throw new BallotError("Your wallet could not read the loan's health, so this was not sent.");
  if (highTriggerBps > computeHighestTrigger(Number(health) / 1e18))
    throw new BallotError(
      "The loan has lost health since it was read, and these terms could sell collateral at once. They were not sent: choose lower triggers.",
    );
}

const fields = (...all: readonly string[]) =>
  all.map((one) => ({ type: one.split(" ")[0], name: one.split(" ")[1] }));
const TYPES = {
  EIP712Domain: fields("string name", "string version", "uint256 chainId", "address verifyingContract"),
  Permit: fields("address owner", "address spender", "uint256 value", "uint256 nonce", "uint256 deadline"),
};

/** An `IDeleverager.Permit` in words. Rejects where the wallet cannot sign one. */
async function signPermit(
  { asset, aToken }: Offer["collaterals"][number],
  deadline: number,
  { owner, deleverager: spender }: Place,
  { wallet, chainId }: Sending,
): Promise<Word[]> {
  const [[nonce], [, length, ...text]] = await Promise.all([
    ask(wallet, aToken, "nonces(address)", owner),
    ask(wallet, aToken, "name()"),
  ]);
  if (nonce === undefined) throw new Error("The token has no permits.");
  const name = decodeURIComponent(
    text
      .map(word)
      .join("")
      .slice(0, 2 * Number(length))
      .replace(/../g, "%$&"),
  );
  const typed = {
    types: TYPES,
    primaryType: "Permit",
    domain: { name, version: "1", chainId, verifyingContract: aToken },
    message: { owner, spender, value: String(UNLIMITED), nonce: String(nonce), deadline },
  };
  const params = [owner, JSON.stringify(typed)];
  const signature = String(await wallet.request({ method: "eth_signTypedData_v4", params }));
  const v = Number(`0x${signature.slice(130)}`);
  if (signature.length !== 132) throw new Error("The signature is not that of a key.");
  return [
    asset,
    UNLIMITED,
    deadline,
    v < 27 ? v + 27 : v,
    signature.slice(0, 66),
    `0x${signature.slice(66, 130)}`,
  ];
}

/** None where the account is a contract, or its wallet cannot sign them. */
async function signPermits(
  collaterals: Offer["collaterals"],
  deadline: number,
  place: Place,
  sending: Sending,
): Promise<Word[][]> {
  try {
    const code = await sending.wallet.request({ method: "eth_getCode", params: [place.owner, "latest"] });
    // An account that delegates to a contract (EIP-7702) still has its key.
    if (!/^0x(ef0100.{40})?$/.test(String(code))) return [];
    const permits: Word[][] = [];
    for (const one of collaterals) permits.push(await signPermit(one, deadline, place, sending));
    return permits;
  } catch (error) {
    if (mayBeRefusal(error)) throw error;
    return [];
  }
}

/**
 * Sets the terms: in one transaction where the wallet signs permits, else with an approval for each
 * collateral. The terms go first, since an approval would wake earlier ones.
 */
export async function protect(place: Place, chosen: ChosenTerms, sending: Sending): Promise<void> {
  const { owner, deleverager } = place;
  const { wallet } = sending;
  await connectOwner(place, sending);
  await assertRoom(place, chosen, wallet);

  const { time } = await headOf(wallet);
  const terms = listTermWords(chosen);
  const allowances = await Promise.all(
    chosen.collaterals.map(({ aToken }) => readAllowance(aToken, place, wallet)),
  );
  const lacking = chosen.collaterals.filter((_, i) => allowances[i] !== UNLIMITED);

  const signed = await signPermits(lacking, time + HOUR, place, sending);
  const tried = { from: owner, ...encodeProtection(place, terms, signed) };
  // A token that was renamed takes no permit under its present name.
  const permits = (await read(wallet, tried)) === null ? [] : signed;
  await assertRoom(place, chosen, wallet);

  const isDone = async () => {
    const standing = await ask(wallet, deleverager, "termsOf(address)", owner);
    return standing.length === 0 ? null : standing.slice(1).map(word).join() === terms.map(word).join();
  };
  const otherwise =
    (await readHasTerms(place, wallet)) === false
      ? "The loan is not protected."
      : "These terms were not set.";
  await transact(owner, { transaction: encodeProtection(place, terms, permits), isDone, otherwise }, sending);

  try {
    for (const { aToken } of permits.length > 0 ? [] : lacking) {
      await assertRoom(place, chosen, wallet);
      await approve(aToken, place, sending);
    }
  } catch (error) {
    throw new BallotError(
      `The terms are set, but an allowance is missing, so they do not protect the loan. Of the approval: ${sentenceOf(error)}`,
    );
  }
}

async function readAllowance(aToken: string, place: Place, wallet: Provider): Promise<bigint | undefined> {
  return (await ask(wallet, aToken, "allowance(address,address)", place.owner, place.deleverager))[0];
}

/** A wallet lets its owner edit the amount, so any larger allowance shows that the approval was mined. */
async function approve(aToken: string, place: Place, sending: Sending): Promise<void> {
  const before = await readAllowance(aToken, place, sending.wallet);
  const isDone = async () => {
    const now = await readAllowance(aToken, place, sending.wallet);
    return now === undefined ? null : now === UNLIMITED || now > (before ?? UNLIMITED);
  };

  await transact(place.owner, { transaction: encodeApproval(place, aToken), isDone, otherwise: "" }, sending);
}

/** Null where the wallet cannot read it. */
async function readHasTerms({ owner, deleverager }: Place, wallet: Provider): Promise<boolean | null> {
  const [, , , , , , expiry] = await ask(wallet, deleverager, "termsOf(address)", owner);
  return expiry === undefined ? null : expiry > 0n;
}

export async function revoke(place: Place, sending: Sending): Promise<void> {
  await connectOwner(place, sending);

  const isDone = async () => {
    const hasTerms = await readHasTerms(place, sending.wallet);
    return hasTerms === null ? null : !hasTerms;
  };
  const job = { transaction: encodeRevocation(place), isDone, otherwise: "The terms still stand." };

  await transact(place.owner, job, sending);
}

/** Switches an asset off as collateral, unless the loan has lost too much health since it was read or Aave would refuse. */
export async function clear(place: Place, clearing: Clearing, sending: Sending): Promise<void> {
  const { owner, pool } = place;
  const { wallet } = sending;
  await connectOwner(place, sending);

  const [, , , , , health] = await ask(wallet, pool, "getUserAccountData(address)", owner);
  if (health === undefined)
    throw new BallotError("Your wallet could not read the loan's health, so this was not sent.");
  if (Number(health) / 1e18 - (clearing.health - clearing.healthAfter) < clearing.leastHealth)
    throw new BallotError("The loan has lost health since it was read. Nothing was sent.");

  const transaction = encodeClearing(place, clearing.asset);
  const tried = { from: owner, ...transaction };
  if ((await read(wallet, tried)) === null)
    throw new BallotError("Aave would refuse this now, or your wallet could not ask it. Nothing was sent.");

  const isDone = async () => {
    const [flags] = await ask(wallet, pool, "getUserConfiguration(address)", owner);
    // Two bits for each reserve, the higher for collateral.
    return flags === undefined ? null : (flags >> BigInt(2 * clearing.reserveId + 1)) % 2n === 0n;
  };

  await transact(owner, { transaction, isDone, otherwise: "The asset is still collateral." }, sending);
}
