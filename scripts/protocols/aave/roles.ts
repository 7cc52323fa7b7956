import { Interface, ZeroHash } from "ethers";
import type { Signer } from "ethers";
import type { ACLManager, PoolAddressesProvider } from "../../../types/ethers-contracts/index.ts";
import { guardiansIn } from "../../planning/schemas/policies.ts";
import type { DeploymentParameters } from "../../planning/parameters.ts";
import { callOf, carryOut, senderOf, stepOf } from "../../planning/plan.ts";
import type { Call, Step } from "../../planning/plan.ts";

/** What is asked of an Aave v3 market that stands already: no build of Aave is needed for it. */
export const AAVE = {
  PoolAddressesProvider: new Interface([
    "function getPool() view returns (address)",
    "function getPoolConfigurator() view returns (address)",
    "function getACLManager() view returns (address)",
    "function getACLAdmin() view returns (address)",
    "function getPriceOracle() view returns (address)",
    "function owner() view returns (address)",
    "function setACLAdmin(address newAclAdmin)",
    "function transferOwnership(address newOwner)",
  ]),
  ACLManager: new Interface([
    "function hasRole(bytes32 role, address account) view returns (bool)",
    "function isPoolAdmin(address admin) view returns (bool)",
    "function isRiskAdmin(address admin) view returns (bool)",
    "function isEmergencyAdmin(address admin) view returns (bool)",
    "function grantRole(bytes32 role, address account)",
    "function renounceRole(bytes32 role, address account)",
    "function addPoolAdmin(address admin)",
    "function removePoolAdmin(address admin)",
    "function addRiskAdmin(address admin)",
    "function addEmergencyAdmin(address admin)",
    "function removeRiskAdmin(address admin)",
    "function removeEmergencyAdmin(address admin)",
  ]),
  PoolInstance: new Interface([
    "function ADDRESSES_PROVIDER() view returns (address)",
    "function getReservesList() view returns (address[])",
    "function getConfiguration(address asset) view returns (tuple(uint256 data))",
    "function getEModeCategoryCollateralBitmap(uint8 id) view returns (uint128)",
    "function getReserveData(address asset) view returns (tuple(uint256 configuration, uint128, uint128, uint128, uint128, uint128, uint40, uint16 id))",
  ]),
  AaveOracle: new Interface([
    "function getAssetPrice(address asset) view returns (uint256)",
    "function getSourceOfAsset(address asset) view returns (address)",
  ]),
} as const;

/** The market's book of addresses and its book of roles. */
interface Market {
  readonly provider: PoolAddressesProvider;
  readonly acl: ACLManager;
}

type Policies = Pick<DeploymentParameters, "steward" | "guardian" | "pool" | "caps">;

/** A role on Aave that the policies use. */
interface Right {
  readonly adapter: "collateral" | "pause" | "cap";
  readonly role: "RISK_ADMIN" | "EMERGENCY_ADMIN";
  readonly reason: string;
}

/** The roles that the adapters need for these policies, and no other. */
export const rightsFor = (parameters: Policies): readonly Right[] => {
  const guardians = guardiansIn(parameters);
  const raises = (...rungs: (keyof (typeof guardians)[number]["rungs"])[]): boolean =>
    guardians.some(({ rungs: used, emergency }) =>
      rungs.some((rung) => used[rung] !== null || emergency?.ceiling === rung),
    );
  const right = (isUsed: boolean, adapter: Right["adapter"], role: Right["role"], reason: string): Right[] =>
    isUsed ? [{ adapter, role, reason }] : [];
  const stewards = Object.values(parameters.steward);
  const ramps = stewards.some((policy) => policy.liquidationThreshold !== null);
  return [
    right(
      stewards.length > 0,
      "collateral",
      "RISK_ADMIN",
      "the steward changes ratios, caps and eModes within its policies",
    ),
    right(
      ramps,
      "collateral",
      "EMERGENCY_ADMIN",
      "a policy lowers a liquidation threshold, and nobody may be liquidated right after a step",
    ),
    right(
      raises("freeze", "pause"),
      "pause",
      "EMERGENCY_ADMIN",
      "the guardian freezes or pauses a reserve when its policy asks for it",
    ),
    right(
      raises("borrowOff", "ltvZero"),
      "pause",
      "RISK_ADMIN",
      "the guardian stops borrowing without a freeze when its policy asks for it",
    ),
    right(
      Object.keys(parameters.caps ?? {}).length > 0,
      "cap",
      "RISK_ADMIN",
      "supply and borrow caps trail usage, up to the ceilings of their policies",
    ),
  ].flat();
};

/** How each role is granted, and asked about. */
export const ROLE_METHODS = {
  RISK_ADMIN: ["addRiskAdmin", "isRiskAdmin"],
  EMERGENCY_ADMIN: ["addEmergencyAdmin", "isEmergencyAdmin"],
  POOL_ADMIN: ["addPoolAdmin", "isPoolAdmin"],
} as const;

const GRANT_GAS = 35_000;

/** Grants each of these adapters its roles, before the policies that rest on them are set. `admin` administers Aave's roles. */
export const grantSteps = (
  acl: ACLManager,
  admin: string,
  adapters: Readonly<Partial<Record<Right["adapter"], string>>>,
  policies: Policies,
): readonly Step[] =>
  rightsFor(policies).flatMap(({ adapter, role, reason }) => {
    const address = adapters[adapter];
    if (address === undefined) return [];
    const [grant, holds] = ROLE_METHODS[role];
    const title = `Grant Aave's ${role} to the ${adapter} adapter`;
    const call = callOf(acl, grant, [address]);
    return { ...stepOf(title, admin, call, GRANT_GAS, () => acl[holds](address)), reason };
  });

interface HandOver {
  readonly deployer: string;
  readonly timelock: string;
}

/**
 * Gives an Aave market to its DAO: what the adapters do not hold is the timelock's, and the deployer keeps nothing. The last
 * step ends the deployer's own power to take any of them.
 */
export const handOverSteps = (
  { acl, provider }: Market,
  { deployer, timelock }: HandOver,
): readonly Step[] => {
  const step = (title: string, call: Call, isDone: () => Promise<boolean>): Step =>
    stepOf(title, deployer, call, GRANT_GAS, isDone);
  return [
    step("Make the timelock Aave's pool admin", callOf(acl, "addPoolAdmin", [timelock]), () =>
      acl.isPoolAdmin(timelock),
    ),
    step("Let the timelock administer Aave's roles", callOf(acl, "grantRole", [ZeroHash, timelock]), () =>
      acl.hasRole(ZeroHash, timelock),
    ),
    step(
      "Name the timelock as Aave's admin",
      callOf(provider, "setACLAdmin", [timelock]),
      async () => (await provider.getACLAdmin()) === timelock,
    ),
    step(
      "Give the timelock the right to upgrade the pool, with Aave's addresses provider",
      callOf(provider, "transferOwnership", [timelock]),
      async () => (await provider.owner()) === timelock,
    ),
    step(
      "End the deployer's part as pool admin",
      callOf(acl, "removePoolAdmin", [deployer]),
      async () => !(await acl.isPoolAdmin(deployer)),
    ),
    step(
      "End the deployer's power over Aave's roles",
      callOf(acl, "renounceRole", [ZeroHash, deployer]),
      async () => !(await acl.hasRole(ZeroHash, deployer)),
    ),
  ];
};

/** The same at once, by the account that the market's contracts are connected to. */
export const handOverAave = async (market: Market, roles: HandOver): Promise<void> => {
  await carryOut(handOverSteps(market, roles), await senderOf(market.acl.runner as Signer));
};

/** Who may grant Aave's roles: the deployer where the market is its own, or else whom the market names. */
export const adminOf = async ({ acl, provider }: Market, deployer: string): Promise<string> =>
  (await acl.hasRole(ZeroHash, deployer)) ? deployer : provider.getACLAdmin();
