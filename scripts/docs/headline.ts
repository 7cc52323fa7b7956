import { FAINT, line, svg, text } from "../command-line/svg.ts";
import type { CrisisResult } from "../demo/crisis/result.ts";
import type { IncidentSum } from "../demo/incident/result.ts";
import { count } from "../demo/screen.ts";
import { pageTable } from "./block.ts";

/** The runs of README's first screen. */
export interface Headline {
  readonly seen: CrisisResult;
  readonly unseen: CrisisResult;
  readonly stuckFeed: Pick<IncidentSum, "guarded" | "control">;
}

/** USD without Breakwater, and with it. */
type Pair = readonly [alone: number, guarded: number];

interface Case {
  readonly name: string;
  /** Null where no loan is liquidated or repaid. */
  readonly paid: Pair | null;
  readonly badDebt: Pair;
}

const MEASURES = [
  ["paid", "borrowers' fees and penalties"],
  ["badDebt", "bad debt"],
] as const;

function casesOf({ seen, unseen, stuckFeed }: Headline): readonly Case[] {
  const crisis = (name: string, { control, guarded }: CrisisResult): Case => ({
    name,
    paid: [control.borrowersPaidUsd, guarded.borrowersPaidUsd],
    badDebt: [control.badDebtUsd, guarded.badDebtUsd],
  });
  return [
    crisis("Black Thursday, March 2020", seen),
    crisis("August 2024, which no model has seen", unseen),
    {
      name: "A stuck feed",
      paid: null,
      badDebt: [stuckFeed.control.badDebtUsd, stuckFeed.guarded.badDebtUsd],
    },
  ];
}

/** README's table, and the sentences below it. */
export function headlineOf(headline: Headline): string {
  const cell = (pair: Pair | null): string => pair?.map(count).join(" → ") ?? "";
  const table = pageTable(
    ["USD, without → with Breakwater", ...MEASURES.map(([, name]) => name)],
    casesOf(headline).map(({ name, paid, badDebt }) => [name, cell(paid), cell(badDebt)]),
  );
  const { seen, unseen } = headline;
  const share = ({ worth: { fixedTrigger } }: CrisisResult): string =>
    fixedTrigger.shareOfSaving === null
      ? "no known share"
      : `${Math.round(100 * fixedTrigger.shareOfSaving)} %`;
  const change = ({ worth }: CrisisResult, key: "badDebtUsd" | "borrowersPaidUsd"): string =>
    `from ${count(worth.fixedTrigger[key])} to ${count(worth.modelled.guarded[key])}`;
  const { savedUsd, savedByHalfUsd } = seen.worth.modelled;
  return [
    table,
    "",
    "**Every borrower opted in,** and the keeper that we ship sent every repayment, without capital. " +
      `With modelled keepers, Black Thursday's borrowers save USD ${count(savedUsd)} if all opt in, ` +
      `and **only ${count(savedByHalfUsd)} if half do.**`,
    "",
    `In that model a fixed trigger without any forecast gives ${share(seen)} and ${share(unseen)} of the borrowers' saving in the two falls. ` +
      `The forecast takes Black Thursday's modelled bad debt ${change(seen, "badDebtUsd")}, ` +
      "but five of the seven members trained on March 2020; " +
      `in the unseen fall it takes what borrowers pay ${change(unseen, "borrowersPaidUsd")}. ` +
      "A plain rule catches the stuck feed.",
  ].join("\n");
}

const [WIDTH, LEFT, LONGEST] = [720, 24, 330];
const BARS_AT = 280;
const SIDES = [
  ["without", "#c2362b"],
  ["with", "#12805c"],
] as const;

/** The same as bars. Each case has a scale of its own. */
export function drawHeadline(headline: Headline): string {
  const body = [text(LEFT, 36, "USD without and with Breakwater, if every borrower opts in", 22, "700")];
  let y = 52;
  for (const one of casesOf(headline)) {
    const most = Math.max(1, ...(one.paid ?? []), ...one.badDebt);
    body.push(line(LEFT, y, WIDTH - LEFT, y, FAINT), text(LEFT, (y += 26), one.name, 18, "700"));
    for (const [key, name] of MEASURES) {
      const pair = one[key];
      if (pair === null) continue;
      body.push(text(LEFT, y + 36, name.replace("borrowers' ", ""), 17));
      for (const [side, [label, color]] of SIDES.entries()) {
        const [usd, at] = [pair[side] ?? NaN, (y += 22)];
        const end = BARS_AT + Math.max(1, (LONGEST * usd) / most);
        body.push(
          text(BARS_AT - 8, at + 4, label, 15, "400", "end", color),
          line(BARS_AT, at - 1, end, at - 1, color, 'stroke-width="16"'),
          text(end + 8, at + 4, count(usd), 15),
        );
      }
      y += 8;
    }
    y += 12;
  }
  return svg(WIDTH, y, body);
}
