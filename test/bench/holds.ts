// What a hold costs when the price is right: the demo's borrowers live through each crash, and the pool is stopped at its worst hour.
import { readParameters } from "../../scripts/deploy/parameters.ts";
import { Market } from "../../scripts/simulation/market.ts";
import { openingOf } from "../../scripts/simulation/paper-market.ts";
import type { Opening } from "../../scripts/simulation/paper-market.ts";
import { PaperPool } from "../../scripts/simulation/paper-pool.ts";
import { reconstruct } from "../../scripts/simulation/reconstruct.ts";
import { loadScenario } from "../../scripts/simulation/scenario.ts";
import { createStage } from "../../scripts/simulation/stage.ts";
import type { Stage } from "../../scripts/simulation/stage.ts";
import { readExample } from "../../scripts/assess/draft/file.ts";

const CRASHES = ["black-thursday", "may-2021", "ust-steth-2022", "august-2024"];
const PER_USD = 10_000_000;
/** A stop is tried from each hour in which the open pool liquidates at least this share of all that it does. */
const LEAST_SHARE = 0.005;

interface Stop {
  readonly from: number;
  readonly hours: number;
  /** Whether it also stops repaying and topping up, as a pause of all reserves does. */
  readonly isPause: boolean;
}

class StoppablePool extends PaperPool {
  stop: Stop | null = null;

  override liquidate(...args: Parameters<PaperPool["liquidate"]>): ReturnType<PaperPool["liquidate"]> {
    return this.stop === null ? super.liquidate(...args) : Promise.resolve([]);
  }

  override change(...args: Parameters<PaperPool["change"]>): ReturnType<PaperPool["change"]> {
    return this.stop?.isPause === true ? Promise.resolve([]) : super.change(...args);
  }
}

async function live(stage: Stage, { anchor, prices }: Opening, stop?: Stop) {
  const market = new Market(new StoppablePool(anchor), anchor, prices);
  await market.borrow(stage.residents);
  const debtUsd = market.side.borrowedUsd;
  const liquidatedUsd: number[] = [];

  for (const [round, hour] of stage.hours.entries()) {
    market.pool.stop = stop && round >= stop.from && round < stop.from + stop.hours ? stop : null;
    await market.live(hour);
    liquidatedUsd.push(market.side.liquidatedUsd);
  }

  return { badDebt: (PER_USD * market.side.badDebtUsd) / debtUsd, liquidatedUsd };
}

/** Bad debt in USD on ten million of loans. The simulation moves in hours, so a stop of one hour skips one round. */
export async function measureHolds(): Promise<object> {
  const parameters = await readParameters("demo");
  const budgetHours = (await readExample()).holds?.hoursPerWeek ?? 0;
  const figures: Record<string, object> = {};

  for (const name of CRASHES) {
    const scenario = loadScenario(name);
    const path = reconstruct(scenario);
    const stage = createStage(scenario.economy, scenario.seed, path);
    const opening = openingOf(parameters, path);

    const { badDebt, liquidatedUsd } = await live(stage, opening);
    const starts = liquidatedUsd.flatMap((usd, round) =>
      usd - (liquidatedUsd[round - 1] ?? 0) > LEAST_SHARE * (liquidatedUsd.at(-1) ?? 0) ? round : [],
    );

    const findWorst = async (hours: number, isPause: boolean): Promise<number> => {
      let worst = 0;
      for (const from of starts)
        worst = Math.max(worst, (await live(stage, opening, { from, hours, isPause })).badDebt - badDebt);

      return Math.round(worst);
    };

    figures[name] = {
      withoutHold: Math.round(badDebt),
      addedByOneHour: { noLiquidations: await findWorst(1, false), pause: await findWorst(1, true) },
      addedByWholeBudget: {
        noLiquidations: await findWorst(budgetHours, false),
        pause: await findWorst(budgetHours, true),
      },
    };
  }

  return figures;
}
