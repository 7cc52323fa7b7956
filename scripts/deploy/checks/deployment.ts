import { ZeroAddress, isError } from "ethers";
import { ALL_COLLATERAL } from "../../../committee/chain/roster.ts";
import type {
  CollateralSteward,
  Committee,
  PauseGuardian,
  TrailingCaps,
} from "../../../types/ethers-contracts/index.ts";
import { checkAdaptiveRules } from "../../planning/schemas/adaptive-room.ts";
import { bondSpec } from "../../planning/bonds.ts";
import type { AnyBreakwater } from "../targets/pool/plan.ts";
import { checkCode } from "./code.ts";
import { checkRoles, reviewedRoles } from "./roles.ts";
import { eventsOf } from "../engine/events.ts";
import type { CheckInput } from "./roles.ts";
import { differencesOf } from "../../planning/differences.ts";
import { askChain, findFineSteps, roundByAdapter } from "./fine-steps.ts";
import type { KnownFault } from "./known-faults.ts";
import { Plan, addressOf, openSteps } from "../../planning/plan.ts";
import type { EventsOf } from "../../protocols/deploy.ts";
import type { Replacement } from "../targets/replacement/standing.ts";

/** One thing that was compared. */
export interface Finding {
  readonly what: string;
  /** How the chain differs from what was reviewed; none where it does not. */
  readonly differences: readonly string[];
  /** Of code that is not today's: the release that has it. */
  readonly release?: string;
  readonly fault?: KnownFault | undefined;
  /** Whether it rests on events of which some are missing, so that more may differ. */
  readonly lacksEvents?: boolean;
}

/** Nothing waits in the timelock but policies that were reviewed, until the adapters have their roles. */
const checkWaiting = async (input: CheckInput): Promise<readonly string[]> => {
  const { timelock, policyOperations } = input.breakwater;
  const scheduled = "CallScheduled(bytes32,uint256,address,uint256,bytes,bytes32,uint256)";
  const logs = await eventsOf(input, addressOf(timelock), scheduled);
  const operations = [...new Set(logs.map(({ topics }) => topics[1] ?? ""))];
  const found = await Promise.all(
    operations
      .filter((one) => !policyOperations.includes(one))
      .map(async (one) =>
        (await timelock.isOperationPending(one)) ? [`operation ${one} waits to be executed`] : [],
      ),
  );
  return found.flat();
};

/** By their places, because the contract's ABI has other names for them than its interface. */
export async function readConfiguration(committee: Committee) {
  const [members, faults, minModels, minOperators, suspended] = await committee.configuration();

  return { members, faults, minModels, minOperators, suspended };
}

/** The ledger moves a member's weight away from its base. */
const checkCommittee = async ({
  breakwater: { committee },
  members,
  parameters,
}: CheckInput): Promise<readonly string[]> => {
  const seats = members.map(({ signer, operator, modelHash }) => ({ signer, operator, modelHash }));
  const weights = members.map(({ weightBps }) => weightBps);
  const { faults, minModels, minOperators } = parameters.committee;
  const reviewed = { faults, minModels, minOperators, members: seats, suspended: 0 };
  return [
    ...differencesOf(reviewed, await readConfiguration(committee), ""),
    ...differencesOf(weights, await committee.baseWeights(), "weightBps"),
  ];
};

/** IModelRegistry.Stage. */
export const STAGE = { unknown: 0n, shadow: 2n, active: 3n, retired: 4n } as const;

const checkModels = async ({
  breakwater: { registry },
  models,
  parameters,
}: CheckInput): Promise<readonly string[]> => {
  const found = await Promise.all(
    models.map(async ({ modelHash, schemaHash }) =>
      differencesOf({ stage: STAGE.active, schemaHash }, await registry.modelAt(modelHash), modelHash),
    ),
  );
  const shadowTime = await registry.shadowTime();
  return [...found.flat(), ...differencesOf(parameters.models.shadowTime, shadowTime, "shadowTime")];
};

/** Settings that contracts keep in storage; those that are fixed are in their code. */
const checkSettings = async ({ breakwater, parameters }: CheckInput): Promise<readonly string[]> => {
  const { timelock, bonds, ledger } = breakwater;
  const { minimumBond } = bondSpec(breakwater.protocol, parameters)?.terms ?? {};
  const { minEvents, learningRate, stepBps, floorBps, operatorCapBps, modelCapBps } = parameters.ledger ?? {};
  const rule = { minEvents, learningRate, stepBps, floorBps, operatorCapBps, modelCapBps };
  return [
    ...differencesOf(parameters.timelock.minDelay, await timelock.getMinDelay(), "minDelay"),
    ...(bonds ? differencesOf(minimumBond, await bonds.minimumBond(), "minimumBond") : []),
    ...(ledger ? differencesOf(rule, await ledger.policy(), "ledger") : []),
  ];
};

type Hook = CollateralSteward | PauseGuardian | TrailingCaps;

export const isEnabled = async (contract: Hook, marketId: string): Promise<boolean> =>
  (await contract.policyOf(marketId)).adapter !== ZeroAddress && (await contract.stateOf(marketId)).enabled;

export const checkPolicy = async (
  name: "steward" | "guardian" | "caps contract",
  contract: Hook,
  marketId: string,
  reviewed: object | null,
): Promise<readonly string[]> => {
  if (reviewed === null)
    return (await isEnabled(contract, marketId)) ? [`the ${name} has a policy that the file lacks`] : [];
  const live = await contract.policyOf(marketId);
  if (live.adapter === ZeroAddress) return [`the ${name} has no policy`];
  const { enabled } = await contract.stateOf(marketId);
  return [...differencesOf(true, enabled, `${name}.enabled`), ...differencesOf(reviewed, live, name)];
};

type Market = AnyBreakwater["markets" | "pools" | "forecasts"][number];

const checkMarket = async (
  { oracle, steward, guardian }: AnyBreakwater,
  { marketId, event, ...policies }: Market,
): Promise<readonly string[]> => [
  ...differencesOf(event, await oracle.marketOf(marketId), "market"),
  ...(await checkPolicy("steward", steward, marketId, policies.steward)),
  ...(await checkPolicy("guardian", guardian, marketId, policies.guardian)),
];

/** The steps are tried once the policy is live, because its adapter may not stand before that. */
async function checkCollateral({ breakwater, plan }: CheckInput, market: AnyBreakwater["markets"][number]) {
  const differences = await checkMarket(breakwater, market);

  return differences.length > 0 ? differences : findFineSteps(market, roundByAdapter(askChain(plan)));
}

type Part = readonly [what: string, compare: () => Promise<readonly string[]>];

/** Each asset's policy, that nobody else has one, and that the steward has not taken a cap over. */
const partsOfCaps = ({ caps }: AnyBreakwater): readonly Part[] => {
  if (caps === null) return [];
  const { contract, assets } = caps;
  const ids = assets.map(({ marketId }) => marketId).sort();
  const checkList = async () => differencesOf(ids, [...(await contract.marketIds())].sort(), "assets");
  const checkAsset = async ({ marketId, policy, adaptiveRules }: (typeof assets)[number]) => [
    ...(await checkPolicy("caps contract", contract, marketId, policy)),
    ...(await checkAdaptiveRules(contract, marketId, adaptiveRules)),
    ...[...(await contract.preview(marketId))].flatMap(({ reason }, index) =>
      reason === OWNED_BY_STEWARD ? [`the steward owns the ${index === 0 ? "supply" : "borrow"} cap`] : [],
    ),
  ];
  return [
    ["list of assets whose caps trail usage", checkList],
    ...assets.map((asset): Part => [`trailing caps of ${asset.symbol}`, () => checkAsset(asset)]),
  ];
};

export const describeOpenReplacement = ({ replaced }: Replacement): string =>
  `no successor has taken over from ${Object.keys(replaced).join(", ")} yet`;

/** That no replacement is open, and that no replaced adapter has a role. */
function listReplacementParts({ replacing, revocations = [] }: CheckInput): readonly Part[] {
  const open = replacing?.replacements.map(describeOpenReplacement) ?? [];
  if (open.length + revocations.length === 0) return [];

  const compare = async (): Promise<readonly string[]> => [
    ...open,
    ...(await openSteps(revocations)).map(({ title }) => `"${title}" is not done`),
  ];
  return [["replacements", compare]];
}

/** ITrailingCaps.Reason. */
const OWNED_BY_STEWARD = 3n;

export async function* checkAllCode(rpc: CheckInput["rpc"], plan: Plan): AsyncGenerator<Finding> {
  for (const one of plan.contracts)
    yield { what: `code of ${one.id} at ${one.address}`, ...(await checkCode(rpc, one, plan)) };
}

/** Compares everything that was reviewed with what is live, one finding each. */
export async function* checkDeployment(input: CheckInput): AsyncGenerator<Finding> {
  const { plan, breakwater, rpc } = input;
  const { markets, pools, forecasts, oracle, protocol, governance, canceller, deleverager, funds } =
    breakwater;
  const { priceBounds } = breakwater;
  const events: EventsOf = (...query) => eventsOf(input, ...query);
  const roles = reviewedRoles(input);
  const ids = [...markets, ...pools, ...forecasts].map(({ marketId }) => marketId);
  const parts: readonly Part[] = [
    ...plan.contracts.flatMap(({ id, address, artifact }) => {
      const holders = roles[id];
      if (holders === undefined) return [];
      const contract = plan.connect<Committee>(address, artifact.interface);
      return [[`roles of ${id}`, () => checkRoles(input, contract, holders)] as const];
    }),
    [`roles on ${protocol.name}`, () => protocol.checkRoles(breakwater, events)],
    ["delays, bonds and the ledger's rule", () => checkSettings(input)],
    ["waiting operations of the timelock", () => checkWaiting(input)],
    ["models", () => checkModels(input)],
    ["committee", () => checkCommittee(input)],
    ["list of markets", async () => differencesOf(ids, await oracle.marketIds(), "markets")],
    ...markets.map(
      (market) => [`market and policies of ${market.symbol}`, () => checkCollateral(input, market)] as const,
    ),
    ...pools.map((market) => {
      const what =
        market.asset === ALL_COLLATERAL
          ? `new bad debt of ${market.pool}`
          : `losses of ${market.pool} on ${market.symbol ?? "all collateral"}`;
      return [what, () => checkMarket(breakwater, market)] as const;
    }),
    ...forecasts.map((market): Part => [
      `market ${market.section}.${market.symbol}`,
      () => checkMarket(breakwater, market),
    ]),
    ...partsOfCaps(breakwater),
    ...(priceBounds === null
      ? []
      : [["bounds on prices", () => Promise.resolve(priceBounds.differences)] as const]),
    ...listReplacementParts(input),
    ...(deleverager === null
      ? []
      : [["policies of the deleverager", () => deleverager.differences(events)] as const]),
    ...(funds === null
      ? []
      : [["incentive gates and the treasury", () => funds.differences(events)] as const]),
    ...(governance === null ? [] : [["governor and its gate", governance.differences] as const]),
    ...(canceller === null ? [] : [[GATE_PART, canceller.differences] as const]),
  ];
  yield* checkAllCode(rpc, plan);
  for (const [what, compare] of parts) yield { what, differences: await answered(compare) };
}

export const GATE_PART = "gate on the DAO's governor";

/** What is not there, or refuses to answer, differs from what was reviewed. */
export const answered = async (compare: () => Promise<readonly string[]>): Promise<readonly string[]> => {
  try {
    return await compare();
  } catch (error) {
    if (isError(error, "BAD_DATA")) return ["a contract is missing"];
    if (isError(error, "CALL_EXCEPTION"))
      return [`it is not set: ${error.revert?.name ?? "the contract refuses"}`];
    throw error;
  }
};
