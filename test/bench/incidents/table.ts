import { table } from "../../../scripts/report/markdown.ts";
import type { Replayed } from "./replay.ts";

export interface Row extends Replayed {
  readonly title: string;
  readonly protocol: string;
  readonly reportedUsd: number;
}

const PROTOCOLS: Readonly<Record<string, string>> = {
  aave: "Aave",
  "compound-v2": "Compound v2",
  venus: "Venus",
  morpho: "Morpho",
};
/** A part that saved less is not named. */
const LEAST_PART = { share: 0.01, usd: 50_000 };

const millions = (usd: number): string => (usd / 1e6).toFixed(1);
const percent = (share: number): string => `${Math.floor(100 * share)} %`;
const sum = (rows: readonly Row[], usdOf: (row: Row) => number): number =>
  rows.reduce((all, row) => all + usdOf(row), 0);

/** Of the loss without Breakwater. */
const findSaved = ({ unprotectedUsd }: Pick<Row, "unprotectedUsd">, lostUsd: number): number =>
  unprotectedUsd === 0 ? 0 : Math.max(0, 1 - lostUsd / unprotectedUsd);

/** Each part is credited with what it saves beyond those before it. */
function nameParts({ unprotectedUsd, earlierUsd, withoutNodesUsd, nowUsd, freeze }: Row): string {
  const parts = [
    ["bounds and scores", unprotectedUsd - earlierUsd],
    ["caps", earlierUsd - withoutNodesUsd],
    [freeze ? `${freeze.rule} after ${freeze.second} s` : "later scores", withoutNodesUsd - nowUsd],
  ] as const;
  const named = parts.filter(([, usd]) => usd > Math.max(LEAST_PART.share * unprotectedUsd, LEAST_PART.usd));

  return named.map(([name, usd]) => `${name} ${millions(usd)}`).join(", ") || "nothing";
}

/** A replay's taker may get more or less than the real one, so the shares are also weighted by the reported losses. */
export function sumUp(rows: readonly Row[], lostUsdOf: (row: Row) => number) {
  const unprotectedUsd = sum(rows, (row) => row.unprotectedUsd);
  const savedOfReportedUsd = sum(rows, (row) => row.reportedUsd * findSaved(row, lostUsdOf(row)));

  return {
    ofReplayed: findSaved({ unprotectedUsd }, sum(rows, lostUsdOf)),
    ofReported: savedOfReportedUsd / sum(rows, (row) => row.reportedUsd),
    halved: rows.filter((row) => findSaved(row, lostUsdOf(row)) >= 0.5).length,
  };
}

export function drawTable(rows: readonly Row[]): string {
  if (rows.length === 0) return "";

  const amounts = ["reportedUsd", "unprotectedUsd", "earlierUsd", "nowUsd"] as const;
  const head = [
    "USD million",
    "replayed on",
    "reported",
    "without Breakwater",
    "bounds and alerts",
    "defaults",
  ];
  const lines = rows.map((row) => [
    row.title,
    PROTOCOLS[row.protocol] ?? row.protocol,
    ...amounts.map((key) => millions(row[key])),
    percent(findSaved(row, row.nowUsd)),
    nameParts(row),
  ]);

  const now = sumUp(rows, (row) => row.nowUsd);
  const total = [
    "all",
    "",
    ...amounts.map((key) => millions(sum(rows, (row) => row[key]))),
    percent(now.ofReplayed),
    "",
  ];
  const describe = (name: string, { ofReplayed, ofReported, halved }: typeof now): string =>
    `${name} save ${percent(ofReplayed)} of the replayed dollars, ${percent(ofReported)} of the reported ones, ` +
    `and at least half in ${halved} of ${rows.length} incidents.`;

  return [
    table([...head, "saved", "by"], [...lines, total]),
    "",
    describe("The defaults", now),
    describe(
      "Bounds and alerts",
      sumUp(rows, (row) => row.earlierUsd),
    ),
    "",
  ].join("\n");
}
