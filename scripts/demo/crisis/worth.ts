import { DAY_HOURS, HOUR_S } from "../../market-data/hours.ts";
import { LOOP_MODE } from "../../simulation/book.ts";
import type { Side } from "../../simulation/market.ts";
import { livePaper } from "../../simulation/paper-market.ts";
import type { Opening } from "../../simulation/paper-market.ts";
import type { Offer } from "../../simulation/paper-pool.ts";
import { COLLATERALS, byCollateral } from "../../simulation/price-path.ts";
import type { PricePath } from "../../simulation/price-path.ts";
import type { Economy } from "../../simulation/scenario.ts";
import { createStage } from "../../simulation/stage.ts";
import type { Hour } from "../recording.ts";
import { usd } from "../screen.ts";

/** Shares of the loans that are repaid and taken anew a day; real turnover is only known from below. */
const TURNOVERS = [0.01, 0.025, 0.1, 0.3];
const DRAWS = 40;
/** The guardian's rungs, as a recording counts them. */
const [LTV_ZERO, FREEZE] = [2, 3];
/** Less bad debt than this is too little to take a share of. */
const LEAST_USD = 1_000;
const GROWTH_DAYS = 6;

/** A run as far as other borrowers can be put into it. */
export interface Played {
  readonly economy: Economy;
  readonly path: PricePath;
  readonly opening: Opening;
  readonly hours: readonly (Pick<Hour, "hour" | "markets"> & Both<Side>)[];
}

interface Both<T> {
  readonly guarded: T;
  readonly control: T;
}

/** What guarding saved and cost with other borrowers at one turnover. Shares are of the market left alone. */
export interface Range {
  readonly turnoverPerDay: number;
  /** The bad debt that the guarded market keeps, over all draws together; null where the other has next to none. */
  readonly keptShare: number | null;
  /** Of single draws, without the lowest and the highest twentieth. */
  readonly keptShares: readonly [low: number, high: number] | null;
  /** New borrowing that did not take place. */
  readonly withheldShare: number;
}

/** What a run saved and cost, and how much of that hangs on who borrowed. */
export interface Worth {
  readonly draws: number;
  readonly ranges: readonly Range[];
  /** Terminal, page and README say this, and then one sentence for each turnover at which the twin has bad debt. */
  readonly summary: string;
  readonly byTurnover: readonly string[];
}

export async function worthOf(played: Played): Promise<Worth> {
  const ranges: Range[] = [];
  for (const turnover of TURNOVERS) ranges.push(rangeOf(turnover, await redraw(played, turnover)));
  const byTurnover = ranges.flatMap(rangeInWords);
  const lead = `With ${DRAWS} other sets of borrowers under the same LTVs and freezes (brackets hold nine sets of ten):`;
  const summary = [...runInWords(played), ...(byTurnover.length === 0 ? [] : [lead])].join(" ");
  return { draws: DRAWS, ranges, summary, byTurnover };
}

/** Both markets round by round with other borrowers, in memory. Steward and guardian do what they did in the run. */
export async function redraw(played: Played, turnoverPerDay: number): Promise<Both<Side[]>[]> {
  const economy = { ...played.economy, book: { ...played.economy.book, turnoverPerDay } };
  const draws: Both<Side[]>[] = [];
  for (let seed = 1; seed <= DRAWS; seed++) draws.push(await replay({ ...played, economy }, seed));
  return draws;
}

/** The same for the borrowers of one seed. */
export async function replay({ economy, path, opening, hours }: Played, seed: number): Promise<Both<Side[]>> {
  const rounds = hours.map(({ hour }) => path.hours.indexOf(hour));
  const stage = createStage(economy, seed, path, rounds);
  const offers = hours.map(({ markets }) => offerOf(markets, opening));
  return { guarded: await livePaper(stage, opening, offers), control: await livePaper(stage, opening) };
}

function offerOf(markets: Hour["markets"], { anchor }: Opening): Offer {
  const ratios = byCollateral((asset) => ({ ...anchor[asset], ltv: markets[asset].ltvBps / 10_000 }));
  const loop = markets[LOOP_MODE.collateral].rung >= LTV_ZERO ? { ...anchor.loop, ltv: 0 } : anchor.loop;
  return { terms: { ...ratios, loop }, frozen: COLLATERALS.filter((asset) => markets[asset].rung >= FREEZE) };
}

function rangeOf(turnoverPerDay: number, draws: readonly Both<Side[]>[]): Range {
  const ends = (side: keyof Both<Side>, key: keyof Side): number[] =>
    draws.map((draw) => draw[side].at(-1)?.[key] ?? NaN);
  const total = (side: keyof Both<Side>, key: keyof Side): number => ends(side, key).reduce((a, b) => a + b);
  const alone = ends("control", "badDebtUsd");
  const shares = ends("guarded", "badDebtUsd")
    .flatMap((guarded, draw) => keptOf(guarded, alone[draw] ?? NaN) ?? [])
    .sort((a, b) => a - b);
  const tail = Math.floor(shares.length / 20);
  const [low, high] = [shares.at(tail), shares.at(-1 - tail)];
  const lent = total("control", "newLoansUsd");
  return {
    turnoverPerDay,
    keptShare: keptOf(total("guarded", "badDebtUsd") / DRAWS, total("control", "badDebtUsd") / DRAWS),
    keptShares: low === undefined || high === undefined ? null : [low, high],
    withheldShare: lent === 0 ? 0 : 1 - total("guarded", "newLoansUsd") / lent,
  };
}

const keptOf = (guardedUsd: number, aloneUsd: number): number | null =>
  aloneUsd < LEAST_USD ? null : guardedUsd / aloneUsd;

const whole = (share: number): string => `${Math.round(share * 100)} %`;
const exact = (share: number): string => `${Number((share * 100).toFixed(1))} %`;

function runInWords({ hours, economy }: Played): string[] {
  const [first, last] = [hours[0], hours.at(-1)];
  if (first === undefined || last === undefined) throw new RangeError("A run without hours has no worth.");
  const { guarded, control } = last;
  const kept = keptOf(guarded.badDebtUsd, control.badDebtUsd);
  const withheldUsd = control.newLoansUsd - guarded.newLoansUsd;
  const later = hours.find(({ hour }) => hour >= first.hour + GROWTH_DAYS * DAY_HOURS * HOUR_S);
  const growth = later && later.control.stableDebtUsd / first.control.stableDebtUsd - 1;
  return [
    `The guarded pool ends with ${usd(guarded.badDebtUsd)} of bad debt, its twin with ${usd(control.badDebtUsd)}${kept === null ? "" : `: it keeps ${whole(kept)}`}.`,
    Math.round(withheldUsd) > 0
      ? `The cost is ${usd(withheldUsd)} of borrowing withheld, ${whole(withheldUsd / control.newLoansUsd)} of the twin's new loans.`
      : "No borrowing was withheld on balance.",
    `Borrowers repay ${exact(economy.book.turnoverPerDay)} of the loans a day, and others take as many anew.`,
    ...(growth === undefined
      ? []
      : [
          `The twin's stablecoin debt ${growth < 0 ? "falls" : "grows"} by ${whole(Math.abs(growth))} in the first six days.`,
        ]),
  ];
}

function rangeInWords({ turnoverPerDay, keptShare, keptShares, withheldShare }: Range): string[] {
  if (keptShare === null || keptShares === null) return [];
  const kept = `${whole(keptShare)} (${Math.round(keptShares[0] * 100)} to ${whole(keptShares[1])})`;
  return [
    `At ${exact(turnoverPerDay)} a day it keeps ${kept} of the bad debt and withholds ${whole(withheldShare)} of new loans.`,
  ];
}
