import type { PinnedReader } from "../../../chain/chain-reader.ts";
import { readView } from "../../../chain/views.ts";
import { holdsAbi } from "../../../lib/abi.ts";
import { unitOf } from "../../../pool/gauge.ts";
import type { HoldingMarket } from "./state.ts";

/** Less is no reason to stop other people's money. */
const LEAST_USD = 500;

/** What the pool holds of a mispriced asset, in whole tokens, and the higher one of its two prices. NaN is unknown. */
export interface Stake {
  readonly cash: number;
  readonly higherUsd: number;
}

/** Which hold an error needs: null for none. What is unknown counts as large. */
export async function chooseHold(
  { adapter, asset }: Pick<HoldingMarket, "adapter" | "asset">,
  isTooLow: boolean,
  { cash, higherUsd }: Stake,
  at: PinnedReader,
): Promise<{ readonly isOwed: boolean } | null> {
  const ask = holdsAbi.at(adapter);
  const [units, unit] = await Promise.all([readView(ask.debtOf(asset), at), unitOf(asset, at)]);
  const debt = units === 0n ? 0 : Number(units) / unit;
  if ((cash + debt) * higherUsd < LEAST_USD) return null;

  const isOwed = debt !== 0 && !(debt * higherUsd < LEAST_USD);

  return (await readView(ask.wouldStop(isTooLow, isOwed), at)) ? { isOwed } : null;
}
