import { concat, id as hashOfText, toBeHex } from "ethers";
import { LIST_MARKETS, readChanges } from "./changes.ts";
import { eventsOf } from "./check-roles.ts";
import type { CheckInput } from "./check-roles.ts";
import { addressOf, callOf, openSteps, stepOf } from "./plan.ts";
import type { Step } from "./plan.ts";
import { argumentsOf, operationOf } from "./timelock.ts";
import type { Batch } from "./timelock.ts";

/** The way from a deployment whose timelock is closed to what its file says. */
export interface LivePlan {
  /** What can be sent now, in order. */
  readonly steps: readonly Step[];
  /** What the timelock is asked to do by those steps, or was asked already. */
  readonly batches: readonly Batch[];
  /** What waits, a sentence each. */
  readonly waiting: readonly string[];
  /** Who schedules. */
  readonly proposer: string;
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

/**
 * Policies that the first deployment scheduled are executed if the file still has them. All that `deploy` scheduled and the file
 * no longer has is cancelled first, since anybody could execute it.
 */
export async function planLive(
  input: CheckInput,
  preferred: readonly (string | undefined)[],
): Promise<LivePlan> {
  const { plan, breakwater } = input;
  const { timelock } = breakwater;
  const [proposer, pending, changes, open] = await Promise.all([
    proposerOf(input, preferred),
    ownPending(input),
    readChanges(input),
    openSteps(plan.steps),
  ]);
  const listsMarkets = changes.batches.some(({ title }) => title === LIST_MARKETS);
  const first = open.filter(
    ({ by, operation = "" }) => by === null && pending.includes(operation) && !listsMarkets,
  );
  const isCovered = ({ calls }: Batch) =>
    calls.every(({ data }) => first.some((step) => step.data.includes(data.slice(2))));
  const batches = changes.batches.filter((batch) => !isCovered(batch));
  const timed = await Promise.all(
    batches.map(async (batch) => ({ ...batch, ...(await operationFor(input, batch)) })),
  );
  const wanted = [...first, ...timed].map(({ operation }) => operation);
  const cancels = pending
    .filter((operation) => !wanted.includes(operation))
    .map((operation) =>
      stepOf(
        "Cancel an operation that the file no longer has",
        proposer,
        callOf(timelock, "cancel", [operation]),
        SCHEDULE_GAS,
        never,
      ),
    );
  const [delay, now] = [
    await timelock.getMinDelay(),
    BigInt((await plan.provider.getBlock("latest"))?.timestamp ?? 0),
  ];
  const schedules = timed
    .filter(({ readyAt }) => readyAt === 0n)
    .map(({ title, calls, salt }) =>
      stepOf(
        `Schedule: ${title}`,
        proposer,
        callOf(timelock, "scheduleBatch", [...argumentsOf(calls, salt), delay]),
        SCHEDULE_GAS,
        never,
      ),
    );
  const notYet = timed.findIndex(({ readyAt }) => readyAt === 0n || readyAt > now);
  const executes = timed
    .slice(0, notYet === -1 ? undefined : notYet)
    .map(({ title, calls, salt, gas }) =>
      stepOf(title, null, callOf(timelock, "executeBatch", argumentsOf(calls, salt)), gas, never),
    );
  // A score feed copies its market's event when it is created.
  const kept = open.filter((step) =>
    step.operation === undefined ? !(listsMarkets && step.title.endsWith("ScoreFeed")) : first.includes(step),
  );
  // An outdated policy has to go before the adapters get the roles that it waits for.
  const granting = kept.findIndex(({ reason, operation }) => (reason ?? operation) !== undefined);
  const asked = kept.toSpliced(granting === -1 ? kept.length : granting, 0, ...cancels, ...schedules);
  const waits = timed
    .filter(({ readyAt }) => readyAt > now)
    .map(
      ({ title, readyAt }) =>
        `"${title}" waits in the timelock until ${new Date(Number(readyAt) * 1_000).toISOString().slice(0, 16)} UTC: run this again then.`,
    );
  return { steps: [...asked, ...executes], batches, waiting: [...waits, ...changes.later], proposer };
}
