import type { Hex } from "../../lib/hex.ts";
import { listDoubts } from "../../jobs/tripwires/types.ts";
import type { Doubt, TripwiresState, WatchedState } from "../../jobs/tripwires/types.ts";
import { usdOf } from "../../pool/dollar.ts";
import { healthOf, usdIn } from "../../pool/loan.ts";
import type { Balance, Loan } from "../../pool/loan.ts";
import type { Priced } from "../../pool/reader.ts";
import { computeDustLimitUsd } from "./dust.ts";
import type { AlarmedAsset, LoanAlarm } from "./types.ts";

/** A reference price that is older than this at the loan's block says nothing about now. */
const FRESH_SECONDS = 120;

/** What a node's tripwires hold against the prices of its pools. */
export interface Suspicions {
  readonly doubts: readonly Doubt[];
  /** The assets whose named sources have failed. */
  readonly unwatched: readonly Pick<WatchedState, "pool" | "asset">[];
  readonly uncheckedPools: readonly Hex[];
}

export function listSuspicions(tripwires: TripwiresState | undefined): Suspicions {
  const { alerts = [], assets = [], uncheckedPools = [] } = tripwires ?? {};

  return {
    uncheckedPools,
    doubts: listDoubts({ alerts, assets }),
    unwatched: assets
      .filter(({ hasLostSources }) => hasLostSources)
      .map(({ pool, asset }) => ({ pool, asset })),
  };
}

interface Surroundings {
  readonly pool: Hex;
  readonly countsInUsd: boolean;
  /** Of the block at which the loan was read. */
  readonly time: number;
  readonly suspicions?: Suspicions;
  /** The loan's assets that the pool has frozen or paused. */
  readonly frozen: readonly Hex[];
}

/** What the tripwires mean for a loan; null where none concerns it. */
export function findAlarm(loan: Loan, priced: readonly Priced[], around: Surroundings): LoanAlarm | null {
  const { doubts: all = [], unwatched = [] } = around.suspicions ?? {};
  const active = all.filter(({ pool }) => pool === around.pool);
  const alarmed = new Map<number, AlarmedAsset>();

  for (const [place, token] of priced.entries()) {
    const alerts = active.filter(({ asset, blindAssets = [] }) =>
      [asset, ...blindAssets].includes(token.asset),
    );
    const worst = pickWorst(alerts, token, isNetCollateral(loan, place), around);
    const isUnwatched = unwatched.some(({ pool, asset }) => pool === around.pool && asset === token.asset);

    if (worst !== undefined) alarmed.set(place, worst);
    // A node that has started since the freeze knows no alert, and no source can clear the price.
    else if (isUnwatched && around.frozen.includes(token.asset))
      alarmed.set(place, {
        asset: token.asset,
        name: token.symbol ?? token.asset,
        rule: null,
        referenceUsd: null,
      });
  }

  const isAlarmed = ({ asset }: Balance): boolean => alarmed.has(asset);
  const held = loan.collateral.filter(isAlarmed);
  const owed = loan.debt.filter(isAlarmed);

  // Anybody can give a loan dust of a broken token.
  const dustUsd = computeDustLimitUsd(usdIn(loan.debt), Math.max(1, healthOf(loan)) * 100_00);
  if (owed.length === 0 && (held.length === 0 || usdIn(held) < dustUsd)) return null;

  const places = new Set([...held, ...owed].map(({ asset }) => asset));
  const assets = [...alarmed].flatMap(([place, asset]) => (places.has(place) ? asset : []));

  return { assets, atReference: repriceLoan(loan, priced, alarmed) };
}

function isNetCollateral({ collateral, debt }: Loan, place: number): boolean {
  const backingUsd = collateral.reduce(
    (sum, one) => sum + (one.asset === place ? one.usd * one.threshold : 0),
    0,
  );

  return backingUsd >= usdIn(debt.filter(({ asset }) => asset === place));
}

/** Of several rules, the one whose reference price is worst for the loan. One without a price is worst of all. */
function pickWorst(
  alerts: readonly Doubt[],
  token: Priced,
  isCollateral: boolean,
  around: Surroundings,
): AlarmedAsset | undefined {
  const { asset, symbol: name = asset } = token;
  const rank = ({ referenceUsd }: AlarmedAsset): number =>
    referenceUsd === null ? -Number.MAX_VALUE : isCollateral ? referenceUsd : -referenceUsd;

  return alerts
    .map((alert) => ({ asset, name, rule: alert.rule, referenceUsd: findReference(alert, token, around) }))
    .toSorted((a, b) => rank(a) - rank(b))[0];
}

/** In the unit of the loan's prices: a pool that does not count in dollars gives only the ratio. */
function findReference({ asset, prices }: Doubt, token: Priced, around: Surroundings): number | null {
  if (asset !== token.asset || prices === undefined || around.time - prices.at > FRESH_SECONDS) return null;

  return around.countsInUsd ? prices.referenceUsd : (usdOf(token) * prices.referenceUsd) / prices.poolUsd;
}

function repriceLoan(
  loan: Loan,
  priced: readonly Priced[],
  alarmed: ReadonlyMap<number, AlarmedAsset>,
): LoanAlarm["atReference"] {
  const reprice = <Amount extends Balance>(amount: Amount): Amount => {
    const token = priced[amount.asset];
    const priceUsd = token === undefined || token.price === 0n ? NaN : usdOf(token);
    const { referenceUsd = priceUsd } = alarmed.get(amount.asset) ?? {};

    return { ...amount, usd: (amount.usd * (referenceUsd ?? NaN)) / priceUsd };
  };

  const repriced = { ...loan, collateral: loan.collateral.map(reprice), debt: loan.debt.map(reprice) };
  const health = healthOf(repriced);

  return Number.isFinite(health) ? { health, debtUsd: usdIn(repriced.debt) } : null;
}
