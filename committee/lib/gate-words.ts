/** The fault of the `RiskCanceller` of release 0.7.0, as voters are told of it. */
export const OUTDATED_GATE =
  "The DAO's canceller is of release 0.7.0: a normal quorum can remove it, and that frees every proposal that missed its raised quorum and was not cancelled yet.";

/** The same for operators, with the way out. */
export const warnOfOutdatedGate = (canceller: string): string =>
  `${OUTDATED_GATE} To replace it, add "${canceller}" to the list "replaces" in the parameters, and run deploy.`;
