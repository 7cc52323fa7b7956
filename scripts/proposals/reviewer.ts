import { join } from "node:path";
import { ZeroHash } from "ethers";
import type { GovernorConfig } from "../../committee/config.ts";
import { meaningOf } from "../../committee/chain/meaning.ts";
import type { Block } from "../../committee/chain/chain-reader.ts";
import { readDao } from "../../committee/proposals/chain/dao.ts";
import type { Dao } from "../../committee/proposals/chain/dao.ts";
import { historyOf } from "../../committee/proposals/chain/governor-log.ts";
import type { GovernorHistory } from "../../committee/proposals/chain/governor-log.ts";
import type { CreatedProposal } from "../../committee/proposals/chain/governors/events.ts";
import { guessCarriedObstacles } from "../../committee/proposals/chain/obstacles.ts";
import { withinLimits } from "../../committee/proposals/chain/payload.ts";
import { createSimulator } from "../../committee/proposals/chain/simulate.ts";
import { openPool } from "../../committee/proposing/pool-calls.ts";
import { snapshotNewProposal } from "../../committee/proposals/snapshot.ts";
import { createPublished } from "../../committee/proposals/chain/published.ts";
import { governorAbi } from "../../committee/lib/abi.ts";
import { ReviewError, messageOf } from "../../committee/lib/errors.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { readOptionalView } from "../../committee/chain/views.ts";
import { examineProposal, judge } from "../../committee/page/review.ts";
import type { Review } from "../../committee/page/review.ts";
import { voteOf } from "../../committee/page/vote.ts";
import type { NewProposal } from "../../committee/proposing/new-proposal.ts";
import { examineNewProposal, textOf, warningsOf } from "../../committee/page/propose/review-new.ts";
import { hasCode } from "../command-line/chain.ts";
import type { Chain } from "../command-line/chain.ts";
import { say } from "../command-line/terminal.ts";
import type { ReadingOptions } from "./commands.ts";
import { openLog } from "./events.ts";
import { bookReaderOf, cacheIn } from "./sources.ts";

export { ReviewError };
export type { NewProposal, Review };

/** Without a chain nothing is simulated, and no old value is known. */
export function reviewCalls(newProposal: NewProposal): Review {
  const actions =
    withinLimits(newProposal.actions)?.map((action) => ({ ...action, value: String(action.value) })) ?? null;
  const { executor } = newProposal;
  const snapshot = snapshotNewProposal({
    dao: "Draft",
    chainId: newProposal.chainId,
    actions,
    ...(executor && { accounts: { governor: executor, executor, treasury: [] } }),
    observedAt: Math.floor(Date.now() / 1_000),
    ...textOf(newProposal),
  });
  const obstacles = actions === null ? [] : guessCarriedObstacles(newProposal.actions);

  return judge(
    {
      ...voteOf(snapshot, snapshot.proposer.address, ZeroHash as Hex),
      ...warningsOf(newProposal, obstacles),
    },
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
  const goOnWithoutLogs = (error: unknown): null => {
    const isUnproposed = options.file !== undefined;
    if (!isUnproposed || meaningOf(error) === null) throw error;

    say(`${messageOf(error).replace(/\.$/, "")}. The file is reviewed without the governor's events.`);
    return null;
  };
  let log = isGovernor ? await openLog(chain, governor, options).catch(goOnWithoutLogs) : null;
  for (const pool of options.pool ?? [])
    await openPool(lowerHex(pool), [], { ...(await chain.pin()).at, reader: rpc });
  const simulate = createSimulator({ warn: () => undefined }, bookReaderOf(chain, options));
  const cache = cacheIn(join(options.cache, "published.json"));
  const published =
    options.sourcify === undefined ? undefined : createPublished(options.sourcify, chainId, cache);

  async function readHistory(block: Block): Promise<GovernorHistory> {
    const history = await log?.read(block, signal).catch(goOnWithoutLogs);
    if (history != null) return history;

    log = null;
    return { ...historyOf([]), ...(isGovernor && { searchedFrom: block.number + 1n }) };
  }

  /** The DAO at the newest block. */
  async function read(): Promise<Dao> {
    // The first reading may take so long that the endpoint forgets its block. The second has little left to do.
    if (log !== null) await readHistory(await rpc.head(signal));
    const { block, at: pinned } = await chain.pin();
    const at = { ...pinned, reader: rpc };
    const name = await readOptionalView(governorAbi.at(governor).name(), at);
    const history = await readHistory(block);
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
      vaults: options.vault?.map(lowerHex),
      pools: options.pool?.map(lowerHex),
      verified: options.configurator === undefined ? [] : [lowerHex(options.configurator)],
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

  const reviewNewProposal = (
    newProposal: NewProposal,
    dao: Dao,
    proposer?: Hex,
  ): ReturnType<typeof examineNewProposal> =>
    examineNewProposal(
      newProposal,
      dao,
      { simulate, published },
      { proposer, isGovernor, hasOtherExecutor: options.executor !== undefined },
    );

  return { read, reviewProposal, reviewNewProposal, log };
}
