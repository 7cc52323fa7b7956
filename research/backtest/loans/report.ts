import { table } from "../../../scripts/report/markdown.ts";
import { formatHour } from "../../../scripts/market-data/hours.ts";
import { changeWithin, num, percent, usd } from "../../../scripts/evaluation/cells.ts";
import type { LoansStudy, Years } from "./study.ts";

type Market = Years["markets"][number];

const METHOD = `Each hour one loan opens at the limit, after the steward has acted. It is lost if an hourly close within a day takes it to the liquidation threshold. The fixed LTV is the steward's mean, so it lends as much. An EWMA with a half-life of two days drives bands of the same rule; against it, each is first set against its own fixed LTV. Below zero is better; brackets are 90 % bounds over months. Examples with the same price and ratios count once.`;

/** What people read of the new loans, earlier and later years apart. */
export function loansReport({ earlier, later }: LoansStudy): string {
  return [
    "## New loans that are lost within a day",
    METHOD,
    "### Earlier years, which members and bands have seen",
    ...(earlier === null ? ["Not judged: no hour before 2024-07 has a score."] : yearsReport(earlier)),
    "### Later years",
    ...(later === null
      ? ["Not judged: no hour from 2024-07 on has a score. --later names a folder with them."]
      : yearsReport(later)),
  ].join("\n\n");
}

function yearsReport({ from, to, ewmaDays, markets, all, waits }: Years): string[] {
  const compared = ({ againstFixed, ewmaAgainstFixed, againstEwma }: typeof all): string[] =>
    [againstFixed, ewmaAgainstFixed, againstEwma].map((one) => changeWithin(one));
  const rows = markets.map((one) => [
    one.market,
    ...[one.anchorBps, one.meanLtvBps].map((bps) => percent(bps / 10_000, 2)),
    percent(one.lastBandShare),
    ...[one.loans, one.lost, one.lostAtFixed].map(usd),
    ...compared(one),
  ]);
  const head = [
    "example",
    "anchor",
    "mean LTV",
    "hours that reach the last band",
    "loans",
    "lost",
    "at the fixed LTV",
  ];
  const waitRows = waits.map(({ hours, changesPerWeek, givenUpBps, againstFixed }) => [
    `${hours} h`,
    num(changesPerWeek, 1),
    num(givenUpBps / 100, 2),
    changeWithin(againstFixed),
  ]);
  return [
    `${formatHour(from)} to ${formatHour(to)}. The EWMA's bands rest on ${ewmaDays} days from 2022-07 to 2024-06.`,
    table(
      [...head, "against fixed", "EWMA against fixed", "against EWMA"],
      [...rows, ["all", ...head.slice(1).map(() => ""), ...compared(all)]],
    ),
    failures(markets),
    table(
      ["wait before a loosening", "LTV changes a week", "points of LTV given up", "against fixed"],
      waitRows,
    ),
  ];
}

/** What is not known counts as not shown. */
function failures(markets: readonly Market[]): string {
  const line = (words: string, fails: (one: Market) => boolean): string => {
    const names = markets.filter(fails).map(({ market }) => market);
    return `- ${words}: ${names.length === 0 ? "none" : names.join(", ")}.`;
  };
  return [
    line("More loans lost than at the fixed LTV", ({ lost, lostAtFixed }) => lost > lostAtFixed),
    line("Not shown to beat the fixed LTV", ({ againstFixed }) => (againstFixed.hi ?? 0) >= 0),
    line("Worse than the EWMA", ({ againstEwma }) => (againstEwma?.mean ?? 0) > 0),
    line("Not shown to beat the EWMA", ({ againstEwma }) => (againstEwma?.hi ?? 0) >= 0),
  ].join("\n");
}
