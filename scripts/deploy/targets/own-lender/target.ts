import type { Signer } from "ethers";
import { messageOf } from "../../../../committee/lib/errors.ts";
import { say } from "../../../command-line/terminal.ts";
import { openChain } from "../../../planning/chain.ts";
import { DeployError } from "../../../planning/errors.ts";
import type { FinalitySource } from "../../engine/finality.ts";
import { CREATE2_FACTORY } from "../../../planning/create2-factory.ts";
import { orNull } from "../../../planning/listings.ts";
import { advance, describeIneffective } from "../../engine/run.ts";
import { describeCallOfOther } from "../../engine/show.ts";
import type { Work } from "../../engine/target.ts";
import { checkOwnPlan } from "./checks.ts";
import type { OwnPlan } from "./checks.ts";
import { findRecordPlace, recordOwn } from "./record.ts";
import type { RecordPlace } from "./record.ts";
import { addressOf, callOf, openSteps, senderOf, stepOf } from "../../../planning/plan.ts";
import type { Plan, Sender, Step } from "../../../planning/plan.ts";
import { explainWith, revertDataOf } from "../../engine/reverts.ts";
import { createBudget, openEvents, requireEvents } from "../../engine/events.ts";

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
  const isComplete = open.length === 0 && place.fromBlock !== undefined;

  await refuseChanges(own, open, place);
  if (open.length > 0) (await checkOwnPlan(own)).forEach(say);

  let isRecorded = isComplete;
  const work: Work<never> = {
    chain: toFinalitySource(own),
    plan: own.plan,
    folder: place.folder,
    steps: isComplete ? own.plan.steps : await orderSteps(own, place),
    async record() {
      const notice = isRecorded ? null : await recordOwn(own, place);
      if (notice !== null) say(notice);
      isRecorded = true;
    },
  };

  const sender = await createDecodingSender(signer, own.plan);
  const onFork: Sender | undefined = actAs && {
    address: sender.address,
    actsForAll: true,
    send: ({ by, ...step }) => (by && by !== sender.address ? actAs(by) : sender).send(step),
  };
  const { left, ineffective } = await advance(
    work,
    { payer: signer, createSender: () => onFork ?? sender },
    { tell: say },
  );

  // A script's grant need not be able to tell that it is done.
  ineffective.map(describeIneffective).forEach(say);
  if (left.length === 0) return place;

  const calls = left.filter(({ by }) => by !== null && by !== own.deployer).map(describeCallOfOther);
  throw new DeployError(`${calls.join("\n")}\nOnce that is sent, run this again: it goes on from there.`);
}

const toFinalitySource = ({ connection, plan }: OwnPlan): FinalitySource => ({
  rpc: {
    send: (method, params) => connection.provider.request({ method, params }),
    head: async () => ({ number: BigInt(await plan.provider.getBlockNumber()) }),
  },
});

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

/** Hardhat's provider asks for all blocks at once. Where the endpoint refuses that, they are searched as `deploy` does. */
async function listScheduled(
  { connection: { networkConfig }, breakwater: { timelock } }: OwnPlan,
  fromBlock: number,
) {
  try {
    return await timelock.queryFilter(timelock.filters.CallScheduled(), fromBlock);
  } catch (error) {
    if (networkConfig.type !== "http") throw error;

    const url = await networkConfig.url.getUrl();
    const chain = await openChain(url);
    const address = addressOf(timelock);
    const source = { ...chain, fromBlock, events: openEvents(chain, url, address, createBudget(Infinity)) };
    return requireEvents("Going on", source, address, timelock.interface.getEvent("CallScheduled").format());
  }
}

/**
 * Where the deployer grants the roles itself, the timelock closes last. So a policy that fails can be mended and set at once.
 * What an earlier run has scheduled and this plan lacks is cancelled, since anybody could execute it.
 */
async function orderSteps(own: OwnPlan, { fromBlock }: RecordPlace): Promise<readonly Step[]> {
  const { plan, deployer, breakwater } = own;
  const { timelock } = breakwater;
  const scheduled = fromBlock === undefined ? [] : await listScheduled(own, fromBlock);
  const outdated = new Set(
    scheduled.flatMap((log) => {
      const { args } = timelock.interface.parseLog(log) ?? {};
      return args?.["delay"] === 0n ? String(args["id"]) : [];
    }),
  );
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
  const closing = plan.steps.filter(({ kind }) => kind === "closing");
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
