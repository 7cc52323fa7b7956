import { join } from "node:path";
import { getAddress } from "ethers";
import type { ACLManager, PoolAddressesProvider, PoolInstance } from "../../types/ethers-contracts/index.ts";
import { AAVE } from "./aave-roles.ts";
import { planBreakwater, planName } from "./breakwater.ts";
import type { Breakwater } from "./breakwater.ts";
import { eventHashOf } from "./changes.ts";
import type { GuardedMarket } from "./core.ts";
import { openChain } from "./chain.ts";
import { readNetworkParameters } from "./network-parameters.ts";
import type { NetworkParameters } from "./network-parameters.ts";
import { ParametersError } from "./parameters.ts";
import { Plan } from "./plan.ts";
import type { RenewedContract } from "./plan.ts";
import { readRecord } from "./record.ts";

const marketAt = async (
  plan: Plan,
  { addressesProvider, tokens, feeds }: NetworkParameters,
): Promise<GuardedMarket> => {
  const provider = plan.connect<PoolAddressesProvider>(addressesProvider, AAVE.PoolAddressesProvider);
  if ((await plan.provider.getCode(addressesProvider)) === "0x") {
    throw new ParametersError(
      `"addressesProvider" ${addressesProvider} has no code on this chain: correct it.`,
    );
  }
  const [acl, pool] = await Promise.all([provider.getACLManager(), provider.getPool()]);
  return {
    provider,
    tokens,
    feeds,
    acl: plan.connect<ACLManager>(acl, AAVE.ACLManager),
    pool: plan.connect<PoolInstance>(pool, AAVE.PoolInstance),
  };
};

/** A reviewed file beside the chain that it is for. */
export type OpenDeployment = Awaited<ReturnType<typeof openDeployment>>;

/**
 * Reads the parameters and plans their deployment on the endpoint's chain.
 * @param payer Deploys where nobody began yet.
 */
export const openDeployment = async (file: string, url: string, payer: string | undefined) => {
  const reviewed = readNetworkParameters(file);
  const chain = await openChain(url);
  const { name, chainId, parameters, members, models, proposers, brake } = reviewed;
  if (chainId !== chain.chainId) {
    throw new ParametersError(
      `${file} is for chain ${chainId}, the endpoint serves ${chain.chainId}: name another --rpc.`,
    );
  }
  const folder = join("deployments", name);
  const record = readRecord(folder, chainId);
  const given = record?.deployer ?? payer;
  if (given === undefined) {
    throw new ParametersError(
      `Nothing says who deploys ${name}: add --key, or --from with the address to plan without its key.`,
    );
  }
  const deployer = getAddress(given);
  const aave = await marketAt(new Plan(chain.provider, name), reviewed);
  const input = { aave, parameters, members, models, proposers, brake, deploymentId: name };
  const standing = await Promise.all(
    Object.entries(record?.contracts ?? {}).map(async ([id, contract]) =>
      (await chain.provider.getCode(contract.address)) === "0x" ? [] : [[id, contract] as const],
    ),
  );
  const known = Object.fromEntries(standing.flat());
  const timelock = known["TimelockController"]?.address;
  /** Whether the timelock is closed: from then on the contracts stay, and only the DAO changes them. */
  const isLive =
    timelock !== undefined &&
    (await new Plan(chain.provider, name).at("TimelockController", timelock).getMinDelay()) > 0n;
  const pinned = standing
    .flat()
    .map(([id, contract]) => [id, { ...contract, isPinned: isLive && !id.endsWith("ScoreFeed") }] as const);
  const planWith = async (renewed: Readonly<Record<string, RenewedContract>>) => {
    const plan = new Plan(chain.provider, planName(input), { ...Object.fromEntries(pinned), ...renewed });
    return { plan, breakwater: await planBreakwater(plan, input, deployer) };
  };
  const first = await planWith({});
  const outdated = await outdatedFeeds(first.plan, first.breakwater);
  const { plan, breakwater } = Object.keys(outdated).length === 0 ? first : await planWith(outdated);
  const { notices } = reviewed;
  return {
    chain,
    name,
    input,
    folder,
    fromBlock: record?.fromBlock,
    deployer,
    plan,
    breakwater,
    isLive,
    notices,
  };
};

/** A score feed serves one event for good, so a market whose event changes gets a new one. */
const outdatedFeeds = async (plan: Plan, { markets, scoreFeeds }: Breakwater) => {
  const outdated: Record<string, RenewedContract> = {};
  for (const { symbol, event } of markets) {
    const [address = "", salt] = [scoreFeeds[symbol], eventHashOf(event)];
    if (
      (await plan.provider.getCode(address)) !== "0x" &&
      (await plan.at("ScoreFeed", address).eventHash()) !== salt
    )
      outdated[`${symbol}ScoreFeed`] = { salt };
  }
  return outdated;
};
