import type { DeploymentParameters } from "../deploy/parameters.ts";
import { Market } from "./market.ts";
import type { Side } from "./market.ts";
import { PaperPool } from "./paper-pool.ts";
import type { Offer } from "./paper-pool.ts";
import { LOOP_TERMS } from "./pool.ts";
import type { Terms } from "./pool.ts";
import { byCollateral, pricesAt } from "./price-path.ts";
import type { PricePath, Prices } from "./price-path.ts";
import type { Stage } from "./stage.ts";

/** The DAO's own ratios, and the prices at which the first loans are opened. */
export interface Opening {
  readonly anchor: Terms;
  readonly prices: Prices;
}

export function openingOf({ reserves }: Pick<DeploymentParameters, "reserves">, path: PricePath): Opening {
  const ratios = byCollateral((asset) => {
    const reserve = reserves[asset];
    if (reserve === undefined) throw new RangeError(`The parameters list no reserve ${asset}.`);
    return {
      ltv: reserve.ltvBps / 10_000,
      liquidationThreshold: reserve.liquidationThresholdBps / 10_000,
      bonus: reserve.liquidationBonusBps / 10_000,
    };
  });
  return { anchor: { ...ratios, loop: LOOP_TERMS }, prices: pricesAt(path, path.from - 1) };
}

/**
 * Lives through a stage without a chain. Resolves to the market after each round.
 * @param offers what the pool offers in each round; left away, the anchors
 */
export async function livePaper(
  stage: Stage,
  { anchor, prices }: Opening,
  offers: readonly Offer[] = [],
): Promise<Side[]> {
  const market = new Market(new PaperPool(anchor), anchor, prices);
  await market.borrow(stage.residents);
  const sides: Side[] = [];
  for (const [round, hour] of stage.hours.entries()) {
    market.pool.offer = offers[round] ?? market.pool.offer;
    await market.live(hour);
    sides.push(market.side);
  }
  return sides;
}
