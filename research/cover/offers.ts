import { aggregate } from "../../committee/consensus/quorum/aggregate.ts";
import { toScoreBps } from "../../committee/scoring/inference/score.ts";
import { dateOf } from "../../scripts/evaluation/cells.ts";
import { committeeAt, probabilitiesAt } from "../../scripts/evaluation/forecast/committee.ts";
import { forecast } from "../../scripts/evaluation/forecast/forecast.ts";
import type { History } from "../../scripts/evaluation/forecast/history.ts";
import type { Forecaster } from "../../scripts/evaluation/forecast/manifest.ts";
import { usableRows } from "../../scripts/evaluation/forecast/rows.ts";
import type { Rows } from "../../scripts/evaluation/forecast/rows.ts";
import { HOUR_S } from "../../scripts/market-data/hours.ts";
import { ResearchError } from "../errors.ts";
import { chancesOf, fit } from "../forecasters/fit.ts";
import type { Case, Regressions } from "../forecasters/fit.ts";
import { EVERY_HOURS, FALL_BPS, SETTLEMENT_HOURS, WAITING_HOURS } from "./settings.ts";
import type { Pricing } from "./settings.ts";

const BUYER_HALF_LIVES_HOURS = [3, 12, 48, 192, 720];
const EWMA_HALF_LIFE_HOURS = 24;
const MIN_FALLS_TO_FIT = 30;

/** A chance to buy one cover. The asset and the hour are indices into the history. */
export interface Offer {
  readonly asset: number;
  readonly hour: number;
  /** What each member signed an hour earlier: the buyer acts just before the next report. */
  readonly scoresBps: Readonly<Record<Pricing, readonly number[]>>;
  /** The buyer's own estimate of the chance that the cover pays. */
  readonly belief: number;
}

type Fitted = Readonly<Record<"buyer" | "ewma", Regressions>>;

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** Whether the closes fell far enough in the term of a cover bought at that hour. Payouts are the contract's to decide. */
export const fellAfter = ({ assets }: History, { asset, hour }: Pick<Offer, "asset" | "hour">): boolean =>
  (assets[asset]?.min24[hour + WAITING_HOURS] ?? NaN) <= Math.log1p(-FALL_BPS / 100_00);

/** The log of an EWMA of squared returns, relative to returns of 1 % an hour. */
function logVariances(returns: Float64Array, halfLifeHours: number): Float64Array {
  const weight = 1 - 0.5 ** (1 / halfLifeHours);
  let variance = 1;

  return returns.map((value) => {
    if (!Number.isNaN(value)) variance += weight * ((100 * value) ** 2 - variance);
    return Math.log(variance + 1e-4);
  });
}

/** The sampled hours that the models can score, as they can the hour before, and whose cover is settled before `to`. */
function saleRows(
  history: History,
  members: readonly Forecaster[],
  from: number,
  to: number,
  phase = 0,
): Rows {
  const end = Math.min(to, history.firstHour + history.hours * HOUR_S) - SETTLEMENT_HOURS * HOUR_S;
  const shapes = members.map(({ manifest }) => manifest);
  const all = usableRows(history, shapes, { from, to: end, unlabelled: true });

  const isKept = (_: number, row: number): boolean => {
    const hour = all.hour[row] ?? NaN;
    const wasScored = all.hour[row - 1] === hour - 1 && all.asset[row - 1] === all.asset[row];
    return wasScored && (history.firstHour / HOUR_S + hour) % EVERY_HOURS === phase;
  };
  const hour = all.hour.filter(isKept);

  return { length: hour.length, asset: all.asset.filter(isKept), hour };
}

/** The buyer sees the newest close and runs the models on it. The EWMA is an hour old, like the signed score. */
async function readInputs(history: History, members: readonly Forecaster[], rows: Rows) {
  const scores = committeeAt(await forecast(history, rows, members), FALL_BPS);
  const variances = history.assets.map(({ logReturn1 }) => ({
    buyer: BUYER_HALF_LIVES_HOURS.map((hours) => logVariances(logReturn1, hours)),
    ewma: logVariances(logReturn1, EWMA_HALF_LIFE_HOURS),
  }));

  return Array.from(rows.hour, (hour, row) => {
    const asset = rows.asset[row] ?? NaN;
    const newest = variances[asset]?.buyer.map((column) => column[hour] ?? NaN) ?? [];
    const logScore = Math.log((scores[row] ?? NaN) + 1e-4);

    return { asset, hour, buyer: [logScore, ...newest], ewma: [variances[asset]?.ewma[hour - 1] ?? NaN] };
  });
}

/** Fits the logistic regressions of the buyer and of the EWMA on covers that end before `to`. Throws ResearchError. */
export async function fitBefore(
  history: History,
  members: readonly Forecaster[],
  to: number,
): Promise<Fitted> {
  const all = await readInputs(history, members, saleRows(history, members, 0, to));
  const known = all.filter(({ asset, hour }) =>
    Number.isFinite(history.assets[asset]?.min24[hour + WAITING_HOURS]),
  );

  if (known.filter((row) => fellAfter(history, row)).length < MIN_FALLS_TO_FIT) {
    const message = `Fewer than ${MIN_FALLS_TO_FIT} covers would have paid before ${dateOf(to)}, which is too few to fit the buyer: give --data more years, or choose a later --from.`;
    throw new ResearchError("COVER_TOO_LITTLE_DATA", message);
  }

  const casesOf = (name: keyof Fitted): Case[] =>
    known.map((row) => [row[name], Number(fellAfter(history, row))]);
  return { buyer: fit("chain", casesOf("buyer"), 1), ewma: fit("chain", casesOf("ewma"), 1) };
}

/**
 * The offers from `from` on. For each asset, the constant and the EWMA are scaled to the committee's mean of score plus
 * spread, so that no pool wins by being dearer. Throws ResearchError.
 * @param phase which of every EVERY_HOURS hours is taken
 */
export async function listOffers(
  history: History,
  members: readonly Forecaster[],
  fitted: Fitted,
  from: number,
  phase = 0,
): Promise<Offer[]> {
  const rows = saleRows(history, members, from, Infinity, phase);
  if (rows.length === 0) {
    const message = `No cover can be priced and settled from ${dateOf(from)} on: give --later more months of prices, or choose an earlier --from.`;
    throw new ResearchError("COVER_TOO_LITTLE_DATA", message);
  }

  const signed = await forecast(history, { ...rows, hour: rows.hour.map((hour) => hour - 1) }, members);
  const columns = signed.map((member) => probabilitiesAt(member, FALL_BPS));

  const unscaled = (await readInputs(history, members, rows)).map(({ asset, hour, buyer, ewma }, row) => {
    const committee = columns.map((column) => toScoreBps(column?.[row] ?? NaN));
    const { scoreBps, spreadBps } = aggregate(committee.map((value) => ({ value, weight: 1 })));
    const [belief = NaN] = chancesOf("chain", fitted.buyer, buyer);
    const [ewmaChance = NaN] = chancesOf("chain", fitted.ewma, ewma);

    return { asset, hour, belief, committee, ewmaChance, risk: (scoreBps + spreadBps) / 100_00 };
  });
  const unanimous = (chance: number): number[] => members.map(() => Math.round(100_00 * Math.min(chance, 1)));

  return [...Map.groupBy(unscaled, ({ asset }) => asset).values()].flatMap((own) => {
    const totalRisk = sum(own.map(({ risk }) => risk));
    const scale = totalRisk / sum(own.map(({ ewmaChance }) => ewmaChance));
    const constant = unanimous(totalRisk / own.length);

    return own.map(({ asset, hour, belief, committee, ewmaChance }) => {
      return { asset, hour, belief, scoresBps: { committee, constant, EWMA: unanimous(scale * ewmaChance) } };
    });
  });
}
