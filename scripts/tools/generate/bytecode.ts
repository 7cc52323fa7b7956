import { readArtifact, withoutMetadata } from "../../planning/artifacts.ts";
import { generateFingerprints } from "./fingerprints.ts";

/** The hash in a contract's metadata depends on which other files were compiled with it, so it is set to zero. */
export const clearSourceHash = (code: string): string =>
  code.replace(/(?<=a264697066735822)[\da-f]{68}(?=64736f6c63)/g, "0".repeat(68));

/**
 * The text of committee/lib/bytecode.ts, as the contract is compiled now. What a payload under simulation could see of the code
 * must be the same for all members, whichever comments their sources have.
 */
export const generateBytecode =
  (): string => `// Generated whenever a changed contract is compiled: do not edit it.

/** Put over a timelock's address for one call; never deployed. */
export const PAYLOAD_SIMULATOR_CODE =
  "${withoutMetadata(readArtifact("PayloadSimulator").deployedBytecode)}";

/** Put at an unused address for one call, in which it takes a governor through a proposal; never deployed. */
export const GOVERNOR_REHEARSAL_CODE =
  "${withoutMetadata(readArtifact("GovernorRehearsal").deployedBytecode)}";

/** Put at Multicall3's address for one call, on a chain that lacks it. */
export const MULTICALL_CODE =
  "${withoutMetadata(readArtifact("Multicall3").deployedBytecode)}";

/** What a keeper creates its executor with, before the constructor's arguments. */
export const EXECUTOR_CREATION_CODE =
  "${clearSourceHash(readArtifact("KeeperExecutor").bytecode)}";

/** What \`propose\` creates a TermsCondition with. */
export const CONDITION_CREATION_CODE =
  "${clearSourceHash(readArtifact("TermsCondition").bytecode)}";

/** What \`propose\` creates AcceptedGaps with. Nodes find that contract by the hash of this code, so a change moves it. */
export const ACCEPTED_GAPS_CREATION_CODE =
  "${clearSourceHash(readArtifact("AcceptedGaps").bytecode)}";

/** By these a review recognises Breakwater's contracts; fingerprint.ts explains them. */
// prettier-ignore
export const FINGERPRINTS = [
${generateFingerprints()}
];
`;
