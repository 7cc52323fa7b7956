import { Interface } from "ethers";
import type { PoolConfig } from "../../config.ts";
import type { Hex } from "../../lib/hex.ts";
import type { PinnedReader } from "../../market/chain-reader.ts";
import { readOptionalViews, view, wordsOf } from "../../market/views.ts";
import type { Call } from "../../market/views.ts";
import type { LoanAsset, VoteOnLoan } from "./types.ts";

/** What the page asks a lending pool besides its books. */
interface Protocol {
  readonly stopOf: (pool: Hex, asset: Hex, at: PinnedReader) => Promise<LoanAsset["stopped"]>;
  /** How the pool says whether a loan may be liquidated; null where it has no such function. */
  readonly health: {
    readonly ask: (pool: Hex, user: Hex) => Call;
    readonly read: (answer: Hex) => VoteOnLoan["after"];
  } | null;
}

const ABI = new Interface([
  "function getConfiguration(address asset) view returns (uint256)",
  "function getUserAccountData(address user)",
  "function isLiquidatable(address account)",
  "function isSupplyPaused() view returns (bool)",
  "function isWithdrawPaused() view returns (bool)",
]);

const callOf =
  (name: string) =>
  (target: Hex, user: Hex): Call => ({ target, data: ABI.encodeFunctionData(name, [user]) as Hex });

/** Bits of Aave's ReserveConfiguration. */
const [FROZEN, PAUSED] = [57n, 60n];
const WAD = 10n ** 18n;

export const QUESTIONS: Readonly<Record<PoolConfig["protocol"], Protocol>> = {
  aave: {
    async stopOf(pool, asset, at) {
      const [packed] = await readOptionalViews([view(ABI, pool, "getConfiguration", [asset])], at);
      if (typeof packed !== "bigint") return null;
      if ((packed >> PAUSED) & 1n) return "paused";
      if ((packed >> FROZEN) & 1n) return "frozen";
      const [ltv, threshold] = [BigInt.asUintN(16, packed), BigInt.asUintN(16, packed >> 16n)];
      return ltv === 0n && threshold > 0n ? "ltv-zero" : "none";
    },
    health: {
      ask: callOf("getUserAccountData"),
      read(answer) {
        const health = wordsOf(answer)[5];
        return health === undefined ? null : { isDue: health < WAD, health: Number(health) / Number(WAD) };
      },
    },
  },
  comet: {
    async stopOf(pool, _, at) {
      const views = ["isSupplyPaused", "isWithdrawPaused"].map((name) => view(ABI, pool, name));
      const [supply, withdraw] = await readOptionalViews(views, at);
      if (supply === null || withdraw === null) return null;
      return supply === true ? "paused" : withdraw === true ? "frozen" : "none";
    },
    health: {
      ask: callOf("isLiquidatable"),
      read(answer) {
        const [isDue] = wordsOf(answer);
        return isDue === undefined ? null : { isDue: isDue !== 0n, health: null };
      },
    },
  },
  // Nobody can stop a market of Morpho Blue.
  morpho: { stopOf: () => Promise.resolve("none"), health: null },
};
