// The package installs beside any Hardhat and ethers, since its interfaces, mock and ABIs need neither. This kit needs both.
// It takes ethers from here, so that older ones get a sentence and not a missing export.
import { createRequire } from "node:module";
import * as ethers from "ethers";

const { version: hardhatVersion } = createRequire(import.meta.url)("hardhat/package.json") as {
  readonly version: string;
};
const ethersVersion = /\d[\d.]*/.exec(ethers.version)?.[0] ?? "";

if (Number.parseInt(hardhatVersion) < 3 || Number.parseInt(ethersVersion) < 6)
  throw new Error(
    `The test kit of @breakwater/contracts needs Hardhat 3 and ethers 6, and this project has Hardhat ${hardhatVersion} and ` +
      `ethers ${ethersVersion}. Use testing/MockRiskOracle.sol and the interfaces, which work with any version.`,
  );

export const Result: typeof ethers.Result = ethers.Result;
export const Signature: typeof ethers.Signature = ethers.Signature;
export const TypedDataEncoder: typeof ethers.TypedDataEncoder = ethers.TypedDataEncoder;
export const Wallet: typeof ethers.Wallet = ethers.Wallet;
export const ZeroAddress: string = ethers.ZeroAddress;
export const ZeroHash: string = ethers.ZeroHash;
export const id: typeof ethers.id = ethers.id;
export const resolveAddress: typeof ethers.resolveAddress = ethers.resolveAddress;
export const toBeHex: typeof ethers.toBeHex = ethers.toBeHex;
export const zeroPadValue: typeof ethers.zeroPadValue = ethers.zeroPadValue;
