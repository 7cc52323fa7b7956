import type { LoanFigures, PoolOverview } from "../../committee/page/dashboard/types.ts";
import { Fold } from "../chart.tsx";
import { compact, count, percent, shortUsd, usd, utc, withNames } from "../format.ts";
import { currentScoreOf } from "../at-risk.ts";
import { listDoubted } from "./doubts.ts";
import type { Moment } from "./levels.ts";
import { PanelHead } from "./panel-head.tsx";
import type { PoolView } from "./pools.ts";
import { PriceDoubt } from "./price-doubt.tsx";
import { describeShare, formatChance } from "./words.ts";

interface Props {
  readonly pool: PoolView;
  readonly overview: PoolOverview;
  readonly moment: Moment;
}

/** What the pool has lent, and what falls of the prices would do to it. */
export function Stake({ pool, overview: { totals, loans }, moment }: Props) {
  const names = Object.fromEntries(pool.assets.map(({ address = "", name }) => [address, name]));
  const isInDoubt = listDoubted(pool, moment).length > 0;

  return (
    <section class="panel stake">
      <PanelHead isLagging={pool.lags.totals || pool.lags.loans}>At stake</PanelHead>
      <dl class="totals">
        <div>
          <dt>Supplied</dt>
          <dd>{shortUsd(totals.last?.suppliedUsd)}</dd>
        </div>
        <div>
          <dt>Borrowed</dt>
          <dd>{shortUsd(totals.last?.borrowedUsd)}</dd>
        </div>
        {!isInDoubt && <LossRisk pool={pool} moment={moment} />}
      </dl>
      <PriceDoubt pool={pool} moment={moment} effect="more may be at stake" />
      {loans.last === null ? (
        <p class="doubt">
          {loans.hasFailed ? "This node could not read the loans" : "This node is still reading the loans"},
          so the dollars at risk are unknown.
        </p>
      ) : (
        <>
          {loans.last.judgedShare > 0 && <Falls {...loans.last} />}
          <Basis figures={loans.last} names={names} />
        </>
      )}
    </section>
  );
}

/** The highest of the scores of the whole pool. */
function LossRisk({ pool, moment }: Omit<Props, "overview">) {
  const [market] = pool.scores.toSorted(
    (a, b) =>
      (currentScoreOf(b, moment)?.scoreBps ?? Infinity) - (currentScoreOf(a, moment)?.scoreBps ?? Infinity),
  );
  if (market === undefined) return null;

  const score = currentScoreOf(market, moment);

  return (
    <div>
      <dt>
        <a href={`#/markets/${market.id}`}>Loss risk, 24 h</a>
      </dt>
      <dd>{score === null ? "unknown" : formatChance(market, score.scoreBps)}</dd>
      {score?.status === "degraded" && <dd class="caveat">less reliable now</dd>}
    </div>
  );
}

const ROWS = [
  ["Liquidated, USD", "liquidatedUsd"],
  ["Bad debt, USD", "badDebtUsd"],
] as const;

/** One amount, or a range if the number of buyers is unknown. The bar is the share of all debt. */
const Amount = ({ cases, debtUsd }: { readonly cases: readonly number[]; readonly debtUsd: number }) => (
  <td>
    <b>{[...new Set(cases.toSorted((a, b) => a - b).map(compact))].join("–")}</b>
    <span class="meter" aria-hidden="true">
      <span style={{ width: `${Math.min(100, (100 * Math.max(...cases)) / debtUsd || 0)}%` }} />
    </span>
  </td>
);

const Falls = ({ falls, deepFalls = falls, debtUsd }: LoanFigures) => (
  <table class="falls">
    <thead>
      <tr>
        <th scope="col">If prices fall by</th>
        {falls.map(({ fallBps }) => (
          <th key={fallBps} scope="col">
            {percent(fallBps)}
          </th>
        ))}
      </tr>
    </thead>
    <tbody>
      {ROWS.map(([name, key]) => (
        <tr key={key}>
          <th scope="row">{name}</th>
          {falls.map((fall, i) => (
            <Amount key={fall.fallBps} cases={[fall[key], (deepFalls[i] ?? fall)[key]]} debtUsd={debtUsd} />
          ))}
        </tr>
      ))}
    </tbody>
  </table>
);

interface BasisProps {
  readonly figures: NonNullable<PoolOverview["loans"]["last"]>;
  readonly names: Readonly<Record<string, string>>;
}

function Basis({ figures, names }: BasisProps) {
  const { judgedShare, flags, dueUsd, badDebtUsd, block, time } = figures;
  const share = judgedShare === 1 ? "All" : describeShare(judgedShare);
  const caveats = flags.length === 0 ? "" : `, ${count(flags.length, "caveat")}`;

  return (
    <Fold title={`${share} of the debt was judged (${count(figures.count, "loan")}${caveats})`}>
      {() => (
        <ul class="terms">
          <li>
            In each fall, all prices but those of dollar stablecoins drop within an hour, and stay there for a
            day. Liquidators sell the collateral that finds buyers. Bad debt is what the collateral then no
            longer covers.
          </li>
          <li>
            At block {block} ({utc(time)}), {usd(dueUsd)} of the judged debt could be liquidated, and{" "}
            {usd(badDebtUsd)} was bad debt.
          </li>
          {flags.map((flag) => (
            <li key={flag}>{withNames(flag, names)}</li>
          ))}
        </ul>
      )}
    </Fold>
  );
}
