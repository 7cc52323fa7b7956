// Deprecated: the manual of an earlier release names this file. Use scoring/scores/pool/forecast.ts.
export { chanceOfLoss, forecastLosses } from "../scoring/scores/pool/forecast.ts";
