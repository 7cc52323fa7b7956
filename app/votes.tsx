import { useState } from "preact/hooks";
import type { VoteState, VotesState } from "../committee/page/types.ts";
import { hasPassed, isUnproposed } from "./count.ts";
import { Badge, Quorum } from "./decision.tsx";
import { isOutdated, useRoute } from "./feeds.ts";
import type { Shown } from "./feeds.ts";
import { count } from "./format.ts";
import { loadOnVisit } from "./load-on-visit.tsx";
import { useOwnVote } from "./own-vote.ts";
import { isOpen } from "./standing.ts";
import { FoldedTerms } from "./terms.tsx";
import { findScales } from "./vote-view/bars.ts";
import { describeVote } from "./vote-view/describe.ts";
import type { VoteContext } from "./vote-view/describe.ts";

const Verdicts = loadOnVisit(async () => (await import("./markets/headline.tsx")).Verdicts);

export function Votes(shown: Shown) {
  const { state, now, player } = shown;
  const { votes: all, missingVotes, olderVotes = 0, unlistedVotes } = state;
  const open = all.filter(isOpen);
  const passed = all.filter(hasPassed);
  const over = all.filter((vote) => !isOpen(vote) && !hasPassed(vote));

  const [wantsOlder, setWantsOlder] = useState(false);
  const { answer: older, trouble } = useRoute<VotesState>(wantsOlder ? "/api/votes" : null);

  const context = {
    now,
    scales: findScales(all),
    isOutdated: isOutdated(shown),
    chainId: player === null ? state.chainId : null,
  };
  const drawCards = (some: readonly VoteState[]) => (
    <ul class="cards">
      {some.map((vote) => (
        <Card key={vote.marketId} vote={vote} {...context} />
      ))}
    </ul>
  );

  const none = missingVotes === undefined ? "No vote is open" : "No open vote was found";
  return (
    <>
      <section>
        <h1>{open.length === 0 ? none : open.every(isUnproposed) ? "A new proposal" : "Open votes"}</h1>
        {open.length === 0 && missingVotes === undefined && state.committee.members > 0 && (
          <p class="soft">A new proposal appears here after the nodes' next round.</p>
        )}
        {missingVotes !== undefined && <p class="doubt">{missingVotes}</p>}
        {open.length > 0 && drawCards(open)}
        {state.canPropose === true && player === null && (
          <p class="buttons">
            <a class="button" href="#/propose">
              New proposal
            </a>
            <a class="button" href="#/account">
              My votes and delegate
            </a>
          </p>
        )}
      </section>
      {passed.length > 0 && (
        <section>
          <h2>Passed, and waiting for execution</h2>
          {drawCards(passed)}
        </section>
      )}
      {(state.markets.length > 0 || state.seatless?.hasPools === true) && <Verdicts {...shown} />}
      {over.length > 0 && (
        <details open={open.length === 0}>
          <summary>
            <h2>Ended votes ({over.length + olderVotes})</h2>
          </summary>
          {drawCards(over)}
          {older !== null && drawCards(older.votes)}
          {older === null && olderVotes > 0 && (
            <p>
              <button
                type="button"
                class="quiet"
                onClick={() => {
                  setWantsOlder(true);
                }}
              >
                Show {count(olderVotes, "older vote")}
              </button>{" "}
              {trouble}
            </p>
          )}
        </details>
      )}
      {unlistedVotes !== undefined && (
        <p class="small soft">
          This page leaves out {count(unlistedVotes, "proposal")} that the node has found.
        </p>
      )}
      <FoldedTerms of={all.flatMap(({ does }) => does)} />
    </>
  );
}

function Card({ vote, ...context }: Omit<VoteContext, "own"> & { readonly vote: VoteState }) {
  // A DAO has hundreds of ended votes, and each would take requests of the wallet.
  const own = useOwnVote(vote, vote.state === "active" || hasPassed(vote) ? context.chainId : null);
  const view = describeVote(vote, { ...context, own });
  const { standing, effects, shownEffects, ballot } = view;

  return (
    <li>
      <a class="card" href={`#/vote/${vote.marketId}`}>
        <div class="head">
          <Badge {...standing} />
          <h2 class="quote">{view.title}</h2>
          <span class="stage">{view.stage}</span>
        </div>
        <div class="does">
          <p class="label">{view.effectsLabel}</p>
          {effects.slice(0, shownEffects).map((effect, i) => (
            <p key={i}>{effect}</p>
          ))}
          {effects.length > shownEffects && (
            <p class="soft">And {vote.isCut === true ? "" : effects.length - shownEffects} more.</p>
          )}
        </div>
        <Quorum {...view} />
        <p class="origin">
          {ballot?.cast != null && <b>{ballot.cast}. </b>}
          {view.origin}
        </p>
      </a>
    </li>
  );
}
