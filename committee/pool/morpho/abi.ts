import { Abi } from "../../lib/calls.ts";

/** Morpho Blue. */
export const blueAbi = new Abi([
  "event Borrow(bytes32 indexed id, address caller, address indexed onBehalf, address indexed receiver, uint256 assets, uint256 shares)",
  "event Liquidate(bytes32 indexed id, address indexed caller, address indexed borrower, uint256 repaidAssets, uint256 repaidShares, uint256 seizedAssets, uint256 badDebtAssets, uint256 badDebtShares)",
  "event Repay(bytes32 indexed id, address indexed caller, address indexed onBehalf, uint256 assets, uint256 shares)",
  "event Supply(bytes32 indexed id, address indexed caller, address indexed onBehalf, uint256 assets, uint256 shares)",
  "event SupplyCollateral(bytes32 indexed id, address indexed caller, address indexed onBehalf, uint256 assets)",
  "event Withdraw(bytes32 indexed id, address caller, address indexed onBehalf, address indexed receiver, uint256 assets, uint256 shares)",
  "event WithdrawCollateral(bytes32 indexed id, address caller, address indexed onBehalf, address indexed receiver, uint256 assets)",
  "function accrueInterest((address loanToken, address collateralToken, address oracle, address irm, uint256 lltv) params)",
  "function idToMarketParams(bytes32 id) view returns (address loanToken, address collateralToken, address oracle, address irm, uint256 lltv)",
  "function market(bytes32 id) view returns (uint128 lentAssets, uint128 lentShares, uint128 owedAssets, uint128 owedShares, uint128, uint128)",
  "function position(bytes32 id, address user) view returns (uint256 lentShares, uint128 owedShares, uint128 collateral)",
]);

/** A market's oracle. Its price is loan tokens for collateral tokens, both in their smallest units, times `PRICE_SCALE`. */
export const marketOracleAbi = new Abi([
  "function QUOTE_FEED_1() view returns (address)",
  "function price() view returns (uint256)",
]);

export const PRICE_SCALE = 10n ** 36n;

/** MetaMorpho and Vaults V2: each has a part of it. */
export const vaultAbi = new Abi([
  "event Accept(bytes4 indexed selector, bytes data)",
  "event Constructor(address indexed owner, address indexed asset)",
  "event RemoveAdapter(address indexed adapter)",
  "event SetWithdrawQueue(address indexed caller, bytes32[] ids)",
  "event Submit(bytes4 indexed selector, bytes data, uint256 executableAt)",
  "function MORPHO() view returns (address)",
  "function absoluteCap(bytes32 id) view returns (uint256)",
  "function adapters(uint256 place) view returns (address)",
  "function adaptersLength() view returns (uint256)",
  "function asset() view returns (address)",
  "function config(bytes32 id) view returns (uint184 cap, bool, uint64)",
  "function curator() view returns (address)",
  "function executableAt(bytes data) view returns (uint256)",
  "function increaseAbsoluteCap(bytes idData, uint256 cap)",
  "function isSentinel(address account) view returns (bool)",
  "function lostAssets() view returns (uint256)",
  "function owner() view returns (address)",
  "function setCurator(address curator)",
  "function setIsSentinel(address account, bool isSentinel)",
  "function totalAssets() view returns (uint256)",
  "function withdrawQueue(uint256 place) view returns (bytes32)",
  "function withdrawQueueLength() view returns (uint256)",
]);

/** What lends for a Vault V2, to markets or to a MetaMorpho vault. Morpho calls it an adapter. */
export const routeAbi = new Abi([
  "event BurnShares(bytes32 indexed id, uint256 shares)",
  "function marketIds(uint256 place) view returns (bytes32)",
  "function marketIdsLength() view returns (uint256)",
  "function marketParamsList(uint256 place) view returns (address, address, address, address, uint256)",
  "function marketParamsListLength() view returns (uint256)",
  "function morpho() view returns (address)",
  "function morphoVaultV1() view returns (address)",
  "function realAssets() view returns (uint256)",
  "function supplyShares(bytes32 id) view returns (uint256)",
]);
