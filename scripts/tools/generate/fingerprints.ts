import { hashWithout } from "../../../committee/lib/fingerprint.ts";
import type { Fingerprint } from "../../../committee/lib/fingerprint.ts";
import { readArtifact, withoutMetadata } from "../../planning/artifacts.ts";
import type { Artifact } from "../../planning/artifacts.ts";

/** The contracts that Breakwater's own proposals name. */
export const RECOGNISED = [
  "RiskCanceller",
  "SeatCanceller",
  "GuardianSeat",
  "ProposalOracle",
  "Committee",
  "ModelRegistry",
  "AaveV3CollateralAdapter",
  "VenusCollateralAdapter",
  "AaveIncentiveGate",
  "StakingRewardsGate",
  "ScoreCondition",
  "TermsCondition",
  "AcceptedGaps",
];

export function takeFingerprint({
  contractName,
  deployedBytecode,
  immutableReferences,
}: Artifact): Fingerprint {
  const code = Buffer.from(withoutMetadata(deployedBytecode).slice(2), "hex");
  // The compiler's ids of the immutables depend on which other files it was given, so they are sorted by their places.
  const immutables = Object.values(immutableReferences)
    .map((places) => places.map(({ start }) => start).sort((a, b) => a - b))
    .sort(([a = 0], [b = 0]) => a - b);

  return { name: contractName, bytes: code.length, hash: hashWithout(code, immutables), immutables };
}

/** A line for each contract, as it is compiled now. */
export const generateFingerprints = (): string =>
  RECOGNISED.map((name) => `  ${JSON.stringify(takeFingerprint(readArtifact(name)))},`).join("\n");
