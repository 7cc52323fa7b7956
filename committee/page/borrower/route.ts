import type { PoolConfig } from "../../config.ts";
import { messageOf } from "../../lib/errors.ts";
import { MARKET_KIND, feedOf } from "../../chain/roster.ts";
import type { NodeDeps } from "../../node/parts.ts";
import { PROTOCOLS } from "../../pool/protocols.ts";
import type { PageState, VoteState } from "../types.ts";
import { createLoanRoute } from "./answers.ts";
import type { LoanRouteDeps } from "./answers.ts";
import { chanceOfLoan } from "./chance.ts";
import type { SourceOf } from "./chance.ts";
import { forecastsOf } from "./forecasts.ts";
import type { Forecasts } from "./forecasts.ts";
import type { AtBlock, Judge } from "./loans.ts";
import type { Position } from "./position.ts";
import { votesOnLoan } from "./votes.ts";

/** The block that an answer is read at. */
interface Moment extends AtBlock {
  readonly votes: readonly VoteState[];
}

export type BorrowerDeps = Pick<LoanRouteDeps, "keeper" | "checks" | "tripwires"> &
  Pick<NodeDeps, "config" | "rpc" | "store" | "log" | "clock" | "model" | "contexts">;

/** Loans are read at every block. The list of votes costs more to read, and is kept for this long. */
const VOTES_MS = 10_000;

/** Answers GET /api/loan on a member's node, which knows forecasts and votes. */
export function createBorrowerReader(
  deps: BorrowerDeps,
  readState: () => Promise<Pick<PageState, "votes"> | null>,
) {
  const readForecasts = createForecastReader(deps);
  let known: { readonly votes: readonly VoteState[]; readonly until: number } | null = null;

  const read = async () => {
    if (known === null || deps.clock.now() >= known.until) {
      const state = await readState();
      known = state && { votes: state.votes, until: deps.clock.now() + VOTES_MS };
    }

    return known && { votes: known.votes };
  };

  return createLoanRoute(deps, { read, createJudge: (entry) => judgeOf(entry, deps, readForecasts) });
}

type ForecastReader = (now: number) => Promise<Forecasts | null>;

/** Runs the members' models once for each snapshot, when somebody asks. Null where the snapshot is too old to count. */
function createForecastReader({ contexts, config, model, log }: BorrowerDeps): ForecastReader {
  const models = {
    own: model,
    folder: config.model,
    panel: [config.feeds.panel.BTC, config.feeds.panel.ETH],
  };
  const known = new WeakMap<object, Promise<Forecasts | null>>();
  return (now) => {
    const { roster, taker } = contexts.current ?? {};
    const snapshot = taker?.last;
    if (!roster || !snapshot || now > snapshot.block.timestamp + roster.maxAge) return Promise.resolve(null);
    const forecasts =
      known.get(snapshot) ??
      forecastsOf(snapshot, roster.members, models).catch((error: unknown) => {
        log.warn(
          { event: "page.unread", reason: messageOf(error) },
          "The page lacks the members' forecasts.",
        );
        return null;
      });
    known.set(snapshot, forecasts);
    return forecasts;
  };
}

/** What a node adds to the loans of one pool: its members' forecasts, and what open proposals would do. */
function judgeOf(entry: PoolConfig, deps: BorrowerDeps, readForecasts: ForecastReader): Judge<Moment> {
  const sourceOf: SourceOf = (asset) => {
    const { feed, pricedBy } = entry.assets[asset] ?? {};
    const markets = deps.contexts.current?.roster.markets ?? [];
    const market = markets.find(({ kind, subject }) => kind === MARKET_KIND.Collateral && subject === asset);
    if (market !== undefined) return { feed: feedOf(market, deps.config.feeds), isLinked: false };
    return feed && { feed, isLinked: pricedBy !== undefined };
  };
  return async (user, { time, at, votes }) => {
    const [forecasts, effects] = await Promise.all([
      readForecasts(time),
      votesOnLoan(votes, entry, user, deps, at),
    ]);
    return (position) => {
      const { chance, doubts } = chanceOfLoan(position, forecasts, sourceOf);
      return { chance, doubts: [...doubts, ...doubtOfUnit(position, entry)], votes: effects };
    };
  };
}

/** Some pools count in the asset that they lend. */
const doubtOfUnit = ({ assets }: Position, { protocol, assets: named }: PoolConfig): string[] =>
  assets
    .filter(
      ({ asset, debtUsd, isDollar }) =>
        !PROTOCOLS[protocol].countsInUsd && debtUsd > 0 && !isDollar && !named[asset]?.feed,
    )
    .map(
      ({ name }) =>
        `This node has no price feed for ${name}, so amounts may be in ${name} where they say USD.`,
    );
