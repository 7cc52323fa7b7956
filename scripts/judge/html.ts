// The card as one page that needs no other file, runs no script and asks no host.
import { STYLE, element, tableOf } from "../report/html.ts";
import { changeWithin, num, percent } from "../evaluation/cells.ts";
import { describeBrier } from "../evaluation/compare.ts";
import { CARD_KIND } from "../evaluation/card.ts";
import type { Card } from "../evaluation/card.ts";
import { drawCalibration, drawMonths } from "./charts.ts";
import type { Chances, Comparison, Measures, Slice } from "./measure.ts";

export interface FullCard extends Card {
  /** What somebody needs to repeat the run, a sentence each. */
  readonly sources: readonly string[];
  readonly measures: Measures;
}

const LIMITS =
  "Only the chances within 24 hours are judged, as the models give them: without a node's recalibration, and without earned " +
  "weights. Nobody checks the training dates of a manifest. The best of many tries on the same prices looks better than it is.";
const CHANCES = ["model's chance", "committee's chance", "happened"];
const SLICE = [...CHANCES, "model's Brier score", "committee's Brier score"];

const toList = (items: readonly string[]): string =>
  `<ul>${items.map((item) => element("li", item)).join("\n")}</ul>`;
const toFigure = (caption: string, chart: string): string =>
  `<figure>${element("figcaption", caption)}${chart}</figure>`;

const toSection = (title: string, about: string, head: string[], rows: string[][]): string =>
  rows.length === 0
    ? ""
    : `<section>${element("h2", title)}${element("p", about)}${tableOf({ head, rows })}</section>`;

const listChances = ({ model, committee, observed }: Chances): string[] =>
  [model, committee, observed].map((chance) => percent(chance));
const listSlice = (slice: Slice): string[] => [
  ...listChances(slice),
  num(slice.brier.model, 4),
  num(slice.brier.committee, 4),
];

const COMPARED: Readonly<Record<string, (comparison: Comparison) => string>> = {
  "the model": ({ brier }) => describeBrier(brier.model),
  "the committee": ({ brier }) => describeBrier(brier.committee),
  "the committee with the model": ({ brier }) => describeBrier(brier.seated),
  "the best baseline": ({ brier, baseline }) => `${describeBrier(brier.baseline)} ${baseline}`,
  "the model's gain on the committee": ({ gain }) => changeWithin(gain.overCommittee),
  "its gain on the best baseline": ({ gain }) => changeWithin(gain.overBaseline),
  "the committee's gain from the seat": ({ gain }) => changeWithin(gain.ofSeat),
  "the best constant's gain on the committee": ({ gain }) => changeWithin(gain.ofConstant),
  "separate falls of one asset, at most": ({ episodes }) => String(episodes),
};

const listSections = ({ overall, falls, sizes, crises, assets, correlations }: Measures): string[] => [
  toSection(
    "Brier scores",
    "A Brier score is the mean squared error of a chance, and a gain is the share by which it is lower. The verdict goes by the mean of the three falls. The best baseline and the best constant are chosen with hindsight.",
    ["what", "mean", ...falls.map(({ fallsBps }) => `fall of ${Math.min(...fallsBps) / 100} %`)],
    Object.entries(COMPARED).map(([name, describe]) => [name, ...[overall, ...falls].map(describe)]),
  ),
  toSection(
    "Crises",
    "In a crisis, bitcoin and ether lose 12 % within three days. The chances are those of a 5 % fall. A model that always gives high chances wins here, and loses on all other days.",
    ["crisis", ...SLICE],
    crises.map((crisis) => [`${crisis.name}, −${percent(crisis.depth, 0)}`, ...listSlice(crisis)]),
  ),
  toSection(
    "Sizes of fall",
    "The mean chance of each fall, beside the share of the hours that it followed.",
    ["fall", ...CHANCES],
    sizes.map((size) => [`${size.fallBps / 100} %`, ...listChances(size)]),
  ),
  toSection(
    "Assets",
    "The chances are those of a 5 % fall.",
    ["asset", ...SLICE],
    assets.map((asset) => [`${asset.name}, ${asset.days} days`, ...listSlice(asset)]),
  ),
  toSection(
    "Correlation with the members",
    "A copy of a member adds nothing. All good models follow volatility, so the second column compares only what each adds to the baseline har-logit.",
    ["member", "of the chances", "of the corrections"],
    correlations.map(({ id, chances, corrections }) => [id, num(chances, 2), num(corrections, 2)]),
  ),
];

export function toHtml({ model, verdict, summary, warnings, sources, measures }: FullCard): string {
  const [headline = "", ...points] = summary;
  const tone = verdict === "worse" ? "danger" : verdict === "none" || warnings.length > 0 ? "warning" : "";

  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
${element("title", `${CARD_KIND}: ${model.id}`)}
<style>${STYLE}</style></head>
<body><main>${element("h1", `Model card: ${model.id}`)}
<p class="verdict ${tone}">${element("strong", headline)}${warnings.map((warning) => element("small", warning)).join("\n")}</p>
${toList(points)}
<div class="charts">
${toFigure("Calibration: how often a 5 % fall came (up), by its forecast chance (across)", drawCalibration(measures))}
${toFigure("The mean chance of a 5 % fall in each month, and how often it came", drawMonths(measures))}
</div>
${listSections(measures).join("\n")}
<section><h2>What was run</h2>${toList(sources)}</section></main>
${element("footer", LIMITS)}</body></html>
`;
}
