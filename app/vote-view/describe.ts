import { conditionInWords } from "../../committee/lib/words.ts";
import type { VoteRecord } from "../../committee/page/propose/types.ts";
import type { CallState, VoteState } from "../../committee/page/types.ts";
import { compareWithoutGate, isUnproposed, tallyInWords } from "../count.ts";
import type { OwnVote } from "../own-vote.ts";
import type { Ending } from "../run.ts";
import { standingOf } from "../standing.ts";
import type { Standing } from "../standing.ts";
import { describeAction, describeBallot, describeDelegation } from "./action.ts";
import type { ActionView, BallotView } from "./action.ts";
import { describeBars } from "./bars.ts";
import type { BarsView, Scales } from "./bars.ts";
import { describeEnding } from "./ending.ts";
import { dateCheck, describeFindings } from "./findings.ts";
import type { FindingsView } from "./findings.ts";
import { describeOrigin, listAddresses, plainly, told } from "./names.ts";
import type { NamedAddress } from "./names.ts";
import { describeDelay, describeNeed } from "./need.ts";
import type { NeedView } from "./need.ts";
import { describeLoans, isUnderWay, listAlerts, listDoubts } from "./notices.ts";
import type { Notice } from "./notices.ts";
import { STAGES, describeTimeline } from "./timeline.ts";
import type { StepView } from "./timeline.ts";
import { describeVoters } from "./voters.ts";
import type { VotersView } from "./voters.ts";

export interface VoteContext {
  readonly now: number;
  readonly scales: Scales;
  /** The node has stopped answering, or sees no new blocks. */
  readonly isOutdated?: boolean;
  /** Null in a recording, where nobody can act. */
  readonly chainId: number | null;
  /** What the wallet has read of the connected account. */
  readonly own: OwnVote | null;
  readonly stages?: VoteRecord["stages"] | undefined;
  /** Of a recording that has come to its end. */
  readonly ending?: Ending | undefined;
}

/** Everything that a proposal's card and its page state. A part that does not apply is null or empty. */
export interface VoteView {
  readonly title: string;
  readonly origin: string;
  readonly stage: string;
  readonly standing: Standing;
  /** Says of when the figures in `effects` are. */
  readonly effectsLabel: string;
  /** What its calls do, the weightiest first. */
  readonly effects: readonly string[];
  /** How many of them stand above the quorum. */
  readonly shownEffects: number;
  readonly need: NeedView | null;
  readonly delay: string | null;
  readonly withoutGate: string | null;
  readonly bars: BarsView | null;
  /** Where the vote stands, in one line. */
  readonly outcome: string;
  readonly alerts: readonly Notice[];
  readonly doubts: readonly Notice[];
  readonly conditions: readonly string[];
  readonly loans: readonly Notice[];
  readonly findings: FindingsView;
  readonly timeline: readonly StepView[];
  readonly voters: VotersView | null;
  readonly ballot: BallotView | null;
  readonly action: ActionView | null;
  /** Which votes a delegation would count for. */
  readonly delegation: string | null;
  readonly ending: readonly string[];
  readonly calls: readonly CallState[];
  readonly addresses: readonly NamedAddress[];
}

/** Two effects with more characters than this would push the quorum out of a phone's first screen. */
const LONGEST_PAIR = 200;

/** The one place where the web app's claims about a proposal are made. Components only draw the result. */
export function describeVote(vote: VoteState, context: VoteContext): VoteView {
  const { now, scales, chainId, own, ending, isOutdated = false } = context;
  const { does, tally, conditions = [] } = vote;
  const canAct = chainId !== null && !isUnproposed(vote);
  const tell = (text: string): string => told(text, vote);
  const effects = does.length === 0 ? ["It has no calls."] : does.map((text) => plainly(text, vote));

  return {
    title: `“${vote.title || "No title"}”`,
    origin: describeOrigin(vote),
    stage: isUnproposed(vote) ? "Not proposed yet" : STAGES[vote.state],
    standing: standingOf(vote),
    effectsLabel: `What its calls do${dateCheck(vote)}`,
    effects,
    shownEffects: effects.slice(0, 2).join("").length > LONGEST_PAIR ? 1 : 2,
    need: describeNeed(vote),
    delay: describeDelay(vote),
    withoutGate: compareWithoutGate(vote, now),
    bars: describeBars(vote, scales),
    outcome: `${isOutdated ? "When last read: " : ""}${tallyInWords(vote, now)}.${tally.isUnknown ? " The governor does not tell its count." : ""}`,
    alerts: listAlerts(vote, isOutdated),
    doubts: listDoubts(vote),
    conditions: isUnderWay(vote) && !isOutdated ? conditions.map(conditionInWords).map(tell) : [],
    loans: describeLoans(vote),
    findings: describeFindings(vote),
    timeline: describeTimeline(vote, now, context.stages),
    voters: describeVoters(vote, own),
    ballot: canAct ? describeBallot(vote, own) : null,
    action: canAct ? describeAction(vote, now, chainId) : null,
    delegation: canAct ? describeDelegation(vote) : null,
    ending: ending === undefined ? [] : describeEnding(ending),
    calls: vote.calls.map((call) => ({
      ...call,
      words: tell(call.words),
      problems: call.problems.map(tell),
    })),
    addresses: listAddresses(vote),
  };
}
