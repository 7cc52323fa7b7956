import type { ByScore, FallChance, LoanAsset, LoanState } from "../../committee/page/borrower/types.ts";
import { exactly, healthInWords, listNames, price, triggerInWords, usd, utc, withNames } from "../format.ts";
import type { ChanceView, Figure, GaugeView, Holding, LoanView, Part, Statement } from "./types.ts";
import type { Context } from "./view.ts";

/** One price that alone would take the loan to a health of 1. */
interface Move extends Pick<LoanAsset, "asset" | "isDollar"> {
  readonly name: string;
  readonly nowUsd: number;
  readonly dueUsd: number;
  readonly shareBps: number;
}

/** The smallest move first. */
function listMoves({ assets }: LoanState): Move[] {
  return assets
    .flatMap(({ priceUsd: nowUsd, liquidationPriceUsd: dueUsd, ...asset }) =>
      nowUsd === null || dueUsd === null
        ? []
        : {
            ...asset,
            name: withNames(asset.name, {}),
            nowUsd,
            dueUsd,
            shareBps: 1e4 * Math.abs(dueUsd / nowUsd - 1),
          },
    )
    .toSorted((a, b) => a.shareBps - b.shareBps);
}

/** Collaterals tend to fall together. Null unless that liquidates the loan sooner than any alone; beside dust it does not. */
function findJointFall(
  loan: LoanState,
): { readonly assets: readonly LoanAsset[]; readonly words: string } | null {
  const { fallBps } = loan;
  const assets = loan.assets
    .filter(({ collateralUsd, isDollar }) => collateralUsd > 0 && isDollar !== true)
    .toSorted((a, b) => b.collateralUsd - a.collateralUsd);

  if (fallBps === null || assets.length < 2) return null;
  if (listMoves(loan).some(({ nowUsd, dueUsd, shareBps }) => dueUsd <= nowUsd && shareBps <= fallBps + 10))
    return null;

  const names = withNames(listNames(assets.map(({ name }) => name)), {});

  return { assets, words: `${names} fall together by ${exactly(fallBps)}` };
}

export function describeFigures(
  loan: LoanState,
  { outdated }: Context,
): Pick<LoanView, "health" | "liquidationPrice"> {
  const basis = loan.alarm === undefined ? "liquidation below 1" : "at the pool's price";

  return {
    health: {
      label: "Health",
      value: loan.health === null ? "unknown" : healthInWords(loan.health),
      caption: outdated === null ? basis : "when last read",
    },
    liquidationPrice: { label: "Liquidation price", ...describeLiquidationPrice(loan) },
  };
}

/** Of a loan whose debt is nearly all in one asset that is no dollar. Only prices against that asset matter then. */
function findUnit(loan: LoanState): LoanAsset | undefined {
  const hasDollars = loan.assets.some(
    ({ isDollar, collateralUsd }) => isDollar && collateralUsd > 0.01 * sumDebtUsd(loan),
  );

  return hasDollars
    ? undefined
    : loan.assets.find(({ isDollar, debtUsd }) => isDollar === false && debtUsd >= 0.99 * sumDebtUsd(loan));
}

/** The nearest way to a liquidation, as one price and the move that it stands for. */
function describeLiquidationPrice(loan: LoanState): Omit<Figure, "label"> {
  const { health, fallBps, alarm } = loan;
  if (health === null) return { value: "unknown", caption: "a price is missing" };

  const unit = findUnit(loan);
  const unitName = withNames(unit?.name ?? "", {});
  const quote = (valueUsd: number): string =>
    unit === undefined
      ? price(valueUsd)
      : `${(valueUsd / (unit.priceUsd ?? NaN)).toLocaleString("en-US", { maximumSignificantDigits: 5 })}\u00a0${unitName}`;
  const basis = `${unit === undefined ? "" : ` against ${unitName}`}${alarm === undefined ? "" : " in the pool"}`;

  const joint = findJointFall(loan);
  const [largest] = joint?.assets ?? [];
  if (joint !== null && largest?.priceUsd != null && !joint.assets.some((one) => one === unit)) {
    const dueUsd = largest.priceUsd * (1 - (fallBps ?? 0) / 1e4);
    return { value: quote(dueUsd), asset: largest.name, caption: `if ${joint.words}${basis}` };
  }

  const moves = listMoves(loan).filter(({ asset }) => asset !== unit?.asset);
  const move = moves.find(({ isDollar }) => isDollar !== true) ?? moves[0];
  if (move === undefined) return { value: "no single one", caption: "it depends on several prices" };

  const { name, nowUsd, dueUsd, shareBps } = move;
  const others = loan.assets.filter(
    (one) => one.isDollar === false && one !== unit && one.asset !== move.asset,
  );
  const subject = others.length > 0 ? `${name} alone` : name;
  const caption =
    health < 1
      ? `the pool has ${name} at ${quote(nowUsd)}`
      : `if ${subject} ${dueUsd < nowUsd ? "falls" : "rises"} by ${exactly(shareBps)}${basis}`;

  return { value: quote(dueUsd), asset: name, caption };
}

export function describeReference({ alarm }: LoanState, { outdated }: Context): Figure | null {
  if (alarm === undefined) return null;

  const prices = alarm.assets.map(({ name, rule, referenceUsd }) => {
    if (referenceUsd === null) return `no source tells what ${name} is worth`;
    return `${name} ${rule === "price-jump" || outdated !== null ? "was at" : "trades at"} ${price(referenceUsd)}`;
  });

  return {
    label: "Health at the reference price",
    value: alarm.atReference === null ? "unknown" : healthInWords(alarm.atReference.health),
    caption: withNames(prices.join(", "), {}),
  };
}

export const sumDebtUsd = ({ assets }: LoanState): number =>
  assets.reduce((sum, { debtUsd }) => sum + debtUsd, 0);

export function listHoldings({ assets }: LoanState): Holding[] {
  const listSide = (side: Holding["side"], figure: "collateralUsd" | "debtUsd"): Holding[] =>
    assets
      .filter((asset) => asset[figure] > 0)
      .map((asset) => ({ side, name: withNames(asset.name, {}), value: usd(asset[figure]) }));

  return [...listSide("Collateral", "collateralUsd"), ...listSide("Debt", "debtUsd")];
}

/** Which prices would liquidate the loan, and how likely that is. */
export function describeLiquidation(
  loan: LoanState,
  { outdated }: Context,
): Part & { readonly chance: ChanceView | null } {
  const { health, fallBps, alarm, doubts } = loan;
  const chance = outdated === null && alarm === undefined && fallBps !== null ? loan.chance : null;
  const joint = findJointFall(loan);

  const moves = listMoves(loan).map(({ name, nowUsd, dueUsd, shareBps }) => ({
    text: `${name} ${dueUsd < nowUsd ? "falls" : "rises"} by ${exactly(shareBps)}, from ${price(nowUsd)} to ${price(dueUsd)}`,
    kind: "note" as const,
  }));
  const statements: Statement[] = [
    {
      text: "Below a health of 1, anybody may repay the debt and take collateral with a bonus. That happens if, with the pool's other prices as they are:",
    },
    ...(joint === null ? [] : [{ text: joint.words, kind: "note" } as const]),
    ...moves,
    ...(chance === null ? [] : [{ text: explainChance(chance), kind: "soft" } as const]),
  ];

  const reasons = [
    ...(alarm === undefined
      ? doubts
      : ["No chance of a fall is given while a tripwire doubts the loan's prices."]),
    ...(chance !== null && chance.models < chance.members
      ? [`The chance rests on the models of only ${chance.models} of ${chance.members} members.`]
      : []),
  ];

  return {
    chance: chance && describeChance(chance, fallBps ?? 0),
    warnings: reasons.map((text) => ({ text: withNames(text, {}), kind: "doubt" })),
    topics: health !== null && health >= 1 ? [{ title: "When it is liquidated", statements }] : [],
  };
}

function describeChance({ dayBps, threeDaysBps, bound }: FallChance, fallBps: number): ChanceView {
  const say = (bps: number | null): string =>
    bps === null ? "unknown" : bps < 10 ? "below 0.1\u00a0%" : `${bound ?? ""} ${exactly(bps)}`.trim();

  return {
    title: `The chance that its collateral falls by ${exactly(fallBps)}`,
    day: say(dayBps),
    threeDays: say(threeDaysBps),
  };
}

const explainChance = ({ models, hour }: FallChance): string =>
  `The chance is the median of ${models} members' models, which this node ran on the prices up to ${utc(hour)}. It is not signed.`;

/** Above this margin over 1 a loan stands at the end of the scale. */
const WIDEST_MARGIN = 1.5;

/** A loan's health on a scale with its liquidation and its triggers. Null where the health is not known. */
export function drawGauge(health: number | null, triggers: ByScore<number> | null): GaugeView | null {
  if (health === null) return null;

  // A loop lives between 1 and 1.05, so the scale follows the loan.
  const highest = (triggers?.high ?? 100_00) / 1e4;
  const margin = Math.max(Math.min(Math.abs(health - 1), WIDEST_MARGIN), highest - 1, 0.01);
  const from = Math.min(1 - 0.2 * margin, health - 0.1 * margin);
  const to = 1 + 1.15 * margin;
  const place = (value: number): number => Math.min(0.99, (value - from) / (to - from));

  const lost = { kind: "lost", end: place(1), label: "Liquidation" } as const;
  if (triggers === null) return { needle: place(health), zones: [lost] };

  const now = triggerInWords(triggers.now);
  const high = triggerInWords(triggers.high);
  const repaid = { kind: "repaid", end: place(triggers.now / 1e4), label: `Trigger ${now}` } as const;
  const rising = { kind: "rising", end: place(highest), label: `Up to ${high}` } as const;

  return { needle: place(health), zones: high === now ? [lost, repaid] : [lost, repaid, rising] };
}
