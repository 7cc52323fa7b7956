import { HDNodeWallet } from "ethers";

/** Hardhat's and Anvil's accounts. Everybody knows their keys, and the local chain funds the first 40. */
const ROOT = HDNodeWallet.fromPhrase(
  "test test test test test test test test test test test junk",
  undefined,
  "m/44'/60'/0'/0",
);

/** Hardhat's first account, with which a developer's own scripts send. */
export const DEVELOPER = ROOT.deriveChild(0);
/** Has votes and a loan. The page sends with it. */
export const VISITOR = ROOT.deriveChild(1);

/** Makes the test pool, and writes its prices. */
export const MARKET_MAKER = ROOT.deriveChild(20);
/** Owns the pool until it has deployed Breakwater, which hands the pool to the timelock. */
export const FOUNDER = ROOT.deriveChild(21);
export const KEEPER = ROOT.deriveChild(22);
/** Proposes the drain. */
export const ATTACKER = ROOT.deriveChild(23);
/** Proposes the harmless change, and has a loan. */
export const DELEGATE = ROOT.deriveChild(24);
/** Members of the DAO who have voted already. */
export const VOTERS = [25, 26, 27, 28, 29, 30].map((index) => ROOT.deriveChild(index));
