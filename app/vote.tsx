import { UNKNOWN_GATE, conditionInWords, sentence } from "../committee/lib/words.ts";
import type { LoansState, VoteState } from "../committee/page/types.ts";
import { Ballot, Cancellation, Delegation, Execution } from "./ballot.tsx";
import { Check } from "./check.tsx";
import { hasPassed, isCancellable, isDraft, isFailing } from "./count.ts";
import type { Shown } from "./feeds.ts";
import { usd, utc, withNames } from "./format.ts";
import { CLASSES, bandsOf, classOf, gapsOf, isOpen, newestRiskOf, standingOf } from "./standing.ts";
import { Ended, Tally, Timeline, Voters } from "./tally.tsx";
import { Terms } from "./terms.tsx";
import { Badge, conditionWarningOf, originOf, plainly, told } from "./votes.tsx";

interface OneVoteProps extends Shown {
  /** The market id, or the id at the governor. */
  readonly id: string;
}

export function OneVote({ state, now, retry, player, id }: OneVoteProps) {
  const vote = state.votes.find(({ marketId, id: own }) => marketId === id || own === id);
  if (vote === undefined) {
    return (
      <>
        <h1>This node does not know this vote</h1>
        <p>
          <a href="#/">All votes</a>
        </p>
      </>
    );
  }
  const ending = player?.run.result.proposals?.find(({ gated }) => gated.proposalId === vote.id);
  const { chainId, block, committee } = state;
  const acting = { vote, chainId, onDone: retry };
  // In a recording nobody can vote, and there are no signatures.
  const isLive = player === null && !isDraft(vote);
  return (
    <article class="vote" key={vote.marketId}>
      <div>
        <h1 class="quote">“{vote.title || "No title"}”</h1>
        <p class="small soft">{withNames(originOf(vote), {})}</p>
      </div>
      <div class="columns">
        <div>
          <Verdict {...vote} />
          <Conditions {...vote} />
          <Borrowers {...vote} canAsk={player === null && committee.members > 0} />
          <Why {...vote} />
        </div>
        <div>
          <Tally vote={vote} now={now} />
          {isLive && <Ballot {...acting} />}
          {isLive &&
            (isCancellable(vote) ? <Cancellation {...acting} /> : <Execution {...acting} now={now} />)}
          <Timeline vote={vote} now={now} />
          <Voters {...vote} />
          {isLive && <Delegation {...acting} />}
          {isLive && vote.score !== null && (
            <Check
              chainId={chainId}
              marketId={vote.marketId}
              score={vote.score}
              vote={vote}
              onOutdated={retry}
            />
          )}
          {ending !== undefined && <Ended {...ending} />}
        </div>
        <div>
          <Calls {...vote} />
          <Addresses {...vote} />
          <details class="panel">
            <summary>
              <h2>The whole text</h2>
            </summary>
            <p class="text">{vote.text}</p>
          </details>
          <p class="small soft">As of {utc(block.time)}.</p>
        </div>
      </div>
    </article>
  );
}

const SHOWN_EFFECTS = 4;

function Verdict(vote: VoteState) {
  const standing = standingOf(vote);
  const does = vote.does.map((text, i) => <p key={i}>{plainly(text, vote)}</p>);
  const warning = conditionWarningOf(vote);
  return (
    <section class={`verdict ${standing.riskClass ?? "none"}`}>
      <p>
        <Badge {...standing} /> {standing.advice}
      </p>
      <dl>
        <dt class="label">What its calls do</dt>
        <dd>
          {does.slice(0, SHOWN_EFFECTS)}
          {does.length > SHOWN_EFFECTS && (
            <details>
              <summary>{does.length - SHOWN_EFFECTS} more</summary>
              {does.slice(SHOWN_EFFECTS)}
            </details>
          )}
        </dd>
      </dl>
      {warning !== null && <p class="doubt">{warning}</p>}
      {gapsOf(vote).map((gap) => (
        <p key={gap} class="doubt">
          {sentence(told(gap, vote))}
        </p>
      ))}
      <Terms of={effectsOf(vote)} />
    </section>
  );
}

const effectsOf = (vote: VoteState): string[] => vote.does.map((text) => plainly(text, vote));

function Conditions(vote: VoteState) {
  const { conditions = [] } = vote;
  if (conditions.length === 0 || !(isOpen(vote) || hasPassed(vote))) return null;
  return (
    <section class="panel">
      <h2>Its {conditions.length === 1 ? "condition" : "conditions"}</h2>
      {conditions.map((condition, i) => (
        <p key={i} class={isFailing(condition) ? "doubt" : ""}>
          {told(conditionInWords(condition), vote)}
        </p>
      ))}
      <Terms of={["spread"]} />
    </section>
  );
}

const SHOWN_REASONS = 3;

function Why(vote: VoteState) {
  const { why } = vote;
  const gaps = gapsOf(vote);
  const reasons = why
    .filter((reason) => !gaps.includes(reason))
    .map((reason) => <li key={reason}>{sentence(told(reason, vote))}</li>);
  return (
    <section class="panel">
      <h2>Why this risk score</h2>
      {reasons.length === 0 ? <p>No rule speaks against it.</p> : <ul>{reasons.slice(0, SHOWN_REASONS)}</ul>}
      {reasons.length > SHOWN_REASONS && (
        <details>
          <summary>{reasons.length - SHOWN_REASONS} more</summary>
          <ul>{reasons.slice(SHOWN_REASONS)}</ul>
        </details>
      )}
      <Score {...vote} />
      <Terms of={why} earlier={effectsOf(vote)} />
    </section>
  );
}

/** The newest score, and apart from it what the governor goes by. */
function Score(vote: VoteState) {
  const { risk, score, review } = vote;
  const [newest, bands] = [newestRiskOf(vote), bandsOf(vote)];
  if (newest === null) return null;
  const whole = (bps: number) => Math.floor(bps / 100);
  const fixed = risk?.reason === "scored" && risk.class !== classOf(newest, bands) ? risk : null;
  const isReview = score === null && review !== undefined;
  return (
    <>
      <p class="soft">
        Risk score: {whole(newest)} of 100{!isReview && `; high from ${whole(bands.strictFromBps)} on`}. This
        is not a probability.
        {isReview && " It is by the rules alone: no committee has signed it."}
      </p>
      {fixed !== null && (
        <p class="doubt">
          Its risk score was {whole(fixed.riskBps ?? 0)} when its class was fixed. So it needs the votes of a
          proposal of {CLASSES[fixed.class].words.toLowerCase()}, whatever its score is now.
        </p>
      )}
      {risk?.reason === "exempt" && (
        <p class="doubt">
          Its calls are exempt from the risk gate: it needs no extra votes, whatever its score.
        </p>
      )}
      {vote.isGateUnknown && <p class="doubt">{UNKNOWN_GATE}</p>}
      {risk === null && !vote.isGateUnknown && (
        <p class="soft">No risk gate was found for this proposal: the warning changes nothing in the vote.</p>
      )}
    </>
  );
}

/** What it does to the loans of the pools that the node knows. */
function Borrowers({ loans, canAsk }: VoteState & { readonly canAsk: boolean }) {
  if (loans?.length === 0) return null;
  return (
    <section class="panel">
      <h2>What changes for borrowers</h2>
      {loans === null && <p>This node is trying it out on every loan. That takes minutes the first time.</p>}
      {loans?.map((effect) => (
        <p key={effect.pool} class={effect.dueLoans > 0 ? "problem" : ""}>
          {loansInWords(effect)}
        </p>
      ))}
      {canAsk && <a href="#/loan">What it does to your loan</a>}
    </section>
  );
}

/** Less is what a price moves within a minute. */
const LEAST_USD = 1;

function loansInWords({ loans, dueLoans, dueUsd, borrowableUsd }: LoansState): string {
  const due = dueLoans === 1 ? "1 loan" : `${dueLoans} loans`;
  const room = ` Borrowers could take ${usd(Math.abs(borrowableUsd))} ${borrowableUsd > 0 ? "more" : "less"}.`;
  const liquidated =
    dueLoans > 0
      ? `${due} (${usd(dueUsd)}) could be liquidated at once.`
      : `None of ${loans} loans could be liquidated by it at once.`;
  return `${liquidated}${Math.abs(borrowableUsd) > LEAST_USD ? room : ""}`;
}

const Calls = (vote: VoteState) => (
  <section class="panel">
    <h2>All calls</h2>
    <ol class="calls">
      {vote.calls.map(({ path, words, problems, target, function: name, data }) => (
        <li key={path} class={path.includes(".") ? "inner" : ""}>
          <p>{told(words, vote)}</p>
          {problems.map((problem) => (
            <p key={problem} class="problem">
              {told(problem, vote)}
            </p>
          ))}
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
      ))}
    </ol>
  </section>
);

/** Every address in the sentences in full: a name or a shortened address can be imitated. */
function Addresses({ id, proposer = "0x", does, calls, why, names }: VoteState) {
  const text = [id === "draft" ? "" : proposer, ...does, ...why, ...calls.map(({ words }) => words)]
    .join(" ")
    .toLowerCase();
  const addresses = [...new Set(text.match(/0x[0-9a-f]{40}(?![0-9a-f])/g))];
  if (addresses.length === 0) return null;
  return (
    <details class="panel">
      <summary>
        <h2>Who is who</h2>
      </summary>
      <ul>
        {addresses.map((address) => (
          <li key={address}>
            {names[address] ?? "Unknown to this page"}
            <code>{address}</code>
          </li>
        ))}
      </ul>
    </details>
  );
}
