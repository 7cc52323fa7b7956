import { NOBODY } from "../chain/logs.ts";
import type { Config } from "../config.ts";
import { feedAbi, guardianAbi, oracleAbi, stewardAbi, votesAbi } from "../lib/abi.ts";
import type { PinnedReader } from "../market/chain-reader.ts";
import { toPrice } from "../market/closes.ts";
import { MARKET_KIND, feedOf } from "../market/roster.ts";
import type { Market, Roster } from "../market/roster.ts";
import { readOptionalViews, view } from "../market/views.ts";
import { decodeMessage } from "../network/messages.ts";
import { unpackScores } from "../report/scores.ts";
import type { PoolReport } from "../scores/pool.ts";
import type { RoundRecord } from "../round/round.ts";
import type { Store } from "../store/sqlite.ts";
import { RUNGS } from "./types.ts";
import type { MarketState, PoolState, ScoreState } from "./types.ts";

const STATUSES = [null, "stale", "degraded", "fresh"] as const;

interface ScoreTuple {
  readonly score: bigint;
  readonly spread: bigint;
  readonly contributors: bigint;
  readonly observedAt: bigint;
}

/** What `score(marketId)` of an oracle answers; null where it has none. */
export function toScore(answer: unknown): ScoreState | null {
  if (answer === null || answer === undefined) return null;
  const [record, number] = answer as readonly [ScoreTuple, bigint];
  const status = STATUSES[Number(number)] ?? null;
  if (status === null) return null;
  return {
    scoreBps: Number(record.score),
    spreadBps: Number(record.spread),
    contributors: Number(record.contributors),
    observedAt: Number(record.observedAt),
    status,
  };
}

interface MarketsDeps {
  readonly config: Pick<Config, "chain" | "feeds" | "hooks">;
  readonly store: Pick<Store, "observationsOf">;
}

/** Every market of the roster at one block, with what the newest round says of them. */
export function readMarkets(
  { markets }: Pick<Roster, "markets">,
  round: Pick<RoundRecord, "round" | "scores"> | null,
  { config: { chain, feeds, hooks }, store }: MarketsDeps,
  at: PinnedReader,
): Promise<readonly MarketState[]> {
  // Where nobody is, nobody answers.
  const { steward = NOBODY, guardian = chain.guardian ?? NOBODY } = hooks ?? {};
  const said = round === null ? [] : saidIn(round.round, markets.length, store);
  const read = async (market: Market, i: number): Promise<MarketState> => {
    const { id, subject, kind, target, thresholdBps: fallBps, horizonSeconds } = market;
    const feed = feedOf(market, feeds);
    const views = [
      view(oracleAbi, chain.oracle, "score", [id]),
      view(votesAbi, subject, "symbol"),
      ...["latestRoundData", "decimals"].map((name) => view(feedAbi, feed, name)),
      ...["preview", "policyOf"].map((name) => view(stewardAbi, steward, name, [id])),
      view(guardianAbi, guardian, "preview", [id]),
    ];
    const [score, symbol, latest, decimals, preview, policy, ladder] = await readOptionalViews(views, at);
    const answer = (latest as { readonly answer: bigint } | null)?.answer;
    const pool = round?.scores.find(({ marketId }) => marketId === id)?.pool;
    return {
      id,
      fallBps,
      horizonSeconds,
      kind: kind === MARKET_KIND.Pool ? "pool" : "price",
      name: typeof symbol === "string" ? symbol : target,
      pool: pool === undefined ? null : toPool(pool),
      score: toScore(score),
      members: said.map(({ member, scores }) => ({ member, scoreBps: scores[i]?.scoreBps ?? null })),
      priceUsd:
        answer === undefined || typeof decimals !== "bigint" ? null : toPrice(answer, Number(decimals)),
      ...limitsOf(preview as Preview | null, policy as Policy | null),
      rung: ladder === null ? null : (RUNGS[Number((ladder as readonly bigint[])[0])] ?? null),
    };
  };
  return Promise.all(markets.map(read));
}

const toPool = ({ debtUsd, badDebtUsd, falls }: PoolReport): PoolState => ({
  debtUsd,
  badDebtUsd,
  falls: falls.map((fall) => ({
    fallBps: fall.fallBps,
    liquidatedUsd: fall.liquidatedUsd,
    badDebtUsd: fall.badDebtUsd,
  })),
});

/** What the members signed in a round, as far as this node heard of it. */
const saidIn = (round: bigint, markets: number, store: MarketsDeps["store"]) =>
  store.observationsOf(round).flatMap(({ member, payload }) => {
    const message = decodeMessage(payload);
    const scores =
      message?.type === "reveal" ? unpackScores(message.signed.observation.scores, markets) : null;
    return scores === null ? [] : [{ member, scores }];
  });

/** As the steward answers; its first parameter is the LTV. */
type Preview = readonly [outlooks: readonly { readonly current: bigint }[]];
interface Policy {
  readonly bands: readonly { readonly enter: bigint }[];
  readonly rules: readonly { readonly anchor: bigint }[];
}

/** The LTV that the protocol reports beside the one that the DAO set for calm times, and the risk that lowers it. */
function limitsOf(
  preview: Preview | null,
  policy: Policy | null,
): Pick<MarketState, "ltv" | "tightensFromBps"> {
  const [now, calm] = [preview?.[0][0]?.current, policy?.rules[0]?.anchor ?? 0n];
  const first = policy?.bands[0]?.enter;
  return {
    ltv: now === undefined || calm === 0n ? null : { nowBps: Number(now), calmBps: Number(calm) },
    tightensFromBps: first === undefined ? null : Number(first),
  };
}
