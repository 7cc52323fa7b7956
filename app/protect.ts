import type { Offer } from "../committee/page/borrower/types.ts";
import { BallotError, connect, read, send, sentenceOf, word } from "./wallet.ts";
import type { Provider, Sending } from "./wallet.ts";

/** What is asked of the deleverager, the pool and its aTokens. */
export const SELECTORS = {
  "protect((address[],address[],uint16,uint16,uint16,uint40),(address,uint256,uint256,uint8,bytes32,bytes32)[])":
    "0xbde36bcd",
  "revoke()": "0xb6549f75",
  "termsOf(address)": "0x0369ac91",
  "getUserAccountData(address)": "0xbf92857c",
  "allowance(address,address)": "0xdd62ed3e",
  "approve(address,uint256)": "0x095ea7b3",
  "nonces(address)": "0x7ecebe00",
  "name()": "0x06fdde03",
} as const;

type Word = string | bigint | number;
type Name = keyof typeof SELECTORS;

const PROTECT: Name =
  "protect((address[],address[],uint16,uint16,uint16,uint40),(address,uint256,uint256,uint8,bytes32,bytes32)[])";
const encode = (name: Name, words: readonly Word[]): string => SELECTORS[name] + words.map(word).join("");

/** Whose loan, in which pool. */
export interface Place {
  readonly owner: string;
  readonly pool: string;
  readonly deleverager: string;
}

const [HOUR, YEAR] = [3_600, 365 * 86_400];
/** Interest and top-ups add to a collateral. The terms alone say what may be taken. */
const UNLIMITED = 2n ** 256n - 1n;
/** A loan has to keep this multiple of the room between 1 and its highest trigger; an offer has 1.25 or more. */
const LEAST_ROOM = 1.1;

/** The words of an answer through the wallet's own endpoint; none where it does not answer. */
async function ask(wallet: Provider, to: string, name: Name, ...args: readonly Word[]): Promise<bigint[]> {
  const answer = await read(wallet, { to, data: encode(name, args) });
  return (answer?.slice(2).match(/[0-9a-f]{64}/gi) ?? []).map((one) => BigInt(`0x${one}`));
}

/** `IDeleverager.Terms` in words, as `termsOf` answers them behind its first. */
function wordsOfTerms(
  { collaterals, debts, lowTriggerBps, highTriggerBps, maxFeeBps }: Offer,
  expiry: number,
): Word[] {
  const held = [collaterals.length, ...collaterals.map(({ asset }) => asset)];
  const head = [6 * 32, (6 + held.length) * 32, lowTriggerBps, highTriggerBps, maxFeeBps, expiry];
  return [...head, ...held, debts.length, ...debts];
}

const protectionOf = (terms: readonly Word[], permits: readonly (readonly Word[])[]): string =>
  encode(PROTECT, [2 * 32, (2 + terms.length) * 32, ...terms, permits.length, ...permits.flat()]);

async function connectOwner({ owner }: Place, sending: Sending): Promise<void> {
  if ((await connect(sending, "loan")).toLowerCase() !== owner)
    throw new BallotError("Your wallet shows another account than this loan's. Nothing was sent.");
}

/** The node's figures are some seconds old, and a person may take minutes to sign. */
async function assertRoom(
  { owner, pool }: Place,
  { highTriggerBps }: Offer,
  wallet: Provider,
): Promise<void> {
  const [, , , , , health] = await ask(wallet, pool, "getUserAccountData(address)", owner);
  if (health === undefined)
    throw new BallotError("Your wallet could not read the loan's health, so this was not sent.");
  if (Number(health) / 1e18 - 1 < LEAST_ROOM * (highTriggerBps / 1e4 - 1))
    throw new BallotError(
      "The loan has lost health since it was read, and these terms could sell collateral at once. They were not sent: look again for new ones.",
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

const CANCELLED = 4001;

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
    if ((error as { readonly code?: number } | null)?.code === CANCELLED) throw error;
    return [];
  }
}

/** Sends a transaction, and waits until the chain shows what it is for. */
async function transact(
  from: string,
  to: string,
  data: string,
  sending: Sending,
  isDone: () => Promise<boolean>,
) {
  const end = await send({ from, to, data, value: "0x0" }, sending, async () =>
    (await isDone()) ? "done" : "open",
  );
  if (end !== "done") throw new BallotError("The chain refused it. The network fee is spent.");
}

/** The newest block that the wallet knows. */
export async function headOf(wallet: Provider): Promise<{ readonly block: number; readonly time: number }> {
  const head = await wallet.request({ method: "eth_getBlockByNumber", params: ["latest", false] });
  const { number, timestamp } = head as Readonly<Record<string, string>>;
  return { block: Number(number), time: Number(timestamp) };
}

/**
 * Sets the offer's terms for a year: in one transaction where the wallet signs permits, else with an approval for each
 * collateral. The terms go first, since an approval would wake earlier ones.
 */
export async function protect(place: Place, offer: Offer, sending: Sending): Promise<void> {
  const [{ owner, deleverager }, { wallet }] = [place, sending];
  await connectOwner(place, sending);
  await assertRoom(place, offer, wallet);
  const { time } = await headOf(wallet);
  const terms = wordsOfTerms(offer, time + YEAR);
  const isAllowed = async (aToken: string) =>
    (await ask(wallet, aToken, "allowance(address,address)", owner, deleverager))[0] === UNLIMITED;
  const allowed = await Promise.all(offer.collaterals.map(({ aToken }) => isAllowed(aToken)));
  const lacking = offer.collaterals.filter((_, i) => !allowed[i]);
  const signed = await signPermits(lacking, time + HOUR, place, sending);
  const tried = { from: owner, to: deleverager, data: protectionOf(terms, signed) };
  // A token that was renamed takes no permit under its present name.
  const permits = (await read(wallet, tried)) === null ? [] : signed;
  await assertRoom(place, offer, wallet);
  await transact(owner, deleverager, protectionOf(terms, permits), sending, async () => {
    const standing = await ask(wallet, deleverager, "termsOf(address)", owner);
    return standing.slice(1).map(word).join() === terms.map(word).join();
  });
  try {
    for (const { aToken } of permits.length > 0 ? [] : lacking) {
      await assertRoom(place, offer, wallet);
      const approval = encode("approve(address,uint256)", [deleverager, UNLIMITED]);
      await transact(owner, aToken, approval, sending, () => isAllowed(aToken));
    }
  } catch (error) {
    throw new BallotError(
      `The terms are set, but an allowance is missing, so they do not protect the loan. Of the approval: ${sentenceOf(error)}`,
    );
  }
}

export async function revoke(place: Place, sending: Sending): Promise<void> {
  const { owner, deleverager } = place;
  await connectOwner(place, sending);
  await transact(owner, deleverager, SELECTORS["revoke()"], sending, async () => {
    const [, , , , , , expiry] = await ask(sending.wallet, deleverager, "termsOf(address)", owner);
    return expiry === 0n;
  });
}
