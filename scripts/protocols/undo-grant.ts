// The usual ways in which a pool's owner undoes a call that has given an adapter a role.
import { ZeroAddress, ZeroHash, concat, dataLength, dataSlice, id as hashOfText, zeroPadValue } from "ethers";
import { Abi } from "../../committee/lib/calls.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { UndoGrant } from "./drills.ts";

const WORD_BYTES = 32;
const SELECTOR_BYTES = 4;

const SEAT = new Abi(["function holder() view returns (address)"]);

/** By the signature of the granting function. */
interface Table {
  /** A function that takes the same arguments, and does the opposite. */
  readonly opposites?: Readonly<Record<string, string>>;
  /** Of a role that has one holder, the getter of that holder. The role goes back to whoever has it on the real chain. */
  readonly seats?: Readonly<Record<string, string>>;
}

const toSelector = (signature: string): string => dataSlice(hashOfText(signature), 0, SELECTOR_BYTES);

export function undoByTable({ opposites = {}, seats = {} }: Table): UndoGrant {
  return async ({ to: target, data, by }, fork) => {
    const selector = dataSlice(data, 0, SELECTOR_BYTES);
    const find = (table: Readonly<Record<string, string>>): string | undefined =>
      Object.entries(table).find(([signature]) => toSelector(signature) === selector)?.[1];

    const opposite = find(opposites);
    if (opposite !== undefined)
      return [{ target, data: concat([toSelector(opposite), dataSlice(data, SELECTOR_BYTES)]) }];

    const getter = find(seats);
    if (getter === undefined) return null;

    // Some pools refuse an empty seat, so the owner takes it.
    const view = { ...SEAT.at(target).holder(), name: getter, data: lowerHex(toSelector(getter)) };
    const holder = await fork.viewOnSource(view);
    return [
      {
        target,
        data: concat([selector, zeroPadValue(holder === ZeroAddress ? (by ?? holder) : holder, WORD_BYTES)]),
      },
    ];
  };
}

/** OpenZeppelin's `grantRole`, and a switch such as `setRiskAdmin(adapter, true)`. */
export const undoCommonGrant: UndoGrant = async (grant, fork) => {
  const { to: target, data } = grant;
  const opposites = { "grantRole(bytes32,address)": "revokeRole(bytes32,address)" };

  const lastWord = dataLength(data) - WORD_BYTES;
  const endsWithTrue = lastWord > SELECTOR_BYTES && BigInt(dataSlice(data, lastWord)) === 1n;
  const switchedOff = endsWithTrue
    ? [{ target, data: concat([dataSlice(data, 0, lastWord), ZeroHash]) }]
    : null;

  return (await undoByTable({ opposites })(grant, fork)) ?? switchedOff;
};
