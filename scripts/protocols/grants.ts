// The call that undoes each call with which a pool's owner gives an adapter a role.
import { AbiCoder, concat, dataLength, dataSlice, id as hashOfText, ZeroHash, zeroPadValue } from "ethers";
import { Abi } from "../../committee/lib/calls.ts";
import type { Transaction } from "../fork/chain.ts";
import type { Grant } from "../fork/deployment.ts";
import type { System } from "../fork/system.ts";

const WORD_BYTES = 32;
const SELECTOR_BYTES = 4;

/** A function that takes the same arguments, and does the opposite. */
const OPPOSITES = {
  "addRiskAdmin(address)": "removeRiskAdmin(address)",
  "addEmergencyAdmin(address)": "removeEmergencyAdmin(address)",
  "giveCallPermission(address,string,address)": "revokeCallPermission(address,string,address)",
  "grantRole(bytes32,address)": "revokeRole(bytes32,address)",
  // It brings into force what the call before it has staged.
  "deployAndUpgradeTo(address,address)": "deployAndUpgradeTo(address,address)",
};

/** A role that has one holder, with the getter of that holder. */
const SEATS = {
  "_setPauseGuardian(address)": "pauseGuardian()",
  "_setBorrowCapGuardian(address)": "borrowCapGuardian()",
  "_setSupplyCapGuardian(address)": "supplyCapGuardian()",
  "setMarketAdminPermissionChecker(address)": "marketAdminPermissionChecker()",
  "setCurator(address)": "curator()",
};

const COMET = new Abi([
  "function pauseGuardian() view returns (address)",
  "function setPauseGuardian(address comet, address guardian)",
]);

const toSelector = (signature: string): string => dataSlice(hashOfText(signature), 0, SELECTOR_BYTES);

/** Null for a call that is not understood. A seat goes back to whoever holds it on the real chain. */
export async function listRevocations(
  { fork }: System,
  { to: target, data, by }: Grant,
): Promise<readonly Transaction[] | null> {
  const selector = dataSlice(data, 0, SELECTOR_BYTES);
  const find = (table: Readonly<Record<string, string>>): string | undefined =>
    Object.entries(table).find(([signature]) => toSelector(signature) === selector)?.[1];

  const opposite = find(OPPOSITES);
  if (opposite !== undefined)
    return [{ target, data: concat([toSelector(opposite), dataSlice(data, SELECTOR_BYTES)]) }];

  const getter = find(SEATS);
  if (getter !== undefined) {
    const holder = (await fork.source.request("eth_call", [
      { to: target, data: toSelector(getter) },
      "latest",
    ])) as string;

    // Some pools refuse an empty seat, so the owner takes it.
    return [
      {
        target,
        data: concat([selector, holder === ZeroHash ? zeroPadValue(by ?? "0x", WORD_BYTES) : holder]),
      },
    ];
  }

  if (selector === toSelector("setPauseGuardian(address,address)")) {
    const comet = String(AbiCoder.defaultAbiCoder().decode(["address"], dataSlice(data, SELECTOR_BYTES))[0]);
    return [
      COMET.at(target).setPauseGuardian(comet, await fork.viewOnSource(COMET.at(comet).pauseGuardian())),
    ];
  }

  // Such as `setRiskAdmin(adapter, true)`.
  const lastWord = dataLength(data) - WORD_BYTES;
  const endsWithTrue = lastWord > SELECTOR_BYTES && BigInt(dataSlice(data, lastWord)) === 1n;
  return endsWithTrue ? [{ target, data: concat([dataSlice(data, 0, lastWord), ZeroHash]) }] : null;
}
