// `deploy` while a replacement is open. The file's other changes wait, because they may be meant for a successor.
import type { SigningKey } from "ethers";
import { DeployError, createSender } from "../../engine/chain.ts";
import { checkCode } from "../../checks/code.ts";
import { askParties } from "../gate/proposal.ts";
import { canHandOver } from "../../checks/known-faults.ts";
import { inputOf, rehearseChanges } from "../change/target.ts";
import { planBatches } from "../change/steps.ts";
import type { LivePlan } from "../change/steps.ts";
import type { OpenDeployment } from "../pool/open.ts";
import { addressOf, carryOut, openSteps } from "../../engine/plan.ts";
import type { Step } from "../../engine/plan.ts";
import { proposedSteps, rehearse } from "../../engine/proposal.ts";
import { explainWith, recordReplacements } from "../../engine/record.ts";
import { listAppointments, listCreations, listPreparations, listTakeover } from "./steps.ts";
import type { Replacing } from "./steps.ts";
import { describeReplacement } from "./words.ts";
import { say, showPlan } from "../pool/target.ts";
import type { Batch } from "../../engine/timelock.ts";

const EXEMPTION_GAS = 60_000;

async function requireReadableState(
  { plan, chain }: OpenDeployment,
  { replacements }: Replacing,
): Promise<void> {
  for (const contract of plan.contracts) {
    if (!replacements.some(({ replaced }) => contract.id in replaced)) continue;

    const { release } = await checkCode(chain.rpc, contract, plan);
    if (release !== undefined && !canHandOver(release))
      throw new DeployError(
        `The ${contract.id} of release ${release} does not show the state that a successor needs: remove "replaces", and give the file another name for a new deployment.`,
      );
  }
}

/** What Breakwater's timelock has to do, and the calls of the pool's admin once their successors are appointed. */
async function listDecisions(deployment: OpenDeployment, replacing: Replacing) {
  const timelock = addressOf(deployment.breakwater.timelock);
  const batches: Batch[] = [];
  const ofAdmin: Step[] = [];

  for (const replacement of replacing.replacements) {
    const { name, title, description } = describeReplacement(replacing.plan, replacement);
    const appointments = await openSteps(listAppointments(replacing.plan, replacement, timelock));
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

/** An admin with a key sends its calls one by one, so none is sent unless all go through. */
async function rehearseTakeover(
  { chain, plan, input }: OpenDeployment,
  steps: readonly Step[],
): Promise<void> {
  const tried = await rehearse(steps, input.protocol.admin, chain, explainWith(plan));

  if (tried.includes("FAILS"))
    throw new DeployError(
      `The takeover would fail. ${tried} Remove "replaces", and mend what check reports first.`,
    );
}

async function planReplacements(
  deployment: OpenDeployment,
  replacing: Replacing,
  signer: string | undefined,
) {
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
  if (setup.length === 0) {
    await rehearseChanges(planned, decided);
    if (ofAdmin.length > 0) await rehearseTakeover(planned, ofAdmin);
  }

  // Nothing else shares a proposal with the takeover, so that no limit on gas cuts it in two.
  const decisions = decided.steps.length > 0 ? decided.steps : ofAdmin;
  return { planned, setup, live: { ...decided, steps: [...setup, ...decisions] } satisfies LivePlan };
}

/** Goes as far as the key and the timelock's delay allow. Resolves with the deployment once no replacement is open. */
export async function replace(
  first: OpenDeployment,
  reopen: () => Promise<OpenDeployment>,
  key?: SigningKey,
  signer?: string,
): Promise<OpenDeployment | null> {
  let sent = 0;
  const onSent = ({ title }: Step): void => {
    say(`done  ${String(++sent).padStart(3)} ${title}`);
  };

  for (let deployment = first; ; deployment = await reopen()) {
    const { replacing, folder, chain } = deployment;
    if (replacing === null) return deployment;

    if (deployment === first) await requireReadableState(deployment, replacing);
    const { planned, setup, live } = await planReplacements(deployment, replacing, signer);
    if (deployment === first) {
      for (const one of replacing.replacements)
        say(`${describeReplacement(replacing.plan, one).description}\n`);
      await showPlan(planned, live.steps);
    }

    const sender = key && createSender(key, chain, explainWith(replacing.plan));
    const shouldRecord = sender !== undefined || setup.length === 0;
    const isNewlyRecorded = shouldRecord && recordReplacements(folder, replacing);

    // The decisions can be rehearsed only once the successors exist.
    const before = sent;
    const left = sender ? await carryOut(setup.length > 0 ? setup : live.steps, sender, onSent) : live.steps;
    if (sent > before || isNewlyRecorded) continue;

    if (typeof left[0]?.by === "string") await askParties(planned, left, signer ?? "", live);
    if (sender === undefined && left.length > 0)
      say("Nothing was sent. Add --send and --key to carry out what that key may.");
    for (const sentence of live.waiting) say(sentence);
    say(
      "The replacement is not complete: run this again after each step. The file's other changes wait until then.",
    );
    return null;
  }
}
