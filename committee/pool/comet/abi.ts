import { Abi } from "../../lib/calls.ts";

const ASSET_INFO =
  "(uint8, address asset, address priceFeed, uint64 scale, uint64 borrowFactor, uint64 liquidateFactor, uint64 liquidationFactor, uint128 supplyCap)";

/** A market of Compound v3. */
export const cometAbi = new Abi([
  "event AbsorbDebt(address indexed absorber, address indexed borrower, uint256 basePaidOut, uint256 usdValue)",
  "event Supply(address indexed from, address indexed dst, uint256 amount)",
  "event SupplyCollateral(address indexed from, address indexed dst, address indexed asset, uint256 amount)",
  "event Transfer(address indexed from, address indexed to, uint256 amount)",
  "event TransferCollateral(address indexed from, address indexed to, address indexed asset, uint256 amount)",
  "event Withdraw(address indexed src, address indexed to, uint256 amount)",
  "event WithdrawCollateral(address indexed src, address indexed to, address indexed asset, uint256 amount)",
  "function accrueAccount(address account)",
  "function baseScale() view returns (uint256)",
  "function baseToken() view returns (address)",
  "function baseTokenPriceFeed() view returns (address)",
  "function borrowBalanceOf(address account) view returns (uint256)",
  "function collateralBalanceOf(address account, address asset) view returns (uint128)",
  `function getAssetInfo(uint8 i) view returns ${ASSET_INFO}`,
  `function getAssetInfoByAddress(address asset) view returns ${ASSET_INFO}`,
  "function getPrice(address priceFeed) view returns (uint256)",
  "function isLiquidatable(address account) view returns (bool)",
  "function isSupplyPaused() view returns (bool)",
  "function isWithdrawPaused() view returns (bool)",
  "function numAssets() view returns (uint8)",
  "function storeFrontPriceFactor() view returns (uint256)",
  "function totalBorrow() view returns (uint256)",
  "function totalSupply() view returns (uint256)",
  "function totalsBasic() view returns (uint64, uint64 baseBorrowIndex, uint64, uint64, uint104, uint104 totalBorrowBase, uint40, uint8)",
  "function totalsCollateral(address asset) view returns (uint128)",
  "function userBasic(address account) view returns (int104 principal, uint64, uint64, uint16 assetsIn, uint8 moreAssetsIn)",
]);

/** Its other settings, which only proposals change. */
export const settingsAbi = new Abi([
  "function baseBorrowMin() view returns (uint256)",
  "function baseMinForRewards() view returns (uint256)",
  "function baseTrackingBorrowSpeed() view returns (uint256)",
  "function baseTrackingSupplySpeed() view returns (uint256)",
  "function borrowKink() view returns (uint256)",
  "function borrowPerSecondInterestRateBase() view returns (uint256)",
  "function borrowPerSecondInterestRateSlopeHigh() view returns (uint256)",
  "function borrowPerSecondInterestRateSlopeLow() view returns (uint256)",
  "function extensionDelegate() view returns (address)",
  "function isAbsorbPaused() view returns (bool)",
  "function isBuyPaused() view returns (bool)",
  "function isTransferPaused() view returns (bool)",
  "function supplyKink() view returns (uint256)",
  "function supplyPerSecondInterestRateBase() view returns (uint256)",
  "function supplyPerSecondInterestRateSlopeHigh() view returns (uint256)",
  "function supplyPerSecondInterestRateSlopeLow() view returns (uint256)",
  "function targetReserves() view returns (uint256)",
]);
