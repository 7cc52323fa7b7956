// Reads a governor that Breakwater did not deploy, and refuses one on which a canceller would not work.
import { getAddress } from "ethers";
import { governorAbi } from "../../committee/lib/abi.ts";
import { Abi } from "../../committee/lib/calls.ts";
import type { View } from "../../committee/lib/calls.ts";
import { bravoAbi, dialectAbi } from "../../committee/proposals/chain/dialects.ts";
import { VENUS_TYPES, readExecutor } from "./dao-executor.ts";
import type { DaoExecutor } from "./dao-executor.ts";
import { refusal, requireAnswer, unanswered } from "./dao-refusal.ts";
import { answerOf, orNull } from "./listings.ts";
import type { Plan } from "./plan.ts";

export { CANCELLER_ROLE, PROPOSER_ROLE } from "../../committee/proposals/chain/find-cancellers.ts";

/** Creation code that returns `block.number`. */
const BLOCK_NUMBER = "0x4360005260206000f3";
/** Votes are asked for a time that is past even for an endpoint that lags behind. */
const PAST = 60n;

const VOTES = new Abi([
  "function proposalSnapshot(uint256 proposalId) view returns (uint256)",
  "function superQuorum(uint256 timepoint) view returns (uint256)",
  "function getActions(uint256 id) view returns (address[] targets, uint256[] values, string[] signatures, bytes[] calldatas)",
  "function hooks() view returns (address)",
  "function proposalConfigs(uint256 proposalType) view returns (uint256 votingDelay, uint256 votingPeriod, uint256 threshold)",
  "function getPastTotalSupply(uint256 timepoint) view returns (uint256)",
]);

/** Whether abstentions count, by the `quorum` of a `COUNTING_MODE` with its words sorted. */
const COUNTS_ABSTENTIONS: ReadonlyMap<string, boolean> = new Map([
  ["for", false],
  ["bravo", false],
  ["abstain,for", true],
]);

export interface ExistingDao extends DaoExecutor {
  readonly governor: string;
  readonly name: string;
  readonly countsAbstentions: boolean;
  /** What the governor's clock counts. The times below are in this unit. */
  readonly unit: "seconds" | "blocks";
  readonly now: bigint;
  /** Where types of proposal differ, these two are the shortest. */
  readonly votingDelay: bigint;
  readonly votingPeriod: bigint;
}

type Periods = Pick<ExistingDao, "votingDelay" | "votingPeriod">;

/** Rejects with a `ParametersError` that names the cause and the way out. */
export async function readExistingDao(reader: Plan, governor: string): Promise<ExistingDao> {
  await refuseOtherKinds(reader, governor);
  const executor = await readExecutor(reader, governor);
  const isVenus = executor.kind === "venus";

  const countsAbstentions = !isVenus && (await readCountsAbstentions(reader, governor));
  const clock = await readClock(reader, governor);
  const periods = await (isVenus
    ? readVenusVoting(reader, governor)
    : readVoting(reader, governor, clock.now));

  const name = (await answerOf(reader, governorAbi.at(governor).name()))?.trim() ?? "";
  return {
    governor,
    name: name === "" ? governor : name,
    countsAbstentions,
    ...executor,
    ...clock,
    ...periods,
  };
}

export interface TimeSpan {
  readonly count: bigint;
  readonly unit: ExistingDao["unit"];
}

/** How long the longest vote that begins at `start` of the governor's clock still lasts. It is negative afterwards. */
export async function readTimeUntilVotesEnd(
  reader: Plan,
  governor: string,
  start: bigint,
): Promise<TimeSpan> {
  const { unit, now } = await readClock(reader, governor);
  const configs = await Promise.all(
    VENUS_TYPES.map((type) => answerOf(reader, VOTES.at(governor).proposalConfigs(type))),
  );
  const ofVenus = configs.flatMap((config) => config?.votingPeriod ?? []);

  const longest =
    ofVenus.length > 0
      ? ofVenus.reduce((a, b) => (a > b ? a : b))
      : await requireAnswer(reader, governor, governorAbi.at(governor).votingPeriod());
  return { count: start + longest - now, unit };
}

async function refuseOtherKinds(reader: Plan, governor: string): Promise<void> {
  if ((await reader.provider.getCode(governor)) === "0x")
    throw refusal(governor, "is no contract on this chain", "Correct the address.");

  if ((await answerOf(reader, governorAbi.at(governor).riskOracle())) !== null)
    throw refusal(governor, "has Breakwater's risk gate built in", 'Remove "canceller", which adds nothing.');

  if ((await answerOf(reader, VOTES.at(governor).hooks())) !== null)
    throw refusal(
      governor,
      "has hooks, as Agora's governor does, which can replace a proposal's calls and its quorum",
    );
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

/** A governor without `clock()` counts the blocks that contracts see. */
async function readClock(reader: Plan, governor: string): Promise<Pick<ExistingDao, "unit" | "now">> {
  const view = dialectAbi.at(governor).clock();
  const blockTag = await reader.provider.getBlockNumber();
  const now =
    view.decode(await orNull(reader.provider.call({ to: governor, data: view.data, blockTag }))) ??
    view.decode(await orNull(reader.provider.call({ data: BLOCK_NUMBER, blockTag })));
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
async function readVoting(reader: Plan, governor: string, now: bigint): Promise<Periods> {
  const ask = <Answer>(view: View<Answer>): Promise<Answer> => requireAnswer(reader, governor, view);
  const its = governorAbi.at(governor);
  const past = now > PAST ? now - PAST : 0n;

  // With Bravo's counting the tally is in proposals(), which reverts for an unknown id. Its sibling getActions() does not.
  if ((await answerOf(reader, VOTES.at(governor).getActions(0))) === null) await ask(its.proposalVotes(0));
  await ask(VOTES.at(governor).proposalSnapshot(0));
  await ask(its.proposalDeadline(0));
  await ask(its.proposalEta(0));
  if ((await answerOf(reader, VOTES.at(governor).superQuorum(past))) !== null)
    throw refusal(governor, "has a super quorum, which can end a vote before the raised quorum is reached");

  // The newest quorum decides. An endpoint that is a block behind may refuse to tell it.
  const quorum = await ask(its.quorum(past));
  refuseZeroQuorum(governor, (await answerOf(reader, its.quorum(now - 1n))) ?? quorum);
  await requireSupply(reader, governor, getAddress(await ask(its.token())), past);

  return { votingDelay: await ask(its.votingDelay()), votingPeriod: await ask(its.votingPeriod()) };
}

async function readVenusVoting(reader: Plan, governor: string): Promise<Periods> {
  const ask = <Answer>(view: View<Answer>): Promise<Answer> => requireAnswer(reader, governor, view);

  await ask(bravoAbi.at(governor).proposals(0));
  refuseZeroQuorum(governor, await ask(bravoAbi.at(governor).quorumVotes()));

  const vault = await ask(dialectAbi.at(governor).xvsVault());
  await requireSupply(reader, governor, getAddress(await ask(dialectAbi.at(vault).xvsAddress())), 0n);

  const configs = await Promise.all(VENUS_TYPES.map((type) => ask(VOTES.at(governor).proposalConfigs(type))));
  const findLeast = (key: keyof Periods): bigint =>
    configs.map((config) => config[key]).reduce((a, b) => (a < b ? a : b));

  return { votingDelay: findLeast("votingDelay"), votingPeriod: findLeast("votingPeriod") };
}

function refuseZeroQuorum(governor: string, quorum: bigint | null): void {
  if (quorum !== null && quorum > 0n) return;

  throw refusal(
    governor,
    "has a quorum of 0, and no multiple of that would stop a proposal",
    "If the DAO has not issued its votes or set its quorum yet, do that first. Otherwise its quorum() takes something other than a time, and the canceller does not fit it.",
  );
}

async function requireSupply(reader: Plan, governor: string, token: string, past: bigint): Promise<void> {
  const supply =
    (await answerOf(reader, VOTES.at(token).getPastTotalSupply(past))) ??
    (await answerOf(reader, bravoAbi.at(token).totalSupply()));
  if (supply !== null) return;

  throw refusal(
    governor,
    `has a token (${token}) that does not answer getPastTotalSupply() or totalSupply(), which limits a raised quorum`,
  );
}
