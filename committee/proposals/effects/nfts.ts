// ERC-721 shares `transferFrom` and `approve` with ERC-20, but their last argument is an NFT's number and no amount.
import type { Hex } from "../../lib/hex.ts";
import type { ProposalSnapshot } from "../snapshot.ts";
import type { Effect } from "./called.ts";

const NAMES_AN_NFT = /^(transferFrom\(address,address|approve\(address|transfer\(address),uint256\)$/;

/** Whether the effect's call names one NFT, if its contract is a collection of NFTs. */
export const mayNameNft = ({ call }: Effect): boolean =>
  call !== null && call.args !== null && !call.isRemote && NAMES_AN_NFT.test(call.signature ?? "");

/** The effect with one NFT in the place of an amount, where the snapshot shows its token to be a collection. */
export function countNft(effect: Effect, { assets }: Pick<ProposalSnapshot, "assets">): Effect {
  const { call, target, to, money, subject = null } = effect;
  // The ether that comes with a call is an effect of its own.
  const isOfToken = money === undefined || money.token === target;
  if (call === null || !mayNameNft(effect) || !isOfToken || assets[target]?.isNft !== true) return effect;

  const one = {
    token: target,
    from: money?.from ?? call.caller,
    amount: 1n,
    nft: call.args?.at(-1) as bigint,
  };
  if (money?.amount !== undefined && effect.kind === "outflow") return { ...effect, money: one };

  // An approval of the NFT number 0 ends no right. One for the zero address does.
  const whole = { call, target, to, subject };
  return BigInt(to as Hex) === 0n
    ? { ...whole, kind: "routine" }
    : { ...whole, kind: "approval", money: one };
}

/** "1 NFT of 0x..", with its number where one call names it. */
export function describeNfts(count: bigint, collection: string, number?: bigint): string {
  if (count !== 1n) return `${count.toLocaleString("en-US")} NFTs of ${collection}`;

  return `1 NFT${number === undefined ? "" : `, number ${number},`} of ${collection}`;
}
