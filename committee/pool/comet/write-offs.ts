// Compound v3 absorbs a bad loan: its reserves pay the debt, and get the collateral.
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readAllLogs, topicOf } from "../../chain/logs.ts";
import { readOptionalViews, readView, readViews, wordsOf } from "../../chain/views.ts";
import { Abi } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { answerAt, numberOf } from "../gauge.ts";
import type { ReadSettledLoss, WriteOff } from "../protocol.ts";
import { toWriteOffs } from "../write-offs.ts";
import { cometAbi } from "./abi.ts";

const reservesAbi = new Abi([
  "event AbsorbCollateral(address indexed, address indexed, address indexed, uint256 amount, uint256 usdValue)",
  "function getCollateralReserves(address asset) view returns (uint256)",
  "function getReserves() view returns (int256)",
]);

/** Less than this part of all that is lent is rounding. */
const DUST = 1e-6;

const SEIZED = topicOf(reservesAbi, "AbsorbCollateral");
const PAID = topicOf(cometAbi, "AbsorbDebt");

/** What the market has seized of a collateral and not sold yet, in the unit of its prices. */
async function readUnsold(pool: Hex, place: number, at: PinnedReader): Promise<number> {
  const { asset, priceFeed, scale } = await readView(cometAbi.at(pool).getAssetInfo(place), at);
  const [amount, price] = await readOptionalViews(
    [reservesAbi.at(pool).getCollateralReserves(asset), cometAbi.at(pool).getPrice(priceFeed)],
    at,
  );

  return amount === 0n ? 0 : (numberOf(amount) * numberOf(price)) / Number(scale);
}

/** What lenders lack once the reserves are used up, and all seized collateral is sold at the oracle's price. */
export async function readUncovered(pool: Hex, at: PinnedReader): Promise<WriteOff[]> {
  const reserves = Number((await answerAt(reservesAbi.at(pool).getReserves(), at)) ?? NaN);
  if (reserves >= 0) return [];

  const market = cometAbi.at(pool);
  const [asset, feed, count] = await readViews(
    [market.baseToken(), market.baseTokenPriceFeed(), market.numAssets()],
    at,
  );
  const [[price, scale, lent], unsold] = await Promise.all([
    readOptionalViews([market.getPrice(feed), market.baseScale(), market.totalSupply()], at),
    Promise.all(Array.from({ length: Number(count) }, (_, place) => readUnsold(pool, place, at))),
  ]);

  const proceeds = (unsold.reduce((sum, worth) => sum + worth, 0) * numberOf(scale)) / numberOf(price);
  const amount = -reserves - proceeds;
  if (amount < DUST * numberOf(lent)) return [];

  return toWriteOffs({ market: pool, asset, amount, price: numberOf(price) / 1e8 }, at);
}

/** What absorbed loans owed beyond their collateral's worth. A gain on one loan offsets no loss on another. */
export const readAbsorbedShortfall: ReadSettledLoss = async (pool, { from, to, rpc }, at) => {
  const logs = await readAllLogs(
    rpc,
    { address: pool, topics: [[SEIZED, PAID]] },
    from,
    to.number,
    at.signal,
  );
  let lost = 0n;
  let seized = 0n;

  // The events of a loan's collaterals come right before that of its debt.
  for (const { topics, data } of logs) {
    const [amount = 0n, worth = 0n] = wordsOf(data as Hex);

    if (topics[0] === PAID && worth > seized) lost += (amount * (worth - seized)) / worth;
    seized = topics[0] === PAID ? 0n : seized + worth;
  }

  return Number(lost) / Number(await readView(cometAbi.at(pool).baseScale(), at));
};
