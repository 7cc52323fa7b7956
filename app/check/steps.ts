import type { CheckState } from "../../committee/page/check-types.ts";
import { judge, wrong } from "../../committee/page/findings.ts";
import type { Answer, RunModel } from "../../committee/page/findings.ts";
import type { ScoreState, VoteState } from "../../committee/page/types.ts";
import { checkOnChain, onTrust } from "./chain.ts";
import type { CallChain } from "./chain.ts";
import { checkMarket } from "./market.ts";
import type { ShownMarket } from "./market.ts";
import { checkClass, checkProposal, checkWords } from "./vote.ts";

/** What the page shows, beside the node's grounds for it. */
export interface CheckRequest {
  readonly check: CheckState;
  readonly chainId: number;
  readonly marketId: string;
  readonly score: Pick<ScoreState, "scoreBps" | "spreadBps">;
  /** Null for a market. */
  readonly vote: VoteState | null;
  /** Absent for a vote. */
  readonly market?: ShownMarket | undefined;
  /** Why the chain cannot be asked, in a sentence; null where a wallet is on it. */
  readonly noWallet: string | null;
}

/** Every step of "Check this score". */
export async function* checkShown(
  { check, chainId, marketId, score: { scoreBps, spreadBps }, vote, market, noWallet }: CheckRequest,
  run: RunModel,
  call: CallChain,
): AsyncGenerator<Answer> {
  if (vote !== null) yield checkProposal(vote, chainId, check);
  else if (check.marketId !== marketId || check.domain.chainId !== chainId)
    yield wrong("The report is about another market than this one.");
  yield* judge({
    report: check,
    grounds: check,
    shown: { scoreBps, spreadBps },
    by: "this page",
    run,
    who: "Your browser",
  });
  if (vote !== null)
    yield* [checkClass(vote, check), checkWords(vote, check)].filter((answer) => answer !== null);
  if (market !== undefined) yield* checkMarket(market, check);
  if (noWallet === null) yield* checkOnChain(check, vote, call);
  else yield onTrust(noWallet, check, vote !== null);
}
