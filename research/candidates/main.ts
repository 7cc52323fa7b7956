import { dateOf } from "../../scripts/evaluation/cells.ts";
import { JUDGED_EVERY_HOURS } from "../../scripts/evaluation/compare.ts";
import { ResearchError } from "../errors.ts";
import { sampleOf } from "../../scripts/evaluation/sample.ts";
import { forecast } from "../../scripts/evaluation/forecast/forecast.ts";
import { openHistory } from "../../scripts/evaluation/forecast/history.ts";
import { CANDIDATES_FOLDER, readForecasters } from "../../scripts/evaluation/forecast/manifest.ts";
import { usableRows } from "../../scripts/evaluation/forecast/rows.ts";
import { compareCandidates } from "./compare.ts";

interface Options {
  readonly data: string;
  /** Unix seconds; `to` is not part of the range. */
  readonly from: number;
  readonly to: number;
}

export async function main({ data, from, to }: Options): Promise<void> {
  const history = openHistory(data);
  const others = readForecasters();
  const models = [...others, ...readForecasters(CANDIDATES_FOLDER, null)];
  const manifests = models.map(({ manifest }) => manifest);

  const rows = usableRows(history, manifests, { from, to, every: JUDGED_EVERY_HOURS });
  if (rows.length === 0)
    throw new ResearchError(
      "EVALUATE_NO_ROWS",
      `${data} has no hour from ${dateOf(from)} to ${dateOf(to)} with 41 days of prices before it and one after it: change --from and --to.`,
    );

  const sample = sampleOf(history, rows);
  const forecasts = await forecast(history, rows, models);
  const table = compareCandidates(sample, forecasts.slice(0, others.length), forecasts.slice(others.length));

  const moments = sample.moments.toSorted();
  const [first = from, last = to] = [moments[0], moments.at(-1)];
  const isInSample = manifests.some(({ trained }) => Date.parse(trained.range.to) / 1_000 > first);
  const notes = [
    `The table covers ${new Set(rows.asset).size} assets at every third hour from ${dateOf(first)} to ${dateOf(last)}.`,
    "A lower Brier score is better, and so is a positive gain. Brackets give 90 % bounds, where there are enough weeks.",
    ...(isInSample ? ["The models were trained on some of these dates, so the table flatters them."] : []),
    ...history.notices,
  ];

  process.stdout.write(`${table}\n\n${notes.join("\n")}\n`);
}
