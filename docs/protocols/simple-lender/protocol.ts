// Copy this folder into committee/pool/, and add its row to committee/pool/protocols.ts.
import { readOptionalView, readView } from "../../../committee/chain/views.ts";
import { addressAt, answerAt, gaugeOf } from "../../../committee/pool/gauge.ts";
import { FREE_CALLS } from "../../../committee/pool/liquidators.ts";
import { bufferOf } from "../../../committee/pool/protocol.ts";
import type { Protocol } from "../../../committee/pool/protocol.ts";
import { lenderAbi } from "./abi.ts";
import { openLoans } from "./loans.ts";

export const simpleLender: Protocol = {
  words: {
    title: "SimpleLender pool",
    stops: {
      frozen: "You can repay, and withdraw once you owe nothing. You cannot add collateral or borrow.",
    },
  },
  openLoans,
  calls: FREE_CALLS,
  loans: "by-pair",
  countsInUsd: false,
  async list(pool, at) {
    const lender = lenderAbi.at(pool);
    const [lent, assets, bonus] = await Promise.all([
      addressAt(lender.base(), at),
      answerAt(lender.assets(), at),
      answerAt(lender.LIQUIDATION_BONUS_BPS(), at),
    ]);
    if (lent === null || assets === null || bonus === null) return null;
    const collaterals = assets.map(async (asset) => {
      const { feed, ltvBps, thresholdBps } = await readView(lender.termsOf(asset), at);
      return {
        asset,
        feed,
        price: gaugeOf(lender.priceOf(asset), 1e8),
        bufferBps: bufferOf(ltvBps, thresholdBps),
      };
    });
    const oneDollar = { calls: [], read: () => 1 };
    return {
      lent,
      assets: [{ asset: lent, feed: null, price: oneDollar }, ...(await Promise.all(collaterals))],
      liftOf: (asset) => [
        `setFrozen(${asset}, false) on ${pool}`,
        `setLimits(${asset}, LTV, CAP) on ${pool}, with the values from before the freeze`,
      ],
    };
  },
  async stopOf(pool, asset, at) {
    const terms = await readOptionalView(lenderAbi.at(pool).termsOf(asset), at);
    return terms && (terms.frozen ? "frozen" : "none");
  },
};
