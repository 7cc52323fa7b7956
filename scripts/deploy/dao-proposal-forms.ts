// How a DAO's own governor takes a proposal, and whether it has that proposal already.
import { AbiCoder, id as hashOfText, keccak256, toUtf8String, Utf8ErrorFuncs } from "ethers";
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
const QUEUED = 5n;

export interface Submission {
  readonly description: string;
  /** Where the governor has the proposal already: how far it has come. */
  readonly progress: string | undefined;
  /** The governor's calldata, where it is not OpenZeppelin's. `queue` and `execute` are null until the proposal has its id. */
  readonly forms?: Readonly<Record<"propose" | "queue" | "execute", string | null>>;
}

/** A governor takes the same calls with the same description only once, so a later attempt gets another description. */
export async function findSubmission(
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

    const state = await answerOf(plan, governorAbi.at(governor).state(id));
    const isVetoed =
      state === QUEUED && (await answerOf(plan, governorAbi.at(governor).proposalEta(id))) === 0n;
    if (state === null || (UNDER_WAY.has(state) && !isVetoed))
      return { description, progress: UNDER_WAY.get(state) };
  }
}

const CREATED = ["uint256", "address", "address[]", "uint256[]", "string[]", "bytes[]", "uint256", "uint256"];

/**
 * The newest proposal with these calls that is under way. A step's own text may quote figures that move, such as a model's
 * record, so the text that queues and executes the proposal is taken from the chain.
 */
export async function findUnderWay(
  {
    plan,
    chain,
    fromBlock,
  }: { readonly plan: Plan; readonly chain: Chain; readonly fromBlock?: number | undefined },
  governor: string,
  steps: readonly Step[],
): Promise<Submission | undefined> {
  if (fromBlock === undefined || steps.every(({ description }) => description === undefined))
    return undefined;

  const wanted = String(argumentsOf(steps).slice(0, 3)).toLowerCase();
  const logs = await eventsOf(
    { rpc: chain.rpc, fromBlock },
    governor,
    `ProposalCreated(${CREATED.join()},string)`,
  );

  for (const { data } of logs.toReversed()) {
    // A stranger's text need not be valid UTF-8.
    const fields: readonly unknown[] = AbiCoder.defaultAbiCoder().decode([...CREATED, "bytes"], data);
    if (String([fields[2], fields[3], fields[5]]).toLowerCase() !== wanted) continue;

    const text = toUtf8String(String(fields[CREATED.length]), Utf8ErrorFuncs.replace);
    const found = await findSubmission(plan, governor, steps, (attempt) =>
      attempt === 1 ? text : String(attempt),
    );
    if (found.progress !== undefined) return found;
  }

  return undefined;
}

export const describeUnderWay = (governor: string, progress: string, hasOtherText: boolean): string =>
  `The governor ${governor} has this proposal already. It ${progress}.${hasOtherText ? " The files have the text that its proposer submitted." : ""}`;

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
