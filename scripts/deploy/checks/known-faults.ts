// The faults of released contracts, which `check` names. CHANGELOG.md says what to do until a contract is replaced.
import type { PlannedContract } from "../../planning/plan.ts";
import { adviseReplacing } from "../schemas/replaces.ts";

export interface KnownFault {
  readonly address: string;
  readonly sentence: string;
}

/** Each fault with the contracts that have it, up to the release that had it last. */
const FAULTS: readonly (readonly [contracts: RegExp, lastRelease: string, fault: string])[] = [
  [/Morpho.*LossFeed$/, "0.9.0", "counts a gift in a market that a MetaMorpho vault has left as a loss"],
];

const isLater = (release: string, other: string): boolean =>
  release.localeCompare(other, "en", { numeric: true }) > 0;

/** Undefined if the contract has changed since its release for another reason than a fault. */
export function findKnownFault(
  { id, address, artifact }: PlannedContract,
  release: string,
): KnownFault | undefined {
  const faults = FAULTS.filter(
    ([contracts, last]) => contracts.test(artifact.contractName) && !isLater(release, last),
  );
  if (faults.length === 0) return undefined;

  return {
    address,
    sentence: `${id} at ${address}, of release ${release}, ${faults.map(([, , fault]) => fault).join(", and ")}.`,
  };
}

/** A line for each faulty contract, and one with the way to replace them. */
export function describeFaults(faults: readonly KnownFault[], file: string): readonly string[] {
  if (faults.length === 0) return [];

  const addresses = faults.map(({ address }) => address);
  return [
    ...faults.map(({ sentence }) => `FAULT ${sentence}`),
    `      To replace what is faulty, ${adviseReplacing(...addresses)} in ${file}, and run:`,
    `      npx breakwater deploy --parameters ${file} --rpc URL --key URI --send`,
  ];
}
