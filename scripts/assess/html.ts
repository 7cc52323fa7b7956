import { printable } from "../command-line/terminal.ts";
import { fallCharts, healthChart, lossChart } from "./charts.ts";
import type { Chart } from "./charts.ts";
import { depthsOf, sectionsOf, summaryOf } from "./sections.ts";
import type { Section } from "./sections.ts";
import type { Assessment } from "./types.ts";
import { chance, levelOf } from "./verdict.ts";
import type { Level } from "./verdict.ts";
import { share, usd } from "./words.ts";

const LEVELS: Readonly<Record<Level, string>> = {
  danger: "High risk",
  warning: "Raised risk",
  unknown: "Not fully judged",
  low: "Low score today",
};

export const STYLE = `
:root { color-scheme: light; font: 16px/1.5 system-ui, sans-serif; color: #1f2933; background: #fff; }
body { max-width: 62rem; margin: 0 auto; padding: 1rem; overflow-wrap: anywhere; }
h1 { font-size: 1.6rem; line-height: 1.25; margin: 1rem 0 .25rem; }
h2 { font-size: 1.2rem; margin: 2.25rem 0 .25rem; }
p, ul { margin: .5rem 0; }
ul { padding-left: 1.25rem; }
article + article { border-top: 3px solid #1f2933; margin-top: 3rem; }
.muted, dt, footer { color: #52606d; }
.verdict { margin: 1rem 0; padding: .75rem 1rem; border-left: 6px solid #52606d; background: #f1f3f5; font-size: 1.1rem; }
.verdict strong { display: block; }
.danger { border-color: #b42318; background: #fef1f0; }
.warning, .unknown, .flagged { border-color: #b45309; background: #fff7e6; }
.flagged { margin-top: 1.5rem; padding: .75rem 1rem; }
.flagged h2 { margin-top: 0; }
dl { display: grid; grid-template-columns: repeat(auto-fit, minmax(9rem, 1fr)); gap: .75rem; }
dl div { border: 1px solid #d5dbe1; padding: .5rem .75rem; }
dt { font-size: .85rem; }
dd { margin: 0; font-size: 1.3rem; font-weight: 600; }
.charts { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, 21rem), 1fr)); gap: 1.25rem 3rem; margin: 1rem 0; }
figure { max-width: 26rem; margin: 0; break-inside: avoid; }
summary { margin-top: 1.5rem; cursor: pointer; }
summary h2 { display: inline; }
.verdict small { display: block; margin-top: .5rem; font-size: .9rem; }
figcaption { font-weight: 600; margin-bottom: .5rem; }
svg { width: 100%; height: auto; font-family: inherit; }
table { width: 100%; margin: .75rem 0; border-collapse: collapse; font-size: .9rem; font-variant-numeric: tabular-nums; }
th, td { padding: .35rem .75rem .35rem 0; border-bottom: 1px solid #d5dbe1; text-align: left; vertical-align: top; overflow-wrap: break-word; }
thead th { color: #52606d; vertical-align: bottom; }
tbody th { font-weight: 500; overflow-wrap: anywhere; min-width: 6rem; }
footer { margin: 2.5rem 0 1rem; font-size: .85rem; }
@media (max-width: 44rem) {
  .wide thead { display: none; }
  .wide tr { display: grid; grid-template-columns: 1fr 1fr; gap: .25rem .75rem; padding: .5rem 0; border-bottom: 1px solid #d5dbe1; }
  .wide th, .wide td { padding: 0; border: 0; }
  .wide th { grid-column: 1 / -1; font-weight: 700; }
  .wide td::before { content: attr(data-title); display: block; color: #52606d; font-size: .75rem; }
  td { overflow-wrap: anywhere; }
}`;

/** More columns than a phone shows side by side. */
const NARROW_COLUMNS = 3;

/** Any text as the content of an element or an attribute. */
export const escaped = (text: string): string =>
  printable(text)
    .replaceAll(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`)
    .replaceAll(" %", "&nbsp;%");

export const element = (name: string, text: string, attributes = ""): string =>
  `<${name}${attributes}>${escaped(text)}</${name}>`;

export function tableOf({ head, rows }: NonNullable<Section["table"]>): string {
  const cellOf = (cell: string, i: number): string =>
    i === 0
      ? element("th", cell, ' scope="row"')
      : element("td", cell, ` data-title="${escaped(head[i] ?? "")}"`);
  return `<table${head.length > NARROW_COLUMNS ? ' class="wide"' : ""}>
<thead><tr>${head.map((title) => element("th", title, ' scope="col"')).join("")}</tr></thead>
<tbody>${rows.map((row) => `<tr>${row.map(cellOf).join("")}</tr>`).join("\n")}</tbody></table>`;
}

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
