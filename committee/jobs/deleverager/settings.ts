import { z } from "zod";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { address, integer, keyUri } from "../../lib/schema.ts";

const dollars = z.number({ error: "must be a number of dollars" }).min(0).max(1e12);

/** The section `deleverager` of node.json. Without `keeper` the node only offers the protection on its page. */
export const deleveragerSchema = z.strictObject({
  address,
  keeper: keyUri.optional(),
  router: address.optional(),
  gasFeed: address.optional(),
  sellingCostBps: integer(0, 1_000, "basis points").default(30),
  failureGasPerHour: integer(5_000_000, 1e12, "units of gas").optional(),
  capital: z
    .strictObject({
      collaterals: z.record(address, dollars).optional(),
      maxLoanUsd: dollars.optional(),
      maxHealthBps: integer(100_01, 200_00, "basis points").optional(),
    })
    .optional(),
});

export type KeeperSettings = z.infer<typeof deleveragerSchema>;

const USUAL_ROUTER = "0x68b3465833fb72A70ecDF485E0e4C7bD8665Fc45";

/** SwapRouter02 by chain, as Uniswap's `sdk-core` lists it. */
const ROUTERS: Readonly<Record<number, string>> = {
  1: USUAL_ROUTER,
  10: USUAL_ROUTER,
  137: USUAL_ROUTER,
  8_453: "0x2626664c2603336E57B271c5C0b26F421741e481",
  42_161: USUAL_ROUTER,
  43_114: "0xbb00FF08d01D300023C629E8fFfFcb65A5a578cE",
};

/** Null where the settings name none and the chain has no known one. */
export function chooseRouter(settings: Pick<KeeperSettings, "router">, chainId: number): Hex | null {
  const router = settings.router ?? ROUTERS[chainId];
  return router === undefined ? null : lowerHex(router);
}
