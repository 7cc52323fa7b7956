import { id } from "ethers";
import type { Hex } from "../lib/hex.ts";

/**
 * Stands in the place of a model's hash where members score only proposals. It is the same in every release, so that an
 * upgrade of the nodes takes no vote.
 */
export const RULES_HASH = id("Breakwater proposal rules") as Hex;
