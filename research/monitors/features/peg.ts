import { writeMonitorRow, PEG_FEATURES } from "./schemas.ts";
import { PegSeries } from "./peg-series.ts";

/**
 * Peg features of the assets of one feed, hour by hour. Assets of one feed stand together, because what they all share is
 * the feed's fault and is taken out.
 */
export class PegEngine {
  /** The newest hour of each asset, in the order of PEG_FEATURES. */
  readonly rows: readonly Float32Array[];
  readonly #series: readonly PegSeries[];

  constructor(assets: number) {
    this.#series = Array.from({ length: assets }, () => new PegSeries());
    this.rows = this.#series.map(() => new Float32Array(PEG_FEATURES.length));
  }

  /** Takes the next hour: each asset's price over its reference (1 is par), NaN when missing. */
  push(ratios: readonly number[]): void {
    const deviations = ratios.map((ratio) => (ratio - 1) * 10_000);
    this.rows.forEach((row, i) => {
      const common = commonModeBps(deviations, i);
      this.#series[i]?.push((deviations[i] ?? NaN) - common);
      const own = this.#series[i]?.features();
      writeMonitorRow(PEG_FEATURES, own ? { ...own, commonMode: common / 100 } : null, row);
    });
  }
}

/**
 * How far the other assets of the same feed lie below par together, in bps (zero or less): what all of them share is a
 * fault of the feed or of its reference, not a broken peg. Measured on the others' upper quarter (the highest of three
 * or fewer), so that one or two pegs that break together, as USDC and DAI in March 2023, do not hide each other.
 * @param deviations in bps by asset; NaN is missing
 * @param self index of the asset that is looked at
 */
export function commonModeBps(deviations: readonly number[], self: number): number {
  const others = deviations.filter((deviation, i) => i !== self && !Number.isNaN(deviation));
  if (others.length === 0) return 0;
  others.sort((a, b) => b - a);
  return Math.min(0, others[others.length > 3 ? Math.floor(others.length / 4) : 0] ?? 0);
}
