import { ChainError } from "../../../committee/chain/errors.ts";
import type { PoolConfig } from "../../../committee/config.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { trueOf } from "../../../committee/lib/words.ts";
import type { Block, PinnedReader } from "../../../committee/chain/chain-reader.ts";
import type { Account } from "../../../committee/pool/aave/accounts.ts";
import { usdIn, usedBy } from "../../../committee/pool/loan.ts";
import type { Loan } from "../../../committee/pool/loan.ts";
import { listDisputed } from "../../../committee/pool/reader.ts";
import { DOLLAR } from "../../../committee/scoring/scores/pool/types.ts";
import { hasCode, openChain } from "../../command-line/chain.ts";
import type { Chain } from "../../command-line/chain.ts";
import { HOUR_S } from "../../market-data/hours.ts";
import { MARKET_ASSETS } from "../../market-data/panel.ts";
import type { AssessOptions } from "../command.ts";
import { checkSettings, seriesIn, withOptions } from "../links.ts";
import { panelOf, readPrices } from "../prices.ts";
import type { Prices } from "../prices.ts";
import { DISPUTE, inOrder } from "../subject.ts";
import { AssessError } from "../../live-pool/errors.ts";
import type { Asset, Subject } from "../subject.ts";
import { familyOf, seriesOf } from "../../market-data/symbols.ts";
import { count, listed, moment } from "../../report/words.ts";
import { readBorrowers } from "../../live-pool/borrowers.ts";
import { candidatesOf, openHistory } from "../../live-pool/history.ts";
import type { Found } from "../../live-pool/history.ts";
import { readLoans } from "../../live-pool/loans.ts";
import type { Reading } from "../../live-pool/loans.ts";
import { MOST_REQUESTS } from "../../live-pool/options.ts";
import { linkBehind, oracleInWords } from "../../live-pool/oracles.ts";
import { describeAbilities, probeEndpoint } from "../../live-pool/probe.ts";
import { askOf, requireLogSpan } from "../../live-pool/search.ts";
import { say } from "../../command-line/terminal.ts";
import { readListings, requirePool } from "../../live-pool/protocol.ts";
import type { Known, KnownPool } from "../../live-pool/protocol.ts";
import { readTripwires } from "../../live-pool/tripwires.ts";
import { flagWriteOffs } from "./write-offs.ts";

/** Prices that are older than the loans by more are flagged. */
const FRESH_S = 6 * HOUR_S;

/** Of a pool with six reserves. */
const PRICE_REQUESTS = 400;

const OTHER_WAYS =
  "list the borrowers with --borrowers, name another endpoint, or judge only recent borrowers with --from-block (docs/assess.md)";

/** What is found out about a pool before its loans are read. */
interface Survey {
  readonly chain: Chain;
  readonly pool: Hex;
  readonly found: KnownPool;
  readonly known: readonly Known[];
  readonly options: AssessOptions;
}

interface PoolWithPrices {
  readonly pool: Subject;
  readonly prices: Prices;
}

/**
 * A pool's loans and the prices behind them. Whatever can be refused is refused before the long search for borrowers.
 * @param onPause gets what a long search has found so far
 */
export async function readChain(
  url: string,
  options: AssessOptions,
  onPause?: (found: PoolWithPrices) => Promise<void>,
): Promise<PoolWithPrices> {
  const borrowers = readBorrowers(options.borrowers);
  const chain = await openChain(url, options.multicall);
  try {
    const [pool, { block, at }] = [lowerHex(options.pool ?? ""), await chain.pin()];
    if (!(await hasCode(chain.rpc, pool, "latest", chain.signal)))
      throw new AssessError(
        `There is no contract at ${pool} on chain ${chain.chainId}: check --pool and --rpc.`,
      );
    const found = await requirePool(pool, at);
    await sayAbilities(chain, block, borrowers.length > 0);
    const survey = { chain, pool, found, options, known: await readListings(found, at) };
    checkSettings(
      survey.known.map((one) => assetOf(one, undefined, options)),
      options,
    );
    await pricesOf([], survey, block);
    const { assets, assumptions } = await lentAssetOf(survey, block, at);
    const tripwires = await readTripwires({ pool, assets }, survey.known, chain, options);
    const trips = (tripwires.trips ?? []).map(
      ({ rule, evidence }) => `The tripwire ${rule} trips. ${evidence}`,
    );
    const warnings = [...(found.warnings ?? []), ...(await flagWriteOffs(survey, block, at))];
    const withPrices = async (reading: Reading) => {
      const loans = subjectOf(reading, survey, assumptions);
      const subject = { ...loans, tripwires, flags: [...trips, ...warnings, ...loans.flags] };
      return { pool: subject, prices: await pricesOf(seriesIn(subject.assets), survey, reading.block) };
    };
    const input = { pool: { pool, assets }, found, chain, listed: borrowers, options, otherWays: OTHER_WAYS };
    return await withPrices(
      await readLoans({ ...input, onPause: async (reading) => onPause?.(await withPrices(reading)) }),
    );
  } catch (error) {
    if (!(error instanceof ChainError) || error.code !== "NO_ENDPOINT") throw error;
    throw new AssessError(
      `${error.message.replace(/\.$/, "")}. Run this again when the endpoint answers, or name another with --rpc: a search for borrowers goes on where it was.`,
      error,
    );
  } finally {
    chain.rpc.close();
  }
}

async function sayAbilities(chain: Chain, head: Block, hasList: boolean): Promise<void> {
  const abilities = await probeEndpoint(askOf(chain), Number(head.number));
  const span = hasList ? undefined : await requireLogSpan(chain, head, OTHER_WAYS);
  const ofSpan =
    span === undefined || Number(head.number) / span <= MOST_REQUESTS
      ? ""
      : ` On an old pool, a first run then finds only some loans: for all, ${OTHER_WAYS}.`;
  const ofState = abilities.hasOldState ? "" : " Without old state, old bad debt cannot be told from new.";

  say(
    `${describeAbilities(abilities, span)}${ofSpan}${ofState} Prices and tripwires take about ${PRICE_REQUESTS} requests.`,
  );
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
      isOracleUnknown: oracle.isUnknown,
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
  const {
    found: { lent: lentToken, assets: listings },
    known,
    options,
  } = survey;
  const assets: PoolConfig["assets"] = {};
  const lent = known.find(({ token }) => token === lentToken);
  const countsInDollars =
    listings[0]?.feed !== null && lent?.oracle.legs.some(({ quote }) => quote === "USD") === true;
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
  { book, block, whyNoSearch }: Reading,
  survey: Survey,
  assumptions: readonly string[],
): Subject {
  const {
    chain,
    pool,
    found: { protocol, title, writeOffs = [] },
    known,
    options,
  } = survey;
  const doubts = trueOf([...(book.doubts ?? []), whyNoSearch ?? false]);
  if (book.loans.length === 0 && !writeOffs.some(({ usd }) => usd > 0)) {
    const none = `No loan of the ${title} at ${pool} was found`;
    throw new AssessError(
      doubts.length === 0 ? `${none}, and it counts no debt: check --pool.` : `${none}. ${doubts.join(" ")}`,
    );
  }
  const assets = book.assets.map(({ asset: token, price }, i) => {
    const unlisted = { token, name: token, symbol: "", oracle: { legs: [], hasRate: false } };
    const asset = assetOf(
      known.find((one) => one.token === token) ?? unlisted,
      Number(price) / 1e8 || undefined,
      options,
    );
    // A vault lists a collateral twice if the oracle of one of its markets fails.
    const isAgain = book.assets.findIndex((one) => one.asset === token) < i;
    return isAgain ? { ...asset, name: `${asset.name} (2)` } : asset;
  });
  const eModes = [...(book.sources.get(pool)?.accounts ?? [])].flatMap(([borrower, account]) => {
    const { eMode } = account as Partial<Account>;
    return eMode === undefined ? [] : [[borrower, eMode] as const];
  });
  const differing = listDisputed(book);
  const used = usedBy(book.loans, ["collateral", "debt"]);
  const unknown = assets.filter((asset, i) => used.has(i) && asset.isOracleUnknown).map(({ name }) => name);
  const writtenOff = writeOffs.flatMap(({ market, asset: token, tokens, usd: ownUsd }): Loan[] => {
    const asset = book.assets.findIndex((one) => one.asset === token);
    const usd = tokens === undefined ? ownUsd : (tokens * Number(book.assets[asset]?.price)) / 1e8;
    return usd > 0 ? [{ borrower: market, collateral: [], debt: [{ asset, usd }], oldBadDebtUsd: usd }] : [];
  });
  return inOrder({
    name: `${protocol}_${pool.slice(0, 8)}`,
    origin: `The loans are those of the ${title} ${pool} on chain ${chain.chainId} at block ${count(Number(block.number))}, ${moment(Number(block.timestamp))}.`,
    assets,
    loans: asSaved([...book.loans, ...writtenOff]),
    calls: book.calls,
    totalDebtUsd: book.totalDebtUsd && book.totalDebtUsd + usdIn(writtenOff.flatMap(({ debt }) => debt)),
    eModes: new Map(eModes),
    flags: trueOf([
      ...doubts,
      differing.length > 0 && `${DISPUTE} for ${listed(differing, 3)}.`,
      book.disagreeing.length > differing.length &&
        doubts.length === 0 &&
        "The loans do not add up to the pool's own total.",
    ]),
    assumptions: trueOf([
      unknown.length > 0 &&
        `The oracle of ${listed(unknown, 70)} was not understood. What it follows is assumed from its description or the asset's symbol; --follows and --oracle change that.`,
      ...assumptions,
    ]),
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
