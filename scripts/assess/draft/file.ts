import type { ListedMember } from "../../deploy/members.ts";
import { getAddress } from "ethers";
import { z } from "zod";
import { NEWEST_FORECASTERS } from "../../../committee/scoring/inference/forecasters.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import type { CapsParameters } from "../../planning/schemas/caps-policy.ts";
import { PARAMETERS_VERSION } from "../../planning/migrate.ts";
import { readParameterFile } from "../../deploy/parameters.ts";
import { bondsSchema, parametersSchema } from "../../planning/parameters.ts";
import { guardianSchema, stewardSchema } from "../../planning/schemas/policies.ts";
import type { GuardianParameters, StewardParameters } from "../../planning/schemas/policies.ts";
import { linkBehind } from "../../live-pool/oracles.ts";
import { describeRung, draftedRungLevelsOf, triggerRangeOf } from "./alarms.ts";
import type { RungLevels } from "./alarms.ts";
import { BANDS, gradedPolicy } from "./bands.ts";
import type { Ratios, ScoreHistory } from "./bands.ts";
import type { BoundChoice } from "./bounds/choose.ts";
import type { Choice } from "./choices.ts";
import { draftOwnRules } from "./proxies.ts";
import type { UpgradeableToken } from "./proxies.ts";
import type { SecondPrices } from "./reference-prices.ts";
import { draftTripwires } from "./tripwires.ts";
import { lendingOf } from "./lending.ts";
import type { Market, Reserve } from "../../protocols/draft.ts";

/** What only people know, or what the options say. */
export interface Decided {
  readonly chainId: number;
  readonly market: Market;
  readonly dao: Hex;
  readonly brake: Hex | undefined;
  readonly members: readonly ListedMember[];
  /** The token of the members' bonds; undefined for a committee without bonds. */
  readonly bond: Reserve | undefined;
  readonly depthOf: (reserve: Reserve) => number | undefined;
  readonly seconds: SecondPrices;
  /** The feeds of BTC and ETH that `config` would not find by itself. */
  readonly modelFeeds?: Readonly<Record<string, Hex>>;
  readonly withPool: boolean;
  readonly bounds: readonly BoundChoice[];
  readonly proxies: readonly UpgradeableToken[];
  /** By the reserve's name; null if they are switched off. */
  readonly caps: Readonly<Record<string, CapsParameters>> | null;
}

const { holds, models, oracle, timelock } = parametersSchema.shape;

/** What no market says is as in the example for Ethereum. */
const exampleSchema = z.object({
  holds,
  models,
  bonds: bondsSchema,
  oracle,
  timelock: z.object(timelock.shape),
  steward: z.object({ WETH: stewardSchema }),
  guardian: z.object({ WETH: guardianSchema }),
});

/** Until members are named, the policies are those of the smallest committee. */
const LEAST_MEMBERS = 4;
const [PEG_FALL_BPS, DRY_BPS, POOL_LOSS_BPS] = [1_00, 5_00, 10];
/** Where the guardian stops new loans on the chance that a collateral costs the pool that much. */
const POOL_RUNG = { enterBps: 5_00, exitBps: 1_00 };
const DWELL = 2;

export const readExample = () =>
  readParameterFile("ethereum", "arbitrum", (_, json) => exampleSchema.parse(json));

const faultsOf = (members: number): number => Math.floor((Math.max(members, LEAST_MEMBERS) - 1) / 3);

export const quorumOf = (members: number): number => 2 * faultsOf(members) + 1;

/** The parameters of `npx breakwater deploy`, as JSON. */
export async function fileOf(choices: readonly Choice[], decided: Decided): Promise<object> {
  const example = await readExample();
  const { market, members, bond, brake } = decided;
  const faults = faultsOf(members.length);
  const quorum = quorumOf(members.length);
  const section = <Entry>(entryOf: (choice: Choice) => Entry | false) => {
    const entries = choices.map((choice) => [choice.reserve.name, entryOf(choice)] as const);
    return Object.fromEntries(entries.filter(([, entry]) => entry !== false));
  };
  const guardian = (levels?: RungLevels) => guardianOf(example.guardian.WETH, levels, quorum, market);
  const { lent, main } = lendingOf(choices, market);
  const isIn = ({ role }: Choice): boolean => role !== "left out";
  const capped = market.reserves.filter(({ name }) => decided.caps?.[name] !== undefined);
  const bounds = section(
    ({ reserve }) => decided.bounds.find((one) => one.reserve === reserve)?.bound ?? false,
  );
  const isListed = (one: Choice): boolean =>
    isIn(one) ||
    capped.includes(one.reserve) ||
    one.reserve.name in bounds ||
    [bond?.token, market.lent].includes(one.reserve.token);
  const [pegs, liquidity] = [
    section((one) => isIn(one) && one.price.kind === "peg" && { fallBps: PEG_FALL_BPS }),
    section((one) => isIn(one) && one.price.kind === "none" && { freeBps: DRY_BPS }),
  ];
  const hasFeed = (coin: string): boolean =>
    choices.some((one) => isListed(one) && one.reserve.name === `W${coin}` && one.price.kind !== "none");
  const modelFeeds = Object.entries(decided.modelFeeds ?? {}).flatMap(([coin, feed]) =>
    hasFeed(coin) ? [] : [[coin, getAddress(feed)] as const],
  );
  const pool = { lossBps: POOL_LOSS_BPS, allCollateral: true };
  return {
    version: PARAMETERS_VERSION,
    notes: section(
      (one) => `${one.role}. ${one.why}${one === main && one.scores ? ` ${describeRung(one.scores)}` : ""}`,
    ),
    chainId: decided.chainId,
    ...market.describe(
      choices.filter(isIn).map(({ reserve }) => reserve),
      capped,
    ),
    committee: {
      faults,
      minModels: Math.min(3, quorum),
      minOperators: Math.min(5, quorum),
      members,
      forecasters: NEWEST_FORECASTERS,
    },
    timelock: { ...example.timelock, proposers: [getAddress(decided.dao)] },
    brake: brake && getAddress(brake),
    bonds: bond && { ...example.bonds, ...bondsIn(bond, example.bonds) },
    models: example.models,
    readers: false,
    oracle: example.oracle,
    reserves: section((one) => isListed(one) && reserveOf(one, decided)),
    ...(decided.proxies.length > 0 && {
      ownRules: draftOwnRules(
        decided.proxies,
        choices.filter(isListed).map(({ reserve }) => reserve),
      ),
    }),
    ...(modelFeeds.length > 0 && { modelFeeds: Object.fromEntries(modelFeeds) }),
    steward: section((one) => stewardOf(example.steward.WETH, one, quorum, market)),
    guardian: section((one) => {
      const followed = { peg: "pegs", none: "liquidity", fall: undefined }[one.price.kind];
      const levels = one === main && one.scores ? draftedRungLevelsOf(one.scores) : undefined;
      return isIn(one) && { market: followed, ...guardian(levels) };
    }),
    ...(market.canHold && choices.some(isIn) && { holds: example.holds }),
    ...(lent.length > 0 && { lent }),
    ...(market.hasDeleverager && {
      deleverager: section(({ scores }) => scores !== undefined && triggerRangeOf(scores)),
    }),
    ...(capped.length > 0 && { caps: decided.caps }),
    ...(Object.keys(bounds).length > 0 && { bounds }),
    ...(Object.keys(pegs).length > 0 && { pegs }),
    ...(Object.keys(liquidity).length > 0 && { liquidity }),
    ...(decided.withPool && {
      pool: { ...pool, guardian: { ...guardian(POOL_RUNG), emergency: null } },
    }),
  };
}

/** The example's bonds are dollars. */
function bondsIn({ name, priceUsd }: Reserve, example: z.infer<typeof bondsSchema>) {
  const tokens = (usd: number): number => Math.max(1, Math.round(Number((usd / priceUsd).toPrecision(2))));
  return {
    token: name,
    minimumBond: tokens(example.minimumBond),
    maximumMinimumBond: tokens(example.maximumMinimumBond),
  };
}

function reserveOf(choice: Choice, decided: Decided): object {
  const { reserve, price, role } = choice;
  const { depthOf, withPool } = decided;
  const { token, decimals, ltvBps, thresholdBps } = reserve;
  const depthUsd = depthOf(reserve);
  return {
    token: getAddress(token),
    feed: price.kind === "none" ? undefined : getAddress(price.leg.feed),
    decimals,
    ...(role === "steered" && { ltvBps, liquidationThresholdBps: thresholdBps }),
    ...(depthUsd !== undefined && depthUsd >= 1 && { depthUsd: Math.round(depthUsd) }),
    pricedBy: withPool ? linkBehind(reserve.oracle, reserve.symbol, reserve.priceUsd).pricedBy : undefined,
    ...draftTripwires(choice, decided),
  };
}

function stewardOf(
  example: StewardParameters,
  choice: Choice,
  quorum: number,
  { mostBands = BANDS }: Market,
): object | false {
  const { reserve, role, scores, followed = [] } = choice;
  if (role !== "steered" || scores === undefined) return false;
  const { ltvBps, thresholdBps } = reserve;
  const left = reserve.eModes.map(({ id }) => id).filter((id) => !followed.includes(id));
  const eModes = reserve.eModes.length === 0 ? null : { fromBand: BANDS, followed: [...followed], left };
  const ratios = { ltvBps, liquidationThresholdBps: thresholdBps };
  const policy = draftSteward({ ...example, eModes }, scores, ratios, quorum);

  return reserve.vaultCap === undefined
    ? { ...policy, bands: policy.bands.slice(-mostBands) }
    : toVaultPolicy(policy, reserve.vaultCap);
}

/** What the last four bands leave of a vault's cap. Only the vault raises a cap again, so calmer hours cut nothing. */
const VAULT_CAP_SHARES = [0.83, 0.67, 0.5, 0.34];

function toVaultPolicy({ bands, ltv, ...policy }: StewardParameters, anchorTokens: number): object {
  const { maxSpreadToLoosenBps, minContributorsToLoosen, dwell, loosenExpiry } = policy;
  const steps = { driftBps: 67_00, tightenStepBps: 17_00, tightenBudgetBps: 67_00, loosenStepBps: 8_50 };

  return {
    maxSpreadToLoosenBps,
    minContributorsToLoosen,
    dwell,
    loosenExpiry,
    supplyCap: { ...ltv, ...steps, anchorTokens },
    bands: bands.slice(-VAULT_CAP_SHARES.length).map(({ enterBps, exitBps }, place) => ({
      enterBps,
      exitBps,
      supplyCapTokens: Math.ceil(anchorTokens * (VAULT_CAP_SHARES[place] ?? 1)),
    })),
  };
}

/** The example's policy, fitted to an asset's scores and ratios, and to a committee's quorum. */
export function draftSteward(
  example: StewardParameters,
  scores: ScoreHistory,
  ratios: Ratios,
  quorum: number,
): StewardParameters {
  const minGapBps = Math.min(example.minGapBps, ratios.liquidationThresholdBps - ratios.ltvBps);

  return gradedPolicy({ ...example, minGapBps, minContributorsToLoosen: quorum }, scores, ratios);
}

/** @param levels at which a score stops new loans; none for orders and tripwires alone */
function guardianOf(
  example: GuardianParameters,
  levels: RungLevels | undefined,
  quorum: number,
  { ceiling, canStopBorrowing }: Market,
): GuardianParameters {
  const { emergency } = example;
  const borrowOff =
    levels === undefined || !canStopBorrowing ? null : { ...levels, dwell: DWELL, minContributors: quorum };
  return {
    ...example,
    emergency: emergency && {
      ...emergency,
      ceiling,
      signers: quorum,
      operators: Math.min(emergency.operators, quorum),
    },
    rungs: { borrowOff, ltvZero: null, freeze: null, pause: null },
  };
}
