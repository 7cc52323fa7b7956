// The contract AcceptedGaps has the same address on every chain, so no deployment and no node.json names it.
import { ZeroHash, concat, getCreate2Address, keccak256 } from "ethers";
import { ACCEPTED_GAPS_CREATION_CODE } from "./bytecode.ts";
import { lowerHex } from "./hex.ts";
import type { Hex } from "./hex.ts";

/** With this transaction to the usual CREATE2 factory, anybody can create it. */
export const ACCEPTED_GAPS_CREATION = {
  to: "0x4e59b44847b379578588920ca78fbf26c0b4956c",
  data: concat([ZeroHash, ACCEPTED_GAPS_CREATION_CODE]) as Hex,
} as const;

export const ACCEPTED_GAPS: Hex = lowerHex(
  getCreate2Address(ACCEPTED_GAPS_CREATION.to, ZeroHash, keccak256(ACCEPTED_GAPS_CREATION_CODE)),
);

/** The call that accepts a gap, as an alert prints it. A word in capitals is for the DAO to fill in. */
export const describeAcceptance = (pool: string, asset: string): string =>
  `acceptGap(GUARDIAN, ${pool}, ${asset}, PRICE_BPS, BACKING_BPS, SEEN_AT) on ${ACCEPTED_GAPS}`;
