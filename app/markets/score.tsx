import type { ComponentChildren } from "preact";
import type { MarketState, PoolState, ScoreState } from "../../committee/page/types.ts";
import { nameStoppedLoans } from "../at-risk.ts";
import { Fold, Table } from "../chart.tsx";
import { Check } from "../check.tsx";
import type { Shown } from "../feeds.ts";
import { chanceOf, exactly, percent, span, titleOf, usd, withNames } from "../format.ts";
import { Causes } from "./causes.tsx";
import { formatChance } from "./words.ts";

const STOPPED: Readonly<Record<NonNullable<MarketState["rung"]>, string | null>> = {
  none: null,
  "borrowing-off": "New loans of it are stopped. Adding collateral, repaying and withdrawing go on.",
  "ltv-zero": "New loans against it are stopped. That alone stops no repayment or liquidation.",
  frozen: "It is frozen: no new loans. That alone stops no repayment or liquidation.",
  paused:
    "It is paused. On most protocols, nobody can then repay or withdraw; on Compound v2, both go on, and on Venus, repaying does.",
};

/** Beside an LTV: it is of no use for what nobody can borrow. */
export function StoppedLoans({ markets }: Pick<Shown["state"], "markets">) {
  const names = nameStoppedLoans(markets);
  if (names === null) return null;

  return (
    <p class="problem">
      New loans of {names} are stopped, against every collateral. An eMode may still lend.
    </p>
  );
}

interface MarketProps extends Shown {
  readonly market: MarketState;
  /** A caveat, which stands right below the score. */
  readonly children: ComponentChildren;
}

/** One score of an asset or a pool, with its reasons and its check. */
export function Score({ market, state, now, player, retry, children }: MarketProps) {
  const { score, pool, ltv, rung } = market;
  const [, event] = chanceOf(market, 0);
  const stopped = rung === null ? null : STOPPED[rung];
  return (
    <li class="card">
      <h2>{titleOf(market)}</h2>
      {market.unsupported !== undefined ? (
        <p class="problem">This market gets no score. {market.unsupported}</p>
      ) : score === null ? (
        <p>No score yet.</p>
      ) : (
        <>
          <p class="big">{formatChance(market, score.scoreBps)}</p>
          <p>{event}</p>
          <Doubt {...score} age={now - score.observedAt} maxAge={state.committee.maxAgeSeconds} />
        </>
      )}
      {children}
      {pool !== null && <Unjudged {...pool} />}
      {pool !== null && (
        <Fold title="What falls would do to the whole pool">{() => <Falls {...pool} />}</Fold>
      )}
      <Members {...market} />
      <Causes {...market} />
      {ltv !== null && (
        <p>
          {ltv.nowBps === 0
            ? "No new loans against it"
            : `New loans: up to ${exactly(ltv.nowBps)} of their collateral's value`}
          {ltv.nowBps !== ltv.calmBps && ` (normally ${exactly(ltv.calmBps)})`}.
        </p>
      )}
      {stopped !== null && <p class="problem">{stopped}</p>}
      {ltv !== null && <StoppedLoans markets={state.markets} />}
      {/* A recording has no signatures. */}
      {player === null && score !== null && (
        <Check
          chainId={state.chainId}
          marketId={market.id}
          score={score}
          market={market}
          onOutdated={retry}
        />
      )}
    </li>
  );
}

/** What a pool's score says nothing about. */
const Unjudged = ({ judgedShare = 1, flags = [] }: PoolState) => (
  <>
    {judgedShare < 1 && (
      <p class="problem">{exactly(Math.floor(judgedShare * 1e3) * 10)} of the debt was judged.</p>
    )}
    {flags.map((flag) => (
      <p key={flag} class="soft">
        {withNames(flag, {})}
      </p>
    ))}
  </>
);

/** What becomes of a pool's loans when prices fall. */
const Falls = ({ falls, debtUsd }: PoolState) => (
  <Table
    caption={`Of ${usd(debtUsd)} lent`}
    head={["If prices fall by", "Collateral sold", "Lost"]}
    rows={falls.map((fall) => [
      fall.asset === undefined
        ? percent(fall.fallBps)
        : `${withNames(fall.asset, {})} alone: ${percent(fall.fallBps)}`,
      usd(fall.liquidatedUsd),
      usd(fall.badDebtUsd),
    ])}
  />
);

/** What keeps a score from saying much about now. */
function Doubt({ status, age, maxAge }: Pick<ScoreState, "status"> & Record<"age" | "maxAge", number>) {
  if (status === "stale" || age > maxAge)
    return (
      <p class="problem">
        This score is {age > 0 ? `${span(age)} old` : "stale"}. It says nothing about now.
      </p>
    );
  if (status === "degraded")
    return <p class="problem">Inputs were missing or unusual. Limits may tighten, not loosen.</p>;
  return null;
}

function Members(market: MarketState) {
  const said = market.members.flatMap(({ scoreBps }) => scoreBps ?? []);
  if (said.length === 0) return null;

  const range = new Set([Math.min(...said), Math.max(...said)].map((bps) => formatChance(market, bps)));

  return (
    <p class="soft">
      {said.length} nodes say {[...range].join(" to ")}.
    </p>
  );
}
