import { dirname, resolve } from "node:path";
import { z } from "zod";
import { BreakwaterError } from "./lib/errors.ts";
import { isHex } from "./lib/hex.ts";
import { readJsonFile } from "./lib/json-file.ts";
import type { JsonFile } from "./lib/json-file.ts";
import { LOG_LEVELS } from "./lib/logger.ts";
import {
  faultsOf,
  address,
  hex,
  integer,
  keyUri,
  rpcUrl,
  SIGNER_SCHEME,
  socket,
  text,
} from "./lib/schema.ts";
import { hostOf } from "./lib/secrets.ts";
import { FileError } from "./lib/text-file.ts";
import { fragmentOf } from "./governance/proposals/decode/calls.ts";
import { PROTOCOL_NAMES } from "./pool/protocols.ts";
import { deleveragerSchema } from "./protection/settings.ts";
import { tripwiresSchema } from "./tripwires/settings.ts";

/** The configuration cannot be used; the message names the file, the key and the remedy. */
export class ConfigError extends BreakwaterError<"CONFIG_INVALID"> {}

const bps = integer(0, 10_000, "basis points");
const seconds = (min: number, max: number) => integer(min, max, "seconds");
const ms = (min: number, max: number) => integer(min, max, "milliseconds");
const block = integer(0, Number.MAX_SAFE_INTEGER, "block numbers");
const member = integer(0, 30, "member indices");
const marketId = hex(32, "a market id");
const stageMs = ms(0, 600_000).default(12_000);
const isTrue = z.boolean({ error: "must be true or false" }).default(false);
const dollars = (most: number) => z.number({ error: "must be a number of dollars" }).min(0).max(most);
const listOf = <Item extends z.ZodType>(item: Item, what: string) =>
  z.array(item, { error: `must be a list of ${what}` });

const endpoints = {
  chainId: integer(1, Number.MAX_SAFE_INTEGER, "chain ids"),
  rpcUrls: listOf(rpcUrl, "RPC URLs").min(1, "must name one RPC URL or more"),
  oracle: address,
  multicall: address,
};

const staleAfter = seconds(60, 604_800);

const feedsSchema = z.strictObject({
  panel: z.strictObject({ BTC: address, ETH: address }),
  markets: z.record(marketId, address).default({}),
  historyHours: integer(24, 20_000, "hours").default(1_100),
  staleAfterSeconds: staleAfter.default(7_200),
  staleAfterSecondsOf: z.record(address, staleAfter).default({}),
  sequencer: z.strictObject({ feed: address, graceSeconds: seconds(0, 86_400).default(3_600) }).optional(),
});

const due = { deviationBps: bps, maxAgeSeconds: seconds(0, 31_536_000) };

const hooksSchema = z.strictObject({
  steward: address.optional(),
  guardian: address.optional(),
  caps: address.optional(),
  gas: keyUri.optional(),
  stageMs,
  // The steward wants 8.2M gas left before it begins with a market. Only Amsterdam's rules take more than 16.7M.
  maxGas: integer(8_500_000, 200_000_000, "gas").default(15_000_000),
});

const ledgerSchema = z.strictObject({
  address,
  keep: isTrue,
  history: address.optional(),
  stageMs,
  maxGas: integer(500_000, 16_000_000, "gas").default(3_000_000),
  maxFeedRounds: integer(1, 1_000, "rounds").default(100),
  shadow: z.strictObject({ address, model: text("the folder of a candidate model") }).optional(),
});

const SIGNATURE = "a function signature such as setFee(uint256)";

const governorSchema = z.strictObject({
  governor: address,
  name: text("the DAO's name"),
  fromBlock: block.default(0),
  treasury: listOf(address, "addresses").default([]),
  tokens: listOf(z.strictObject({ address, feed: address }), "tokens with their feeds").default([]),
  verified: listOf(address, "addresses").default([]),
  established: listOf(address, "addresses").default([]),
  functions: z
    .array(text(SIGNATURE).refine((signature) => fragmentOf(signature) !== null, `must be ${SIGNATURE}`))
    .default([]),
});

const proposalsSchema = z.strictObject({
  oracle: address,
  governors: listOf(governorSchema, "governors").min(1, "must name one governor or more"),
  freshBlocks: integer(1, 1_000_000, "blocks").default(7_200),
  sourcify: z.url({ protocol: /^https?$/, error: "must be the URL of a Sourcify server" }).optional(),
});

const exchange = z.union([address, hex(32, "an id")], {
  error: "must be the address of a pool of Uniswap v3 or Curve, or the id of a Uniswap v4 pool",
});

const poolSchema = z.strictObject({
  pool: address,
  protocol: z.enum(PROTOCOL_NAMES, { error: `must be one of ${PROTOCOL_NAMES.join(", ")}` }).default("aave"),
  fromBlock: block.default(0),
  assets: z.record(
    address,
    z.strictObject({
      feed: address.optional(),
      pricedBy: z.enum(["market", "rate"], { error: "must be market or rate" }).optional(),
      depthUsd: dollars(1e12),
      soldIn: listOf(exchange, "exchange pools").default([]),
    }),
  ),
  uniswapV4: z.strictObject({ positionManager: address, stateView: address }).optional(),
  gasUsd: dollars(10_000).default(10),
});

const TRANSPORT_KEY = "file://FILE, an ed25519 private key in PEM";

const keysSchema = z.strictObject({
  name: text("a name for this node in logs and metrics"),
  member,
  chain: z.strictObject({
    ...endpoints,
    committee: address,
    guardian: address.optional(),
    confirmations: integer(0, 1_000, "blocks").default(0),
  }),
  feeds: feedsSchema,
  model: text("the folder of the model, with model.onnx and manifest.json"),
  withForecasters: isTrue,
  keys: z.strictObject({
    report: keyUri,
    gas: keyUri,
    transport: text(TRANSPORT_KEY).regex(/^file:\/\/.+$/, `must be ${TRANSPORT_KEY}`),
    passwordFile: text("the file that holds the keystores' password").optional(),
    signer: z
      .url({ protocol: /^https?$/, error: "must be the http:// or https:// URL of a remote signer" })
      .optional(),
  }),
  transport: z.strictObject({
    listen: socket,
    peers: z.array(z.strictObject({ member, address: socket, publicKey: hex(32, "an ed25519 public key") }), {
      error: "must be the list of the other members",
    }),
  }),
  http: z.strictObject({ listen: socket }),
  page: z.strictObject({ listen: socket }).optional(),
  store: text("the file of the node's SQLite store"),
  timing: z
    .strictObject({
      pollMs: ms(10, 60_000).default(1_000),
      revealDelayMs: ms(10, 60_000).default(2_000),
      graceMs: ms(0, 60_000).default(300),
      roundTimeoutMs: ms(100, 3_600_000).default(120_000),
      stageMs: ms(10, 600_000).default(12_000),
      rpcTimeoutMs: ms(100, 120_000).default(10_000),
    })
    .prefault({}),
  due: z
    .strictObject({
      deviationBps: due.deviationBps.default(0),
      maxAgeSeconds: due.maxAgeSeconds.default(0),
      markets: z.record(marketId, z.strictObject(due)).default({}),
    })
    .prefault({}),
  ledger: ledgerSchema.optional(),
  hooks: hooksSchema.optional(),
  tripwires: tripwiresSchema.optional(),
  deleverager: deleveragerSchema.optional(),
  proposals: proposalsSchema.optional(),
  pools: listOf(poolSchema, "lending pools").default([]),
  mirrors: listOf(z.strictObject({ ...endpoints, gas: keyUri, stageMs }), "mirrors").default([]),
  logLevel: z.enum(LOG_LEVELS, { error: `must be one of ${LOG_LEVELS.join(", ")}` }).default("info"),
  dryRun: isTrue,
});

/** node.json. Every key is described in docs/node-json.md; a test holds the two together. */
export const configSchema = keysSchema.superRefine(checkTogether);

export type Config = z.infer<typeof keysSchema>;
export type MirrorConfig = Config["mirrors"][number];
export type PoolConfig = Config["pools"][number];
export type ProposalsConfig = NonNullable<Config["proposals"]>;
export type GovernorConfig = ProposalsConfig["governors"][number];

/** Reads and checks node.json; paths inside it are resolved against its folder. */
export function loadConfig(file: string): Config {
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
export function parseConfig(json: unknown, file: string, source?: JsonFile): Config {
  const parsed = configSchema.safeParse(json);
  if (parsed.success) return withAbsolutePaths(parsed.data, dirname(resolve(file)));
  const faults = faultsOf(parsed.error.issues, source);
  throw new ConfigError(
    "CONFIG_INVALID",
    `The configuration ${file} cannot be used: ${faults.join("; ")}. Every key is described in docs/node-json.md.`,
  );
}

/** Keys are named by URIs whose path follows the scheme. */
function withAbsolutePaths(config: Config, folder: string): Config {
  const path = (file: string) => resolve(folder, file);
  const uri = (key: string) => (key.startsWith(SIGNER_SCHEME) ? key : key.replace(/(?<=:\/\/).*/s, path));
  const { keys, hooks, ledger, deleverager } = config;
  return {
    ...config,
    model: path(config.model),
    store: path(config.store),
    ...(ledger?.shadow && {
      ledger: { ...ledger, shadow: { ...ledger.shadow, model: path(ledger.shadow.model) } },
    }),
    mirrors: config.mirrors.map((mirror) => ({ ...mirror, gas: uri(mirror.gas) })),
    hooks: hooks && { ...hooks, gas: hooks.gas && uri(hooks.gas) },
    ...(deleverager?.keeper && { deleverager: { ...deleverager, keeper: uri(deleverager.keeper) } }),
    keys: {
      ...keys,
      report: uri(keys.report),
      gas: uri(keys.gas),
      transport: uri(keys.transport),
      passwordFile: keys.passwordFile && path(keys.passwordFile),
    },
  };
}

/** What no key of node.json can say alone. */
function checkTogether(
  { member, chain, feeds, transport, mirrors, proposals, pools, hooks, tripwires, keys, deleverager }: Config,
  context: z.core.$RefinementCtx<Config>,
): void {
  const report = (path: string[], message: string): void => {
    context.addIssue({ code: "custom", path, message });
  };
  const uris = [keys.report, keys.gas, hooks?.gas, deleverager?.keeper, ...mirrors.map(({ gas }) => gas)];
  if (keys.signer === undefined && uris.some((uri) => uri?.startsWith(SIGNER_SCHEME)))
    report(["keys"], 'names a key of a remote signer: give the URL of the signer in "keys.signer"');
  // A model that reads one price twice gives a forecast all the same.
  if (feeds.panel.BTC === feeds.panel.ETH)
    report(["feeds", "panel", "ETH"], "is the feed of BTC too: name the feed of each");
  for (const peer of repeatedIn([member, ...transport.peers.map((one) => one.member)])) {
    const whose = peer === member ? "this node itself" : "a member that is listed twice";
    report(["transport", "peers"], `names member ${peer}, ${whose}: list every other member once`);
  }
  // One account a chain and one mirror a chain: two that read the same nonce would replace each other.
  for (const chainId of repeatedIn([chain.chainId, ...mirrors.map((mirror) => mirror.chainId)])) {
    const which = chainId === chain.chainId ? "the home's own chain" : "a chain that is listed twice";
    report(["mirrors"], `names chain ${chainId}, ${which}: list one mirror for each other chain`);
  }
  const modes = [tripwires, ...Object.values(tripwires?.assets ?? {})].flatMap((one) =>
    Object.values(one?.rules ?? {}),
  );
  if (modes.includes("act") && (chain.guardian ?? hooks?.guardian) === undefined)
    report(["tripwires"], 'has a rule that acts: name the PauseGuardian in "chain.guardian"');
  // Twice the same governor would be read, and signed for, under two readings.
  for (const governor of repeatedIn((proposals?.governors ?? []).map((one) => one.governor)))
    report(["proposals", "governors"], `names ${governor} twice: list every governor once`);
  pools.forEach(({ assets, uniswapV4 }, i) => {
    for (const [asset, { soldIn }] of Object.entries(assets)) {
      const at = ["pools", String(i), "assets", asset, "soldIn"];
      // Its liquidity would count twice.
      for (const one of repeatedIn(soldIn)) report(at, `names ${one} twice: list every exchange pool once`);
      if (uniswapV4 === undefined && soldIn.some((one) => isHex(one, 32)))
        report(at, `names a Uniswap v4 pool: name that version's contracts in "pools.${i}.uniswapV4"`);
    }
  });
}

const repeatedIn = <T>(values: readonly T[]): readonly T[] =>
  values.filter((value, index) => values.indexOf(value) < index);

/** The configuration as /status may show it: endpoints by host only, keys by kind only. */
export function redactConfig(config: Config): object {
  const shown = JSON.stringify(config, (key, value: unknown) => {
    if (key === "passwordFile") return undefined;
    const scheme = typeof value === "string" ? /^(\w+:\/\/)/.exec(value)?.[0] : undefined;
    if (scheme === undefined) return value;
    return rpcUrl.safeParse(value).success ? `${scheme}${hostOf(String(value))}` : `${scheme}...`;
  });
  return JSON.parse(shown) as object;
}
