import { Abi } from "../../../committee/lib/calls.ts";

export const lenderAbi = new Abi([
  "function borrow(address asset, uint256 amount)",
  "function isRiskAdmin(address account) view returns (bool)",
  "function liquidate(address account, address asset)",
  "function owner() view returns (address)",
  "function repay(address asset, uint256 amount)",
  "function setFrozen(address asset, bool frozen)",
  "function setLimits(address asset, uint16 ltvBps, uint128 supplyCap)",
  "function setRiskAdmin(address account, bool allowed)",
  "function supply(address asset, uint256 amount)",
  "function termsOf(address asset) view returns (address feed, uint16 ltvBps, uint16 thresholdBps, uint128 supplyCap, bool frozen)",
]);
