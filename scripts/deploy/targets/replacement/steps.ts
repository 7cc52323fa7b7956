// The transactions of a replacement: anybody creates the successors, their admin appoints them, and the installer lets them take over.
import { ZeroAddress } from "ethers";
import { SUCCESSIONS } from "../../../../committee/lib/successions.ts";
import { DeployError } from "../../../planning/errors.ts";
import { hashOf } from "../../checks/roles.ts";
import { requireNoHold } from "../../../planning/holds.ts";
import { addressOf, callOf, openSteps, stepOf } from "../../../planning/plan.ts";
import type { Call, Plan, Step } from "../../../planning/plan.ts";
import { listReserves } from "../deleverager/price-records.ts";
import { HOOKS, LEDGERS, isLossFeed, readSuccessor } from "./standing.ts";
import type { Replacement } from "./standing.ts";
import { findAdapter } from "./successors.ts";
import type { PlannedDeployment } from "./successors.ts";

/** Replacements that are open, with the deployment as it will be after them. */
export interface Replacing extends PlannedDeployment {
  readonly replacements: readonly Replacement[];
}

const CALL_GAS = 60_000;
/** Of a takeover, besides its policies. */
const TAKEOVER_GAS = 400_000;
const PREPARE_GAS = 600_000;
/** Of a deleverager's takeover, for each reserve of the pool. */
const RESERVE_GAS = 130_000;
/** Of a takeover, for each policy that has been prepared. */
const POLICY_GAS: Readonly<Record<string, number>> = {
  PauseGuardian: 150_000,
  CollateralSteward: 400_000,
  TrailingCaps: 400_000,
};

export function findAddress({ contracts }: Plan, id: string): string {
  const contract = contracts.find((one) => one.id === id);
  if (contract === undefined) throw new RangeError(`The plan has no ${id}.`);

  return contract.address;
}

export function listCreations(plan: Plan, replacements: readonly Replacement[]): readonly Step[] {
  if (findAddress(plan, "Successions") !== SUCCESSIONS)
    throw new DeployError(
      `Nodes look for replacements at ${SUCCESSIONS}, but this build of Successions.sol has another address: compile it with the settings of the release.`,
    );

  const ids = ["Successions", ...replacements.flatMap(({ replaced }) => Object.keys(replaced))];
  return plan.steps.filter(({ creates = "" }) => ids.includes(creates));
}

/** Refuses to go on if a contract other than the planned one has taken over. */
async function hasTakenOver(
  plan: Plan,
  id: string,
  predecessor: string,
  authority = predecessor,
): Promise<boolean> {
  const successor = await readSuccessor(plan, predecessor, authority);
  if (successor === ZeroAddress) return false;
  if (successor === findAddress(plan, id)) return true;

  throw new DeployError(
    `${successor} has replaced the ${id} already: run this with the release and the deployment.json with which that was proposed.`,
  );
}

function planTakeover(
  plan: Plan,
  { installer, replaced }: Replacement,
  id: string,
  call: Call,
  gas: number,
): Step {
  const predecessor = replaced[id] ?? ZeroAddress;

  return {
    ...stepOf(`Let the new ${id} take over`, installer, call, gas, () => hasTakenOver(plan, id, predecessor)),
    reason: `it copies the policies and the state that ${predecessor} has at that moment, and disables that contract`,
  };
}

export async function planDeleveragerTakeover(plan: Plan, replacement: Replacement): Promise<Step> {
  const reserves = await listReserves(plan, replacement.replaced["Deleverager"] ?? ZeroAddress);
  const call = callOf(plan.at("SuccessorDeleverager", findAddress(plan, "Deleverager")), "takeOver", []);

  return planTakeover(plan, replacement, "Deleverager", call, TAKEOVER_GAS + RESERVE_GAS * reserves.length);
}

function listLedgerTakeover(
  { plan, breakwater }: Replacing,
  { installer, replaced }: Replacement,
): readonly Step[] {
  const { committee } = breakwater;
  const successions = plan.at("Successions", SUCCESSIONS);
  const former = replaced["SkillLedger"] ?? ZeroAddress;

  const calls = [
    callOf(committee, "grantRole", [hashOf("WEIGHER_ROLE"), findAddress(plan, "SkillLedger")]),
    callOf(committee, "revokeRole", [hashOf("WEIGHER_ROLE"), former]),
    ...LEDGERS.map((id) =>
      callOf(successions, "announce", [committee, replaced[id] ?? ZeroAddress, findAddress(plan, id)]),
    ),
  ];
  const isDone = (): Promise<boolean> => hasTakenOver(plan, "SkillLedger", former, addressOf(committee));

  return calls.map((call) => stepOf("Let the new ledgers take over", installer, call, CALL_GAS, isDone));
}

/** The markets for which a live hook has a policy. */
async function listPolicies({ breakwater }: PlannedDeployment, id: string): Promise<readonly string[]> {
  if (id === "TrailingCaps") return [...((await breakwater.caps?.contract.marketIds()) ?? [])];

  const hook = id === "PauseGuardian" ? breakwater.guardian : breakwater.steward;
  const marketIds = [...(await breakwater.oracle.marketIds())];
  const policies = await Promise.all(marketIds.map((marketId) => hook.policyOf(marketId)));

  return marketIds.filter((_, index) => policies[index]?.adapter !== ZeroAddress);
}

/** Stores each policy in a transaction of its own, so that the takeover of many markets fits into one. */
export async function listPreparations(
  standing: PlannedDeployment,
  { plan, breakwater, replacements }: Replacing,
): Promise<readonly Step[]> {
  const steps: Step[] = [];

  for (const id of ["PauseGuardian", "CollateralSteward"]) {
    if (!replacements.some(({ replaced }) => id in replaced)) continue;

    const successor = plan.at("SuccessorSteward", findAddress(plan, id));
    const adapter = findAdapter(breakwater, id);

    for (const marketId of await listPolicies(standing, id)) {
      const call = callOf(successor, "prepare", [marketId, adapter]);
      const isDone = async (): Promise<boolean> =>
        (await plan.provider.getCode(await successor.prepare.staticCall(marketId, adapter))) !== "0x";

      steps.push(
        stepOf(
          `Store the policy of ${marketId.slice(0, 10)} for the new ${id}`,
          null,
          call,
          PREPARE_GAS,
          isDone,
        ),
      );
    }
  }

  return steps;
}

function listAdapterTakeover(
  { plan, breakwater }: Replacing,
  { installer, replaced }: Replacement,
): readonly Step[] {
  const isDone = (): Promise<boolean> =>
    hasTakenOver(plan, "PauseGuardian", replaced["PauseGuardian"] ?? ZeroAddress);
  const calls =
    breakwater.protocol.listTakeoverCalls?.(plan, addressOf(breakwater.pauseAdapter), replaced) ?? [];

  return calls.map(({ title, call, gas }) => stepOf(title, installer, call, gas, isDone));
}

/** The old adapters lose their roles last, so that an admin who sends these one by one leaves the shortest gap. */
async function listHookTakeover(
  standing: PlannedDeployment,
  replacing: Replacing,
  replacement: Replacement,
): Promise<readonly Step[]> {
  const { plan, breakwater } = replacing;
  const hooks = HOOKS.filter((id) => id in replacement.replaced);
  const grants = plan.steps.filter(({ by, reason }) => by === replacement.installer && reason !== undefined);

  const takeovers = hooks.map(async (id) => {
    const successor = plan.at("SuccessorSteward", findAddress(plan, id));
    const call = callOf(successor, "takeOver", [
      findAdapter(standing.breakwater, id),
      findAdapter(breakwater, id),
    ]);
    const policies = await listPolicies(standing, id);

    return planTakeover(plan, replacement, id, call, TAKEOVER_GAS + (POLICY_GAS[id] ?? 0) * policies.length);
  });

  const formerAdapters = new Set(hooks.map((id) => findAdapter(standing.breakwater, id)));
  const revocations = [...formerAdapters].flatMap(
    (adapter) => breakwater.protocol.listRevocations?.(adapter) ?? [],
  );

  const steps = [
    ...grants,
    ...listAdapterTakeover(replacing, replacement),
    ...(await Promise.all(takeovers)),
    ...revocations,
  ];

  // The check comes first, because a takeover disables the old guardian, and that lets anybody end its holds.
  return hooks.includes("PauseGuardian")
    ? requireNoHold(plan, findAdapter(standing.breakwater, "PauseGuardian"), steps)
    : steps;
}

/** The installer's open calls, which belong into one transaction. */
export async function listTakeover(
  standing: PlannedDeployment,
  replacing: Replacing,
  replacement: Replacement,
): Promise<readonly Step[]> {
  if (Object.keys(replacement.replaced).some(isLossFeed)) return [];
  if ("Deleverager" in replacement.replaced)
    return openSteps([await planDeleveragerTakeover(replacing.plan, replacement)]);
  if ("SkillLedger" in replacement.replaced) return openSteps(listLedgerTakeover(replacing, replacement));

  return openSteps(await listHookTakeover(standing, replacing, replacement));
}
