import type { Signer } from "ethers";
import { messageOf } from "../../../../committee/lib/errors.ts";
import { DeployError } from "../../engine/chain.ts";
import { CREATE2_FACTORY, ensureCreate2Factory } from "../../engine/create2-factory.ts";
import { orNull } from "../../checks/listings.ts";
import { checkOwnPlan } from "./checks.ts";
import type { OwnPlan } from "./checks.ts";
import { findRecordPlace, recordOwn } from "./record.ts";
import type { RecordPlace } from "./record.ts";
import { callOf, carryOut, openSteps, senderOf, stepOf } from "../../engine/plan.ts";
import type { Plan, Sender, Step } from "../../engine/plan.ts";
import { explainWith, revertDataOf } from "../../engine/record.ts";
import { CLOSING } from "../../engine/timelock.ts";

const CANCEL_GAS = 30_000;
/** Hex digits of the salt that a call of the factory begins with. */
const SALT_DIGITS = 64;

/**
 * Checks the plan, records it, and sends what is not done yet. Whoever was interrupted calls this again.
 * @param actAs On a fork: sends the steps that take others' rights.
 */
export async function carryOutOwn(
  own: OwnPlan,
  signer: Signer,
  actAs?: (account: string) => Sender,
): Promise<RecordPlace> {
  const place = await findRecordPlace(own);
  const open = await openSteps(own.plan.steps);
  if (open.length === 0 && place.fromBlock !== undefined) return place;

  await refuseChanges(own, open, place);
  const notices = [...(open.length === 0 ? [] : await checkOwnPlan(own)), await recordOwn(own, place)];
  for (const notice of notices) if (notice !== null) process.stderr.write(`${notice}\n`);

  await ensureCreate2Factory(signer);
  const steps = await orderSteps(own, place);
  let left = await carryOut(steps, await createDecodingSender(signer, own.plan));
  while (actAs !== undefined && typeof left[0]?.by === "string")
    left = await carryOut(left, actAs(left[0].by));
  if (left.length > 0) throw new DeployError(askOthers(left, own.deployer));

  return place;
}

/** Once the timelock has its delay, other parameters are a change of a live deployment. */
async function refuseChanges(
  { breakwater }: OwnPlan,
  open: readonly Step[],
  { parametersFile }: RecordPlace,
) {
  const delay = (await orNull(breakwater.timelock.getMinDelay())) ?? 0n;
  const changed = open.find(({ operation, by }) => operation !== undefined && by !== null);
  if (delay === 0n || changed === undefined) return;

  throw new DeployError(
    `This deployment stands with other parameters, and its timelock is closed, so "${changed.title}" was not sent. To change ` +
      `it, edit ${parametersFile} and run npx breakwater deploy --parameters with it. To begin anew, give another deploymentId.`,
  );
}

/**
 * Where the deployer grants the roles itself, the timelock closes last. So a policy that fails can be mended and set at once.
 * What an earlier run has scheduled and this plan lacks is cancelled, since anybody could execute it.
 */
async function orderSteps(own: OwnPlan, { fromBlock }: RecordPlace): Promise<readonly Step[]> {
  const { plan, deployer, breakwater } = own;
  const { timelock } = breakwater;
  const scheduled =
    fromBlock === undefined ? [] : await timelock.queryFilter(timelock.filters.CallScheduled(), fromBlock);
  const outdated = new Set(scheduled.filter(({ args }) => args.delay === 0n).map(({ args }) => args.id));
  for (const { operation = "" } of plan.steps) outdated.delete(operation);

  const cancels = [...outdated].map((id) =>
    stepOf(
      "Cancel what an earlier run has scheduled",
      deployer,
      callOf(timelock, "cancel", [id]),
      CANCEL_GAS,
      async () => !(await timelock.isOperationPending(id)),
    ),
  );
  const closing = plan.steps.filter(({ title }) => title.endsWith(CLOSING));
  const needsOthers = plan.steps.some(({ by }) => by !== null && by !== deployer);

  return [
    ...cancels,
    ...(needsOthers ? plan.steps : [...plan.steps.filter((step) => !closing.includes(step)), ...closing]),
  ];
}

/** Says which step has failed, and what the contract has said. */
async function createDecodingSender(signer: Signer, plan: Plan): Promise<Sender> {
  const sender = await senderOf(signer);

  /** The factory hides why a constructor reverts, so the creation is tried without it. */
  const findReason = async (error: unknown, to: string, data: string): Promise<string> => {
    const inner: unknown =
      to === CREATE2_FACTORY
        ? await signer.call({ data: `0x${data.slice(2 + SALT_DIGITS)}` }).catch((cause: unknown) => cause)
        : null;
    const reverted = revertDataOf(inner) ?? revertDataOf(error);

    return reverted === undefined ? messageOf(error) : explainWith(plan)(reverted);
  };

  return {
    address: sender.address,
    send: (step) =>
      sender.send(step).catch(async (error: unknown) => {
        const reason = await findReason(error, step.to, step.data);
        throw new DeployError(
          `"${step.title}" failed: ${reason}. Mend that and run this again: it goes on from there.`,
          error,
        );
      }),
  };
}

function askOthers(left: readonly Step[], deployer: string): string {
  const theirs = left.filter(({ by }) => by !== null && by !== deployer);
  const lines = theirs.map(
    ({ title, by, to, data }) => `"${title}" takes a right of ${String(by)}.\n  to ${to}\n  data ${data}`,
  );

  return `${lines.join("\n")}\nOnce that is sent, run this again: it goes on from there.`;
}
