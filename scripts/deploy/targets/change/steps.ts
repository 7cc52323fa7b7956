import { concat, id as hashOfText, toBeHex } from "ethers";
import { Abi } from "../../../../committee/lib/calls.ts";
import { readChanges } from "./batches.ts";
import type { Changes } from "./batches.ts";
import { eventsOf } from "../../engine/events.ts";
import type { CheckInput } from "../../checks/roles.ts";
import { addressFrom } from "../../../planning/listings.ts";
import { EVENT_COPY } from "../pool/score-feeds.ts";
import { addressOf, callOf, openSteps, stepOf } from "../../../planning/plan.ts";
import type { Call, Step } from "../../../planning/plan.ts";
import { argumentsOf, operationOf } from "../../../planning/timelock.ts";
import type { Batch } from "../../../planning/timelock.ts";

/** Steps that update a live deployment to what its file says. */
export interface LivePlan {
  /** What can be sent now, in order. */
  readonly steps: readonly Step[];
  /** What the timelock is asked to do by those steps, or was asked already. */
  readonly batches: readonly Batch[];
  /** What waits, a sentence each. */
  readonly waiting: readonly string[];
  /** Who schedules. */
  readonly proposer: string;
  /** The governor that takes the steps which are the timelock's own; undefined where there is none. */
  readonly governor: string | undefined;
  /** Whether changes are asked for now, and the contracts, roles and bonds that they need are there. */
  readonly canBeTried: boolean;
}

/** The salts of the operations that are scheduled here begin with this. */
const SALT_PREFIX = hashOfText("Breakwater").slice(0, 2 + 32);
const SCHEDULE_GAS = 60_000;
const never = (): Promise<boolean> => Promise.resolve(false);

/** The timelock executes an operation once, and the same calls may be needed again. */
async function operationFor({ breakwater: { timelock } }: CheckInput, { calls }: Batch) {
  for (let attempt = 0; ; attempt++) {
    const salt = concat([SALT_PREFIX, toBeHex(attempt, 16)]);
    const operation = operationOf(calls, salt);
    if (!(await timelock.isOperationDone(operation)))
      return { salt, operation, readyAt: await timelock.getTimestamp(operation) };
  }
}

/** Operations that wait, of a first deployment (no delay) or from here (our salt). What others scheduled is theirs. */
async function ownPending(input: CheckInput): Promise<readonly string[]> {
  const { timelock } = input.breakwater;
  const events = [
    "CallScheduled(bytes32,uint256,address,uint256,bytes,bytes32,uint256)",
    "CallSalt(bytes32,bytes32)",
  ];
  const own = (await eventsOf(input, addressOf(timelock), ...events)).filter((log) => {
    const { args } = timelock.interface.parseLog(log) ?? {};
    return args?.["delay"] === 0n || String(args?.["salt"]).startsWith(SALT_PREFIX);
  });
  const operations = [...new Set(own.map(({ topics }) => topics[1] ?? ""))];
  const pending = await Promise.all(operations.map((one) => timelock.isOperationPending(one)));
  return operations.filter((_, i) => pending[i]);
}

/** Whoever is asked first among those that may propose today. */
async function proposerOf(input: CheckInput, preferred: readonly (string | undefined)[]): Promise<string> {
  const { timelock } = input.breakwater;
  const granted = await eventsOf(input, addressOf(timelock), "RoleGranted(bytes32,address,address)");
  const holders = granted.map((log) => String(timelock.interface.parseLog(log)?.args["account"]));
  for (const one of [...preferred, ...input.proposers, ...holders])
    if (one !== undefined && (await timelock.hasRole(hashOfText("PROPOSER_ROLE"), one))) return one;
  return addressOf(timelock);
}

const GOVERNOR = new Abi([
  "function timelock() view returns (address)",
  "function relay(address target, uint256 value, bytes data)",
]);

/** A governor schedules nothing by itself: its proposals hold the calls that the timelock then makes. */
const isGovernor = async ({ plan, breakwater }: CheckInput, account: string): Promise<boolean> =>
  (await addressFrom(plan, GOVERNOR.at(account).timelock())) === addressOf(breakwater.timelock);

type Timed = Batch & Awaited<ReturnType<typeof operationFor>>;

/** What the proposer has to schedule, what anybody may execute, and what waits. */
async function timelockSteps(
  { breakwater: { timelock }, plan }: CheckInput,
  timed: readonly Timed[],
  proposer: string,
) {
  const delay = await timelock.getMinDelay();
  const now = BigInt((await plan.provider.getBlock("latest"))?.timestamp ?? 0);
  const notYet = timed.findIndex(({ readyAt }) => readyAt === 0n || readyAt > now);
  const moment = (time: bigint): string => new Date(Number(time) * 1_000).toISOString().slice(0, 16);
  return {
    schedules: timed
      .filter(({ readyAt }) => readyAt === 0n)
      .map(({ title, description, calls, salt }) => {
        const call = callOf(timelock, "scheduleBatch", [...argumentsOf(calls, salt), delay]);
        return { ...stepOf(`Schedule: ${title}`, proposer, call, SCHEDULE_GAS, never), description };
      }),
    executes: timed
      .slice(0, notYet === -1 ? undefined : notYet)
      .map(({ title, calls, salt, gas }) =>
        stepOf(title, null, callOf(timelock, "executeBatch", argumentsOf(calls, salt)), gas, never),
      ),
    waits: timed
      .filter(({ readyAt }) => readyAt > now)
      .map(
        ({ title, readyAt }) =>
          `"${title}" waits in the timelock until ${moment(readyAt)} UTC: run this again then.`,
      ),
  };
}

/** A batch's calls as those of a governor's proposal. The first stands for the gas of all, so that no proposal ends within them. */
const voteSteps = (timelock: string, { title, description, calls, gas }: Batch): Step[] =>
  calls.map((call, i) => ({
    title,
    description,
    by: timelock,
    ...call,
    gas: i === 0 ? gas : 0,
    isDone: never,
  }));

function cancelStep(
  { breakwater: { timelock } }: CheckInput,
  operation: string,
  proposer: string,
  byVote: boolean,
): Step {
  const cancel = callOf(timelock, "cancel", [operation]);
  const relayed: Call = {
    to: proposer,
    data: GOVERNOR.at(proposer).relay(cancel.to, 0, cancel.data).data,
  };
  const title = "Cancel an operation that the file no longer has";
  return stepOf(title, byVote ? cancel.to : proposer, byVote ? relayed : cancel, SCHEDULE_GAS, never);
}

type Batches = Pick<Changes, "batches" | "voted">;

/** Separates the timelock's operations from the calls of a governor's proposal. */
async function sortBatches(input: CheckInput, { batches, voted }: Batches, byVote: boolean) {
  const all = await Promise.all(
    batches.map(async (batch) => ({ ...batch, ...(await operationFor(input, batch)) })),
  );
  const timed = all.filter(({ readyAt }) => !byVote || readyAt !== 0n);
  const votes = [...all.filter((one) => !timed.includes(one)), ...voted].flatMap((one) =>
    voteSteps(addressOf(input.breakwater.timelock), one),
  );

  return { timed, votes };
}

/**
 * Takes these batches through the timelock. All else that `deploy` has scheduled is cancelled first, because it could bring
 * a replacement that the file no longer names, or enable a predecessor again.
 */
export async function planBatches(
  input: CheckInput,
  preferred: readonly (string | undefined)[],
  changes: Batches,
): Promise<LivePlan> {
  const proposer = await proposerOf(input, preferred);
  const byVote = await isGovernor(input, proposer);
  const { timed, votes } = await sortBatches(input, changes, byVote);
  const { schedules, executes, waits } = await timelockSteps(input, timed, proposer);
  const cancels = (await ownPending(input))
    .filter((pending) => timed.every(({ operation }) => operation !== pending))
    .map((pending) => cancelStep(input, pending, proposer, byVote));

  return {
    steps: [...cancels, ...schedules, ...executes, ...votes],
    batches: changes.batches,
    waiting: waits,
    proposer,
    governor: byVote ? proposer : input.breakwater.governance?.governor,
    canBeTried: changes.batches.length > 0 && schedules.length + votes.length > 0,
  };
}

/**
 * Policies that the first deployment scheduled are executed if the file still has them. All that `deploy` scheduled and the file
 * no longer has is cancelled first, since anybody could execute it.
 */
export async function planLive(
  input: CheckInput,
  preferred: readonly (string | undefined)[],
): Promise<LivePlan> {
  const { plan, breakwater } = input;
  const timelock = addressOf(breakwater.timelock);
  const [proposer, pending, changes, open] = await Promise.all([
    proposerOf(input, preferred),
    ownPending(input),
    readChanges(input),
    openSteps(plan.steps),
  ]);
  const byVote = await isGovernor(input, proposer);
  const listsMarkets = changes.batches.some(({ kind }) => kind === "listing");
  const first = open.filter(
    ({ by, operation = "" }) => by === null && pending.includes(operation) && !listsMarkets,
  );
  const isCovered = ({ calls }: Batch) =>
    calls.every(({ data }) => first.some((step) => step.data.includes(data.slice(2))));
  const batches = changes.batches.filter((batch) => !isCovered(batch));
  const { timed, votes } = await sortBatches(input, { ...changes, batches }, byVote);
  const wanted = [...first, ...timed].map(({ operation }) => operation);
  const cancels = pending
    .filter((one) => !wanted.includes(one))
    .map((one) => cancelStep(input, one, proposer, byVote));
  const { schedules, executes, waits } = await timelockSteps(input, timed, proposer);
  const needed = open.filter((step) =>
    step.operation === undefined
      ? !(listsMarkets && (step.needsListing ?? EVENT_COPY.test(step.creates ?? "")))
      : first.includes(step),
  );
  const last = needed.filter((step) => breakwater.lastSteps.includes(step));
  // An adapter keeps its role until the policies that name its successor are due.
  const kept = needed
    .filter((step) => !last.includes(step))
    .filter(({ replaces }) => replaces !== true || executes.length === timed.length);
  // An outdated policy has to go before the adapters get the roles that it waits for.
  const granting = kept.findIndex(({ kind, operation }) => kind === "role" || operation !== undefined);
  const asked = kept.toSpliced(granting === -1 ? kept.length : granting, 0, ...cancels, ...schedules);
  return {
    steps: [...asked, ...executes, ...votes, ...last],
    batches,
    waiting: [...waits, ...changes.later],
    proposer,
    governor: byVote ? proposer : breakwater.governance?.governor,
    canBeTried:
      needed.every((step) => step.to === timelock || last.includes(step)) &&
      schedules.length + votes.length > 0,
  };
}
