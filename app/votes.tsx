import { withRiskNames } from "../committee/lib/words.ts";
import type { VoteState } from "../committee/page/types.ts";
import { hasPassed, isDraft, isFailing, tallyInWords } from "./count.ts";
import type { Shown } from "./feeds.ts";
import { withNames } from "./format.ts";
import { AtRisk } from "./market-table.tsx";
import { castInWords, useOwnVote } from "./own-vote.ts";
import { CLASSES, isOpen, standingOf } from "./standing.ts";
import type { Standing } from "./standing.ts";
import { Bars } from "./tally.tsx";
import { Terms } from "./terms.tsx";

export function Badge({ riskClass, words }: Pick<Standing, "riskClass" | "words">) {
  return (
    <span class={`badge ${riskClass ?? "none"}`}>
      <span aria-hidden="true">{riskClass === null ? "?" : CLASSES[riskClass].shape}</span> {words}
    </span>
  );
}

export function Votes({ state, now, player }: Shown) {
  const { votes: all, missingVotes } = state;
  const [open, passed] = [all.filter(isOpen), all.filter(hasPassed)];
  const over = all.filter((vote) => !isOpen(vote) && !hasPassed(vote));
  const cardsOf = (some: readonly VoteState[]) => (
    <>
      <ul class="cards">
        {some.map((vote) => (
          <Card key={vote.marketId} vote={vote} now={now} chainId={player === null ? state.chainId : null} />
        ))}
      </ul>
      <Terms of={some.flatMap(({ does }) => does.slice(0, 2))} />
    </>
  );
  const none = missingVotes === undefined ? "No vote is open" : "No open vote was found";
  return (
    <>
      <section>
        <h1>{open.length === 0 ? none : open.every(isDraft) ? "A draft" : "Open votes"}</h1>
        <p class="soft">
          {open.length > 0 && "What each proposal does, whatever its title says. "}
          {open.some(({ risk }) => risk !== null) && "A riskier one needs more votes."}
          {open.length === 0 &&
            missingVotes === undefined &&
            state.committee.members > 0 &&
            "A new proposal appears here after the nodes' next round."}
        </p>
        {missingVotes !== undefined && <p class="doubt">{missingVotes}</p>}
        {open.length > 0 && cardsOf(open)}
      </section>
      {passed.length > 0 && (
        <section>
          <h2>Passed, and waiting for execution</h2>
          {cardsOf(passed)}
        </section>
      )}
      <AtRisk {...state} now={now} />
      {over.length > 0 && (
        <details open={open.length === 0}>
          <summary>
            <h2>Ended votes ({over.length})</h2>
          </summary>
          <section>{cardsOf(over)}</section>
        </details>
      )}
    </>
  );
}

/** A sentence about a vote, with names for its addresses and scores. */
export const told = (text: string, { names, conditions }: VoteState): string =>
  withNames(withRiskNames(text, conditions), names);

/** The same without the function's name: that stands with the calls. */
export const plainly = (does: string, vote: VoteState): string =>
  told(does.replace(/ by \w+\(\S*\)(?=\.$)/, ""), vote);

/** The DAO and the proposer. Earlier releases give the proposer only among the names. */
export function originOf(vote: VoteState): string {
  const { dao, names } = vote;
  const proposer = vote.proposer ?? Object.keys(names).find((address) => names[address] === "the proposer");
  if (proposer === undefined || isDraft(vote)) return dao;
  const name = names[proposer] ?? "the proposer";
  return `${dao}, proposed by ${name === "the proposer" ? proposer : `${name} (${proposer})`}`;
}

/** What speaks against a vote's conditions; null if nothing does, or the vote is over. */
export function conditionWarningOf(vote: VoteState): string | null {
  const conditions = isOpen(vote) || hasPassed(vote) ? (vote.conditions ?? []) : [];
  if (conditions.some(({ fault }) => fault !== undefined))
    return "Its condition is not what it seems: do not rely on it.";
  return conditions.some(isFailing) ? "Its condition fails now, so it could not be executed." : null;
}

interface CardProps {
  readonly vote: VoteState;
  readonly now: number;
  /** Null in a recording, where nobody can have voted. */
  readonly chainId: number | null;
}

function Card({ vote, now, chainId }: CardProps) {
  // A DAO has hundreds of ended votes, and each would take requests of the wallet.
  const cast = useOwnVote(vote, vote.state === "active" || hasPassed(vote) ? chainId : null)?.cast ?? null;
  const standing = standingOf(vote);
  const [first = "It has no calls.", second, ...rest] = vote.does;
  const due = vote.loans?.reduce((sum, { dueLoans }) => sum + dueLoans, 0) ?? 0;
  const warning = conditionWarningOf(vote);
  return (
    <li>
      <a class={`card ${standing.riskClass ?? "none"}`} href={`#/vote/${vote.marketId}`}>
        <p>
          <Badge {...standing} />
        </p>
        <h2 class="quote">“{vote.title || "No title"}”</h2>
        <div class="does">
          <p class="label">What its calls do</p>
          <p>
            <b>{plainly(first, vote)}</b>
          </p>
          {second !== undefined && (
            <p>
              {plainly(second, vote)} {rest.length > 0 && <span class="soft">And {rest.length} more.</span>}
            </p>
          )}
        </div>
        {due > 0 && !first.includes("liquidated") && (
          <p class="problem">{due === 1 ? "1 loan" : `${due} loans`} could be liquidated at once.</p>
        )}
        {warning !== null && <p class="doubt">{warning}</p>}
        <div class="foot">
          {vote.state !== "pending" && !vote.tally.isUnknown && <Bars vote={vote} />}
          <p>{tallyInWords(vote, now)}</p>
          {cast !== null && (
            <p>
              <b>{castInWords(cast)}.</b>
            </p>
          )}
          <p class="small soft">{withNames(originOf(vote), {})}</p>
        </div>
      </a>
    </li>
  );
}
