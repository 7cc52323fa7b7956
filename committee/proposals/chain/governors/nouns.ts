// Nouns' governor looks like Governor Bravo, and is refused.
import type { PinnedReader } from "../../../chain/chain-reader.ts";
import { readMany, readOptionalView, wordsOf } from "../../../chain/views.ts";
import type { Hex } from "../../../lib/hex.ts";
import { dialectAbi } from "../dialects.ts";
import { bravoAbi } from "./bravo.ts";
import { CALLS, WHO } from "./events.ts";
import type { CreatedProposal, EventForm } from "./events.ts";
import { askAt, readKind } from "./table.ts";

export const EDIT_EVENTS: readonly EventForm[] = [
  [`ProposalTransactionsUpdated(${WHO}, ${CALLS}, string note)`, () => ({ isEdit: true })],
  [`ProposalUpdated(${WHO}, ${CALLS}, string description, string note)`, () => ({ isEdit: true })],
];

/** Bravo's record of a proposal has ten words, and the start of the vote is the fourth. Nouns' has more, in another order. */
const isOfNouns = (record: readonly bigint[], voteStart: bigint): boolean =>
  record.length > 10 && record[3] !== voteStart;

/** Why a governor's proposals cannot be read; null if nothing speaks against it. */
export async function whyUnreadable(
  governor: Hex,
  { hasEdits, proposals }: { readonly hasEdits?: boolean; readonly proposals: readonly CreatedProposal[] },
  at: PinnedReader,
): Promise<string | null> {
  const newest = proposals.at(-1);
  const [editPeriod, [record]] = await Promise.all([
    readOptionalView(dialectAbi.at(governor).proposalUpdatablePeriodInBlocks(), at),
    readMany([bravoAbi.at(governor).proposals(newest?.id ?? 0)], at),
  ]);
  if (hasEdits || editPeriod !== null)
    return "it lets a proposer replace the calls of a proposal, as Nouns' governor does, so the calls that were announced may not be those that run";
  if (newest === undefined || record == null || !isOfNouns(wordsOf(record), newest.voteStart)) return null;

  // A row may know that other order.
  const kind = await readKind(governor, askAt(at));
  const start = await readOptionalView(kind.votingTimes(governor, newest.id).start, at);

  return start === newest.voteStart
    ? null
    : "it keeps its proposals in another form than Governor Bravo, as Nouns' governor does, so its votes cannot be read";
}
