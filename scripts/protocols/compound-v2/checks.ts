// Compares a pool of Compound v2 with the parameters, and says what its reviewers should know.
import { formatUnits } from "ethers";
import { MARKET_KIND } from "../../../committee/chain/roster.ts";
import { Abi } from "../../../committee/lib/calls.ts";
import { ACTION, comptrollerAbi, venusAbi, WAD } from "../../../committee/pool/compound-v2/abi.ts";
import { DeployError } from "../../planning/errors.ts";
import { chooseCappedMarket, describeListedMarket, listMarketsOf, MARKET, NATIVE } from "./pool.ts";
import type { Pool } from "./pool.ts";
import { answerOf, checkDecimals, checkPrice, MOST_APART, newestAnswer } from "../../planning/listings.ts";
import type { CollateralMarket } from "../../planning/markets.ts";
import { guardiansIn } from "../../planning/schemas/policies.ts";

const ORACLE = new Abi(["function getUnderlyingPrice(address market) view returns (uint256)"]);

const NATIVE_DECIMALS = 18;
/** What `readPrice` gives for a token that is worth one of the oracle's units. */
const ONE_UNIT = 1e36;
/** The size of a pool for which the tests show that a raise fits into the guardian's gas. */
const TESTED_MARKETS = 50;

/** Refuses wrong decimals, and a feed that is far from the pool's own price. */
export async function checkMarkets(pool: Pool, markets: readonly CollateralMarket[]): Promise<void> {
  const { reader, reviewed } = pool;
  const { parameters, tokens, feeds } = reviewed;
  const reserves = Object.entries(parameters.reserves);

  for (const [symbol, { decimals }] of reserves)
    if (tokens[symbol] === NATIVE && decimals !== NATIVE_DECIMALS)
      throw new DeployError(`${symbol} is the chain's own currency: set reserves.${symbol}.decimals to 18.`);
  const ofTokens = Object.fromEntries(reserves.filter(([symbol]) => tokens[symbol] !== NATIVE));
  await checkDecimals(reader, { ...reviewed, parameters: { ...parameters, reserves: ofTokens } });

  // Ratios come first, because they tell a wrong feed from an oracle that counts in another unit.
  const priced = Object.keys(feeds).filter((symbol) =>
    pool.markets.some(({ asset }) => asset === tokens[symbol]),
  );
  for (const market of markets) {
    const other = priced.find((symbol) => symbol !== market.symbol) ?? market.symbol;
    const ratio = (await readPrice(pool, market.symbol)) / (await readPrice(pool, other));
    const decimals = parameters.reserves[other]?.decimals ?? 0;

    await checkPrice(reader, market, { symbol: other, feed: feeds[other] ?? market.feed, decimals }, ratio);
    await requireDollars(pool, market);
  }
}

/** Nodes take the pool's prices for dollars. With any other unit, a correct reference price would freeze the pool. */
async function requireDollars(pool: Pool, { symbol, feed, event }: CollateralMarket): Promise<void> {
  // A peg's feed may count in what the asset is pegged to.
  if (event.kind === MARKET_KIND.Peg) return;

  const own = (await readPrice(pool, symbol)) / ONE_UNIT;
  const usd = await newestAnswer(pool.reader, feed, `reserves.${symbol}.feed`);
  if (Math.max(own / usd, usd / own) <= MOST_APART) return;

  throw new DeployError(
    `The pool's oracle prices ${symbol} at ${own.toPrecision(6)}, and its feed says ${usd} USD. This variant of Compound v2 ` +
      `lacks prices in dollars: give it an oracle that counts in dollars, or correct reserves.${symbol}.feed.`,
  );
}

/** Of a whole token, in the oracle's own unit. */
async function readPrice(pool: Pool, symbol: string): Promise<number> {
  const { reader, reviewed, comptroller, calls } = pool;
  const [market] = listMarketsOf(pool, symbol);
  const oracle = await comptroller.ask(calls.oracle());

  const price = await answerOf(reader, ORACLE.at(oracle).getUnderlyingPrice(market));
  if (price === null || price === 0n)
    throw new DeployError(
      `The pool's oracle ${oracle} has no price for ${symbol}: mend the oracle, or remove reserves.${symbol}.`,
    );

  return Number(price) * 10 ** (reviewed.parameters.reserves[symbol]?.decimals ?? 0);
}

/**
 * The markets that lend, and lack only a pause of borrowing to be deprecated. Compound lets anybody liquidate all loans of a
 * deprecated market. `hasRule` says whether this comptroller has Compound's function for that.
 */
async function findWoundDown({ reader, reviewed, markets, comptroller, calls, addresses }: Pool) {
  const found: { readonly name: string; readonly hasRule: boolean }[] = [];
  if (guardiansIn(reviewed.parameters).length === 0) return found;

  for (const { address } of markets) {
    const { collateralFactor } = await comptroller.ask(
      comptrollerAbi.at(addresses.comptroller).markets(address),
    );
    if (
      collateralFactor !== 0n ||
      (await answerOf(reader, MARKET.at(address).reserveFactorMantissa())) !== WAD
    )
      continue;
    if (await comptroller.ask(calls.borrowGuardianPaused(address))) continue;

    const hasRule = (await answerOf(reader, calls.isDeprecated(address))) !== null;
    found.push({ name: await describeListedMarket(reader, address), hasRule });
  }

  return found;
}

const WOUND_DOWN = "has a collateral factor of 0 and a reserve factor of 100 %";
const LOWER_RESERVE_FACTOR = "set its reserve factor just below 100 %";

/** A sentence for each market that no restriction can close without making its loans liquidatable. */
export const describeUnpausable = async (pool: Pool): Promise<readonly string[]> =>
  (await findWoundDown(pool))
    .filter(({ hasRule }) => hasRule)
    .map(
      ({ name }) =>
        `the market ${name} ${WOUND_DOWN}, so pausing its borrowing would let anybody liquidate all its loans: ${LOWER_RESERVE_FACTOR}`,
    );

/** What `check` repeats of the advice. */
export async function listNotices(pool: Pool): Promise<readonly string[]> {
  const woundDown = (await findWoundDown(pool))
    .filter(({ hasRule }) => !hasRule)
    .map(
      ({ name }) =>
        `The market ${name} ${WOUND_DOWN}. On Compound, pausing its borrowing would let anybody liquidate all its loans. This ` +
        `comptroller has no isDeprecated(), so the guardian pauses it. If the fork has that rule under another name, ${LOWER_RESERVE_FACTOR}.`,
    );

  return [...(await describeUncapped(pool)), ...woundDown];
}

export async function listAdvice(pool: Pool): Promise<readonly string[]> {
  return [...describeRungs(pool), ...(await listNotices(pool)), ...(await describeLimitingCaps(pool))];
}

function describeRungs({ reviewed: { parameters }, markets }: Pool): readonly string[] {
  if (guardiansIn(parameters).length === 0) return [];

  const limits =
    "Every rung stops borrowing in all markets. None stops a borrower from withdrawing sound collateral " +
    "while an overpriced one covers the debt.";
  const size =
    `This pool has ${markets.length} markets, and a freeze is tested with ${TESTED_MARKETS}: ` +
    "try on a fork of the chain whether it fits into the guardian's gas.";

  return markets.length > TESTED_MARKETS ? [limits, size] : [limits];
}

/** Names each market that lends without a trailing borrow cap. */
export async function describeUncapped(pool: Pool): Promise<readonly string[]> {
  const { reader, reviewed, calls } = pool;
  const capped = Object.entries(reviewed.parameters.caps ?? {})
    .filter(([, { borrow }]) => borrow !== null)
    .map(([symbol]) => chooseCappedMarket(pool, symbol));

  const open: string[] = [];
  for (const { address } of pool.markets) {
    const isPaused =
      pool.section === "venus"
        ? venusAbi.at(pool.addresses.comptroller).actionPaused(address, ACTION.borrow)
        : calls.borrowGuardianPaused(address);
    if (capped.includes(address) || (await answerOf(reader, isPaused))) continue;
    open.push(await describeListedMarket(reader, address));
  }
  if (open.length === 0) return [];

  return [
    `These markets lend without a trailing borrow cap, so no headroom limits what one transaction takes from them: ` +
      `${open.join(", ")}. Give each a "borrow" rule in "caps", or pause its borrowing.`,
  ];
}

/** A cap that the first policy finds is a limit (T3). Once an adapter holds the role, a low cap is its own. */
async function describeLimitingCaps(pool: Pool): Promise<readonly string[]> {
  const { reviewed, addresses, comptroller, calls } = pool;
  const sentences: string[] = [];

  for (const [symbol, rules] of Object.entries(reviewed.parameters.caps ?? {})) {
    for (const side of ["supply", "borrow"] as const) {
      const rule = rules[side];
      if (rule === null) continue;

      const holder = BigInt(await comptroller.ask(calls[`${side}CapGuardian`]()));
      if (holder !== BigInt(addresses[`${side}CapGuardian`] ?? 0)) continue;

      const cap = await comptroller.ask(calls[`${side}Caps`](chooseCappedMarket(pool, symbol)));
      const tokens = Number(formatUnits(cap, reviewed.parameters.reserves[symbol]?.decimals));
      if (cap === 0n || tokens >= rule.ceilingTokens) continue;

      sentences.push(
        `The ${side} cap of ${symbol} is ${tokens.toLocaleString("en")}, below its ceiling. ` +
          "It will not trail above that until an admin of the pool writes a higher one.",
      );
    }
  }

  return sentences;
}
