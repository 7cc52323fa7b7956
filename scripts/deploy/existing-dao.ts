// Reads a governor that Breakwater did not deploy, and refuses one on which a canceller would not work.
import { ZeroAddress, getAddress, id as hashOfText } from "ethers";
import { governorAbi } from "../../committee/lib/abi.ts";
import { Abi } from "../../committee/lib/calls.ts";
import type { View } from "../../committee/lib/calls.ts";
import { bravoAbi, dialectAbi } from "../../committee/proposals/chain/dialects.ts";
import { addressFrom, answerOf, orNull } from "./listings.ts";
import { ParametersError } from "./parameters.ts";
import type { Plan } from "./plan.ts";

export const CANCELLER_ROLE = hashOfText("CANCELLER_ROLE");
export const PROPOSER_ROLE = hashOfText("PROPOSER_ROLE");

const LEAST_DELAY_SECONDS = 3_600n;
/** Votes are asked for a time that is past even for an endpoint that lags behind. */
const PAST = 60n;

const VOTES = new Abi([
  "function proposalSnapshot(uint256 proposalId) view returns (uint256)",
  "function superQuorum(uint256 timepoint) view returns (uint256)",
  "function getPastTotalSupply(uint256 timepoint) view returns (uint256)",
]);

/** Whether abstentions count, by the `quorum` of a `COUNTING_MODE` with its words sorted. */
const COUNTS_ABSTENTIONS: ReadonlyMap<string, boolean> = new Map([
  ["for", false],
  ["bravo", false],
  ["abstain,for", true],
]);

const WITHOUT_ROLE =
  'Remove "canceller". The DAO can still get alerts from npx breakwater review --watch, and make a proposal depend on a ' +
  'score with "scoreCondition": true.';

export interface ExistingDao {
  readonly governor: string;
  readonly name: string;
  readonly timelock: string;
  readonly delaySeconds: bigint;
  readonly countsAbstentions: boolean;
  /** What the governor's clock counts. The times below are in this unit. */
  readonly unit: "seconds" | "blocks";
  readonly now: bigint;
  readonly votingDelay: bigint;
  readonly votingPeriod: bigint;
}

const refusal = (governor: string, cause: string, wayOut = WITHOUT_ROLE): ParametersError =>
  new ParametersError(`canceller.governor (${governor}) ${cause}. ${wayOut}`);

/** Rejects with a `ParametersError` that names the cause and the way out. */
export async function readExistingDao(reader: Plan, governor: string): Promise<ExistingDao> {
  await refuseOtherKinds(reader, governor);
  const timelock = await readTimelock(reader, governor);
  const countsAbstentions = await readCountsAbstentions(reader, governor);
  const clock = await readClock(reader, governor);
  const periods = await readVoting(reader, governor, clock.now);

  const name = (await answerOf(reader, governorAbi.at(governor).name()))?.trim() ?? "";
  return {
    governor,
    name: name === "" ? governor : name,
    countsAbstentions,
    ...timelock,
    ...clock,
    ...periods,
  };
}

async function refuseOtherKinds(reader: Plan, governor: string): Promise<void> {
  if ((await reader.provider.getCode(governor)) === "0x")
    throw refusal(governor, "is no contract on this chain", "Correct the address.");

  if ((await answerOf(reader, governorAbi.at(governor).riskOracle())) !== null)
    throw refusal(governor, "has Breakwater's risk gate built in", 'Remove "canceller", which adds nothing.');

  const mode = await answerOf(reader, dialectAbi.at(governor).COUNTING_MODE());
  if (mode === null && (await answerOf(reader, bravoAbi.at(governor).quorumVotes())) !== null)
    throw refusal(governor, "is a Governor Bravo, whose timelock has no role for a canceller");
}

async function readTimelock(
  reader: Plan,
  governor: string,
): Promise<Pick<ExistingDao, "timelock" | "delaySeconds">> {
  const address = await addressFrom(reader, governorAbi.at(governor).timelock());
  if (address === null || address === ZeroAddress)
    throw refusal(governor, "has no timelock, so no proposal waits where it could be cancelled");

  const timelock = reader.at("TimelockController", address);
  const delaySeconds = await orNull(timelock.getMinDelay());
  if (delaySeconds === null || (await orNull(timelock.CANCELLER_ROLE())) !== CANCELLER_ROLE) {
    const isCompound = (await answerOf(reader, bravoAbi.at(address).delay())) !== null;
    const kind = isCompound ? "a Compound timelock" : "a timelock";
    throw refusal(governor, `uses ${kind} (${address}) that has no role for a canceller`);
  }

  if (!(await timelock.hasRole(PROPOSER_ROLE, governor))) {
    throw refusal(
      governor,
      `is no proposer of its timelock ${address}, so none of its proposals can be queued`,
      "Name the governor that the DAO uses today, or have the timelock grant this one PROPOSER_ROLE.",
    );
  }
  if (!(await timelock.hasRole(await timelock.getRoleAdmin(CANCELLER_ROLE), address))) {
    throw refusal(
      governor,
      `uses a timelock (${address}) that is not the admin of CANCELLER_ROLE, so a proposal could neither grant nor revoke that role`,
      "Have the present admin grant the admin role to the timelock itself.",
    );
  }
  if (delaySeconds < LEAST_DELAY_SECONDS) {
    throw refusal(
      governor,
      `uses a timelock with a delay of ${delaySeconds} seconds, and somebody must call cancel within that delay`,
      `Have the DAO raise it with updateDelay to ${LEAST_DELAY_SECONDS} seconds at least, and better to a day.`,
    );
  }

  return { timelock: address, delaySeconds };
}

/** Stricter than the nodes' `readCounting`, which skips a word that it does not know: a canceller must count exactly. */
async function readCountsAbstentions(reader: Plan, governor: string): Promise<boolean> {
  const mode = await requireAnswer(reader, governor, dialectAbi.at(governor).COUNTING_MODE());
  const keys = new URLSearchParams(mode);
  if (keys.get("params")?.split(",").includes("modules") === true)
    throw refusal(governor, "counts votes in voting modules, which the canceller cannot read");

  const countsAbstentions = COUNTS_ABSTENTIONS.get(keys.get("quorum")?.split(",").sort().join() ?? "");
  if (countsAbstentions !== undefined) return countsAbstentions;

  throw refusal(
    governor,
    `has the COUNTING_MODE ${JSON.stringify(mode)}, and the canceller can count only a quorum of "for", "bravo" or "for,abstain"`,
  );
}

async function readClock(reader: Plan, governor: string): Promise<Pick<ExistingDao, "unit" | "now">> {
  const view = dialectAbi.at(governor).clock();
  const blockTag = await reader.provider.getBlockNumber();
  const now = view.decode(await orNull(reader.provider.call({ to: governor, data: view.data, blockTag })));
  if (now === null) throw unanswered(governor, view);

  const mode = await answerOf(reader, governorAbi.at(governor).CLOCK_MODE());
  if (mode?.startsWith("mode=timestamp") === true) return { unit: "seconds", now };

  // Some clients run a call as part of the next block.
  if (now === BigInt(blockTag) || now === BigInt(blockTag + 1)) return { unit: "blocks", now };

  throw refusal(
    governor,
    `has a clock that shows ${now} in block ${blockTag}. It counts another chain's blocks, as block.number does on Arbitrum, so no score could fix a class`,
  );
}

/** Asks for everything that the canceller will ask the governor and its token. */
async function readVoting(
  reader: Plan,
  governor: string,
  now: bigint,
): Promise<Pick<ExistingDao, "votingDelay" | "votingPeriod">> {
  const ask = <Answer>(view: View<Answer>): Promise<Answer> => requireAnswer(reader, governor, view);
  const its = governorAbi.at(governor);
  const past = now > PAST ? now - PAST : 0n;

  await ask(its.proposalVotes(0));
  await ask(VOTES.at(governor).proposalSnapshot(0));
  await ask(its.proposalDeadline(0));
  await ask(its.proposalEta(0));
  await ask(its.quorum(past));
  if ((await answerOf(reader, VOTES.at(governor).superQuorum(past))) !== null)
    throw refusal(governor, "has a super quorum, which can end a vote before the raised quorum is reached");

  const token = getAddress(await ask(its.token()));
  if ((await answerOf(reader, VOTES.at(token).getPastTotalSupply(past))) === null) {
    throw refusal(
      governor,
      `has a token (${token}) that does not answer getPastTotalSupply(), which limits a raised quorum`,
    );
  }

  return { votingDelay: await ask(its.votingDelay()), votingPeriod: await ask(its.votingPeriod()) };
}

const unanswered = (governor: string, { name }: View): ParametersError =>
  refusal(governor, `does not answer ${name}(), so the canceller cannot read its votes`);

async function requireAnswer<Answer>(reader: Plan, governor: string, view: View<Answer>): Promise<Answer> {
  const answer = await answerOf(reader, view);
  if (answer === null) throw unanswered(governor, view);

  return answer;
}
