import type { Hex } from "../../lib/hex.ts";
import {
  answersOf,
  bothAnswersOf,
  describeUnreadEMode,
  inBps,
  itself,
  probe,
  probeListed,
  readPools,
  withGasForLoan,
  withMuchGas,
} from "../probes.ts";
import type { FindTerms, PoolTerms, Probe, Sides } from "../probes.ts";
import { somebody } from "../protocol.ts";
import {
  configuratorAbi,
  decodeConfiguration,
  EMODES,
  hasReserve,
  poolAbi,
  priceOracleAbi,
  providerAbi,
  strategyAbi,
} from "./abi.ts";
import type { Configuration } from "./abi.ts";

export const findAaveTerms: FindTerms = async (contracts, sides, codeOf) => {
  const views = contracts.flatMap((one) => [
    poolAbi.at(one).ADDRESSES_PROVIDER(),
    providerAbi.at(one).getPoolConfigurator(),
  ]);
  const answers = (await answersOf(views, sides.before)).map(somebody);
  const providers = new Set(contracts.flatMap((one, i) => answers[2 * i] ?? (answers[2 * i + 1] ? one : [])));
  return readPools([...providers], (provider) => readTerms(provider, sides, codeOf));
};

/** Every field of a reserve's configuration that can change, but for the eMode, which only pools before v3.2 keep there. */
const CONFIGURED = Object.fromEntries(
  (Object.keys(decodeConfiguration(0n)) as (keyof Configuration)[])
    .filter((name) => name !== "decimals" && name !== "eMode")
    .map((name) => [name, (packed: bigint) => decodeConfiguration(packed)[name]]),
);

/** Watches a key of the oracle by which loans are valued: its feed, and its price. */
type PriceProber = (key: Hex, subject: string) => Probe[];

/** A pool by its addresses provider. Null if that is none, or claims contracts that do not belong to it. */
async function readTerms(
  address: Hex,
  sides: Sides,
  codeOf: Parameters<FindTerms>[2],
): Promise<PoolTerms | null> {
  const provider = providerAbi.at(address);
  const [old, next] = await bothAnswersOf(
    [provider.getPool(), provider.getPoolConfigurator(), provider.getPriceOracle(), provider.getACLManager()],
    sides,
  );
  const [poolAddress, configurator, oracle, acl] = old.map(somebody);
  if (!poolAddress || !configurator || !oracle || !acl) return null;
  // The provider is the admin of both proxies, and stands in their code.
  for (const proxy of [poolAddress, configurator])
    if (!(await codeOf(proxy)).includes(address.slice(2))) return null;
  const [pool, prices] = [poolAbi.at(poolAddress), priceOracleAbi.at(oracle)];
  const listing = withMuchGas(pool.getReservesList());
  const [[listed], [nextListed]] = await bothAnswersOf([listing], sides);
  const assets = [...new Set([...(listed ?? []), ...(nextListed ?? [])])];
  const [strategy] = (await answersOf([pool.RESERVE_INTEREST_RATE_STRATEGY()], sides.before)).map(somebody);
  const modes = await bothAnswersOf(EMODES.map(pool.getEModeCategoryCollateralConfig), sides);
  const [oldReserves, reserves] = await bothAnswersOf(
    assets.map((asset) => pool.getReserveData(asset)),
    sides,
  );
  // An oracle that is replaced is an effect itself; a price is that of the one that stays.
  const keepsOracle = (somebody(next[2] ?? null) ?? oracle) === oracle;
  const probePrice: PriceProber = (key, subject) => [
    probe(prices.getSourceOfAsset(key), oracle, subject, { "price source": itself }),
    ...(keepsOracle
      ? [probe(withMuchGas(prices.getAssetPrice(key)), oracle, subject, { price: itself })]
      : []),
  ];
  const ofAsset = (asset: Hex): Probe[] => [
    probe(pool.getConfiguration(asset), configurator, asset, CONFIGURED),
    probe(configuratorAbi.at(configurator).getPendingLtv(asset), configurator, asset, { parkedLtv: itself }),
    ...probePrice(asset, asset),
    ...(strategy
      ? [
          probe(strategyAbi.at(strategy).getInterestRateDataBps(asset), configurator, asset, {
            optimalUse: (rates) => rates.optimalUse,
            baseRate: (rates) => rates.baseRate,
            slope: (rates) => rates.slope,
            steepSlope: (rates) => rates.steepSlope,
          }),
        ]
      : []),
  ];
  const ofEMode = (id: number): Probe[] => [
    probe(pool.getEModeCategoryCollateralConfig(id), configurator, `eMode ${id}`, {
      ltv: (terms) => terms.ltv,
      threshold: (terms) => terms.threshold,
      bonus: (terms) => terms.bonus,
    }),
    probe(pool.getIsEModeCategoryIsolated(id), configurator, `eMode ${id}`, { isolatedEMode: itself }),
    ...Object.entries({
      eModeCollateral: pool.getEModeCategoryCollateralBitmap(id),
      eModeBorrowable: pool.getEModeCategoryBorrowableBitmap(id),
      eModeLtvZero: pool.getEModeCategoryLtvzeroBitmap(id),
    }).map(([what, view]) => ({
      ...view,
      fields: assets.flatMap((asset, i) => {
        const isIn = (bitmap: bigint) => hasReserve(bitmap, reserves[i]?.id ?? BigInt(i));
        return probe(view, configurator, `${asset} in eMode ${id}`, { [what]: isIn }).fields;
      }),
    })),
  ];
  const probes = [
    probeListed(listing, configurator, assets),
    probe(provider.getPriceOracle(), address, null, { "price oracle": itself }),
    probe(provider.getACLManager(), address, null, { admin: itself }),
    ...assets.flatMap(ofAsset),
    ...(await probeOwnLoans(poolAddress, sides)),
    ...EMODES.filter((id) => modes.some((side) => side[id - 1]?.threshold)).flatMap(ofEMode),
    ...(modes[0][0] === null
      ? await probeOlderEModes(poolAddress, configurator, assets, probePrice, sides)
      : []),
  ];
  return {
    pool: poolAddress,
    root: address,
    probes,
    parts: [address, poolAddress, configurator, oracle, acl],
    oracles: [oracle],
    tokens: listed ?? [],
    markets: oldReserves
      .slice(0, listed?.length ?? 0)
      .flatMap((reserve) => (reserve === null ? [] : [reserve.aToken, reserve.debtToken])),
  };
}

async function probeOwnLoans(pool: Hex, { accounts = [], before }: Sides): Promise<Probe[]> {
  const viewOf = (account: Hex) => withGasForLoan(poolAbi.at(pool).getUserAccountData(account));
  const loans = await answersOf(accounts.map(viewOf), before);

  return accounts
    .filter((_, place) => loans[place]?.debt)
    .map((account) => probe(viewOf(account), pool, account, { loanHealth: ({ health }) => inBps(health) }));
}

/** Before v3.2, an e-mode may have a price source of its own, and each reserve names its one mode. */
async function probeOlderEModes(
  address: Hex,
  configurator: Hex,
  assets: readonly Hex[],
  probePrice: PriceProber,
  sides: Sides,
): Promise<Probe[]> {
  const pool = poolAbi.at(address);
  const modes = await bothAnswersOf(EMODES.map(pool.getEModeCategoryData), sides);
  const ids = EMODES.filter((id) => modes.some((side) => side[id - 1]?.threshold));
  if (modes.flat().every((mode) => mode === null)) return [];

  // An unused id answers with zeros, so a mode without an answer exists, for example with too long a label.
  const unread = EMODES.filter((id) => modes.some((side) => side[id - 1] === null)).map((id) => ({
    ...pool.getEModeCategoryData(id),
    fields: [describeUnreadEMode(configurator, id)],
  }));

  // A mode's source is a key in the oracle, and need not be a reserve.
  const prices = ids.flatMap((id) => {
    const source = somebody(modes[0][id - 1]?.priceSource ?? null);

    return source ? probePrice(source, `eMode ${id}`) : [];
  });

  const terms = ids.map((id) =>
    probe(pool.getEModeCategoryData(id), configurator, `eMode ${id}`, {
      ltv: (mode) => mode.ltv,
      threshold: (mode) => mode.threshold,
      bonus: (mode) => mode.bonus,
      "price source": (mode) => mode.priceSource,
    }),
  );

  const members = assets.map((asset) => {
    const view = pool.getConfiguration(asset);
    const fields = ids.flatMap((id) => {
      const isIn = (packed: bigint): boolean => decodeConfiguration(packed).eMode === BigInt(id);

      return probe(view, configurator, `${asset} in eMode ${id}`, { eModeCollateral: isIn }).fields;
    });

    return { ...view, fields };
  });

  return [...unread, ...prices, ...terms, ...members];
}
