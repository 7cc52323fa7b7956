// The switches that stop a market. Compound has a getter for each, and Venus one getter for all.
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalViews } from "../../chain/views.ts";
import type { Hex } from "../../lib/hex.ts";
import { answerAt } from "../gauge.ts";
import type { Protocol } from "../protocol.ts";
import { ACTION, comptrollerAbi, venusAbi } from "./abi.ts";
import { readComptroller } from "./markets.ts";
import { hasEModeFactor } from "./venus.ts";

type Action = "mint" | "borrow" | "seize";

/** For each listed market of the asset, whether the action is paused; null where the pool does not say. */
async function readSwitches(
  pool: Hex,
  asset: Hex,
  action: Action,
  at: PinnedReader,
): Promise<boolean[] | null> {
  const comptroller = await readComptroller(pool, at);
  if (comptroller === null) return null;

  const views = comptroller.markets
    .filter((market) => market.asset === asset && market.isListed)
    .map(({ address }) => {
      if (comptroller.venus !== null) return venusAbi.at(pool).actionPaused(address, ACTION[action]);

      const its = comptrollerAbi.at(pool);
      return action === "seize" ? its.seizeGuardianPaused() : its[`${action}GuardianPaused`](address);
    });
  const answers = await readOptionalViews(views, at);

  return answers.every((answer) => answer !== null) ? answers : null;
}

const areAllSet = (switches: readonly boolean[]): boolean => switches.length > 0 && switches.every(Boolean);

/**
 * Whether the asset's supply is paused although it still backs loans or is lent, so that the DAO has neither reopened nor
 * retired it. An unread switch ends no freeze.
 */
export async function isOwnSwitchSet(pool: Hex, asset: Hex, at: PinnedReader): Promise<boolean> {
  const [mint, borrow, comptroller] = await Promise.all([
    readSwitches(pool, asset, "mint", at),
    readSwitches(pool, asset, "borrow", at),
    readComptroller(pool, at),
  ]);
  if (mint === null || borrow === null || comptroller === null) return true;
  if (!areAllSet(mint)) return false;

  const own = comptroller.markets.filter((market) => market.asset === asset);
  if (!areAllSet(borrow) || own.some(({ collateralFactor }) => collateralFactor > 0n)) return true;

  return (
    comptroller.venus === "core" &&
    hasEModeFactor(
      pool,
      own.map(({ address }) => address),
      at,
    )
  );
}

/** An asset is frozen when none of its markets takes deposits or lends. */
export async function stopOf(pool: Hex, asset: Hex, at: PinnedReader): ReturnType<Protocol["stopOf"]> {
  const [mint, borrow, seize, isAllPaused] = await Promise.all([
    readSwitches(pool, asset, "mint", at),
    readSwitches(pool, asset, "borrow", at),
    readSwitches(pool, asset, "seize", at),
    answerAt(venusAbi.at(pool).protocolPaused(), at),
  ]);

  // Venus's core pool has one more switch, which also stops repayments. No stop of ours describes that.
  if (isAllPaused === true || mint === null || borrow === null || seize === null) return null;
  if (areAllSet(seize)) return "paused";

  return areAllSet([...mint, ...borrow]) ? "frozen" : "none";
}
