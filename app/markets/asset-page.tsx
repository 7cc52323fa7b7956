import type { CollateralFigures } from "../../committee/page/dashboard/types.ts";
import { AssetMark } from "../asset-mark.tsx";
import type { Shown } from "../feeds.ts";
import { count, percent, shortUsd } from "../format.ts";
import { Timeline } from "../timeline.tsx";
import { Badges, Figures, Price } from "./asset-card.tsx";
import type { AssetProps } from "./asset-card.tsx";
import { Defences } from "./defences.tsx";
import { isScoreInDoubt, listDoubted } from "./doubts.ts";
import { History } from "./history.tsx";
import { rateAsset } from "./levels.ts";
import type { Moment } from "./levels.ts";
import { PanelHead } from "./panel-head.tsx";
import type { PoolView } from "./pools.ts";
import { PriceDoubt } from "./price-doubt.tsx";
import { Restrictions } from "./restrictions.tsx";
import { Score } from "./score.tsx";
import { OLD_READING_S } from "./verdict.ts";
import { describeShare } from "./words.ts";

const SCORE_EFFECT = "this score may be far too low";

const Back = () => <a href="#/markets">← All markets</a>;

export function AssetPage({
  shown,
  newestId,
  ...props
}: AssetProps & { readonly shown: Shown; readonly newestId: string }) {
  const { pool, asset, moment } = props;
  const { chainId } = shown.state;
  const place = pool.address && asset.address && { pool: pool.address, asset: asset.address };
  const isRestricted = place !== undefined && (pool.restrictions === null || asset.restrictions.length > 0);

  return (
    <>
      <Back />
      <section class={`card asset ${rateAsset(pool, asset, moment)}`}>
        <div class="asset-head">
          <h1>
            <AssetMark name={asset.name} />
            {asset.name}
          </h1>
          <Price {...props} />
        </div>
        <Badges {...props} />
        <Figures {...props} />
      </section>
      {isRestricted && (
        <Restrictions
          restrictions={pool.restrictions && asset.restrictions}
          chainId={chainId}
          canPropose={shown.state.canPropose}
          now={moment.now}
        />
      )}
      <Defences {...props} tripwires={shown.state.tripwires} />
      <History {...props} markets={asset.markets} shown={shown} newestId={newestId} />
      {asset.loans && <Distances {...props} loans={asset.loans} />}
      <ul class="cards few">
        {asset.markets.map((market) => (
          <Score key={market.id} market={market} {...shown}>
            {isScoreInDoubt(market, pool, asset, moment) && <PriceDoubt {...props} effect={SCORE_EFFECT} />}
          </Score>
        ))}
      </ul>
      {place && <Timeline chainId={chainId} assets={[]} fixed={place} newestId={newestId} />}
    </>
  );
}

interface PoolScoresProps {
  readonly pool: PoolView;
  readonly moment: Moment;
  readonly shown: Shown;
}

export const PoolScoresPage = ({ pool, moment, shown }: PoolScoresProps) => (
  <>
    <Back />
    <h1>The pool's loss risk</h1>
    <ul class="cards few">
      {pool.scores.map((market) => (
        <Score key={market.id} market={market} {...shown}>
          <PriceDoubt pool={pool} moment={moment} effect={SCORE_EFFECT} />
        </Score>
      ))}
    </ul>
    <History pool={pool} asset={undefined} markets={pool.scores} moment={moment} shown={shown} newestId="" />
  </>
);

function nameDistance(fromBps: number | null | undefined, upToBps: number | null): string {
  if (fromBps == null) return "Liquidatable now";

  return upToBps === null ? `${percent(fromBps)} or more` : `${fromBps / 100} to ${percent(upToBps)}`;
}

function Distances({
  pool,
  asset,
  moment,
  loans: { distances },
}: AssetProps & { readonly loans: CollateralFigures }) {
  const { judgedShare = 0, time = 0 } = pool.overview?.loans.last ?? {};
  const mostUsd = Math.max(1, ...distances.map(({ debtUsd }) => debtUsd));
  const none = listDoubted(pool, moment).length === 0 ? "no loans" : "none at these prices";

  return (
    <section class="panel">
      <PanelHead isLagging={pool.lags.loans}>Loans by distance to liquidation</PanelHead>
      <p class="soft small">
        The debt of the loans that hold {asset.name}, by how far its price alone must fall until they can be
        liquidated.
        {judgedShare < 1 && ` Only ${describeShare(judgedShare)} of the pool's debt was judged.`}
      </p>
      {moment.now - time >= OLD_READING_S && <p class="doubt">These figures are outdated.</p>}
      <PriceDoubt
        pool={pool}
        moment={moment}
        effect="loans may be much closer to liquidation, or beyond it"
      />
      <ul class="bar-chart">
        {distances.map(({ upToBps, loans, debtUsd }, i) => (
          <li key={upToBps} class={["danger", "caution", "caution"][i] ?? "first"}>
            <span>{nameDistance(distances[i - 1]?.upToBps, upToBps)}</span>
            <span class="length" style={{ width: `${(100 * debtUsd) / mostUsd}%` }} />
            <span>{loans === 0 ? none : `${shortUsd(debtUsd)}, ${count(loans, "loan")}`}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}
