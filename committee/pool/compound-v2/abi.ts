import { Abi } from "../../lib/calls.ts";

/** What Compound v2 and its forks share. Forks add fields to `markets`, after these two. */
export const comptrollerAbi = new Abi([
  "event MarketEntered(address market, address account)",
  "event MarketExited(address market, address account)",
  "function borrowCaps(address market) view returns (uint256)",
  "function borrowGuardianPaused(address market) view returns (bool)",
  "function closeFactorMantissa() view returns (uint256)",
  "function getAccountLiquidity(address account) view returns (uint256 code, uint256 liquidity, uint256 shortfall)",
  "function getAllMarkets() view returns (address[])",
  "function getAssetsIn(address account) view returns (address[])",
  "function liquidationIncentiveMantissa() view returns (uint256)",
  "function markets(address market) view returns (bool isListed, uint256 collateralFactor)",
  "function mintGuardianPaused(address market) view returns (bool)",
  "function oracle() view returns (address)",
  "function seizeGuardianPaused() view returns (bool)",
  "function supplyCaps(address market) view returns (uint256)",
  "function transferGuardianPaused() view returns (bool)",
]);

/** A market, which is also the token of its shares: a cToken. */
export const marketAbi = new Abi([
  "event Borrow(address borrower, uint256 amount, uint256 accountBorrows, uint256 totalBorrows)",
  "event Mint(address minter, uint256 amount, uint256 shares)",
  "event Redeem(address redeemer, uint256 amount, uint256 shares)",
  "event RepayBorrow(address payer, address borrower, uint256 amount, uint256 accountBorrows, uint256 totalBorrows)",
  "event Transfer(address indexed from, address indexed to, uint256 shares)",
  "function accrueInterest()",
  "function balanceOf(address account) view returns (uint256)",
  "function borrowBalanceStored(address account) view returns (uint256)",
  "function borrowIndex() view returns (uint256)",
  "function comptroller() view returns (address)",
  "function exchangeRateStored() view returns (uint256)",
  "function getCash() view returns (uint256)",
  "function protocolSeizeShareMantissa() view returns (uint256)",
  "function reserveFactorMantissa() view returns (uint256)",
  "function totalBorrows() view returns (uint256)",
  "function totalSupply() view returns (uint256)",
  "function underlying() view returns (address)",
]);

/** A price has 36 decimals less the token's. The oracles of Venus and Moonwell name their feeds by symbol. */
export const oracleAbi = new Abi([
  "function getFeed(string symbol) view returns (address)",
  "function getUnderlyingPrice(address market) view returns (uint256)",
]);

/** What only Venus has. Its comptroller counts the stablecoin that an account has minted as debt, at one dollar. */
export const venusAbi = new Abi([
  "function getVAIAddress() view returns (address)",
  "function mintedVAIs(address account) view returns (uint256)",
  "function protocolPaused() view returns (bool)",
  "function vaiController() view returns (address)",
]);

export const WAD = 10n ** 18n;
