import { Abi } from "../../../committee/lib/calls.ts";

export const lenderAbi = new Abi([
  "event Changed(address indexed account)",
  "function LIQUIDATION_BONUS_BPS() view returns (uint256)",
  "function assets() view returns (address[])",
  "function base() view returns (address)",
  "function collateralOf(address account, address asset) view returns (uint256)",
  "function debtOf(address account, address asset) view returns (uint256)",
  "function priceOf(address asset) view returns (uint256)",
  "function termsOf(address asset) view returns (address feed, uint16 ltvBps, uint16 thresholdBps, uint128, bool frozen)",
  "function totalDebt() view returns (uint256)",
]);
