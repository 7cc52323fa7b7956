import type { Hex } from "../../../committee/lib/hex.ts";
import type { OpenLender, Setting } from "../../../scripts/protocols/drills.ts";
import { lenderAbi } from "./abi.ts";

export const openLender: OpenLender = ({ fork, protocol, assets, lent }) => {
  const lender = lenderAbi.at(protocol.target);
  const readTerms = (token: Hex) => fork.view(lender.termsOf(token));

  const listSettingsOf = ({ symbol, token }: (typeof assets)[number]): readonly Setting[] => [
    {
      name: `the freeze of ${symbol}`,
      read: async () => (await readTerms(token)).frozen,
      write: (isFrozen) => [lender.setFrozen(token, isFrozen)],
    },
    {
      name: `the LTV of ${symbol}`,
      read: async () => (await readTerms(token)).ltvBps,
      write: async (ltv) => [lender.setLimits(token, ltv, (await readTerms(token)).supplyCap)],
    },
  ];

  // A loan names its collateral, and a drill borrows against what it has pledged last.
  let pledged: Hex | undefined;

  return Promise.resolve({
    spenderOf: () => protocol.target,
    pledge(token, amount) {
      if (token === lent) return [];

      pledged = token;
      return [lender.supply(token, amount)];
    },
    borrow: (token, amount) =>
      token === lent && pledged !== undefined ? lender.borrow(pledged, amount) : null,
    repay: (_token, amount, _borrower, collateral) => lender.repay(collateral, amount),
    isRepaidByBorrower: true,
    liquidate: (_token, _amount, borrower, collateral) => lender.liquidate(borrower, collateral),
    ownersRights: [lender.setRiskAdmin(protocol.admin, true)],
    listSettings: () => Promise.resolve(assets.filter(({ token }) => token !== lent).flatMap(listSettingsOf)),
  });
};
