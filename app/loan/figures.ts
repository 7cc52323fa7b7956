import type { ByScore, FallChance, LoanState } from "../../committee/page/borrower/types.ts";
import { exactly, healthInWords, percent, price, triggerInWords, usd, utc, withNames } from "../format.ts";
import {
  describeLiquidationPrice,
  describeMarketWay,
  describeWay,
  findMarketWay,
  listWays,
} from "./liquidation-price.ts";
import type { ChanceView, Context, Figure, GaugeView, Holding, LoanView, Part, Statement } from "./types.ts";

/** One price that alone would take the loan to a health of 1. */
interface Move {
  readonly name: string;
  readonly nowUsd: number;
  readonly dueUsd: number;
  readonly shareBps: number;
}

/** A price that would have to rise by more than this is no danger worth a line. */
const FURTHEST_BPS = 1_000_00;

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
    .filter(({ shareBps }) => shareBps <= FURTHEST_BPS)
    .toSorted((a, b) => a.shareBps - b.shareBps);
}

export function describeFigures(
  loan: LoanState,
  { outdated }: Context,
): Pick<LoanView, "health" | "liquidationPrice"> {
  const basis = loan.alarm === undefined ? "liquidation below 1" : "at the pool's price";
  const liquidation = describeLiquidationPrice(loan);
  const doubt = loan.alarm === undefined ? "" : ", by a price in doubt";

  return {
    health: {
      label: "Health",
      value: loan.health === null ? "unknown" : healthInWords(loan.health),
      caption: outdated === null ? basis : "when last read",
    },
    liquidationPrice: { label: "Liquidation price", ...liquidation, caption: liquidation.caption + doubt },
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

export function listHoldings({ assets, alarm }: LoanState): Holding[] {
  const listSide = (side: Holding["side"], figure: "collateralUsd" | "debtUsd"): Holding[] =>
    assets
      .filter((asset) => asset[figure] > 0)
      .map((asset) => ({
        side,
        name: withNames(asset.name, {}),
        value: usd(asset[figure]),
        isInDoubt: alarm?.assets.some((one) => one.asset === asset.asset) === true,
      }));

  return [...listSide("Collateral", "collateralUsd"), ...listSide("Debt", "debtUsd")];
}

/** Which prices would liquidate the loan, and how likely that is. */
export function describeLiquidation(
  loan: LoanState,
  { outdated }: Context,
): Part & { readonly chance: ChanceView | null } {
  const { health, fallBps, alarm, doubts } = loan;
  const chance = outdated === null && alarm === undefined && fallBps !== null ? loan.chance : null;
  const market = findMarketWay(loan);
  const joint = listWays(loan).filter(({ assets, share }) => assets.length > 1 || 1e4 * share > FURTHEST_BPS);

  const moves = listMoves(loan).map(({ name, nowUsd, dueUsd, shareBps }) => ({
    text: `${name} ${dueUsd < nowUsd ? "falls" : "rises"} by ${exactly(shareBps)}, from ${price(nowUsd)} to ${price(dueUsd)}`,
    kind: "note" as const,
  }));
  const statements: Statement[] = [
    {
      text: "Below a health of 1, anybody may repay the debt and take collateral with a bonus.",
    },
    {
      text:
        joint.length + moves.length > 0
          ? "That happens if, with the pool's other prices as they are:"
          : "No single price can take it there, but interest can.",
    },
    ...joint.map((way) => ({ text: describeWay(way), kind: "note" as const })),
    ...(market === null ? [] : [{ text: describeMarketWay(market), kind: "note" } as const]),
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

/** Backtests bear about one digit, and less below 1 %: see "How far to trust the chance" in docs/page.md. */
function spellChance(bps: number | null, bound: FallChance["bound"]): string {
  if (bps === null) return "unknown";
  if (bps < 1_00 && bound === "at least") return "unknown";
  if (bps < 10) return "well below 1\u00a0%";
  if (bps < 1_00) return "up to about 1\u00a0%";

  const stepBps = bps < 10_00 ? 1_00 : 5_00;
  const round = { "at least": Math.floor, "at most": Math.ceil, about: Math.round }[bound ?? "about"];
  const roundedBps = round(bps / stepBps) * stepBps;

  return roundedBps > 95_00 ? "above 95\u00a0%" : `${bound ?? "about"} ${percent(roundedBps)}`;
}

function describeChance({ dayBps, threeDaysBps, bound }: FallChance, fallBps: number): ChanceView {
  return {
    title: `The chance that its collateral falls by ${exactly(fallBps)}`,
    day: spellChance(dayBps, bound),
    threeDays: spellChance(threeDaysBps, bound),
  };
}

const explainChance = ({ models, hour }: FallChance): string =>
  `The chance is the median of ${models} members' models, which this node ran on the prices up to ${utc(hour)}. It is not signed. In a backtest, three-day chances between 0.1 and 1\u00a0% came true about twice as often as forecast.`;

/** Where a health of 1 stands on the gauge. */
const LIQUIDATION_PLACE = 0.15;

/** One scale for all loans, from 0.8 to 2. It is widest just above 1, because a loop lives between 1 and 1.05. */
function place(health: number): number {
  if (health < 1) return LIQUIDATION_PLACE * Math.max(0.1, (health - 0.8) / 0.35);

  return Math.min(0.99, LIQUIDATION_PLACE + (1 - LIQUIDATION_PLACE) * Math.sqrt(health - 1));
}

/** A loan's health on a scale with its liquidation and its triggers. Null where the health is not known. */
export function drawGauge(health: number | null, triggers: ByScore<number> | null): GaugeView | null {
  if (health === null) return null;

  const lost = { kind: "lost", end: place(1), label: "Liquidation" } as const;
  if (triggers === null) return { needle: place(health), zones: [lost] };

  const now = triggerInWords(triggers.now);
  const high = triggerInWords(triggers.high);
  const repaid = { kind: "repaid", end: place(triggers.now / 1e4), label: `Trigger ${now}` } as const;
  const rising = { kind: "rising", end: place(triggers.high / 1e4), label: `Up to ${high}` } as const;

  return { needle: place(health), zones: high === now ? [lost, repaid] : [lost, repaid, rising] };
}
