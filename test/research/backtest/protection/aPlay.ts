import { readParameters } from "../../../../scripts/deploy/parameters.ts";
import { crisesByRule } from "../../../../research/backtest/crises.ts";
import { prepare } from "../../../../research/backtest/protection/play.ts";
import { readForecasters } from "../../../../scripts/evaluation/forecast/manifest.ts";
import { CRASH, aCrashHistory } from "../../../fixtures/crashHistory.ts";

export const HOUR = 3_600;

/** The made-up crash, scored by two members, a day after another crisis. */
export async function aPlay() {
  const history = aCrashHistory();
  const deps = { history, models: readForecasters().slice(0, 2), parameters: await readParameters("demo") };
  const crisis = crisesByRule(history, CRASH.start)[0]!;
  return { deps, play: await prepare(crisis, crisis.from - 24 * HOUR, deps, deps.parameters.deleverager) };
}
