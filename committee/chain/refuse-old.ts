// With some contracts of earlier releases, nodes, keepers, `deploy` and `check` would fail only when a freeze or a
// cancellation is due. So they refuse those at their start, and say how to replace them.
import { id as hashOfText } from "ethers";
import { BreakwaterError } from "../lib/errors.ts";
import type { Hex } from "../lib/hex.ts";
import { isRefusedCanceller } from "../lib/fingerprint.ts";
import type { Rpc } from "./rpc.ts";

const hasFunction = (code: Hex, signature: string): boolean =>
  code.includes(hashOfText(signature).slice(2, 10));

const NEW_NAME = "Deploy anew under another name";
const GUIDE = 'CHANGELOG.md has the steps, under "From 0.8.0 or earlier".';
const IF_REPLACED = "If it has been replaced already, name its successor.";

/** Each is told by its code. Any other code passes, because a wrong address gets a better sentence elsewhere. */
const KINDS = {
  oracle: {
    isOld: (code: Hex): boolean =>
      hasFunction(code, "marketsDigest()") && !hasFunction(code, "forecastsOf(uint64)"),
    wayOut: `${NEW_NAME}, with the old name as "upgrades" in the parameters: deploy then writes one proposal that moves the pool's roles.`,
  },
  deleverager: {
    isOld: (code: Hex): boolean =>
      hasFunction(code, "borrowerCount()") && !hasFunction(code, "roleChangeCount()"),
    wayOut: `${NEW_NAME}, and have borrowers opt in again. ${IF_REPLACED}`,
  },
  canceller: {
    isOld: isRefusedCanceller,
    wayOut: `Have the DAO end that gate, and then deploy anew under another name. ${IF_REPLACED}`,
  },
} as const;

export type NamedContract = readonly [kind: keyof typeof KINDS, address: string | undefined];

export class OldContractError extends BreakwaterError<"CONTRACTS_TOO_OLD"> {}

export const refuseAsOld = (kind: keyof typeof KINDS, address: string): OldContractError =>
  new OldContractError(
    "CONTRACTS_TOO_OLD",
    `The ${kind} ${address} is older than release 0.9.0, and this release cannot work with it. ${KINDS[kind].wayOut} ${GUIDE}`,
  );

export async function refuseOldContracts(
  contracts: readonly NamedContract[],
  rpc: Pick<Rpc, "send">,
  signal: AbortSignal,
): Promise<void> {
  for (const [kind, address] of contracts) {
    if (address === undefined) continue;

    const code = (await rpc.send("eth_getCode", [address, "latest"], signal)) as Hex;
    if (KINDS[kind].isOld(code)) throw refuseAsOld(kind, address);
  }
}

/** The contracts of 0.9.0 that lack a function which nodes call. The key "replaces" gives each a successor. */
const OUTDATED = {
  guardian: (code: Hex): boolean =>
    hasFunction(code, "emergencyStateOf(bytes32)") && !hasFunction(code, "rungToward(bytes32,uint8)"),
  ledger: (code: Hex): boolean => hasFunction(code, "witnessedAt(bytes32)"),
} as const;

export type ReplaceableContract = readonly [kind: keyof typeof OUTDATED, address: string | undefined];

export async function listOutdated(
  contracts: readonly ReplaceableContract[],
  rpc: Pick<Rpc, "send">,
  signal: AbortSignal,
): Promise<readonly ReplaceableContract[]> {
  const outdated: ReplaceableContract[] = [];

  for (const [kind, address] of contracts) {
    if (address === undefined) continue;

    const code = (await rpc.send("eth_getCode", [address, "latest"], signal)) as Hex;
    if (OUTDATED[kind](code)) outdated.push([kind, address]);
  }

  return outdated;
}

/** Names all of them at once, so that the DAO needs to vote only once. */
export function refuseOutdated(outdated: readonly ReplaceableContract[]): void {
  if (outdated.length === 0) return;

  const names = outdated.map(([kind, address]) => `the ${kind} ${address}`).join(" and ");
  const addresses = outdated.map(([, address]) => `"${address}"`).join(", ");
  throw new OldContractError(
    "CONTRACTS_TOO_OLD",
    `This release cannot work with ${names} of release 0.9.0. Keep the nodes on 0.10.0, add ${addresses} to the list "replaces" in the parameters, and run deploy. CHANGELOG.md has the steps, under "Upgrade from 0.10.0".`,
  );
}
