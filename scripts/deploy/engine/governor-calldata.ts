// How a DAO's own governor takes a proposal, and whether it has that proposal already.
import { AbiCoder, id as hashOfText, keccak256 } from "ethers";
import { governorAbi } from "../../../committee/lib/abi.ts";
import { Abi } from "../../../committee/lib/calls.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { findType } from "../../../committee/proposals/chain/governors/governor.ts";
import type {
  CallLists,
  GovernorKind,
  ProposeArguments,
  SubmittedProposal,
} from "../../../committee/proposals/chain/governors/governor.ts";
import {
  USUAL_KIND,
  readKind,
  recogniseGovernor,
} from "../../../committee/proposals/chain/governors/table.ts";
import type { Chain } from "../../planning/chain.ts";
import { eventsOf } from "./events.ts";
import { addressFrom, answerOf, askWith } from "../../planning/listings.ts";
import type { Call, Plan, Step } from "../../planning/plan.ts";
import { argumentsOf } from "../../planning/timelock.ts";

/** OpenZeppelin's governor may number its proposals from version 5.3 on. Compound's does that in `hashProposal`. */
const NUMBERING = new Abi([
  "function getProposalId(address[] targets, uint256[] values, bytes[] calldatas, bytes32 descriptionHash) view returns (uint256)",
  "function hashProposal(address[] targets, uint256[] values, bytes[] calldatas, bytes32 descriptionHash) view returns (uint256)",
]);

/** A proposal that is still under way is among so many of the newest. */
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

/** The governor's calldata. `queue` and `execute` are null while they need a number that the proposal does not have yet. */
export type Forms = Readonly<Record<"propose" | "queue" | "execute", string | null>>;

export interface Submission {
  readonly description: string;
  /** Where the governor has the proposal already: how far it has come. */
  readonly progress: string | undefined;
  /** Absent where the calls and the description decide them. */
  readonly forms?: Forms;
}

function toLists(calls: readonly Call[]): CallLists {
  const [targets, values, calldatas] = argumentsOf(calls);

  return { targets, values, calldatas };
}

const encodeSteps = (
  kind: GovernorKind,
  governor: string,
  proposal: SubmittedProposal,
): Omit<Forms, "propose"> => ({
  queue: kind.queue(governor, proposal).data,
  execute: kind.execute(governor, proposal).data,
});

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
  readonly chain: Pick<Chain, "rpc" | "events">;
  readonly fromBlock?: number | undefined;
}

/** Either the proposal that is under way, or a text that the governor will take. */
export async function findSubmission(
  source: GovernorSource,
  governor: string,
  steps: readonly Step[],
  describe: (attempt: number) => string,
): Promise<Submission> {
  const kind = await readKind(governor, askWith(source.plan));
  if (kind.numbering !== undefined)
    return submitAs(source.plan, governor, kind, { ...toLists(steps), description: describe(1), type: 0n });

  const own = await chooseText(source.plan, governor, steps, describe);

  return (await findUnderWay(source, governor, kind, steps, own.description)) ?? own;
}

const CREATED = ["uint256", "address", "address[]", "uint256[]", "string[]", "bytes[]", "uint256", "uint256"];

/**
 * A proposer may reword a text, and a model's record in it moves, so a proposal is found by its calls. Of several, the one
 * that has come furthest counts, and then the oldest. Anybody may have written its text, so only the hash is used.
 */
async function findUnderWay(
  { plan, chain, fromBlock }: GovernorSource,
  governor: string,
  kind: GovernorKind,
  steps: readonly Step[],
  description: string,
): Promise<Submission | undefined> {
  if (fromBlock === undefined) return undefined;

  const [targets, values, calldatas] = argumentsOf(steps);
  const wanted = String([targets, values, calldatas]).toLowerCase();
  const logs = await eventsOf({ ...chain, fromBlock }, governor, `ProposalCreated(${CREATED.join()},string)`);

  const live: { id: bigint; state: bigint; name: string; hash: string }[] = [];
  for (const { data } of logs) {
    // The text is read as bytes, because it need not be valid UTF-8.
    const fields = [...AbiCoder.defaultAbiCoder().decode([...CREATED, "bytes"], data)].map(String);
    const [id = "", proposer = "", itsTargets, itsValues, , itsCalldatas, , , text = ""] = fields;
    if (String([itsTargets, itsValues, itsCalldatas]).toLowerCase() !== wanted) continue;

    const state = await readState(plan, governor, BigInt(id));
    if (state !== null && UNDER_WAY.has(state))
      live.push({ id: BigInt(id), state, name: `${id} by ${proposer}`, hash: keccak256(text) });
  }

  const [found, ...others] = live.toSorted((a, b) => Number(b.state - a.state));
  if (found === undefined) return undefined;

  const sentences = [
    UNDER_WAY.get(found.state),
    `It is proposal ${found.name}${found.hash === hashOfText(description) ? "" : ", whose text differs from that of proposal.md"}`,
    ...others.map(({ name }) => `Proposal ${name} has the same calls`),
  ];

  return {
    description,
    progress: sentences.join(". "),
    forms: {
      propose: kind.propose(governor, { targets, values, calldatas, description, type: 0n }).data,
      ...encodeSteps(kind, governor, {
        id: found.id,
        targets,
        values,
        calldatas,
        descriptionHash: found.hash,
      }),
    },
  };
}

/** The first steps, as many as the governor takes in one proposal. */
export async function limitSteps(
  plan: Plan,
  governor: string,
  steps: readonly Step[],
): Promise<readonly Step[]> {
  const kind = await readKind(governor, askWith(plan));

  return steps.slice(0, Number((await kind.readMostCalls(governor, askWith(plan))) ?? Infinity));
}

/** The calldata with which the governor has this executor make the calls. Without a governor it is OpenZeppelin's. */
export async function readForms(
  plan: Plan,
  { governor, executor }: { readonly governor: string | undefined; readonly executor: string },
  calls: readonly Call[],
  description: string,
): Promise<Forms> {
  const kind = governor === undefined ? USUAL_KIND : await readKind(governor, askWith(plan));
  const timelocks = governor === undefined ? [] : await kind.readTimelocks(governor, askWith(plan));

  const newProposal = { ...toLists(calls), description, type: findType(lowerHex(executor), timelocks) };
  return (await submitAs(plan, governor ?? executor, kind, newProposal)).forms;
}

/** Where the later steps take a number, it is that of the newest proposal with these calls that is under way. */
async function submitAs(
  plan: Plan,
  governor: string,
  kind: GovernorKind,
  newProposal: ProposeArguments,
): Promise<Required<Submission>> {
  const { targets, values, calldatas, description } = newProposal;
  const propose = kind.propose(governor, newProposal).data;
  const toForms = (id: bigint): Forms => ({
    propose,
    ...encodeSteps(kind, governor, { ...newProposal, id, descriptionHash: hashOfText(description) }),
  });
  if (kind.numbering === undefined) return { description, progress: undefined, forms: toForms(0n) };

  const wanted = String([targets, values, targets.map(() => ""), calldatas]).toLowerCase();
  const count = (await answerOf(plan, kind.numbering.count(governor))) ?? 0n;

  for (let id = count; id > 0n && id > count - SEARCHED_PROPOSALS; id--) {
    const progress = UNDER_WAY.get(await answerOf(plan, governorAbi.at(governor).state(id)));
    const its = progress === undefined ? null : await answerOf(plan, kind.numbering.calls(governor, id));
    const listed = its && String([its.targets, its.values, its.signatures, its.calldatas]).toLowerCase();

    if (listed === wanted) return { description, progress, forms: toForms(id) };
  }
  return { description, progress: undefined, forms: { propose, queue: null, execute: null } };
}

export const numberTitle = (text: string, attempt: number): string =>
  attempt === 1 ? text : text.replace(/$/m, ` (${attempt})`);

export const ADMINISTERED = new Abi(["function admin() view returns (address)"]);

/** The governor of a Compound timelock, which names it as its admin; undefined for any other executor. */
export async function findGovernorOf(reader: Plan, executor: string): Promise<string | undefined> {
  const admin = await addressFrom(reader, ADMINISTERED.at(executor).admin());

  return admin !== null && (await recogniseGovernor(admin, askWith(reader))) !== null ? admin : undefined;
}
