import type { Bounds } from "../../committee/jobs/deleverager/terms.ts";
import { estimateGainUsd } from "../../committee/page/borrower/least-debt.ts";
import { computeOutlook } from "../../committee/page/borrower/outlook.ts";
import type { Offer, Step } from "../../committee/page/borrower/types.ts";
import { feeInWords, listNames, usd, withNames } from "../format.ts";
import { drawGauge } from "./figures.ts";
import { describeOutlook, describeStart } from "./outlook.ts";
import { YEAR, computeHighestTrigger } from "./protect-calls.ts";
import type { ChosenTerms } from "./protect-calls.ts";
import type { Cost, GaugeView, OfferView, Statement } from "./types.ts";

/** The form's fields, as they are typed. */
export interface TypedTerms {
  readonly low: string;
  readonly high: string;
  /** Per cent. */
  readonly fee: string;
  /** `2027-12-31`. The terms end with that day, UTC. */
  readonly until: string;
}

export type Faults = Partial<Record<keyof TypedTerms, string>>;

export interface Preset {
  readonly name: string;
  readonly fields: Omit<TypedTerms, "until">;
}

/** All that the form for terms states. */
export interface TermsView {
  readonly faults: Faults;
  readonly warnings: readonly Statement[];
  /** Null while there is a fault. */
  readonly preview: Preview | null;
}

export interface Preview {
  readonly terms: ChosenTerms;
  readonly start: string;
  readonly allowance: string;
  readonly gauge: GaugeView | null;
  readonly costs: readonly Cost[];
  readonly statements: readonly Statement[];
}

const ONE = 100_00;
const DAY_S = 86_400;
/** The contract's `MAX_TRIGGER` and `MAX_FEE`. */
const MAX_TRIGGER_BPS = 200_00;
const MAX_FEE_BPS = 10_00;

/** The presets scale the suggested triggers' margin over 1. The lower one takes 60 % of the loan's margin at most, so 80 % when early. */
const LATE = 1 / 2;
const EARLY = 4 / 3;

const toFields = ({ lowTriggerBps, highTriggerBps, maxFeeBps }: Bounds): Preset["fields"] => ({
  low: String(lowTriggerBps / ONE),
  high: String(highTriggerBps / ONE),
  fee: String(maxFeeBps / 100),
});

export function listPresets({ lowTriggerBps: low, highTriggerBps: high, maxFeeBps }: Bounds): Preset[] {
  const scale = (bps: number, factor: number): number => {
    const margin = (bps - ONE) * factor;
    const step = margin >= 10_00 ? 1_00 : margin >= 1_00 ? 10 : 1;
    return Math.min(ONE + Math.floor(margin / step + 1e-9) * step, MAX_TRIGGER_BPS);
  };
  const scaleBoth = (lowFactor: number, highFactor: number): Preset["fields"] => {
    const lowTriggerBps = scale(low, lowFactor);
    return toFields({
      lowTriggerBps,
      highTriggerBps: Math.max(lowTriggerBps, scale(high, highFactor)),
      maxFeeBps,
    });
  };

  return [
    { name: "Sell late", fields: scaleBoth(LATE, LATE) },
    { name: "Suggested", fields: scaleBoth(1, 1) },
    { name: "Sell early", fields: scaleBoth(EARLY, 1) },
  ];
}

/** The last day that a date field takes. */
const LAST_S = Date.UTC(9999, 11, 31) / 1000;

const toDay = (time: number): string => new Date(Math.min(time, LAST_S) * 1000).toISOString().slice(0, 10);

/** What the form opens with. A borrower who changes one value keeps the others. */
export function prefillTerms({ suggested, standing, isNeeded }: OfferView, time: number): TypedTerms {
  if (standing !== null)
    return {
      ...toFields(standing),
      until: toDay(isNeeded ? Math.max(standing.expiry, time + YEAR) : standing.expiry),
    };

  const [, { fields }] = listPresets(suggested) as [Preset, Preset];

  return { ...fields, until: toDay(time + YEAR) };
}

/** A decimal with a point or a comma, in units of its last allowed digit. NaN for anything else. */
function parseDecimal(text: string, digits: number): number {
  const figure = text.trim().replace(",", ".");
  const isDecimal = new RegExp(`^(\\d+(\\.\\d{0,${digits}}0*)?|\\.\\d{1,${digits}}0*)$`).test(figure);

  return isDecimal ? Math.round(Number(figure) * 10 ** digits) : NaN;
}

/** Derives every statement of the form from what is typed, and from the loan as it is now. */
export function describeTerms(typed: TypedTerms, offer: OfferView, time: number): TermsView {
  const { suggested, health } = offer;
  const terms: ChosenTerms = {
    collaterals: suggested.collaterals,
    debts: suggested.debts,
    lowTriggerBps: parseDecimal(typed.low, 4),
    highTriggerBps: parseDecimal(typed.high, 4),
    maxFeeBps: parseDecimal(typed.fee.replace(/%\s*$/, ""), 2),
    expiry: /^\d{4}-\d\d-\d\d$/.test(typed.until) ? Date.parse(typed.until) / 1000 + DAY_S - 1 : NaN,
  };

  const faults = findFaults(terms, health, time);
  const outlook =
    Object.keys(faults).length === 0 && suggested.basis ? computeOutlook(suggested.basis, terms) : null;
  if (outlook === null) return { faults, warnings: offer.warnings, preview: null };

  return {
    faults,
    warnings: [
      ...offer.warnings,
      ...weighGas(outlook.late, offer.gasUsd),
      ...listWarnings(terms, suggested, time),
    ],
    preview: {
      terms,
      start: describeStart(outlook, health),
      allowance: `You grant an unlimited allowance on ${withNames(listNames(terms.collaterals.map(({ asset, name = asset }) => name)), {})}. It can be used only under these terms, and you can end them at any time.`,
      gauge: drawGauge(health, outlook.triggerBps),
      ...describeOutlook(outlook, health),
    },
  };
}

function findFaults(terms: ChosenTerms, health: number, time: number): Faults {
  const { lowTriggerBps, highTriggerBps, maxFeeBps, expiry } = terms;
  const low = findTriggerFault(lowTriggerBps, health);
  const isReversed = low === null && highTriggerBps < lowTriggerBps;

  const faults = {
    low,
    high: isReversed
      ? "This trigger cannot be below the other one. Make both equal if scores should have no effect."
      : findTriggerFault(highTriggerBps, health),
    fee:
      maxFeeBps >= 1 && maxFeeBps <= MAX_FEE_BPS
        ? null
        : "Enter a fee from 0.01 to 10, with at most two decimals.",
    until: expiry > time ? null : "Choose a day that is not over yet.",
  };

  return Object.fromEntries(Object.entries(faults).filter(([, fault]) => fault !== null));
}

function findTriggerFault(bps: number, health: number): string | null {
  const highest = computeHighestTrigger(health);

  if (Number.isNaN(bps)) return "Enter a health such as 1.15, with at most four decimals.";
  if (bps <= ONE) return "Enter more than 1. At a health of 1 the loan can be liquidated already.";
  if (bps > highest && highest < MAX_TRIGGER_BPS)
    return `Enter at most ${highest / ONE}. So near the loan's health, a keeper could sell collateral at once.`;

  return bps > MAX_TRIGGER_BPS ? "Enter at most 2, which is the most that the contract takes." : null;
}

/** A keeper earns most at the last moment. If even that does not pay, the terms protect nothing. */
function weighGas(late: Step, gasUsd: number | null): Statement[] {
  const gainUsd = estimateGainUsd(late);
  if (gainUsd > 0 && gasUsd === null)
    return [{ text: "Whether the fee pays for a keeper's gas is not known.", kind: "doubt" }];
  if (gainUsd > (gasUsd ?? 0)) return [];

  const text = `Their largest fee of ${usd(late.costUsd)} does not pay for a keeper's gas and selling costs, by an estimate. Raise the fee or the triggers.`;

  return [{ lead: "These terms would probably protect nothing.", text, kind: "problem" }];
}

/** What the contract would take, but the borrower may regret. */
function listWarnings(terms: ChosenTerms, suggested: Offer, time: number): Statement[] {
  const bonuses = (suggested.basis?.takeable ?? []).map(({ bonus }) => Math.round((bonus - 1) * ONE));
  const bonusBps = Math.max(...bonuses);

  const sentences = [
    terms.maxFeeBps < suggested.maxFeeBps &&
      `This fee is below the suggested ${feeInWords(suggested.maxFeeBps)}. It may not pay a keeper's gas and selling costs, and then no keeper comes.`,
    terms.maxFeeBps >= bonusBps &&
      `The contract keeps the fee just below the liquidation bonus of ${feeInWords(bonusBps)}. A late keeper then costs you nearly as much for each dollar as a liquidator.`,
    terms.lowTriggerBps < suggested.lowTriggerBps - (suggested.lowTriggerBps - ONE) / 4 &&
      "A low trigger sells less often, but leaves a keeper less time before a liquidation.",
    terms.expiry < time + 7 * DAY_S &&
      "These terms end within a week. After that, nothing protects the loan.",
  ];

  return sentences.flatMap((text) => (text === false ? [] : { text, kind: "doubt" }));
}
