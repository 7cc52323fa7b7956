// Drafts a bound for each wrapper and stablecoin whose price has none as good.
import { getAddress } from "ethers";
import type { Block, PinnedReader } from "../../../../committee/chain/chain-reader.ts";
import { aggregatorAbi } from "../../../../committee/chain/feeds/feed.ts";
import { readOptionalView, readOptionalViews } from "../../../../committee/chain/views.ts";
import { readFeedsBehind } from "../../../../committee/jobs/tripwires/own-oracle.ts";
import { boundAbi, feedAbi } from "../../../../committee/lib/abi.ts";
import { Abi } from "../../../../committee/lib/calls.ts";
import type { Hex } from "../../../../committee/lib/hex.ts";
import { addressAt, answerAt, numberOf, unitOf } from "../../../../committee/pool/gauge.ts";
import { Past } from "../../../../committee/pool/past.ts";
import type { Listing } from "../../../../committee/pool/protocol.ts";
import { DOLLAR } from "../../../../committee/scoring/scores/pool/types.ts";
import { UPTIME_FEEDS } from "../../../../committee/scoring/snapshot.ts";
import type { Chain } from "../../../command-line/chain.ts";
import { linkBehind, readOracle } from "../../../live-pool/oracles.ts";
import { requirePool } from "../../../live-pool/protocol.ts";
import { familyOf, isPrincipalToken } from "../../../market-data/symbols.ts";
import type { Link } from "../../../market-data/symbols.ts";
import { canFollow } from "../../../planning/schemas/price-bounds.ts";
import type { BoundParameters } from "../../../planning/schemas/price-bounds.ts";
import type { Market, Reserve } from "../../../protocols/draft.ts";
import { listSharers } from "../../../protocols/shared-feeds.ts";
import { backsLoans } from "../choices.ts";
import type { SecondPrices } from "../reference-prices.ts";
import { findRate, isRateKnown, readGrowthBps, readTokenRates } from "./rates.ts";

/** Too high a guess only loosens the ceiling, and nodes alert once the rate is 1 % off the line. */
export const ASSUMED_GROWTH_BPS = 5_00;

/** How far the price may be from a rate or a peg that is taken to be its own. */
const NEAR = { rate: 0.004, market: 0.02 };
const CEILING = 1.05;

/** Wrappers that earn nothing, or pay it in more tokens. Any other may be near its coin only because it is young. */
const PEGGED = /^(?:STETH|EETH|FRXETH|OETH|BETH|USDE|WBTC(?:\.E)?|CBBTC|TBTC|FBTC|BTCB|BTC\.B|RENBTC)$/i;

/** Of Aave's adapters. */
const ABI = new Abi([
  "function BASE_TO_USD_AGGREGATOR() view returns (address)",
  "function PEG_TO_BASE() view returns (address)",
  "function getPriceCap() view returns (int256)",
  "function isCapped() view returns (bool)",
]);

export type BoundChoice = { readonly reserve: Reserve } & (
  | {
      readonly bound: BoundParameters;
      readonly isGrowthAssumed: boolean;
      /** Whether its base is a feed that the price did not rest on before. */
      readonly isBaseNew: boolean;
    }
  /** `why` is a clause. */
  | { readonly bound?: undefined; readonly why: string }
);

interface Inquiry {
  readonly market: Market;
  readonly listings: readonly Listing[];
  readonly seconds: SecondPrices;
  readonly chain: Chain;
  readonly block: Block;
  readonly at: PinnedReader;
  readonly past: Past;
}

interface Candidate {
  readonly reserve: Reserve;
  readonly feed: Hex;
  readonly link: Link;
}

/** By either interface. */
async function readPrice(feed: Hex, at: PinnedReader): Promise<number> {
  const [[round, answer], unit] = await Promise.all([
    readOptionalViews([feedAbi.at(feed).latestRoundData(), aggregatorAbi.at(feed).latestAnswer()], at),
    unitOf(feed, at),
  ]);

  return numberOf(round?.answer ?? answer) / unit;
}

/** The price of the coin that a wrapper follows. Undefined where that is the pool's unit, and null where none is known. */
async function findBase(
  { reserve, feed, link }: Candidate,
  { market, listings, at }: Inquiry,
): Promise<Hex | null | undefined> {
  const named = await Promise.all(
    [ABI.at(feed).BASE_TO_USD_AGGREGATOR(), ABI.at(feed).PEG_TO_BASE()].map((view) => addressAt(view, at)),
  );
  const isCoin = (symbol: string): boolean =>
    familyOf(symbol)?.follows === link.follows && familyOf(symbol)?.pricedBy === undefined;
  const leg = reserve.oracle.legs.find(({ base, quote }) => quote === "USD" && isCoin(base))?.feed;

  const read = named.find((one) => one !== null) ?? leg;
  if (read !== undefined) return read;
  if (link.follows === DOLLAR) return undefined;

  const coin = market.reserves.find(({ symbol }) => isCoin(symbol));
  const ofPool = listings.find(({ asset }) => asset === coin?.token)?.feed ?? null;
  if (ofPool !== null && (await readPrice(ofPool, at)) === 1) return undefined;

  // A floor on another base than the feed reads would bring that base's errors in.
  return link.pricedBy === "market" ? ofPool : null;
}

/** The first reference feed of the market that shares nothing with the bounded one, and counts in its unit. */
async function findWitness(
  { reserve, feed }: Candidate,
  price: number,
  { seconds, chain, at }: Inquiry,
): Promise<BoundParameters["witness"]> {
  const own = await readFeedsBehind(feed, at);
  const sequencer = UPTIME_FEEDS[chain.chainId];

  for (const witness of seconds.sources[reserve.token]?.feeds ?? []) {
    const isApart = !(await readFeedsBehind(witness, at)).some((one) => own.includes(one));
    const isOfMarket = !(await readOracle(witness, at)).hasRate;
    const hasTime = (await readOptionalView(feedAbi.at(witness).latestRoundData(), at)) !== null;

    if (
      isApart &&
      isOfMarket &&
      hasTime &&
      Math.abs((await readPrice(witness, at)) / price - 1) <= NEAR.market
    )
      return { feed: getAddress(witness), ...(sequencer && { sequencer: getAddress(sequencer) }) };
  }

  return undefined;
}

/** Aave's caps are as good as a ceiling, but have no floor. */
async function hasCeiling(feed: Hex, at: PinnedReader): Promise<boolean> {
  const [cap, isCapped] = await readOptionalViews([ABI.at(feed).getPriceCap(), ABI.at(feed).isCapped()], at);

  return cap === null ? isCapped !== null : Number(cap) / (await unitOf(feed, at)) <= CEILING;
}

async function chooseBound(candidate: Candidate, inquiry: Inquiry): Promise<BoundChoice> {
  const { reserve, feed, link } = candidate;
  const { chain, block, at } = inquiry;
  const leaveOut = (why: string): BoundChoice => ({ reserve, why });
  if ((await answerAt(boundAbi.at(feed).boundedFeed(), at)) !== null)
    return leaveOut("it has a bound already");

  const isStablecoin = link.pricedBy === undefined;
  const base = isStablecoin ? undefined : await findBase(candidate, inquiry);
  if (base === feed) return leaveOut("it is priced by its coin's own feed");
  if (base === null) return leaveOut("no feed of the coin that it follows was found");

  // A price by rate gets a fixed floor, which would hide a collapse if any of its inputs were a market's price.
  const isBaseRead = base !== undefined && (await readFeedsBehind(feed, at)).includes(base);
  const { hasRate, isUnknown = false } = reserve.oracle;
  const isUnderstood = hasRate && !isUnknown && isBaseRead && (await isRateKnown(reserve.token, feed, at));
  const pricedBy = link.pricedBy === "rate" && isUnderstood ? "rate" : "market";

  const price = await readPrice(feed, at);
  const coins = price / (base === undefined ? 1 : await readPrice(base, at));
  const isNear = (value: number): boolean => Math.abs(coins / value - 1) <= NEAR[pricedBy];

  const found = isStablecoin ? null : await findRate(candidate, isNear, chain, at);
  const witness = pricedBy === "market" ? await findWitness(candidate, price, inquiry) : undefined;
  const hasFloor = pricedBy === "rate" ? found !== null : witness !== undefined;
  if (!hasFloor && (await hasCeiling(feed, at))) return leaveOut("its own cap is as good");

  const ofToken = isStablecoin ? [] : await readTokenRates(reserve, at);
  if (ofToken.length > 0 && !ofToken.some(isNear))
    return leaveOut("its price is off its rate, and a line from there would hold its recovery back");

  // Without a rate or a peg, today's price stands for the rate, unless it is at a discount.
  const isKnown = familyOf(reserve.symbol)?.knownBy === "symbol";
  const isPegged = found === null && isKnown && (isStablecoin || PEGGED.test(reserve.symbol));
  const isLikeRate = pricedBy === "rate" ? coins > 0 : isKnown && (coins > 1 || isNear(1));
  if (found === null && !(isPegged ? isNear(1) : isLikeRate))
    return leaveOut("no known rate or peg fits its price");

  const growthBps = isPegged ? 0 : found && (await readGrowthBps({ ...found, feed }, inquiry));
  const start = isPegged ? 1 : Number((found?.value ?? coins).toPrecision(8));

  return {
    reserve,
    isGrowthAssumed: growthBps === null,
    isBaseNew: base !== undefined && !isBaseRead,
    bound: {
      feed: getAddress(feed),
      base: base && getAddress(base),
      pricedBy,
      line: { start, since: Number(block.timestamp), growthBps: growthBps ?? ASSUMED_GROWTH_BPS },
      rate: found?.rate,
      witness,
    },
  };
}

/** A feed that several assets read is bounded for all of them, or for none. */
async function settleSharing(
  choices: readonly BoundChoice[],
  { market, listings, at }: Inquiry,
): Promise<BoundChoice[]> {
  const drafted = await Promise.all(
    choices.flatMap(({ reserve: { token, name }, bound }) =>
      bound === undefined
        ? []
        : listSharers({ ...bound, asset: token }, listings, at).then((sharers) => ({
            token,
            name,
            bound,
            sharers,
          })),
    ),
  );
  const follows = (token: Hex, leader: BoundParameters): boolean =>
    drafted.some((one) => one.token === token && one.sharers.length === 0 && canFollow(one.bound, leader));
  const findObstacle = ({ bound, sharers }: (typeof drafted)[number]): Hex | undefined =>
    sharers.find((token) => !follows(token, bound));

  return choices.map((choice) => {
    const { reserve } = choice;
    const own = drafted.find(({ token }) => token === reserve.token);
    if (choice.bound === undefined || own === undefined) return choice;

    const obstacle = market.reserves.find(({ token }) => token === findObstacle(own));
    if (obstacle !== undefined) return { reserve, why: `${obstacle.name} reads the same feed` };

    const leader = drafted.find(
      (one) => one.sharers.includes(reserve.token) && findObstacle(one) === undefined,
    );
    return { ...choice, bound: { ...choice.bound, follows: leader?.name } };
  });
}

/** Only prices that loans rest on. A principal token's discount and a fixed price follow no feed of their own. */
function listCandidates({ reserves, lent }: Market, listings: readonly Listing[]): Candidate[] {
  return reserves.flatMap((reserve) => {
    const { token, symbol, oracle, priceUsd, isActive, isLent } = reserve;
    const feed = listings.find(({ asset }) => asset === token)?.feed ?? null;
    const link = linkBehind(oracle, symbol, priceUsd);

    const matters = isActive && (backsLoans(reserve) || isLent || token === lent);
    const isBoundable = link.pricedBy !== undefined || (link.follows === DOLLAR && oracle.legs.length > 0);

    return matters && isBoundable && feed !== null && !isPrincipalToken(symbol)
      ? { reserve, feed, link }
      : [];
  });
}

export async function chooseBounds(
  market: Market,
  seconds: SecondPrices,
  chain: Chain,
  { block, at }: Pick<Inquiry, "block" | "at">,
): Promise<readonly BoundChoice[]> {
  const { whyUnbounded } = market;
  if (whyUnbounded === undefined) return [];

  const { assets: listings } = await requirePool(market.pool, at);
  const inquiry = { market, listings, seconds, chain, block, at, past: new Past(chain.rpc, block, at) };

  const candidates = listCandidates(market, listings);
  if (whyUnbounded !== null) return candidates.map(({ reserve }) => ({ reserve, why: whyUnbounded }));

  return settleSharing(await Promise.all(candidates.map((one) => chooseBound(one, inquiry))), inquiry);
}
