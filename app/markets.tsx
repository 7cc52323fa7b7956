import { useEffect, useState } from "preact/hooks";
import type { MarketState, PoolState, ScoreState } from "../committee/page/types.ts";
import { Chart, Fold, Table } from "./chart.tsx";
import { Check } from "./check.tsx";
import { wordsOf } from "./feeds.ts";
import type { Past, Shown } from "./feeds.ts";
import { chanceOf, exactly, percent, span, titleOf, usd, withNames } from "./format.ts";

const STOPPED: Readonly<Record<NonNullable<MarketState["rung"]>, string | null>> = {
  none: null,
  "borrowing-off": "The guardian stopped new loans of it.",
  "ltv-zero": "The guardian stopped new loans against it.",
  frozen: "The guardian froze it: no new deposits and no new loans.",
  paused: "The guardian paused it: nothing moves, withdrawals neither.",
};

export function Markets(shown: Shown) {
  const { markets, committee } = shown.state;
  const sorted = markets.toSorted((a, b) => (b.score?.scoreBps ?? -1) - (a.score?.scoreBps ?? -1));
  return (
    <>
      <h1>Markets</h1>
      <p class="soft">
        How likely each price is to fall: the median of {committee.members} nodes, of which {committee.needed}{" "}
        must answer. Where a fall is likely, new loans get smaller; that does not protect old ones.
      </p>
      <ul class="cards">
        {sorted.map((market) => (
          <Market key={market.id} market={market} {...shown} />
        ))}
      </ul>
    </>
  );
}

interface MarketProps extends Shown {
  readonly market: MarketState;
}

/** Where there is room for charts. */
const DESK = "(min-width: 60rem)";

function Market({ market, state, now, readPast, player }: MarketProps) {
  const { kind, score, pool, priceUsd, ltv, rung } = market;
  const [chance, event] = chanceOf(market, score?.scoreBps ?? 0);
  const stopped = rung === null ? null : STOPPED[rung];
  return (
    <li class="card">
      <h2>
        {titleOf(market)} {kind === "price" && priceUsd !== null && <span class="soft">{usd(priceUsd)}</span>}
      </h2>
      {market.unsupported !== undefined ? (
        <p class="problem">This market gets no score. {market.unsupported}</p>
      ) : score === null ? (
        <p>No score yet.</p>
      ) : (
        <>
          <p class="big">{chance}</p>
          <p>{event}</p>
          <Doubt {...score} age={now - score.observedAt} maxAge={state.committee.maxAgeSeconds} />
        </>
      )}
      {pool !== null && <Unjudged {...pool} />}
      {pool !== null && <Falls {...pool} />}
      <Members {...market} />
      {ltv !== null && (
        <p>
          {ltv.nowBps === 0
            ? "No new loans against it"
            : `New loans: up to ${exactly(ltv.nowBps)} of their collateral's value`}
          {ltv.nowBps !== ltv.calmBps && ` (normally ${exactly(ltv.calmBps)})`}.
        </p>
      )}
      {stopped !== null && <p class="problem">{stopped}</p>}
      {score !== null && (
        <Fold title="The last days" isOpenAtFirst={matchMedia(DESK).matches}>
          {() => <History market={market} readPast={readPast} />}
        </Fold>
      )}
      {/* A recording has no signatures. */}
      {player === null && score !== null && <Check marketId={market.id} score={score} />}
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
    return <p class="problem">This score is {span(age)} old. It says nothing about now.</p>;
  if (status === "degraded")
    return <p class="problem">Inputs were missing or unusual. Limits may tighten, not loosen.</p>;
  return null;
}

/** Each node's own score as a point between 0 and 100 %. */
function Members({ members }: MarketState) {
  const said = members.flatMap(({ scoreBps }) => scoreBps ?? []);
  if (said.length === 0) return null;
  const [low, high] = [percent(Math.min(...said)), percent(Math.max(...said))];
  return (
    <div class="dots">
      <svg viewBox="0 0 100 6" aria-hidden="true">
        <path d="M0 3H100" />
        {said.map((scoreBps, i) => (
          <circle key={i} cx={scoreBps / 100} cy={3} r={1.6} />
        ))}
      </svg>
      <p class="soft">
        {said.length} nodes say {low}
        {low !== high && ` to ${high}`}.
      </p>
    </div>
  );
}

/** A week of scores and prices, read when it is shown. */
function History({ market, readPast }: Pick<MarketProps, "market" | "readPast">) {
  const { id, name, kind, tightensFromBps, score } = market;
  const [past, setPast] = useState<Past | string>("Reading...");
  useEffect(() => {
    const stop = new AbortController();
    readPast(id, stop.signal).then(setPast, (error: unknown) => {
      if (!stop.signal.aborted) setPast(wordsOf(error));
    });
    return () => {
      stop.abort();
    };
  }, [id, score?.observedAt]);
  if (typeof past === "string") return <p>{past}</p>;
  const { times, scoresBps, pricesUsd } = past;
  const shared = { times, at: times.length - 1 };
  const level = {
    name: "Limits tighten from",
    tone: "level",
    values: times.map(() => tightensFromBps),
  } as const;
  return (
    <>
      <Chart
        {...shared}
        title={kind === "pool" ? "Chance of the loss" : "Chance of the fall"}
        format={percent}
        range={[0, 10_000]}
        lines={[
          { name: "Committee", tone: "first", values: scoresBps },
          ...(tightensFromBps === null ? [] : [level]),
        ]}
      />
      {kind === "price" && (
        <Chart {...shared} title="Price" format={usd} lines={[{ name, tone: "first", values: pricesUsd }]} />
      )}
    </>
  );
}
