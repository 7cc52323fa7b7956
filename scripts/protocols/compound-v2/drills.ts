// Compound v2, as its users and its admin call it.
import { Abi } from "../../../committee/lib/calls.ts";
import type { View } from "../../../committee/lib/calls.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { NATIVE } from "../../../committee/lib/token.ts";
import { comptrollerAbi, marketAbi } from "../../../committee/pool/compound-v2/abi.ts";
import type { DrillSite, Fork, Lender, Setting, Transaction } from "../drills.ts";

const TOKEN_MARKET = new Abi([
  "function borrow(uint256 amount)",
  "function liquidateBorrow(address borrower, uint256 amount, address collateral)",
  "function mint(uint256 amount)",
  "function repayBorrowBehalf(address borrower, uint256 amount)",
]);
const NATIVE_MARKET = new Abi([
  "function liquidateBorrow(address borrower, address collateral)",
  "function mint()",
  "function repayBorrowBehalf(address borrower)",
]);
const ADMIN = new Abi([
  "function _setBorrowPaused(address market, bool isPaused)",
  "function _setMintPaused(address market, bool isPaused)",
  "function _setSeizePaused(bool isPaused)",
  "function _setTransferPaused(bool isPaused)",
  "function enterMarkets(address[] markets)",
]);

export interface Market {
  readonly address: Hex;
  readonly token: Hex;
  readonly symbol: string;
}

export const toSetting = <Value extends bigint | boolean>(
  fork: Fork,
  name: string,
  view: View<Value>,
  write: (value: Value) => Transaction,
): Setting<Value> => ({
  name,
  read: () => fork.tryView(view),
  write: (value) => [write(value)],
});

export interface Switches {
  readonly borrowing: readonly Setting<boolean>[];
  readonly others: readonly Setting[];
}

export function listSwitches(fork: Fork, pool: string, markets: readonly Market[]): Switches {
  const reader = comptrollerAbi.at(pool);
  const admin = ADMIN.at(pool);

  const borrowing = markets.map(({ address, symbol }) =>
    toSetting(fork, `the borrowing of ${symbol}`, reader.borrowGuardianPaused(address), (isPaused) =>
      admin._setBorrowPaused(address, isPaused),
    ),
  );
  const others: Setting[] = [
    toSetting(fork, "the pause of liquidations", reader.seizeGuardianPaused(), admin._setSeizePaused),
    toSetting(fork, "the pause of transfers", reader.transferGuardianPaused(), admin._setTransferPaused),
    ...markets.map(({ address, symbol }) =>
      toSetting(fork, `the supplying of ${symbol}`, reader.mintGuardianPaused(address), (isPaused) =>
        admin._setMintPaused(address, isPaused),
      ),
    ),
  ];

  return { borrowing, others };
}

/** @param list A fork may have other switches. */
export async function openComptroller(
  { fork, assets, protocol: { target } }: DrillSite,
  list: (fork: Fork, pool: string, markets: readonly Market[]) => Switches | Promise<Switches>,
): Promise<Lender> {
  const markets: Market[] = [];
  for (const address of await fork.view(comptrollerAbi.at(target).getAllMarkets())) {
    const token = (await fork.tryView(marketAbi.at(address).underlying())) ?? NATIVE;
    const symbol = assets.find((one) => one.token === token)?.symbol ?? token;
    markets.push({
      address,
      token,
      symbol: markets.some((one) => one.token === token) ? `${symbol} in ${address}` : symbol,
    });
  }

  // Of two markets of one token, the later has replaced the earlier.
  const marketOf = (token: Hex): Hex => markets.findLast((one) => one.token === token)?.address ?? token;
  const { borrowing, others } = await list(fork, target, markets);

  return {
    spenderOf: marketOf,
    pledge: (token, value) => [
      token === NATIVE
        ? { ...NATIVE_MARKET.at(marketOf(token)).mint(), value }
        : TOKEN_MARKET.at(marketOf(token)).mint(value),
      ADMIN.at(target).enterMarkets([marketOf(token)]),
    ],
    borrow: (token, amount) => TOKEN_MARKET.at(marketOf(token)).borrow(amount),
    repay: (token, value, borrower) =>
      token === NATIVE
        ? { ...NATIVE_MARKET.at(marketOf(token)).repayBorrowBehalf(borrower), value }
        : TOKEN_MARKET.at(marketOf(token)).repayBorrowBehalf(borrower, value),
    liquidate: (token, value, borrower, collateral) =>
      token === NATIVE
        ? { ...NATIVE_MARKET.at(marketOf(token)).liquidateBorrow(borrower, marketOf(collateral)), value }
        : TOKEN_MARKET.at(marketOf(token)).liquidateBorrow(borrower, value, marketOf(collateral)),
    hasErrorCodes: true,
    ownersRights: [],
    listSettings: () => Promise.resolve([...others, ...borrowing]),
    sharedSwitches: borrowing,
  };
}
