import type { ByScore, FallChance, LoanState } from "../../committee/page/borrower/types.ts";
import { exactly, healthInWords, price, triggerInWords, usd, utc, withNames } from "../format.ts";
import { describeLiquidationPrice, describeWay, listWays } from "./liquidation-price.ts";
import type { ChanceView, Figure, GaugeView, Holding, LoanView, Part, Statement } from "./types.ts";
import type { Context } from "./view.ts";

/** One price that alone would take the loan to a health of 1. */
interface Move {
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
            name: withNames(asset.name, {}),
            nowUsd,
            dueUsd,
            shareBps: 1e4 * Math.abs(dueUsd / nowUsd - 1),
          },
    )
    .toSorted((a, b) => a.shareBps - b.shareBps);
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
  const joint = listWays(loan).filter(({ assets }) => assets.length > 1);

  const moves = listMoves(loan).map(({ name, nowUsd, dueUsd, shareBps }) => ({
    text: `${name} ${dueUsd < nowUsd ? "falls" : "rises"} by ${exactly(shareBps)}, from ${price(nowUsd)} to ${price(dueUsd)}`,
    kind: "note" as const,
  }));
  const statements: Statement[] = [
    {
      text: "Below a health of 1, anybody may repay the debt and take collateral with a bonus. That happens if, with the pool's other prices as they are:",
    },
    ...joint.map((way) => ({ text: describeWay(way), kind: "note" as const })),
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
