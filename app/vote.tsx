import type { ComponentChildren } from "preact";
import type { VoteRecord } from "../committee/page/propose/types.ts";
import type { CallState, VoteState, VotesState } from "../committee/page/types.ts";
import { Action, Ballot } from "./ballot.tsx";
import { Fold } from "./chart.tsx";
import { Check } from "./check.tsx";
import { Badge, Notices, Quorum } from "./decision.tsx";
import { isOutdated, useRoute } from "./feeds.ts";
import type { Shown } from "./feeds.ts";
import { utc } from "./format.ts";
import { loadOnVisit } from "./load-on-visit.tsx";
import { useOwnVote } from "./own-vote.ts";
import { ProposerText } from "./proposer-text.tsx";
import { Reasons, Timeline, Voters } from "./vote-history.tsx";
import { FoldedTerms } from "./terms.tsx";
import { findScales } from "./vote-view/bars.ts";
import { describeVote } from "./vote-view/describe.ts";
import type { VoteView } from "./vote-view/describe.ts";
import type { FindingsView } from "./vote-view/findings.ts";

interface OneVoteProps extends Shown {
  /** The market id, or the id at the governor. */
  readonly id: string;
}

export const OneVote = (props: OneVoteProps) => <FoundVote key={props.id} {...props} />;

/** The state and the count are the poll's, which goes on where a large answer fails. */
function joinVote(polled: VoteState | undefined, whole: VoteState | undefined): VoteState | undefined {
  if (polled === undefined) return whole;
  if (polled.isCut !== true) return { ...polled, text: whole?.text ?? "" };

  const { state, tally, risk, score } = polled;
  return whole && { ...whole, state, tally, risk, score };
}

/** The state has neither the texts nor the older votes, so the vote is also asked for by itself. */
function FoundVote({ id, ...shown }: OneVoteProps) {
  const { votes, olderVotes } = shown.state;
  const polled = votes.find(({ marketId, id: own }) => marketId === id || own === id);
  const isAsked = polled === undefined ? olderVotes !== undefined : polled.isTextLeftOut === true;
  const { answer, trouble } = useRoute<VotesState>(isAsked ? `/api/vote?id=${polled?.marketId ?? id}` : null);

  const whole = isAsked ? answer?.votes[0] : polled;
  const vote = joinVote(polled, whole);
  const lack = whole === undefined ? (trouble ?? "The node is being asked.") : undefined;

  if (vote !== undefined) return <Proposal key={vote.marketId} vote={vote} lack={lack} {...shown} />;
  if (isAsked && answer === null) return <p role="status">{lack}</p>;

  return (
    <>
      <h1>This node does not know this vote</h1>
      <p>
        <a href="#/">All votes</a>
      </p>
    </>
  );
}

interface ProposalProps extends Shown {
  readonly vote: VoteState;
  /** Why its text is not there. */
  readonly lack: string | undefined;
}

function Proposal({ vote, lack, ...shown }: ProposalProps) {
  const { state, now, retry, player } = shown;
  const chainId = player === null ? state.chainId : null;
  const own = useOwnVote(vote, vote.state === "pending" ? null : chainId);
  const ending = player?.run.result.proposals?.find(({ gated }) => gated.proposalId === vote.id);
  const hasRecord = chainId !== null && state.canPropose === true;
  const { answer: record, trouble } = useRoute<VoteRecord>(
    hasRecord ? `/api/vote-record?governor=${vote.governor}&id=${vote.id}` : null,
  );
  const view = describeVote(vote, {
    stages: record?.stages,
    now,
    scales: findScales(state.votes),
    chainId,
    own,
    ending,
    isOutdated: isOutdated(shown),
  });
  const acting = { vote, chainId: state.chainId, onDone: retry };

  return (
    <article class="vote">
      <div class="head">
        <h1 class="quote">{view.title}</h1>
        <Badge {...view.standing} />
        <span class="stage">{view.stage}</span>
        <p class="origin">{view.origin}</p>
      </div>
      <div class="columns">
        <div>
          <Verdict {...view} />
          {view.conditions.length > 0 && (
            <section class="panel">
              <h2>Its condition</h2>
              {drawLines(view.conditions)}
            </section>
          )}
        </div>
        <div>
          {view.ballot !== null && <Ballot {...acting} {...view.ballot} />}
          {view.action !== null && <Action {...acting} {...view.action} />}
          {view.timeline.length > 0 && <Timeline steps={view.timeline} chainId={state.chainId} />}
          {view.voters !== null && <Voters {...view.voters} />}
          {hasRecord && vote.state !== "pending" && (
            <Reasons vote={vote} record={record} hasFailed={trouble !== null} />
          )}
          {view.delegation !== null && <FoldedDelegation {...acting} note={view.delegation} />}
          {view.ending.length > 0 && <Folded title="How it ended">{drawLines(view.ending)}</Folded>}
        </div>
        <div>
          {view.loans.length > 0 && (
            <section class="panel">
              <h2>What changes for borrowers</h2>
              <Notices of={view.loans} />
              {chainId !== null && state.committee.members > 0 && (
                <a href="#/loan">What it does to your loan</a>
              )}
            </section>
          )}
          <Findings {...view.findings}>
            {chainId !== null && vote.score !== null && lack === undefined && (
              <Check
                chainId={chainId}
                marketId={vote.marketId}
                score={vote.score}
                vote={vote}
                onOutdated={retry}
              />
            )}
          </Findings>
          <section class="panel">
            <h2>All calls</h2>
            <Calls calls={view.calls} />
          </section>
          <WhoIsWho addresses={view.addresses} />
          <ProposerText text={vote.text} lack={lack} />
          <FoldedTerms of={[...view.effects, ...view.conditions, ...view.findings.reasons]} />
          <p class="small soft">As of {utc(state.block.time)}.</p>
        </div>
      </div>
    </article>
  );
}

interface DelegationProps {
  readonly vote: VoteState;
  readonly chainId: number;
  readonly note: string;
}

/** Checking an address takes a hash function, for which the first view has no room. */
const Delegation = loadOnVisit(async () => (await import("./delegation.tsx")).Delegation);

const FoldedDelegation = ({ vote: { token }, chainId, note }: DelegationProps) =>
  token == null ? null : (
    <Fold title="Delegate your votes">
      {() => <Delegation token={token} chainId={chainId} note={note} />}
    </Fold>
  );

interface Parent {
  readonly children: ComponentChildren;
}

export const Folded = ({ title, children }: Parent & { readonly title: string }) => (
  <details class="panel">
    <summary>
      <h2>{title}</h2>
    </summary>
    {children}
  </details>
);

export const drawLines = (lines: readonly string[]) => lines.map((line, i) => <p key={i}>{line}</p>);

/** The first few lines, and the others on demand. */
const Lines = ({ of, shown }: { readonly of: readonly string[]; readonly shown: number }) => (
  <>
    {drawLines(of.slice(0, shown))}
    {of.length > shown && (
      <details>
        <summary>{of.length - shown} more</summary>
        {drawLines(of.slice(shown))}
      </details>
    )}
  </>
);

const Verdict = (view: VoteView) => (
  <section class="panel verdict">
    <div class="does">
      <p class="label">{view.effectsLabel}</p>
      <Lines of={view.effects} shown={view.shownEffects} />
    </div>
    <Quorum {...view} />
    <Notices of={view.doubts} />
  </section>
);

const Findings = ({ reasons, score, children }: FindingsView & Parent) => (
  <section class="panel">
    <h2>Risk findings</h2>
    <div class="findings">
      <Lines of={reasons} shown={3} />
    </div>
    <p class="small soft">{score.join(" ")}</p>
    {children}
  </section>
);

export const WhoIsWho = ({ addresses }: Pick<VoteView, "addresses">) =>
  addresses.length === 0 ? null : (
    <Folded title="Who is who">
      {addresses.map(([name, address]) => (
        <p key={address}>
          {name}
          <code>{address}</code>
        </p>
      ))}
    </Folded>
  );

export const Calls = ({ calls }: Pick<VoteView, "calls">) => <ol class="calls">{calls.map(drawCall)}</ol>;

const drawCall = ({ path, words, problems, target, function: name, data }: CallState) => (
  <li key={path} class={path.includes(".") ? "inner" : ""}>
    <p>{words}</p>
    <Notices of={problems.map((text) => ({ text, tone: "problem" }))} />
    <details>
      <summary>Call {path} as code</summary>
      <code>
        to {target}
        <br />
        {name ?? "unknown function"}
        <br />
        {data}
      </code>
    </details>
  </li>
);
