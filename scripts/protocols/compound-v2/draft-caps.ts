// Which caps of a fork of Compound v2 can trail. A draft tries them as `deploy` will, so that `deploy` takes what it writes.
import { getAddress, ZeroAddress } from "ethers";
import type { Hex } from "../../../committee/lib/hex.ts";
import type { Chain } from "../../command-line/chain.ts";
import { toProvider } from "../../planning/chain.ts";
import { DeployError } from "../../planning/errors.ts";
import { Plan } from "../../planning/plan.ts";
import { ParametersError } from "../../planning/parameters.ts";
import type { CapSupport } from "../draft.ts";
import { openComptroller } from "./pool.ts";
import { requireKnownSupplyCaps } from "./supply-caps.ts";
import { requireCaps, requireUsage } from "./variant.ts";

/** Why a check refuses, without its advice on the parameters; undefined if it passes. */
async function findRefusal(check: () => Promise<void>): Promise<string | undefined> {
  try {
    await check();
    return undefined;
  } catch (error) {
    if (error instanceof DeployError) return error.message;
    if (error instanceof ParametersError)
      return `${error.message.slice(0, error.message.lastIndexOf(": "))}.`;
    throw error;
  }
}

export async function tryCaps(comptroller: Hex, { rpc, chainId }: Chain) {
  const addresses = { comptroller: getAddress(comptroller), pauseGuardian: ZeroAddress };
  const pool = await openComptroller(new Plan(toProvider(rpc, chainId), "draft"), addresses);
  const market = pool.markets[0]?.address ?? ZeroAddress;

  const refusals = {
    borrow: await findRefusal(() => requireCaps(pool, "borrow", market)),
    supply: await findRefusal(async () => {
      await requireCaps(pool, "supply", market);
      await requireKnownSupplyCaps(pool, rpc);
    }),
  };
  const sides = (["supply", "borrow"] as const).filter((side) => refusals[side] === undefined);
  const support: CapSupport = { sides, limits: Object.values(refusals).filter((one) => one !== undefined) };

  const guardians: Record<string, string> = {};
  for (const side of sides)
    guardians[`${side}CapGuardian`] = await pool.comptroller.askAddress(pool.calls[`${side}CapGuardian`]());

  return {
    support,
    /** The keys of `compoundV2` that name who holds the roles now. */
    guardians,
    /** Why the caps of one market cannot trail; undefined if they can. */
    findWhyUncapped: (name: string, address: Hex): Promise<string | undefined> =>
      findRefusal(() => requireUsage(pool, name, address)),
  };
}
