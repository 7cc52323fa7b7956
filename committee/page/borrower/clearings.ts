import { sumUsd } from "./dust.ts";
import type { Finding } from "./obstacles.ts";
import type { Stakes } from "./stakes.ts";
import type { Clearing } from "./types.ts";

/** What switching a collateral off ends. */
const CLEARED: readonly Finding["reason"][] = ["LtvZero", "AssetStopped", "NotCovered"];
/** A loan that is due already, or has no trigger, keeps this share of its margin over 1. */
const KEPT_MARGIN = 0.5;

/**
 * For each collateral in a keeper's way, what it would do to switch it off.
 * @param triggerBps today's; undefined without terms and without an offer
 */
export function listClearings(
  { collaterals, debts }: Stakes,
  findings: readonly Finding[],
  health: number,
  triggerBps: number | undefined,
): Clearing[] {
  const trigger = (triggerBps ?? Infinity) / 100_00;
  const leastHealth = health >= trigger ? trigger : 1 + KEPT_MARGIN * (health - 1);
  const hasClosed = collaterals.some(({ isClosed }) => isClosed);

  return collaterals.flatMap((collateral) => {
    const own = findings.filter(({ reason, stake }) => stake === collateral && CLEARED.includes(reason));
    if (own.length === 0) return [];

    const { asset, name, usd, held, isPaused, isClosed } = collateral;
    const healthAfter = Math.max(0, health - (usd * held.threshold) / sumUsd(debts));
    const judge = (): Clearing["refusal"] => {
      if (isPaused) return "Paused";
      if (healthAfter < 1) return "Liquidatable";
      if (healthAfter < leastHealth) return "Due";

      return hasClosed && !isClosed ? "LtvZeroFirst" : null;
    };

    return {
      asset,
      name,
      reserveId: held.asset,
      collateralUsd: usd,
      isNeeded: own.some(({ isBlocking }) => isBlocking),
      health,
      healthAfter,
      leastHealth,
      refusal: judge(),
    };
  });
}
