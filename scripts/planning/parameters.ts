import { z } from "zod";
import type { JsonFile } from "../../committee/lib/json-file.ts";
import { address, integer } from "../../committee/lib/schema.ts";
import { MARKET_KIND } from "../../committee/chain/roster.ts";
import type { listOfRules } from "../../committee/jobs/tripwires/own-rules/rule.ts";
import { whyUnsupported } from "../../committee/scoring/scores/table.ts";
import { capsProblems, capsSchema } from "./schemas/caps-policy.ts";
import { incentivesSchema, listFundProblems, treasurySchema } from "./schemas/funds.ts";
import { PARAMETERS_VERSION, migrateParameters } from "./migrate.ts";
import { ledgerSchema, listLedgerProblems } from "./schemas/ledger.ts";
import { boundSchema, listBoundProblems } from "./schemas/price-bounds.ts";
import {
  bps,
  deleveragerSchema,
  guardianSchema,
  guardiansIn,
  reserveGuardianSchema,
  seconds,
  stewardProblems,
  stewardSchema,
  whole,
} from "./schemas/policies.ts";
import type { ReserveTerms } from "./schemas/policies.ts";

/** Most markets that one oracle takes. */
export const MOST_MARKETS = 64;

/** An address for each asset symbol. */
export type AddressBySymbol = Readonly<Record<string, string>>;

/** The parameters cannot be used; the message says where and why. */
export class ParametersError extends Error {
  readonly code = "PARAMETERS_INVALID";
}

/** What can be sold of a collateral within an hour at 2 % slippage, and who says so. */
export const depthKeys = {
  depthUsd: integer(1, 1_000_000_000_000, "US dollars").optional(),
  depthSource: z.string().min(10).optional(),
};

const reserveSchema = z.strictObject({
  ...depthKeys,
  name: z.string().min(1),
  decimals: whole(1, 18),
  ltvBps: bps,
  liquidationThresholdBps: bps,
  /** 10_500 gives the liquidator 5 % more collateral than debt. */
  liquidationBonusBps: whole(10_001, 20_000),
  reserveFactorBps: bps,
  borrowable: z.boolean(),
  rates: z.strictObject({
    optimalUsageBps: bps,
    baseRateBps: bps,
    slope1Bps: whole(0, 100_000),
    slope2Bps: whole(0, 100_000),
  }),
});

export const bondsSchema = z.strictObject({
  /** Symbol of the reserve whose token bonds are held in. */
  token: z.string().min(1),
  /** In whole tokens. */
  minimumBond: whole(1),
  maximumMinimumBond: whole(1),
  reporterShareBps: whole(0, 5_000),
  exitDelay: seconds,
  challengeTime: seconds,
  raiseNotice: whole(604_800),
});

export const parametersSchema = z.strictObject({
  version: z
    .literal(PARAMETERS_VERSION, { error: `this release reads version ${PARAMETERS_VERSION}` })
    .optional(),
  reserves: z.record(z.string(), reserveSchema),
  committee: z.strictObject({ faults: whole(1, 10), minModels: whole(1, 31), minOperators: whole(1, 31) }),
  /** How long a later model must be in shadow; the deployment's own start at once. Zero for none. */
  models: z.strictObject({ shadowTime: whole(0) }),
  /** Deploys the bonds and their court. It cannot be added or removed later. */
  bonds: bondsSchema.optional(),
  /** Deploys the ledgers, which rate forecasts and move weights. */
  ledger: ledgerSchema.optional(),
  /** False leaves out the contracts that serve scores to other protocols. */
  readers: z.boolean().optional(),
  oracle: z.strictObject({ roundLength: seconds, maxAge: seconds, horizon: seconds }),
  /** Under an hour is no wait in which anyone could object (C1). */
  timelock: z.strictObject({ minDelay: whole(3_600) }),
  steward: z.record(z.string(), stewardSchema),
  guardian: z.record(z.string(), reserveGuardianSchema),
  /** Caps that trail usage, by reserve. */
  caps: z.record(z.string(), capsSchema).optional(),
  /** By reserve: the bound through which the pool reads its price. */
  bounds: z.record(z.string(), boundSchema).optional(),
  /** Members may stop money from moving at a wrong price, for so long in any seven days. */
  holds: z.strictObject({ hoursPerWeek: integer(2, 24, "hours") }).optional(),
  /** Of Aave: the reserves whose borrowing the guardian's two lower rungs stop, whichever market's score raises them. */
  lent: z.array(z.string()).min(1).optional(),
  /** Deploys the deleverager, with a policy for each of these scored reserves. */
  deleverager: z.record(z.string(), deleveragerSchema).optional(),
  /** Gates that suspend rewards while a score is high. */
  incentives: incentivesSchema.optional(),
  /** By reserve: the vaults between which a score moves the treasury's funds. */
  treasury: treasurySchema.optional(),
  /** Also creates a `ScoreFeed` for each score that is not of a collateral's price. */
  allScoreFeeds: z.boolean().optional(),
  /** The scored reserves whose scores the nodes copy into `ScoreHistory`. */
  history: z.array(z.string()).optional(),
  /** Markets of the kind Peg, by reserve. `feed` prices it in what it is pegged to; default the reserve's own. */
  pegs: z.record(z.string(), z.strictObject({ fallBps: bps, feed: address.optional() })).optional(),
  /** Markets of the kind Liquidity, by reserve: it is dry where less than `freeBps` of it is not lent out. */
  liquidity: z.record(z.string(), z.strictObject({ freeBps: bps })).optional(),
  /** Scores of the pool's own losses, and what the guardian makes of those on each scored collateral. */
  pool: z
    .strictObject({
      lossBps: whole(1, 9_999),
      /** Also lists the market of all new bad debt. */
      allCollateral: z.boolean().optional(),
      guardian: guardianSchema,
    })
    .optional(),
});

/** The demo, `dev` and a test market have every part. */
export const localSchema = parametersSchema.extend({
  bonds: bondsSchema,
  ledger: ledgerSchema,
  readers: z.literal(true).optional(),
});

export type ReserveParameters = Readonly<z.infer<typeof reserveSchema>>;
/** Everything that is decided before a deployment; amounts in bps, times in seconds. */
export type DeploymentParameters = Readonly<z.infer<typeof localSchema>>;
/** The same on a market that stands already: what else a reserve has lists it on a new one. */
export type MarketParameters = Omit<Readonly<z.infer<typeof parametersSchema>>, "reserves"> & {
  readonly reserves: Readonly<Record<string, ReserveTerms>>;
  /** Tripwires on any contract. They name their assets by symbols. */
  readonly ownRules?: Readonly<z.infer<ReturnType<typeof listOfRules<string>>>> | undefined;
};

/**
 * Why nodes would give no score at this horizon; null where they would. A live deployment may have such a
 * horizon, so its file loads, and only a new deployment is refused.
 */
export function horizonProblem({ oracle: { horizon }, pool }: MarketParameters): string | null {
  const kinds = [MARKET_KIND.Collateral, ...(pool === undefined ? [] : [MARKET_KIND.Pool])];
  const why = kinds
    .map((kind) => whyUnsupported({ kind, horizonSeconds: horizon }))
    .find((one) => one !== null);
  return why === undefined
    ? null
    : `oracle.horizon (${horizon}) gets no score, since ${why}: set it to 86400.`;
}

function* listBondProblems({ bonds, reserves, oracle }: MarketParameters): Generator<string> {
  if (bonds === undefined) return;

  if (reserves[bonds.token] === undefined) yield `bonds.token (${bonds.token}) names no reserve: name one.`;
  if (bonds.minimumBond > bonds.maximumMinimumBond)
    yield `bonds.minimumBond (${bonds.minimumBond}) is above bonds.maximumMinimumBond (${bonds.maximumMinimumBond}): lower one or raise the other.`;
  const shortest = oracle.horizon + bonds.challengeTime;
  if (bonds.exitDelay <= shortest)
    yield `bonds.exitDelay (${bonds.exitDelay}) is not above oracle.horizon + bonds.challengeTime (${shortest}): raise it, or a bond could leave before what it stands for is judged.`;
}

/** What no single key can say: each policy names a reserve, each reserve's ratios hang together. */
export function* problemsIn(parameters: MarketParameters): Generator<string> {
  const { reserves, oracle } = parameters;
  for (const [symbol, { ltvBps, liquidationThresholdBps: threshold }] of Object.entries(reserves)) {
    if (ltvBps > threshold)
      yield `reserves.${symbol}.ltvBps (${ltvBps}) is above its liquidation threshold (${threshold}): lower one or raise the other.`;
  }
  const { pegs = {}, liquidity = {} } = parameters;
  for (const [key, kind, thresholdBps] of [
    ...Object.entries(pegs).map(
      ([symbol, { fallBps }]) => [`pegs.${symbol}.fallBps`, MARKET_KIND.Peg, fallBps] as const,
    ),
    ...Object.entries(liquidity).map(
      ([symbol, { freeBps }]) => [`liquidity.${symbol}.freeBps`, MARKET_KIND.Liquidity, freeBps] as const,
    ),
  ]) {
    const why = whyUnsupported({ kind, thresholdBps, horizonSeconds: oracle.horizon });
    if (why !== null) yield `${key} would get no score, since ${why}: correct it.`;
  }
  yield* listBondProblems(parameters);
  if (oracle.horizon < 4 * oracle.maxAge)
    yield `oracle.horizon (${oracle.horizon}) is less than four times oracle.maxAge (${oracle.maxAge}): lower maxAge, or a late observation is judged on a window that it has seen.`;
  for (const [symbol, policy] of Object.entries(parameters.steward))
    for (const problem of stewardProblems(policy)) yield `steward.${symbol}.${problem}`;
  for (const [symbol, { market, rungs }] of Object.entries(parameters.guardian)) {
    if (market === undefined) continue;
    if (parameters.steward[symbol] !== undefined)
      yield `guardian.${symbol}.market stands beside steward.${symbol}, whose market the guardian follows: remove one.`;
    if (parameters[market]?.[symbol] === undefined)
      yield `guardian.${symbol}.market names ${market}.${symbol}, which is not listed: add it.`;
    if (market === "liquidity" && Object.values(rungs).some((rung) => rung !== null))
      yield `guardian.${symbol} has rungs on a score of liquidity, which any large borrower can raise: set them to null.`;
  }
  const scoreNames = [
    ...Object.keys({ ...parameters.steward, ...parameters.guardian }).filter(
      (symbol) => parameters.guardian[symbol]?.market === undefined,
    ),
    ...(parameters.pool?.allCollateral ? ["pool"] : []),
    ...Object.keys(pegs).map((symbol) => `pegs.${symbol}`),
  ];
  for (const [symbol, policy] of Object.entries(parameters.caps ?? {}))
    for (const problem of capsProblems(policy, parameters.steward[symbol], scoreNames))
      yield `caps.${symbol}.${problem}`;
  for (const [symbol, { calmBps, alarmBps }] of Object.entries(parameters.deleverager ?? {})) {
    if (reserves[symbol] === undefined || !scoreNames.includes(symbol))
      yield `deleverager.${symbol} names no scored reserve: give it a steward's or guardian's policy, or remove it.`;
    if (calmBps >= alarmBps)
      yield `deleverager.${symbol}.calmBps (${calmBps}) is not below alarmBps (${alarmBps}): lower it.`;
  }
  yield* listLedgerProblems(parameters, scoreNames);
  const ceilings = guardiansIn(parameters).map(({ emergency }) => emergency?.ceiling);
  if (parameters.holds && !ceilings.includes("freeze") && !ceilings.includes("pause"))
    yield '"holds" needs a guardian whose emergency.ceiling is freeze or pause: raise one, or remove "holds".';
  yield* listBoundProblems(parameters.bounds);
  yield* listFundProblems(parameters, scoreNames);
  for (const symbol of parameters.lent ?? [])
    if (reserves[symbol] === undefined)
      yield `lent names ${symbol}, which is no reserve: add it or remove it.`;
  for (const section of ["steward", "guardian", "caps", "bounds", "pegs", "liquidity"] as const)
    for (const symbol of Object.keys(parameters[section] ?? {}))
      if (reserves[symbol] === undefined)
        yield `${section}.${symbol} names no reserve: add it to reserves or remove the policy.`;
}

const lowered = new WeakMap<object, readonly string[]>();

/** Which values of parsed parameters count as lower than their file says, a sentence each. */
export const noticesOf = (parameters: MarketParameters): readonly string[] => lowered.get(parameters) ?? [];

/** The first fault that a schema found; `file` is only named, with the line where `source` is given. */
export const problemOf = (file: string, { issues }: z.ZodError, source?: JsonFile): ParametersError => {
  const [issue] = issues;
  const [place] = source?.placesOf([issue?.path ?? []]) ?? [];
  const where = issue?.path.join(".") ?? "";
  return new ParametersError(
    `${place === undefined ? file : `${file}, ${place}`}: ${where === "" ? "the file" : where} is not usable ` +
      `(${issue?.message ?? "unknown reason"}): mend that key as deployments/README.md describes it.`,
  );
};

/** Checks parsed JSON, key by key and then together. */
export const parseWith = <T>(
  schema: z.ZodType<T>,
  problemsOf: (read: T) => Iterable<string>,
  file: string,
  json: unknown,
  source?: JsonFile,
): T => {
  const result = schema.safeParse(json);
  if (!result.success) throw problemOf(file, result.error, source);
  const [problem] = problemsOf(result.data);
  if (problem !== undefined) throw new ParametersError(`${file}: ${problem}`);
  return result.data;
};

/** The same for parameters of a market, whatever else the schema takes. */
export const parseMarketParameters = <T extends MarketParameters>(
  ...[schema, file, json, source]: [z.ZodType<T>, string, unknown, JsonFile?]
): T => {
  const migrated = migrateParameters(json);
  const parameters = parseWith(schema, problemsIn, file, migrated.json, source);

  lowered.set(parameters, migrated.notices);
  return parameters;
};
