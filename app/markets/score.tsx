import { useEffect, useState } from "preact/hooks";
import { RISK_NAMES, sentence } from "../committee/lib/words.ts";
import type { MarketState, PoolState, ScoreState } from "../committee/page/types.ts";
import { Acts, markOf } from "./acts.tsx";
import { nameStoppedLoans } from "./at-risk.ts";
import { Chart, Table } from "./chart.tsx";
import type { Mark } from "./chart.tsx";
import { Check } from "./check.tsx";
import { wordsOf } from "./feeds.ts";
import type { Past, Shown } from "./feeds.ts";
import { chanceOf, compact, exactly, percent, price, span, titleOf, usd, utc, withNames } from "./format.ts";
import { KINDS, MarketTable, assetsOf } from "./market-table.tsx";
import { Terms } from "./terms.tsx";

const STOPPED: Readonly<Record<NonNullable<MarketState["rung"]>, string | null>> = {
  none: null,
  "borrowing-off": "New loans of it are stopped. Adding collateral, repaying and withdrawing go on.",
  "ltv-zero": "New loans against it are stopped. Repaying and liquidations go on.",
  frozen: "It is frozen: no new loans. Repaying and liquidations go on.",
  paused:
    "It is paused. On most protocols, nobody can then repay or withdraw; on Compound v2, both go on, and on Venus, repaying does.",
};

const MEANINGS = {
  price: "the chance that an asset's price falls.",
  pool: "the chance that a lending pool loses money on its loans, or on those against one asset. It depends on how close they are to liquidation, and includes what was lost within the last day.",
  peg: "the chance that a pegged price falls from where it is now. A low one does not say that the peg holds.",
  liquidity: "the chance that so much of a reserve is lent out that lenders cannot withdraw.",
} as const;

const TIGHTENING = " Where it is high, new loans get smaller; that does not protect old ones.";

/** Beside an LTV: it is of no use for what nobody can borrow. */
function StoppedLoans({ markets }: Pick<Shown["state"], "markets">) {
  const names = nameStoppedLoans(markets);
  if (names === null) return null;

  return (
    <p class="problem">
      New loans of {names} are stopped, against every collateral. An eMode may still lend.
    </p>
  );
}

export function Markets({ id, ...shown }: Shown & { readonly id: string }) {
  const { markets, committee, acts, actsSince } = shown.state;
  const asset = assetsOf(markets).find((own) => own.some((market) => encodeURIComponent(market.id) === id));
  if (asset !== undefined) return <Asset own={asset} {...shown} />;
  const kinds = KINDS.filter((kind) => markets.some((market) => market.kind === kind));
  const ltv = markets.some((market) => market.ltv !== null) ? ["LTV"] : [];
  const tightens = markets.some(({ tightensFromBps }) => tightensFromBps !== null);
  const hasReasons = markets.some(({ movedBy = [] }) => movedBy.length > 0);
  return (
    <>
      <section>
        <h1>Markets</h1>
        <p class="soft">
          Each risk is a score: the median of {committee.members} nodes, of which {committee.needed} must
          answer. Open an asset for {hasReasons && "its reasons and "}its last days.
        </p>
        <StoppedLoans markets={markets} />
        <MarketTable {...shown.state} now={shown.now} />
        <ul class="terms">
          {kinds.map((kind) => (
            <li key={kind}>
              <dfn>{sentence(RISK_NAMES[kind]).slice(0, -1)}</dfn>: {MEANINGS[kind]}
              {kind === "price" && tightens && TIGHTENING}
            </li>
          ))}
          <li>
            <dfn>At risk</dfn>: the score, with the nodes' spread added, has reached the asset's alarm level.
          </li>
        </ul>
        <Terms of={ltv} />
      </section>
      {(actsSince !== undefined || acts.length > 0) && <Acts {...shown.state} explained={ltv} />}
    </>
  );
}

/** Every market of one asset in full. */
const Asset = ({ own, ...shown }: Shown & { readonly own: readonly MarketState[] }) => (
  <section>
    <a href="#/markets">← All markets</a>
    <h1>{withNames(own[0]?.name ?? "", {})}</h1>
    <ul class="cards few">
      {own.map((market) => (
        <Market key={market.id} market={market} {...shown} />
      ))}
    </ul>
  </section>
);

interface MarketProps extends Shown {
  readonly market: MarketState;
}

function Market({ market, state, now, readPast, player, retry }: MarketProps) {
  const { kind, score, pool, priceUsd, ltv, rung } = market;
  const [chance, event] = chanceOf(market, score?.scoreBps ?? 0);
  const stopped = rung === null ? null : STOPPED[rung];
  // Either score of an asset may have caused what was done to it.
  const acts = state.acts.filter(
    ({ marketId }) => state.markets.find(({ id }) => id === marketId)?.name === market.name,
  );
  const marks = acts.map(markOf);
  const cause = marks[acts.findLastIndex(({ by }) => stopped === null || by === "guardian")];
  return (
    <li class="card">
      <h2>{titleOf(market)}</h2>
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
      {kind === "price" && priceUsd !== null && <p>Price: {price(priceUsd)}</p>}
      {pool !== null && <Unjudged {...pool} />}
      {pool !== null && <Falls {...pool} />}
      <Members {...market} />
      <Movers {...market} />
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
      {cause !== undefined && (
        <p class="soft">
          {utc(cause.time)}: {cause.text}
        </p>
      )}
      {score !== null && <History market={market} readPast={readPast} marks={marks} />}
      <Terms of={[stopped ?? "", ...marks.map(({ text }) => text)]} />
      {/* A recording has no signatures. */}
      {player === null && score !== null && (
        <Check chainId={state.chainId} marketId={market.id} score={score} onOutdated={retry} />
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

/** Less than this moves no headline. */
const LEAST_MOVE_BPS = 100;

/** What moved the score, by the node that answers. */
function Movers({ movedBy = [] }: MarketState) {
  const moves = movedBy.filter(({ bps }) => Math.abs(bps) >= LEAST_MOVE_BPS).slice(0, 3);
  if (moves.length === 0) return null;
  const said = moves.map(
    ({ group, bps }) => `${group} ${bps < 0 ? "−" : "+"}${Math.round(Math.abs(bps) / 100)}`,
  );
  return <p class="soft">Points against a calm day, by this node's model: {said.join(", ")}.</p>;
}

/** A week of scores and prices, read when it is shown. */
function History({
  market,
  readPast,
  marks,
}: Pick<MarketProps, "market" | "readPast"> & { readonly marks: readonly Mark[] }) {
  const { id, name, kind, tightensFromBps, alarmBps, score } = market;
  const levelBps = tightensFromBps ?? alarmBps;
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
  const shared = { times, marks, at: times.length - 1 };
  const level = {
    name: tightensFromBps === null ? "Alarm level" : "Limits tighten from",
    tone: "level",
    values: times.map(() => levelBps ?? null),
  } as const;
  return (
    <>
      <Chart
        {...shared}
        title={RISK_NAMES[kind].replace(/^./, (first) => first.toUpperCase())}
        format={percent}
        range={[0, 10_000]}
        lines={[
          { name: "Committee", tone: "first", values: scoresBps },
          ...(levelBps === undefined ? [] : [level]),
        ]}
      />
      {kind === "price" && (
        <Chart
          {...shared}
          title="Price, USD"
          format={price}
          tick={compact}
          lines={[{ name: withNames(name, {}), tone: "first", values: pricesUsd }]}
        />
      )}
    </>
  );
}
