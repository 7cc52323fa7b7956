import type { CrisisResult } from "../demo/crisis/result.ts";
import type { IncidentSum } from "../demo/incident/result.ts";
import { count } from "../demo/screen.ts";
import { pageTable } from "./block.ts";

/** The runs that the README shows. */
export interface Headline {
  readonly seen: CrisisResult;
  readonly unseen: CrisisResult;
  readonly stuckFeed: Pick<IncidentSum, "guarded" | "control">;
}

const HEAD = [
  "USD",
  "unprotected",
  "fixed trigger (modelled)",
  "with the forecast (modelled)",
  "with the forecast (real keeper)",
];

function listCells(
  { control, guarded, worth }: CrisisResult,
  key: "borrowersPaidUsd" | "badDebtUsd",
): string[] {
  return [control, worth.fixedTrigger, worth.modelled.guarded, guarded].map((side) => count(side[key]));
}

/** Both sides are modelled, so that only the forecast differs. */
function compareWithFixedTrigger({ worth }: CrisisResult): string {
  const change = worth.modelled.guarded.borrowersPaidUsd / worth.fixedTrigger.borrowersPaidUsd - 1;

  return `${Math.abs(Math.round(100 * change))} % ${change > 0 ? "more" : "less"}`;
}

/** README's table, and the sentences below it. */
export function headlineOf({ seen, unseen, stuckFeed }: Headline): string {
  const table = pageTable(HEAD, [
    ["March 2020: borrowers' fees and penalties", ...listCells(seen, "borrowersPaidUsd")],
    ["March 2020: bad debt", ...listCells(seen, "badDebtUsd")],
    ["August 2024: borrowers' fees and penalties", ...listCells(unseen, "borrowersPaidUsd")],
    ["August 2024: bad debt", ...listCells(unseen, "badDebtUsd")],
  ]);
  const { savedByHalfUsd } = seen.worth.modelled;

  return [
    table,
    `In the modelled runs, borrowers paid ${compareWithFixedTrigger(seen)} with the forecast than with a fixed trigger in March 2020, ` +
      `and ${compareWithFixedTrigger(unseen)} in August 2024. **These replays assume that every borrower opted in.** If only half do, ` +
      `their modelled saving in March 2020 is only USD ${count(savedByHalfUsd)}. ` +
      `In the replay of a stuck price feed, a circuit breaker reduced the bad debt from ` +
      `USD ${count(stuckFeed.control.badDebtUsd)} to ${count(stuckFeed.guarded.badDebtUsd)}.`,
  ].join("\n\n");
}
