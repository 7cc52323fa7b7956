import type { View } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { answersOf, bothAnswersOf, inBps, itself, probe, readPools, withMuchGas } from "../probes.ts";
import type { FindTerms, PoolTerms, Probe, Sides } from "../probes.ts";
import { cometAbi, settingsAbi } from "./abi.ts";

const MOST_COLLATERALS = 24;

export const findCometTerms: FindTerms = async (contracts, sides) => {
  const counts = await answersOf(
    contracts.map((one) => cometAbi.at(one).numAssets()),
    sides.before,
  );
  const pools = contracts.filter((_, i) => counts[i] !== null);
  return readPools(pools, (pool) => readTerms(pool, sides));
};

/** A Comet rounds yearly rates down to a second. */
const yearly = (rate: bigint): bigint => inBps((rate + 1n) * 31_536_000n);

/** The terms are those of the Comet, whichever configurator sets them. Its governor and guardian are read as any contract's. */
async function readTerms(pool: Hex, sides: Sides): Promise<PoolTerms> {
  const comet = { ...cometAbi.at(pool), ...settingsAbi.at(pool) };
  const places = Array.from({ length: MOST_COLLATERALS }, (_, i) => comet.getAssetInfo(i));
  // A rebuild may add, drop and reorder collaterals.
  const [old, next] = await bothAnswersOf(places, sides);
  const assets = new Set([...old, ...next].flatMap((info) => info?.asset ?? []));
  const ofAssets = [...assets].map((asset) =>
    probe(withMuchGas(comet.getAssetInfoByAddress(asset)), pool, asset, {
      "price source": (info) => info.priceFeed,
      ltv: (info) => inBps(info.borrowFactor),
      threshold: (info) => inBps(info.liquidateFactor),
      kept: (info) => inBps(info.liquidationFactor),
      supplyLimit: (info) => info.supplyCap,
    }),
  );
  const setting = <Answer>(
    what: string,
    view: View<Answer>,
    read: (answer: Answer) => bigint | boolean | Hex,
  ) => probe(view, pool, null, { [what]: read });
  const probes = [
    ...ofAssets,
    ...(await probePrices(
      pool,
      old.filter((info) => info !== null),
      sides,
    )),
    setting("price source", comet.baseTokenPriceFeed(), itself),
    setting("extension", comet.extensionDelegate(), itself),
    setting("supplyKink", comet.supplyKink(), inBps),
    setting("optimalUse", comet.borrowKink(), inBps),
    setting("supplyRate", comet.supplyPerSecondInterestRateBase(), yearly),
    setting("supplySlope", comet.supplyPerSecondInterestRateSlopeLow(), yearly),
    setting("steepSupplySlope", comet.supplyPerSecondInterestRateSlopeHigh(), yearly),
    setting("baseRate", comet.borrowPerSecondInterestRateBase(), yearly),
    setting("slope", comet.borrowPerSecondInterestRateSlopeLow(), yearly),
    setting("steepSlope", comet.borrowPerSecondInterestRateSlopeHigh(), yearly),
    setting("discount", comet.storeFrontPriceFactor(), inBps),
    setting("trackingSpeed", comet.baseTrackingSupplySpeed(), itself),
    setting("borrowTrackingSpeed", comet.baseTrackingBorrowSpeed(), itself),
    setting("leastRewarded", comet.baseMinForRewards(), itself),
    setting("leastLoan", comet.baseBorrowMin(), itself),
    setting("targetReserves", comet.targetReserves(), itself),
    setting("depositsStopped", comet.isSupplyPaused(), itself),
    setting("transfersStopped", comet.isTransferPaused(), itself),
    setting("withdrawalsStopped", comet.isWithdrawPaused(), itself),
    setting("liquidationsStopped", comet.isAbsorbPaused(), itself),
    setting("salesStopped", comet.isBuyPaused(), itself),
  ];
  return { pool, probes, parts: [] };
}

/** A feed that is replaced is an effect itself; a price is that of the old feed. */
async function probePrices(
  pool: Hex,
  collaterals: readonly { readonly asset: Hex; readonly priceFeed: Hex }[],
  { before }: Sides,
): Promise<Probe[]> {
  const comet = cometAbi.at(pool);
  const [base, baseFeed] = await answersOf([comet.baseToken(), comet.baseTokenPriceFeed()], before);
  const assets = [...collaterals, ...(base && baseFeed ? [{ asset: base, priceFeed: baseFeed }] : [])];

  return assets.map(({ asset, priceFeed }) =>
    probe(withMuchGas(comet.getPrice(priceFeed)), pool, asset, { price: itself }),
  );
}
