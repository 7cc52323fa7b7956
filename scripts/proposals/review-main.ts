import { io } from "../../committee/lib/command-line/io.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Block } from "../../committee/chain/chain-reader.ts";
import { findClass, isAtLeast } from "../../committee/jobs/governance/news.ts";
import { warnOfOverlaps } from "../../committee/lib/overlaps.ts";
import type { PageState, RiskClass } from "../../committee/page/types.ts";
import { daoFor } from "../../committee/proposals/chain/dao.ts";
import { openChain } from "../command-line/chain.ts";
import type { Chain } from "../command-line/chain.ts";
import { keepTalking, say } from "../command-line/terminal.ts";
import { LostProposalError, choose, listOpenSettings } from "./choose.ts";
import type { ReviewOptions } from "./commands.ts";
import type { ProposalFile } from "../../committee/proposing/file/proposal-file.ts";
import { ReviewError, openReviewer, reviewCalls } from "./reviewer.ts";
import type { Review } from "./reviewer.ts";
import { asMarkdown, asText } from "./text.ts";

interface Reviews {
  /** Null without an endpoint. */
  readonly chainId: number | null;
  readonly block: Block | null;
  readonly proposals: readonly Review[];
  /** Why proposals may be under way that are not among these. */
  readonly missing?: string;
  /** What "none is under way" rests on. */
  readonly searched?: string;
  /** Whether the search of the governor's events is not finished. */
  readonly isPartial?: boolean;
}

/** @param newProposal what the file of the options holds */
export async function main(options: ReviewOptions, newProposal?: ProposalFile): Promise<number> {
  const chain = options.rpc === undefined ? undefined : await openChain(options.rpc, options.multicall);
  try {
    if (options.watch && chain !== undefined && options.governor !== undefined) {
      await (await import("./watch.ts")).watch(chain, options.governor, options);
      return 0;
    }

    const offline = {
      chainId: null,
      block: null,
      proposals: newProposal && !chain ? [reviewCalls(newProposal)] : [],
    };
    const review = chain
      ? await keepTalking(() => reviewerOf(chain, newProposal, options))
      : () => Promise.resolve(offline);
    const reviews: Reviews = await keepTalking(review);
    const { missing, proposals } = reviews;
    if (missing !== undefined && proposals.length === 0) throw new ReviewError(missing);
    if (options.page) await serve(reviews, review, options.port ?? 0);
    else io.stdout.write(options.json ? toJson(reviews) : toText(reviews, options.markdown));
    if (missing !== undefined && !options.page) throw new ReviewError(missing);

    const whyNoLoans = options.loans ? explainSkippedLoans(newProposal, chain) : undefined;
    const least = options["fail-from"];
    const code = least === undefined ? 0 : failFrom(least, reviews, whyNoLoans);
    if (whyNoLoans !== undefined) say(whyNoLoans);
    if (reviews.searched !== undefined && proposals.length > 0) say(describeUnprovenSearch(reviews.searched));

    return code;
  } finally {
    chain?.rpc.close();
  }
}

function explainSkippedLoans(
  newProposal: ProposalFile | undefined,
  chain: Chain | undefined,
): string | undefined {
  if (chain === undefined) return "Without an endpoint, --loans finds no loans: name one with --rpc.";

  return newProposal?.actions.some(({ delegatecall }) => delegatecall)
    ? "A delegatecall is not simulated, so its effect on the loans is unknown: list the calls one by one."
    : undefined;
}

const describeUnprovenSearch = (searched: string): string =>
  `Proposals were sought only${searched}. An endpoint may leave out old logs without an error: name one that keeps them all, and no --from-block.`;

/** 1 says that the review failed, and 2 that the command line is wrong. */
const EXIT_RISKY = 3;

function failFrom(
  least: RiskClass,
  { proposals, isPartial = false, searched }: Reviews,
  whyNoLoans: string | undefined,
): number {
  const count = proposals.filter((proposal) => isAtLeast(findClass(proposal), least)).length;
  if (count === 0 && proposals.some(({ isGateUnknown }) => isGateUnknown))
    throw new ReviewError(
      "A risk gate may have given a proposal a worse class, and the endpoint does not list the timelock's cancellers: name --canceller, or read all of the governor's events from an endpoint that keeps them.",
    );
  if (count === 0 && proposals.length > 0 && isPartial)
    throw new ReviewError(
      "The events that were not searched may give a proposal a worse class: allow more --requests.",
    );
  if (count === 0 && searched !== undefined) throw new ReviewError(describeUnprovenSearch(searched));
  if (count === 0 && whyNoLoans !== undefined) throw new ReviewError(whyNoLoans);
  if (count === 0 && proposals.some(({ isUnread }) => isUnread))
    throw new ReviewError(
      "Calls that were not simulated, or loans and voting power that were not read, may give a proposal a worse class: see what the review has not checked. Name an endpoint that takes state overrides and keeps logs, and add --loans.",
    );
  if (count === 0) return 0;

  say(
    `${count === 1 ? "1 proposal is" : `${count} proposals are`} ${least}${least === "Strict" ? "" : " or worse"}.`,
  );
  return EXIT_RISKY;
}

const toJson = ({ chainId, block, proposals, missing }: Reviews): string =>
  `${JSON.stringify({ chainId, block: block && Number(block.number), proposals, missing })}\n`;

const toText = ({ proposals, searched = "" }: Reviews, isMarkdown: boolean): string =>
  proposals.length === 0
    ? `No proposal is under way${searched}. Name the id of an earlier one to review it.\n`
    : proposals.map(isMarkdown ? asMarkdown : asText).join("\n\n");

async function reviewerOf(
  chain: Chain,
  newProposal: ProposalFile | undefined,
  options: ReviewOptions,
): Promise<() => Promise<Reviews>> {
  const { chainId } = chain;
  if (newProposal?.chainId !== undefined && newProposal.chainId !== chainId)
    throw new ReviewError(
      `${options.file ?? ""} is for chain ${newProposal.chainId}, and the endpoint serves ${chainId}: name another --rpc.`,
    );
  const acting = options.governor ?? options.executor ?? newProposal?.executor;
  if (acting === undefined)
    throw new ReviewError(
      `${options.file ?? ""} does not say who makes its calls: add --governor or --executor.`,
    );
  const reviewer = await openReviewer(chain, lowerHex(acting), options);
  return async () => {
    const dao = await daoFor(newProposal ?? {}, await reviewer.read());
    const place = {
      chainId,
      block: dao.block,
      isPartial: dao.history.searchedFrom !== undefined,
    };
    const timelock = options.executor ? lowerHex(options.executor) : dao.timelock;
    if (newProposal) {
      const review = await reviewer.reviewNewProposal(newProposal, { ...dao, timelock });
      return { ...place, proposals: [warnOfOverlaps(review, await listOpenSettings(dao))] };
    }
    const { chosen, ...doubts } = await choose(dao, options.id, options["from-block"]).catch(
      (error: unknown) => {
        if (error instanceof LostProposalError) reviewer.log?.forget();
        throw error;
      },
    );
    // The endpoint may have kept events to itself, and the next run should not inherit the gap.
    if (doubts.missing !== undefined) reviewer.log?.forget();
    const proposals: Review[] = [];
    for (const one of chosen) proposals.push(await reviewer.reviewProposal(one, dao));

    const open = options.id === undefined ? proposals : await listOpenSettings(dao);
    return { ...place, proposals: proposals.map((one) => warnOfOverlaps(one, open)), ...doubts };
  };
}

/** The page asks often, and a review takes many requests. */
const KEPT_MS = 15_000;

/** Serves the page until the process is told to stop. */
async function serve(first: Reviews, review: () => Promise<Reviews>, port: number): Promise<void> {
  const { startPage } = await import("../../committee/page/listener.ts");
  let [newest, readAt] = [first, Date.now()];
  const state = (): Promise<PageState> => {
    if (Date.now() - readAt > KEPT_MS) {
      readAt = Infinity;
      // The page says itself how old its block is.
      void review()
        .then(
          (read) => (newest = read),
          () => undefined,
        )
        .finally(() => (readAt = Date.now()));
    }
    return Promise.resolve(stateOf(newest));
  };
  const server = await startPage({
    listen: `127.0.0.1:${port}`,
    shows: "node",
    routes: { "/api/state": state },
  });
  say(`The web app is at http://${server.address}/ until you press Ctrl-C.`);
  await io.waitForStop();
  await server.close();
}

const stateOf = ({ chainId, block, proposals, missing }: Reviews): PageState => ({
  ...(missing !== undefined && { missingVotes: missing }),
  chainId: chainId ?? 0,
  block: {
    number: Number(block?.number ?? 0),
    hash: block?.hash ?? "0x",
    time: Number(block?.timestamp ?? Math.floor(Date.now() / 1_000)),
  },
  committee: { members: 0, needed: 0, maxAgeSeconds: 0, round: null, seats: [], checks: [] },
  markets: [],
  votes: proposals,
  acts: [],
  outcomes: null,
});
