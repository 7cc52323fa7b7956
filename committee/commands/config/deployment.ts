import { z } from "zod";
import { MULTICALL } from "../../chain/multicall.ts";
import { rulesSchema } from "../../jobs/tripwires/settings.ts";
import { seatsSchema } from "../../lib/member-file.ts";
import { migrateRecord, recordVersionSchema } from "../../lib/migrate-record.ts";
import { address, integer } from "../../lib/schema.ts";

export const chainIdSchema = integer(1, Number.MAX_SAFE_INTEGER, "chain ids");

const referencesShape = { feeds: z.array(z.string()).optional(), exchanges: z.array(z.string()).optional() };

const schema = z.object({
  version: recordVersionSchema,
  chainId: chainIdSchema,
  multicall: address.default(MULTICALL),
  markets: z.record(z.string(), z.object({ feed: address })),
  feeds: z.record(z.string(), address).optional(),
  historyMarkets: z.array(z.string()).default([]),
  proposals: z.looseObject({}).optional(),
  incentives: z.array(address).optional(),
  treasury: z.array(z.unknown()).optional(),
  contracts: z.record(z.string(), z.object({ address })),
  pools: z
    .array(
      z.object({ pool: address, protocol: z.string().optional(), assets: z.record(z.string(), z.unknown()) }),
    )
    .optional(),
  /** Of a deployment that has only the gate: the signers, in the order in which the DAO is asked to seat them. */
  members: z.array(address).optional(),
  seats: seatsSchema.optional(),
  /** The tripwires' own schema checks them. */
  ownRules: z.array(z.unknown()).optional(),
  secondPrices: z.record(z.string(), z.looseObject(referencesShape)).optional(),
  /** By token, the modes of the tripwires that the parameters state. */
  rules: z.record(z.string(), rulesSchema).optional(),
});

/** What `config` reads of a deployment.json. */
export const deploymentSchema = z.preprocess(migrateRecord, schema);

export type Deployment = z.infer<typeof deploymentSchema>;
