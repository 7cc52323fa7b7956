import { createHash } from "node:crypto";
import { featureIndex, FEATURES } from "../../../committee/scoring/features/schema.ts";

/** One input of a monitor: what it is, its unit, and the bounds that the engine clips to. */
export interface MonitorFeature {
  readonly name: string;
  readonly unit: "flag" | "percent" | "log ratio" | "log" | "share" | "sigma";
  readonly min: number;
  readonly max: number;
  readonly meaning: string;
}

/** Column 0 of every monitor's row: 1 says that the hour has no usable inputs, and all other columns are 0. */
export const MISSING: MonitorFeature = {
  name: "missing",
  unit: "flag",
  min: 0,
  max: 1,
  meaning: "1: no usable inputs this hour, others are 0",
};

/** sha256 of names, units and bounds, 0x-prefixed: a monitor trained on other inputs is refused; wording may change. */
export function schemaHash(features: readonly MonitorFeature[]): string {
  const contract = features.map(({ name, unit, min, max }) => [name, unit, min, max]);
  return "0x" + createHash("sha256").update(JSON.stringify(contract)).digest("hex");
}

/** Writes one row in the order of the list, clipped to its bounds; null, or any NaN, becomes the missing row. */
export function writeMonitorRow(
  features: readonly MonitorFeature[],
  values: Readonly<Record<string, number>> | null,
  row: Float32Array,
): void {
  row.fill(0);
  if (values === null || Object.values(values).some(Number.isNaN)) {
    row[0] = 1;
    return;
  }
  for (let i = 1; i < features.length; i++) {
    const feature = features[i];
    const value = feature === undefined ? undefined : values[feature.name];
    if (feature === undefined || value === undefined) {
      throw new RangeError(`The engine gives no value for "${feature?.name ?? i}", which its schema lists.`);
    }
    row[i] = Math.min(Math.max(value, feature.min), feature.max);
  }
}

/** Columns of the collateral models' own row that lending and liquidity monitors read, of ether. */
const COLUMNS = [
  "return1",
  "return6",
  "return24",
  "volRatio6",
  "volRatio24",
  "volRatio168",
  "logVol720",
  "drawdown24",
  "drawdown168",
] as const;

const nameOf = (column: string): string => `ether${column.charAt(0).toUpperCase()}${column.slice(1)}`;

/** What the market does: ether's row of the price engine, by name. */
export const MARKET_INPUTS: readonly MonitorFeature[] = COLUMNS.map((column) => {
  const feature = FEATURES[featureIndex(column)];
  const unit = feature?.unit === "sigma" ? "sigma" : "log";
  return {
    name: nameOf(column),
    unit,
    min: feature?.min ?? 0,
    max: feature?.max ?? 0,
    meaning: `ether's ${column}: ${feature?.meaning ?? ""}`,
  };
});

/** Ether's newest row as named values, or null when it is missing. @param row one row of the price engine */
export function marketValues(row: ArrayLike<number>): Readonly<Record<string, number>> | null {
  if (row[featureIndex("missing")] === 1) return null;
  return Object.fromEntries(COLUMNS.map((column) => [nameOf(column), row[featureIndex(column)] ?? NaN]));
}

const input =
  (unit: MonitorFeature["unit"]) =>
  (name: string, meaning: string, min: number, max: number): MonitorFeature => ({
    name,
    unit,
    min,
    max,
    meaning,
  });

const [log, ratio, share] = [input("log"), input("log ratio"), input("share")];
const [percent, sigma] = [input("percent"), input("sigma")];

/**
 * The inputs of the peg monitor. `depth` is how far the price stands below its reference, in bps, less what all other
 * assets of the same feed share (`commonModeBps`). Prices alone enter: any AggregatorV3 feed with a reference has them.
 */
export const PEG_FEATURES: readonly MonitorFeature[] = [
  MISSING,
  log("depth", "ln(1 + depth / 10 bps), 0 above par", 0, 8),
  log("premium", "ln(1 + bps above par / 10)", 0, 8),
  percent("deviation", "deviation from par, less the common mode; positive above", -20, 20),
  percent("commonMode", "what the feed's other assets lie below par together", -20, 20),
  percent("change1", "change of the deviation in 1 h", -20, 20),
  percent("change6", "change of the deviation in 6 h", -20, 20),
  percent("change24", "change of the deviation in 24 h", -20, 20),
  log("logVol24", "ln(root mean squared hourly change of 24 h, bps)", -1, 8),
  log("logVol168", "the same of 168 h", -1, 8),
  sigma("surprise", "size of the last hour's change over that of 168 h", 0, 20),
  log("worst24", "ln(1 + deepest depth of 24 h / 10 bps)", 0, 8),
  log("worst168", "ln(1 + deepest depth of 168 h / 10 bps)", 0, 8),
  share("run20", "ln(1 + hours in a row beyond 20 bps) over ln(169)", 0, 1),
  share("run50", "the same beyond 50 bps", 0, 1),
  share("run100", "the same beyond 100 bps", 0, 1),
];

/** The inputs of the liquidity monitor: one pool's own state, which a node reads from the pool, and ether's. */
export const POOL_FEATURES: readonly MonitorFeature[] = [
  MISSING,
  log("size", "ln(1 + millions of USD in the pool)", 0, 10),
  ratio("change1", "ln(TVL over that of 1 h before)", -3, 3),
  ratio("change6", "ln(TVL over that of 6 h before)", -3, 3),
  ratio("change24", "ln(TVL over that of 24 h before)", -3, 3),
  ratio("change168", "ln(TVL over that of 168 h before)", -3, 3),
  ratio("drawdown168", "ln(TVL over the highest of 168 h)", -3, 0),
  log("logVol24", "ln(root mean squared hourly log change of 24 h), at least ln 1e-4", -9.3, 0),
  log("logVol168", "the same of 168 h", -9.3, 0),
  log("largestOut168", "largest hourly outflow of 168 h, as a log change", 0, 3),
  log("offPar", "ln(1 + |pool price - 1| / 1 bps)", 0, 8),
  ...MARKET_INPUTS,
];

/** The inputs of the lending monitors: one reserve's own state, which a node reads from the pool, and ether's. */
export const RESERVE_FEATURES: readonly MonitorFeature[] = [
  MISSING,
  share("utilisation", "borrowed over supplied", 0, 1),
  log("tightness", "-ln(1 - utilisation), at most 5", 0, 5),
  share("utilisationChange1", "change in 1 h", -1, 1),
  share("utilisationChange6", "change in 6 h", -1, 1),
  share("utilisationChange24", "change in 24 h", -1, 1),
  log("tightest24", "highest tightness of 24 h", 0, 5),
  log("tightest168", "highest tightness of 168 h", 0, 5),
  log("borrowRate", "ln(1 + variable borrow rate in percent a year)", 0, 6),
  log("borrowRateChange24", "its change in 24 h", -6, 6),
  log("liquidated1", "ln(1 + thousands of USD seized in the hour)", 0, 15),
  log("liquidated24", "the same of 24 h", 0, 15),
  log("liquidated168", "the same of 168 h", 0, 15),
  log("worstHour168", "ln(1 + thousands of USD seized in the worst hour of 168)", 0, 15),
  log("supplied", "ln(1 + millions of USD supplied)", 0, 15),
  ratio("suppliedChange24", "ln(supplied over that of 24 h before)", -2, 2),
  ...MARKET_INPUTS,
];

export const PEG_SCHEMA_HASH: string = schemaHash(PEG_FEATURES);
export const POOL_SCHEMA_HASH: string = schemaHash(POOL_FEATURES);
export const RESERVE_SCHEMA_HASH: string = schemaHash(RESERVE_FEATURES);
