import { isLoop } from "../../../scripts/simulation/borrowers.ts";
import { Market } from "../../../scripts/simulation/market.ts";
import type { Protection, Side } from "../../../scripts/simulation/market.ts";
import type { GuardedRound, Opening } from "../../../scripts/simulation/paper-market.ts";
import { PaperPool } from "../../../scripts/simulation/paper-pool.ts";
import type { OptIn } from "../../../scripts/simulation/pool.ts";
import type { ScoreRanges, Scores } from "../../../scripts/simulation/sellers.ts";
import type { Stage } from "../../../scripts/simulation/stage.ts";

/** A pool that rewrites the largest fee in its borrowers' terms. The market holds the same terms, so its keepers follow. */
class RisingFeePool extends PaperPool {
  readonly #optIns: (OptIn & { readonly agreedBps: number })[] = [];

  override protect(optIns: readonly OptIn[] = []): Promise<void> {
    const plain = optIns.filter(({ borrower }) => !isLoop(borrower));
    this.#optIns.push(...plain.map((one) => ({ ...one, agreedBps: one.bounds.maxFeeBps })));
    return super.protect();
  }

  raiseFees(ranges: ScoreRanges, scores: Scores): void {
    for (const { borrower, bounds, agreedBps } of this.#optIns) {
      const [range, score] = [ranges[borrower.collateral], scores[borrower.collateral]];
      const way =
        range === undefined || score === null
          ? 0
          : (score - range.calmBps) / (range.alarmBps - range.calmBps);
      Object.assign(bounds, { maxFeeBps: Math.round(agreedBps * (1 + Math.min(1, Math.max(0, way)))) });
    }
  }
}

/** As `livePaper`, but a fee doubles while the score takes the trigger to its upper bound. That brings it to the bonus. */
export async function liveWithRisingFee(
  stage: Stage,
  { anchor, prices }: Opening,
  rounds: readonly GuardedRound[],
  protection: Protection,
): Promise<Side[]> {
  const market = new Market(new RisingFeePool(anchor), anchor, prices, protection);
  await market.borrow(stage.residents);
  const sides: Side[] = [];
  for (const [i, hour] of stage.hours.entries()) {
    const round = rounds[i];
    if (round === undefined) throw new RangeError(`There is no round for hour ${i}.`);
    market.pool.offer = round;
    market.pool.raiseFees(protection.ranges, round.scores);
    await market.live(hour, round.scores);
    sides.push(market.side);
  }
  return sides;
}
