// Deprecated: the manual of an earlier release names this file. Use scores/pool/forecast.ts.
export { chanceOfLoss, forecastLosses } from "../scores/pool/forecast.ts";
