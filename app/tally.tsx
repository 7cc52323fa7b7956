import type { VoteState, VoterState } from "../committee/page/types.ts";
import { Fold, Table } from "./chart.tsx";
import { countOf, isDraft, tallyInWords, votersInWords } from "./count.ts";
import { span, utc, votes, withNames } from "./format.ts";
import type { Ending } from "./run.ts";
import { isOpen } from "./standing.ts";

interface Props {
  readonly vote: VoteState;
  readonly now: number;
}

export function Tally({ vote, now }: Props) {
  const { tally, state, risk } = vote;
  const { cast, needed } = countOf(vote);
  const neededIn = (amount: bigint) => votes(amount, tally.decimals, "up");
  const own = tally.neededWithoutGate === null ? null : BigInt(tally.neededWithoutGate);
  return (
    <section class="panel tally">
      <h2>The vote</h2>
      {state !== "pending" && needed !== null && (
        <p>
          <span class="big">{votes(cast, tally.decimals)} votes</span> count towards the {neededIn(needed)}{" "}
          that it needs.
        </p>
      )}
      {state !== "pending" &&
        (tally.isUnknown ? <p>The governor does not tell its count.</p> : <Bars vote={vote} />)}
      <p>
        <b>{tallyInWords(vote, now)}.</b>
        {state === "pending" && !isDraft(vote) && " The votes needed are known then."}
      </p>
      {needed !== null && own !== null && own !== needed && (
        <p class="soft">It needs so many because of its risk: without that, {neededIn(own)} would do.</p>
      )}
      {vote.cancel !== undefined && needed !== null && own !== null && own !== needed && isOpen(vote) && (
        <p class="doubt">
          Other voting apps show only the normal quorum. If it passes with fewer than {neededIn(needed)}{" "}
          votes, anybody can cancel it before its execution.
        </p>
      )}
      {isOpen(vote) && risk !== null && risk.extraDelaySeconds > 0 && (
        <p class="soft">
          If it passes, its execution waits {span(risk.extraDelaySeconds)} longer than usual.
        </p>
      )}
    </section>
  );
}

type Side = VoterState["support"];

/** A width on the scale that all bars of a vote share. */
function widthIn(vote: VoteState, amount: bigint): string {
  const { cast, needed } = countOf(vote);
  const { for: inFavour, against, abstain } = vote.tally;
  const most = [needed ?? 0n, cast, BigInt(inFavour), BigInt(against), BigInt(abstain)].reduce(
    (max, one) => (one > max ? one : max),
    1n,
  );
  return `${Number((amount * 1000n) / most) / 10}%`;
}

/** The votes of some sides in a row; by default those that count towards the quorum, with a mark at the quorum. */
function Track({ vote, sides }: { readonly vote: VoteState; readonly sides?: readonly Side[] }) {
  const { needed } = countOf(vote);
  return (
    <div class="track" aria-hidden="true">
      {(sides ?? vote.tally.quorumOf ?? (["for", "abstain"] as const)).map((side) => (
        <span key={side} class={`bar ${side}`} style={{ width: widthIn(vote, BigInt(vote.tally[side])) }} />
      ))}
      {sides === undefined && needed !== null && (
        <span class="mark" style={{ left: widthIn(vote, needed) }} />
      )}
    </div>
  );
}

const SIDES: Readonly<Record<Side, string>> = { for: "For", against: "Against", abstain: "Abstaining" };

/** The votes that count towards the quorum share the first bar. Each other side has its own. */
export function Bars({ vote }: Pick<Props, "vote">) {
  const { tally } = vote;
  const all = (["for", "abstain", "against"] as const).filter(
    (side) => side !== "abstain" || tally.abstain !== "0",
  );
  const { quorumOf = ["for", "abstain"] } = tally;
  const counted = all.filter((side) => quorumOf?.includes(side));
  const figure = (side: Side): string => `${SIDES[side]} ${votes(BigInt(tally[side]), tally.decimals)}`;
  return (
    <div class="bars">
      {counted.length > 0 && [
        <p key="words">{counted.map(figure).join(", ")}</p>,
        <Track key="bar" vote={vote} />,
      ]}
      {all
        .filter((side) => !counted.includes(side))
        .flatMap((side) => [
          <p key={side}>{figure(side)}</p>,
          <Track key={`${side} bar`} vote={vote} sides={[side]} />,
        ])}
    </div>
  );
}

/** Null for a time that is not known. */
type Step = readonly [words: string, time: number | null, isDone: boolean];

/** What becomes of a proposal after its vote. */
function lastStepOf({ state, closesAt, executableAt, delaySeconds, risk }: VoteState): Step {
  const ended = { defeated: "Defeated", canceled: "Cancelled", expired: "Expired", executed: "Executed" }[
    state as string
  ];
  if (ended !== undefined) return [ended, null, true];
  if (executableAt != null) return ["Can be executed from", executableAt, false];
  const earliest =
    delaySeconds == null ? null : closesAt + delaySeconds + (risk?.isFinal ? risk.extraDelaySeconds : 0);
  return [
    `Execution${state === "succeeded" ? "" : ", if it passes"}${earliest === null ? "" : ", at the earliest"}`,
    earliest,
    false,
  ];
}

export function Timeline({ vote, now }: Props) {
  const { state, createdAt = null, opensAt, closesAt } = vote;
  if (isDraft(vote)) return null;
  // A proposal can be cancelled at any time, so its vote may never have taken place.
  const isTold = state !== "canceled" && state !== "unknown";
  const hasOpened = isTold && state !== "pending";
  const hasClosed = hasOpened && state !== "active";
  const steps: readonly Step[] = [
    ["Proposed", createdAt, true],
    [hasOpened ? "Voting opened" : isTold ? "Voting opens" : "Planned start of voting", opensAt, hasOpened],
    [hasClosed ? "Voting closed" : isTold ? "Voting closes" : "Planned end of voting", closesAt, hasClosed],
    lastStepOf(vote),
  ];
  return (
    <section class="panel">
      <h2>Timeline</h2>
      <ol class="timeline">
        {steps.map(([words, time, isDone]) => (
          <li key={words} class={isDone ? "done" : ""}>
            <span>{words}</span>
            {time !== null && (
              <span class="small soft">
                {utc(time)}
                {isTold && !isDone && time > now && `, in ${span(time - now)}`}
              </span>
            )}
          </li>
        ))}
      </ol>
    </section>
  );
}

const SHOWN_VOTERS = 5;

/** Earlier releases do not give the voters. */
export function Voters(vote: VoteState) {
  const { voters, names, tally, state } = vote;
  if (voters === undefined || state === "pending") return null;
  const tableOf = (some: readonly VoterState[]) => (
    <Table
      head={["Voter", "Vote", "Votes"]}
      rows={some.map(({ voter, support, weight }) => [
        <span key={voter} title={voter}>
          {withNames(voter, names)}
        </span>,
        SIDES[support],
        votes(BigInt(weight), tally.decimals),
      ])}
    />
  );
  const { largest = [] } = voters ?? {};
  return (
    <section class="panel voters">
      <h2>Who voted</h2>
      {largest.length > 0 && tableOf(largest.slice(0, SHOWN_VOTERS))}
      {largest.length > SHOWN_VOTERS && (
        <Fold title={`The next ${largest.length - SHOWN_VOTERS}`}>
          {() => tableOf(largest.slice(SHOWN_VOTERS))}
        </Fold>
      )}
      <p class="small soft">{votersInWords(vote)}</p>
    </section>
  );
}

/** Of a recording: what came of it. */
export const Ended = ({ gated, ungated }: Ending) => (
  <details class="panel">
    <summary>
      <h2>How it ended</h2>
    </summary>
    <p>Here, where riskier proposals need more votes: {outcomeInWords(gated.outcome)}.</p>
    <p>In an equal DAO without that rule: {outcomeInWords(ungated.outcome)}.</p>
  </details>
);

function outcomeInWords(outcome: Ending["ungated"]["outcome"]): string {
  switch (outcome.end) {
    case "executed":
      return `passed, and executed after ${span(outcome.hours * 3600)}`;
    case "defeated":
      return outcome.missingVotes > 0
        ? `defeated, ${outcome.missingVotes.toLocaleString("en-US")} votes short`
        : "defeated by the votes against it";
    case "waiting":
      return `passed, but not executed: ${outcome.why}`;
  }
}
