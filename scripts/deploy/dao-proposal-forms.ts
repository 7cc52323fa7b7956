// How a DAO's own governor takes a proposal, and whether it has that proposal already.
import { AbiCoder, id as hashOfText, keccak256 } from "ethers";
import { governorAbi } from "../../committee/lib/abi.ts";
import { Abi } from "../../committee/lib/calls.ts";
import { bravoAbi, dialectAbi } from "../../committee/proposals/chain/dialects.ts";
import type { Chain } from "./chain.ts";
import { eventsOf } from "./check-roles.ts";
import { answerOf } from "./listings.ts";
import type { Call, Plan, Step } from "./plan.ts";
import { argumentsOf } from "./timelock.ts";

/** OpenZeppelin's governor may number its proposals from version 5.3 on. Compound's does that in `hashProposal`. */
const NUMBERING = new Abi([
  "function getProposalId(address[] targets, uint256[] values, bytes[] calldatas, bytes32 descriptionHash) view returns (uint256)",
  "function hashProposal(address[] targets, uint256[] values, bytes[] calldatas, bytes32 descriptionHash) view returns (uint256)",
]);

const VENUS = new Abi([
  "function propose(address[] targets, uint256[] values, string[] signatures, bytes[] calldatas, string description, uint8 proposalType) returns (uint256)",
  "function getActions(uint256 id) view returns (address[] targets, uint256[] values, string[] signatures, bytes[] calldatas)",
  "function proposalMaxOperations() view returns (uint256)",
]);
const NORMAL_TYPE = 0;
/** A proposal that is still under way is among so many of Venus's newest. */
const SEARCHED_PROPOSALS = 100n;

/** The values of `IGovernor.ProposalState` in which a proposal can still be executed, with what comes next. */
const UNDER_WAY: ReadonlyMap<bigint | null, string> = new Map([
  [0n, "waits for its vote"],
  [1n, "is open for votes"],
  [4n, "has passed: send governor.queue of calls.json"],
  [5n, "is queued: send governor.execute of calls.json after the timelock's delay"],
]);
const CANCELED = 2n;
const QUEUED = 5n;

export interface Submission {
  readonly description: string;
  /** Where the governor has the proposal already: how far it has come. */
  readonly progress: string | undefined;
  /** The governor's calldata, where it is not OpenZeppelin's for this text. `queue` and `execute` are null until the proposal has its id. */
  readonly forms?: Readonly<Record<"propose" | "queue" | "execute", string | null>>;
}

/** A governor takes the same calls with the same description only once, so a later attempt gets another description. */
async function chooseText(
  plan: Plan,
  governor: string,
  calls: readonly Call[],
  describe: (attempt: number) => string,
): Promise<Submission> {
  const [targets, values, calldatas] = argumentsOf(calls);

  for (let attempt = 1; ; attempt++) {
    const description = describe(attempt);
    const proposal = [targets, values, calldatas, hashOfText(description)] as const;

    const types = ["address[]", "uint256[]", "bytes[]", "bytes32"];
    const id =
      (await answerOf(plan, NUMBERING.at(governor).getProposalId(...proposal))) ??
      (await answerOf(plan, NUMBERING.at(governor).hashProposal(...proposal))) ??
      BigInt(keccak256(AbiCoder.defaultAbiCoder().encode(types, proposal)));

    const state = await readState(plan, governor, id);
    if (state === null || UNDER_WAY.has(state)) return { description, progress: UNDER_WAY.get(state) };
  }
}

/** Null for an unknown proposal. An old governor still calls one queued that was cancelled in its timelock. */
async function readState(plan: Plan, governor: string, id: bigint): Promise<bigint | null> {
  const state = await answerOf(plan, governorAbi.at(governor).state(id));
  const isVetoed =
    state === QUEUED && (await answerOf(plan, governorAbi.at(governor).proposalEta(id))) === 0n;

  return isVetoed ? CANCELED : state;
}

interface GovernorSource {
  readonly plan: Plan;
  readonly chain: Pick<Chain, "rpc">;
  readonly fromBlock?: number | undefined;
}

/** Either the proposal that is under way, or a text that the governor will take. */
export async function findSubmission(
  source: GovernorSource,
  governor: string,
  steps: readonly Step[],
  describe: (attempt: number) => string,
): Promise<Submission> {
  const own = await chooseText(source.plan, governor, steps, describe);

  return (await findUnderWay(source, governor, steps, own.description)) ?? own;
}

const CREATED = ["uint256", "address", "address[]", "uint256[]", "string[]", "bytes[]", "uint256", "uint256"];

/**
 * A proposer may reword a text, and a model's record in it moves, so a proposal is found by its calls. Of several, the one
 * that has come furthest counts, and then the oldest. Anybody may have written its text, so only the hash is used.
 */
async function findUnderWay(
  { plan, chain, fromBlock }: GovernorSource,
  governor: string,
  steps: readonly Step[],
  description: string,
): Promise<Submission | undefined> {
  if (fromBlock === undefined) return undefined;

  const [targets, values, calldatas] = argumentsOf(steps);
  const wanted = String([targets, values, calldatas]).toLowerCase();
  const logs = await eventsOf(
    { rpc: chain.rpc, fromBlock },
    governor,
    `ProposalCreated(${CREATED.join()},string)`,
  );

  const live: { state: bigint; name: string; hash: string }[] = [];
  for (const { data } of logs) {
    // The text is read as bytes, because it need not be valid UTF-8.
    const fields = [...AbiCoder.defaultAbiCoder().decode([...CREATED, "bytes"], data)].map(String);
    const [id = "", proposer = "", itsTargets, itsValues, , itsCalldatas, , , text = ""] = fields;
    if (String([itsTargets, itsValues, itsCalldatas]).toLowerCase() !== wanted) continue;

    const state = await readState(plan, governor, BigInt(id));
    if (state !== null && UNDER_WAY.has(state))
      live.push({ state, name: `${id} by ${proposer}`, hash: keccak256(text) });
  }

  const [found, ...others] = live.toSorted((a, b) => Number(b.state - a.state));
  if (found === undefined) return undefined;

  const calls = governorAbi.at(governor);
  const sentences = [
    UNDER_WAY.get(found.state),
    `It is proposal ${found.name}${found.hash === hashOfText(description) ? "" : ", whose text differs from that of proposal.md"}`,
    ...others.map(({ name }) => `Proposal ${name} has the same calls`),
  ];

  return {
    description,
    progress: sentences.join(". "),
    forms: {
      propose: calls.propose(targets, values, calldatas, description).data,
      queue: calls.queue(targets, values, calldatas, found.hash).data,
      execute: calls.execute(targets, values, calldatas, found.hash).data,
    },
  };
}

/** The most calls that one proposal of Venus may have. */
export const readVenusLimit = async (plan: Plan, governor: string): Promise<number> =>
  Number((await answerOf(plan, VENUS.at(governor).proposalMaxOperations())) ?? Infinity);

export async function findVenusSubmission(
  plan: Plan,
  governor: string,
  calls: readonly Call[],
  description: string,
): Promise<Submission> {
  const [targets, values, calldatas] = argumentsOf(calls);
  const signatures = calls.map(() => "");
  const propose = VENUS.at(governor).propose(
    targets,
    values,
    signatures,
    calldatas,
    description,
    NORMAL_TYPE,
  ).data;

  const count = (await answerOf(plan, dialectAbi.at(governor).proposalCount())) ?? 0n;
  for (let id = count; id > 0n && id > count - SEARCHED_PROPOSALS; id--) {
    const progress = UNDER_WAY.get(await answerOf(plan, governorAbi.at(governor).state(id)));
    const its = progress === undefined ? null : await answerOf(plan, VENUS.at(governor).getActions(id));
    const listed = its && [...its];
    if (String(listed).toLowerCase() !== String([targets, values, signatures, calldatas]).toLowerCase())
      continue;

    const steps = bravoAbi.at(governor);
    return {
      description,
      progress,
      forms: { propose, queue: steps.queue(id).data, execute: steps.execute(id).data },
    };
  }
  return { description, progress: undefined, forms: { propose, queue: null, execute: null } };
}
