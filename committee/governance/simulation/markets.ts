import type { Hex } from "../../lib/hex.ts";
import { wordsOf } from "../../market/views.ts";
import { toAddress } from "../proposals/effects/observed.ts";
import { question, wordOf } from "./run.ts";
import type { Question, Run } from "./run.ts";

/** One parameter in the answer to a question. */
export interface Field {
  readonly target: Hex;
  readonly what: string;
  readonly subject: string | null;
  readonly read: (answer: Hex | null) => bigint | null;
}

export interface Probe extends Question {
  readonly fields: readonly Field[];
}

/** A lending market, by the contract that holds its loans, and how its terms are read. */
export interface Market {
  readonly pool: Hex;
  readonly probes: readonly Probe[];
  /** Its other contracts, whose owners and roles are watched too. */
  readonly parts: readonly Hex[];
}

type Reader = Field["read"];
export const word =
  (index = 0, per = 1n): Reader =>
  (answer) => {
    const value = wordOf(answer, index);
    return value === null ? null : value / per;
  };
const bits =
  (first: number, count: number): Reader =>
  (answer) => {
    const value = wordOf(answer);
    return value === null ? null : BigInt.asUintN(count, value >> BigInt(first));
  };
const wad = (index: number): Reader => word(index, 10n ** 14n);

export const probe = (
  asked: Question,
  target: Hex,
  subject: string | null,
  readers: Readonly<Record<string, Reader>>,
): Probe => ({
  ...asked,
  fields: Object.entries(readers).map(([what, read]) => ({ target, what, subject, read })),
});

const addressIn = (answer: Hex | null | undefined): Hex | null => {
  const value = wordOf(answer);
  return value === null || value === 0n || value >= 2n ** 160n ? null : toAddress(value);
};
const addressesIn = (answer: Hex | null | undefined): Hex[] =>
  answer == null || (answer.length - 2) % 64 !== 0 ? [] : wordsOf(answer).slice(2).map(toAddress);

/** Aave's packed configuration (ReserveConfiguration.sol): the first bit of each field, and how many it has. */
export const CONFIGURATION = {
  ltv: bits(0, 16),
  threshold: bits(16, 16),
  bonus: bits(32, 16),
  active: bits(56, 1),
  frozen: bits(57, 1),
  borrowing: bits(58, 1),
  paused: bits(60, 1),
  isolatedBorrowing: bits(61, 1),
  siloed: bits(62, 1),
  flashLoans: bits(63, 1),
  reserveFactor: bits(64, 16),
  borrowCap: bits(80, 36),
  supplyCap: bits(116, 36),
  liquidationFee: bits(152, 16),
  debtCeiling: bits(212, 40),
};
const RATES = { optimalUse: word(0), baseRate: word(1), slope: word(2), steepSlope: word(3) };
export const EMODES = Array.from({ length: 255 }, (_, i) => i + 1);
const BITMAPS = { eModeCollateral: "Collateral", eModeBorrowable: "Borrowable", eModeLtvZero: "Ltvzero" };
/** A price may pass through several adapters, and a list of 128 assets is as many cold slots. */
const MUCH_GAS = 1_000_000;

/** Both sides of a run; the second is the first where the calls revert. */
const around = async (run: Run, questions: readonly Question[]) => {
  const before = await run.before(questions);
  return [before, run.reverts === null ? await run.after(questions) : before] as const;
};

/** Aave v3 by its addresses provider. Null if that is none, or claims contracts that do not belong to it. */
async function readAave(
  provider: Hex,
  run: Run,
  codeOf: (address: Hex) => Promise<Hex>,
): Promise<Market | null> {
  const names = ["getPool()", "getPoolConfigurator()", "getPriceOracle()", "getACLManager()"];
  const [old, next] = await around(
    run,
    names.map((name) => question(provider, name)),
  );
  const [pool, configurator, oracle, acl] = old.map(addressIn);
  if (!pool || !configurator || !oracle || !acl) return null;
  // The provider is the admin of both proxies, and stands in their code.
  for (const proxy of [pool, configurator])
    if (!(await codeOf(proxy)).includes(provider.slice(2))) return null;
  const listing = [
    { ...question(pool, "getReservesList()"), gas: MUCH_GAS },
    question(pool, "RESERVE_INTEREST_RATE_STRATEGY()"),
    ...EMODES.map((id) => question(pool, "getEModeCategoryCollateralConfig(uint8)", id)),
  ];
  const sides = await around(run, listing);
  const assets = [...new Set(sides.flatMap(([list]) => addressesIn(list)))];
  const strategy = addressIn(sides[0][1]);
  const eModes = EMODES.filter((id) => sides.some((side) => wordOf(side[id + 1], 1)));
  const ids = (
    await around(
      run,
      assets.map((asset) => question(pool, "getReserveData(address)", asset)),
    )
  )[1];
  const newOracle = addressIn(next[2]) ?? oracle;
  const ofAsset = (asset: Hex): Probe[] => [
    probe(question(pool, "getConfiguration(address)", asset), configurator, asset, CONFIGURATION),
    probe(question(configurator, "getPendingLtv(address)", asset), configurator, asset, {
      parkedLtv: word(),
    }),
    probe(question(oracle, "getSourceOfAsset(address)", asset), oracle, asset, { "price source": word() }),
    // An oracle that is replaced is an effect itself; this price is that of the one that stays.
    ...(newOracle === oracle
      ? [
          probe({ ...question(oracle, "getAssetPrice(address)", asset), gas: MUCH_GAS }, oracle, asset, {
            price: word(),
          }),
        ]
      : []),
    ...(strategy
      ? [probe(question(strategy, "getInterestRateDataBps(address)", asset), configurator, asset, RATES)]
      : []),
  ];
  const ofEMode = (id: number): Probe[] => [
    probe(listing[id + 1] as Question, configurator, `eMode ${id}`, {
      ltv: word(0),
      threshold: word(1),
      bonus: word(2),
    }),
    probe(question(pool, "getIsEModeCategoryIsolated(uint8)", id), configurator, `eMode ${id}`, {
      isolatedEMode: word(),
    }),
    ...Object.entries(BITMAPS).map(([what, name]) => ({
      ...question(pool, `getEModeCategory${name}Bitmap(uint8)`, id),
      fields: assets.map((asset, i) => {
        const read = bits(Number(wordOf(ids[i], RESERVE_ID) ?? i), 1);
        return { target: configurator, what, subject: `${asset} in eMode ${id}`, read };
      }),
    })),
  ];
  const listed = assets.map((asset) => ({
    target: configurator,
    what: "listed",
    subject: asset,
    read: (answer: Hex | null) => (answer?.includes(asset.slice(2)) ? 1n : 0n),
  }));
  const probes = [
    { ...(listing[0] as Question), fields: listed },
    probe(question(provider, "getPriceOracle()"), provider, null, { "price oracle": word() }),
    probe(question(provider, "getACLManager()"), provider, null, { admin: word() }),
    ...assets.flatMap(ofAsset),
    ...eModes.flatMap(ofEMode),
  ];
  return { pool, probes, parts: [provider, pool, configurator, oracle, acl] };
}

/** Where `getReserveData` has the reserve's id. */
export const RESERVE_ID = 7;

const MOST_COLLATERALS = 24;

/** A Comet rounds yearly rates down to a second. */
const yearly: Reader = (answer) => {
  const rate = wordOf(answer);
  return rate === null ? null : ((rate + 1n) * 31_536_000n) / 10n ** 14n;
};

/** Every setting of a Comet as a whole, by its getter. Its governor and its guardian are read as any contract's. */
const COMET: Readonly<Record<string, Readonly<Record<string, Reader>>>> = {
  baseTokenPriceFeed: { "price source": word() },
  extensionDelegate: { extension: word() },
  supplyKink: { supplyKink: wad(0) },
  borrowKink: { optimalUse: wad(0) },
  supplyPerSecondInterestRateBase: { supplyRate: yearly },
  supplyPerSecondInterestRateSlopeLow: { supplySlope: yearly },
  supplyPerSecondInterestRateSlopeHigh: { steepSupplySlope: yearly },
  borrowPerSecondInterestRateBase: { baseRate: yearly },
  borrowPerSecondInterestRateSlopeLow: { slope: yearly },
  borrowPerSecondInterestRateSlopeHigh: { steepSlope: yearly },
  storeFrontPriceFactor: { discount: wad(0) },
  baseTrackingSupplySpeed: { trackingSpeed: word() },
  baseTrackingBorrowSpeed: { borrowTrackingSpeed: word() },
  baseMinForRewards: { leastRewarded: word() },
  baseBorrowMin: { leastLoan: word() },
  targetReserves: { targetReserves: word() },
  isSupplyPaused: { depositsStopped: word() },
  isTransferPaused: { transfersStopped: word() },
  isWithdrawPaused: { withdrawalsStopped: word() },
  isAbsorbPaused: { liquidationsStopped: word() },
  isBuyPaused: { salesStopped: word() },
};

/** Compound v3. The parameters are those of the Comet, whichever configurator sets them. */
async function readComet(comet: Hex, run: Run): Promise<Market> {
  const places = Array.from({ length: MOST_COLLATERALS }, (_, i) =>
    question(comet, "getAssetInfo(uint8)", i),
  );
  const sides = await around(run, places);
  const terms = {
    "price source": word(2),
    ltv: wad(4),
    threshold: wad(5),
    kept: wad(6),
    supplyLimit: word(7),
  };
  // A rebuild may add, drop and reorder collaterals.
  const assets = new Set(sides.flat().flatMap((answer) => wordOf(answer, 1) ?? []));
  const probes = [
    ...[...assets]
      .map(toAddress)
      .map((asset) =>
        probe(
          { ...question(comet, "getAssetInfoByAddress(address)", asset), gas: MUCH_GAS },
          comet,
          asset,
          terms,
        ),
      ),
    ...Object.entries(COMET).map(([name, readers]) =>
      probe(question(comet, `${name}()`), comet, null, readers),
    ),
  ];
  return { pool: comet, probes, parts: [] };
}

/** Compound v2 and its forks. */
function readComptroller(comptroller: Hex, markets: readonly Hex[]): Market {
  const of = (name: string, asset: Hex, readers: Record<string, Reader>) =>
    probe(question(comptroller, `${name}(address)`, asset), comptroller, asset, readers);
  const probes = markets.flatMap((asset) => [
    of("markets", asset, { collateralFactor: wad(1) }),
    of("borrowCaps", asset, { borrowLimit: word() }),
    probe(question(asset, "reserveFactorMantissa()"), asset, null, { reserveFactor: wad(0) }),
  ]);
  const bonus = probe(question(comptroller, "liquidationIncentiveMantissa()"), comptroller, null, {
    bonus: wad(0),
  });
  return { pool: comptroller, probes: [bonus, ...probes], parts: markets };
}

/** Markets of each protocol that one proposal's simulation looks at. */
const MOST_MARKETS = 6;

/** The lending markets that some contracts are, or belong to; those of the first contracts first. */
export async function findMarkets(
  contracts: readonly Hex[],
  run: Run,
  codeOf: (address: Hex) => Promise<Hex>,
): Promise<readonly Market[]> {
  const names = ["ADDRESSES_PROVIDER()", "getPoolConfigurator()", "numAssets()", "getAllMarkets()"];
  const answers = await run.before(contracts.flatMap((one) => names.map((name) => question(one, name))));
  const found = <T>(pick: (contract: Hex, said: readonly (Hex | null)[]) => T | null): T[] =>
    [...new Set(contracts.flatMap((one, i) => pick(one, answers.slice(4 * i, 4 * i + 4)) ?? []))].slice(
      0,
      MOST_MARKETS,
    );
  const providers = found((one, [provider, own]) => addressIn(provider) ?? (addressIn(own) && one));
  const comets = found((one, [, , count]) => (count ? readComet(one, run) : null));
  const comptrollers = found((one, [, , , list]) => (list ? readComptroller(one, addressesIn(list)) : null));
  const read = await Promise.all([...providers.map((one) => readAave(one, run, codeOf)), ...comets]);
  return [...read.filter((market) => market !== null), ...comptrollers];
}
