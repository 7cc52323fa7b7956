import type { Config } from "../config.ts";
import { ledgerAbi } from "../lib/abi.ts";
import { messageOf } from "../lib/errors.ts";
import type { HealthCheck, StatusServer } from "../lib/http-server.ts";
import type { PinnedReader } from "../chain/chain-reader.ts";
import { MARKET_KIND, feedOf } from "../chain/roster.ts";
import type { Roster } from "../chain/roster.ts";
import { readOptionalViews } from "../chain/views.ts";
import type { NodeDeps } from "../node/parts.ts";
import type { LoanKeeper } from "../jobs/deleverager/service.ts";
import type { RoundRecord } from "../jobs/rounds/round.ts";
import type { Store } from "../store/sqlite.ts";
import { createActsReader } from "./acts.ts";
import { createBorrowerReader } from "./borrower/route.ts";
import { createCheckReader, createGroundsReader } from "./check.ts";
import { openDashboard } from "./dashboard/routes.ts";
import { ListedVotes, joinMissing } from "./listed-votes.ts";
import { readMarkets } from "./markets.ts";
import { createModelLabels } from "./model-labels.ts";
import { outcomesOf } from "./outcomes.ts";
import { createHistoryReader, createPastReader } from "./past.ts";
import type { PastReader } from "./past.ts";
import { addProposing } from "./propose/routes.ts";
import type { ProposingDeps } from "./propose/daos.ts";
import { readShadow } from "./shadow.ts";
import { openStatus } from "./status/route.ts";
import type { NetworkStatus } from "./status/types.ts";
import { createTrialReader } from "./trial.ts";
import { attendanceOf } from "./types.ts";
import type { CommitteeState, PageState, WatchedVotes } from "./types.ts";
import { addVoteRoutes, listDaos } from "./vote-routes.ts";
import { createVotesReader, listNews } from "./votes.ts";

/** What the page shows of a running node. */
interface PageDeps extends NodeDeps, Pick<ProposingDeps, "findDao" | "openSlowRpc"> {
  readonly checks: () => readonly HealthCheck[];
  readonly lastRound: () => RoundRecord | null;
  /** The node's own. */
  readonly keeper?: LoanKeeper | undefined;
  readonly tripwires?: () => PageState["tripwires"];
  readonly network?: () => NetworkStatus | undefined;
  readonly watched?: () => WatchedVotes | undefined;
}

/** Serves the public page; null where the configuration asks for none. */
export async function openPage(deps: PageDeps): Promise<StatusServer | null> {
  const { page } = deps.config;
  if (page === undefined) return null;
  // The bundler is loaded only where there is a page.
  const { startPage } = await import("./listener.ts");
  const { openTimeline } = await import("./timeline/routes.ts");
  const readPast = createPastReader(deps);
  const readState = createStateReader(deps, readPast);
  const dashboard = openDashboard(deps, {
    readPast,
    findFeed: (pool, asset) => {
      const market = deps.contexts.current?.roster.markets.find(
        ({ kind, target, subject }) =>
          kind === MARKET_KIND.Collateral && target === pool && subject === asset,
      );
      return market && feedOf(market, deps.config.feeds);
    },
  });
  const timeline = openTimeline({
    ...deps,
    listMarkets: () => deps.contexts.current?.roster.markets,
    readVotes: async () => (await readState())?.votes ?? [],
  });
  const status = openStatus(deps);
  const routes = {
    ...timeline.routes,
    ...dashboard.routes,
    "/api/state": readState,
    "/api/status": status.route,
    "/api/network": () =>
      Promise.resolve({ committee: deps.config.chain.committee, network: deps.network?.() }),
    "/api/history": createHistoryReader(readPast),
    "/api/check": createCheckReader(deps),
    "/api/loan": createBorrowerReader(deps, readState),
    "/api/grounds": createGroundsReader(deps),
  };
  const input = {
    listen: page.listen,
    shows: "node",
    routes,
    background: [dashboard, timeline, status],
  } as const;
  const listMarketIds = () => deps.contexts.current?.roster.markets.map(({ id }) => id) ?? [];

  const proposing = addProposing(input, { ...deps, readBook: dashboard.readBook, listMarketIds });

  return startPage(addVoteRoutes(proposing, deps));
}

const LONGEST_MS = 15_000;

/**
 * Everything that the page shows, at the newest block. It is read when somebody asks, and once a block however many do;
 * null as long as this node knows no committee.
 */
function createStateReader(deps: PageDeps, readPast: PastReader): () => Promise<PageState | null> {
  const { config, rpc } = deps;
  const { chainId, multicall } = config.chain;
  const readActs = createActsReader(deps);
  const votes = new ListedVotes(createVotesReader(deps), () => listDaos(deps));
  const labels = createModelLabels(deps);
  const readTrial = createTrialReader(deps, labels);
  /** The newest round that came to scores: the next one begins without any. */
  let scored: RoundRecord | null = null;
  let last: { readonly key: string; readonly state: PageState } | null = null;
  let reading: Promise<PageState | null> | null = null;

  const read = async (): Promise<PageState | null> => {
    const signal = AbortSignal.timeout(LONGEST_MS);
    const roster = deps.contexts.current?.roster;
    if (roster === undefined) return null;
    const block = await rpc.head(signal);
    const [round, checks] = [deps.lastRound(), deps.checks()];
    if (round !== null && round.scores.length > 0) scored = round;
    const past = readPast();
    const watched = deps.watched?.();
    const news = [listNews(watched), votes.found];
    const key = JSON.stringify([block.hash, round?.outcome, round?.members, checks, past === null, news]);
    const tripwires = deps.tripwires?.();
    const trial = readTrial(block, roster);
    if (last?.key === key)
      return {
        ...last.state,
        tripwires,
        trial: await trial,
        ...(await readActs(block, last.state.markets, roster.roundLength)),
      };
    const at = { reader: rpc, multicall, blockHash: block.hash, signal };
    const [markets, committee, shadow] = await Promise.all([
      readMarkets(roster, scored, deps, at),
      readCommittee(roster, round, deps, at),
      readShadow(roster, deps, at).catch((error: unknown) => {
        const fields = { event: "page.unread", reason: messageOf(error) };
        deps.log.warn(fields, "The page leaves out the model in shadow.");
        return undefined;
      }),
    ]);
    const state: PageState = {
      chainId,
      block: { number: Number(block.number), hash: block.hash, time: Number(block.timestamp) },
      committee: { ...committee, checks },
      markets,
      ...joinMissing(await votes.read(block, markets, at, watched), missingIn(config, checks).missingVotes),
      ...(await readActs(block, markets, roster.roundLength)),
      outcomes: past && outcomesOf([...past.values()]),
      tripwires,
      shadow,
      trial: await trial,
      seatedModels: roster.members.map(({ modelHash }) => labels.find(modelHash)),
    };
    last = { key, state };
    return state;
  };

  return () => {
    reading ??= read().finally(() => {
      reading = null;
    });
    // A block that is old says so itself: better than none, where no endpoint answers.
    return reading.catch((error: unknown) => {
      deps.log.warn({ event: "page.unread", reason: messageOf(error) }, "The page shows an older block.");
      if (last === null) throw error;

      // These need no request, so they are never old.
      const committee = { ...last.state.committee, checks: deps.checks() };
      return { ...last.state, committee, tripwires: deps.tripwires?.() };
    });
  };
}

/** The page lists only the proposals that this node has scored. */
export function missingIn(
  { proposals }: Pick<Config, "proposals">,
  checks: readonly HealthCheck[],
): Pick<PageState, "missingVotes"> {
  if (proposals === undefined)
    return { missingVotes: "This node follows no governor, so it knows of no votes." };
  const isBehind = checks.some(({ name, ok }) => name === "proposals" && !ok);
  return isBehind
    ? {
        missingVotes: "This node could not score every proposal in its last round: some may be missing here.",
      }
    : {};
}

interface CommitteeDeps {
  readonly config: Pick<Config, "ledger">;
  readonly store: Pick<Store, "observationsOf">;
}

/** Rounds in which attendance is counted: a day of hourly ones. */
const ROUNDS = 24;
/** A Brier loss of one, in bps squared. */
const ONE = 1e8;

/** Who sits in the committee, who was heard lately, and how good each has been. */
export async function readCommittee(
  { members, quorum, maxAge }: Roster,
  round: RoundRecord | null,
  { config: { ledger }, store }: CommitteeDeps,
  at: PinnedReader,
): Promise<Omit<CommitteeState, "checks">> {
  // A round in which nobody was heard says nothing of anybody.
  const heard = Array.from({ length: round === null ? 0 : ROUNDS }, (_, back) =>
    store.observationsOf((round?.round ?? 0n) - BigInt(back)).map(({ member }) => member),
  ).filter((seats) => seats.length > 0);
  const views = ledger && members.map(({ signer }) => ledgerAbi.at(ledger.address).standingOf(signer));
  const standings = views === undefined ? [] : await readOptionalViews(views, at);

  return {
    ...(ledger === undefined && { isUnrated: true }),
    members: members.filter(({ suspended }) => !suspended).length,
    needed: quorum,
    maxAgeSeconds: Number(maxAge),
    round: round && {
      number: Number(round.round),
      outcome: round.outcome ?? null,
      reason: round.reason ?? null,
      members: round.members,
    },
    seats: members.map(({ index, suspended, weightBps }, i) => ({
      member: index,
      suspended,
      weightBps,
      ...attendanceOf(index, heard),
      brierLoss: lossOf(standings[i] ?? null),
    })),
  };
}

interface Standing {
  readonly events: bigint;
  readonly loss: bigint;
}

const lossOf = (standing: Standing | null): number | null =>
  standing === null || standing.events === 0n ? null : Number(standing.loss) / Number(standing.events) / ONE;
