// The report as one page that needs no other file, runs no script and asks no host.
import { STYLE, element, escaped, tableOf } from "../report/html.ts";
import { FAINT, line, svg, text } from "../report/svg.ts";
import { NO_READER, RUNG_WORDS } from "./stage.ts";
import type { Course, DrillReport, Outcome, Report } from "./types.ts";
import { LIMITS, describeSubject, listPrefaces } from "./verdict.ts";

const CLASSES: Readonly<Record<Outcome, string>> = {
  passed: "passed",
  failed: "danger",
  "not run": "unknown",
};

/** Only a pass that leaves nothing unprotected or unknown is green. */
const chooseClass = (outcome: Outcome, caveats: readonly string[] = []): string =>
  outcome === "passed" && caveats.length > 0 ? "warned" : CLASSES[outcome];

const OWN_STYLE = `
.warned { border-color: #b45309; background: #fff7e6; }
.passed { border-color: #15803d; background: #effaf2; }
.drills { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, 17rem), 1fr)); gap: .5rem; padding: 0; list-style: none; }
.drills a { display: flex; justify-content: space-between; gap: 1rem; margin: 0; padding: .5rem .75rem; color: inherit; font-size: 1rem; text-decoration: none; }
.drills strong { white-space: nowrap; }
.notes { color: #52606d; font-size: .9rem; }`;

/** As wide as a phone, so that its letters keep their size there. */
const CHART = { width: 320, height: 190, left: 42, right: 312, top: 26, bottom: 168, letter: 12 };
/** These stay apart for colour-blind readers. */
const COLOURS = { price: "#52606d", score: "#c2410c", LTV: "#1d6fb8" };
const RESTRICTED = "#f59e0b";
const HOURS_APART = 12;

function drawCourse({ prices, scoresBps, ltvsBps, rungs }: Course): string {
  const { width, height, left, right, top, bottom, letter } = CHART;
  const most = Math.max(1, ...prices);
  const toX = (hour: number): number => left + ((right - left) * hour) / (prices.length - 1);
  const toY = (share: number): number => bottom - ((bottom - top) * share) / most;

  // An hour without a value leaves a gap.
  const drawLine = (shares: readonly (number | null)[], colour: string): string => {
    const steps = shares.map((share, hour) =>
      share === null
        ? ""
        : `${shares[hour - 1] == null ? "M" : "L"}${toX(hour).toFixed(1)} ${toY(share).toFixed(1)}`,
    );
    return `<path d="${steps.join("")}" fill="none" stroke="${colour}" stroke-width="2"/>`;
  };

  const lines = {
    price: prices,
    score: scoresBps.map((bps) => bps && bps / 10_000),
    LTV: ltvsBps?.map((bps) => bps / 10_000),
  };
  const drawn = Object.entries(lines).flatMap(([name, shares], place) => {
    const colour = COLOURS[name as keyof typeof COLOURS];
    return shares === undefined
      ? []
      : [drawLine(shares, colour), text(left + 52 * place, 14, name, letter, "700", "start", colour)];
  });

  // Each rung darkens the hours from its own on.
  const raisedIn = [...rungs.keys()].filter((hour) => (rungs[hour] ?? 0) > (rungs[hour - 1] ?? Infinity));
  const restricted = raisedIn.flatMap((hour, place) => [
    `<rect x="${toX(hour).toFixed(1)}" y="${top}" width="${(right - toX(hour)).toFixed(1)}" height="${bottom - top}" fill="${RESTRICTED}" opacity="0.2"/>`,
    text(
      right - 4,
      top + 14 * (place + 1),
      `${RUNG_WORDS[rungs[hour] ?? 0] ?? ""} from ${hour} h`,
      letter,
      "400",
      "end",
    ),
  ]);
  const axes = [
    ...[0, 0.5, 1].flatMap((share) => [
      line(left, toY(share), right, toY(share), FAINT),
      text(left - 4, toY(share) + 4, `${100 * share} %`, letter, "400", "end"),
    ]),
    ...[...prices.keys()]
      .filter((hour) => hour % HOURS_APART === 0)
      .map((hour) => text(toX(hour), height - 6, `${hour} h`, letter, "400", "middle")),
  ];

  return svg(width, height, [...restricted, ...axes, ...drawn]);
}

const toList = (items: readonly string[], attributes = ""): string =>
  items.length === 0 ? "" : `<ul${attributes}>${items.map((item) => element("li", item)).join("\n")}</ul>`;

function toSection({
  name,
  title,
  outcome,
  summary,
  failures,
  caveats = [],
  notes = [],
  table,
  courses = [],
}: DrillReport): string {
  const figures = courses.map(
    (course) => `<figure>${element("figcaption", course.symbol)}${drawCourse(course)}</figure>`,
  );

  return [
    `<section id="${name}">${element("h2", `${title}: ${outcome}`)}${element("p", summary)}`,
    failures.map((failure) => element("p", failure, ' class="verdict danger"')).join("\n"),
    toList(caveats),
    figures.length === 0 ? "" : `<div class="charts">${figures.join("")}</div>`,
    table === undefined || table.rows.length === 0 ? "" : tableOf(table),
    `${toList(notes, ' class="notes"')}</section>`,
  ].join("\n");
}

export function toHtml(report: Report): string {
  const { outcome, verdict, drills, warnings } = report;
  const caveats = [
    ...warnings,
    ...report.gaps,
    ...drills.flatMap((drill) => (drill.summary.includes(NO_READER) ? drill.summary : (drill.caveats ?? []))),
  ];
  const prefaces = listPrefaces(report).map(
    ({ title, points }) => `<section class="flagged">${element("h2", title)}${toList(points)}</section>`,
  );
  const links = drills.map(
    (drill) =>
      `<li><a class="verdict ${chooseClass(drill.outcome, drill.caveats)}" href="#${drill.name}">${escaped(drill.title)} ${element("strong", drill.outcome)}</a></li>`,
  );

  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>Breakwater: a rehearsal</title>
<style>${STYLE}${OWN_STYLE}</style></head>
<body><main><h1>A rehearsal of Breakwater</h1>
${element("p", describeSubject(report), ' class="muted"')}
<p class="verdict ${chooseClass(outcome, caveats)}">${element("strong", verdict)}</p>
<ul class="drills">${links.join("\n")}</ul>
${prefaces.join("\n")}
${drills.map(toSection).join("\n")}</main>
<footer>Written by <code>breakwater rehearse</code>. ${escaped(LIMITS)}</footer></body></html>
`;
}
