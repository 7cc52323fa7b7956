import type { LoanState, VoteOnLoan } from "../committee/page/borrower/types.ts";
import type { VoteState } from "../committee/page/types.ts";
import { healthInWords } from "./format.ts";
import { gapsOf } from "./standing.ts";
import { plainly } from "./vote-view/names.ts";

/** Interest moves a health by less than this share between two blocks. */
const SAME = 1e-4;

const voteOf = ({ marketId }: VoteOnLoan, known: readonly VoteState[]) =>
  known.find((vote) => vote.marketId === marketId);

/** Whether a proposal was tried as a whole, and leaves the loan as healthy as it is. */
export function isHarmless(effect: VoteOnLoan, health: number | null, known: readonly VoteState[]): boolean {
  const [after, vote] = [effect.after?.health, voteOf(effect, known)];
  return (
    after != null &&
    health !== null &&
    after > health * (1 - SAME) &&
    vote !== undefined &&
    gapsOf(vote).length === 0
  );
}

function effectInWords({ after }: VoteOnLoan, now: number | null): string {
  if (after === null) return "This node could not try it on this loan.";
  if (after.health === null)
    return after.isDue ? "It could be liquidated at once." : "It could not be liquidated at once.";
  const isSame = now !== null && Math.abs(after.health - now) < SAME * now;
  const health = `Its health would ${isSame ? "stay" : "be"} ${healthInWords(after.health)}.`;
  return after.isDue ? `${health} It could be liquidated at once.` : health;
}

/** What proposals would do to a loan, the worst first. */
export function LoanVotes({
  loan: { votes, health },
  known,
}: {
  readonly loan: LoanState;
  readonly known: readonly VoteState[];
}) {
  const rankOf = (effect: VoteOnLoan) =>
    effect.after?.isDue ? 0 : isHarmless(effect, health, known) ? 2 : 1;
  return (
    <section class="panel">
      <h3>What open votes would do to it</h3>
      {votes.length === 0 && <p>This node knows no proposal that may still be executed.</p>}
      {votes
        .toSorted((a, b) => rankOf(a) - rankOf(b))
        .map((effect) => {
          const vote = voteOf(effect, known);
          return (
            <div key={effect.marketId} class={["problem", "doubt", ""][rankOf(effect)]}>
              <a href={`#/vote/${effect.marketId}`}>
                {vote?.does[0] === undefined ? "A proposal" : plainly(vote.does[0], vote)}
              </a>
              <p>
                <b>{effectInWords(effect, health)}</b>
                {effect.after !== null &&
                  vote !== undefined &&
                  gapsOf(vote).length > 0 &&
                  " Part of the proposal was not read or not tried."}
              </p>
            </div>
          );
        })}
    </section>
  );
}
