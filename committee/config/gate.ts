import { z } from "zod";
import { alertsSchema } from "../alerts/settings.ts";
import { MULTICALL } from "../chain/multicall.ts";
import { address, socket } from "../lib/schema.ts";
import { configVersionSchema } from "./migrate.ts";
import type { SeatlessConfig } from "./seatless.ts";
import {
  checkGovernors,
  checkPeers,
  checkSigner,
  confirmations,
  endpoints,
  findsSeat,
  awaitsSeat,
  isTrue,
  logLevel,
  memberIndex,
  memberKeysSchema,
  nodeName,
  proposalKeys,
  storeFile,
  timingSchema,
  transportSchema,
} from "./sections.ts";
import type { ReportFault } from "./sections.ts";

const keysSchema = z.strictObject({
  version: configVersionSchema,
  name: nodeName,
  member: memberIndex,
  findsSeat,
  awaitsSeat,
  chain: z.strictObject({
    chainId: endpoints.chainId,
    rpcUrls: endpoints.rpcUrls,
    sendUrls: endpoints.sendUrls,
    multicall: address.default(MULTICALL),
    committee: address,
    confirmations,
  }),
  keys: memberKeysSchema,
  transport: transportSchema,
  http: z.strictObject({ listen: socket }),
  page: z.strictObject({ listen: socket }).optional(),
  store: storeFile,
  timing: timingSchema,
  alerts: alertsSchema.optional(),
  proposals: z.strictObject({ oracle: address, ...proposalKeys }),
  logLevel,
  dryRun: isTrue,
});

/** node.json of a member whose committee scores only proposals. It has no model, no feed and no pool. */
export type GateConfig = z.infer<typeof keysSchema> &
  Pick<SeatlessConfig, "feeds" | "pools" | "tripwires" | "deleverager">;

/** What the jobs that every node has may ask for. */
const NO_MARKETS = { feeds: { staleAfterSeconds: 7_200, staleAfterSecondsOf: {} }, pools: [] };

export const gateSchema = keysSchema
  .superRefine((config, context) => {
    const { keys, proposals } = config;
    const report: ReportFault = (path, message) => {
      context.addIssue({ code: "custom", path, message });
    };

    checkSigner(keys.signer, [keys.report, keys.gas], report);
    checkPeers(config, report);
    checkGovernors(proposals.governors, report);
  })
  .transform((config): GateConfig => ({ ...config, ...NO_MARKETS }));

const FOR_MARKETS = ["model", "chain.oracle", "feeds.panel"];

/** Whether a file with these keys of a seat reports on proposals, and names nothing with which to score a market. */
export const isForGate = (seatKeys: readonly string[]): boolean =>
  seatKeys.includes("member") &&
  seatKeys.includes("proposals.oracle") &&
  !FOR_MARKETS.some((key) => seatKeys.includes(key));
