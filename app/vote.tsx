import { sentence } from "../committee/lib/words.ts";
import type { LoansState, VoteState } from "../committee/page/types.ts";
import { Ballot, Delegation, Execution } from "./ballot.tsx";
import { Check } from "./check.tsx";
import type { Shown } from "./feeds.ts";
import { exactly, usd, utc, withNames } from "./format.ts";
import { CLASSES, bandsOf, classOf, gapsOf, isOpen, newestRiskOf, standingOf } from "./standing.ts";
import { Ended, Tally } from "./tally.tsx";
import { Badge, isDraft, originOf, plainly } from "./votes.tsx";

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
      <Verdict {...vote} />
      <div class="columns">
        <div>
          <Conditions {...vote} />
          <Why {...vote} />
          <Borrowers {...vote} canAsk={player === null && committee.members > 0} />
          <Calls {...vote} />
          <Addresses {...vote} />
          <details>
            <summary>
              <h2>The whole text</h2>
            </summary>
            <p class="text">{vote.text}</p>
          </details>
        </div>
        <div>
          <Tally vote={vote} now={now} />
          {isLive && vote.state === "active" && <Ballot {...acting} />}
          {isLive && <Execution {...acting} now={now} />}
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
          <p class="soft">As of {utc(block.time)}.</p>
        </div>
      </div>
    </article>
  );
}

const SHOWN_EFFECTS = 4;

function Verdict(vote: VoteState) {
  const standing = standingOf(vote);
  const does = vote.does.map((text, i) => <p key={i}>{plainly(text, vote)}</p>);
  return (
    <section class={`verdict ${standing.riskClass ?? "none"}`}>
      <h1>
        <Badge {...standing} /> {standing.advice}
      </h1>
      <dl>
        <dt class="soft">The text says</dt>
        <dd class="quote">“{vote.title}”</dd>
        <dt class="soft">It does</dt>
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
      {gapsOf(vote).map((gap) => (
        <p key={gap} class="doubt">
          {sentence(withNames(gap, vote.names))}
        </p>
      ))}
      <p class="soft">{originOf(vote)}</p>
    </section>
  );
}

/** A hundredth of a percent can decide a condition. */
const toLastDigit = (bps: number): string => (bps % 10 === 0 ? exactly(bps) : `${bps / 100}\u00a0%`);

function Conditions(vote: VoteState) {
  const { conditions = [], names, state } = vote;
  if (conditions.length === 0 || !(isOpen(vote) || state === "succeeded" || state === "queued")) return null;
  return (
    <section>
      <h2>Its {conditions.length === 1 ? "condition" : "conditions"}</h2>
      {conditions.map(({ marketId, belowBps, nowBps, holds }, i) => (
        <p key={i} class={holds ? "" : "doubt"}>
          The score of {withNames(marketId, names)} must be below <b>{toLastDigit(belowBps)}</b> when it is
          executed.{" "}
          {nowBps === null ? (
            "There is no fresh score now"
          ) : (
            <>
              With its spread it is <b>{toLastDigit(nowBps)}</b> now
            </>
          )}
          , so the condition {holds ? "holds" : "fails"}.
        </p>
      ))}
    </section>
  );
}

const SHOWN_REASONS = 3;

function Why(vote: VoteState) {
  const { why, names } = vote;
  const gaps = gapsOf(vote);
  const reasons = why
    .filter((reason) => !gaps.includes(reason))
    .map((reason) => <li key={reason}>{sentence(withNames(reason, names))}</li>);
  return (
    <section>
      <h2>Why</h2>
      {reasons.length === 0 ? <p>No rule speaks against it.</p> : <ul>{reasons.slice(0, SHOWN_REASONS)}</ul>}
      {reasons.length > SHOWN_REASONS && (
        <details>
          <summary>{reasons.length - SHOWN_REASONS} more</summary>
          <ul>{reasons.slice(SHOWN_REASONS)}</ul>
        </details>
      )}
      <Score {...vote} />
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
        Risk: {whole(newest)} of 100{!isReview && `; high from ${whole(bands.strictFromBps)} on`}. This is not
        a probability.
        {isReview && " It is by the rules alone: no committee has signed it."}
      </p>
      {fixed !== null && (
        <p class="doubt">
          Its risk was {whole(fixed.riskBps ?? 0)} when the governor fixed its class. So it needs the votes of
          a proposal of {CLASSES[fixed.class].words.toLowerCase()}, whatever its score is now.
        </p>
      )}
      {risk?.reason === "exempt" && (
        <p class="doubt">
          The governor exempts its calls from the risk gate: it needs no extra votes, whatever its score.
        </p>
      )}
      {risk === null && (
        <p class="soft">This DAO's governor has no risk gate: the warning changes nothing in the vote.</p>
      )}
    </>
  );
}

/** What it does to the loans of the pools that the node knows. */
function Borrowers({ loans, canAsk }: VoteState & { readonly canAsk: boolean }) {
  if (loans?.length === 0) return null;
  return (
    <section>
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
  const room = `Borrowers could take ${usd(Math.abs(borrowableUsd))} ${borrowableUsd > 0 ? "more" : "less"}.`;
  const said = [
    ...(dueLoans > 0 ? [`${due} (${usd(dueUsd)}) could be liquidated at once.`] : []),
    ...(Math.abs(borrowableUsd) > LEAST_USD ? [room] : []),
  ];
  return said.length > 0 ? said.join(" ") : `None of ${loans} loans could be liquidated by it at once.`;
}

const Calls = ({ calls, names }: VoteState) => (
  <section>
    <h2>All that it does</h2>
    <ol class="calls">
      {calls.map(({ path, words, problems, target, function: name, data }) => (
        <li key={path} class={path.includes(".") ? "inner" : ""}>
          <p>{withNames(words, names)}</p>
          {problems.map((problem) => (
            <p key={problem} class="problem">
              {withNames(problem, names)}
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
function Addresses({ does, calls, why, names }: VoteState) {
  const text = [...does, ...why, ...calls.map(({ words }) => words)].join(" ").toLowerCase();
  const addresses = [...new Set(text.match(/0x[0-9a-f]{40}(?![0-9a-f])/g))];
  if (addresses.length === 0) return null;
  return (
    <details>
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
