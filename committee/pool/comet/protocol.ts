import { mapView } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalViews, readView } from "../../chain/views.ts";
import { cashAt } from "../cash.ts";
import { addressAt, answerAt, gaugeOf, unitOf } from "../gauge.ts";
import { FREE_CALLS } from "../liquidators.ts";
import { bufferOf } from "../protocol.ts";
import type { Listing, Listings, Protocol } from "../protocol.ts";
import { cometAbi } from "./abi.ts";
import { cometChanges } from "./changes.ts";
import { cometControls, describeUnpausing } from "./controls.ts";
import { describeActivation, flagsAbi, listBits } from "./fine-pauses.ts";
import { openComet } from "./loans.ts";
import { cometLosses } from "./losses.ts";
import { findCometTerms } from "./probes.ts";
import { readCometUsage } from "./usage.ts";
import { readAbsorbedShortfall, readUncovered } from "./write-offs.ts";

export const comet: Protocol = {
  isFreezeOfPool: true,
  words: {
    title: "Compound v3 market",
    stops: {
      frozen:
        "You can repay and add other collateral. You cannot withdraw or borrow anything. Liquidations go on, unless a hold on a wrong price stops them.",
      paused: "You cannot repay or add collateral. Interest goes on.",
    },
    orders: {
      "borrow-off": "no new borrowing against any collateral",
      freeze: "no borrowing or withdrawing against the asset; on an older market, no withdrawal by anybody",
      pause: "nothing goes on in the whole market, not even repayments and liquidations",
    },
  },
  list,
  openLoans: openComet,
  calls: FREE_CALLS,
  loans: "by-debt",
  otherNames: /compound.?(?:v?3|iii)/i,
  changeGas: 6_000_000,
  // Each change builds the market's whole implementation.
  gasLimits: { change: 7_000_000n },
  countsInUsd: false,
  async stopOf(pool, asset, at) {
    const market = cometAbi.at(pool);
    const [supply, withdraw, deactivated, info] = await readOptionalViews(
      [
        market.isSupplyPaused(),
        market.isWithdrawPaused(),
        flagsAbi.at(pool).deactivatedCollaterals(),
        market.getAssetInfoByAddress(asset),
      ],
      at,
    );
    if (supply === null || withdraw === null) return null;

    const isDeactivated = listBits(deactivated).includes(Number(info?.[0]));
    return supply ? "paused" : withdraw || isDeactivated ? "frozen" : "none";
  },
  healthOf: (pool, borrower) =>
    mapView(cometAbi.at(pool).isLiquidatable(borrower), (isDue) => ({ isDue, health: null })),
  findTerms: findCometTerms,
  readSettledLoss: readAbsorbedShortfall,
  readUsage: readCometUsage,
  controls: cometControls,
  changes: cometChanges,
  losses: cometLosses,
};

async function list(pool: Hex, at: PinnedReader): Promise<Listings | null> {
  const market = cometAbi.at(pool);
  const [lent, lentFeed, count, deactivated] = await Promise.all([
    addressAt(market.baseToken(), at),
    addressAt(market.baseTokenPriceFeed(), at),
    answerAt(market.numAssets(), at),
    answerAt(flagsAbi.at(pool).deactivatedCollaterals(), at),
  ]);
  if (lent === null || lentFeed === null || count === null) return null;
  const listing = async (asset: Hex, feed: Hex): Promise<Listing> => ({
    asset,
    feed,
    price: gaugeOf(market.getPrice(feed), 1e8),
    cash: cashAt(asset, pool, await unitOf(asset, at)),
  });
  const collaterals = Array.from({ length: Number(count) }, async (_, place) => {
    const { asset, priceFeed, borrowFactor, liquidateFactor } = await readView(
      market.getAssetInfo(place),
      at,
    );
    return { ...(await listing(asset, priceFeed)), bufferBps: bufferOf(borrowFactor, liquidateFactor) };
  });
  const assets = await Promise.all([listing(lent, lentFeed), ...collaterals]);

  return {
    lent,
    writeOffs: await readUncovered(pool, at),
    assets,
    notBefore: Date.UTC(2022, 6) / 1_000,
    liftOf(asset) {
      const index = assets.slice(1).findIndex((one) => one.asset === asset);
      if (deactivated === null || index < 0) return [describeUnpausing(pool)];

      return [
        `${describeActivation(pool, index)}, if the collateral is deactivated`,
        `${describeUnpausing(pool)}, if the freeze has paused withdrawals`,
      ];
    },
  };
}
