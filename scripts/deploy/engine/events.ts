// The events of a deployment. They show what no contract lists, such as who has ever had a role.
import { join } from "node:path";
import { ZeroHash, id as hashOfText } from "ethers";
import { readAllLogs } from "../../../committee/chain/logs.ts";
import type { RawLog } from "../../../committee/chain/logs.ts";
import type { Rpc } from "../../../committee/chain/rpc.ts";
import { deleveragerPolicyAbi, rebalancerAbi } from "../../../committee/lib/abi.ts";
import { EventArchive } from "../../events/archive.ts";
import { PROMPT_REQUESTS, SearchBudget } from "../../events/budget.ts";
import { DeployError } from "../../planning/errors.ts";
import type { Chain, DeploymentEvents } from "../../planning/chain.ts";

export interface EventSource {
  readonly rpc: Pick<Rpc, "send">;
  /** No event of the deployment is older. */
  readonly fromBlock: number;
  /** Without it, every reading searches all blocks. */
  readonly events?: DeploymentEvents | undefined;
}

const ROLE_GRANTED = "RoleGranted(bytes32,address,address)";

/** One search finds all of these. Any other event costs a search of its own, without a budget. */
const TOPICS = [
  ROLE_GRANTED,
  "RoleRevoked(bytes32,address,address)",
  "CallScheduled(bytes32,uint256,address,uint256,bytes,bytes32,uint256)",
  "CallSalt(bytes32,bytes32)",
  "ProposalCreated(uint256,address,address[],uint256[],string[],bytes[],uint256,uint256,string)",
  "ExemptTargetSet(address,bool)",
  "Bound(bytes32,string,address,bytes32)",
  "Unbound(bytes32)",
  ...deleveragerPolicyAbi.fragments.map((event) => event.format()),
  "VaultApproved(address)",
  rebalancerAbi.getEvent("EdgeSet")?.format() ?? "",
  "Submit(bytes4,bytes,uint256)",
].map(hashOfText);

const CACHE_FOLDER = join(".breakwater", "events");
const SIGNAL = new AbortController().signal;

/** @param requests The value of `--requests`. */
export const createBudget = (requests: number | undefined): SearchBudget =>
  new SearchBudget(requests, PROMPT_REQUESTS);

export function openEvents(
  { chainId, rpc }: Chain,
  url: string,
  name: string,
  budget: SearchBudget,
): DeploymentEvents {
  const file = join(CACHE_FOLDER, `${chainId}-${name}.json`);

  return { archive: new EventArchive({ rpc, signal: SIGNAL, file, url, topics: TOPICS, budget }), budget };
}

/** For a reading that lacks an event which the chain's state proves. No later reading counts as whole. */
export function noteWithheldEvents({ events, fromBlock }: EventSource): void {
  events?.budget.noteGap({ cause: "silence", blocks: 0, newestBlock: fromBlock });
  events?.archive.forget();
}

/** Also says whether these are all. */
export async function readEvents(source: EventSource, address: string, signatures: string[]) {
  const { rpc, fromBlock, events } = source;
  const head = BigInt((await rpc.send("eth_blockNumber", [], SIGNAL)) as string);
  const topics = [...new Set(signatures)].map(hashOfText);
  const readFrom = (from: bigint) => readAllLogs(rpc, { address, topics: [topics] }, from, head, SIGNAL);

  if (events === undefined || !topics.every((topic) => TOPICS.includes(topic)))
    return { logs: await readFrom(BigInt(fromBlock)), isWhole: true };

  const { logs, upTo, gap } = await events.archive.read(address, fromBlock, head);
  const settled = logs.filter((log) => topics.includes(log.topics[0] ?? ""));
  const newest = await readFrom(upTo.number < fromBlock ? BigInt(fromBlock) : upTo.number + 1n);

  const isDistrusted = events.budget.gaps.some(({ cause }) => cause === "silence");
  if (isDistrusted) noteWithheldEvents(source);

  return { logs: [...settled, ...newest], isWhole: gap === null && !isDistrusted };
}

/** Events since the deployment whose first topic is one of these signatures. The source's budget knows if some are missing. */
export const eventsOf = async (
  source: EventSource,
  address: string,
  ...signatures: string[]
): Promise<readonly RawLog[]> => (await readEvents(source, address, signatures)).logs;

/**
 * The same for a plan that would do harm without one of them. The contract must have roles, because the grant at its creation
 * shows that the endpoint has logs of that age.
 * @param need What they are needed for, as the start of a sentence.
 */
export async function requireEvents(
  need: string,
  source: EventSource,
  address: string,
  ...signatures: string[]
): Promise<readonly RawLog[]> {
  const { logs, isWhole } = await readEvents(source, address, [ROLE_GRANTED, ...signatures]);
  const wanted = logs.filter(({ topics }) => signatures.some((one) => hashOfText(one) === topics[0]));
  if (source.events === undefined) return wanted;

  const hasCreation = logs.some(
    ({ topics }) => topics[0] === hashOfText(ROLE_GRANTED) && topics[1] === ZeroHash,
  );
  const isMissing = (await source.rpc.send("eth_getCode", [address, "latest"], SIGNAL)) === "0x";
  if (isMissing || (isWhole && hasCreation)) return wanted;

  if (isWhole) noteWithheldEvents(source);
  throw new DeployError(
    `${need} takes all events since the deployment. ${source.events.budget.describeGaps()}`,
  );
}
