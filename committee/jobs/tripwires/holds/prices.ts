// Whether a pool's price is proven wrong, proven right, or neither. Only the first renews a hold, and only the second ends one.
import type { Hex } from "../../../lib/hex.ts";
import type { Answered } from "../alerts.ts";
import { gapOf, isGapRule } from "../rules.ts";
import type { Watcher } from "../watcher.ts";

export type Verdict = "too high" | "too low" | "right" | "unknown";

/** Of one pool. */
export class PriceVerdicts {
  /** By asset, the price from which it has jumped. The rule trips for an hour only, and a blind asset shows no gap. */
  readonly #jumps = new Map<Hex, { readonly from: number; isOver: boolean }>();

  /** @param isGapOpen whether a gap has tripped, and no source as good has seen it close */
  judge(watcher: Watcher, asset: Hex, findings: readonly Answered[], isGapOpen: boolean): Verdict {
    const limits = watcher.plan.limitsOf(asset);
    const least = Math.min(limits.gapBps, limits.stuckBps) / 100_00;
    const last = watcher.seriesOf(asset, "price-gap").at(-1);
    const gap = watcher.isBlind(asset) ? NaN : gapOf(last ?? {}, limits);
    const doSourcesAgree = Math.abs(gap) < least;

    // A feed that a bound holds back proves nothing about the pool's price.
    // A pump moves exchanges too. A collapse that they confirm is real, and needs its liquidations.
    const own = findings
      .filter(({ trip }) => trip.isOfRawPrice !== true)
      .filter((one) => one.asset === asset && (isGapRule(one.rule) || one.rule === "price-jump"))
      .filter(({ rule, trip }) => isGapRule(rule) || trip.found > trip.expected || !doSourcesAgree);
    const unanswered = own.filter(({ answer }) => answer?.kind !== "lifted");
    const proofs = unanswered.filter(({ mode }) => mode === "act");
    const proof = proofs.find(({ rule }) => isGapRule(rule)) ?? proofs[0];

    if (proof !== undefined) {
      const { found, expected, market } = proof.trip;
      if (proof.rule === "price-jump" && market === undefined)
        this.#jumps.set(asset, { from: expected, isOver: false });

      return found > expected ? "too high" : "too low";
    }
    if (unanswered.length > 0) return "unknown";

    const jump = this.#jumps.get(asset);
    const from = jump?.from ?? NaN;
    const { price = NaN } = last ?? {};
    const isBack = Math.abs(price - from) / Math.max(price, from) < least;

    if (own.length > 0 || ((doSourcesAgree || isBack) && !isGapOpen)) {
      if (jump) jump.isOver = true;
      return "right";
    }
    if (!Number.isNaN(gap) || Number.isNaN(price - from) || isBack || jump?.isOver) return "unknown";

    return price > from ? "too high" : "too low";
  }
}
