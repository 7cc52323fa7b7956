// Lets the tripwires look at a wrong price block by block, and counts the blocks until the guardian has frozen.
import { setTimeout as delay } from "node:timers/promises";
import { RUNG_NAMES } from "../deploy/policies.ts";
import type { Clock } from "./clock.ts";
import type { Asset } from "./market.ts";
import type { System } from "./system.ts";

export const FREEZE = RUNG_NAMES.indexOf("freeze");

/** Twenty minutes. The slowest rule trips after fifteen. */
const MOST_BLOCKS = 100;
/** Once a rule has tripped, its order gets this long before the next block: one block's time. */
const ORDER_MS = 12_000;
/** An order that has not come after so many such blocks is refused, and waiting changes nothing. */
const ORDER_BLOCKS = 2;
const POLL_MS = 50;

/** The restriction in force on an asset, as its place in `RUNG_NAMES`. */
export async function readRung({ deployment }: System, { token }: Pick<Asset, "token">): Promise<number> {
  if (deployment === null) return 0;

  const { plan, breakwater, input } = deployment;
  const adapter = plan.at("IPauseAdapter", breakwater.pauseAdapter.target as string);
  return Number(await adapter.rungOf(input.protocol.target, token));
}

/**
 * Writes the market's prices, and mines until all these assets are frozen or nothing more can be expected. Resolves with the
 * blocks after that price, for each asset that was frozen.
 */
export async function awaitFreeze(
  system: System,
  clock: Clock,
  assets: readonly Asset[],
  mostBlocks = MOST_BLOCKS,
): Promise<ReadonlyMap<Asset, number>> {
  const frozen = new Map<Asset, number>();
  const listOpen = (): readonly Asset[] => assets.filter((asset) => !frozen.has(asset));
  const first = await clock.mine(true);

  async function noteFrozen(): Promise<void> {
    for (const asset of listOpen())
      if ((await readRung(system, asset)) >= FREEZE)
        frozen.set(asset, Number(await system.fork.request("eth_blockNumber")) - first);
  }

  for (
    let block = first, waits = 0;
    block < first + mostBlocks && waits < ORDER_BLOCKS;
    block = await clock.mine()
  ) {
    const { alerts } = await clock.committee.awaitLooks(block);
    const isOrderDue = (): boolean =>
      alerts.some(
        ({ asset, mode, isActive }) =>
          isActive && mode === "act" && listOpen().some(({ token }) => token === asset),
      );

    const end = performance.now() + ORDER_MS;
    await noteFrozen();
    while (isOrderDue() && performance.now() < end) {
      await delay(POLL_MS);
      await noteFrozen();
    }

    if (listOpen().length === 0) break;
    if (isOrderDue()) waits++;
  }

  return frozen;
}
