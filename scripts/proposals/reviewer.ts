import { join } from "node:path";
import { ZeroHash } from "ethers";
import type { GovernorConfig } from "../../committee/config.ts";
import { readDao } from "../../committee/proposals/chain/dao.ts";
import type { Dao } from "../../committee/proposals/chain/dao.ts";
import { foreseeExecution } from "../../committee/proposals/chain/execution.ts";
import { historyOf } from "../../committee/proposals/chain/governor-log.ts";
import type { CreatedProposal } from "../../committee/proposals/chain/governor-log.ts";
import { askAt } from "../../committee/proposals/chain/governors/table.ts";
import {
  guessCarriedObstacles,
  listCarriedObstacles,
  listObstacles,
} from "../../committee/proposals/chain/obstacles.ts";
import { readPayload, withinLimits } from "../../committee/proposals/chain/payload.ts";
import { draftSnapshot } from "../../committee/proposals/snapshot.ts";
import type { ProposalAction } from "../../committee/proposals/snapshot.ts";
import { createPublished } from "../../committee/proposals/chain/published.ts";
import { listAppointees, warnOfReplacedTargets } from "../../committee/proposals/chain/replaced.ts";
import { createSimulator } from "../../committee/proposals/chain/simulate.ts";
import { titleOf } from "../../committee/proposals/chain/snapshot.ts";
import { governorAbi } from "../../committee/lib/abi.ts";
import { BreakwaterError } from "../../committee/lib/errors.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { readOptionalView } from "../../committee/chain/views.ts";
import { examineProposal, judge, notePartialSearch } from "../../committee/page/review.ts";
import type { Review } from "../../committee/page/review.ts";
import { readConditions, readGovernor, voteOf } from "../../committee/page/vote.ts";
import { hasCode } from "../command-line/chain.ts";
import type { Chain } from "../command-line/chain.ts";
import type { ReadingOptions } from "./commands.ts";
import { openLog } from "./events.ts";
import { foreseeVote } from "./foresee.ts";
import { bookReaderOf, cacheIn } from "./sources.ts";

/** A proposal or a draft cannot be reviewed or made. */
export class ReviewError extends BreakwaterError<"REVIEW_REFUSED"> {
  constructor(message: string, cause?: unknown) {
    super("REVIEW_REFUSED", message, {}, cause);
  }
}

/** Calls that nobody has proposed yet. */
export interface Draft {
  /** Null where the file has no text. */
  readonly description: string | null;
  readonly actions: readonly ProposalAction[];
  /** The chain that the file is for, if it says. */
  readonly chainId?: number | undefined;
  /** Who makes the calls, if the file says. */
  readonly executor?: Hex | undefined;
  /** Where the tool that sends the file sends something else than the file seems to say. */
  readonly warnings?: readonly string[];
}

export type { Review };

const textOf = ({ description }: Draft) => ({
  description,
  title: description === null ? "Draft" : titleOf(description),
});

const warningsOf = ({ warnings = [] }: Draft, obstacles: readonly string[]): Pick<Review, "warnings"> =>
  warnings.length + obstacles.length > 0 ? { warnings: [...warnings, ...obstacles] } : {};

/** Without a chain nothing is simulated, and no old value is known. */
export function reviewCalls(draft: Draft): Review {
  const actions =
    withinLimits(draft.actions)?.map((action) => ({ ...action, value: String(action.value) })) ?? null;
  const { executor } = draft;
  const snapshot = draftSnapshot({
    dao: "Draft",
    chainId: draft.chainId,
    actions,
    ...(executor && { accounts: { governor: executor, executor, treasury: [] } }),
    observedAt: Math.floor(Date.now() / 1_000),
    ...textOf(draft),
  });
  const obstacles = actions === null ? [] : guessCarriedObstacles(draft.actions);

  return judge(
    { ...voteOf(snapshot, snapshot.proposer.address, ZeroHash as Hex), ...warningsOf(draft, obstacles) },
    snapshot,
    null,
  );
}

/** A node's default. */
const FRESH_BLOCKS = 7_200n;

/**
 * Reads a DAO as a node with these settings does.
 * @param governor or whoever makes the calls, where there is none
 */
export async function openReviewer(chain: Chain, governor: Hex, options: ReadingOptions) {
  const { chainId, rpc, signal } = chain;
  const isGovernor = options.governor !== undefined;
  if (isGovernor && !(await hasCode(rpc, governor, "latest", signal)))
    throw new ReviewError(
      `There is no contract at ${governor} on chain ${chainId}: check --governor and --rpc.`,
    );
  const log = isGovernor ? await openLog(chain, governor, options) : null;
  const simulate = createSimulator({ warn: () => undefined }, bookReaderOf(chain, options));
  const cache = cacheIn(join(options.cache, "published.json"));
  const published =
    options.sourcify === undefined ? undefined : createPublished(options.sourcify, chainId, cache);

  /** The DAO at the newest block. */
  async function read(): Promise<Dao> {
    // The first reading may take so long that the endpoint forgets its block. The second has little left to do.
    await log?.read(await rpc.head(signal), signal);
    const { block, at: pinned } = await chain.pin();
    const at = { ...pinned, reader: rpc };
    const name = await readOptionalView(governorAbi.at(governor).name(), at);
    const history = (await log?.read(block, signal)) ?? historyOf([]);
    const config: GovernorConfig = {
      governor,
      name: typeof name === "string" && name !== "" ? name.slice(0, 60) : governor,
      fromBlock: options["from-block"] ?? 0,
      canceller: options.canceller && lowerHex(options.canceller),
      treasury: options.treasury.map(lowerHex),
      tokens: options.token.map(({ address, feed }) => ({
        address: lowerHex(address),
        feed: lowerHex(feed),
      })),
      verified: [],
      established: [],
      functions: [],
    };
    const dao = await readDao({ config, chainId, freshBlocks: FRESH_BLOCKS, history, block, at });
    if (isGovernor && dao.token === null && dao.timelock === null && history.proposals.length === 0)
      throw new ReviewError(
        `${governor} is no OpenZeppelin Governor and no Governor Bravo: check --governor.`,
      );
    if (config.tokens.length > 0 && dao.treasury === null)
      throw new ReviewError("A token of the treasury, or its feed, does not answer: check --token.");
    if (config.canceller !== undefined && dao.canceller !== config.canceller)
      throw new ReviewError(
        `${config.canceller} does not gate ${governor} now: it needs its role and its activation. Correct --canceller, or leave it out.`,
      );
    return dao;
  }

  async function reviewProposal(proposal: CreatedProposal, dao: Dao): Promise<Review> {
    const readReview = await examineProposal(proposal, dao, { simulate, published });
    return readReview(dao);
  }

  async function reviewDraft(
    draft: Draft,
    dao: Dao,
    proposer?: Hex,
  ): Promise<Review & { readonly reverts: boolean }> {
    const { block, at, config } = dao;
    const place = {
      id: 0n,
      proposer: proposer ?? governor,
      at: { blockNumber: block.number + 1n, index: 0 },
    };
    const { known, notKnownYet } = await foreseeVote(place, dao, {
      isGovernor,
      hasProposer: proposer !== undefined,
    });
    const actions = withinLimits(draft.actions);
    const payload = await readPayload(actions, place, dao, { simulate, published });

    const hasFailed = simulate.hasFailed({ governor, proposalId: place.id });
    const isForGovernor = isGovernor && options.executor === undefined;
    const execution =
      isForGovernor && actions !== null && !hasFailed
        ? await foreseeExecution(actions, draft.description ?? "", dao)
        : null;

    const snapshot = draftSnapshot({
      dao: config.name,
      chainId,
      observedAt: Number(block.timestamp),
      ...known,
      treasury: dao.treasury && [...dao.treasury],
      ...textOf(draft),
      ...payload,
      ...(execution && { execution }),
    });
    const obstacles = [
      ...(isForGovernor ? await listObstacles(draft.actions, governor, askAt(at)) : []),
      ...(await listCarriedObstacles(actions ?? [], askAt(at))),
      ...(await warnOfReplacedTargets(actions ?? [], at, listAppointees(dao.history.proposals))),
    ];
    const vote = {
      ...voteOf(snapshot, governor, ZeroHash as Hex),
      ...warningsOf(draft, obstacles),
      conditions: await readConditions(snapshot, at),
    };
    const { bands } = await readGovernor(governor, block, at, [dao.canceller ?? undefined]);
    return {
      ...notePartialSearch(judge(vote, snapshot, bands, hasFailed), dao.history),
      ...(notKnownYet.length > 0 && { notKnownYet }),
      reverts: snapshot.simulation?.reverts != null,
    };
  }

  return { read, reviewProposal, reviewDraft, log, tools: { simulate, published } };
}
