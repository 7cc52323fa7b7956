// The storage that gives a simulation what the chain lacks today: tokens, or the end of a reward period.
import { ZeroHash, concat, id as hashOfText, keccak256, toBeHex, zeroPadValue } from "ethers";
import { distributorAbi } from "../../../../../committee/proposing/funds.ts";
import type { View } from "../../../../../committee/lib/calls.ts";
import { tokenAbi } from "../../../../../committee/lib/token.ts";
import type { Plan } from "../../../../planning/plan.ts";
import type { Storage, Trial } from "./run.ts";

/** Upgradeable contracts leave gaps of 50 slots behind each parent. */
const FIRST_SLOTS = Array.from({ length: 512 }, (_, slot) => toBeHex(slot, 32));

/** Where OpenZeppelin 5's upgradeable ERC-20 keeps its balances (ERC-7201). */
const NAMESPACE = `${keccak256(toBeHex(BigInt(hashOfText("openzeppelin.storage.ERC20")) - 1n, 32)).slice(0, -2)}00`;

/** What Solady's ERC-20 hashes behind a holder's address. */
const SOLADY_SEED = "0x000000000000000087a211a2";

/** Makes no call, and only reads. */
const READER = `0x${hashOfText("breakwater.trial.reader").slice(-40)}`;

async function readUnder(trial: Trial, view: View<bigint>, storage: Storage): Promise<bigint | null> {
  return (await trial.run(READER, [], storage)).read(view);
}

/** The slot that changes the view's answer when `word` is written there, by halving. Undefined if none does. */
async function findSlot(
  trial: Trial,
  view: View<bigint>,
  slots: readonly string[],
  word: string,
): Promise<string | undefined> {
  const present = await readUnder(trial, view, {});

  const isAmong = async (some: readonly string[]): Promise<boolean> => {
    const storage = { [view.target]: Object.fromEntries(some.map((slot) => [slot, word])) };

    return (await readUnder(trial, view, storage)) !== present;
  };

  // Most contracts use one of their first slots, so the parts grow until one has it.
  for (let start = 0, size = 16; start < slots.length; start += size, size *= 2) {
    let left = slots.slice(start, start + size);
    if (!(await isAmong(left))) continue;

    while (left.length > 1) {
      const half = left.slice(0, left.length >> 1);
      left = (await isAmong(half)) ? half : left.slice(half.length);
    }
    return left[0];
  }
  return undefined;
}

/** Solidity hashes a mapping's key before its slot, and Vyper behind it. */
function listBalanceSlots(holder: string): string[] {
  const key = zeroPadValue(holder, 32);
  const ofRoots = [NAMESPACE, ...FIRST_SLOTS].flatMap((root) => [concat([key, root]), concat([root, key])]);

  return [concat([holder, SOLADY_SEED]), ...ofRoots].map((preimage) => keccak256(preimage));
}

/** Gives the holder at least `amount`. Empty for a token that keeps its balances in an unknown place. */
export async function provideTokens(
  trial: Trial,
  token: string,
  holder: string,
  amount: bigint,
): Promise<Storage> {
  // A rebasing token stores shares, which may be worth less than a token each.
  const word = toBeHex(16n * amount, 32);
  const slot = await findSlot(trial, tokenAbi.at(token).balanceOf(holder), listBalanceSlots(holder), word);

  return slot === undefined ? {} : { [token]: { [slot]: word } };
}

/** Lets a staking contract's running period end now. Empty if its end is kept in an unknown place. */
export async function endPeriod(
  trial: Trial,
  { provider }: Plan,
  distributor: string,
  endsAt: bigint,
): Promise<Storage> {
  const slot = await findSlot(trial, distributorAbi.at(distributor).periodFinish(), FIRST_SLOTS, ZeroHash);
  if (slot === undefined) return {};

  // The slot may hold other values too.
  const word = await provider.getStorage(distributor, slot);
  return { [distributor]: { [slot]: word.replace(endsAt.toString(16), trial.now.toString(16)) } };
}
