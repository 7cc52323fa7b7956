import type { PinnedReader } from "../../chain/chain-reader.ts";
import { topicOf } from "../../chain/logs.ts";
import { readOptionalViews } from "../../chain/views.ts";
import type { View } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { NATIVE } from "../../lib/token.ts";
import { dollars } from "../../lib/words.ts";
import { cashAt, numberIn, sumCash } from "../cash.ts";
import type { Cash } from "../cash.ts";
import { addressAt, gaugeOf, numberOf } from "../gauge.ts";
import type { Gauge } from "../gauge.ts";
import { readPrice } from "../oracle-views.ts";
import { bufferOf } from "../protocol.ts";
import type { Health, Listing, Listings, Protocol, Shares, WriteOff } from "../protocol.ts";
import { readSymbol } from "../symbols.ts";
import { comptrollerAbi, marketAbi, oracleAbi, venusMarketAbi } from "./abi.ts";
import { callsWith } from "./book.ts";
import { compoundV2Changes, venusChanges } from "./changes.ts";
import { compoundV2Controls } from "./controls.ts";
import { openCompoundV2 } from "./loans.ts";
import { compoundV2Losses } from "./losses.ts";
import { groupByAsset, readComptroller, readUsd, unitOf } from "./markets.ts";
import type { Comptroller, Market } from "./markets.ts";
import { findCompoundV2Terms } from "./probes.ts";
import { describeLifting, isCollateral, isOwnSwitchSet, stopOf } from "./switches.ts";
import { readCompoundV2Usage } from "./usage.ts";
import { findVenusFeed } from "./venus.ts";

/** Each market is paused by itself. This covers 50 of them. */
const GAS_LIMITS = { raise: 4_000_000n };

/** A collateral market that holds less can be taken over with a small gift. */
const NEARLY_EMPTY_USD = 10_000;
/** With fewer shares in base units, the rounding of one of them is worth stealing, whatever the market holds. */
const FEW_SHARES = 1_000_000n;

export const compoundV2: Protocol = {
  isFreezeOfPool: true,
  words: {
    title: "Compound v2 pool",
    stops: {
      frozen:
        "You can repay, and withdraw what the loan does not need. You cannot add or borrow that asset. Liquidations go on.",
      paused:
        "You can repay, and withdraw what the loan does not need. Nobody can be liquidated until the pause ends. Interest goes on.",
    },
    orders: {
      "borrow-off": "no new borrowing in any market of the pool",
      freeze: "no new borrowing in any market of the pool, and no new supply of the asset",
      pause:
        "no borrowing, liquidation or transfer of shares in any market, and no new supply of the asset; withdrawals and repayments go on",
    },
    isPauseOfLiquidations: true,
  },
  list: (pool, at) => list(pool, false, at),
  openLoans: openCompoundV2,
  calls: callsWith(0.5),
  loans: "shared",
  otherNames: /compound.?(?:v?2|ii(?!i))|moonwell|benqi/i,
  changeGas: 220_000,
  gasLimits: GAS_LIMITS,
  countsInUsd: true,
  stopOf,
  healthOf,
  findTerms: findCompoundV2Terms,
  readUsage: readCompoundV2Usage,
  controls: compoundV2Controls,
  changes: compoundV2Changes,
  losses: compoundV2Losses,
};

/** Today's core pool and isolated pools of Venus. `compoundV2.findTerms` finds their terms too. */
export const venus: Protocol = {
  words: {
    title: "Venus pool",
    stops: {
      frozen:
        "You can repay, and withdraw what the loan would not need without that asset. You cannot add or borrow that asset. Liquidations go on. While a price is wrong, a hold can stop those and withdrawals for some hours.",
      paused:
        "You can repay, but not withdraw. That collateral cannot be liquidated until the pause ends. Interest goes on.",
    },
    orders: {
      "borrow-off": "no new borrowing in any market of the pool, and no minting of VAI",
      freeze: "the asset cannot be supplied or borrowed, and backs no new loan or withdrawal",
      pause:
        "no borrowing, withdrawal, liquidation or transfer of shares in any market, and no new supply of the asset; repayments go on",
    },
  },
  list: (pool, at) => list(pool, true, at),
  openLoans: openCompoundV2,
  calls: compoundV2.calls,
  loans: "shared",
  otherNames: /venus/i,
  changeGas: 280_000,
  gasLimits: GAS_LIMITS,
  countsInUsd: true,
  stopOf,
  healthOf,
  readUsage: readCompoundV2Usage,
  controls: compoundV2Controls,
  changes: venusChanges,
  losses: compoundV2Losses,
};

async function list(pool: Hex, isVenus: boolean, at: PinnedReader): Promise<Listings | null> {
  const comptroller = await readComptroller(pool, at);
  if (comptroller === null || (comptroller.venus !== null) !== isVenus) return null;

  const { oracle, markets } = comptroller;
  const groups = groupByAsset(markets);
  const backsLoans = await Promise.all(
    markets.map((market) => isCollateral(pool, comptroller, [market], at)),
  );
  const collaterals = markets.filter((_, place) => backsLoans[place]);

  const [assets, warnings, writeOffs] = await Promise.all([
    Promise.all(groups.map((same) => listAsset(comptroller, same, collaterals, at))),
    Promise.all(collaterals.map((market) => warnIfEmpty(oracle, market, at))),
    Promise.all(
      comptroller.venus === "isolated" ? markets.map((market) => readWriteOff(oracle, market, at)) : [],
    ),
  ]);

  return {
    assets,
    warnings: [...warnings.flat(), ...writeOffs.flat().map(describeWriteOff)],
    writeOffs: writeOffs.flat(),
    notBefore: Date.UTC(2019, 3) / 1_000,
    liftOf: (asset) => describeLifting(pool, comptroller, asset),
    isOwnSwitchSet: (asset, now) => isOwnSwitchSet(pool, asset, now),
  };
}

async function listAsset(
  { oracle, venus: kind }: Comptroller,
  markets: readonly [Market, ...Market[]],
  collaterals: readonly Market[],
  at: PinnedReader,
): Promise<Listing> {
  // A market that is being phased out may have a price of its own. The one that backs most loans counts.
  const [main = markets[0]] = markets.toSorted((a, b) => Number(b.collateralFactor - a.collateralFactor));
  const collateral = markets.filter((market) => collaterals.includes(market));
  const price = gaugePrice(oracle, main);

  return {
    asset: main.asset,
    symbol: main.symbol,
    feed: await findFeed(oracle, main, at),
    price,
    ...(main.threshold !== undefined && { bufferBps: bufferOf(main.collateralFactor, main.threshold) }),
    cash: sumCash(markets.map((market) => gaugeCash(market, kind !== null))),
    shares: collateral.map((market) =>
      gaugeShares(market, market === main ? price : gaugePrice(oracle, market)),
    ),
    ...(markets.filter(({ isListed }) => isListed).length > 1 && { hasSeveralMarkets: true }),
  };
}

const gaugePrice = (oracle: Hex, market: Market): Gauge =>
  gaugeOf(oracleAbi.at(oracle).getUnderlyingPrice(market.address), 1e36 / unitOf(market));

/** An oracle may also have a price that somebody has set, so a feed counts only while it gives the oracle's price. */
async function findFeed(oracle: Hex, market: Market, at: PinnedReader): Promise<Hex | null> {
  const name = market.asset === NATIVE ? await readSymbol(market.address, at) : market.symbol;
  const named = name === undefined ? null : await addressAt(oracleAbi.at(oracle).getFeed(name), at);
  const feed = named ?? (await findVenusFeed(oracle, market.asset, at));
  if (feed === null) return null;

  const [said, price] = await Promise.all([readPrice(feed, at), readUsd(oracle, market, at)]);

  return Number.isNaN(price) || Math.abs(Number(said) - price * 1e8) <= 1 + price ? feed : null;
}

/** The events in which a native market moves its currency, with the amount's place and sign. Forks index the addresses before it. */
const NATIVE_MOVES = [
  [topicOf(marketAbi, "Borrow"), -3, 1],
  [topicOf(marketAbi, "Redeem"), -2, 1],
  [topicOf(marketAbi, "Mint"), -2, -1],
  [topicOf(marketAbi, "RepayBorrow"), -3, -1],
] as const;

/** Venus's native market cannot be upgraded, so it has either these events or Compound's. */
const VENUS_MOVES = [
  [topicOf(venusMarketAbi, "Redeem"), -3, 1],
  [topicOf(venusMarketAbi, "Mint"), -3, -1],
] as const;

/** A chain's own currency has no event for a transfer, so the market's events stand in. */
function gaugeCash(market: Market, isVenus: boolean): Cash {
  const { address, asset } = market;
  const unit = unitOf(market);
  if (asset !== NATIVE) return cashAt(asset, address, unit);

  return {
    ...gaugeOf(marketAbi.at(address).getCash(), unit),
    moves: [...NATIVE_MOVES, ...(isVenus ? VENUS_MOVES : [])].map(([topic, place, sign]) => ({
      query: { address, topics: [topic] },
      outflowOf: (log) => (sign * numberIn(log, place)) / unit,
    })),
  };
}

/** Compound's shares have eight decimals. The rule compares rates with each other, so other decimals do no harm. */
const SHARE_UNIT = 1e8;

function gaugeShares(market: Market, price: Gauge): Shares {
  const { address } = market;
  const rate = gaugeOf(marketAbi.at(address).exchangeRateStored(), (1e18 * unitOf(market)) / SHARE_UNIT);
  const count = gaugeOf(marketAbi.at(address).totalSupply(), SHARE_UNIT);

  return {
    market: address,
    price,
    rate,
    supplied: {
      calls: [...rate.calls, ...count.calls],
      read: (answers) => rate.read(answers) * count.read(answers),
    },
  };
}

async function warnIfEmpty(oracle: Hex, market: Market, at: PinnedReader): Promise<string[]> {
  const { address, symbol = market.asset } = market;
  const shares = marketAbi.at(address);
  const [[count, rate], price] = await Promise.all([
    readOptionalViews([shares.totalSupply(), shares.exchangeRateStored()], at),
    readUsd(oracle, market, at),
  ]);
  const subject = `The market of ${symbol} (${address}) backs loans`;
  const usd = (numberOf(count) * numberOf(rate) * price) / 1e18 / unitOf(market);

  if (count === null || (count >= FEW_SHARES && Number.isNaN(usd)))
    return [`${subject}, and what it holds cannot be valued: check that it is not nearly empty.`];
  if (count >= FEW_SHARES && usd >= NEARLY_EMPTY_USD) return [];

  const holding =
    count < FEW_SHARES ? `its shares add up to ${count} base units` : `it holds ${dollars(usd)}`;
  const state = count === 0n ? "is empty" : `is nearly empty: ${holding}`;

  return [
    `${subject} and ${state}. With a plain transfer, one holder can inflate its shares ` +
      "and borrow against them. Set its collateral factor to 0, or lock a lasting deposit in it.",
  ];
}

/** What was written off is in no loan any more, but the market's shares still count it as an asset. */
async function readWriteOff(oracle: Hex, market: Market, at: PinnedReader): Promise<WriteOff[]> {
  const { address, asset } = market;
  const [[badDebt], price] = await Promise.all([
    readOptionalViews([venusMarketAbi.at(address).badDebt()], at),
    readUsd(oracle, market, at),
  ]);

  return badDebt === 0n
    ? []
    : [{ market: address, asset, usd: (numberOf(badDebt) * price) / unitOf(market) }];
}

const describeWriteOff = ({ market, usd }: WriteOff): string =>
  `The market ${market} has written off ${Number.isNaN(usd) ? "an unknown amount" : dollars(usd)} of bad debt, which nobody has covered yet.`;

/** The pool answers with a code where it cannot value the account, and then with no shortfall. */
function healthOf(pool: Hex, borrower: Hex): View<Health> {
  const view = comptrollerAbi.at(pool).getAccountLiquidity(borrower);

  return {
    ...view,
    decode: (data) => {
      const answer = view.decode(data);
      return answer?.code === 0n ? { isDue: answer.shortfall > 0n, health: null } : null;
    },
  };
}
