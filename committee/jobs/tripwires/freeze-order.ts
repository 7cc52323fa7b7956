import type { Hex } from "../../lib/hex.ts";
import { readGuardian } from "../../consensus/orders/guardian.ts";
import type { GuardianView } from "../../consensus/orders/guardian.ts";
import { reasonHashOf, RUNGS } from "../../consensus/orders/order.ts";
import type { Order } from "../../consensus/orders/order.ts";
import { faultsOf } from "../../consensus/orders/terms.ts";

/** A rule orders this rung, and never a higher one. */
const RUNG = "freeze";
/** Signatures on a trip that has passed should not lie about for long. */
export const LONGEST_VALID_SECONDS = 600;

export type MarketView = GuardianView & { readonly marketId: Hex };

const validUntilOf = (at: number, { validity }: GuardianView): bigint =>
  BigInt(at + Math.min(LONGEST_VALID_SECONDS, Math.floor(Number(validity) / 2)));

/** An order to freeze on evidence whose last block has this time. */
export const freezeOrder = (view: MarketView, at: number, reason: string): Order => ({
  marketId: view.marketId,
  rung: RUNG,
  from: view.current,
  nonce: view.nonce,
  validUntil: validUntilOf(at, view),
  committeeDigest: view.committeeDigest,
  reasonHash: reasonHashOf(reason),
});

export const isFrozen = ({ current }: GuardianView): boolean => RUNGS.indexOf(current) >= RUNGS.indexOf(RUNG);

/** The orders that tripwires leave to people. Orders to pause have a budget of their own, where the policy takes them. */
export const countKeptOrders = (ceiling: string): number => (ceiling === RUNG ? 1 : 0);

/**
 * The first of these markets that is frozen or takes an order to freeze; else why none does.
 * @param isRestoring Bringing back a freeze that nobody decided to end may take the last order.
 */
export async function findMarket(
  marketIds: readonly Hex[],
  deps: Omit<Parameters<typeof readGuardian>[1], "say">,
  isRestoring = false,
): Promise<MarketView | string> {
  const faults: string[] = [];
  for (const marketId of marketIds) {
    const view = {
      ...(await readGuardian({ marketId, rung: RUNG }, { ...deps, say: () => undefined })),
      marketId,
    };
    const own = [...faultsOf(freezeOrder(view, Number(view.block.timestamp), ""), view)];
    if (view.raisesLeft > 0 && view.raisesLeft <= countKeptOrders(view.ceiling) && !isRestoring)
      own.push(
        "Only one emergency order is left for this market, and that is kept for people: use propose-pause.",
      );
    if (isFrozen(view) || own.length === 0) return view;
    faults.push(own.join(" "));
  }
  return faults[0] ?? "The oracle lists no market of this asset, so the guardian cannot freeze it.";
}
