import type { ProtocolWords } from "../protocol.ts";

/** Apart from protocol.ts, since the page needs these for recordings and takes no code that reads a chain. */
export const AAVE_WORDS: ProtocolWords = {
  title: "Aave v3 pool",
  stops: {
    "ltv-zero":
      "You can repay and add collateral, but not borrow against that asset. While you owe something, you must withdraw it before any other collateral, unless your eMode still lends against it.",
    frozen:
      "You can repay, withdraw what the loan does not need, and add other collateral. You cannot add or borrow that asset, and must withdraw it before other collateral. Liquidations go on. While a price is wrong, a hold can stop those, withdrawals and repayments for some hours.",
    paused: "You cannot repay, add or withdraw that asset, and it is not liquidated. Interest goes on.",
  },
};
