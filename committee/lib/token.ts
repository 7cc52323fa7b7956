import { Abi } from "./calls.ts";

/** ERC-20. */
export const tokenAbi = new Abi([
  "function allowance(address owner, address spender) view returns (uint256)",
  "function approve(address spender, uint256 amount)",
  "function balanceOf(address holder) view returns (uint256)",
  "function decimals() view returns (uint256)",
  "function symbol() view returns (string)",
  "function totalSupply() view returns (uint256)",
]);

/** The address that stands for a chain's own currency (ERC-7528). */
export const NATIVE = "0xeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeee";
