import type { MarketState } from "../../committee/page/types.ts";
import { Acts } from "../acts.tsx";
import { useTitle } from "../feeds.ts";
import type { Shown } from "../feeds.ts";
import { Terms } from "../terms.tsx";
import { Timeline } from "../timeline.tsx";
import { AssetCard } from "./asset-card.tsx";
import { AssetPage, PoolScoresPage } from "./asset-page.tsx";
import { Funds } from "./funds.tsx";
import { Headline, WithPools, namePool } from "./headline.tsx";
import type { Pools } from "./headline.tsx";
import { compareLevels, rateAsset } from "./levels.ts";
import { Lost, RecordedLost, hasLost } from "./lost.tsx";
import { PoolChart, useIsWide } from "./pool-chart.tsx";
import { KINDS } from "./pools.ts";
import type { PoolView } from "./pools.ts";
import { Restrictions } from "./restrictions.tsx";
import { StoppedLoans } from "./score.tsx";
import { Stake } from "./stake.tsx";
import { judgePool } from "./verdict.ts";
import type { Situation, Verdict } from "./verdict.ts";
import { nameRisk } from "./words.ts";

type Props = Shown & { readonly id: string };

export const Markets = (props: Props) => (
  <WithPools {...props}>{(pools) => <Screen {...props} {...pools} />}</WithPools>
);

function Screen({ id, pools, situation, newestId, funds, isLoading, ...shown }: Props & Pools) {
  const { state, player } = shown;

  const isNamed = (market: MarketState): boolean => encodeURIComponent(market.id) === id;
  const whole = pools.find(({ scores }) => scores.some(isNamed));
  const opened = pools
    .flatMap((pool) => pool.assets.map((asset) => ({ pool, asset })))
    .find(({ asset }) => asset.id === id || asset.markets.some(isNamed));
  useTitle(opened?.asset.name ?? (whole ? "The pool's loss risk" : "Markets"));

  if (isLoading) return <h1>Reading the pool...</h1>;
  if (opened) return <AssetPage key={id} {...opened} moment={situation} shown={shown} newestId={newestId} />;
  if (whole) return <PoolScoresPage pool={whole} moment={situation} shown={shown} />;

  const judged = pools.map((pool) => ({ pool, verdict: judgePool(pool, situation) }));
  const assets = pools
    .flatMap((pool) => pool.assets)
    .flatMap(({ address, name }) => (address ? { asset: address, name } : []));

  return (
    <>
      <h1 class="unseen">Markets</h1>
      {pools.length === 0 && <p class="doubt">This node could not say which pools it watches.</p>}
      {judged
        .sort((a, b) => compareLevels(a.verdict.level, b.verdict.level))
        .map((one) => (
          <Pool
            key={one.pool.address}
            {...one}
            situation={situation}
            shown={shown}
            newestId={newestId}
            isNamed={pools.length > 1 || situation.isRecording}
          />
        ))}
      {funds !== undefined && (
        <Funds funds={funds} chainId={state.chainId} canPropose={state.canPropose} now={situation.now} />
      )}
      <Glossary {...state} />
      {player === null ? (
        <Timeline
          chainId={state.chainId}
          assets={[...new Map(assets.map((one) => [one.asset, one])).values()]}
          newestId={newestId}
        />
      ) : (
        <Acts {...state} />
      )}
    </>
  );
}

interface PoolProps {
  readonly pool: PoolView;
  readonly verdict: Verdict;
  readonly situation: Situation;
  readonly shown: Shown;
  readonly newestId: string;
  readonly isNamed: boolean;
}

function Pool({ pool, verdict, situation, shown, newestId, isNamed }: PoolProps) {
  const { overview, recorded } = pool;
  const isWide = useIsWide();
  const assets = pool.assets
    .map((asset) => ({ asset, level: rateAsset(pool, asset, situation) }))
    .sort(
      (a, b) =>
        compareLevels(a.level, b.level) || (b.asset.loans?.backedUsd ?? 0) - (a.asset.loans?.backedUsd ?? 0),
    )
    .map(({ asset }) => asset);

  const lost = recorded ? <RecordedLost {...recorded} /> : <Lost pool={pool} moment={situation} />;
  const isLostFirst = recorded !== undefined || hasLost(pool);
  const stake = overview && <Stake pool={pool} overview={overview} moment={situation} />;
  const restrictions = recorded === undefined && (
    <Restrictions
      {...pool}
      lacksSteward={pool.assets.every(({ markets }) =>
        markets.every(({ tightensFromBps }) => tightensFromBps === null),
      )}
      chainId={shown.state.chainId}
      canPropose={shown.state.canPropose}
      now={situation.now}
    />
  );

  // The column beside the chart has room for only so many lines. The rest goes below both.
  const restrictionCount = pool.restrictions?.length ?? 0;
  const isLostBeside = isLostFirst || restrictionCount !== 1;
  const areRestrictionsBeside = !isLostFirst && restrictionCount <= 1;

  return (
    <div class="pool">
      <Headline {...verdict} name={isNamed ? namePool(pool) : null} pool={pool} />
      {isWide ? (
        <>
          <div class="beside-chart">
            <PoolChart pool={pool} assets={assets} moment={situation} shown={shown} newestId={newestId} />
            <div class="pair">
              {isLostFirst && lost}
              {stake}
              {areRestrictionsBeside && restrictions}
              {!isLostFirst && isLostBeside && lost}
            </div>
          </div>
          {!areRestrictionsBeside && restrictions}
          {!isLostBeside && lost}
        </>
      ) : (
        <>
          {isLostFirst && lost}
          <div class="pair">
            {stake}
            {restrictions}
          </div>
          {!isLostFirst && lost}
        </>
      )}
      <StoppedLoans markets={pool.assets.flatMap(({ markets }) => markets)} />
      <ul class="assets">
        {assets.map((asset) => (
          <AssetCard key={asset.id} pool={pool} asset={asset} moment={situation} />
        ))}
      </ul>
    </div>
  );
}

const MEANINGS = {
  price: "the chance that an asset's price falls. Its card says by how much, and how soon.",
  pool: "the chance that a lending pool loses money on its loans, or on those against one asset. It depends on how close they are to liquidation, and includes what was lost within the last day.",
  peg: "the chance that a pegged price falls from where it is now. A low one does not say that the peg holds.",
  liquidity: "the chance that so much of a reserve is lent out that lenders cannot withdraw.",
} as const;

const Glossary = ({ markets, committee }: Shown["state"]) => (
  <section>
    <ul class="terms">
      {KINDS.filter((kind) => markets.some((market) => market.kind === kind)).map((kind) => (
        <li key={kind}>
          <dfn>{nameRisk(kind)}</dfn>: {MEANINGS[kind]}
        </li>
      ))}
      {markets.length > 0 && (
        <li>
          <dfn>Score</dfn>: each risk is the median of {committee.members} nodes, of which {committee.needed}{" "}
          must answer. Open an asset for its last days.
        </li>
      )}
      {markets.some(({ tightensFromBps }) => tightensFromBps !== null) && (
        <li>
          <dfn>Band</dfn>: with each band that the score and the nodes' spread reach, new loans get smaller;
          that does not protect old ones. The last band, the alarm level, is red, and the one before it is
          amber.
        </li>
      )}
    </ul>
    <Terms of={["LTV"]} />
  </section>
);
