import { z } from "zod";
import { address, integer, keyUri } from "../lib/schema.ts";

/** The section `deleverager` of node.json. Without `keeper` the node only offers the protection on its page. */
export const deleveragerSchema = z.strictObject({
  address,
  keeper: keyUri.optional(),
  router: address.optional(),
  gasFeed: address.optional(),
  sellingCostBps: integer(0, 1_000, "basis points").default(30),
});
