import type { CheckState } from "../../committee/page/check-types.ts";
import { fine, scoreOf, unknown, wrong } from "../../committee/page/findings.ts";
import type { Answer } from "../../committee/page/findings.ts";
import type { MarketState } from "../../committee/page/types.ts";

/** What the screen shows beside a market's score. */
export interface ShownMarket extends Pick<MarketState, "members" | "pool"> {
  readonly movedBy: MarketState["movedBy"];
  readonly baselineBps: MarketState["baselineBps"];
  /** The round that these are of; null where the node does not say. */
  readonly round: number | null;
}

export function checkMarket(shown: ShownMarket, check: CheckState): Answer[] {
  if (shown.round !== check.header.round)
    return [
      unknown("The nodes' own scores and the explanation on this page are of another round than the report."),
    ];

  return [checkMembers(shown, check), checkCauses(shown, check), checkLosses(shown, check)].filter(
    (answer) => answer !== null,
  );
}

function checkMembers({ members }: ShownMarket, check: CheckState): Answer | null {
  const signed = new Map(check.observations.map((one) => [one.member, scoreOf(check, one)]));
  const inReport = members.filter(({ member }) => signed.has(member));
  const other = inReport.find(({ member, scoreBps }) => signed.get(member) !== scoreBps);

  if (other !== undefined)
    return wrong(`This page shows another score for node ${other.member} than it signed.`);
  if (members.length === 0) return null;
  if (inReport.length < members.length)
    return unknown(
      `This page shows the scores of ${members.length} nodes, and the report holds ${inReport.length} of them.`,
    );

  return fine("Each node signed the score that this page shows for it.");
}

const findExplanation = ({ explanations, marketId }: CheckState) =>
  explanations.find((one) => one.marketId === marketId);

const listCauses = (causes: NonNullable<MarketState["movedBy"]>): string =>
  causes
    .map(({ group, bps }) => `${group} ${bps}`)
    .toSorted()
    .join();

function checkCauses({ movedBy, baselineBps }: ShownMarket, check: CheckState): Answer | null {
  if (movedBy === undefined) return null;

  const explanation = findExplanation(check);
  if (explanation === undefined)
    return unknown("The node has given no signed explanation for the bars on this page.");

  const { attributions = [], baselineBps: signedBps } = explanation.attribution ?? {};

  return listCauses(movedBy) === listCauses(attributions) && baselineBps === signedBps
    ? fine("The bars on this page are those of that explanation.")
    : wrong("The bars on this page are not those of the signed explanation.");
}

const listLosses = ({
  debtUsd,
  falls,
}: Pick<NonNullable<MarketState["pool"]>, "debtUsd" | "falls">): string =>
  [
    debtUsd,
    ...falls.flatMap(({ fallBps, liquidatedUsd, badDebtUsd }) => [fallBps, liquidatedUsd, badDebtUsd]),
  ].join();

function checkLosses({ pool }: ShownMarket, check: CheckState): Answer | null {
  if (pool === null) return null;

  const signed = findExplanation(check)?.pool;
  if (signed == null) return unknown("The node has given no signed explanation for the losses on this page.");

  return listLosses(pool) === listLosses(signed)
    ? fine("The losses on this page are those of that explanation.")
    : wrong("The losses on this page are not those of the signed explanation.");
}
