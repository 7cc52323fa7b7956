import { describeDoubt, listDoubted } from "./doubts.ts";
import type { Moment } from "./levels.ts";
import type { PoolView } from "./pools.ts";

interface Props {
  readonly pool: PoolView;
  readonly moment: Moment;
  /** What follows for the figures beside it. */
  readonly effect: string;
}

export function PriceDoubt({ pool, moment, effect }: Props) {
  const doubted = listDoubted(pool, moment);
  if (doubted.length === 0) return null;

  return (
    <p class="small doubt">
      {describeDoubt(doubted)}, so {effect}.
    </p>
  );
}
