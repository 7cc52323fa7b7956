import { isAddress } from "ethers/address";

const NO_ADDRESS = "must be an address, 0x and 40 hexadecimal digits";
export const MISTYPED = "has a wrong digit: its letter case does not fit (EIP-55), so copy the address again";

const ADDRESS = /^0x[0-9a-f]{40}$/i;

/** Letters of both cases carry a checksum (EIP-55): one that does not fit betrays a wrong digit. */
export const isMistyped = (text: string): boolean => ADDRESS.test(text) && !isAddress(`0x${text.slice(2)}`);

/** What is wrong with an address that somebody has typed, as the end of a sentence; null if nothing. */
export function findAddressFault(text: string): string | null {
  if (!ADDRESS.test(text)) return NO_ADDRESS;

  return isMistyped(text) ? MISTYPED : null;
}
