// `deploy` while a replacement is open. The file's other changes wait, because they may be meant for a successor.
import { print } from "../../../command-line/terminal.ts";
import { DeployError } from "../../../planning/errors.ts";
import type { Target } from "../../engine/target.ts";
import { inputOf, listSimulations } from "../change/target.ts";
import { planBatches } from "../change/steps.ts";
import type { OpenDeployment } from "../pool/open.ts";
import { addressOf, openSteps } from "../../../planning/plan.ts";
import type { Step } from "../../../planning/plan.ts";
import { proposedSteps } from "../../engine/proposal.ts";
import { recordReplacements } from "../../engine/record.ts";
import { toPoolTarget } from "../pool/target.ts";
import { listAppointments } from "./appointments.ts";
import { listCreations, listPreparations, listTakeover } from "./steps.ts";
import type { Replacing } from "./steps.ts";
import { describeReplacement } from "./words.ts";
import type { Batch } from "../../../planning/timelock.ts";

const EXEMPTION_GAS = 60_000;

const INCOMPLETE =
  "The replacement is not complete: run this again after each step. The file's other changes wait until then.";

/** What Breakwater's timelock has to do, and the calls of the pool's admin once their successors are appointed. */
async function listDecisions(deployment: OpenDeployment, replacing: Replacing) {
  const timelock = addressOf(deployment.breakwater.timelock);
  const source = { ...inputOf(deployment), admin: timelock };
  const batches: Batch[] = [];
  const ofAdmin: Step[] = [];

  for (const replacement of replacing.replacements) {
    const { name, title, description } = describeReplacement(replacing.plan, replacement);
    const appointments = await openSteps(await listAppointments(replacing.plan, replacement, source));
    const takeover = await listTakeover(deployment, replacing, replacement);

    const isInstaller = replacement.installer === timelock;
    const calls = isInstaller ? [...appointments, ...takeover] : appointments;
    if ([calls, takeover].some((steps) => proposedSteps(steps).length < steps.length))
      throw new DeployError(
        'These hooks have too many policies to take over in one transaction: name one hook in "replaces", and add the next once that is replaced.',
      );

    const gas = calls.reduce((sum, step) => sum + step.gas, 0);
    if (calls.length === 0) ofAdmin.push(...takeover.map((step) => ({ ...step, description })));
    else batches.push({ title: isInstaller ? title : `Appoint the new ${name}`, description, calls, gas });
  }

  return { batches, ofAdmin };
}

/** The normal quorum must be able to disable a successor from its first block on. */
async function listExemptions({ breakwater }: OpenDeployment, replacing: Replacing): Promise<Batch[]> {
  const unrelated = (await breakwater.governance?.changes())?.voted ?? [];
  const all = (await replacing.breakwater.governance?.changes())?.voted ?? [];
  const calls = all.filter(({ data }) => !unrelated.some((call) => call.data === data));

  return calls.length === 0
    ? []
    : [{ title: "Exempt the successors from the gate", calls, gas: EXEMPTION_GAS * calls.length }];
}

export async function readReplacementTarget(
  deployment: OpenDeployment,
  replacing: Replacing,
  signer: string | undefined,
): Promise<Target> {
  const creations = await openSteps(listCreations(replacing.plan, replacing.replacements));
  const preparations = await openSteps(await listPreparations(deployment, replacing));
  const { batches, ofAdmin } = await listDecisions(deployment, replacing);

  const changes = { batches, voted: await listExemptions(deployment, replacing) };
  const decided = await planBatches(inputOf(deployment), [signer, deployment.input.protocol.admin], changes);

  // Only the proposal with the takeover moves a canceller's exemptions.
  const planned = {
    ...deployment,
    plan: replacing.plan,
    ...(ofAdmin.length > 0 && { breakwater: replacing.breakwater }),
  };
  const setup = [...creations, ...preparations];
  const isSetUp = setup.length === 0;

  // Nothing else shares a proposal with the takeover, so that no limit on gas cuts it in two.
  const decisions = decided.steps.length > 0 ? decided.steps : ofAdmin;

  // An admin with a key sends its calls one by one, so none is sent unless all go through.
  const takeover = {
    title: "The takeover",
    executor: deployment.input.protocol.admin,
    calls: ofAdmin,
    remedy: 'Remove "replaces", and mend what check reports first.',
  };
  const simulations = [...listSimulations(planned, decided), ...(ofAdmin.length > 0 ? [takeover] : [])];
  const pool = toPoolTarget(planned, decided);

  return {
    ...pool,
    kind: "replacement",
    // The decisions can be simulated only once the successors exist.
    steps: isSetUp ? decisions : setup,
    laterSteps: isSetUp ? [] : decisions,
    simulations: isSetUp ? simulations : [],
    waiting: [...decided.waiting, INCOMPLETE],
    introduce() {
      for (const one of replacing.replacements)
        print(`${describeReplacement(replacing.plan, one).description}\n`);
    },
    // This record only adds the successors that are proposed.
    hasNewSuccessors: false,
    isRecordDue: isSetUp,
    record: () => recordReplacements(deployment.folder, replacing),
    listProposals: async (left) => (left.length === 0 ? [] : ((await pool.listProposals?.(left)) ?? [])),
  };
}
