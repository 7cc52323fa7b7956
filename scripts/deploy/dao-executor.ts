// Finds how a canceller can stop a governor's proposals: with a role in its timelock, or from its guardian's seat.
import { ZeroAddress } from "ethers";
import { governorAbi } from "../../committee/lib/abi.ts";
import { Abi } from "../../committee/lib/calls.ts";
import { bravoAbi, dialectAbi } from "../../committee/proposals/chain/dialects.ts";
import {
  CANCELLER_ROLE,
  PROPOSER_ROLE,
  guardianSeatAbi,
} from "../../committee/proposals/chain/find-cancellers.ts";
import { refusal, requireAnswer } from "./dao-refusal.ts";
import { addressFrom, answerOf, orNull } from "./listings.ts";
import type { Plan } from "./plan.ts";

const LEAST_DELAY_SECONDS = 3_600n;
export const VENUS_TYPES = [0, 1, 2] as const;

const ADMINISTERED = new Abi(["function admin() view returns (address)"]);

export interface DaoExecutor {
  /** "timelock" is a `TimelockController`. The other two kinds of governor have a guardian's seat. */
  readonly kind: "timelock" | "compound" | "venus";
  /** Of Venus's three, the one of normal proposals. */
  readonly timelock: string;
  /** The shortest wait between the queueing and the execution. */
  readonly delaySeconds: bigint;
  /** What the canceller needs in the timelock, or in the `GuardianSeat`. */
  readonly role: "CANCELLER_ROLE" | "PROPOSER_ROLE";
}

/** Rejects with a `ParametersError` that names the cause and the way out. */
export async function readExecutor(reader: Plan, governor: string): Promise<DaoExecutor> {
  const ofVenus = await addressFrom(reader, dialectAbi.at(governor).proposalTimelocks(0));
  const executor = await (ofVenus === null
    ? readTimelock(reader, governor)
    : readVenusSeat(reader, governor, ofVenus));

  if (executor.delaySeconds >= LEAST_DELAY_SECONDS) return executor;
  throw refusal(
    governor,
    `uses a timelock with a delay of ${executor.delaySeconds} seconds, and somebody must call cancel within that delay`,
    `Have the DAO raise it with updateDelay to ${LEAST_DELAY_SECONDS} seconds at least, and better to a day.`,
  );
}

async function readTimelock(reader: Plan, governor: string): Promise<DaoExecutor> {
  const mode = await answerOf(reader, dialectAbi.at(governor).COUNTING_MODE());
  if (mode === null && (await answerOf(reader, bravoAbi.at(governor).quorumVotes())) !== null)
    throw refusal(
      governor,
      "is a Governor Bravo, whose timelock has no role for a canceller, and it lacks the guardian's seat that Venus's has",
    );

  const address = await addressFrom(reader, governorAbi.at(governor).timelock());
  if (address === null || address === ZeroAddress)
    throw refusal(governor, "has no timelock, so no proposal waits where it could be cancelled");

  const timelock = reader.at("TimelockController", address);
  const delaySeconds = await orNull(timelock.getMinDelay());
  if (delaySeconds === null || (await orNull(timelock.PROPOSER_ROLE())) !== PROPOSER_ROLE)
    return readCompoundSeat(reader, governor, address);

  if (!(await timelock.hasRole(PROPOSER_ROLE, governor))) {
    throw refusal(
      governor,
      `is no proposer of its timelock ${address}, so none of its proposals can be queued`,
      "Name the governor that the DAO uses today, or have the timelock grant this one PROPOSER_ROLE.",
    );
  }

  const hasOwnRole = (await orNull(timelock.CANCELLER_ROLE())) !== null;
  const role = hasOwnRole ? "CANCELLER_ROLE" : "PROPOSER_ROLE";
  if (
    !(await timelock.hasRole(
      await timelock.getRoleAdmin(hasOwnRole ? CANCELLER_ROLE : PROPOSER_ROLE),
      address,
    ))
  ) {
    throw refusal(
      governor,
      `uses a timelock (${address}) that is not the admin of ${role}, so a proposal could neither grant nor revoke that role`,
      "Have the present admin grant the admin role to the timelock itself.",
    );
  }

  return { kind: "timelock", timelock: address, delaySeconds, role };
}

async function readCompoundSeat(reader: Plan, governor: string, timelock: string): Promise<DaoExecutor> {
  const delaySeconds = await answerOf(reader, bravoAbi.at(timelock).delay());
  if (delaySeconds === null)
    throw refusal(governor, `uses a timelock (${timelock}) that has no role for a canceller`);

  if ((await answerOf(reader, guardianSeatAbi.at(governor).proposalGuardian())) === null)
    throw refusal(
      governor,
      `uses a Compound timelock (${timelock}) that has no role for a canceller, and it has no guardian's seat`,
    );

  await requireControl(reader, governor, timelock);
  return { kind: "compound", timelock, delaySeconds, role: "CANCELLER_ROLE" };
}

async function readVenusSeat(reader: Plan, governor: string, timelock: string): Promise<DaoExecutor> {
  await requireAnswer(reader, governor, guardianSeatAbi.at(governor).guardian());
  await requireControl(reader, governor, timelock);

  const admin = await addressFrom(reader, ADMINISTERED.at(governor).admin());
  if (admin !== timelock) {
    throw refusal(
      governor,
      `has the admin ${admin ?? "nobody"} and not its timelock ${timelock}, so a proposal could neither give nor take back the guardian's seat`,
      "Have that admin hand the governor to the timelock, with _setPendingAdmin.",
    );
  }

  const delays = await Promise.all(
    VENUS_TYPES.map(async (type) => {
      const its = await requireAnswer(reader, governor, dialectAbi.at(governor).proposalTimelocks(type));
      return requireAnswer(reader, governor, bravoAbi.at(its).delay());
    }),
  );
  return {
    kind: "venus",
    timelock,
    delaySeconds: delays.reduce((a, b) => (a < b ? a : b)),
    role: "CANCELLER_ROLE",
  };
}

async function requireControl(reader: Plan, governor: string, timelock: string): Promise<void> {
  if ((await addressFrom(reader, ADMINISTERED.at(timelock).admin())) === governor) return;

  throw refusal(
    governor,
    `is not the admin of its timelock ${timelock}, so none of its proposals can be queued`,
    "Name the governor that the DAO uses today.",
  );
}
