import type { VoteRecord } from "../../committee/page/propose/types.ts";
import type { VoteState } from "../../committee/page/types.ts";
import { isUnproposed } from "../count.ts";
import { span, utc } from "../format.ts";

export interface StepView {
  readonly name: string;
  /** Empty where the time is not known. */
  readonly when: string;
  readonly isDone: boolean;
  readonly txHash?: string;
}

/** Where a proposal stands, in a word. */
export const STAGES: Readonly<Record<VoteState["state"], string>> = {
  pending: "Pending",
  active: "Active",
  canceled: "Cancelled",
  defeated: "Defeated",
  succeeded: "Passed",
  queued: "Queued",
  expired: "Expired",
  executed: "Executed",
  unknown: "Unknown",
};

const describeTime = (time: number, now: number): string =>
  time > now ? `${utc(time)}, in ${span(time - now)}` : utc(time);

type Stages = VoteRecord["stages"];

const describeDone = (name: string, stage: Stages["proposed"], when = ""): StepView => ({
  name,
  isDone: true,
  ...(stage === undefined ? { when } : { when: utc(stage.time), txHash: stage.txHash }),
});

/** Empty until it is proposed. */
export function describeTimeline(vote: VoteState, now: number, stages: Stages = {}): readonly StepView[] {
  const { state, createdAt, opensAt, closesAt } = vote;
  if (isUnproposed(vote)) return [];

  // A proposal can be cancelled at any time, so its vote may never have taken place.
  const isTold = (state !== "canceled" || stages.queued !== undefined) && state !== "unknown";
  const hasOpened = isTold && state !== "pending";
  const hasClosed = hasOpened && state !== "active";
  const toStep = (name: string, time: number, isDone: boolean): StepView => ({
    name,
    when: isTold && !isDone ? describeTime(time, now) : utc(time),
    isDone,
  });

  return [
    describeDone("Proposed", stages.proposed, createdAt === null ? "" : utc(createdAt)),
    toStep(
      hasOpened ? "Voting opened" : isTold ? "Voting opens" : "Planned start of voting",
      opensAt,
      hasOpened,
    ),
    toStep(
      hasClosed ? "Voting closed" : isTold ? "Voting closes" : "Planned end of voting",
      closesAt,
      hasClosed,
    ),
    ...(stages.queued === undefined ? [] : [describeDone("Queued", stages.queued)]),
    describeLastStep(vote, now, stages),
  ];
}

function describeLastStep(vote: VoteState, now: number, stages: Stages): StepView {
  const { state, closesAt, executableAt, delaySeconds, risk } = vote;
  if (state === "executed" || state === "canceled") return describeDone(STAGES[state], stages[state]);
  if (state === "defeated" || state === "expired") return { name: STAGES[state], when: "", isDone: true };
  if (executableAt != null)
    return { name: "Can be executed from", when: describeTime(executableAt, now), isDone: false };

  const name = state === "succeeded" ? "Execution" : "Execution, if it passes";
  if (delaySeconds === null) return { name, when: "", isDone: false };

  // The wait begins when somebody queues the proposal.
  const usual = Math.max(closesAt, now) + delaySeconds;
  const extra = risk?.extraDelaySeconds ?? 0;
  const when = risk?.isFinal
    ? `${describeTime(usual + extra, now)}${extra > 0 ? `, with the gate's ${span(extra)}` : ""}`
    : `${describeTime(usual, now)}${extra > 0 ? `, or up to ${span(extra)} later` : ""}`;

  return { name: `${name}, at the earliest`, when, isDone: false };
}
