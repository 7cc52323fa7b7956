import { NOBODY } from "../chain/logs.ts";
import type { Config } from "../config.ts";
import { capsAbi, feedAbi, guardianAbi, lendingPauseAbi, oracleAbi, stewardAbi } from "../lib/abi.ts";
import type { Said } from "../lib/calls.ts";
import { currencySymbolOf } from "../lib/currency.ts";
import type { Hex } from "../lib/hex.ts";
import { NATIVE } from "../lib/token.ts";
import { sentence } from "../lib/words.ts";
import type { PinnedReader } from "../chain/chain-reader.ts";
import { toPrice } from "../chain/feeds/closes.ts";
import { ALL_COLLATERAL, MARKET_KIND, WRITE_OFFS, feedOf } from "../chain/roster.ts";
import type { Market, Roster } from "../chain/roster.ts";
import { readOptionalView, readOptionalViews, readViews } from "../chain/views.ts";
import { decodeMessage } from "../consensus/network/messages.ts";
import { configuratorAbi, decodeConfiguration, hasReserve, poolAbi, providerAbi } from "../pool/aave/abi.ts";
import { readSymbol, viewSymbol } from "../pool/symbols.ts";
import { unpackScores } from "../consensus/report/scores.ts";
import type { PoolReport } from "../scoring/scores/pool/report.ts";
import { SCORE_KINDS, whyUnsupported } from "../scoring/scores/table.ts";
import { RUNGS as ORDERED_RUNGS } from "../consensus/orders/order.ts";
import { countKeptOrders } from "../jobs/tripwires/freeze-order.ts";
import type { RoundRecord } from "../jobs/rounds/round.ts";
import type { Store } from "../store/sqlite.ts";
import { RUNGS } from "./types.ts";
import type { MarketState, PoolState, ScoreState } from "./types.ts";

const STATUSES = [null, "stale", "degraded", "fresh"] as const;

/** What `score(marketId)` of an oracle answers; null where it has none. */
export function toScore(
  answer: Said<ReturnType<typeof oracleAbi.at>["score"]> | undefined,
): ScoreState | null {
  if (answer === null || answer === undefined) return null;
  const [record, number] = answer;
  const status = STATUSES[Number(number)] ?? null;
  if (status === null) return null;
  return {
    scoreBps: Number(record.score),
    spreadBps: Number(record.spread),
    contributors: Number(record.contributors),
    observedAt: Number(record.observedAt),
    status,
    ...((record.degraded || record.outOfDistribution) && { isFlagged: true }),
  };
}

interface MarketsDeps {
  readonly config: Pick<Config, "chain" | "feeds" | "hooks">;
  readonly store: Pick<Store, "observationsOf">;
}

/** Every market of the roster at one block, with what the newest round says of them. */
export async function readMarkets(
  { markets }: Pick<Roster, "markets">,
  round: Pick<RoundRecord, "round" | "scores"> | null,
  { config: { chain, feeds, hooks }, store }: MarketsDeps,
  at: PinnedReader,
): Promise<readonly MarketState[]> {
  // Where nobody is, nobody answers.
  const { steward = NOBODY, guardian = chain.guardian ?? NOBODY } = hooks ?? {};
  const said = round === null ? [] : saidIn(round.round, markets.length, store);
  const read = async (market: Market, i: number): Promise<MarketState> => {
    const { id, subject, target, thresholdBps: fallBps, horizonSeconds } = market;
    const feed = feedOf(market, feeds);
    const views = [
      oracleAbi.at(chain.oracle).score(id),
      viewSymbol(subject),
      feedAbi.at(feed).latestRoundData(),
      feedAbi.at(feed).decimals(),
      stewardAbi.at(steward).preview(id),
      stewardAbi.at(steward).policyOf(id),
      stewardAbi.at(steward).baselinesOf(id),
      guardianAbi.at(guardian).preview(id),
      guardianAbi.at(guardian).policyOf(id),
      guardianAbi.at(guardian).stateOf(id),
      guardianAbi.at(guardian).authorityUntil(id),
      guardianAbi.at(guardian).emergencyStateOf(id),
    ] as const;
    const [
      score,
      symbol,
      latest,
      decimals,
      preview,
      policy,
      baselines,
      ladder,
      guard,
      guarding,
      authorityUntil,
      orders,
    ] = await readOptionalViews(views, at);
    const answer = latest?.answer;
    const { pool, attribution } = round?.scores.find(({ marketId }) => marketId === id) ?? {};
    const rung = ladder === null ? null : (RUNGS[Number(ladder[0])] ?? null);
    const ceiling = Number(guard?.emergency.ceiling);
    const hasOrderLeft = Number(orders?.[1]) > countKeptOrders(ORDERED_RUNGS[ceiling] ?? "");
    const takesFreezes = guarding?.[0] === true && ceiling >= ORDERED_RUNGS.indexOf("freeze") && hasOrderLeft;
    const stopsLending = guard !== null && (rung === "borrowing-off" || rung === "ltv-zero");
    return {
      id,
      target,
      ...(subject !== ALL_COLLATERAL && subject !== WRITE_OFFS && { asset: subject }),
      fallBps,
      horizonSeconds,
      ...eventOf(market),
      name: symbol ?? (subject === NATIVE ? (currencySymbolOf(chain.chainId) ?? "Native coin") : target),
      pool: pool ? await toPool(pool, at) : null,
      score: toScore(score),
      ...(round && { scoredRound: Number(round.round) }),
      members: said.map(({ member, scores }) => ({ member, scoreBps: scores[i]?.scoreBps ?? null })),
      ...(attribution
        ? { movedBy: attribution.attributions.toSorted((a, b) => Math.abs(b.bps) - Math.abs(a.bps)) }
        : {}),
      ...(attribution && { baselineBps: attribution.baselineBps }),
      priceUsd: answer === undefined || decimals === null ? null : toPrice(answer, Number(decimals)),
      ...limitsOf(preview, policy, baselines?.[0]),
      ...alarmOf(policy, guard),
      ...(policy && { bandsBps: policy.bands.map(({ enter }) => Number(enter)) }),
      rung,
      freezesUntil: takesFreezes ? Number(authorityUntil) : 0,
      ...(stopsLending && { stopsLoansOf: await readLentAssets(guard, at) }),
    };
  };
  const [states, trailed] = await Promise.all([Promise.all(markets.map(read)), readTrailedCaps(hooks, at)]);
  const withCaps = states.map((state) => {
    const own = trailed?.find(({ target, asset }) => target === state.target && asset === state.asset);
    const trailedCaps = {
      supply: (own?.supply.ceiling ?? 0n) > 0n,
      borrow: (own?.borrow.ceiling ?? 0n) > 0n,
    };

    return { ...state, trailedCaps: trailed && trailedCaps };
  });
  return addPoolLtvs(withCaps, markets, at);
}

/** The policies of the trailing caps that are enabled. Null where the node does not know the hooks, or the caps do not answer. */
async function readTrailedCaps(hooks: MarketsDeps["config"]["hooks"], at: PinnedReader) {
  if (hooks?.caps === undefined) return hooks === undefined ? null : [];

  const caps = capsAbi.at(hooks.caps);
  const ids = await readOptionalView(caps.marketIds(), at);
  if (ids === null) return null;

  const all = await Promise.all(
    ids.map((id) => readOptionalViews([caps.policyOf(id), caps.stateOf(id)] as const, at)),
  );
  return all.flatMap(([policy, state]) => (policy !== null && state?.enabled === true ? [policy] : []));
}

/** Gives the pool's own LTV to each collateral whose LTV no steward tells, under any of its markets. */
function addPoolLtvs(
  states: readonly MarketState[],
  markets: readonly Market[],
  at: PinnedReader,
): Promise<readonly MarketState[]> {
  const nameReserve = ({ target, subject }: Market): string => `${target} ${subject}`;
  const stewarded = new Set(markets.filter((_, i) => states[i]?.ltv != null).map(nameReserve));

  const add = async (state: MarketState, i: number): Promise<MarketState> => {
    const market = markets[i];
    if (market?.kind !== MARKET_KIND.Collateral || stewarded.has(nameReserve(market))) return state;

    return { ...state, ltv: await readPoolLtv(market, at) };
  };
  return Promise.all(states.map(add));
}

/** Null where the target is no Aave pool, or does not list the asset. */
export async function readPoolLtv(
  { target, subject }: Pick<Market, "target" | "subject">,
  at: PinnedReader,
): Promise<MarketState["ltv"]> {
  const pool = poolAbi.at(target);
  const views = [pool.getConfiguration(subject), pool.ADDRESSES_PROVIDER()] as const;
  const [packed, provider] = await readOptionalViews(views, at);
  if (packed === null || packed === 0n || provider === null) return null;

  const nowBps = Number(decodeConfiguration(packed).ltv);
  if (nowBps > 0) return { nowBps, calmBps: nowBps };

  // While a reserve is frozen, Aave keeps its usual LTV aside.
  const configurator = await readOptionalView(providerAbi.at(provider).getPoolConfigurator(), at);
  const parked = await readOptionalView(
    configuratorAbi.at(configurator ?? NOBODY).getPendingLtv(subject),
    at,
  );
  return { nowBps, calmBps: Number(parked ?? 0n) };
}

/** Symbols of the assets whose borrowing a pause adapter stops together with a collateral's. Only Aave's lending adapter has any. */
export async function readLentAssets(
  { adapter, target }: Readonly<Record<"adapter" | "target", Hex>>,
  at: PinnedReader,
): Promise<readonly string[]> {
  const bitmap = (await readOptionalView(lendingPauseAbi.at(adapter).lentIds(), at)) ?? 0n;
  const ids = Array.from({ length: bitmap.toString(2).length }, (_, id) => id).filter((id) =>
    hasReserve(bitmap, BigInt(id)),
  );

  const assets = await readViews(
    ids.map((id) => poolAbi.at(target).getReserveAddressById(id)),
    at,
  );
  return Promise.all(assets.map(async (asset) => (await readSymbol(asset, at)) ?? asset));
}

function eventOf(market: Market): Pick<MarketState, "kind" | "event" | "unsupported"> {
  const [kind, why] = [SCORE_KINDS.get(market.kind), whyUnsupported(market)];
  return {
    kind: kind?.name ?? "price",
    ...(kind === undefined ? {} : { event: kind.describe(market) }),
    ...(why === null ? {} : { unsupported: sentence(why) }),
  };
}

/** Assets that fall alone are named by their symbols. */
async function toPool(report: PoolReport, at: PinnedReader): Promise<PoolState> {
  const { debtUsd, badDebtUsd, falls, judgedShare = 1, flags = [] } = report;
  const assets = [...new Set(falls.flatMap(({ asset }) => asset ?? []))];
  const symbols = await readOptionalViews(assets.map(viewSymbol), at);
  const nameOf = (asset: string): string => symbols[assets.indexOf(asset)] ?? asset;
  return {
    debtUsd,
    badDebtUsd,
    judgedShare,
    flags,
    falls: falls.map((fall) => ({
      ...(fall.asset === undefined ? {} : { asset: nameOf(fall.asset) }),
      fallBps: fall.fallBps,
      liquidatedUsd: fall.liquidatedUsd,
      badDebtUsd: fall.badDebtUsd,
    })),
  };
}

/** What the members signed in a round, as far as this node heard of it. */
export const saidIn = (round: bigint, markets: number, store: MarketsDeps["store"]) =>
  store.observationsOf(round).flatMap(({ member, payload }) => {
    const message = decodeMessage(payload);
    if (message?.type !== "reveal") return [];

    const { modelHash, scores: packed } = message.signed.observation;
    const scores = unpackScores(packed, markets);
    return scores === null ? [] : [{ member, scores, modelHash }];
  });

/** As the steward answers; its first parameter is the LTV. */
type Preview = readonly [outlooks: readonly { readonly current: bigint }[], ...unknown[]];
interface Policy {
  readonly bands: readonly { readonly enter: bigint }[];
  readonly rules: readonly { readonly anchor: bigint }[];
}

interface Guard {
  readonly rungs: readonly { readonly enter: bigint; readonly dwell: bigint }[];
}

/** The steward's last band, or else the guardian's first rung. The first bands are entered on calm days too. */
function alarmOf(policy: Policy | null, guard: Guard | null): Pick<MarketState, "alarmBps"> {
  const enter = policy?.bands.at(-1)?.enter ?? guard?.rungs.find(({ dwell }) => dwell > 0n)?.enter;
  return enter === undefined ? {} : { alarmBps: Number(enter) };
}

/** The LTV that the protocol reports beside the one that the DAO set for calm times, and the risk that lowers it. */
function limitsOf(
  preview: Preview | null,
  policy: Policy | null,
  baseline: Baseline | undefined,
): Pick<MarketState, "ltv" | "tightensFromBps"> {
  const [now, anchor] = [preview?.[0][0]?.current, policy?.rules[0]?.anchor ?? 0n];
  const first = policy?.bands[0]?.enter;
  const tightensFromBps = first === undefined ? null : Number(first);
  if (now === undefined || baseline === undefined || anchor === 0n) return { ltv: null, tightensFromBps };

  const calm = findCalmLtv(now, baseline);
  return { ltv: { nowBps: Number(now), calmBps: Number(calm) }, tightensFromBps };
}

type Baseline = Readonly<Record<"calm" | "seen", bigint>>;

/** At its next call the steward adopts an LTV that somebody else has set. An LTV of zero is a stop, which it does not adopt. */
const findCalmLtv = (now: bigint, { calm, seen }: Baseline): bigint =>
  now === seen || now === 0n ? calm : now;
