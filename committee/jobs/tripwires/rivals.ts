import type { Hex } from "../../lib/hex.ts";

/**
 * One source's comparison of two prices: the pool's price of an asset, and that of a paying asset or a second feed. A price
 * has parts, each of which can be wrong: the asset itself, which may lose a peg, and every feed and adapter behind the price.
 */
export interface Comparison {
  readonly asset: Hex;
  /** The paying asset or the second feed. */
  readonly against: Hex;
  readonly ownParts: ReadonlySet<Hex>;
  readonly otherParts: ReadonlySet<Hex>;
  /** What the source says of the asset, at least and at most, as a multiple of the pool's price. */
  readonly low: number;
  readonly high: number;
  /** Whether the configuration takes the other price for right, as it does where it names no source for the paying asset. */
  readonly isYardstick: boolean;
}

export interface Gap {
  readonly asset: Hex;
  /** The market's price as a multiple of the pool's. */
  readonly ratio: number;
  /** Two ratios within this share of each other may have the same cause. */
  readonly noise: number;
}

/** A part that both prices have cancels out. */
const sees = ({ ownParts, otherParts }: Comparison, part: Hex): boolean =>
  ownParts.has(part) !== otherParts.has(part);

/**
 * The paying assets or feeds whose price would explain a gap as well as the asset's own price does (W9). A pool of two
 * assets cannot tell which of them is priced wrongly. So each part that all sources of the gap have in common is a suspect,
 * until comparisons that the asset has no share in clear it.
 */
export function findRivals(gap: Gap, comparisons: readonly Comparison[]): readonly Hex[] {
  const halfway = Math.sqrt(gap.ratio);
  const showing = comparisons.filter(
    ({ asset, low, high }) => asset === gap.asset && (gap.ratio < 1 ? high <= halfway : low >= halfway),
  );
  const seenByAll = (parts: ReadonlySet<Hex> = new Set()) =>
    [...parts].filter((part) => showing.every((one) => sees(one, part)));

  const ownParts = seenByAll(showing[0]?.ownParts);
  const witnesses = comparisons.filter((one) => ownParts.every((part) => !sees(one, part)));
  const isYardstick = showing.every((one) => one.isYardstick);

  const isSuspect = (part: Hex): boolean => {
    const { confirming, refuting } = countWitnesses(part, gap, witnesses);
    return confirming > refuting || (refuting === 0 && !isYardstick);
  };
  const hasRival = seenByAll(showing[0]?.otherParts).some(isSuspect);

  return hasRival ? [...new Set(showing.map(({ against }) => against))] : [];
}

/** How many comparisons show that a part is wrong by just what would explain the gap, and how many that it is not. */
function countWitnesses(part: Hex, { ratio, noise }: Gap, witnesses: readonly Comparison[]) {
  const ranges = witnesses
    .filter((one) => sees(one, part))
    .map(({ ownParts, low, high }) =>
      ownParts.has(part) ? { low, high } : { low: 1 / high, high: 1 / low },
    );

  const error = 1 / ratio;
  const fitting = ranges.filter(({ low, high }) => error >= low * (1 - noise) && error * (1 - noise) <= high);

  return {
    confirming: fitting.filter(({ low, high }) => low > 1 || high < 1).length,
    refuting: ranges.length - fitting.length,
  };
}
