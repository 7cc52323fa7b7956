import { code, table } from "../../scripts/report/markdown.ts";
import { DASH, changeWithin, num, percent } from "../../scripts/evaluation/cells.ts";
import { EvaluationError } from "../../scripts/evaluation/errors.ts";
import type { Sample } from "../../scripts/evaluation/sample.ts";
import {
  FALLS_BPS,
  correlateCorrections,
  describeBrier,
  measureBrier,
  openColumn,
} from "../../scripts/evaluation/compare.ts";
import type { Column } from "../../scripts/evaluation/compare.ts";
import { committeeOf, subjectsOf } from "../../scripts/evaluation/subjects.ts";
import type { Subject } from "../../scripts/evaluation/subjects.ts";
import type { Forecast } from "../../scripts/evaluation/forecast/forecast.ts";
import { improvement } from "../../scripts/evaluation/metrics/bootstrap.ts";

/**
 * A Markdown table of Brier scores: each candidate, the LSTM whose place it would take, and the committee with and without
 * the candidates. Throws EvaluationError.
 * @param others of the members and the baselines
 */
export function compareCandidates(
  sample: Sample,
  others: readonly Forecast[],
  candidates: readonly Forecast[],
): string {
  const members = others.filter(({ manifest }) => manifest.kind === "member");
  const replaced = candidates.map((candidate) => findReplaced(candidate, members));
  const lstms = committeeOf(members);
  const mixed = committeeOf([...members.filter((member) => !replaced.includes(member)), ...candidates]);

  const subjects = subjectsOf([...others, ...candidates]);
  const baselines = subjects.filter(({ kind }) => kind === "baseline");
  const columns = FALLS_BPS.map((fallBps) => openColumn(sample, baselines, [fallBps]));
  const correlations = correlateCorrections(sample, subjects);

  /** Without a rival, the best baseline of each column is the rival. */
  const describeGains = (subject: Subject, rival?: Subject): string[] =>
    columns.map(({ bestBaseline, measureLoss }) =>
      changeWithin(improvement(measureLoss(subject), measureLoss(rival ?? bestBaseline), sample.blocks)),
    );

  const modelRows = [...candidates, ...replaced].flatMap(({ id }) =>
    subjects
      .filter((subject) => subject.id === id)
      .map((subject) => [
        code(id),
        ...describeGains(subject),
        describeCorrelation(correlations, id, members),
      ]),
  );

  return table(
    ["gain over the best baseline", ...columns.map(nameColumn), "correlation with the LSTMs"],
    [
      ["best baseline", ...columns.map(({ bestBaseline }) => code(bestBaseline.id))],
      ["its Brier score", ...columns.map((column) => describeBaseline(column, sample))],
      ...modelRows,
      ["LSTM committee", ...describeGains(lstms)],
      ["mixed committee", ...describeGains(mixed)],
      ["mixed over LSTM committee", ...describeGains(mixed, lstms)],
    ],
  );
}

/** Training gives a candidate the dates of one member, and no two members withheld the same crises. */
function findReplaced(candidate: Forecast, members: readonly Forecast[]): Forecast {
  const listWithheld = ({ manifest }: Forecast): string => JSON.stringify(manifest.trained.withheld);
  const found = members.find((member) => listWithheld(member) === listWithheld(candidate));
  if (found !== undefined) return found;

  throw new EvaluationError(
    "FORECAST_MANIFEST_INVALID",
    `No member was trained on the dates of ${candidate.id}: run npm run train with --only candidates.`,
  );
}

const nameColumn = ({ fallsBps: [fallBps = NaN], episodes }: Column): string =>
  `fall of ${percent(fallBps / 10_000, 0)} (${episodes} episodes)`;

const describeBaseline = ({ bestBaseline, measureLoss }: Column, sample: Sample): string =>
  describeBrier(measureBrier(measureLoss(bestBaseline), sample));

/** The lowest and the highest correlation of a model's corrections with those of the other members. */
function describeCorrelation(
  { members: ids, matrix }: ReturnType<typeof correlateCorrections>,
  id: string,
  members: readonly Forecast[],
): string {
  const own = matrix[ids.indexOf(id)] ?? [];
  const values = members.filter((other) => other.id !== id).map((other) => own[ids.indexOf(other.id)] ?? NaN);

  return values.every(Number.isFinite)
    ? `${num(Math.min(...values), 2)} to ${num(Math.max(...values), 2)}`
    : DASH;
}
