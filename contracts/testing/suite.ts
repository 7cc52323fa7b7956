import { existsSync, readFileSync } from "node:fs";
import type { AddressLike, BaseContract } from "ethers";
import type { Artifact } from "hardhat/types/artifacts";
import type { NetworkConnection } from "hardhat/types/network";
import type {
  CollateralSteward,
  ICollateralSteward,
} from "../../types/ethers-contracts/contracts/CollateralSteward.ts";
import type { Committee } from "../../types/ethers-contracts/contracts/Committee.ts";
import type { ModelRegistry } from "../../types/ethers-contracts/contracts/ModelRegistry.ts";
import type { IPauseGuardian, PauseGuardian } from "../../types/ethers-contracts/contracts/PauseGuardian.ts";
import type { RiskOracle } from "../../types/ethers-contracts/contracts/RiskOracle.ts";
import { MEMBER_KEYS, MODEL_HASH, testCommittee } from "./committee.ts";
import type { TestCommittee } from "./committee.ts";
import { ZeroAddress, id, resolveAddress, zeroPadValue } from "./ethers.ts";
import { guardianPolicyFor, stewardPolicyFor } from "./policies.ts";
import type { CollateralAdapter, PauseAdapter } from "./worlds.ts";

export interface BuildOptions {
  /** For a fork: deploys Breakwater's contracts as your project has compiled them, and not the package's. */
  readonly ownBuild?: boolean;
}

/** The real oracle, with a committee that a test controls. Hardhat's first account holds all roles, without a timelock. */
export interface TestOracle {
  readonly oracle: RiskOracle;
  readonly registry: ModelRegistry;
  readonly committee: TestCommittee;
  /** Lists a collateral of a lending pool, and resolves with its market's id. Its event is a fall by 5 % within a day. */
  readonly list: (target: AddressLike, asset: AddressLike) => Promise<string>;
}

export interface Hooks {
  readonly steward: CollateralSteward;
  readonly guardian: PauseGuardian;
}

export interface SuiteInput<Adapter extends BaseContract | readonly BaseContract[]> extends BuildOptions {
  /** Your lending pool, and one of its collaterals. */
  readonly target: AddressLike;
  readonly asset: AddressLike;
  /** Deploys your adapter and gives it its role. It may obey the steward, the guardian or both; return two in a list. */
  readonly deployAdapter: (hooks: Hooks) => Promise<Adapter>;
}

/** The policies that were set. Change one and give it to the hook's `setPolicy`. Absent where no adapter obeys that hook. */
export interface Policies {
  readonly steward?: ICollateralSteward.PolicyStruct;
  readonly guardian?: IPauseGuardian.PolicyStruct;
}

export interface Suite<Adapter> extends TestOracle, Hooks {
  readonly adapter: Adapter;
  /** The id of the asset's market. */
  readonly market: string;
  readonly policies: Policies;
  /** Lists another collateral, and sets its policies. */
  readonly addAsset: (
    asset: AddressLike,
  ) => Promise<{ readonly market: string; readonly policies: Policies }>;
}

const [HOUR, DAY] = [3_600, 86_400];
/** The package brings Breakwater's contracts compiled; the repository compiles them itself. */
const PACKED = new URL("artifacts/", import.meta.url);

function deployerOf({ ethers }: NetworkConnection, { ownBuild = !existsSync(PACKED) }: BuildOptions) {
  return async <T extends BaseContract>(name: string, args: unknown[] = [], libraries = {}): Promise<T> => {
    const packed = () => JSON.parse(readFileSync(new URL(`${name}.json`, PACKED), "utf8")) as Artifact;
    const factory = ownBuild
      ? await ethers.getContractFactory(name, { libraries })
      : await ethers.getContractFactoryFromArtifact(packed(), { libraries });
    return (await factory.deploy(...args)) as BaseContract as T;
  };
}

/** For a contract that reads scores and needs no hook. */
export async function deployOracle(
  connection: NetworkConnection,
  build: BuildOptions = {},
): Promise<TestOracle> {
  const deploy = deployerOf(connection, build);
  const [admin] = await connection.ethers.getSigners();
  const registry = await deploy<ModelRegistry>("ModelRegistry", [admin, ZeroAddress]);
  const model = [MODEL_HASH, id("Breakwater test features"), "test"] as const;
  await registry.propose(...model);
  await registry.startShadow(...model);
  await registry.activate(MODEL_HASH);
  const members = await deploy<Committee>("Committee", [registry, ZeroAddress, admin, ZeroAddress]);
  const seats = MEMBER_KEYS.map(({ address }) => ({
    signer: address,
    operator: address,
    modelHash: MODEL_HASH,
    weightBps: 25_00,
  }));
  await members.configure(seats, 1, 1, 1);
  const oracle = await deploy<RiskOracle>("RiskOracle", [members, HOUR, 2 * HOUR, admin]);
  const list: TestOracle["list"] = async (target, asset) => {
    const listed = await Promise.all((await oracle.marketIds()).map((one) => oracle.marketOf(one)));
    const subject = zeroPadValue(await resolveAddress(asset), 32);
    // Only the ledger reads the reference feed.
    const added = { kind: 0, target, subject, threshold: 5_00, horizon: DAY, referenceFeed: asset };
    const kept = listed.map(({ kind, target, subject, threshold, horizon, referenceFeed }) => {
      return { kind, target, subject, threshold, horizon, referenceFeed };
    });
    await oracle.configureMarkets([...kept, added]);
    return (await oracle.marketIds())[listed.length]!;
  };
  return { oracle, registry, committee: testCommittee(connection, members, oracle), list };
}

/**
 * Deploys oracle, steward and guardian on your market, with policies for tests. From a score of 20, 40 and 60 % the steward cuts
 * the LTV by 5, 10 and 20 % of its value. The guardian's four rungs are due after two rounds from 60, 70, 80 and 90 %.
 */
export async function deploySuite<Adapter extends BaseContract | readonly BaseContract[]>(
  connection: NetworkConnection,
  input: SuiteInput<Adapter>,
): Promise<Suite<Adapter>> {
  const [deploy, core] = [deployerOf(connection, input), await deployOracle(connection, input)];
  const [admin] = await connection.ethers.getSigners();
  const args = [core.oracle, admin, ZeroAddress];
  const libraries = {
    StewardActions: await deploy("StewardActions"),
    StewardSetup: await deploy("StewardSetup"),
  };
  const steward = await deploy<CollateralSteward>("CollateralSteward", args, libraries);
  const guardian = await deploy<PauseGuardian>("PauseGuardian", args);
  const adapter = await input.deployAdapter({ steward, guardian });

  // Code in JavaScript may return anything.
  const returned = [adapter].flat() as readonly (Partial<BaseContract> | undefined)[];
  const having = (name: string) => returned.find((one) => one?.interface?.hasFunction(name));
  const ofSteward = having("adjustable") as CollateralAdapter | undefined;
  const ofGuardian = having("supportedRungs") as PauseAdapter | undefined;
  if (ofSteward === undefined && ofGuardian === undefined)
    throw new TypeError(
      "deployAdapter must return a contract that is an ICollateralAdapter or an IPauseAdapter.",
    );
  const target = await resolveAddress(input.target);
  const addAsset: Suite<Adapter>["addAsset"] = async (token) => {
    const asset = await resolveAddress(token);
    const policies = {
      ...(ofSteward && { steward: await stewardPolicyFor(ofSteward, target, asset) }),
      ...(ofGuardian && { guardian: await guardianPolicyFor(ofGuardian, target, asset) }),
    };
    const market = await core.list(target, asset);
    if (policies.steward) await steward.setPolicy(market, policies.steward);
    if (policies.guardian) await guardian.setPolicy(market, policies.guardian);
    return { market, policies };
  };
  return { ...core, steward, guardian, adapter, addAsset, ...(await addAsset(input.asset)) };
}
