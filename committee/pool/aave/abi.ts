import { Abi } from "../../lib/calls.ts";

/** Aave v3's pool. v3.6 and v3.7 answer all of it, and earlier versions a part. */
export const poolAbi = new Abi([
  "event ReserveDataUpdated(address indexed reserve, uint256 liquidityRate, uint256, uint256 borrowRate, uint256, uint256)",
  "event ReserveUsedAsCollateralDisabled(address indexed reserve, address indexed user)",
  "event ReserveUsedAsCollateralEnabled(address indexed reserve, address indexed user)",
  "event UserEModeSet(address indexed user, uint8 categoryId)",
  "function ADDRESSES_PROVIDER() view returns (address)",
  "function RESERVE_INTEREST_RATE_STRATEGY() view returns (address)",
  "function getConfiguration(address asset) view returns (uint256)",
  "function getEModeCategoryBorrowableBitmap(uint8 id) view returns (uint128)",
  "function getEModeCategoryCollateralBitmap(uint8 id) view returns (uint128)",
  "function getEModeCategoryCollateralConfig(uint8 id) view returns (uint16 ltv, uint16 threshold, uint16 bonus)",
  "function getEModeCategoryData(uint8 id) view returns ((uint16 ltv, uint16 threshold, uint16 bonus, address priceSource, string label))",
  "function getEModeCategoryLtvzeroBitmap(uint8 id) view returns (uint128)",
  "function getIsEModeCategoryIsolated(uint8 id) view returns (bool)",
  "function getReserveAToken(address asset) view returns (address)",
  "function getReserveAddressById(uint16 id) view returns (address)",
  "function getReserveData(address asset) view returns (uint256 configuration, uint128, uint128 liquidityRate, uint128, uint128, uint128, uint40 updatedAt, uint16 id, address aToken, address stableToken, address debtToken)",
  "function getReserveDeficit(address asset) view returns (uint256)",
  "function getReserveNormalizedIncome(address asset) view returns (uint256)",
  "function getReserveNormalizedVariableDebt(address asset) view returns (uint256)",
  "function getReserveVariableDebtToken(address asset) view returns (address)",
  "function getReservesCount() view returns (uint256)",
  "function getReservesList() view returns (address[])",
  "function getUserAccountData(address user) view returns (uint256 collateral, uint256 debt, uint256, uint256, uint256, uint256 health)",
  "function getUserConfiguration(address user) view returns (uint256)",
  "function getUserEMode(address user) view returns (uint256)",
  "function getVirtualUnderlyingBalance(address asset) view returns (uint256)",
  "function withdraw(address asset, uint256 amount, address to)",
]);

export const providerAbi = new Abi([
  "function getACLAdmin() view returns (address)",
  "function getACLManager() view returns (address)",
  "function getPool() view returns (address)",
  "function getPoolConfigurator() view returns (address)",
  "function getPriceOracle() view returns (address)",
]);

export const priceOracleAbi = new Abi([
  "function BASE_CURRENCY_UNIT() view returns (uint256)",
  "function getAssetPrice(address asset) view returns (uint256)",
  "function getSourceOfAsset(address asset) view returns (address)",
]);

export const configuratorAbi = new Abi([
  "function configureReserveAsCollateral(address asset, uint256 ltv, uint256 threshold, uint256 bonus)",
  "function getPendingLtv(address asset) view returns (uint256)",
  "function setAssetLtvzeroInEMode(address asset, uint8 eMode, bool isZero)",
  "function setBorrowCap(address asset, uint256 cap)",
  "function setReserveBorrowing(address asset, bool isOn)",
  "function setReserveFactor(address asset, uint256 share)",
  "function setReserveFreeze(address asset, bool frozen)",
  "function setReserveLtvzero(address asset, bool isZero)",
  "function setSupplyCap(address asset, uint256 cap)",
]);

export const strategyAbi = new Abi([
  "function getInterestRateDataBps(address asset) view returns (uint16 optimalUse, uint32 baseRate, uint32 slope, uint32 steepSlope)",
]);

/** An aToken or a debt token. */
export const scaledTokenAbi = new Abi([
  "event Transfer(address indexed from, address indexed to, uint256 value)",
  "function POOL() view returns (address)",
  "function scaledBalanceOf(address user) view returns (uint256)",
  "function scaledTotalSupply() view returns (uint256)",
]);

export const EMODES = Array.from({ length: 255 }, (_, i) => i + 1);

/** A reserve's packed configuration (ReserveConfiguration.sol): the first bit of each field, and how many it has. */
const FIELDS = {
  ltv: [0, 16],
  threshold: [16, 16],
  bonus: [32, 16],
  decimals: [48, 8],
  active: [56, 1],
  frozen: [57, 1],
  borrowing: [58, 1],
  paused: [60, 1],
  isolatedBorrowing: [61, 1],
  siloed: [62, 1],
  flashLoans: [63, 1],
  reserveFactor: [64, 16],
  borrowCap: [80, 36],
  supplyCap: [116, 36],
  liquidationFee: [152, 16],
  /** Before v3.2. */
  eMode: [168, 8],
  debtCeiling: [212, 40],
} as const;

/** Ratios are in bps, caps in whole tokens, and flags 0 or 1. */
export type Configuration = Readonly<Record<keyof typeof FIELDS, bigint>>;

export const decodeConfiguration = (packed: bigint): Configuration =>
  Object.fromEntries(
    Object.entries(FIELDS).map(([name, [first, bits]]) => [
      name,
      BigInt.asUintN(bits, packed >> BigInt(first)),
    ]),
  ) as Configuration;

/** Whether an eMode's bitmap has the reserve of this id. */
export const hasReserve = (bitmap: bigint, id: bigint): boolean => (bitmap >> id) % 2n === 1n;
