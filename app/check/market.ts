import type { CheckState } from "../../committee/page/check-types.ts";
import { fine, scoreOf, unknown, wrong } from "../../committee/page/findings.ts";
import type { Answer } from "../../committee/page/findings.ts";
import type { MarketState, PoolState } from "../../committee/page/types.ts";

/** What the screen shows beside a market's score. */
export type ShownMarket = Pick<
  MarketState,
  "scoredRound" | "fallBps" | "members" | "movedBy" | "baselineBps" | "pool"
>;

export function checkMarket(shown: ShownMarket, check: CheckState): Answer[] {
  const { fallBps = shown.fallBps } = check.prices ?? {};
  if (fallBps !== shown.fallBps) return [wrong("The score is about another fall than this page names.")];

  if (shown.scoredRound !== check.header.round)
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
  if (inReport.length < Math.max(members.length, signed.size))
    return unknown(
      `This page shows the scores of ${members.length} nodes, and the report has ${signed.size}, of which ${inReport.length} are the same nodes.`,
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

type Losses = Pick<PoolState, "debtUsd" | "badDebtUsd" | "falls"> &
  Partial<Pick<PoolState, "judgedShare" | "flags">>;

/** All that the page shows of them, caveats included. It has an asset's symbol where the explanation has its address. */
const listLosses = ({ debtUsd, badDebtUsd, judgedShare = 1, flags = [], falls }: Losses): string =>
  JSON.stringify([
    debtUsd,
    badDebtUsd,
    judgedShare,
    flags,
    falls.map((fall) => [fall.asset === undefined, fall.fallBps, fall.liquidatedUsd, fall.badDebtUsd]),
  ]);

function checkLosses({ pool }: ShownMarket, check: CheckState): Answer | null {
  if (pool === null) return null;

  const signed = findExplanation(check)?.pool;
  if (signed == null) return unknown("The node has given no signed explanation for the losses on this page.");

  return listLosses(pool) === listLosses(signed)
    ? fine("The losses on this page are those of that explanation.")
    : wrong("The losses on this page are not those of the signed explanation.");
}
