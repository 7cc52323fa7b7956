import { table } from "../../../scripts/report/markdown.ts";
import { changeWithin, num, percent, usd } from "../../../scripts/evaluation/cells.ts";
import { BUDGET_SHARE, EXAMPLE, TRIED } from "./judge.ts";
import type { Comparison } from "./judge.ts";
import type { AdaptiveRule } from "./replay.ts";
import { LEAST_USD } from "./tally.ts";

/** How the adaptive rule was chosen, and which it is. */
export function describeChoice(chosen: AdaptiveRule | null): string {
  const method = `Adaptive headroom is at most ${percent(EXAMPLE.room, 0)} of usage and at least USD ${usd(EXAMPLE.minRoom)}. \
Of the rules that delay no more growth than a fixed ${percent(BUDGET_SHARE, 0)}, the one with the least mean headroom is \
chosen. Each hour in which a cap's users want USD ${usd(LEAST_USD)} or more counts alike.`;
  if (chosen === null)
    return `${method} No rule is chosen: the data has no such growth, or every rule delays more.`;

  const rows = [
    ["multiple", TRIED.multiple.join(", "), String(chosen.multiple)],
    ["half-life, h", TRIED.halfLifeHours.join(", "), String(chosen.halfLifeHours)],
    ["least share", TRIED.leastRoom.map((share) => percent(share)).join(", "), percent(chosen.leastRoom)],
  ];
  return `${method}\n\n${table(["constant", "tried", "chosen"], rows)}`;
}

const HEAD = [
  "caps",
  "growth delayed",
  "mean wait, h",
  "updates a day",
  "headroom",
  "fixed share's",
  "change [90 % bounds]",
];

export function describeComparisons(comparisons: readonly Comparison[]): string {
  const rows = comparisons.map((one) => [
    one.name,
    percent(one.delayed),
    num(one.meanWaitHours, 1),
    num(one.updatesADay, 1),
    percent(one.headroom, 2),
    percent(one.fixedHeadroom, 2),
    changeWithin(one.change),
  ]);

  return [
    "### Adaptive headroom",
    "Each row compares it with the one fixed share that delays as much growth of the row's caps. The bounds resample months.",
    table(HEAD, rows),
  ].join("\n\n");
}
