// The program of a node's sandbox: all work on what strangers have written into proposals, sent or not.
import type { Remote } from "../lib/sandbox/messages.ts";
import { serveTasks } from "../lib/sandbox/serve.ts";
import { parseForm } from "../page/propose/form.ts";
import { previewForm } from "../page/propose/preview.ts";
import { decodeVote } from "../page/vote.ts";
import type { DecodedVote } from "../page/vote.ts";
import { PROPOSAL_SANDBOX } from "../proposals/chain/apart/settings.ts";
import { takeScoredSnapshot } from "../proposals/chain/apart/task.ts";
import type {
  ReadingInput,
  ReadingServices,
  ReadingTasks,
  ScoredSnapshot,
  StoredProposal,
} from "../proposals/chain/apart/types.ts";

async function read(
  input: ReadingInput,
  node: Remote<ReadingServices>,
  signal: AbortSignal,
): Promise<ScoredSnapshot> {
  const { marketId, dao } = input;
  const scored = await takeScoredSnapshot(input, node, signal);

  return marketId === undefined
    ? scored
    : { ...scored, decoded: decodeVote(scored.snapshot, dao.plain.config.governor, marketId) };
}

const decode = ({ snapshot, governor, marketId }: StoredProposal): DecodedVote =>
  decodeVote(snapshot, governor, marketId);

const READING: ReadingTasks = { read, decode };
const TASKS = { ...READING, parse: parseForm, preview: previewForm };

export type ProposalTasks = typeof TASKS;

serveTasks(TASKS, PROPOSAL_SANDBOX.classes);
