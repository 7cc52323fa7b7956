import type { Committee } from "../../../../types/ethers-contracts/index.ts";
import { checkAdaptiveRules, isAdaptive } from "../../../planning/schemas/adaptive-room.ts";
import { bondSpec } from "../../../planning/bonds.ts";
import { orNull } from "../../../planning/listings.ts";
import { reviewedRoles, roleDifferences } from "../../checks/roles.ts";
import { eventsOf, requireEvents } from "../../engine/events.ts";
import type { CheckInput } from "../../checks/roles.ts";
import { STAGE, answered, checkPolicy, isEnabled } from "../../checks/deployment.ts";
import type { ModelInput } from "../../../planning/core.ts";
import { differencesOf } from "../../../planning/differences.ts";
import { listBindings } from "../pool/configuration.ts";
import { eventHashOf } from "../pool/market-event.ts";
import { gatherEvidence } from "./model-evidence.ts";
import { describeSeating, describeTrial } from "./model-proposals.ts";
import { warnOfLostQuorum } from "./quorum.ts";
import { addressOf, callOf } from "../../../planning/plan.ts";
import type { Call, StepKind } from "../../../planning/plan.ts";
import type { Batch } from "../../../planning/timelock.ts";

/** What the timelock has to do so that a live deployment is as its file says. */
export interface Changes {
  /** In the order in which they can be executed. */
  readonly batches: readonly Batch[];
  /** Settings of the governor, which only a proposal of its own changes. */
  readonly voted: readonly Batch[];
  /** What cannot be asked for yet, a sentence each. */
  readonly later: readonly string[];
}

/** For the plan's table. What is sent is estimated by the chain. */
const CALL_GAS = 150_000;
const POLICY_GAS = 2_500_000;

const FUNDS_COME_LATER =
  "An incentive gate or an edge of the treasury stops once its market is changed. Run this again after the list of markets has changed, and pass what it then asks for.";

const batchOf = (title: string, calls: readonly Call[], gas = CALL_GAS, kind?: StepKind): Batch[] =>
  calls.length === 0 ? [] : [{ kind, title, calls, gas: gas * calls.length }];

const differs = async (compare: () => Promise<readonly string[]>): Promise<boolean> =>
  (await answered(compare)).length > 0;

/** Each batch keeps its calls until it is executed itself, whichever others were before it. */
export async function readChanges(input: CheckInput): Promise<Changes> {
  const { batches, later } = await committeeChanges(input);
  const { scheduled = [], voted = [] } = (await input.breakwater.governance?.changes()) ?? {};
  const scoring = batchOf("Have the governor's proposals scored", scheduled);
  const listing = await marketChanges(input);
  // An edge and a gate keep the event that their market has when they are set up, so they wait for a new list.
  const { funds } = input.breakwater;
  const ofFunds = listing.length > 0 ? [] : await funds?.changes((...query) => eventsOf(input, ...query));
  const rest = [listing, await policyChanges(input), ofFunds ?? [], scoring, await settingChanges(input)];
  return {
    batches: [...batches, ...rest.flat()],
    voted: batchOf("Change the governor's settings", voted),
    later: [...later, ...(funds === null || listing.length === 0 ? [] : [FUNDS_COME_LATER])],
  };
}

/** It is not sent from here, because that would void a proposal that is under way. */
const adviseRegistering = ({ to, data }: Call): string =>
  "The trial's proposal also registers the model, so it fails if somebody else registers it first. Unless it is submitted " +
  `already, you can rule that out: send this from any account, and run this again.\n  to ${to}\n  data ${data}`;

/** A new model goes into shadow first. The committee changes once all its models may count. */
async function committeeChanges({
  breakwater,
  models,
  members,
  parameters,
  plan,
}: CheckInput): Promise<Omit<Changes, "voted">> {
  const { registry, committee } = breakwater;
  const [shadowTime, block] = await Promise.all([registry.shadowTime(), plan.provider.getBlock("latest")]);
  const [shadows, activations, later]: [Call[], Call[], string[]] = [[], [], []];
  const tried: ModelInput[] = [];
  for (const model of models) {
    const { modelHash, schemaHash, cardUri } = model;
    const { stage, shadowSince } = await registry.modelAt(modelHash);
    // The calls are tried on the present state before anybody is asked for them, so the whole trial must be over.
    const from = shadowSince + shadowTime;
    const day = new Date(Number(from) * 1_000).toISOString().slice(0, 16);
    if (stage === STAGE.retired)
      later.push(`The model of ${cardUri} is retired for good: give its members another.`);
    else if (stage < STAGE.shadow) {
      const args = [modelHash, schemaHash, cardUri] as const;
      const isProposed =
        stage !== STAGE.unknown &&
        (await registry.propose.staticCall(...args).then(
          () => false,
          () => true,
        ));
      const registration = callOf(registry, "propose", [...args]);
      if (!isProposed) later.push(adviseRegistering(registration));
      tried.push(model);
      shadows.push(...(isProposed ? [] : [registration]), callOf(registry, "startShadow", [...args]));
      later.push(
        `The model of ${cardUri} has to be in shadow for ${shadowTime} seconds before the committee can change.`,
      );
    } else if (stage === STAGE.shadow && from > BigInt(block?.timestamp ?? 0))
      later.push(
        `The model of ${cardUri} is in shadow: run this again from ${day} UTC to change the committee.`,
      );
    else if (stage === STAGE.shadow) activations.push(callOf(registry, "activate", [modelHash]));
  }
  const trial = batchOf("Put new models into shadow", shadows);
  if (later.length > 0) {
    const description = describeTrial(await gatherEvidence(breakwater, tried));
    return { later, batches: trial.map((batch) => ({ ...batch, description })) };
  }

  const { faults, minModels, minOperators } = parameters.committee;
  const reviewed = { members, faults, minModels, minOperators };
  const live = await readSeating(committee);
  // A suspension was somebody's decision in an emergency: no file ends it in passing.
  const isSame = differencesOf(reviewed, live, "").length === 0;
  const seating = isSame
    ? []
    : [callOf(committee, "configure", [[...members], faults, minModels, minOperators])];

  const batches = batchOf("Change the committee", [...activations, ...seating], 4 * CALL_GAS);
  const changed = members.filter(({ signer, modelHash }) =>
    live.members.every((seat) => differencesOf({ signer, modelHash }, seat, "").length > 0),
  );
  const seated = models.filter((model) => changed.some(({ modelHash }) => modelHash === model.modelHash));
  const description = describeSeating(
    await gatherEvidence(breakwater, seated),
    live,
    reviewed,
    isSame ? [] : await committee.weights(),
  );
  const warnings = isSame ? [] : warnOfLostQuorum(await committee.configuration(), reviewed);

  return {
    later: warnings,
    batches: batches.map((batch) => ({ ...batch, description: [description, ...warnings].join("\n\n") })),
  };
}

async function readSeating(committee: Committee) {
  const [seats, faults, minModels, minOperators] = await committee.configuration();
  const weights = await committee.baseWeights();
  const members = seats.map(({ signer, operator, modelHash }, i) => ({
    signer,
    operator,
    modelHash,
    weightBps: weights[i],
  }));
  return { members, faults, minModels, minOperators };
}

/** The list of markets, their names for readers, and the end of the policies of those that leave. */
async function marketChanges(input: CheckInput): Promise<Batch[]> {
  const { oracle, parameterFeed, steward, guardian, markets, pools, forecasts } = input.breakwater;
  const all = [...markets, ...pools, ...forecasts];
  const listed = [...(await oracle.marketIds())];
  const events = await Promise.all(listed.map((id) => oracle.marketOf(id)));
  if (
    differencesOf(
      all.map(({ event }) => event),
      events,
      "",
    ).length === 0
  )
    return nameMarketsForReaders(input);
  const [bound, calls]: [ReadonlyMap<string, string>, Call[]] = [await bindingsOf(input), []];
  for (const id of listed) {
    const stays = all.find(({ marketId }) => marketId === id);
    for (const hook of stays ? [] : [steward, guardian])
      if (await isEnabled(hook, id)) calls.push(callOf(hook, "disable", [id]));
    if (parameterFeed && bound.has(id) && (stays === undefined || bound.get(id) !== eventHashOf(stays.event)))
      calls.push(callOf(parameterFeed, "unbind", [id]));
  }
  calls.push(callOf(oracle, "configureMarkets", [all.map(({ event }) => event)]));
  const unbound = markets.filter(({ marketId, event }) => bound.get(marketId) !== eventHashOf(event));
  calls.push(...listBindings(parameterFeed, unbound));
  return batchOf(LIST_MARKETS, calls, CALL_GAS, "listing");
}

/** Readers that are added to a live deployment know no market yet. */
async function nameMarketsForReaders({
  breakwater: { parameterFeed, markets },
}: CheckInput): Promise<Batch[]> {
  const types = parameterFeed && (await orNull(parameterFeed.getAllUpdateTypes()));

  return types?.length
    ? []
    : batchOf("Name the markets for the readers", listBindings(parameterFeed, markets));
}

/** The hash of the event with which each market is bound now. */
async function bindingsOf(input: CheckInput): Promise<ReadonlyMap<string, string>> {
  const { parameterFeed } = input.breakwater;
  const bound = new Map<string, string>();
  if (parameterFeed === undefined) return bound;

  for (const log of await requireEvents(
    "A change of the list of markets",
    input,
    addressOf(parameterFeed),
    "Bound(bytes32,string,address,bytes32)",
    "Unbound(bytes32)",
  )) {
    const [id, , , eventHash] = (parameterFeed.interface.parseLog(log)?.args.toArray() ?? []) as string[];
    if (eventHash === undefined) bound.delete(id ?? "");
    else bound.set(id ?? "", eventHash);
  }
  return bound;
}

export const LIST_MARKETS = "Change the list of markets";

/** One batch for each market, as in a first deployment. */
async function policyChanges(input: CheckInput): Promise<Batch[]> {
  const { breakwater } = input;
  const { steward, guardian, pools, forecasts, caps, deleverager } = breakwater;
  const markets = [...breakwater.markets, ...forecasts];
  const batches: Batch[] = [];
  for (const { marketId: id, symbol, steward: ratios, guardian: ladder } of [...markets, ...pools]) {
    const calls: Call[] = [];
    if (await differs(() => checkPolicy("steward", steward, id, ratios)))
      calls.push(
        ratios === null ? callOf(steward, "disable", [id]) : callOf(steward, "setPolicy", [id, ratios]),
      );
    if (await differs(() => checkPolicy("guardian", guardian, id, ladder)))
      calls.push(
        ladder === null ? callOf(guardian, "disable", [id]) : callOf(guardian, "setPolicy", [id, ladder]),
      );
    batches.push(
      ...batchOf(
        `Set the policies of ${symbol ?? "the pool"}${markets.some(({ marketId }) => marketId === id) ? "" : "'s losses"}`,
        calls,
        POLICY_GAS + (breakwater.protocol.rehearsalGas ?? 0),
        "policy",
      ),
    );
  }
  batches.push(...((await deleverager?.changes((...query) => eventsOf(input, ...query))) ?? []));
  if (caps === null) return batches;
  batches.push(...(await readCapChanges(caps)));
  const live = (await orNull(caps.contract.marketIds())) ?? [];
  const gone = [...live].filter((id) => !caps.assets.some(({ marketId }) => marketId === id));
  return [
    ...batches,
    ...batchOf(
      "End trailing caps that the file lacks",
      gone.map((id) => callOf(caps.contract, "disable", [id])),
    ),
  ];
}

/** The batch of a first deployment for each asset that differs, and one that ends adaptive rules which the file lacks. */
async function readCapChanges({
  contract,
  assets,
  batches,
}: NonNullable<CheckInput["breakwater"]["caps"]>): Promise<Batch[]> {
  const changes: Batch[] = [];

  for (const [i, { symbol, marketId, policy, adaptiveRules }] of assets.entries()) {
    const adapts = isAdaptive(adaptiveRules);
    const policyDiffers = await differs(() => checkPolicy("caps contract", contract, marketId, policy));
    const isDeployed = (await contract.getDeployedCode()) !== null;
    const rulesDiffer =
      isDeployed && (await differs(() => checkAdaptiveRules(contract, marketId, adaptiveRules)));

    if (policyDiffers || (rulesDiffer && adapts)) changes.push(...batches.slice(i, i + 1));
    if (rulesDiffer && !adapts) {
      const call = callOf(contract, "setAdaptiveRules", [marketId, adaptiveRules]);
      changes.push(...batchOf(`Let the caps of ${symbol} keep a fixed headroom`, [call], CALL_GAS, "policy"));
    }
  }

  return changes;
}

/** Roles and delays come last: they may take the right to propose from whoever proposes the others. */
async function settingChanges(input: CheckInput): Promise<Batch[]> {
  const { breakwater, parameters, plan } = input;
  const { registry, bonds, timelock } = breakwater;
  const { minimumBond } = bondSpec(breakwater.protocol, parameters)?.terms ?? {};
  const [{ shadowTime }, { minDelay }] = [parameters.models, parameters.timelock];
  const settings = [
    ...((await registry.shadowTime()) === BigInt(shadowTime)
      ? []
      : [callOf(registry, "setShadowTime", [shadowTime])]),
    ...(!bonds || minimumBond === undefined || (await bonds.minimumBond()) === minimumBond
      ? []
      : [callOf(bonds, "setMinimumBond", [minimumBond])]),
    ...((await timelock.getMinDelay()) === BigInt(minDelay)
      ? []
      : [callOf(timelock, "updateDelay", [minDelay])]),
  ];
  const roles: Call[] = [];
  for (const { id, address, artifact } of plan.contracts) {
    const reviewed = reviewedRoles(input)[id];
    if (reviewed === undefined || (await plan.provider.getCode(address)) === "0x") continue;
    const contract = plan.connect<Committee>(address, artifact.interface);
    for (const { role, holder, holds } of await roleDifferences(input, contract, reviewed))
      roles.push(callOf(contract, holds ? "revokeRole" : "grantRole", [role, holder]));
  }
  return [
    ...batchOf("Change delays and the minimum bond", settings),
    ...batchOf("Change who holds which role", roles),
  ];
}
