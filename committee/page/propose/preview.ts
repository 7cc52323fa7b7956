// What a proposal would do, by the code of the command `propose`.
import { assertOutcome, encodeProposal } from "../../proposing/new-proposal.ts";
import type { NewProposal } from "../../proposing/new-proposal.ts";
import {
  CONDITION_CREATION,
  CONDITION_MISSING,
  SHARED_CONDITION,
  canCreateCondition,
} from "../../proposing/unnamed-values.ts";
import type { TripwiresState } from "../../jobs/tripwires/types.ts";
import { ReviewError } from "../../lib/errors.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { silentLogger } from "../../lib/logger.ts";
import type { Remote } from "../../lib/sandbox/messages.ts";
import { connectBooks, unpackDao } from "../../proposals/chain/apart/bridge.ts";
import type { DaoServices, PackedDao } from "../../proposals/chain/apart/bridge.ts";
import { openPublished } from "../../proposals/chain/apart/task.ts";
import type { Dao } from "../../proposals/chain/dao.ts";
import { askAt } from "../../proposals/chain/governors/table.ts";
import { createSimulator } from "../../proposals/chain/simulate.ts";
import { findRefusal, readNeeds } from "./outlook.ts";
import { planAtHead } from "./plan.ts";
import type { PlanInput } from "./plan.ts";
import { listReopened, warnOfReopening } from "./reopened.ts";
import { addOwnWords, examineNewProposal } from "./review-new.ts";
import type { NewProposalFacts, Parties } from "./review-new.ts";
import type { Preview } from "./types.ts";

/** Plain data: a proposal, and what the node knows. */
export interface PreviewInput extends PlanInput {
  readonly dao: PackedDao;
  readonly tripwires: TripwiresState | undefined;
  /** Of the newest block. The DAO may be at an older one, whose simulations earlier previews have begun. */
  readonly headHash: Hex;
}

export type PreviewServices = DaoServices & {
  readFacts(signal: AbortSignal, parties: Parties): Promise<NewProposalFacts>;
};

type Offer = Pick<Preview, "transaction" | "failure" | "creation">;

/** For the token's logs, which take hundreds of requests on a free plan. */
const POWER_PATIENCE_MS = 8_000;

/**
 * Runs in the sandbox. Rejects with ReviewError where the proposal is at fault.
 * @returns null if the DAO's block is not the head, and is too old for this proposal
 */
export async function previewForm(
  input: PreviewInput,
  node: Remote<PreviewServices>,
  signal: AbortSignal,
): Promise<Preview | null> {
  const { form, config, headHash } = input;
  const dao = unpackDao(input.dao, node, signal);
  const { block, at } = dao;

  const plan = await planAtHead(input, dao, headHash);
  if (plan === null) return null;

  const { actions, names, expected, warnings, stops } = plan;
  const newProposal: NewProposal = { description: form.description, actions, warnings };

  const tools = {
    // A simulator remembers failures, and every proposal has the same id.
    simulate: createSimulator(silentLogger, connectBooks(node), config.pools),
    published: openPublished(config.proposals?.sourcify, config.chain.chainId),
  };
  const proposer = form.account === undefined ? undefined : lowerHex(form.account);
  const parties = { proposer, isGovernor: true, patienceMs: POWER_PATIENCE_MS };
  const facts = await node.readFacts(signal, parties);
  const { reverts, ...told } = await examineNewProposal(newProposal, dao, tools, parties, facts);

  const ofPrices = warnOfReopening(listReopened(stops, told), input.tripwires);
  const { notKnownYet = [], ...vote } = addOwnWords(told, names, ofPrices);

  const encode = async (): Promise<Offer> => {
    if (reverts) throw new ReviewError(describeRevert(dao));

    await assertOutcome(expected, newProposal, dao, true);
    if (plan.lacksCondition) return askForCondition(dao);

    return { transaction: await encodeProposal(newProposal, dao), failure: null };
  };
  const offer = await encode().catch((error: unknown): Offer => {
    if (error instanceof ReviewError) return { transaction: null, failure: error.message };
    throw error;
  });
  const { transaction, failure } = offer;

  // What made the calls fail may have been mended since.
  if (failure !== null && headHash !== block.hash) return null;

  const atHead = { ...dao, at: { ...at, blockHash: headHash } };
  return {
    block: { number: Number(block.number), time: Number(block.timestamp) },
    vote,
    notKnownYet,
    ...offer,
    ...(proposer && transaction && { refusal: await findRefusal(transaction, proposer, atHead) }),
    needs: await readNeeds(dao),
    hasDates:
      vote.closesAt > Number(block.timestamp) &&
      (await dao.kind.readTerms(dao.config.governor, askAt(at))).length > 0,
  };
}

async function askForCondition({ at }: Dao): Promise<Offer> {
  const isOffered = await canCreateCondition(at);
  const wayOut = isOffered
    ? "Anybody can create it, once for all users."
    : "Use the command propose with --send, which creates it.";

  return {
    transaction: null,
    failure: `${CONDITION_MISSING} ${wayOut}`,
    ...(isOffered && { creation: { ...CONDITION_CREATION, creates: SHARED_CONDITION } }),
  };
}

const describeRevert = ({ timelock, config }: Dao): string =>
  `A call would fail: check the values, and that ${timelock ?? config.governor} is an admin of the pool, or holds the funds.`;
