import type { PinnedReader } from "../../chain/chain-reader.ts";
import { topicOf } from "../../chain/logs.ts";
import { readOptionalViews } from "../../chain/views.ts";
import type { View } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { NATIVE } from "../../lib/token.ts";
import { dollars } from "../../lib/words.ts";
import { cashAt, numberIn, sumCash } from "../cash.ts";
import type { Cash } from "../cash.ts";
import { addressAt, answerAt, gaugeOf, numberOf } from "../gauge.ts";
import type { Gauge } from "../gauge.ts";
import { readPrice } from "../oracle-views.ts";
import type { Health, Listing, Listings, Protocol, Shares } from "../protocol.ts";
import { readSymbol } from "../symbols.ts";
import { comptrollerAbi, marketAbi, oracleAbi, venusAbi } from "./abi.ts";
import { callsWith } from "./book.ts";
import { openCompoundV2 } from "./loans.ts";
import { groupByAsset, readComptroller, readUsd, unitOf } from "./markets.ts";
import type { Market } from "./markets.ts";
import { findCompoundV2Terms } from "./probes.ts";

/** A collateral market that holds less can be taken over with a small gift. */
const NEARLY_EMPTY_USD = 10_000;
/** With fewer shares in base units, the rounding of one of them is worth stealing, whatever the market holds. */
const FEW_SHARES = 1_000_000n;

export const compoundV2: Protocol = {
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
  list,
  openLoans: openCompoundV2,
  calls: callsWith(0.5),
  loans: "shared",
  otherNames: /compound.?(?:v?2|ii(?!i))|venus|moonwell|benqi/i,
  countsInUsd: true,
  stopOf,
  healthOf,
  findTerms: findCompoundV2Terms,
};

async function list(pool: Hex, at: PinnedReader): Promise<Listings | null> {
  const comptroller = await readComptroller(pool, at);
  if (comptroller === null) return null;

  const { oracle, markets } = comptroller;
  const groups = groupByAsset(markets);
  const [assets, warnings] = await Promise.all([
    Promise.all(groups.map((same) => listAsset(oracle, same, at))),
    Promise.all(markets.map((market) => warnIfEmpty(oracle, market, at))),
  ]);

  return {
    assets,
    warnings: warnings.flat(),
    notBefore: Date.UTC(2019, 3) / 1_000,
    liftOf: (asset) => [
      ...markets
        .filter((market) => market.asset === asset)
        .map(({ address }) => `_setMintPaused(${address}, false) on the comptroller ${pool}`),
      "_setBorrowPaused(MARKET, false) for each market that the freeze's ActionPaused events name",
    ],
  };
}

async function listAsset(
  oracle: Hex,
  markets: readonly [Market, ...Market[]],
  at: PinnedReader,
): Promise<Listing> {
  // A market that is being phased out may have a price of its own. The one that backs most loans counts.
  const [main = markets[0]] = markets.toSorted((a, b) => Number(b.collateralFactor - a.collateralFactor));
  const collateral = markets.filter(({ collateralFactor }) => collateralFactor > 0n);
  const price = gaugePrice(oracle, main);

  return {
    asset: main.asset,
    symbol: main.symbol,
    feed: await findFeed(oracle, main, at),
    price,
    cash: sumCash(markets.map(gaugeCash)),
    shares: collateral.map((market) =>
      gaugeShares(market, market === main ? price : gaugePrice(oracle, market)),
    ),
  };
}

const gaugePrice = (oracle: Hex, market: Market): Gauge =>
  gaugeOf(oracleAbi.at(oracle).getUnderlyingPrice(market.address), 1e36 / unitOf(market));

/** An oracle may also have a price that somebody has set, so a feed counts only while it gives the oracle's price. */
async function findFeed(oracle: Hex, market: Market, at: PinnedReader): Promise<Hex | null> {
  const name = market.asset === NATIVE ? await readSymbol(market.address, at) : market.symbol;
  const feed = name === undefined ? null : await addressAt(oracleAbi.at(oracle).getFeed(name), at);
  if (feed === null) return null;

  const [said, price] = await Promise.all([readPrice(feed, at), readUsd(oracle, market, at)]);

  return Number.isNaN(price) || Math.abs(Number(said) - price * 1e8) <= 1 + price ? feed : null;
}

/** The events in which a native market moves its currency, with the amount's place and sign. Forks index the addresses before it. */
const NATIVE_MOVES = [
  ["Borrow", -3, 1],
  ["Redeem", -2, 1],
  ["Mint", -2, -1],
  ["RepayBorrow", -3, -1],
] as const;

/** A chain's own currency has no event for a transfer, so the market's events stand in. */
function gaugeCash(market: Market): Cash {
  const { address, asset } = market;
  const unit = unitOf(market);
  if (asset !== NATIVE) return cashAt(asset, address, unit);

  return {
    ...gaugeOf(marketAbi.at(address).getCash(), unit),
    moves: NATIVE_MOVES.map(([event, place, sign]) => ({
      query: { address, topics: [topicOf(marketAbi, event)] },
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
  const { address, symbol = market.asset, collateralFactor } = market;
  if (collateralFactor === 0n) return [];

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

/** An asset is frozen when none of its markets takes deposits or lends. */
async function stopOf(pool: Hex, asset: Hex, at: PinnedReader): ReturnType<Protocol["stopOf"]> {
  const comptroller = comptrollerAbi.at(pool);
  const markets = (await readComptroller(pool, at))?.markets.filter(
    (market) => market.asset === asset && market.isListed,
  );
  if (markets === undefined) return null;

  const switches = markets.flatMap(({ address }) => [
    comptroller.mintGuardianPaused(address),
    comptroller.borrowGuardianPaused(address),
  ]);
  const [isSeizingPaused, ...paused] = await readOptionalViews(
    [comptroller.seizeGuardianPaused(), ...switches],
    at,
  );

  // Venus has one more switch, which also stops repayments. No stop of ours describes that.
  if ((await answerAt(venusAbi.at(pool).protocolPaused(), at)) === true) return null;
  if (isSeizingPaused === null || paused.includes(null)) return null;
  if (isSeizingPaused) return "paused";

  return paused.length > 0 && paused.every(Boolean) ? "frozen" : "none";
}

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
