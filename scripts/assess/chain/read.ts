import type { PoolConfig } from "../../../committee/config.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { trueOf } from "../../../committee/lib/words.ts";
import type { Block, PinnedReader } from "../../../committee/market/chain-reader.ts";
import type { Account } from "../../../committee/pool/aave.ts";
import type { Loan } from "../../../committee/pool/loan.ts";
import { createNamer } from "../../../committee/pool/symbols.ts";
import { DOLLAR } from "../../../committee/scores/pool/types.ts";
import { HOUR_S } from "../../market-data/hours.ts";
import { MARKET_ASSETS } from "../../market-data/panel.ts";
import type { AssessOptions } from "../command.ts";
import { checkSettings, seriesIn, withOptions } from "../links.ts";
import { panelOf, readPrices } from "../prices.ts";
import type { Prices } from "../prices.ts";
import { AssessError, inOrder } from "../subject.ts";
import type { Asset, Subject } from "../subject.ts";
import { familyOf, seriesOf } from "../symbols.ts";
import { count, listed, moment } from "../words.ts";
import { candidatesOf, openHistory } from "./history.ts";
import type { Found } from "./history.ts";
import { readLoans } from "./loans.ts";
import type { Reading } from "./loans.ts";
import { hasCode, openChain } from "./open.ts";
import type { Chain } from "./open.ts";
import { linkBehind, oracleInWords, readOracle } from "./oracles.ts";
import type { Oracle } from "./oracles.ts";
import { findProtocol } from "./protocol.ts";
import type { Listing, Protocol } from "./protocol.ts";
import { readTripwires } from "./tripwires.ts";

/** Prices that are older than the loans by more are flagged. */
const FRESH_S = 6 * HOUR_S;

/** An asset of the pool with what stands behind its price. */
export interface Known extends Listing {
  readonly name: string;
  readonly symbol: string;
  readonly oracle: Oracle;
}

/** What is found out about a pool before its loans are read. */
interface Survey {
  readonly chain: Chain;
  readonly pool: Hex;
  readonly protocol: Protocol;
  readonly known: readonly Known[];
  readonly options: AssessOptions;
}

/** A pool's loans and the prices behind them. Whatever can be refused is refused before the long search for borrowers. */
export async function readChain(
  url: string,
  options: AssessOptions,
): Promise<{ pool: Subject; prices: Prices }> {
  const chain = await openChain(url, options.multicall);
  try {
    const [pool, { block, at }] = [lowerHex(options.pool ?? ""), await chain.pin()];
    if (!(await hasCode(chain.rpc, pool, "latest", chain.signal)))
      throw new AssessError(
        `There is no contract at ${pool} on chain ${chain.chainId}: check --pool and --rpc.`,
      );
    const protocol = await findProtocol(pool, at);
    const survey = { chain, pool, protocol, options, known: await readListings(protocol, at) };
    checkSettings(
      survey.known.map((one) => assetOf(one, undefined, options)),
      options,
    );
    await pricesOf([], survey, block);
    const { assets, assumptions } = await lentAssetOf(survey, block, at);
    const tripwires = await readTripwires({ pool, assets }, survey.known, chain, options);
    const reading = await readLoans({ pool, assets }, protocol, chain, options);
    const found = subjectOf(reading, survey, assumptions);
    const trips = (tripwires.trips ?? []).map(
      ({ rule, evidence }) => `The tripwire ${rule} trips. ${evidence}`,
    );
    const subject = { ...found, tripwires, flags: [...trips, ...found.flags] };
    return { pool: subject, prices: await pricesOf(seriesIn(subject.assets), survey, reading.block) };
  } finally {
    chain.rpc.close();
  }
}

/** A symbol is anybody's text. One that is no plain word, or that an earlier token has, gives way to the address. */
export async function readListings(
  { name: protocol, listings }: Protocol,
  at: PinnedReader,
): Promise<Known[]> {
  const distinct = listings.filter(({ token }, i) => listings.findIndex((one) => one.token === token) === i);
  const tokens = distinct.map(({ token }) => ({ asset: token, price: 0n, unit: 1n }));
  const symbols = (await createNamer()(tokens, at)).map(({ symbol }) => symbol);
  const known = distinct.map(async (listing, i) => {
    const symbol = symbols[i] ?? "";
    const isFirst = symbols.findIndex((one) => one?.toLowerCase() === symbol.toLowerCase()) === i;
    const isPlain = /^[a-z\d][\w.+₮-]{0,31}$/i.test(symbol);
    const name = isPlain ? `${symbol}${isFirst ? "" : `-${listing.token.slice(2, 10)}`}` : listing.token;
    const oracle = await readOracle(listing.source, at, protocol === "aave" ? `${name} / USD` : "");
    return { ...listing, symbol, name, oracle };
  });
  return Promise.all(known);
}

const assetOf = (
  { token, name, symbol, oracle, bufferBps }: Known,
  priceUsd: number | undefined,
  options: AssessOptions,
): Asset =>
  withOptions(
    {
      name,
      address: token,
      hasPrice: priceUsd !== undefined,
      priceUsd,
      bufferBps,
      oracle: oracleInWords(oracle),
      ...linkBehind(oracle, symbol, priceUsd),
    },
    options,
  );

const hourOf = ({ timestamp }: Block): number => Number(timestamp) - (Number(timestamp) % HOUR_S);

const historyOf = ({ known, chain, options }: Survey, hour: number, at: PinnedReader) =>
  openHistory(
    candidatesOf(
      known.flatMap(({ oracle }) => oracle.legs),
      chain.chainId,
      options.feed,
    ),
    hour,
    at,
  );

/** Some markets and vaults count in the asset that they lend. The reader then needs that asset's price in dollars. */
async function lentAssetOf(survey: Survey, block: Block, at: PinnedReader) {
  const { protocol, known, options } = survey;
  const assets: PoolConfig["assets"] = {};
  const lent = known.find(({ token }) => token === protocol.lent);
  const countsInDollars =
    protocol.name === "comet" && lent?.oracle.legs.some(({ quote }) => quote === "USD") === true;
  if (lent === undefined || countsInDollars) return { assets, assumptions: [] };
  const { follows, pricedBy } = assetOf(lent, undefined, options);
  if (follows === DOLLAR) return { assets, assumptions: [`One ${lent.name} is taken for one dollar.`] };
  const found = follows === null ? null : await historyOf(survey, hourOf(block), at)(follows);
  if (found?.leg.quote !== "USD") {
    const series = follows ?? seriesOf(lent.name) ?? "SERIES";
    const way = `name a feed with --feed ${series}=ADDRESS, or say --follows ${lent.name}=dollar`;
    throw new AssessError(
      `The pool lends ${lent.name}, and no feed of its price in dollars was found: ${way}.`,
    );
  }
  assets[lent.token] = { feed: found.leg.feed, depthUsd: 0, soldIn: [] };
  const factor =
    pricedBy === undefined ? "" : `, so all amounts are off by its rate against ${found.leg.base}`;
  return {
    assets,
    assumptions: [
      `One ${lent.name} is valued by the feed ${found.leg.base}/USD at ${found.leg.feed}${factor}.`,
    ],
  };
}

function subjectOf(
  { book, block, fromBlock }: Reading,
  survey: Survey,
  assumptions: readonly string[],
): Subject {
  const { chain, pool, protocol, known, options } = survey;
  if (book.loans.length === 0) {
    const way = fromBlock === 0 ? "check --pool" : "check --pool, or name an earlier --from-block";
    throw new AssessError(
      `No loan of the ${protocol.title} at ${pool} was found since block ${count(fromBlock)}: ${way}.`,
    );
  }
  const assets = book.assets.map(({ asset: token, price }, i) => {
    const unlisted = { token, source: null, name: token, symbol: "", oracle: { legs: [], hasRate: false } };
    const asset = assetOf(
      known.find((one) => one.token === token) ?? unlisted,
      Number(price) / 1e8 || undefined,
      options,
    );
    // A vault lists a collateral twice if the oracle of one of its markets fails.
    const isAgain = book.assets.findIndex((one) => one.asset === token) < i;
    return isAgain ? { ...asset, name: `${asset.name} (2)` } : asset;
  });
  const accounts = (protocol.name === "aave" ? book.sources.get(pool)?.accounts : undefined) ?? [];
  const differing = book.disagreeing.filter((one) => !book.sources.has(one));
  const doubts = (book.doubts ?? []).map((doubt) => doubt.replace(`"fromBlock"`, "--from-block"));
  return inOrder({
    name: `${protocol.name}_${pool.slice(0, 8)}`,
    origin: `The loans are those of the ${protocol.title} ${pool} on chain ${chain.chainId} at block ${count(Number(block.number))}, ${moment(Number(block.timestamp))}.`,
    assets,
    loans: asSaved(book.loans),
    calls: book.calls,
    totalDebtUsd: book.totalDebtUsd,
    eModes: new Map([...accounts].map(([borrower, account]) => [borrower, (account as Account).eMode])),
    flags: trueOf([
      ...doubts,
      differing.length > 0 &&
        `In a sample of loans, the pool gives other figures for ${listed(differing, 3)}.`,
      book.disagreeing.length > differing.length &&
        doubts.length === 0 &&
        "The loans do not add up to the pool's own total.",
    ]),
    assumptions: [`Borrowers were searched from block ${count(fromBlock)} on.`, ...assumptions],
  });
}

/** The loans as a book can hold them: a borrower's loans in several markets of a vault get numbers, and no bonus is below 1. */
const asSaved = (loans: readonly Loan[]): Loan[] =>
  [...Map.groupBy(loans, ({ borrower }) => borrower).values()].flatMap((own) =>
    own.map((loan, i) => ({
      ...loan,
      borrower: i === 0 ? loan.borrower : `${loan.borrower} (${i + 1})`,
      collateral: loan.collateral.map((held) => (held.bonus < 1 ? { ...held, bonus: 1, gain: 1 } : held)),
    })),
  );

/** From `--data`, else from the chain's feeds. Throws where the models cannot forecast. */
async function pricesOf(wanted: readonly string[], survey: Survey, block: Block): Promise<Prices> {
  const { data, at } = survey.options;
  const prices =
    data === undefined
      ? await readFeeds(wanted, survey, block)
      : readPrices(data, wanted, at, Number(block.timestamp));
  const isStale = at === undefined && hourOf(block) - prices.hour > FRESH_S;
  const stale = `The newest prices are of ${moment(prices.hour)}, older than the loans: the forecast is that of another day.`;
  return isStale ? { ...prices, flags: [stale] } : prices;
}

async function readFeeds(wanted: readonly string[], survey: Survey, block: Block): Promise<Prices> {
  const hour = survey.options.at ?? hourOf(block);
  if (hour > hourOf(block))
    throw new AssessError(
      `--at is after the chain's newest block, ${moment(Number(block.timestamp))}: name an earlier hour.`,
    );
  const read = historyOf(survey, hour, (await survey.chain.pin()).at);
  const all = await Promise.all(
    [...new Set([...MARKET_ASSETS, ...wanted])].map(async (series) => [series, await read(series)] as const),
  );
  const found = all.filter((one): one is readonly [string, Found] => one[1] !== null);
  const closes = new Map(found.map(([series, one]) => [series, one.closes]));
  if (panelOf({ hour, closes }).length === 0) {
    const way =
      "name a folder of hourly prices with --data, or feeds with --feed ETH=ADDRESS and --feed BTC=ADDRESS";
    throw new AssessError(
      `No feed of BTC or ETH was found that has rounds for the 40 days up to ${moment(hour)}: ${way}.`,
    );
  }
  const feeds = listed(
    found.map(([, { leg }]) => `${leg.base}/${leg.quote} at ${leg.feed}`),
    70,
  );
  const assumptions = found.flatMap(([series, { leg }]) =>
    familyOf(leg.base)?.pricedBy === undefined ? [] : `The feed of ${leg.base} stands in for ${series}.`,
  );
  return {
    hour,
    closes,
    origin: "The prices are the rounds of the chain's feeds.",
    flags: [],
    assumptions: [`Feeds: ${feeds}.`, ...assumptions],
  };
}
