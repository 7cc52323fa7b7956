import { ZeroAddress, formatUnits } from "ethers";
import { feedAbi } from "../../../committee/lib/abi.ts";
import { decodeConfiguration } from "../../../committee/pool/aave/abi.ts";
import type { AaveOracle, PoolInstance } from "../../../types/ethers-contracts/index.ts";
import { mapInChunks } from "../../../committee/proposals/chain/votes.ts";
import { MARKET_KIND } from "../../../committee/chain/roster.ts";
import { aggregatorAbi, DEEPEST, innerFeedsOf } from "../../../committee/chain/feeds/feed.ts";
import { requireRatios } from "../../planning/calm-values.ts";
import { AAVE } from "./roles.ts";
import { DeployError } from "../../planning/errors.ts";
import type { BreakwaterInput } from "../../planning/core.ts";
import { answerOf, newestAnswer } from "../../planning/listings.ts";
import type { CollateralMarket } from "../../planning/markets.ts";
import type { Plan } from "../../planning/plan.ts";
import type { StewardPolicy } from "../../planning/schemas/policies.ts";

type Input = Pick<BreakwaterInput, "aave" | "parameters">;

/** Before the policies stand, the market must be as it was when they were reviewed; afterwards the steward moves it. */
export async function checkAaveMarkets(
  plan: Plan,
  { aave, parameters }: Input,
  markets: readonly CollateralMarket[],
): Promise<void> {
  const oracle = plan.connect<AaveOracle>(await aave.provider.getPriceOracle(), AAVE.AaveOracle);
  const bitmaps = markets.some(({ steward }) => steward !== null)
    ? await mapInChunks(EMODES, (category) => aave.pool.getEModeCategoryCollateralBitmap(category))
    : [];
  for (const market of markets) {
    const { symbol, asset, steward, event } = market;
    const { decimals } = parameters.reserves[symbol] ?? {};
    const [configuration] = await aave.pool.getConfiguration(asset);
    const terms = decodeConfiguration(configuration);
    if (terms.active === 0n)
      throw new DeployError(
        `${asset} is no active reserve of this market: correct reserves.${symbol}.token.`,
      );
    if (Number(terms.decimals) !== decimals)
      throw new DeployError(`${symbol} has ${terms.decimals} decimals: correct reserves.${symbol}.decimals.`);
    if (event.kind !== MARKET_KIND.Liquidity) await checkFeed(plan, oracle, market);
    if (steward === null) continue;
    await checkEModes(aave.pool, market, steward.eModes, bitmaps);
    requireRatios(market, parameters, terms);
  }
}

/** A feed must give the price of the asset, or of what Aave's adapter reads for it: ether's, for staked ether. */
async function checkFeed(plan: Plan, oracle: AaveOracle, { symbol, asset, feed, event }: CollateralMarket) {
  const answer = await newestAnswer(plan, feed, `reserves.${symbol}.feed`);
  // A peg's feed may count in what the asset is pegged to.
  if (event.kind === MARKET_KIND.Peg) return;
  const isNear = (price: number): boolean => Math.abs(price - answer) <= price / 10;
  const price = Number(formatUnits(await oracle.getAssetPrice(asset), 8));
  if (isNear(price) || (await pricesBehind(plan, await oracle.getSourceOfAsset(asset))).some(isNear)) return;
  throw new DeployError(
    `The feed of ${symbol} says ${answer} USD and Aave's own oracle ${price}, which reads no such price: correct ` +
      `reserves.${symbol}.feed.`,
  );
}

/** The prices of the feeds and adapters that an adapter reads. */
async function pricesBehind(plan: Plan, source: string, depth = 0): Promise<number[]> {
  const named = await Promise.all(innerFeedsOf(source).map((getter) => answerOf(plan, getter)));
  const prices: number[] = [];
  for (const inner of named) {
    if (inner === null || inner === ZeroAddress || depth > DEEPEST) continue;
    const [answer, decimals] = await Promise.all([
      answerOf(plan, aggregatorAbi.at(inner).latestAnswer()),
      answerOf(plan, feedAbi.at(inner).decimals()),
    ]);
    if (answer !== null && decimals !== null) prices.push(Number(formatUnits(answer, decimals)));
    prices.push(...(await pricesBehind(plan, inner, depth + 1)));
  }
  return prices;
}

const EMODES = Array.from({ length: 255 }, (_, i) => i + 1);

/** The steward refuses a policy that does not name each eMode in which the asset is collateral. */
async function checkEModes(
  pool: PoolInstance,
  { symbol, asset }: CollateralMarket,
  { followed, left }: StewardPolicy["eModes"],
  bitmaps: readonly bigint[],
): Promise<void> {
  const { id } = await pool.getReserveData(asset);
  const live = EMODES.filter((_, i) => ((bitmaps[i] ?? 0n) >> id) % 2n === 1n);
  const named = EMODES.filter(
    (category) => ((BigInt(followed) | BigInt(left)) >> BigInt(category)) % 2n === 1n,
  );
  if (live.join() === named.join()) return;
  throw new DeployError(
    `${symbol} is collateral in the eModes [${live.join(", ")}], and steward.${symbol}.eModes names [${named.join(", ")}]: ` +
      'list each of them in "followed" or in "left".',
  );
}
