import { getAddress } from "ethers";
import { z } from "zod";
import { address } from "../../../committee/lib/schema.ts";

/** The key `replaces` of every kind of parameters file. An address may stay in it after its contract has been replaced. */
export const replacesSchema = z.array(address.transform(getAddress)).optional();

/** The edit that asks for a replacement, as part of a sentence. */
export const adviseReplacing = (...addresses: readonly string[]): string =>
  `add ${addresses.map((one) => `"${one}"`).join(", ")} to the list "replaces"`;
