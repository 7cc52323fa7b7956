import { basename } from "node:path";
import { ZeroAddress } from "ethers";
import { z } from "zod";
import { FORECASTER_VERSIONS } from "../../committee/scoring/inference/forecasters.ts";
import type { ForecasterVersion } from "../../committee/scoring/inference/forecasters.ts";
import { readManifest } from "../../committee/scoring/inference/manifest.ts";
import { candidateNames, modelFolder, modelNames } from "../../committee/scoring/shipped-models.ts";
import { readMemberFile } from "../../committee/scoring/inference/model.ts";
import { readJsonFile } from "../../committee/lib/json-file.ts";
import type { JsonFile } from "../../committee/lib/json-file.ts";
import { contactSchema, registeredModelSchema } from "../../committee/lib/member-file.ts";
import { integer } from "../../committee/lib/schema.ts";
import { listOfRules } from "../../committee/jobs/tripwires/own-rules/rule.ts";
import { rulesSchema, sourcesSchema } from "../../committee/jobs/tripwires/settings.ts";
import { cancellerSchema, findCancellerProblems } from "./schemas/canceller.ts";
import { MARKET_KINDS, MARKET_SHAPE } from "../protocols/table.ts";
import { addressSchema as address } from "../planning/listings.ts";
import type { MarketInput, ModelInput } from "../planning/core.ts";
import { governanceProblems, governanceSchema } from "./schemas/governance.ts";
import { ownProtocolSchema } from "./schemas/own-protocol.ts";
import {
  depthKeys,
  noticesOf,
  ParametersError,
  parametersSchema,
  parseMarketParameters,
} from "../planning/parameters.ts";
import type { MarketParameters } from "../planning/parameters.ts";
import { vaultStewardSchema } from "../planning/schemas/policies.ts";
import { replacesSchema } from "./schemas/replaces.ts";

const bps = integer(0, 10_000, "basis points");

const memberSchema = z.strictObject({
  signer: address,
  /** Runs the node and owns its bond; the signer itself where absent. */
  operator: address.optional(),
  /** The name of a model that comes with the node, the path of another model's folder, or what the registry holds of the model. */
  model: z.union([z.string().min(1), registeredModelSchema.extend({ folder: z.string().min(1).optional() })]),
  node: contactSchema.optional(),
  weightBps: integer(1, 10_000, "basis points").optional(),
});

const reserveSchema = z.strictObject({
  token: address,
  /** Reference of the market's event, an AggregatorV3 feed in USD; only what is scored needs one. */
  feed: address.optional(),
  decimals: integer(1, 18, "decimals"),
  ltvBps: bps.default(0),
  liquidationThresholdBps: bps.default(0),
  ...depthKeys,
  /** Of an asset that shares its feed, for the score of the pool's losses: as `pools.assets` in node.json has it. */
  pricedBy: z.enum(["market", "rate"]).optional(),
  /** What the tripwires hold the pool's price and the token's supply against; `config` copies it into node.json. */
  secondPrices: sourcesSchema.optional(),
  /** The modes of its tripwires; `config` copies them too. */
  rules: rulesSchema.optional(),
  /** Accepts that it is guarded without a reference price. */
  blind: z.boolean().optional(),
});

const { committee, timelock } = parametersSchema.shape;

/** A file names its market by one of these. `deployOnMarket` writes `ownProtocol`. */
const markets = { ...MARKET_SHAPE, ownProtocol: ownProtocolSchema.optional() };

export const MARKET_KEYS: readonly string[] = Object.keys(markets);

/** Parameters of a deployment on a market that stands already. */
export const schema = z.strictObject({
  ...parametersSchema.shape,
  /** For the reviewers; no command reads them. */
  notes: z.record(z.string(), z.string()).optional(),
  chainId: integer(1, Number.MAX_SAFE_INTEGER, "chain ids"),
  ...markets,
  reserves: z.record(z.string(), reserveSchema),
  /** Tripwires on any contract; `config` copies them into node.json. */
  ownRules: listOfRules(z.string()).optional(),
  /** The feeds that every model reads, where no reserve WBTC or WETH has them. */
  modelFeeds: z.strictObject({ BTC: address.optional(), ETH: address.optional() }).optional(),
  committee: z.strictObject({
    ...committee.shape,
    members: z.array(memberSchema),
    /** The version of the forecasters of pegs and reserves. By default 1. */
    forecasters: z.literal(FORECASTER_VERSIONS, { error: "must be 1 or 2" }).optional(),
  }),
  /** `proposers` decide afterwards: the DAO's executor. */
  timelock: z.strictObject({ ...timelock.shape, proposers: z.array(address) }),
  /** May suspend, retire, disable and cancel at once, besides the timelock. */
  brake: address.optional(),
  /** A gated governor, which proposes to the timelock: `token` votes, and `treasuryFeed` values what the timelock holds. */
  governance: governanceSchema.extend({ token: address, treasuryFeed: address }).optional(),
  /** The gate for a DAO that keeps its own OpenZeppelin Governor. */
  canceller: cancellerSchema.optional(),
  /** Creates a `ScoreCondition`, as `governance` and `canceller` do too. */
  scoreCondition: z.boolean().default(false),
  replaces: replacesSchema,
  /** The name of the deployment whose adapters lose their roles to this one. */
  upgrades: z
    .string()
    .regex(/^[^/\\]+$/, "the name of a folder in deployments/")
    .optional(),
});

const vaultSchema = schema.extend({ steward: z.record(z.string(), vaultStewardSchema) });

type MarketKey = keyof typeof markets;

/** Separates the keys that name a market from all others. */
function splitOffMarkets(read: z.infer<typeof schema>) {
  const entries = Object.entries(read);

  return {
    named: Object.fromEntries(entries.filter(([key]) => key in markets)) as Pick<typeof read, MarketKey>,
    others: Object.fromEntries(entries.filter(([key]) => !(key in markets))) as Omit<typeof read, MarketKey>,
  };
}

const listOtherKeys = (): string =>
  new Intl.ListFormat("en-GB", { type: "disjunction" }).format(
    [...MARKET_KINDS.keys()].slice(1).map((key) => `"${key}"`),
  );

/** The schema for the market that the file names. */
function schemaOf(file: string, json: unknown): z.ZodType<z.infer<typeof schema>> {
  if (typeof json !== "object" || json === null || !("reserves" in json)) return schema;
  const [market, other] = MARKET_KEYS.filter((key) => key in json);
  if (market === undefined) {
    throw new ParametersError(
      `${file} names no market: add "chainId" and "addressesProvider" as deployments/parameters/ethereum.json has them, ` +
        `or ${listOtherKeys()}, or put a test market on a local chain with npx breakwater market. ` +
        'On another protocol, take the file that deployOnMarket writes. For the gate alone, remove "reserves", or run npx breakwater draft.',
    );
  }
  if (other !== undefined)
    throw new ParametersError(`${file} has both "${market}" and "${other}": a deployment guards one market.`);
  if (market === "ownProtocol") {
    const { ownProtocol } = json as { readonly ownProtocol?: { readonly capDecimals?: unknown } | null };
    return ownProtocol?.capDecimals === undefined ? schema : vaultSchema;
  }

  const { steward, hasAaveSections = false } = MARKET_KINDS.get(market) ?? {};
  const ofAave = ["deleverager", "lent"].find((key) => key in json);
  if (ofAave !== undefined && !hasAaveSections)
    throw new ParametersError(`${file} has "${ofAave}", which works on Aave v3 only: remove it.`);
  if (typeof steward !== "object") return steward === "caps" ? vaultSchema : schema;

  const error = `${steward.refusal}, so "steward" must stay empty`;
  return schema.extend({ steward: z.record(z.string(), z.never({ error })) });
}

/** What a reviewed file decides. */
export type NetworkParameters = ReturnType<typeof readNetworkParameters>;

/** Reads the file; throws ParametersError or FileError with a sentence for a person. */
export const readNetworkParameters = (file: string, source: JsonFile = readJsonFile(file)) => {
  const read = parseMarketParameters(schemaOf(file, source.json), file, source.json, source);
  const { named, others } = splitOffMarkets(read);
  const {
    chainId,
    brake,
    governance,
    canceller,
    scoreCondition,
    replaces = [],
    upgrades,
    ...parameters
  } = others;
  if (governance !== undefined && canceller !== undefined) {
    throw new ParametersError(
      `${file} has both "governance" and "canceller": keep "canceller" if the DAO has a governor, and "governance" to give it one.`,
    );
  }
  const [fault] = canceller === undefined ? [] : findCancellerProblems(canceller);
  if (fault !== undefined) throw new ParametersError(`${file}: in "canceller", ${fault}`);
  const [problem] = governance === undefined ? [] : governanceProblems(governance);
  if (problem !== undefined) throw new ParametersError(`${file}: in "governance", ${problem}`);
  const { proposers } = parameters.timelock;
  if (governance === undefined && proposers.length === 0)
    throw new ParametersError(
      `${file}: timelock.proposers is empty, so nobody could decide: name the DAO, or add "governance".`,
    );
  const { members, faults, forecasters = 1 } = parameters.committee;
  if (members.length < 3 * faults + 1) {
    throw new ParametersError(
      `${file}: committee.members lists ${members.length}, and ${faults} faults take ${3 * faults + 1} or more: name ` +
        "the member.json of each to npx breakwater members.",
    );
  }
  for (const symbol of Object.keys(parameters.steward)) {
    const { feed, ltvBps } = parameters.reserves[symbol] ?? {};
    if (feed !== undefined && ltvBps !== 0) continue;
    throw new ParametersError(`${file}: reserves.${symbol} is scored: add its feed, ltvBps and threshold.`);
  }
  // Without a feed it has no market, so nothing could set it.
  const unfed = Object.keys(parameters.guardian).filter(
    (symbol) => parameters.guardian[symbol]?.market === undefined && !parameters.reserves[symbol]?.feed,
  );
  const guardian = Object.entries(parameters.guardian).filter(([symbol]) => !unfed.includes(symbol));
  if (proposers.includes(ZeroAddress))
    throw new ParametersError(
      `${file}: timelock.proposers has the zero address: name who decides in its place.`,
    );
  checkOwnRules(file, { ...parameters, guardian: Object.fromEntries(guardian) });
  const reserves = Object.entries(parameters.reserves);
  return {
    /** The file's name without its ending: the deployment's name. */
    name: basename(file, ".json"),
    chainId,
    ...named,
    governance,
    canceller,
    replaces,
    upgrades,
    scoreCondition: scoreCondition || canceller !== undefined,
    parameters: { ...parameters, guardian: Object.fromEntries(guardian) },
    brake,
    notices: [...noticesOf(read), ...unfed.map(noticeOfUnfed)],
    proposers,
    tokens: Object.fromEntries(reserves.map(([symbol, { token }]) => [symbol, token])),
    feeds: Object.fromEntries(reserves.flatMap(([symbol, { feed }]) => (feed ? [[symbol, feed]] : []))),
    ...committeeOf(
      members,
      Object.keys({ ...parameters.pegs, ...parameters.liquidity }).length > 0 && forecasters,
    ),
  };
};

/** A rule that could never freeze its asset would only seem to protect it. */
export function checkOwnRules(
  file: string,
  { ownRules = [], reserves, guardian }: Pick<MarketParameters, "ownRules" | "reserves" | "guardian">,
): void {
  for (const { name, mode, assets } of ownRules)
    for (const symbol of assets) {
      const rule = `${file}: the rule "${name}" in ownRules`;
      if (!Object.hasOwn(reserves, symbol))
        throw new ParametersError(`${rule} names ${symbol}, which "reserves" lacks.`);

      const ceiling = guardian[symbol]?.emergency?.ceiling;
      if (mode === "act" && ceiling !== "freeze" && ceiling !== "pause")
        throw new ParametersError(
          `${rule} cannot freeze ${symbol}: give guardian.${symbol}.emergency the ceiling "freeze" or "pause", or let the rule alert.`,
        );
    }
}

const noticeOfUnfed = (symbol: string): string =>
  `guardian.${symbol} is left out, since reserves.${symbol} has no feed: add one, or list liquidity.${symbol} and give the ` +
  'policy "market": "liquidity".';

type Seat = z.infer<typeof memberSchema>;

/** Voters must not read that a model comes with the node when it does not. */
function findCardFolder(id: string): string {
  if (modelNames().includes(id)) return `committee/models/${id}`;

  return candidateNames().includes(id) ? `committee/candidates/${id}` : id;
}

function readModel(model: Seat["model"], withForecasters: false | ForecasterVersion): ModelInput {
  if (typeof model !== "string") return model;

  const folder = modelFolder(model);
  const { id, sha256, featureSchema } = readManifest(folder);
  return {
    modelHash: withForecasters === false ? sha256 : readMemberFile(folder, { withForecasters }).sha256,
    schemaHash: featureSchema,
    cardUri: `${findCardFolder(id)}/manifest.json`,
    folder: model,
  };
}

/**
 * Members as the contracts take them, with equal weights where none is given, and their models.
 * @param withForecasters the version of the forecasters, where the committee scores pegs or reserves too
 *
 * @example
 * const { members, models } = committeeOf(signers.map((signer, i) => ({ signer, model: modelNames()[i] })));
 */
export function committeeOf(
  seats: readonly Seat[],
  withForecasters: false | ForecasterVersion = false,
): Pick<MarketInput, "members" | "models"> {
  const read = new Map(
    [...new Set(seats.map(({ model }) => model))].map((model) => [model, readModel(model, withForecasters)]),
  );
  const equal = Math.floor(10_000 / seats.length);

  return {
    members: seats.map(({ signer, operator = signer, model, weightBps }, index) => ({
      signer,
      operator,
      modelHash: read.get(model)?.modelHash ?? "",
      weightBps: weightBps ?? equal + (index < 10_000 % seats.length ? 1 : 0),
    })),
    models: [...new Map([...read.values()].map((model) => [model.modelHash, model])).values()],
  };
}
