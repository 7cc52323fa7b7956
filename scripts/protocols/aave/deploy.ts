import { ZeroHash } from "ethers";
import type { BaseContract } from "ethers";
import { Abi } from "../../../committee/lib/calls.ts";
import type {
  ACLManager,
  PoolAddressesProvider,
  PoolInstance,
} from "../../../types/ethers-contracts/index.ts";
import { checkAaveMarkets } from "./checks.ts";
import { openAavePrices } from "./prices.ts";
import { AAVE, ROLE_METHODS, adminOf, grantSteps, handOverSteps, rightsFor } from "./roles.ts";
import { differencesOf } from "../../planning/differences.ts";
import type { Adapters, BreakwaterInput, CoreContracts, GuardedMarket } from "../../planning/core.ts";
import { planRevocation, toCall } from "../../planning/listings.ts";
import { ParametersError } from "../../planning/parameters.ts";
import { addressOf, callOf } from "../../planning/plan.ts";
import type { Call, Plan, Step } from "../../planning/plan.ts";
import type { CapValue, Deployed, Protocol } from "../deploy.ts";
import { excessiveCaps, limitingCaps } from "./supply-caps.ts";

type Input = Pick<BreakwaterInput, "aave" | "parameters" | "otherPools">;

const PAUSER = "AaveV3PauseAdapter";
/** Hex digits of the arguments of an adapter that takes no list of lent assets. */
const TWO_WORDS = 128;

/** The market that a `PoolAddressesProvider` names. */
export const aaveMarketAt = async (
  plan: Plan,
  addressesProvider: string,
  { tokens, feeds }: Pick<GuardedMarket, "tokens" | "feeds">,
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

/** Aave v3. Where the deployer is the market's admin, the timelock is afterwards. */
export const onAave = async (reader: Plan, input: Input, deployer: string) => {
  const { aave, parameters, otherPools = [] } = input;
  const { provider, acl, pool, tokens, feeds } = aave;
  const admin = await adminOf(aave, deployer);
  const createAdapters = (plan: Plan, { steward, guardian }: Pick<CoreContracts, "steward" | "guardian">) => {
    const collateralAdapter = plan.create("AaveV3CollateralAdapter", [provider, steward]);
    const lent = (parameters.lent ?? []).map((symbol) => tokens[symbol]).sort();
    const pauseAdapter = parameters.holds
      ? plan.create("AaveV3HoldingAdapter", [provider, guardian, lent, parameters.holds.hoursPerWeek])
      : plan.create(PAUSER, [provider, guardian, lent]);
    const adapters = { collateral: addressOf(collateralAdapter), pause: addressOf(pauseAdapter) };
    return { collateralAdapter, pauseAdapter, grants: grantSteps(acl, admin, adapters, parameters) };
  };
  const protocol: Protocol<ReturnType<typeof createAdapters>> = {
    name: "Aave",
    address: addressOf(provider),
    admin,
    contracts: { ACLManager: acl, PoolInstance: pool },
    target: addressOf(pool),
    tokens,
    feeds,
    pools: [addressOf(pool), ...otherPools],
    addressesProvider: addressOf(provider),
    keepsWholeTokens: true,
    canHold: true,
    // Another list of lent assets takes another adapter.
    revise: ({ [PAUSER]: pauser }) => {
      const hasLent = parameters.lent !== undefined || (pauser?.constructorArguments.length ?? 0) > TWO_WORDS;
      return Promise.resolve(pauser && hasLent ? { [PAUSER]: { ...pauser, isPinned: false } } : {});
    },
    createAdapters,
    createCapAdapter: (plan: Plan, caps: BaseContract) => {
      const adapter = plan.create("AaveV3CapAdapter", [provider, caps]);
      return { adapter, grants: grantSteps(acl, admin, { cap: addressOf(adapter) }, parameters) };
    },
    openPriceSources: () => openAavePrices(reader, aave, admin),
    handOver: (timelock) => (admin === deployer ? handOverSteps(aave, { deployer, timelock }) : []),
    checkMarkets: (markets) => checkAaveMarkets(reader, input, markets),
    checkRoles: (deployed) => checkRoles(input, deployed, deployer),
    listRevocations: (adapter) => listRevocations(acl, admin, adapter),
    listCapCalls: (cap) => listCapCalls(input, admin, cap),
    canChangeTerms: (account) => canChangeTerms(acl, account),
    advice: async () => [...(await excessiveCaps(reader, input)), ...(await limitingCaps(input))],
  };
  return protocol;
};

const canChangeTerms = async (acl: ACLManager, account: string): Promise<boolean> =>
  (await acl.isRiskAdmin(account)) || acl.isPoolAdmin(account);

const CONFIGURATOR = new Abi([
  "function setSupplyCap(address asset, uint256 tokens)",
  "function setBorrowCap(address asset, uint256 tokens)",
]);

async function listCapCalls(
  { aave: { provider, acl, tokens }, parameters }: Input,
  admin: string,
  { symbol, side, limit }: CapValue,
): Promise<readonly Call[]> {
  const configurator = CONFIGURATOR.at(await provider.getPoolConfigurator());
  const unit = 10n ** BigInt(parameters.reserves[symbol]?.decimals ?? 0);
  const setter = side === "supply" ? "setSupplyCap" : "setBorrowCap";

  const write = toCall(configurator[setter](tokens[symbol] ?? "", limit / unit));
  if (await canChangeTerms(acl, admin)) return [write];

  return [callOf(acl, "addRiskAdmin", [admin]), write, callOf(acl, "removeRiskAdmin", [admin])];
}

const REMOVALS = [
  ["RISK_ADMIN", "removeRiskAdmin"],
  ["EMERGENCY_ADMIN", "removeEmergencyAdmin"],
] as const;

function listRevocations(acl: ACLManager, admin: string, adapter: string): readonly Step[] {
  return REMOVALS.map(([role, remove]) => {
    const { to: target, data } = callOf(acl, remove, [adapter]);
    const [, holds] = ROLE_METHODS[role];

    return planRevocation({ role: `Aave's ${role}`, adapter, admin }, { target, data }, () =>
      acl[holds](adapter),
    );
  });
}

async function checkRoles(
  { aave: { acl }, parameters }: Input,
  { collateralAdapter: collateral, pauseAdapter: pause, caps }: Deployed<Adapters>,
  deployer: string,
): Promise<readonly string[]> {
  const rights = rightsFor(parameters);
  const adapters = { collateral, pause, ...(caps && { cap: caps.adapter }) };
  const found = await Promise.all(
    Object.entries(adapters).flatMap(([adapter, contract]) =>
      Object.entries(ROLE_METHODS).map(async ([role, [, holds]]) => {
        const needs = rights.some((one) => one.adapter === adapter && one.role === role);
        return differencesOf(needs, await acl[holds](contract), `${adapter} adapter.${role}`);
      }),
    ),
  );
  const isAdmin = await acl.hasRole(ZeroHash, deployer);
  return [...found.flat(), ...(isAdmin ? [`the deployer ${deployer} administers Aave's roles`] : [])];
}
