// The reason of an order that one of the DAO's own rules asks for, and how a member checks that of a peer.
import { isDeepStrictEqual } from "node:util";
import { toBeHex } from "ethers";
import { z } from "zod";
import type { Hex } from "../../../lib/hex.ts";
import { address, hex } from "../../../lib/schema.ts";
import type { Watcher } from "../watcher.ts";
import { termsOf, termsSchema, tripsOn } from "./rule.ts";
import type { OwnRule, Terms } from "./rule.ts";
import { confirmationsOf, findDifference } from "./source.ts";
import type { OwnReading, SourceDeps } from "./source.ts";

/** A rule that trips on this node, for one of its assets in one pool. */
export interface OwnTrip {
  readonly rule: "own";
  readonly watcher: Watcher;
  readonly asset: Hex;
  readonly own: OwnRule;
  readonly reading: OwnReading;
  /** The time of the pool's chain, in unix seconds. */
  readonly at: number;
  /** When this node last read the rule as calm, by the time of the rule's chain; 0 for never. */
  readonly calmAt: number;
  readonly source: SourceDeps;
}

const evidenceSchema = z.strictObject({
  tripwire: z.literal("own"),
  pool: address,
  asset: address,
  at: z.int().min(0),
  terms: termsSchema,
  reading: z.strictObject({
    block: z.int().min(0),
    hash: hex(32, "a block's hash"),
    at: z.int().min(0),
    value: hex(32, "a word"),
  }),
});

export type OwnEvidence = z.infer<typeof evidenceSchema>;

export const describeOwnTrip = ({ watcher, asset, at, own, reading }: OwnTrip): string =>
  JSON.stringify({ tripwire: "own", pool: watcher.plan.pool, asset, at, terms: termsOf(own), reading });

/** Null for any other reason. */
export function ownEvidenceIn(reason: string): OwnEvidence | null {
  try {
    return evidenceSchema.parse(JSON.parse(reason));
  } catch {
    return null;
  }
}

/** Why this member does not sign a peer's reason; null if the same rule trips here, and its endpoints confirm the cited block. */
export async function findOwnFault(
  reason: string,
  { at, reading }: OwnEvidence,
  trips: readonly OwnTrip[],
): Promise<string | null> {
  const trip = trips.find((one) => describeOwnTrip({ ...one, at, reading }) === reason);
  if (trip === undefined) return "Its rule does not ask for a freeze on this node.";
  if (!tripsOn(trip.own, reading.value)) return "Its rule does not trip on the cited value.";
  if (isDeepStrictEqual(reading, trip.reading)) return null;

  const { rpc, signal } = trip.source;
  if ((await rpc.block(BigInt(reading.block) + confirmationsOf(trip.own), signal)) === null)
    return `Block ${reading.block} is not confirmed yet.`;

  return findDifference(trip.own, reading, trip.source);
}

/** In the base of the value that it is compared with. */
function formatValue(value: Hex, stated: string): string {
  if (!stated.startsWith("0x")) return BigInt(value).toString();

  return stated.length === 42 && BigInt(value) < 2n ** 160n ? toBeHex(value, 20) : toBeHex(value);
}

/** The evidence in a sentence. */
export function describeReading(terms: Terms, { block, value }: OwnReading): string {
  const { name, chainId, contract, view, slot = "", event, changesFrom, above, below } = terms;
  const stated = changesFrom ?? above ?? below;

  const relation = changesFrom !== undefined ? "instead of" : above !== undefined ? "above" : "below";
  const figure = stated === undefined ? "" : `${formatValue(value, stated)}, ${relation} ${stated}`;
  const claim =
    event === undefined
      ? `${view ?? `the slot ${slot}`} of ${contract} is ${figure}`
      : `${contract} has emitted ${event}${figure && ` with ${figure}`}`;

  return `The rule "${name}" trips: ${claim} (block ${block}${chainId === undefined ? "" : ` of chain ${chainId}`}).`;
}
