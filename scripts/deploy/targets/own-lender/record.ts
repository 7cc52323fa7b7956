import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import { messageOf } from "../../../../committee/lib/errors.ts";
import { readNetworkParameters } from "../../network-parameters.ts";
import { record } from "../pool/record.ts";
import type { OwnPlan } from "./checks.ts";
import { describeMarket } from "./protocol.ts";
import { parametersSchema } from "../../../planning/parameters.ts";
import { addressOf } from "../../../planning/plan.ts";
import type { StewardParameters } from "../../../planning/schemas/policies.ts";
import { readRecord, writeJson } from "../../engine/record.ts";

/** Where a deployment on one's own protocol is recorded. */
export interface RecordPlace {
  readonly folder: string;
  /** The parameters, in the form that `check` and `deploy` take. */
  readonly parametersFile: string;
  readonly chainId: number;
  /** Of an earlier run of the same deployment. */
  readonly fromBlock: number | undefined;
}

/** The network's name, and `deploymentId`. The record of another deployment that still stands is never replaced. */
export async function findRecordPlace({
  connection,
  input,
  plan,
  breakwater,
}: OwnPlan): Promise<RecordPlace> {
  const chainId = Number((await plan.provider.getNetwork()).chainId);
  const timelock = addressOf(breakwater.timelock);
  const usual = [connection.networkName, input.deploymentId ?? ""]
    .filter(Boolean)
    .join("-")
    .replaceAll(/[^\w.-]/g, "-");

  const inspect = async (name: string): Promise<RecordPlace | null> => {
    const folder = join("deployments", name);
    const place = { folder, parametersFile: join(folder, `${name}.json`), chainId, fromBlock: undefined };
    if (!existsSync(join(folder, "deployment.json"))) return place;

    const earlier = await Promise.resolve()
      .then(() => readRecord(folder, chainId))
      .catch(() => undefined);
    const recorded = earlier?.contracts["TimelockController"]?.address;
    if (recorded === undefined) return null;

    // A local chain that was started anew has nothing of it.
    if ((await plan.provider.getCode(recorded)) === "0x") return place;
    return recorded === timelock ? { ...place, fromBlock: earlier?.fromBlock } : null;
  };

  const place = (await inspect(usual)) ?? (await inspect(`${usual}-${chainId}-${timelock.slice(2, 10)}`));
  if (place === null) throw new RangeError(`deployments/${usual} and its neighbour hold other deployments.`);
  return place;
}

/** Writes the record and the parameters. Resolves with a sentence where `check` would refuse the parameters. */
export async function recordOwn(own: OwnPlan, place: RecordPlace): Promise<string | null> {
  const { input, plan, breakwater, deployer } = own;
  const { folder, parametersFile, chainId, fromBlock } = place;
  const protocol = { ...input.market, pools: input.market.pools ?? [] };

  const chain = { chainId, provider: plan.provider };
  await record({
    plan,
    breakwater,
    folder,
    deployer,
    chain,
    fromBlock,
    isLive: false,
    input: { ...input, protocol },
  });
  writeJson(parametersFile, describeDeployment(own, chainId));

  try {
    readNetworkParameters(parametersFile);
    return null;
  } catch (error) {
    return `check will refuse ${basename(parametersFile)}. ${messageOf(error)}`;
  }
}

const pickKeys = (from: object, keys: readonly string[]): object =>
  Object.fromEntries(Object.entries(from).filter(([key]) => keys.includes(key)));

const RESERVE_KEYS = [
  "decimals",
  "ltvBps",
  "liquidationThresholdBps",
  "depthUsd",
  "depthSource",
  "pricedBy",
  "secondPrices",
  "rules",
  "blind",
];
const POLICY_KEYS = Object.keys(parametersSchema.shape).filter((key) => key !== "lent");

/** A vault's file leaves out what its steward cannot move. */
const describeVaultPolicy = (policy: StewardParameters): object => ({
  ...pickKeys(policy, [
    "maxSpreadToLoosenBps",
    "minContributorsToLoosen",
    "dwell",
    "loosenExpiry",
    "supplyCap",
  ]),
  bands: policy.bands.map((band) => pickKeys(band, ["enterBps", "exitBps", "supplyCapTokens"])),
});

function describeDeployment({ input, breakwater, deployer, created }: OwnPlan, chainId: number): object {
  const { market, parameters, members, models, proposers = [deployer], brake } = input;
  const reserves = Object.entries(parameters.reserves).map(([symbol, reserve]) => [
    symbol,
    { token: market.tokens[symbol], feed: market.feeds[symbol], ...pickKeys(reserve, RESERVE_KEYS) },
  ]);
  const seats = members.map(({ signer, operator, modelHash, weightBps }) => {
    const model = models.find((one) => one.modelHash === modelHash);
    return {
      signer,
      operator,
      model: model && pickKeys(model, ["modelHash", "schemaHash", "cardUri"]),
      weightBps,
    };
  });
  const ofVault = Object.entries(parameters.steward).map(([symbol, policy]) => [
    symbol,
    describeVaultPolicy(policy),
  ]);

  return {
    chainId,
    ownProtocol: describeMarket(market, created, { ...breakwater, capAdapter: breakwater.caps?.adapter }),
    ...pickKeys(parameters, POLICY_KEYS),
    ownRules: parameters.ownRules,
    reserves: Object.fromEntries(reserves) as object,
    ...(market.capDecimals !== undefined && { steward: Object.fromEntries(ofVault) as object }),
    committee: { ...parameters.committee, members: seats },
    timelock: { ...parameters.timelock, proposers },
    brake,
  };
}
