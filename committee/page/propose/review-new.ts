// A new proposal as the rules judge it on a chain: what `review` and `propose` print, and what the web app's form shows.
import { ZeroHash } from "ethers";
import type { NewProposal } from "../../proposing/new-proposal.ts";
import { foreseeVote } from "../../proposing/foresee.ts";
import type { Foreseen } from "../../proposing/foresee.ts";
import type { Hex } from "../../lib/hex.ts";
import { describeKnownShare, percent, usd } from "../../lib/words.ts";
import type { Dao } from "../../proposals/chain/dao.ts";
import { foreseeExecution, unlessUnanswered } from "../../proposals/chain/execution.ts";
import { askAt } from "../../proposals/chain/governors/table.ts";
import { listCarriedObstacles, listObstacles } from "../../proposals/chain/obstacles.ts";
import { readPayload, withinLimits } from "../../proposals/chain/payload.ts";
import type { Tools } from "../../proposals/chain/payload.ts";
import { listAppointees, warnOfReplacedTargets } from "../../proposals/chain/replaced.ts";
import { titleOf } from "../../lib/description.ts";
import { ETHER } from "../../proposals/effects/called.ts";
import { accountOf } from "../../proposals/effects/list.ts";
import { provePast } from "../../proposals/chain/past.ts";
import { amountOf } from "../../proposals/effects/sentences.ts";
import { EXAMPLE_BANDS, scoreDangers } from "../../proposals/score.ts";
import { snapshotNewProposal } from "../../proposals/snapshot.ts";
import type { ProposalSnapshot } from "../../proposals/snapshot.ts";
import { sum } from "../../proposals/tally.ts";
import { judge } from "../review.ts";
import type { Review } from "../review.ts";
import { readConditions, readGovernor, voteOf } from "../vote.ts";

export interface Parties {
  readonly proposer?: Hex | undefined;
  /** False where a Safe or another account makes the calls without a vote. */
  readonly isGovernor: boolean;
  /** Whether another account than the governor's timelock makes them. */
  readonly hasOtherExecutor?: boolean;
  /** How long it waits to learn whether voting power has changed hands; without it, for as long as that takes. */
  readonly patienceMs?: number;
}

export const textOf = ({ description }: NewProposal) => ({
  description,
  title: description === null ? "New proposal" : titleOf(description),
});

export const warningsOf = (
  { warnings = [] }: NewProposal,
  obstacles: readonly string[],
): Pick<Review, "warnings"> =>
  warnings.length + obstacles.length > 0 ? { warnings: [...warnings, ...obstacles] } : {};

/** Where the loans were not counted, a lower threshold is told with the loans that it would reach. */
function warnOfLiquidations(snapshot: ProposalSnapshot): string[] {
  const { loans = [], unreadLoans = [] } = snapshot.simulation ?? {};
  const counted = loans
    .filter(({ dueLoans }) => dueLoans > 0)
    .map(
      ({ dueLoans, dueUsd, knownBps }) =>
        `It would make ${dueLoans === 1 ? "a loan" : `${dueLoans} loans`} with ${usd(dueUsd)} of debt liquidatable at once.${describeKnownShare(knownBps)}`,
    );
  if (loans.length > 0 && unreadLoans.length === 0) return counted;

  const cuts = (accountOf(snapshot)?.effects ?? []).flatMap(({ what, subject, before, after, call }) => {
    const isThreshold = (what === "threshold" || what === "collateralFactor") && call?.isRemote !== true;
    if (!isThreshold || before === undefined || after === undefined || after >= before) return [];

    const reached =
      after === 0n
        ? "Every loan"
        : `A loan with a health below ${(Math.ceil((100 * Number(before)) / Number(after)) / 100).toFixed(2)}`;
    return `It lowers the liquidation threshold of ${subject ?? "an asset"} from ${percent(Number(before))} to ${percent(Number(after))}. ${reached} that rests on it alone would be liquidatable at once. These loans were not counted.`;
  });
  return [...counted, ...new Set(cuts)];
}

/** The simulation brings the ether that the treasury lacks, as the account that executes the proposal would have to. */
function warnOfMissingEther(snapshot: ProposalSnapshot, { kind }: Dao): string[] {
  const { actions, accounts, assets } = snapshot;
  const sent = sum((actions ?? []).map(({ value }) => value));
  const held = accounts === null ? 0n : (assets[ETHER]?.balances[accounts.executor] ?? 0n);
  const format = (amount: bigint): string => amountOf({ token: ETHER, from: null, amount }, snapshot);
  if (sent === 0n) return [];

  if (kind.etherFrom === "sender")
    return [
      `This governor does not pay the ${format(sent)} from the treasury: whoever executes the proposal must send them.`,
    ];
  return sent > held
    ? [
        `It sends ${format(sent)}, and the treasury holds ${format(held)}. It fails unless whoever executes it sends the rest.`,
      ]
    : [];
}

const placeNewProposal = ({ block, config }: Dao, proposer = config.governor) => ({
  id: 0n,
  proposer,
  at: { blockNumber: block.number + 1n, index: 0 },
});

export interface NewProposalFacts extends Foreseen {
  readonly appointees: readonly Hex[];
}

/** All that a review needs of the DAO's votes and of its proposals that were not executed. */
export async function readNewProposalFacts(
  dao: Dao,
  { proposer, isGovernor, patienceMs }: Parties,
): Promise<NewProposalFacts> {
  const { known, ...foreseen } = await foreseeVote(placeNewProposal(dao, proposer), dao, {
    isGovernor,
    hasProposer: proposer !== undefined,
    patienceMs,
  });
  const past = isGovernor ? await provePast(dao) : null;

  return {
    known: { ...past?.json, ...known },
    ...foreseen,
    appointees: listAppointees(dao.history.proposals),
  };
}

type NewProposalReview = Review & {
  readonly reverts: boolean;
  readonly cautions: readonly string[];
  /** Set if it would be Low with a check of the values that it repeats. */
  readonly lacksOnlyGuards?: true;
};

export async function examineNewProposal(
  newProposal: NewProposal,
  dao: Dao,
  tools: Tools,
  parties: Parties,
  facts?: NewProposalFacts,
): Promise<NewProposalReview> {
  const { proposer, isGovernor, hasOtherExecutor = false } = parties;
  const { block, at, config, chainId } = dao;
  const { governor } = config;
  const place = placeNewProposal(dao, proposer);
  const {
    known,
    notKnownYet,
    appointees,
    lacksLogs = false,
  } = facts ?? (await readNewProposalFacts(dao, parties));
  const actions = withinLimits(newProposal.actions);
  const payload = await readPayload(actions, place, dao, tools);

  const hasFailed = tools.simulate.hasFailed({ governor, proposalId: place.id });
  const isForGovernor = isGovernor && !hasOtherExecutor;
  const isRehearsed = isForGovernor && actions !== null && !hasFailed;
  const execution = isRehearsed
    ? await unlessUnanswered(foreseeExecution(actions, newProposal.description ?? "", dao))
    : null;

  const snapshot = snapshotNewProposal({
    dao: config.name,
    chainId,
    observedAt: Number(block.timestamp),
    ...known,
    treasury: dao.treasury && [...dao.treasury],
    ...textOf(newProposal),
    ...payload,
    ...(execution && { execution }),
  });
  const obstacles = [
    ...(isForGovernor ? await listObstacles(newProposal.actions, governor, askAt(at)) : []),
    ...(await listCarriedObstacles(actions ?? [], askAt(at))),
    ...(await warnOfReplacedTargets(actions ?? [], at, appointees)),
  ];
  const vote = {
    ...voteOf(snapshot, governor, ZeroHash as Hex),
    ...warningsOf(newProposal, obstacles),
    conditions: await readConditions(snapshot, at),
  };
  const { bands } = await readGovernor(governor, block, at, [dao.canceller ?? undefined]);
  const { doubts = [] } = accountOf(snapshot) ?? {};
  const lacksOnlyGuards =
    doubts.length > 0 &&
    doubts.every(({ isUnguarded }) => isUnguarded) &&
    scoreDangers(snapshot).scoreBps < Number(bands?.elevatedFrom ?? EXAMPLE_BANDS.elevatedFromBps);

  return {
    ...judge(vote, snapshot, bands, hasFailed || lacksLogs || (isRehearsed && execution === null)),
    ...(notKnownYet.length > 0 && { notKnownYet }),
    ...(lacksOnlyGuards && { lacksOnlyGuards }),
    reverts: snapshot.simulation?.reverts != null,
    cautions: [...warnOfLiquidations(snapshot), ...(isForGovernor ? warnOfMissingEther(snapshot, dao) : [])],
  };
}

/** The review of a proposal that is about to be made, with the names and the warnings that only its author knows of. */
export function addOwnWords(
  { cautions, ...review }: Omit<NewProposalReview, "reverts">,
  names: Readonly<Record<string, string>>,
  more: readonly string[] = [],
): Review {
  const warnings = [...cautions, ...more, ...(review.warnings ?? [])];

  return { ...review, names: { ...names, ...review.names }, ...(warnings.length > 0 && { warnings }) };
}
