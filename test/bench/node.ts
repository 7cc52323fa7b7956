import { measureGas } from "./report.ts";
import { measureModels } from "./models.ts";
import { measureRounds } from "./round.ts";
import { measureTripwires } from "./tripwires.ts";

const say = (sentence: string): void => {
  process.stderr.write(`${sentence}\n`);
};

const rounded = (value: number, digits = 3): number => Number(value.toFixed(digits));

/** What a report costs in gas, and what a round costs a node. */
export async function measureNode(): Promise<object> {
  say("Gas of a report, on the local chain.");
  const gas = await measureGas();
  say("Features and inference.");
  const models = await measureModels();
  say("Rounds: seven node processes, twelve markets.");
  const { roundMs, nodeRssMb, stagesMs } = await measureRounds();
  say("The tripwires' look at a large pool.");
  const tripwires = await measureTripwires();
  return {
    gas,
    tripwires,
    roundMs,
    nodeRssMb,
    inferenceMsPerMarket: rounded(models.inferenceMsPerMarket),
    featureUsPerMarketHour: rounded(models.featureUsPerMarketHour, 2),
    stagesMs,
    inferenceMsByModel: mapValues(models.inferenceMsByModel, (ms) => rounded(ms)),
    explainMsPerMarket: rounded(models.explainMsPerMarket),
    explainMsByModel: mapValues(models.explainMsByModel, (ms) => rounded(ms)),
  };
}

function mapValues<K extends string>(
  record: Readonly<Record<K, number>>,
  map: (value: number) => number,
): Record<K, number> {
  const entries = Object.entries<number>(record).map(([key, value]) => [key, map(value)]);
  return Object.fromEntries(entries) as Record<K, number>;
}
