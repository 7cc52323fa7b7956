import type { PoolConfig } from "../../config.ts";
import { messageOf } from "../../lib/errors.ts";
import { isHex, lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { MARKET_KIND, feedOf } from "../../market/roster.ts";
import type { NodeDeps } from "../../parts.ts";
import { PROTOCOLS } from "../../pool/protocols.ts";
import { refuse } from "../report.ts";
import type { PageState, VoteState } from "../types.ts";
import { chanceOfLoan } from "./chance.ts";
import type { SourceOf } from "./chance.ts";
import { forecastsOf } from "./forecasts.ts";
import type { Forecasts } from "./forecasts.ts";
import { createPoolReader } from "./loans.ts";
import type { AtBlock, Judge } from "./loans.ts";
import type { Position } from "./position.ts";
import type { BorrowerState } from "./types.ts";
import { votesOnLoan } from "./votes.ts";

/** All answers within this time are read at one block, and each address once. */
const SPELL_MS = 15_000;
/** Addresses that are read in a spell. More would take the endpoints from the rounds. */
const MOST_ADDRESSES = 10;
const LONGEST_MS = 45_000;

/** The block that answers are read at for a while. */
interface Moment extends AtBlock {
  readonly block: number;
  readonly votes: readonly VoteState[];
}

export type BorrowerDeps = Pick<
  NodeDeps,
  "config" | "rpc" | "store" | "log" | "clock" | "model" | "contexts"
>;

/** Answers GET /api/loan. */
export function createBorrowerReader(
  deps: BorrowerDeps,
  readState: () => Promise<Pick<PageState, "votes"> | null>,
) {
  const { config, rpc, clock } = deps;
  const readForecasts = createForecastReader(deps);
  const source = { ...deps, deleverager: config.deleverager?.address };
  const pools = config.pools.map((entry) =>
    createPoolReader(entry, source, judgeOf(entry, deps, readForecasts)),
  );
  const readMoment = async (): Promise<Moment | null> => {
    const signal = AbortSignal.timeout(LONGEST_MS);
    const [state, { hash: blockHash, number, timestamp }] = await Promise.all([
      readState(),
      rpc.head(signal),
    ]);
    const at = { reader: rpc, multicall: config.chain.multicall, blockHash, signal };
    return state && { time: Number(timestamp), block: Number(number), at, votes: state.votes };
  };
  const begin = () => ({
    endsAt: clock.now() + SPELL_MS,
    moment: readMoment(),
    answers: new Map<Hex, Promise<BorrowerState | null>>(),
  });
  let spell: ReturnType<typeof begin> | null = null;
  return async (query: URLSearchParams): Promise<BorrowerState | null> => {
    const asked = query.get("address");
    if (!isHex(asked, 20))
      return refuse("Name an address, 0x and 40 hexadecimal digits: /api/loan?address=ADDRESS.");
    const address = lowerHex(asked);
    if (spell === null || clock.now() >= spell.endsAt) spell = begin();
    const { moment, answers } = spell;
    if (!answers.has(address) && answers.size >= MOST_ADDRESSES)
      return refuse("This node is asked about many loans. Try again in a few seconds.");
    const answer =
      answers.get(address) ??
      moment.then(
        async (now) =>
          now && {
            address,
            time: now.time,
            block: now.block,
            pools: (await Promise.all(pools.map((read) => read(address, now)))).map((pool) => ({
              ...pool,
              words: PROTOCOLS[pool.protocol].words,
            })),
          },
      );
    answers.set(address, answer);
    return answer;
  };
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
