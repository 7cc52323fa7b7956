import type { VoteState } from "../committee/page/types.ts";
import { span, utc, votes } from "./format.ts";
import type { Ending } from "./run.ts";
import { isOpen } from "./standing.ts";
import { countOf, isDraft, tallyInWords } from "./votes.tsx";

export function Tally({ vote, now }: { readonly vote: VoteState; readonly now: number }) {
  const { tally, state, closesAt, risk } = vote;
  const { cast, needed } = countOf(vote);
  const neededIn = (amount: bigint) => votes(amount, tally.decimals, "up");
  const own = tally.neededWithoutGate === null ? null : BigInt(tally.neededWithoutGate);
  return (
    <section class="tally">
      <h2>The vote</h2>
      {state === "pending" ? (
        <p>
          {tallyInWords(vote, now)}. {!isDraft(vote) && "The votes needed are known then."}
        </p>
      ) : (
        <>
          {needed !== null && (
            <p>
              <span class="big">{votes(cast, tally.decimals)} votes</span> count towards the{" "}
              {neededIn(needed)} that it needs.
            </p>
          )}
          <Bars {...tally} needed={needed ?? 0n} />
          <p>
            {tallyInWords(vote, now)}
            {state === "active" && ` (${utc(closesAt)})`}.
          </p>
        </>
      )}
      {needed !== null && own !== null && own !== needed && (
        <p>It needs so many because of its risk: without that, {neededIn(own)} would do.</p>
      )}
      {isOpen(vote) && risk !== null && risk.extraDelaySeconds > 0 && (
        <p>If it passes, its execution waits {span(risk.extraDelaySeconds)} longer than usual.</p>
      )}
    </section>
  );
}

/** Abstaining votes count towards what is needed, those against do not. The words say the same. */
function Bars({
  needed,
  decimals,
  ...tally
}: Omit<VoteState["tally"], "needed"> & { readonly needed: bigint }) {
  const [inFavour, against, abstain] = [BigInt(tally.for), BigInt(tally.against), BigInt(tally.abstain)];
  const most = [1n, needed, inFavour + abstain, against].reduce((max, one) => (one > max ? one : max));
  const width = (amount: bigint) => `${Number((amount * 1000n) / most) / 10}%`;
  return (
    <div class="bars">
      <p>
        For {votes(inFavour, decimals)}
        {abstain > 0n && `, abstaining ${votes(abstain, decimals)}`}
      </p>
      <div class="track" aria-hidden="true">
        <span class="bar" style={{ width: width(inFavour) }} />
        <span class="bar abstain" style={{ width: width(abstain) }} />
        {needed > 0n && <span class="mark" style={{ left: width(needed) }} />}
      </div>
      <p>Against {votes(against, decimals)}</p>
      <div class="track" aria-hidden="true">
        <span class="bar against" style={{ width: width(against) }} />
      </div>
    </div>
  );
}

/** Of a recording: what came of it. */
export const Ended = ({ gated, ungated }: Ending) => (
  <details>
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
