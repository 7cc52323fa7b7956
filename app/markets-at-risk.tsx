import { RISK_NAMES, sentence } from "../committee/lib/words.ts";
import type { MarketState, PageState } from "../committee/page/types.ts";
import { AssetMark } from "./asset-mark.tsx";
import { currentScoreOf, isAtRisk, levelInWords, stopOf } from "./at-risk.ts";
import { chanceOf, exactly, isAddress, price, span, titleOf, withNames } from "./format.ts";

type Props = Pick<PageState, "markets" | "committee"> & { readonly now: number };

export const KINDS = ["price", "pool", "peg", "liquidity"] as const;

/** The markets of one asset, one of each kind, the riskiest asset first. */
export function assetsOf(markets: readonly MarketState[]): (readonly MarketState[])[] {
  const seen = new Map<string, number>();
  // Two pools may list assets of one name.
  const rows = Map.groupBy(markets, ({ name, kind }) => {
    const nth = (seen.get(`${kind} ${name}`) ?? 0) + 1;
    seen.set(`${kind} ${name}`, nth);
    return `${nth} ${name}`;
  });
  const highest = (own: readonly MarketState[]): number =>
    Math.max(...own.map(({ score }) => score?.scoreBps ?? -1));
  return [...rows.values()].sort((a, b) => highest(b) - highest(a));
}

function Chance({ market, ...props }: Omit<Props, "markets"> & { readonly market: MarketState | undefined }) {
  if (market === undefined) return <td class="soft">not scored</td>;
  const score = currentScoreOf(market, props);
  if (score === null) return <td class="soft">{market.score === null ? "no score yet" : "outdated"}</td>;
  const isHigh = isAtRisk({ ...market, rung: null }, props);
  return (
    <td class={isHigh === null ? "" : isHigh ? "Elevated" : "first"}>
      <b>{chanceOf(market, score.scoreBps)[0]}</b>
      {isHigh && <span class="small">at risk</span>}
      <span class="meter" aria-hidden="true">
        <span style={{ width: `${score.scoreBps / 100}%` }} />
      </span>
      {market.kind === "price" && (
        <span class="small soft">
          for a fall of {exactly(market.fallBps)}{" "}
          <span class="wide">within {span(market.horizonSeconds)}</span>
        </span>
      )}
      {score.status === "degraded" && <span class="small soft">unusual inputs</span>}
    </td>
  );
}

function Row({
  own,
  kinds,
  hasLtv,
  ...props
}: Omit<Props, "markets"> & {
  readonly own: readonly MarketState[];
  readonly kinds: readonly MarketState["kind"][];
  readonly hasLtv: boolean;
}) {
  const [{ id, name }] = own as readonly [MarketState];
  const priceUsd = own.find(({ kind }) => kind === "price")?.priceUsd;
  const ltv = own.find((market) => market.ltv !== null)?.ltv;
  const stop = own.map(stopOf).find((words) => words !== null);
  return (
    <tr>
      <th scope="row">
        <a href={`#/markets/${encodeURIComponent(id)}`}>
          {!isAddress(name) && <AssetMark name={name} />}
          {withNames(name, {})}
        </a>
        {priceUsd != null && <span class="small soft">{price(priceUsd)}</span>}
        {stop != null && <span class="badge Strict">{stop}</span>}
      </th>
      {kinds.map((kind) => (
        <Chance key={kind} market={own.find((market) => market.kind === kind)} {...props} />
      ))}
      {hasLtv && (
        <td>
          {ltv == null ? <span class="soft">not known</span> : <b>{exactly(ltv.nowBps)}</b>}
          {ltv != null && ltv.nowBps !== ltv.calmBps && (
            <span class="small soft">normally {exactly(ltv.calmBps)}</span>
          )}
        </td>
      )}
    </tr>
  );
}

/** A row for each asset, and a column for each kind of risk. */
export function MarketTable({ markets, committee, now }: Props) {
  const kinds = KINDS.filter((kind) => markets.some((market) => market.kind === kind));
  const hasLtv = markets.some(({ ltv }) => ltv !== null);
  const head = [
    "Asset",
    ...kinds.map((kind) => sentence(RISK_NAMES[kind]).slice(0, -1)),
    ...(hasLtv ? ["LTV"] : []),
  ];
  return (
    <div class="panel scrolls" tabIndex={0} role="region" aria-label="Markets">
      <table class="markets">
        <thead>
          <tr>
            {head.map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {assetsOf(markets).map((own) => (
            <Row key={own[0]?.id} own={own} kinds={kinds} hasLtv={hasLtv} committee={committee} now={now} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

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
        {risky.length > 0 ? "Markets at risk now" : unknown > 0 ? "Markets" : "No market is at risk now"}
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
