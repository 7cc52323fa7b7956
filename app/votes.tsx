import type { PageState, VoteState } from "../committee/page/types.ts";
import type { Shown } from "./feeds.ts";
import { chanceOf, span, titleOf, utc, votes, withNames } from "./format.ts";
import { CLASSES, isOpen, standingOf } from "./standing.ts";
import type { Standing } from "./standing.ts";

export function Badge({ riskClass, words }: Pick<Standing, "riskClass" | "words">) {
  return (
    <span class={`badge ${riskClass ?? "none"}`}>
      <span aria-hidden="true">{riskClass === null ? "?" : CLASSES[riskClass].shape}</span> {words}.
    </span>
  );
}

const hasPassed = ({ state }: VoteState): boolean => state === "succeeded" || state === "queued";

/** Calls that nobody has proposed yet. */
export const isDraft = ({ id }: VoteState): boolean => id === "draft";

export function Votes({ state: { votes: all, markets }, now }: Shown) {
  const [open, passed] = [all.filter(isOpen), all.filter(hasPassed)];
  const over = all.filter((vote) => !isOpen(vote) && !hasPassed(vote));
  const cardsOf = (some: readonly VoteState[]) => (
    <ul class="cards">
      {some.map((vote) => (
        <Card key={vote.marketId} vote={vote} now={now} />
      ))}
    </ul>
  );
  return (
    <>
      <section>
        <h1>{open.length === 0 ? "No vote is open" : open.every(isDraft) ? "A draft" : "Open votes"}</h1>
        <p class="soft">
          {open.length > 0 && "What each proposal does, whatever its text says. "}
          {open.some(({ risk }) => risk !== null) && "A riskier one needs more votes."}
        </p>
      </section>
      {open.length > 0 && cardsOf(open)}
      {passed.length > 0 && (
        <section>
          <h2>Passed, and waiting for execution</h2>
          {cardsOf(passed)}
        </section>
      )}
      <AtRisk markets={markets} />
      {over.length > 0 && (
        <details open={open.length === 0}>
          <summary>
            <h2>Ended votes ({over.length})</h2>
          </summary>
          {cardsOf(over)}
        </details>
      )}
    </>
  );
}

/** Without the function's name: that stands with the calls. */
export const plainly = (does: string, { names }: VoteState): string =>
  withNames(does.replace(/ by \w+\(\S*\)(?=\.$)/, ""), names);

/** The DAO and the proposer. Earlier releases give the proposer only among the names. */
export function originOf(vote: VoteState): string {
  const { dao, names } = vote;
  const proposer = vote.proposer ?? Object.keys(names).find((address) => names[address] === "the proposer");
  if (proposer === undefined || isDraft(vote)) return dao;
  const name = names[proposer] ?? "the proposer";
  return `${dao}, proposed by ${name === "the proposer" ? proposer : `${name} (${proposer})`}`;
}

function Card({ vote, now }: { readonly vote: VoteState; readonly now: number }) {
  const standing = standingOf(vote);
  const [first = "It does nothing.", second, ...rest] = vote.does;
  const due = vote.loans?.reduce((sum, { dueLoans }) => sum + dueLoans, 0) ?? 0;
  const isFailing = (isOpen(vote) || hasPassed(vote)) && vote.conditions?.some(({ holds }) => !holds);
  return (
    <li>
      <a class={`card ${standing.riskClass ?? "none"}`} href={`#/vote/${vote.marketId}`}>
        <p>
          <Badge {...standing} /> {standing.advice}
        </p>
        <h2>{plainly(first, vote)}</h2>
        {second !== undefined && (
          <p>
            {plainly(second, vote)} {rest.length > 0 && <span class="soft">And {rest.length} more.</span>}
          </p>
        )}
        {due > 0 && !first.includes("liquidated") && (
          <p class="problem">{due === 1 ? "1 loan" : `${due} loans`} could be liquidated at once.</p>
        )}
        <p class="soft quote">Its text says “{vote.title}”</p>
        <p>{tallyInWords(vote, now)}</p>
        {isFailing && <p class="doubt">Its condition fails now, so it could not be executed.</p>}
        <p class="soft">{withNames(originOf(vote), {})}</p>
      </a>
    </li>
  );
}

/** The markets that stand worst, for whoever came for the votes. */
function AtRisk({ markets }: Pick<PageState, "markets">) {
  const worst = markets
    .flatMap(({ score, ...market }) => (score === null ? [] : [{ ...market, score }]))
    .sort((a, b) => b.score.scoreBps - a.score.scoreBps)
    .slice(0, 3);
  if (worst.length === 0) return null;
  return (
    <section>
      <h2>Markets at risk now</h2>
      <ul class="plain">
        {worst.map(({ score, ...market }) => (
          <li key={market.id}>
            <b>{titleOf(market)}</b>: {chanceOf(market, score.scoreBps).join(" ")}
          </li>
        ))}
      </ul>
      <a href="#/markets">All markets</a>
    </section>
  );
}

export function countOf({ tally }: VoteState) {
  const [inFavour, against] = [BigInt(tally.for), BigInt(tally.against)];
  const cast = inFavour + BigInt(tally.abstain);
  const needed = tally.needed === null ? null : BigInt(tally.needed);
  const missing = needed === null || cast >= needed ? 0n : needed - cast;
  return { cast, needed, missing, isAhead: inFavour > against };
}

/** Where a vote stands, in one line. */
export function tallyInWords(vote: VoteState, now: number): string {
  const { opensAt, closesAt, tally } = vote;
  const { needed, missing, isAhead } = countOf(vote);
  const short = `${votes(missing, tally.decimals, "up")} votes`;
  switch (vote.state) {
    case "pending":
      return isDraft(vote) ? "A draft: nobody has proposed it yet" : `Voting opens ${utc(opensAt)}`;
    case "active": {
      const stand =
        needed === null
          ? "Voting has begun"
          : missing > 0n
            ? `Would fail now: ${short} short`
            : isAhead
              ? "Would pass now"
              : "Would fail now: no majority for it";
      return `${stand} · closes in ${span(Math.max(0, closesAt - now))}`;
    }
    case "defeated":
      return missing > 0n
        ? `Defeated: ${short} short`
        : isAhead
          ? "Defeated"
          : "Defeated: no majority for it";
    case "succeeded":
      return "Passed, not executed yet";
    case "queued":
      return "Passed and queued, not executed yet";
    case "executed":
      return "Passed and executed";
    case "canceled":
      return "Cancelled";
    case "expired":
      return "Passed, but never executed";
  }
}
