import { percent } from "../../../scripts/evaluation/cells.ts";
import { harmsOf, sellingAsMuch } from "./judge.ts";
import type { Outcome } from "./outcome.ts";
import { DEEP_FALL_BPS, LEAD_IN_DAYS } from "./play.ts";
import type { Study } from "./study.ts";
import { TITLES, cellOf, comparisonTable, outcomeTable } from "./tables.ts";
import type { Named } from "./tables.ts";
import { LADDERS } from "./trials.ts";
import type { Ladder, Tried } from "./trials.ts";

const LADDER_NAMES: Readonly<Record<Ladder, string>> = {
  both: "both rungs",
  fall: "the fall's rung",
  losses: "the losses' rung",
  harsh: "LTV 0 and freeze",
};

/**
 * What people read of protected loans and of the guardian's rungs, earlier and later years apart.
 * @param liftHours for which the DAO waits before it lifts a rung
 */
export function protectionReport({ earlier, later }: Study, draws: number, liftHours: number): string {
  return [
    "## Protected loans",
    `The demo's borrowers live through each crisis and up to ${LEAD_IN_DAYS} days before it, hour by hour. Figures are USD, the mean of ${draws} sets of borrowers. Brackets are 90 % bounds over crises, and need six of them. The DAO lifts a rung once its score has stood below the exit for ${liftHours} hours. The pool's losses are scored on the loans that stand without any rung, with fewer paths than a node draws, and every six hours while they are unlikely and no price falls.`,
    "### Earlier years, on which bands, ranges and rungs were set",
    ...(earlier.length === 0
      ? ["Not judged: no crisis before 2024-07 was played."]
      : [...yearsReport(earlier), ...choicesReport(earlier)]),
    "### Later years",
    ...(later.length === 0
      ? ["Not judged: no crisis from 2024-07 on was played. --later names a folder with them."]
      : yearsReport(later)),
  ].join("\n\n");
}

const named = (crises: readonly Tried[], name: string, of: (one: Tried) => Outcome | undefined): Named => [
  name,
  crises.flatMap((one) => of(one) ?? []),
];

function yearsReport(crises: readonly Tried[]): string[] {
  const alone = named(crises, "no Breakwater", (one) => one.alone);
  const fixed = named(crises, "fixed trigger", (one) => one.fixed[0]);
  const whole = named(crises, "the example", (one) => one.everybody.both);
  const rungless = named(crises, "the example without rungs", (one) => one.everybody.none);
  const { place, outcomes } = sellingAsMuch(crises, whole[1]);
  const matched: Named = ["fixed, selling as much", outcomes];
  return [
    factsOf(crises),
    outcomeTable(
      crises.map(({ crisis }) => crisis.name),
      [alone, fixed, matched, whole],
    ),
    `The fixed trigger is each borrower's lower one. The one nearest to selling as much lies ${percent(place, 0)} of the way to the upper one.`,
    comparisonTable([
      [fixed, alone],
      [matched, alone],
      [whole, alone],
      [whole, fixed],
      [whole, matched],
      [rungless, [matched[0], sellingAsMuch(crises, rungless[1]).outcomes]],
    ]),
    ...rungsReport(crises, "everybody"),
    ...rungsReport(crises, "nobody"),
  ];
}

function factsOf(crises: readonly Tried[]): string {
  const days = (of: (one: Tried) => number): number =>
    Math.round(crises.reduce((sum, one) => sum + of(one), 0) / 24);
  const seen = crises.filter(({ committee }) => committee.inSample).map(({ crisis }) => crisis.name);
  const members = crises.map(({ committee }) => committee.members);
  return `Crises: ${crises.length}, with ${days((one) => one.hours - one.crisisHour)} days in them and ${days((one) => one.crisisHour)} before. Members that score one: ${[...new Set(members)].sort().join(", ")}. Scored by members that trained on it: ${seen.join(", ") || "none"}.`;
}

function rungsReport(crises: readonly Tried[], who: "everybody" | "nobody"): string[] {
  const under = (some: readonly Tried[], ladder: Ladder | "none"): Named =>
    named(some, ladder === "none" ? "no rung" : LADDER_NAMES[ladder], (one) => one[who][ladder]);
  const raised = crises.filter((one) => LADDERS.some((ladder) => one[who][ladder].heldHours > 0));
  const title = `#### The rungs, where ${who} opts in`;
  if (raised.length === 0) return [title, "No rung was raised."];
  return [
    `${title}: crises in which any was raised`,
    outcomeTable(
      raised.map(({ crisis }) => crisis.name),
      [under(raised, "none"), under(raised, "both"), under(raised, "harsh")],
    ),
    "Over all crises:",
    comparisonTable([
      ...LADDERS.map((ladder) => [under(crises, ladder), under(crises, "none")] as const),
      [under(crises, "both"), under(crises, "harsh")],
    ]),
    LADDERS.map((ladder) => worseOff(crises, who, ladder)).join("\n"),
  ];
}

/** Every crisis in which a ladder leaves the pool worse off than no rung does. */
function worseOff(crises: readonly Tried[], who: "everybody" | "nobody", ladder: Ladder): string {
  const lines = crises.flatMap(({ crisis, [who]: { none, [ladder]: own } }) => {
    const harms = harmsOf(own, none).map(
      (key) => `${TITLES[key]} ${cellOf(own, key)} against ${cellOf(none, key)}`,
    );
    return harms.length === 0 ? [] : `  - ${crisis.name}: ${harms.join("; ")}`;
  });
  const stood = crises.filter((one) => one[who][ladder].heldHours > 0).length;
  return [
    `- With ${LADDER_NAMES[ladder]}, raised in ${stood}, the pool is worse off in ${lines.length}.`,
    ...lines,
  ].join("\n");
}

function choicesReport(crises: readonly Tried[]): string[] {
  const title = "#### The event and the fee";
  if (crises.some(({ choices }) => choices === null))
    return [title, "Not judged: the prices before 2024-07 are too few to set a range for a deep fall."];
  const chosen = named(crises, "the example without rungs", (one) => one.everybody.none);
  const deep = named(
    crises,
    `a fall of ${percent(DEEP_FALL_BPS / 10_000, 0)}`,
    (one) => one.choices?.deepFall,
  );
  const rising = named(crises, "a fee that the score doubles", (one) => one.choices?.risingFee);
  return [
    title,
    outcomeTable([], [chosen, deep, rising]),
    comparisonTable([
      [deep, chosen],
      [rising, chosen],
    ]),
  ];
}
