import { z } from "zod";
import { addressSchema as address } from "../../planning/listings.ts";

/** `compoundV2` in the parameters. The three guardians keep their powers through the adapters. */
export const compoundV2Schema = z.strictObject({
  comptroller: address,
  pauseGuardian: address,
  borrowCapGuardian: address.optional(),
  supplyCapGuardian: address.optional(),
  /** By symbol, the market whose caps trail where several markets have that token. */
  markets: z.record(z.string(), address).optional(),
});
