// What the chain says about a freeze: whether it stands, and which gap the DAO has accepted.
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalViews, readView } from "../../chain/views.ts";
import { RUNGS } from "../../consensus/orders/order.ts";
import { acceptedGapsAbi, guardianAbi } from "../../lib/abi.ts";
import { ACCEPTED_GAPS } from "../../lib/accepted-gaps.ts";
import type { Hex } from "../../lib/hex.ts";
import { NOTHING } from "./accepted.ts";
import type { Accepted } from "./accepted.ts";
import type { Survey } from "./survey.ts";

export const FREEZE = RUNGS.indexOf("freeze");

/** A freeze is undone while the asset's own switch is set, and another switch of the freeze is open. */
export async function readFreeze(
  { asset, guardian, marketId }: Readonly<Record<"asset" | "guardian" | "marketId", Hex>>,
  survey: Survey,
  at: PinnedReader,
): Promise<"standing" | "undone" | "ended" | "unknown"> {
  const [rung] = await readView(guardianAbi.at(guardian).preview(marketId), at);
  if (Number(rung) >= FREEZE) return "standing";

  const isSwitchSet = await survey.isOwnSwitchSet?.(asset, at);
  if (isSwitchSet === null) return "unknown";

  return isSwitchSet ? "undone" : "ended";
}

/** By asset, the gap that the DAO has last named. It is empty on a chain without AcceptedGaps. */
export async function readNamedGaps(
  guardian: Hex,
  { plan, assets }: Survey,
  at: PinnedReader,
): Promise<ReadonlyMap<Hex, Accepted>> {
  const views = assets.map(({ asset }) =>
    acceptedGapsAbi.at(ACCEPTED_GAPS).gapOf(guardian, plan.pool, asset),
  );
  const answers = await readOptionalViews(views, at);
  const named = new Map<Hex, Accepted>();

  for (const [place, { asset }] of assets.entries()) {
    const answer = answers[place];
    if (answer == null) continue;

    const [priceBps, backingBps, seenAt] = answer;
    const gap = { at: Number(seenAt), ratio: Number(priceBps) / 100_00, cover: Number(backingBps) / 100_00 };
    named.set(asset, seenAt === 0n ? NOTHING : gap);
  }

  return named;
}
