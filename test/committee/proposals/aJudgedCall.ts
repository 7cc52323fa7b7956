import type { Hex } from "../../../committee/lib/hex.ts";
import { accountOf } from "../../../committee/proposals/effects/list.ts";
import { precedentOf } from "../../../committee/proposals/effects/precedent.ts";
import { classOf, scoreDangers } from "../../../committee/proposals/score.ts";
import { snapshotNewProposal } from "../../../committee/proposals/snapshot.ts";
import type { ProposalAction, ProposalJson } from "../../../committee/proposals/snapshot.ts";

export const aCall = (target: Hex, calldata: Hex, value = 0n): ProposalAction => ({
  target,
  calldata,
  value,
  signature: null,
  encoding: "selector",
  delegatecall: false,
});

/** What the rules say of a proposal with one call, without a chain, after the DAO has executed the calls in `past`. */
export function judge(
  action: ProposalAction,
  past: readonly ProposalAction[] = [],
  known: Partial<ProposalJson> = {},
) {
  const executed = past.map((one) => [one]);
  const snapshot = snapshotNewProposal({
    dao: "Harbour",
    actions: [{ ...action, value: String(action.value) }],
    precedent: precedentOf([action], executed),
    ...known,
  });
  const { effects } = accountOf(snapshot)!;

  return {
    riskClass: classOf(scoreDangers(snapshot).scoreBps),
    words: effects.map(({ sentence }) => sentence).join("; "),
  };
}
