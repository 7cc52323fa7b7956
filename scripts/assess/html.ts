import { STYLE, element, escaped, tableOf } from "../report/html.ts";
import { fallCharts, healthChart, lossChart } from "./charts.ts";
import type { Chart } from "./charts.ts";
import { depthsOf, sectionsOf, summaryOf } from "./sections.ts";
import type { Section } from "./sections.ts";
import type { Assessment } from "./types.ts";
import { chance, levelOf } from "./verdict.ts";
import type { Level } from "./verdict.ts";
import { share, usd } from "../report/words.ts";

const LEVELS: Readonly<Record<Level, string>> = {
  danger: "High risk",
  warning: "Raised risk",
  unknown: "Not fully judged",
  low: "Low score today",
};

const figureOf = ({ title, svg }: Chart): string => `<figure>${element("figcaption", title)}${svg}</figure>`;

/** Sections for reference, which open on request. */
const FOLDED: readonly Section["id"][] = ["loans", "caps", "assets"];

const depthsIn = (assessments: readonly Assessment[]): string =>
  depthsOf(assessments)
    .map((text) => element("small", text))
    .join("");

function sectionOf({ id, title, lead, points = [], table }: Section, assessment: Assessment): string {
  const losses = assessment.scoreBps === null ? [] : [lossChart(assessment)];
  const charts =
    id === "score" ? [...losses, healthChart(assessment)] : id === "falls" ? fallCharts(assessment) : [];
  const rows = table === undefined || table.rows.length === 0 ? "" : tableOf(table);
  const isFlagged = id === "flags" && points.length > 0;
  const head = element("h2", title);
  return [
    FOLDED.includes(id)
      ? `<details><summary>${head}</summary>`
      : `<section${isFlagged ? ' class="flagged"' : ""}>${head}`,
    lead === undefined ? "" : element("p", lead),
    points.length === 0 ? "" : `<ul>${points.map((point) => element("li", point)).join("\n")}</ul>`,
    charts.length === 0 ? "" : `<div class="charts">${charts.map(figureOf).join("")}</div>`,
    id === "falls" && rows !== ""
      ? `<details><summary>Every fall as a table</summary>${rows}</details>`
      : rows,
    FOLDED.includes(id) ? "</details>" : "</section>",
  ].join("\n");
}

function articleOf(assessment: Assessment): string {
  const { pool, verdict, scoreBps, judgedShare, liquidatedUsd, badDebtUsd, depth, shocks, sources } =
    assessment;
  const level = levelOf(assessment);
  const market = depth === "given" ? "" : `, ${depth} market`;
  const figures = [
    [`Score${market}`, chance(scoreBps)],
    ["Debt that was judged", share(judgedShare)],
    [`Expected liquidations${market}`, scoreBps === null ? "not judged" : usd(liquidatedUsd.expected)],
    [`Expected new bad debt${market}`, scoreBps === null ? "not judged" : usd(badDebtUsd.expected)],
  ] as const;
  return `<article>${element("h1", `What ${pool} stands to lose`)}
${element("p", [summaryOf(assessment), ...sources].join(" "), ' class="muted"')}
<p class="verdict ${level}">${element("strong", `${LEVELS[level]}${shocks.length > 0 ? ", after a supposed shock" : ""}`)} ${escaped(verdict)}${depthsIn([assessment])}</p>
<dl>${figures.map(([title, value]) => `<div>${element("dt", title)}${element("dd", value)}</div>`).join("")}</dl>
${sectionsOf(assessment)
  .map((section) => sectionOf(section, assessment))
  .join("\n")}</article>`;
}

/** One page that needs no other file, runs no script and asks no host. */
export function asHtml(assessments: readonly Assessment[]): string {
  const overview = `<h1>${assessments.length} pools</h1>${assessments.map((one) => element("p", one.verdict, ` class="verdict ${levelOf(one)}"`)).join("\n")}${depthsIn(assessments)}`;
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
${element("title", `Breakwater: ${assessments.map(({ pool }) => pool).join(", ")}`)}
<style>${STYLE}</style></head>
<body><main>${assessments.length > 1 ? `<article>${overview}</article>` : ""}${assessments.map(articleOf).join("\n")}</main>
<footer>Written by <code>breakwater assess</code>. The score covers the next day only: it confirms a crash and gives little warning
of one. It knows nothing of exploits or of an oracle that fails. Breakwater is not audited.</footer></body></html>
`;
}
