import { z } from "zod";
import { address, integer } from "../../../committee/lib/schema.ts";

/** `ownProtocol` of a file of parameters: the market that a script gave to `deployOnMarket`, as plain data. */
export const ownProtocolSchema = z.strictObject({
  target: address,
  /** What the script created, by the names in the record. `contract` is looked up in the project's `artifacts/`. */
  contracts: z.record(z.string(), z.strictObject({ contract: z.string(), arguments: z.array(z.unknown()) })),
  /** Names in `contracts`, or the addresses of adapters that stood before. */
  collateralAdapter: z.string(),
  pauseAdapter: z.string(),
  capAdapter: z.string().optional(),
  /** Feeds of symbols that are no reserves, such as those of WBTC and WETH, which every model reads. */
  otherFeeds: z.record(z.string(), address),
  /** These are as in `LendingMarket`. */
  pools: z.array(address),
  reader: z.string().optional(),
  lossFeed: z.string().optional(),
  writesNothingOff: z.literal(true).optional(),
  capDecimals: integer(0, 36, "decimals").optional(),
  addressesProvider: address.optional(),
});
