// A proposal as the rules alone judge it: what `review` prints, and what a watching node alerts about.
import { toBeHex } from "ethers";
import { MARKET_KIND, marketIdOf } from "../chain/roster.ts";
import type { Hex } from "../lib/hex.ts";
import type { ProposalReader } from "../proposals/chain/apart/reader.ts";
import type { ScoredSnapshot } from "../proposals/chain/apart/types.ts";
import type { Dao } from "../proposals/chain/dao.ts";
import { isBeyondSearch } from "../proposals/chain/governor-log.ts";
import type { CreatedProposal } from "../proposals/chain/governors/events.ts";
import type { Tools } from "../proposals/chain/payload.ts";
import { listAppointees } from "../proposals/chain/replaced.ts";
import type { Simulator } from "../proposals/chain/simulate.ts";
import { takeProposalSnapshot } from "../proposals/chain/snapshot.ts";
import { STATE, readStates } from "../proposals/chain/under-way.ts";
import { EXAMPLE_BANDS, classOf, scoreProposal } from "../proposals/score.ts";
import type { ProposalScore } from "../proposals/score.ts";
import type { ProposalSnapshot } from "../proposals/snapshot.ts";
import type { VoteState } from "./types.ts";
import { decodeVote, readGovernor, readVote } from "./vote.ts";
import type { DecodedVote, Governor } from "./vote.ts";

export interface Review extends VoteState, Pick<ProposalScore, "contributions"> {
  readonly review: NonNullable<VoteState["review"]>;
  /** Of a new proposal for a governor: what may still change its class, a sentence each. */
  readonly notKnownYet?: readonly string[];
  /** It rests on a part of the governor's events. */
  readonly isProvisional?: true;
}

/** Where the calls, the votes or the voting power cannot be read, a committee's score fixes no class either. */
const DEGRADED =
  "The calls, their simulation, the votes or the voting power could not be read: a gate would keep this proposal Strict.";

export function judge(
  vote: VoteState,
  snapshot: ProposalSnapshot,
  bands: Governor["bands"],
  isDegraded = false,
  { scoreBps, contributions }: ProposalScore = scoreProposal(snapshot),
): Review {
  const own = bands && {
    elevatedFromBps: Number(bands.elevatedFrom),
    strictFromBps: Number(bands.strictFrom),
  };
  // A proposer can make the simulation or the rehearsal fail, and either leaves no verdict on the execution.
  const isUnread = snapshot.actions === null || (isDegraded && snapshot.execution === undefined);
  const byScore = classOf(scoreBps, own ?? EXAMPLE_BANDS);
  const proven = isDegraded && byScore === "Low" ? "Elevated" : byScore;
  const review = { scoreBps, class: isUnread ? "Strict" : proven } as const;
  return {
    ...vote,
    review,
    contributions,
    ...(isDegraded && { isUnread: true }),
    ...(snapshot.searchedFrom !== undefined && { isProvisional: true }),
    unchecked: [...vote.unchecked, ...(isDegraded ? [DEGRADED] : [])],
  };
}

const NO_SIMULATOR: Simulator = Object.assign(() => Promise.resolve(null), { hasFailed: () => false });

/** Reviews the proposal on a later state of its DAO: with that state's count and gate, but without a new simulation. */
export type ReadReview = (dao: Dao) => Promise<Review>;

/** Does the slow part of a review in this process, as the commands do. */
export const examineProposal = (
  proposal: CreatedProposal,
  dao: Dao,
  { simulate, published }: Tools,
): Promise<ReadReview> =>
  examine(proposal, dao, async (marketId, simulates) => {
    const { governor } = dao.config;
    const run = simulates ? simulate : NO_SIMULATOR;
    const taken = await takeProposalSnapshot(proposal, dao, run, { published });

    return {
      ...taken,
      score: scoreProposal(taken.snapshot),
      decoded: decodeVote(taken.snapshot, governor, marketId),
    };
  });

/** The same as a node does it. */
export const examineApart = (
  proposal: CreatedProposal,
  dao: Dao,
  reader: ProposalReader,
): Promise<ReadReview> =>
  examine(proposal, dao, async (marketId, simulates) => {
    const { governor } = dao.config;
    const { decoded, ...read } = await reader.read(proposal, dao, { simulates, marketId });

    // What is left of an unreadable proposal has neither calls nor a text.
    return { ...read, decoded: decoded ?? decodeVote(read.snapshot, governor, marketId) };
  });

/** Reads the voters, and simulates the calls. */
async function examine(
  proposal: CreatedProposal,
  dao: Dao,
  read: (marketId: Hex, simulates: boolean) => Promise<ScoredSnapshot & { readonly decoded: DecodedVote }>,
): Promise<ReadReview> {
  const { governor } = dao.config;
  const marketId = marketIdOf(dao.chainId ?? 0, MARKET_KIND.Proposal, governor, toBeHex(proposal.id, 32));

  // What was executed has changed the state that it would be run on.
  const lacksVoters = isBeyondSearch(proposal, dao.history);
  const isExecuted = lacksVoters
    ? (await readStates([proposal.id], dao))[0] === STATE.executed
    : dao.history.executed.has(proposal.id);
  const { snapshot, degraded, score, decoded } = await read(marketId, !isExecuted);

  const { vote } = decoded;
  // A committee would read the voters.
  const isDegraded = lacksVoters ? snapshot.execution === undefined : degraded;
  const unknown: VoteState = { ...vote, state: "unknown", tally: { ...vote.tally, isUnknown: true } };

  return async ({ block, at, kind, cancellers, isGateUnknown, history }) => {
    const addresses = cancellers.map(({ address }) => address);
    const terms = await readGovernor(governor, block, at, addresses, kind);
    const appointees = listAppointees(history.proposals);
    const live =
      (await readVote(decoded, snapshot, { ...terms, appointees }, at, undefined, proposal)) ?? unknown;
    const doubt = isGateUnknown && terms.bands === null && { isGateUnknown };

    return judge({ ...live, ...doubt }, snapshot, terms.bands, isDegraded, score);
  };
}
