import type { LossSum, PoolLosses } from "../../committee/page/timeline/types.ts";
import { Fold, Table } from "../chart.tsx";
import { compact, count, moment, percent, span, usd, withNames } from "../format.ts";
import type { Side } from "../run.ts";
import type { Moment } from "./levels.ts";
import { PanelHead } from "./panel-head.tsx";
import type { PoolView } from "./pools.ts";
import { PriceDoubt } from "./price-doubt.tsx";

/** Whether there is anything to show above what is at stake. */
export function hasLost({ losses, overview }: PoolView): boolean {
  const { writtenOffUsd = 0 } = overview?.totals.last ?? {};

  return writtenOffUsd !== 0 || (losses !== undefined && losses.hours.length + losses.writeOffs.count > 0);
}

const KINDS = [
  ["Liquidations", "liquidations"],
  ["Early repayments", "repayments"],
] as const;

const formatSum = ({ count: all, unvalued, ...sums }: LossSum, key: "amount" | "cost"): string =>
  all > 0 && unvalued === all ? "unknown" : `${unvalued > 0 ? "≥ " : ""}${compact(sums[key])}`;

const formatCost = (sum: LossSum): string =>
  `${formatSum(sum, "cost")}${sum.amount > 0 ? ` (${percent(Math.round((100_00 * sum.cost) / sum.amount))})` : ""}`;

/** What the pool has written off, and what liquidations and early repayments have cost its borrowers. */
export function Lost({ pool, moment: present }: { readonly pool: PoolView; readonly moment: Moment }) {
  const { losses, overview, lags } = pool;
  const unpaidUsd = overview?.totals.last?.writtenOffUsd;
  const hasUnpaid = unpaidUsd !== undefined && unpaidUsd !== 0;
  const unchecked = losses?.unchecked ?? 0;

  return (
    <section class="panel lost">
      <PanelHead isLagging={lags.losses || (hasUnpaid && lags.totals)}>
        Lost{losses && ` in ${span(present.now - losses.since)}`}
      </PanelHead>
      {losses === undefined ? (
        <p class="doubt">This node has not read the pool's liquidations and write-offs.</p>
      ) : (
        <Sums {...losses} />
      )}
      {unchecked > 0 && (
        <p class="doubt">{count(unchecked, "event")} could not be checked for a write-off.</p>
      )}
      {hasUnpaid && (
        <p>
          <b>{unpaidUsd === null ? "An unknown amount" : usd(unpaidUsd)}</b> of written-off debt is unpaid.
        </p>
      )}
      {hasLost(pool) && (
        <PriceDoubt pool={pool} moment={present} effect="the latest of these may be valued wrongly" />
      )}
      {losses !== undefined && losses.hours.length > 0 && <Hours {...losses} />}
    </section>
  );
}

const RECORDED = [
  ["Bad debt", "badDebtUsd"],
  ["Collateral liquidated", "liquidatedUsd"],
  ["Sold early by keepers", "deleveragedUsd"],
  ["Fees and penalties", "borrowersPaidUsd"],
] as const;

/** A recording of a crisis has the same pool twice. Other recordings have no losses. */
export function RecordedLost({ guarded, control }: NonNullable<PoolView["recorded"]>) {
  const formatSide = (side: Side | undefined, key: (typeof RECORDED)[number][1]): string =>
    side?.[key] == null ? "unknown" : compact(Math.round(side[key]));

  return (
    <section class="panel lost recorded">
      <h2>Lost so far</h2>
      {guarded === undefined ? (
        <p class="doubt">This recording does not tell the pool's bad debt or liquidations.</p>
      ) : (
        <Table
          head={["In USD", "This pool", "Left alone"]}
          rows={RECORDED.filter(([, key]) => guarded[key] !== null).map(([name, key]) => [
            name,
            formatSide(guarded, key),
            formatSide(control, key),
          ])}
        />
      )}
    </section>
  );
}

function Sums(losses: PoolLosses) {
  const { hours, writeOffs, unchecked = 0 } = losses;
  const unit = withNames(losses.unit ?? "USD", {});
  if (hours.length + writeOffs.count === 0)
    return <p>Nothing was liquidated{unchecked === 0 && " or written off"}.</p>;

  return (
    <Table
      head={[`In ${unit}`, "Debt", "Cost to borrowers"]}
      rows={[
        ...KINDS.map(([name, key]) => [
          `${name}: ${losses[key].count}`,
          formatSum(losses[key], "amount"),
          formatCost(losses[key]),
        ]),
        ["Written off", formatSum(writeOffs, "amount"), ""],
      ]}
    />
  );
}

function Hours({ hours, olderHours, liquidations, repayments, writeOffs }: PoolLosses) {
  const unvalued = liquidations.unvalued + repayments.unvalued + writeOffs.unvalued;
  const describe = (sum: LossSum): string =>
    sum.count === 0 ? "none" : `${sum.count} for ${formatSum(sum, "amount")}, cost ${formatSum(sum, "cost")}`;

  return (
    <Fold title="The latest, hour by hour">
      {() => (
        <>
          <Table
            head={["Hour", ...KINDS.map(([name]) => name)]}
            rows={hours.map((hour) => [
              moment(hour.time),
              describe(hour.liquidations),
              describe(hour.repayments),
            ])}
          />
          <p class="small soft">
            The cost is what the collateral that a borrower gave was worth beyond the repaid debt, at the
            pool's prices of that block. The two kinds hit different loans, so their difference is no measured
            saving.
            {unvalued > 0 && ` The prices for ${unvalued} of them could not be read.`}
            {olderHours !== undefined && ` The table leaves out ${count(olderHours, "older hour")}.`}
          </p>
        </>
      )}
    </Fold>
  );
}
