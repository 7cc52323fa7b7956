import { existsSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { z } from "zod";
import { modelFolder } from "./scoring/shipped-models.ts";
import { gateSchema, isForGate } from "./config/gate.ts";
import type { GateConfig } from "./config/gate.ts";
import { configVersionSchema, migrateConfig } from "./config/migrate.ts";
import { describeHalfSeat, findSeatKeys, NO_FILE, seatlessSchema } from "./config/seatless.ts";
import type { SeatlessConfig } from "./config/seatless.ts";
import {
  checkGovernors,
  checkPeers,
  checkPools,
  checkSigner,
  checkWebhooks,
  confirmations,
  endpoints,
  feedsSchema,
  hasActingRule,
  findsSeat,
  awaitsSeat,
  isTrue,
  listOf,
  logLevel,
  marketId,
  memberIndex,
  memberKeysSchema,
  ms,
  nodeName,
  poolSchema,
  proposalKeys,
  repeatedIn,
  seconds,
  storeFile,
  timingSchema,
  transportSchema,
} from "./config/sections.ts";
import { BreakwaterError } from "./lib/errors.ts";
import { readJsonFile } from "./lib/json-file.ts";
import type { JsonFile } from "./lib/json-file.ts";
import { faultsOf, address, integer, keyUri, rpcUrl, SIGNER_SCHEME, socket, text } from "./lib/schema.ts";
import { hostOf } from "./lib/secrets.ts";
import { FileError } from "./lib/text-file.ts";
import { deleveragerSchema } from "./jobs/deleverager/settings.ts";
import { alertsSchema } from "./alerts/settings.ts";
import { tripwiresSchema } from "./jobs/tripwires/settings.ts";

/** The configuration cannot be used; the message names the file, the key and the remedy. */
export class ConfigError extends BreakwaterError<"CONFIG_INVALID"> {}

const bps = integer(0, 10_000, "basis points");
const stageMs = ms(0, 600_000).default(12_000);

const due = { deviationBps: bps, maxAgeSeconds: seconds(0, 31_536_000) };

const hooksSchema = z.strictObject({
  steward: address.optional(),
  guardian: address.optional(),
  caps: address.optional(),
  incentives: listOf(address, "addresses").optional(),
  treasury: listOf(
    z.strictObject({ rebalancer: address, edges: listOf(marketId, "ids of edges") }),
    "rebalancers",
  ).optional(),
  gas: keyUri.optional(),
  stageMs,
  // A rebalancer wants 7.3M gas left once it has counted an edge. Only Amsterdam's rules take more than 16.7M.
  maxGas: integer(8_000_000, 200_000_000, "gas").default(15_000_000),
});

const ledgerSchema = z.strictObject({
  address,
  keep: isTrue,
  history: address.optional(),
  historyMarkets: listOf(marketId, "market ids").optional(),
  stageMs,
  maxGas: integer(500_000, 16_000_000, "gas").default(3_000_000),
  maxFeedRounds: integer(1, 1_000, "rounds").default(100),
  shadow: z.strictObject({ address, model: text("the folder of a candidate model").optional() }).optional(),
});

const proposalsSchema = z.strictObject({ oracle: address, ...proposalKeys });

const keysSchema = z.strictObject({
  version: configVersionSchema,
  name: nodeName,
  member: memberIndex,
  findsSeat,
  awaitsSeat,
  chain: z.strictObject({
    ...endpoints,
    committee: address,
    guardian: address.optional(),
    confirmations,
  }),
  feeds: feedsSchema,
  model: text("the folder of the model, with model.onnx and manifest.json"),
  withForecasters: z
    .literal([false, 1, 2], { error: "must be false, or the version of the forecasters: 1 or 2" })
    .default(false),
  keys: memberKeysSchema,
  transport: transportSchema,
  http: z.strictObject({ listen: socket }),
  page: z.strictObject({ listen: socket }).optional(),
  store: storeFile,
  timing: timingSchema,
  due: z
    .strictObject({
      deviationBps: due.deviationBps.default(0),
      maxAgeSeconds: due.maxAgeSeconds.default(0),
      markets: z.record(marketId, z.strictObject(due)).default({}),
    })
    .prefault({}),
  ledger: ledgerSchema.optional(),
  hooks: hooksSchema.optional(),
  alerts: alertsSchema.optional(),
  tripwires: tripwiresSchema.optional(),
  deleverager: deleveragerSchema.optional(),
  proposals: proposalsSchema.optional(),
  pools: listOf(poolSchema, "lending pools").default([]),
  mirrors: listOf(z.strictObject({ ...endpoints, gas: keyUri, stageMs }), "mirrors").default([]),
  logLevel,
  dryRun: isTrue,
});

/** node.json of a member. Every key is described in docs/node-json.md; a test holds the two together. */
export const configSchema = keysSchema.superRefine(checkTogether);

export type Config = z.infer<typeof keysSchema>;
/** Of a member that scores markets, of one that scores only proposals, or of a node without a seat. */
export type NodeConfig = Config | GateConfig | SeatlessConfig;
export type MirrorConfig = Config["mirrors"][number];
export type PoolConfig = Config["pools"][number];
export type ProposalsConfig = NonNullable<Config["proposals"]>;
export type GovernorConfig = ProposalsConfig["governors"][number];

/** Reads and checks node.json; paths inside it are resolved against its folder. */
export function loadConfig(file: string): NodeConfig {
  let source: JsonFile;
  try {
    source = readJsonFile(file);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const advice = error.code === "FILE_UNREADABLE" ? " Start from committee/node.example.json." : "";
    const message = `The configuration ${error.message}${advice}`;
    throw new ConfigError("CONFIG_INVALID", message, { file }, error);
  }
  return parseConfig(source.json, file, source);
}

/**
 * Checks a configuration that is already an object; `file` is named in errors and its folder resolves the paths. Errors
 * name lines too where `source` is given.
 */
export function parseConfig(json: unknown, file: string, source?: JsonFile): NodeConfig {
  const folder = dirname(resolve(file));
  const seatKeys = findSeatKeys(json);
  const isGate = isForGate(seatKeys);
  const schema = isGate ? gateSchema : seatKeys.length > 0 ? configSchema : seatlessSchema;

  const parsed = schema.safeParse(migrateConfig(json));
  if (parsed.success) return resolvePaths(parsed.data, folder);

  const faults = faultsOf(parsed.error.issues, source);
  const hint = isGate ? GATE_HINT : describeHalfSeat(seatKeys);
  throw new ConfigError(
    "CONFIG_INVALID",
    `The configuration ${file} cannot be used: ${faults.join("; ")}.${hint} Every key is described in docs/node-json.md.`,
  );
}

const GATE_HINT =
  ' Without "model", "chain.oracle" and "feeds.panel", it is for a member that scores only proposals.';

/** Whether it has a seat in a committee that scores markets. */
export const hasSeat = (config: NodeConfig): config is Config => "model" in config;

/** Whether it has a seat in a committee that scores only proposals. */
export const isGateMember = (config: NodeConfig): config is GateConfig =>
  "member" in config && !("model" in config);

/** Throws a sentence for a node that scores no markets. `what` needs one that does. */
export function requireSeat(config: NodeConfig, what: string): Config {
  if (hasSeat(config)) return config;
  throw new ConfigError(
    "CONFIG_INVALID",
    isGateMember(config)
      ? `${what} is for a committee that guards a lending pool, and this one scores only proposals.`
      : `${what} needs a seat in a committee, and this configuration has none.`,
  );
}

function resolvePaths(config: NodeConfig, folder: string): NodeConfig {
  if (hasSeat(config)) return withAbsolutePaths(config, folder);
  if (!isGateMember(config)) return resolveSeatlessPaths(config, folder);

  return { ...config, store: resolve(folder, config.store), keys: resolveMemberKeys(config.keys, folder) };
}

/** Keys are named by URIs whose path follows the scheme. */
const resolveKey = (folder: string, key: string): string =>
  key.startsWith(SIGNER_SCHEME) ? key : key.replace(/(?<=:\/\/).*/s, (file) => resolve(folder, file));

const resolveMemberKeys = (keys: Config["keys"], folder: string): Config["keys"] => ({
  ...keys,
  report: resolveKey(folder, keys.report),
  gas: resolveKey(folder, keys.gas),
  transport: resolveKey(folder, keys.transport),
  passwordFile: keys.passwordFile && resolve(folder, keys.passwordFile),
});

function resolveSeatlessPaths(config: SeatlessConfig, folder: string): SeatlessConfig {
  const { keys, store, deleverager } = config;
  return {
    ...config,
    store: store === NO_FILE ? store : resolve(folder, store),
    keys: { ...keys, passwordFile: keys.passwordFile && resolve(folder, keys.passwordFile) },
    ...(deleverager?.keeper && {
      deleverager: { ...deleverager, keeper: resolveKey(folder, deleverager.keeper) },
    }),
  };
}

function withAbsolutePaths(config: Config, folder: string): Config {
  const path = (file: string) => resolve(folder, file);
  const uri = (key: string) => resolveKey(folder, key);
  // A folder beside node.json wins over a shipped model of the same name.
  const model = (name: string) => path(existsSync(path(name)) ? name : modelFolder(name));
  const { keys, hooks, ledger, deleverager } = config;
  return {
    ...config,
    model: model(config.model),
    store: path(config.store),
    ...(ledger?.shadow?.model !== undefined && {
      ledger: { ...ledger, shadow: { ...ledger.shadow, model: model(ledger.shadow.model) } },
    }),
    mirrors: config.mirrors.map((mirror) => ({ ...mirror, gas: uri(mirror.gas) })),
    hooks: hooks && { ...hooks, gas: hooks.gas && uri(hooks.gas) },
    ...(deleverager?.keeper && { deleverager: { ...deleverager, keeper: uri(deleverager.keeper) } }),
    keys: resolveMemberKeys(keys, folder),
  };
}

/** What no key of node.json can say alone. */
function checkTogether(config: Config, context: z.core.$RefinementCtx<Config>): void {
  const { chain, feeds, mirrors, proposals, pools, hooks, tripwires, keys, deleverager } = config;
  const report = (path: string[], message: string): void => {
    context.addIssue({ code: "custom", path, message });
  };
  const uris = [keys.report, keys.gas, hooks?.gas, deleverager?.keeper, ...mirrors.map(({ gas }) => gas)];
  checkSigner(keys.signer, uris, report);
  // A model that reads one price twice gives a forecast all the same.
  if (feeds.panel.BTC === feeds.panel.ETH)
    report(["feeds", "panel", "ETH"], "is the feed of BTC too: name the feed of each");
  checkPeers(config, report);
  // One account a chain and one mirror a chain: two that read the same nonce would replace each other.
  for (const chainId of repeatedIn([chain.chainId, ...mirrors.map((mirror) => mirror.chainId)])) {
    const which = chainId === chain.chainId ? "the home's own chain" : "a chain that is listed twice";
    report(["mirrors"], `names chain ${chainId}, ${which}: list one mirror for each other chain`);
  }
  if (hasActingRule(tripwires) && (chain.guardian ?? hooks?.guardian) === undefined)
    report(["tripwires"], 'has a rule that acts: name the PauseGuardian in "chain.guardian"');
  checkGovernors(proposals?.governors ?? [], report);
  checkPools(pools, report);
  checkWebhooks(config, report);
}

/** The configuration as /status may show it: endpoints by host only, keys by kind only. */
export function redactConfig(config: NodeConfig): object {
  const shown = JSON.stringify(config, (key, value: unknown) => {
    if (key === "passwordFile") return undefined;
    const scheme = typeof value === "string" ? /^(\w+:\/\/)/.exec(value)?.[0] : undefined;
    if (scheme === undefined) return value;
    return rpcUrl.safeParse(value).success ? `${scheme}${hostOf(String(value))}` : `${scheme}...`;
  });
  return JSON.parse(shown) as object;
}
