import type { PageState } from "../committee/page/types.ts";
import { currentScoreOf, isAtRisk, levelInWords, stopOf } from "./at-risk.ts";
import { chanceOf, titleOf } from "./format.ts";

type Props = Pick<PageState, "markets" | "committee"> & { readonly now: number };

const MOST_LISTED = 5;

/** The markets that are at risk, for whoever came for the votes. */
export function AtRisk({ markets, ...props }: Props) {
  if (markets.length === 0) return null;
  const risky = markets
    .filter((market) => isAtRisk(market, props))
    .sort((a, b) => (b.score?.scoreBps ?? 0) - (a.score?.scoreBps ?? 0));
  const unknown = markets.filter((market) => isAtRisk(market, props) === null).length;
  return (
    <section class="panel">
      <h2>
        {risky.length > 0
          ? "Markets at risk now"
          : unknown > 0
            ? "Markets"
            : "No market's score is at its alarm level"}
      </h2>
      <ul class="risky">
        {risky.slice(0, MOST_LISTED).map((market) => {
          const [score, stop] = [currentScoreOf(market, props), stopOf(market)];
          return (
            <li key={market.id}>
              <b>{titleOf(market)}</b>:{" "}
              {score === null ? "no current score" : chanceOf(market, score.scoreBps).join(" ")}.{" "}
              {stop === null ? <span class="soft">{levelInWords(market)}</span> : `${stop}.`}
            </li>
          );
        })}
        {risky.length > MOST_LISTED && <li>And {risky.length - MOST_LISTED} more.</li>}
      </ul>
      {unknown > 0 && (
        <p class="soft">
          The risk of {unknown} of {markets.length} markets cannot be judged: they have no current score, or
          no alarm level.
        </p>
      )}
      <a href="#/markets">All markets</a>
    </section>
  );
}
