import { table } from "../../scripts/report/markdown.ts";
import { percent } from "../../scripts/evaluation/cells.ts";
import type { Alarms } from "./judge/leave-out.ts";
import type { ProposalsResult, ViewResult } from "./evaluation.ts";
import type { Stress } from "./judge/stress.ts";
import { AIM } from "./judge/baselines.ts";

const bps = (score: number): string => score.toLocaleString("en-US");
const rate = ({ perMonth, bounds }: Alarms): string =>
  `${perMonth.toFixed(2)} (${bounds.lower.toFixed(2)} to ${bounds.upper.toFixed(2)})`;

/** False alarms a DAO and month, by view and by how many mechanics are caught. */
export function headline(views: readonly ViewResult[]): string {
  const counts = views[0]?.alarms.map(({ caught }) => caught) ?? [];
  const mechanics = views[0]?.alarms[0]?.mechanics ?? 0;
  return table(
    ["what the score sees", ...counts.map((caught) => `${caught} of ${mechanics} caught`)],
    views.map(({ name, alarms }) => [name, ...alarms.map(rate)]),
  );
}

/** The DAOs one by one, each judged by the others, with every mechanic caught. */
export function daoTable(view: ViewResult, missed = 0): string {
  return table(
    ["DAO", "proposals", "months", "threshold, bps", "false alarms", "a month", "its own mechanic"],
    (view.alarms[missed]?.daos ?? []).map(({ dao, proposals, months, threshold, alarms, ownCaught }) => [
      dao,
      String(proposals),
      months.toFixed(1),
      bps(threshold),
      String(alarms),
      (alarms / months).toFixed(2),
      ownCaught === null ? "-" : ownCaught ? "caught" : "missed",
    ]),
  );
}

/** Score and rank of each mechanic in every view. */
export function rankTable(views: readonly ViewResult[]): string {
  return table(
    ["mechanic", "month", ...views.map(({ name }) => name), "loudest rules"],
    (views[0]?.ranks ?? []).map(({ name, date, top }, i) => [
      name,
      date ?? "-",
      ...views.map(({ ranks }) => {
        const rank = ranks[i];
        return rank === undefined ? "-" : `${bps(rank.scoreBps)} (${percent(rank.percentile)})`;
      }),
      top.map((contribution) => contribution.name).join(", "),
    ]),
  );
}

/** Recall by strength in every view, at one kind of threshold. */
export function recallTable(views: readonly ViewResult[], at: "catchAll" | "atAim"): string {
  const strengths = views[0]?.[at].recalls ?? [];
  return table(
    [
      "strength",
      ...views.map((view) => `${view.name}, from ${bps(view[at].threshold)}`),
      "missed where all is read",
    ],
    strengths.map(({ strength, missed }, i) => [
      strength.toFixed(1),
      ...views.map((view) => {
        const recall = view[at].recalls[i];
        if (recall === undefined) return "-";
        const { caught, mechanics, bounds } = recall;
        return `${caught} of ${mechanics} (${percent(bounds.lower, 0)} to ${percent(bounds.upper, 0)})`;
      }),
      missed.length === 0 ? "none" : missed.join(", "),
    ]),
  );
}

export function ruleTable({ rules, views }: ProposalsResult): string {
  const attacks = views[0]?.ranks.length ?? 0;
  return table(
    ["rule", "judged", "speaks of benign ones", "speaks of attacks"],
    rules.map(({ name, judged, per, rate: share, attacks: spoken }) => [
      name,
      judged === 0 ? "none" : `${judged} ${per === "dao" ? "DAOs" : "proposals"}`,
      judged === 0 ? `${percent(share)}, assumed` : percent(share),
      `${spoken} of ${attacks}`,
    ]),
  );
}

export function stressTable([close, half]: ProposalsResult["stress"]): string {
  const cells = (name: string, { caught, threshold, rows }: Stress): string[] => [
    `${name}, ${caught} caught, from ${bps(threshold)}`,
    ...rows.map(({ perMonth }) => perMonth.toFixed(2)),
  ];
  return table(
    ["each unmeasured rule speaks of", ...close.rows.map(({ rate: share }) => percent(share, 0))],
    [cells("at the close", close), cells("half-way", half)],
  );
}

export function baselineTable({ baselines }: ProposalsResult): string {
  return table(
    [
      "score",
      "mean rank of the attacks",
      "caught at 0.25 a DAO and month",
      "false alarms where 8 are caught",
      "where all are",
    ],
    baselines.map(({ name, meanPercentile, caughtAtAim, perMonthAtEight, perMonthAtAll }) => [
      name,
      percent(meanPercentile),
      String(caughtAtAim),
      perMonthAtEight.toFixed(2),
      perMonthAtAll.toFixed(2),
    ]),
  );
}

/** By threshold and view: false alarms a DAO and month, and how many attacks are caught. */
export function thresholdRows(views: readonly ViewResult[]): string {
  return table(
    ["threshold", ...views.flatMap(({ name }) => [`${name}: false alarms`, "caught"])],
    (views[0]?.thresholds ?? []).map(({ threshold }, i) => [
      `${threshold / 100} %`,
      ...views.flatMap(({ thresholds }) => {
        const { perMonth, caught } = thresholds[i] ?? { perMonth: NaN, caught: NaN };
        return [perMonth.toFixed(2), String(caught)];
      }),
    ]),
  );
}

/** What docs/governance.md holds of it: what is known when the gate fixes the class, and what at the end. */
export const thresholdsForPage = (views: readonly ViewResult[]): string =>
  thresholdRows(
    Object.entries({ before: "start of the vote", all: "end of the vote" }).flatMap(([id, name]) =>
      views.filter((view) => view.id === id).map((view) => ({ ...view, name })),
    ),
  );

export function loudestTable({ loudest }: ProposalsResult): string {
  return table(
    ["proposal", "score", "rules"],
    loudest.map(({ id, scoreBps, rules }) => [id, bps(scoreBps), rules.join(", ")]),
  );
}

/** The figures as people read them. Sentences with figures are written here too, so that they cannot outlive them. */
export function reportOf(result: ProposalsResult): string {
  const { views, daos, proposals, stress } = result;
  const [all, recorded] = views;
  if (all === undefined || recorded === undefined) return "";
  const months = daos.reduce((sum, dao) => sum + dao.months, 0);
  const last = recorded.alarms.length - 1;
  return [
    "## False alarms",
    `${proposals} benign proposals over ${months.toFixed(1)} DAO-months. Alarms a DAO and month, each DAO judged with rates and a threshold from the others, with exact 95 % bounds of the share of proposals. The threshold is the highest that still catches so many of the mechanics.`,
    headline(views),
    `By DAO, all that a member reads, every mechanic caught:`,
    daoTable(all),
    `By DAO, only what is recorded, ${recorded.alarms[last]?.caught ?? 0} mechanics caught:`,
    daoTable(recorded, last),
    newcomers(result),
    "## What the benign data cannot show",
    `${stress[0].rules.length} of ${result.rules.length} rules never speak of a benign proposal here because the benign data lack their inputs: ${stress[0].rules.join(", ")}. If each of them said its worst of a share of the benign proposals, independently, false alarms a DAO and month at the thresholds in sample would be:`,
    stressTable(stress),
    "## The mechanics",
    "Score in bps, and the share of benign proposals below it.",
    rankTable(views),
    "## Weaker attacks",
    "Strength 1 is the attack as published, 0 a patient attacker's. Mechanics still caught at the threshold that catches all of them at strength 1, with exact 95 % bounds:",
    recallTable(views, "catchAll"),
    `At the lowest threshold, in hundreds, that keeps to ${AIM} false alarms a DAO and month in sample:`,
    recallTable(views, "atAim"),
    "## The rules",
    ruleTable(result),
    "## Against other scores",
    `On what is recorded alone, each DAO left out. ${verdict(result)}`,
    baselineTable(result),
    "## Choosing a threshold",
    "In sample: rates from all DAOs. False alarms a DAO and month, and attacks caught.",
    thresholdRows(views),
    "## Loudest benign proposals",
    loudestTable(result),
  ].join("\n\n");
}

/** What a mechanic that nobody has seen must expect. */
function newcomers({ views }: ProposalsResult): string {
  const parts = views.map(({ name, missedWhenNew }) => {
    const missed =
      missedWhenNew.length === 0 ? "none is missed" : `${missedWhenNew.join(", ")} would be missed`;
    return `${name}: ${missed}`;
  });
  return `With a threshold from the other mechanics alone, of each in turn: ${parts.join("; ")}.`;
}

/** What the comparison says, whichever way it falls. */
function verdict({ baselines }: ProposalsResult): string {
  const [score, rules, distance] = ["score", "rules", "distance"].map(
    (id) => baselines.find((row) => row.id === id)?.caughtAtAim,
  );
  return `At ${AIM} false alarms a DAO and month the rules catch ${rules ?? "none"}, the distance ${distance ?? "none"}, the score of both ${score ?? "none"}.`;
}
