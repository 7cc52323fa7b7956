import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { plotOf, protectionOf } from "../../scripts/demo/crisis.ts";
import type { CrisisHour, CrisisResult } from "../../scripts/demo/crisis/result.ts";
import { redraw } from "../../scripts/demo/crisis/worth.ts";
import type { Line } from "../../scripts/demo/recording.ts";
import { readParameters } from "../../scripts/deploy/parameters.ts";
import type { Side } from "../../scripts/simulation/market.ts";
import { openingOf } from "../../scripts/simulation/paper-market.ts";
import { loadScenario } from "../../scripts/simulation/scenario.ts";

const RECORDING = new URL("../../docs/recordings/black-thursday.jsonl.gz", import.meta.url);

/** The recorded run of `npm start`, with all that decided it. */
export async function readRecordedRun() {
  const text = gunzipSync(readFileSync(RECORDING)).toString().trim();
  const lines = text.split("\n").map((line) => JSON.parse(line) as Line<CrisisHour, CrisisResult>);
  const plot = plotOf(loadScenario("black-thursday"));
  const parameters = await readParameters("demo");
  const [opening, protection] = [openingOf(parameters, plot.path), protectionOf(parameters)];
  const end = lines.at(-1);
  if (end?.kind !== "end") throw new Error("The recording has no end: run npm run results.");
  return {
    ...plot,
    opening,
    protection,
    hours: lines.filter((line) => line.kind === "hour"),
    result: end.result,
  };
}

/** What `npm start` would have shown with other borrowers, in USD. */
export async function measureDraws() {
  const run = await readRecordedRun();
  const draws = await redraw(run, run.economy.book.turnoverPerDay);
  const mean = (side: "guarded" | "control", of: (rounds: readonly Side[]) => number): number =>
    Math.round(draws.reduce((sum, draw) => sum + of(draw[side]), 0) / draws.length);
  const end = (rounds: readonly Side[]): number => rounds.at(-1)?.badDebtUsd ?? NaN;
  const worst = (rounds: readonly Side[]): number => Math.max(...rounds.map(({ badDebtUsd }) => badDebtUsd));
  const lent = (rounds: readonly Side[]): number => rounds.at(-1)?.newLoansUsd ?? NaN;
  return {
    draws: draws.length,
    badDebtUsdGuarded: mean("guarded", end),
    badDebtUsdAlone: mean("control", end),
    worstUsdGuarded: mean("guarded", worst),
    worstUsdAlone: mean("control", worst),
    newLoansUsdGuarded: mean("guarded", lent),
    newLoansUsdAlone: mean("control", lent),
    drawsWithHalfOrLess: draws.filter(({ guarded, control }) => end(guarded) <= end(control) / 2).length,
  };
}
