// The proposal for a DAO that keeps its own governor. It has its own folder, so that no other party's calls replace it.
import { join } from "node:path";
import { AbiCoder, id as hashOfText, keccak256 } from "ethers";
import { governorAbi } from "../../committee/lib/abi.ts";
import { Abi } from "../../committee/lib/calls.ts";
import type { Cancelling } from "./core.ts";
import { answerOf } from "./listings.ts";
import type { LivePlan } from "./live.ts";
import { listSections } from "./model-proposals.ts";
import type { OpenDeployment } from "./open.ts";
import type { Plan, Step } from "./plan.ts";
import { proposedSteps, writeProposal } from "./proposal.ts";
import { askOthers, say } from "./stages.ts";
import { argumentsOf } from "./timelock.ts";

/** From version 5.3 on, a governor may number its proposals. */
const NUMBERING = new Abi([
  "function getProposalId(address[] targets, uint256[] values, bytes[] calldatas, bytes32 descriptionHash) view returns (uint256)",
]);

/** The values of `IGovernor.ProposalState` in which a proposal can still be executed, with what comes next. */
const UNDER_WAY: ReadonlyMap<bigint, string> = new Map([
  [0n, "waits for its vote"],
  [1n, "is open for votes"],
  [4n, "has passed: send governor.queue of calls.json"],
  [5n, "is queued: send governor.execute of calls.json after the timelock's delay"],
]);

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
  /** Contracts that the calls name besides those of the plan. */
  readonly contracts?: OpenDeployment["input"]["protocol"]["contracts"];
}

/** Writes one proposal with these calls of the DAO's timelock, and says how to submit it. */
export async function askDao(
  { plan, chain, folder, contracts }: DaoDeployment,
  canceller: Cancelling,
  open: readonly Step[],
): Promise<void> {
  const { governor, timelock: executor } = canceller;
  const steps = proposedSteps(open);
  const { description, progress } = await findDescription(plan, canceller, steps);

  const place = join(folder, "dao-proposal");
  const others = { ...contracts, DaoTimelock: plan.at("TimelockController", executor) };
  const about = { steps, executor, chain, plan, others, now: Date.now(), governor, description };
  const tried = await writeProposal(place, about);

  say(`\nThese calls take a vote of the DAO, whose timelock is ${executor}:`);
  for (const { title, reason } of steps) say(`  ${title}${reason === undefined ? "" : `: ${reason}`}`);
  say(`${tried} ${place}/ has the proposal: proposal.md for the voters, and its calldata in calls.json.`);
  say(
    progress === undefined
      ? `Send governor.propose of calls.json to the governor ${governor}. After the vote send governor.queue, and after the timelock's delay governor.execute.`
      : `The governor ${governor} has this proposal already. It ${progress}.`,
  );
  say(
    steps.length < open.length
      ? `Run this again once the proposal is executed: ${open.length - steps.length} more transactions follow it.`
      : "Run this again once the proposal is executed.",
  );
}

/** A governor takes the same calls with the same description only once, so a later proposal carries a number. */
async function findDescription(
  plan: Plan,
  canceller: Cancelling,
  steps: readonly Step[],
): Promise<{ readonly description: string; readonly progress: string | undefined }> {
  for (let attempt = 1; ; attempt++) {
    const description = describeProposal(canceller, steps, attempt);
    const state = await readState(plan, canceller.governor, steps, description);
    if (state === null) return { description, progress: undefined };
    if (UNDER_WAY.has(state)) return { description, progress: UNDER_WAY.get(state) };
  }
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

/** Null for a proposal that the governor does not have. */
async function readState(
  plan: Plan,
  governor: string,
  steps: readonly Step[],
  description: string,
): Promise<bigint | null> {
  const [targets, values, calldatas] = argumentsOf(steps);
  const proposal = [targets, values, calldatas, hashOfText(description)] as const;

  const types = ["address[]", "uint256[]", "bytes[]", "bytes32"];
  const hash = BigInt(keccak256(AbiCoder.defaultAbiCoder().encode(types, proposal)));
  const id = (await answerOf(plan, NUMBERING.at(governor).getProposalId(...proposal))) ?? hash;

  return answerOf(plan, governorAbi.at(governor).state(id));
}
