import { z } from "zod";
import { APP_URL_PATTERN } from "../lib/command-line/values.ts";
import { isHex } from "../lib/hex.ts";
import { LOG_LEVELS } from "../lib/logger.ts";
import { address, hex, integer, keyUri, rpcUrl, SIGNER_SCHEME, socket, text } from "../lib/schema.ts";
import { DEFAULT_PROTOCOL, PROTOCOL_NAMES } from "../pool/protocols.ts";
import { fragmentOf } from "../proposals/decode/calls.ts";
import type { WebhookConfig } from "../alerts/settings.ts";
import type { TripwireSettings } from "../jobs/tripwires/settings.ts";

// The parts of node.json that are the same with a seat in a committee and without.

export const seconds = (min: number, max: number) => integer(min, max, "seconds");
export const ms = (min: number, max: number) => integer(min, max, "milliseconds");
export const block = integer(0, Number.MAX_SAFE_INTEGER, "block numbers");
export const marketId = hex(32, "a market id");
export const isTrue = z.boolean({ error: "must be true or false" }).default(false);
const dollars = (most: number) => z.number({ error: "must be a number of dollars" }).min(0).max(most);
export const listOf = <Item extends z.ZodType>(item: Item, what: string) =>
  z.array(item, { error: `must be a list of ${what}` });

export const nodeName = text("a name for this node in logs and metrics");
export const storeFile = text("the file of the node's SQLite store");
export const logLevel = z
  .enum(LOG_LEVELS, { error: `must be one of ${LOG_LEVELS.join(", ")}` })
  .default("info");

/** What opens the keys. */
export const keyAccess = {
  passwordFile: text("the file that holds the keystores' password").optional(),
  signer: z
    .url({ protocol: /^https?$/, error: "must be the http:// or https:// URL of a remote signer" })
    .optional(),
};

export const memberIndex = integer(0, 30, "member indices");
export const findsSeat = z.boolean({ error: "must be true or false" }).optional();
export const awaitsSeat = findsSeat;
export const confirmations = integer(0, 1_000, "blocks").default(0);

const TRANSPORT_KEY = "file://FILE, an ed25519 private key in PEM";

export const memberKeysSchema = z.strictObject({
  report: keyUri,
  gas: keyUri,
  transport: text(TRANSPORT_KEY).regex(/^file:\/\/.+$/, `must be ${TRANSPORT_KEY}`),
  ...keyAccess,
});

export const transportSchema = z.strictObject({
  listen: socket,
  peers: z.array(
    z.strictObject({
      member: memberIndex,
      signer: address.optional(),
      gas: address.optional(),
      address: socket,
      publicKey: hex(32, "an ed25519 public key"),
    }),
    { error: "must be the list of the other members" },
  ),
});

export const endpoints = {
  chainId: integer(1, Number.MAX_SAFE_INTEGER, "chain ids"),
  rpcUrls: listOf(rpcUrl, "RPC URLs").min(1, "must name one RPC URL or more"),
  sendUrls: listOf(rpcUrl, "RPC URLs").min(1, "must name one RPC URL or more, or be left out").optional(),
  oracle: address,
  multicall: address,
};

const staleAfter = seconds(60, 604_800);

export const feedsSchema = z.strictObject({
  panel: z.strictObject({ BTC: address, ETH: address }),
  markets: z.record(marketId, address).default({}),
  historyHours: integer(24, 20_000, "hours").default(1_100),
  staleAfterSeconds: staleAfter.default(7_200),
  staleAfterSecondsOf: z.record(address, staleAfter).default({}),
  sequencer: z.strictObject({ feed: address, graceSeconds: seconds(0, 86_400).default(3_600) }).optional(),
});

const exchange = z.union([address, hex(32, "an id")], {
  error: "must be the address of a pool of Uniswap v3 or Curve, or the id of a Uniswap v4 pool",
});

export const poolSchema = z.strictObject({
  pool: address,
  protocol: z
    .enum(PROTOCOL_NAMES, { error: `must be one of ${PROTOCOL_NAMES.join(", ")}` })
    .default(DEFAULT_PROTOCOL),
  fromBlock: block.default(0),
  assets: z.record(
    address,
    z.strictObject({
      feed: address.optional(),
      pricedBy: z.enum(["market", "rate"], { error: "must be market or rate" }).optional(),
      depthUsd: dollars(1e12),
      soldIn: listOf(exchange, "DEX pools").default([]),
    }),
  ),
  uniswapV4: z.strictObject({ positionManager: address, stateView: address }).optional(),
  gasUsd: dollars(10_000).default(10),
});

const SIGNATURE = "a function signature such as setFee(uint256)";

const governorSchema = z.strictObject({
  governor: address,
  name: text("the DAO's name"),
  canceller: address.optional(),
  formerCancellers: listOf(address, "addresses").optional(),
  fromBlock: block.default(0),
  ignoreOlderEvents: z.boolean({ error: "must be true or false" }).optional(),
  treasury: listOf(address, "addresses").default([]),
  tokens: listOf(z.strictObject({ address, feed: address }), "tokens with their feeds").default([]),
  vaults: listOf(address, "addresses").optional(),
  pools: listOf(address, "addresses").optional(),
  verified: listOf(address, "addresses").default([]),
  established: listOf(address, "addresses").default([]),
  functions: z
    .array(text(SIGNATURE).refine((signature) => fragmentOf(signature) !== null, `must be ${SIGNATURE}`))
    .default([]),
});

const APP_URL = "the http:// or https:// URL of the web app, without ? and #";

/** The section `proposals`, but for the oracle to which a member reports. */
export const proposalKeys = {
  governors: listOf(governorSchema, "governors").min(1, "must name one governor or more"),
  condition: address.optional(),
  freshBlocks: integer(1, 1_000_000, "blocks").default(7_200),
  sourcify: z.url({ protocol: /^https?$/, error: "must be the URL of a Sourcify server" }).optional(),
  appUrl: text(APP_URL).regex(APP_URL_PATTERN, `must be ${APP_URL}`).optional(),
};

export const timingSchema = z
  .strictObject({
    pollMs: ms(10, 60_000).default(1_000),
    revealDelayMs: ms(10, 60_000).default(2_000),
    graceMs: ms(0, 60_000).default(300),
    roundTimeoutMs: ms(100, 3_600_000).default(120_000),
    stageMs: ms(10, 600_000).default(12_000),
    rpcTimeoutMs: ms(100, 120_000).default(10_000),
    stallMs: ms(1_000, 86_400_000).optional(),
  })
  .prefault({});

/** Notes a fault of the key at a path. */
export type ReportFault = (path: string[], message: string) => void;

export function checkSigner(
  signer: string | undefined,
  uris: readonly (string | undefined)[],
  report: ReportFault,
): void {
  if (signer === undefined && uris.some((uri) => uri?.startsWith(SIGNER_SCHEME)))
    report(["keys"], 'names a key of a remote signer: give the URL of the signer in "keys.signer"');
}

export function checkPeers(
  {
    member,
    findsSeat,
    transport,
  }: {
    readonly member: number;
    readonly findsSeat?: boolean | undefined;
    readonly transport: z.infer<typeof transportSchema>;
  },
  report: ReportFault,
): void {
  // While a change of the committee waits, the chain decides between two peers for one place.
  const placed = transport.peers.filter(({ signer }) => findsSeat !== true || signer === undefined);

  for (const peer of repeatedIn([member, ...placed.map((one) => one.member)])) {
    const whose = peer === member ? "this node itself" : "a member that is listed twice";
    report(["transport", "peers"], `names member ${peer}, ${whose}: list every other member once`);
  }
}

export function checkPools(pools: readonly z.infer<typeof poolSchema>[], report: ReportFault): void {
  pools.forEach(({ assets, uniswapV4 }, i) => {
    for (const [asset, { soldIn }] of Object.entries(assets)) {
      const at = ["pools", String(i), "assets", asset, "soldIn"];
      // Its liquidity would count twice.
      for (const one of repeatedIn(soldIn)) report(at, `names ${one} twice: list every DEX pool once`);
      if (uniswapV4 === undefined && soldIn.some((one) => isHex(one, 32)))
        report(at, `names a Uniswap v4 pool: name that version's contracts in "pools.${i}.uniswapV4"`);
    }
  });
}

/** Twice the same governor would be read, and signed for, under two readings. */
export function checkGovernors(
  governors: readonly z.infer<typeof governorSchema>[],
  report: ReportFault,
): void {
  for (const governor of repeatedIn(governors.map((one) => one.governor)))
    report(["proposals", "governors"], `names ${governor} twice: list every governor once`);
}

export function checkWebhooks({ alerts, tripwires }: WebhookConfig, report: ReportFault): void {
  for (const key of ["webhook", "webhookForm"] as const) {
    if (alerts !== undefined && tripwires?.[key] !== undefined)
      report(
        ["tripwires", key],
        'is set beside the section "alerts", and a node has one webhook: describe it in one of them',
      );
  }
}

export const hasActingRule = (tripwires: TripwireSettings | undefined): boolean =>
  [tripwires, ...Object.values(tripwires?.assets ?? {})].some((section) =>
    Object.values(section?.rules ?? {}).includes("act"),
  );

export const repeatedIn = <T>(values: readonly T[]): readonly T[] =>
  values.filter((value, index) => values.indexOf(value) < index);
