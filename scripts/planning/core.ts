import { ZeroAddress } from "ethers";
import type { BaseContract } from "ethers";
import type { ACLManager, PoolAddressesProvider, PoolInstance } from "../../types/ethers-contracts/index.ts";
import { bondSpec } from "./bonds.ts";
import type { AddressBySymbol, DeploymentParameters, MarketParameters } from "./parameters.ts";
import type { Call, Plan, Step } from "./plan.ts";
import type { PriceSources } from "./price-sources.ts";
import { openingArguments } from "./timelock.ts";
import type { Batch, TimelockTerms } from "./timelock.ts";

/** ICommittee.MemberConfig. */
export interface MemberInput {
  readonly signer: string;
  readonly operator: string;
  /** sha256 of the ONNX file. */
  readonly modelHash: string;
  /** All weights sum to 10_000. */
  readonly weightBps: number;
}

export interface ModelInput {
  /** sha256 of the ONNX file. */
  readonly modelHash: string;
  readonly schemaHash: string;
  readonly cardUri: string;
  /** Its folder, or the name of a shipped model. A proposal takes the model's name and card from there. */
  readonly folder?: string | undefined;
}

/** What obeys the steward and the guardian; one contract may be both. */
export interface Adapters {
  /** At the zero address on a protocol that has no steward. */
  readonly collateralAdapter: BaseContract;
  readonly pauseAdapter: BaseContract;
  /** Gives them their roles in the protocol: policies are set behind it. */
  readonly grants: readonly Step[];
}

/** A lending market of any protocol; tokens and feeds by the symbols of its reserves. */
export interface LendingMarket<A extends Adapters = Adapters> {
  /** What its adapters take for target: on Aave the pool. */
  readonly target: string;
  readonly tokens: AddressBySymbol;
  readonly feeds: AddressBySymbol;
  /** Pools whose losses are scored where the parameters say so: the market's own first, then others of the protocol. */
  readonly pools?: readonly string[];
  /** `protocol` of these pools in node.json, where that is not Aave's. */
  readonly reader?: string;
  /** The contract that counts these losses, by its name: a `LossFeed`, made with the pool's address. Default Aave's. */
  readonly lossFeed?: string;
  /** The protocol never writes bad debt off, so it gets no loss feed and no market of write-offs. */
  readonly writesNothingOff?: true;
  /** Its pause adapter takes holds where the parameters have them. */
  readonly canHold?: true;
  /** The gas that a guardian's policy takes beyond the usual, where that grows with the pool. */
  readonly rehearsalGas?: number;
  /** Of a vault: the decimals of what it lends. Its caps count in that token, and no steward moves its ratios. */
  readonly capDecimals?: number;
  /** Plans to create the adapters. */
  readonly createAdapters: (plan: Plan, masters: Pick<CoreContracts, "steward" | "guardian">) => A;
  /** Plans to create the `ICapAdapter` that obeys `caps`, and to give it its role; needed where caps trail usage. */
  readonly createCapAdapter?: (
    plan: Plan,
    caps: BaseContract,
  ) => { readonly adapter: BaseContract; readonly grants: readonly Step[] };
  /** Where the pool's admin can put a bound before a feed. */
  readonly openPriceSources?: () => Promise<PriceSources>;
  /** Of an Aave v3 market, on which a deleverager can stand: its `PoolAddressesProvider`. */
  readonly addressesProvider?: string;
  /** Gives the market to the DAO in the end, where the deployer owns it. */
  readonly handOver?: (timelock: string) => readonly Step[];
}

/** An Aave market, by its contracts; tokens and feeds by the symbols of its reserves. */
export interface GuardedMarket {
  readonly provider: PoolAddressesProvider;
  readonly acl: ACLManager;
  readonly pool: PoolInstance;
  readonly tokens: AddressBySymbol;
  readonly feeds: AddressBySymbol;
}

/** A gated governor before the timelock. */
export interface Governed {
  readonly governor: string;
  /** Has the scores of its proposals. */
  readonly oracle: string;
  readonly name: string;
  /** What the timelock does for it in a first deployment. */
  readonly setup: Batch;
  /** How its settings differ from those that were reviewed. */
  readonly differences: () => Promise<readonly string[]>;
  /** What mends them: calls that anybody may schedule in the timelock, and calls that take a vote. */
  readonly changes: () => Promise<Readonly<Record<"scheduled" | "voted", readonly Call[]>>>;
}

/** A canceller of a DAO that keeps its own governor. */
export interface Cancelling extends Omit<Governed, "changes" | "setup"> {
  readonly address: string;
  /** The DAO's own. */
  readonly timelock: string;
  /** The governor's other cancellers, which still gate proposals. */
  readonly formerCancellers?: readonly string[];
  /** The lending pools that its nodes watch. */
  readonly pools?: readonly string[];
  /** No event of the governor is older. */
  readonly fromBlock: number;
  /** The calls of the DAO's timelock that switch the gate on. */
  readonly activation: readonly Step[];
  /** What those calls mean, for the voters. */
  readonly explanation: string;
  /** What the terms would have done to the DAO's recent proposals. It is kept in the deployment's folder. */
  readonly describePast: (folder: string) => Promise<string>;
  /** What the DAO's timelock has to do now. */
  readonly findOpenCalls: () => Promise<readonly Step[]>;
}

/** The core, and the optional hooks that a governor can disable. */
export type GovernedContracts = CoreContracts & OptionalHooks;

export interface OptionalHooks {
  readonly caps?: { readonly contract: BaseContract } | null;
  readonly deleverager?: { readonly contract: BaseContract } | null;
}

export interface MarketInput<A extends Adapters = Adapters> {
  readonly market: LendingMarket<A>;
  readonly parameters: MarketParameters;
  readonly members: readonly MemberInput[];
  readonly models: readonly ModelInput[];
  /** Who may propose to the timelock afterwards; default the deployer. */
  readonly proposers?: readonly string[];
  /** May suspend, retire, disable and cancel at once, besides the timelock; default nobody. */
  readonly brake?: string | undefined;
  /** Plans a governor that proposes besides them; default none. */
  readonly planGovernor?: ((plan: Plan, contracts: GovernedContracts) => Governed) | undefined;
  /** Plans a canceller for a governor that stands already; default none. */
  readonly planCanceller?: ((plan: Plan, contracts: GovernedContracts) => Cancelling) | undefined;
  /** Whether to create a `ScoreCondition` where no governor brings one. */
  readonly scoreCondition?: boolean | undefined;
  /** Deployments of the same contracts on one chain differ in it. */
  readonly deploymentId?: string;
}

export interface BreakwaterInput extends Omit<MarketInput, "market"> {
  /** The market to guard. Where the deployer is its admin, the timelock is afterwards. */
  readonly aave: GuardedMarket;
  /** Aave pools that are scored besides, and not guarded. */
  readonly otherPools?: readonly string[];
}

/** Rounds that the history keeps of a market: six weeks of hours. */
const HISTORY_CAPACITY = 1_024;

function createLedgers(plan: Plan, terms: NonNullable<MarketParameters["ledger"]>, sources: LedgerSources) {
  const { gapLimit, epochLength, sampleRounds = 1, ...rule } = terms;
  const { committee, oracle, registry } = sources;
  const ledger = plan.create("SkillLedger", [committee, oracle, gapLimit, epochLength, rule, sampleRounds]);

  return { ledger, shadowLedger: plan.create("ShadowLedger", [ledger, registry]) };
}

type LedgerSources = Readonly<Record<"committee" | "oracle" | "registry", BaseContract>>;

function createReaders(plan: Plan, oracle: BaseContract, timelock: BaseContract, brake: string) {
  const history = plan.create("ScoreHistory", [oracle, HISTORY_CAPACITY]);

  return {
    history,
    values: plan.create("ScoreValues", [oracle]),
    parameterFeed: plan.create("RiskParameterFeed", [history, timelock, brake]),
  };
}

/**
 * Breakwater's contracts, unconfigured: every role is the timelock's from the constructor on. The bonds with their court, the
 * ledgers and the readers are undefined where the parameters leave them out.
 */
export const createCore = (plan: Plan, input: MarketInput, terms: TimelockTerms) => {
  const { market, parameters, brake = ZeroAddress } = input;
  const { roundLength, maxAge } = parameters.oracle;
  const timelock = plan.create("TimelockController", openingArguments(terms));
  const registry = plan.create("ModelRegistry", [timelock, brake]);
  const bond = bondSpec(market, parameters);
  // What slashings leave goes to the DAO, which is the timelock.
  const bonds = bond && plan.create("MemberBonds", [bond.token, timelock, timelock, bond.terms]);
  const committee = plan.create("Committee", [registry, bonds ?? ZeroAddress, timelock, brake]);
  const oracle = plan.create("RiskOracle", [committee, roundLength, maxAge, timelock]);
  const court = bonds && plan.create("EquivocationCourt", [oracle, committee, bonds]);
  const ledgers =
    parameters.ledger && createLedgers(plan, parameters.ledger, { committee, oracle, registry });
  for (const library of ["StewardActions", "StewardSetup"]) {
    plan.create(library);
  }
  const steward = plan.create("CollateralSteward", [oracle, timelock, brake]);
  const guardian = plan.create("PauseGuardian", [oracle, timelock, brake]);
  const readers = parameters.readers === false ? undefined : createReaders(plan, oracle, timelock, brake);

  return { timelock, registry, committee, oracle, bonds, court, ...ledgers, steward, guardian, ...readers };
};

/** Breakwater's contracts but its adapters, typed. */
export type CoreContracts = ReturnType<typeof createCore>;

type OptionalPart = "bonds" | "court" | "ledger" | "shadowLedger" | "history" | "values" | "parameterFeed";

/** A deployment, whose optional contracts are known to be there if its parameters are known to ask for them. */
export type WithParts<Deployed, P> =
  P extends Pick<DeploymentParameters, "bonds" | "ledger" | "readers">
    ? Deployed & { readonly [Part in OptionalPart]: NonNullable<CoreContracts[Part]> }
    : Deployed;
