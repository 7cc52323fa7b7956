// The proposal for a DAO that keeps its own governor. It has its own folder, so that no other party's calls replace it.
import { join } from "node:path";
import { Interface } from "ethers";
import { SEATS } from "../../../../committee/proposals/chain/governors/table.ts";
import type { Cancelling } from "../pool/core.ts";
import { findSubmission, limitSteps } from "../../engine/governor-calldata.ts";
import type { LivePlan } from "../change/steps.ts";
import { listSections } from "../change/model-proposals.ts";
import type { OpenDeployment } from "../pool/open.ts";
import { addPast } from "./past/section.ts";
import type { Step } from "../../engine/plan.ts";
import { proposedSteps, writeProposal } from "../../engine/proposal.ts";
import { askOthers, say } from "../pool/target.ts";

/** Writes each party's calls. All that the DAO's timelock can do now stands in one proposal for the DAO's governor. */
export async function askParties(
  deployment: OpenDeployment,
  left: readonly Step[],
  account: string,
  live?: LivePlan,
): Promise<void> {
  const { canceller, protocol } = deployment.breakwater;
  const next = left[0]?.by;
  const isDaoNext =
    canceller !== null && next === canceller.timelock && (next === protocol.admin || next === live?.proposer);
  if (!isDaoNext) await askOthers(deployment, left, account, live);
  if (canceller === null) return;

  const voted = await canceller.findOpenCalls();
  const open = isDaoNext ? [...voted, ...left] : voted;
  if (open.length > 0) await askDao({ ...deployment, contracts: protocol.contracts }, canceller, open);
}

interface DaoDeployment extends Pick<OpenDeployment, "plan" | "chain" | "folder"> {
  readonly fromBlock?: number | undefined;
  /** Contracts that the calls name besides those of the plan. */
  readonly contracts?: OpenDeployment["input"]["protocol"]["contracts"];
}

/** Writes one proposal with these calls of the DAO's timelock, and says how to submit it. */
export async function askDao(
  { plan, chain, folder, fromBlock, contracts }: DaoDeployment,
  canceller: Cancelling,
  open: readonly Step[],
): Promise<void> {
  const { governor, timelock: executor } = canceller;
  const steps = await limitSteps(plan, governor, proposedSteps(open));
  const explained = await addPast(canceller, steps, folder);
  const describe = (attempt: number): string => describeProposal(explained, steps, attempt);
  const { description, progress, forms } = await findSubmission(
    { plan, chain, fromBlock },
    governor,
    steps,
    describe,
  );

  const place = join(folder, "dao-proposal");
  const others = {
    ...contracts,
    DaoTimelock: plan.at("TimelockController", executor),
    DaoGovernor: plan.connect(governor, new Interface(SEATS.flatMap(({ abi }) => abi.fragments))),
  };
  const about = { steps, executor, chain, plan, others, now: Date.now(), governor, description, forms };
  const tried = await writeProposal(place, about);

  say(`\nThese calls take a vote of the DAO, whose timelock is ${executor}:`);
  for (const { title, reason } of steps) say(`  ${title}${reason === undefined ? "" : `: ${reason}`}`);
  say(`${tried} ${place}/ has the proposal: proposal.md for the voters, and its calldata in calls.json.`);
  say(
    progress === undefined
      ? `Send governor.propose of calls.json to the governor ${governor}. ${forms?.queue === null ? "Then run this again, which writes the proposal's id into the other two calls. " : ""}After the vote send governor.queue, and after the timelock's delay governor.execute.`
      : `The governor ${governor} has this proposal already. It ${progress}.`,
  );
  say(
    steps.length < open.length
      ? `Run this again once the proposal is executed: ${open.length - steps.length} more transactions follow it.`
      : "Run this again once the proposal is executed.",
  );
}

function describeProposal(
  { activation, explanation }: Cancelling,
  steps: readonly Step[],
  attempt: number,
): string {
  const isActivation = ({ to, data }: Step): boolean =>
    activation.some((one) => one.to === to && one.data === data);
  const number = attempt === 1 ? "" : ` (${attempt})`;
  const titles = steps
    .filter((step) => !isActivation(step))
    .map(({ title, reason }) => `- ${title}${reason === undefined ? "" : `: ${reason}`}.`)
    .join("\n");
  const rest = [titles, ...listSections(steps)].join("\n\n");

  if (!steps.some(isActivation)) return `Update the DAO's use of Breakwater${number}\n\n${rest}`;

  const text = `Require a higher quorum for risky proposals${number}\n\n${explanation}`;
  return rest === "" ? text : `${text}\n\n## What else this proposal does\n\n${rest}`;
}
