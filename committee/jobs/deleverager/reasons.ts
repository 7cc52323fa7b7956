/** `IDeleverager.Reason`, in its order. */
export const REASONS = [
  "None",
  "NoTerms",
  "Expired",
  "NotCovered",
  "NotInLoan",
  "NoAllowance",
  "AssetStopped",
  "LtvZero",
  "GracePeriod",
  "Liquidatable",
  "Healthy",
  "Dust",
] as const;

export type Reason = (typeof REASONS)[number];
