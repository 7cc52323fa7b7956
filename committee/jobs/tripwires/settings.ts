import { z } from "zod";
import { alertsSchema } from "../../alerts/settings.ts";
import { address, hex, integer } from "../../lib/schema.ts";
import { OUTFLOW_LIMITS } from "./outflow/rule.ts";
import { chainsSchema, ownRulesSchema } from "./own-rules/rule.ts";
import { RULE_NAMES, THRESHOLDS } from "./rules.ts";
import type { Thresholds } from "./rules.ts";

const mode = z.enum(["off", "alert", "act"], { error: "must be off, alert or act" });

export const rulesSchema = z.partialRecord(z.enum(RULE_NAMES), mode);

export type Mode = z.infer<typeof mode>;

const NAMES = Object.keys(THRESHOLDS) as readonly (keyof Thresholds)[];

/** The least and the most that a threshold may be, by the unit in its name. */
function rangeOf(name: string): readonly [number, number] {
  if (name.endsWith("JumpBps")) return [100, 1_000_000];
  if (name.endsWith("Bps")) return [100, 9_999];
  if (name.endsWith("Seconds")) return [1, 604_800];
  return name.endsWith("Usd") ? [1_000, 1e12] : [2, 8];
}

export const thresholdsSchema = z.partialRecord(z.enum(NAMES), z.number()).superRefine((given, context) => {
  for (const [name, value] of Object.entries(given)) {
    const [least, most] = rangeOf(name);
    if (Number.isInteger(value) && value >= least && value <= most) continue;
    context.addIssue({
      code: "custom",
      path: [name],
      message: `must be a whole number from ${least} to ${most}`,
    });
  }
});

const exchange = z.union([address, hex(32, "an id")], {
  error: "must be the address of a pool of Uniswap v3 or Curve, or the id of a Uniswap v4 pool",
});

/** What an asset's price and supply are held against. */
export const sourcesSchema = z.strictObject({
  feeds: z.array(address).max(8).default([]),
  exchanges: z.array(exchange).max(32).default([]),
  /** The feed in USD of the coin near whose price the asset stays, as staked ether does near ether's. */
  follows: z
    .union([address, z.literal("dollar")], { error: 'must be the address of a feed, or "dollar"' })
    .optional(),
  reserveFeed: address.optional(),
  /** Without `token` it holds the asset itself, for its copies on other chains. */
  escrow: z.strictObject({ holder: address, token: address.optional() }).optional(),
});

export type Sources = z.infer<typeof sourcesSchema>;

const tuning = {
  rules: rulesSchema.default({}),
  thresholds: thresholdsSchema.default({}),
};

/** It has no mode `act`, because a large withdrawal by its owner looks like a drain. */
const outflowSchema = z
  .strictObject({
    mode: z.enum(["off", "alert"], { error: "must be off or alert: this rule never acts" }).default("alert"),
    windowSeconds: integer(60, 21_600, "seconds").default(OUTFLOW_LIMITS.windowSeconds),
    multiple: z.number().min(1).max(100).default(OUTFLOW_LIMITS.multiple),
    leastBps: integer(1, 10_000, "bps").default(OUTFLOW_LIMITS.leastBps),
    mostBps: integer(1, 10_000, "bps").default(OUTFLOW_LIMITS.mostBps),
    minAmountUsd: integer(1, 1e12, "dollars").default(OUTFLOW_LIMITS.minAmountUsd),
    reserveMultiple: z.number().min(1).max(100).default(OUTFLOW_LIMITS.reserveMultiple),
    reserveLeastBps: integer(1, 10_000, "bps").default(OUTFLOW_LIMITS.reserveLeastBps),
    reserveMostBps: integer(1, 10_000, "bps").default(OUTFLOW_LIMITS.reserveMostBps),
    reserveFloorBps: integer(0, 10_000, "bps").default(OUTFLOW_LIMITS.reserveFloorBps),
  })
  .refine(({ reserveLeastBps, reserveMostBps }) => reserveLeastBps <= reserveMostBps, {
    path: ["reserveLeastBps"],
    error: "must not exceed reserveMostBps",
  })
  .refine(({ leastBps, mostBps }) => leastBps <= mostBps, {
    path: ["leastBps"],
    error: "must not exceed mostBps",
  });

/** The section `tripwires` of node.json. */
export const tripwiresSchema = z.strictObject({
  ...tuning,
  assets: z.record(address, sourcesSchema.extend(tuning)).default({}),
  cautious: z.boolean().optional(),
  outflow: outflowSchema.optional(),
  own: ownRulesSchema.optional(),
  chains: chainsSchema.optional(),
  ...alertsSchema.partial().shape,
  stageMs: integer(0, 600_000, "milliseconds").default(3_000),
});

export type TripwireSettings = z.infer<typeof tripwiresSchema>;
