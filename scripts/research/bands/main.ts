import { readFileSync, writeFileSync } from "node:fs";
import { format, resolveConfig } from "prettier";
import { ENOUGH_DAYS, gradedPolicy, scoreReachedIn } from "../../assess/draft/bands.ts";
import type { ScoreHistory } from "../../assess/draft/bands.ts";
import { table } from "../../command-line/report.ts";
import { committeeScores } from "../backtest/forecasters/models.ts";
import { HISTORY_SYMBOL } from "../backtest/window.ts";
import { percent } from "../cells.ts";
import { ResearchError } from "../errors.ts";
import { openHistory } from "../forecast/history.ts";
import { readForecasters } from "../forecast/manifest.ts";
import { pathOf, readExamples } from "./examples.ts";
import type { Example } from "./examples.ts";
import { RULE_FROM, RULE_UNTIL, scoredHours, spanOf } from "./years.ts";

type Renewed = Example & { readonly scores: ScoreHistory };

/** Shares of hours whose score is printed. */
const SHARES = [0.5, 0.2, 0.01, 0.005, 0.001];

/** Writes nothing unless every market has enough scores. */
export async function main({ data }: { readonly data: string }): Promise<void> {
  const history = openHistory(data, Object.values(HISTORY_SYMBOL));
  const scoresOf = await committeeScores(history, spanOf(history, RULE_FROM, RULE_UNTIL), readForecasters());
  const renewed = readExamples().map((one): Renewed => {
    const scores = scoredHours(scoresOf(one.asset, one.fallBps));
    if (scores.days >= ENOUGH_DAYS)
      return { ...one, scores, policy: gradedPolicy(one.policy, scores, one.ratios) };
    const message = `${data} gives ${Math.floor(scores.days)} days of scores of ${HISTORY_SYMBOL[one.asset]} from 2022-07 to 2024-06, and the examples need ${ENOUGH_DAYS}: name a folder with those years.`;
    throw new ResearchError("BACKTEST_NO_PRICES", message);
  });
  for (const [name, own] of Map.groupBy(renewed, (one) => one.name)) await writeSteward(pathOf(name), own);
  console.log([reportOf(renewed), ...history.notices].join("\n"));
}

async function writeSteward(path: string, renewed: readonly Renewed[]): Promise<void> {
  const json = JSON.parse(readFileSync(path, "utf8")) as { steward: Record<string, object> };
  for (const {
    symbol,
    policy: { ltv, eModes, bands },
  } of renewed)
    json.steward[symbol] = { ...json.steward[symbol], ltv, eModes, bands };
  // A band on one line, so that they read as a table.
  const text = JSON.stringify(json, null, 2).replaceAll(/\{\s+("enterBps"[^{}]+"ltvBps")/g, "{ $1");
  writeFileSync(path, await format(text, { ...(await resolveConfig(path)), filepath: path }));
}

function reportOf(renewed: readonly Renewed[]): string {
  const rows = renewed.map(({ name, symbol, fallBps, ratios, policy, scores }) => [
    `${name} ${symbol}`,
    ...[fallBps, ratios.ltvBps, ratios.ltvBps - policy.ltv.driftBps].map((bps) => percent(bps / 10_000, 2)),
    ...SHARES.map((share) => String(scoreReachedIn(scores, share))),
  ]);
  return [
    table(["example", "fall", "LTV", "in the last band", ...SHARES.map((share) => percent(share))], rows),
    "The last columns give the score, in bps and without spread, that such a share of the hours from 2022-07 to 2024-06 reached.",
  ].join("\n\n");
}
