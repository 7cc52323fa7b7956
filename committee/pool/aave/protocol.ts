import { mapView } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalView } from "../../chain/views.ts";
import { cashAt } from "../cash.ts";
import { addressAt, answerAt, gaugeOf, unitOf } from "../gauge.ts";
import { AAVE_CALLS } from "../liquidators.ts";
import { bufferOf } from "../protocol.ts";
import type { Listing, Listings, Protocol } from "../protocol.ts";
import { decodeConfiguration, poolAbi, priceOracleAbi, providerAbi } from "./abi.ts";
import { aaveChanges } from "./changes.ts";
import { aaveControls } from "./controls.ts";
import { openAave } from "./loans.ts";
import { aaveLosses } from "./losses.ts";
import { findAaveTerms } from "./probes.ts";
import { readAaveUsage } from "./usage.ts";
import { AAVE_WORDS } from "./words.ts";
import { readDeficits } from "./write-offs.ts";

const WAD = 10n ** 18n;

export const aave: Protocol = {
  words: AAVE_WORDS,
  list,
  openLoans: openAave,
  calls: AAVE_CALLS,
  loans: "shared",
  otherNames: /spark/i,
  changeGas: 195_000,
  hasAaveBook: true,
  // Its adapter takes millions of gas to answer.
  showsEveryRung: true,
  countsInUsd: true,
  async stopOf(pool, asset, at) {
    const packed = await readOptionalView(poolAbi.at(pool).getConfiguration(asset), at);
    if (packed === null) return null;
    const { paused, frozen, ltv, threshold } = decodeConfiguration(packed);
    if (paused) return "paused";
    if (frozen) return "frozen";
    return ltv === 0n && threshold > 0n ? "ltv-zero" : "none";
  },
  healthOf: (pool, borrower) =>
    mapView(poolAbi.at(pool).getUserAccountData(borrower), ({ health }) => ({
      isDue: health < WAD,
      health: Number(health) / Number(WAD),
    })),
  findTerms: findAaveTerms,
  readUsage: readAaveUsage,
  controls: aaveControls,
  changes: aaveChanges,
  losses: aaveLosses,
};

async function list(address: Hex, at: PinnedReader): Promise<Listings | null> {
  const pool = poolAbi.at(address);
  const [root, reserves] = await Promise.all([
    addressAt(pool.ADDRESSES_PROVIDER(), at),
    answerAt(pool.getReservesList(), at),
  ]);
  if (root === null || reserves === null) return null;
  const [oracle, configurator] = await Promise.all([
    addressAt(providerAbi.at(root).getPriceOracle(), at),
    addressAt(providerAbi.at(root).getPoolConfigurator(), at),
  ]);
  if (oracle === null) return null;
  const prices = priceOracleAbi.at(oracle);
  const assets = reserves.map(async (asset): Promise<Listing> => {
    const [feed, packed, reserve, unit] = await Promise.all([
      addressAt(prices.getSourceOfAsset(asset), at),
      answerAt(pool.getConfiguration(asset), at),
      answerAt(pool.getReserveData(asset), at),
      unitOf(asset, at),
    ]);
    const { ltv, threshold } = decodeConfiguration(packed ?? 0n);
    return {
      asset,
      feed,
      price: gaugeOf(prices.getAssetPrice(asset), 1e8),
      bufferBps: bufferOf(ltv, threshold),
      cash: reserve === null ? undefined : cashAt(asset, reserve.aToken, unit),
    };
  });
  const [listed, writeOffs] = await Promise.all([
    Promise.all(assets),
    readDeficits(address, oracle, reserves, at),
  ]);
  return {
    assets: listed,
    writeOffs,
    root,
    notBefore: Date.UTC(2022, 0) / 1_000,
    liftOf: (asset) => [
      `setReserveFreeze(${asset}, false) on the PoolConfigurator ${configurator ?? ""}`,
      `setReserveLtvzero(${asset}, false) if it was collateral`,
      `setAssetLtvzeroInEMode(${asset}, CATEGORY, false) for each of its eMode categories`,
      `setReserveBorrowing(${asset}, true) if it could be borrowed`,
    ],
  };
}
