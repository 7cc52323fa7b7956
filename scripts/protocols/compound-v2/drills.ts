// Compound v2 and Venus, as their users and their admins call them.
import { Abi } from "../../../committee/lib/calls.ts";
import type { View } from "../../../committee/lib/calls.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { NATIVE } from "../../../committee/lib/token.ts";
import {
  ACTION,
  comptrollerAbi,
  marketAbi,
  thresholdAbi,
  venusAbi,
} from "../../../committee/pool/compound-v2/abi.ts";
import { somebody } from "../../../committee/pool/protocol.ts";
import type { OpenDeployment } from "../../deploy/targets/pool/open.ts";
import { addressOf } from "../../deploy/engine/plan.ts";
import type { Fork, Transaction } from "../../fork/chain.ts";
import type { System } from "../../fork/system.ts";
import type { Lender, Setting } from "../drills.ts";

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
  "function _setActionsPaused(address[] markets, uint8[] actions, bool isPaused)",
  "function _setBorrowPaused(address market, bool isPaused)",
  "function _setMarketBorrowCaps(address[] markets, uint256[] caps)",
  "function _setMarketSupplyCaps(address[] markets, uint256[] caps)",
  "function _setMintPaused(address market, bool isPaused)",
  "function _setSeizePaused(bool isPaused)",
  "function _setTransferPaused(bool isPaused)",
  "function enterMarkets(address[] markets)",
  "function giveCallPermission(address target, string signature, address account)",
  "function mintCap() view returns (uint256)",
  "function setActionsPaused(address[] markets, uint8[] actions, bool isPaused)",
  "function setCollateralFactor(address market, uint256 factor, uint256 threshold)",
  "function setMarketBorrowCaps(address[] markets, uint256[] caps)",
  "function setMarketSupplyCaps(address[] markets, uint256[] caps)",
  "function setMintCap(uint256 cap)",
  "function vaiController() view returns (address)",
]);
const E_MODE_ADMIN = new Abi([
  "function setCollateralFactor(uint96 eMode, address market, uint256 factor, uint256 threshold)",
]);

/** With leaving a market, which a pause stops too. */
const ACTIONS = { ...ACTION, exit: 8 };

interface Market {
  readonly address: Hex;
  readonly token: Hex;
  readonly symbol: string;
}

const toSetting = <Value extends bigint | boolean>(
  fork: Fork,
  name: string,
  view: View<Value>,
  write: (value: Value) => Transaction,
): Setting<Value> => ({
  name,
  read: () => fork.tryView(view),
  write: (value) => [write(value)],
});

function listOfCompound(fork: Fork, pool: string, markets: readonly Market[]) {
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

async function listOfVenus(fork: Fork, pool: string, markets: readonly Market[]) {
  const reader = { ...comptrollerAbi.at(pool), ...venusAbi.at(pool) };
  const admin = ADMIN.at(pool);
  const lastEMode = await fork.tryView(reader.lastPoolId());
  const isCore = lastEMode !== null;
  const prefix = isCore ? "_" : "";

  const toSwitch = (
    { address, symbol }: Market,
    [name, action]: readonly [string, number],
  ): Setting<boolean> =>
    toSetting(fork, `the action "${name}" of ${symbol}`, reader.actionPaused(address, action), (isPaused) =>
      admin[`${prefix}setActionsPaused`]([address], [action], isPaused),
    );
  const toFactor = ({ address, symbol }: Market, eMode: number): Setting<bigint> => {
    const readRatios = () =>
      isCore
        ? fork.view(reader.poolMarkets(eMode, address))
        : fork.view(thresholdAbi.at(pool).markets(address));

    return {
      name: `the collateral factor of ${symbol}${eMode === 0 ? "" : ` in e-mode ${eMode}`}`,
      read: async () => (await readRatios()).collateralFactor,
      write: async (factor) => {
        const { threshold } = await readRatios();
        return [
          eMode === 0
            ? admin.setCollateralFactor(address, factor, threshold)
            : E_MODE_ADMIN.at(pool).setCollateralFactor(eMode, address, factor, threshold),
        ];
      },
    };
  };

  const listOfMarket = (market: Market): readonly Setting[] => {
    const { address, symbol } = market;

    return [
      ...Object.entries(ACTIONS).flatMap((action) =>
        action[1] === ACTION.borrow ? [] : toSwitch(market, action),
      ),
      ...Array.from({ length: Number(lastEMode) + 1 }, (_, eMode) => toFactor(market, eMode)),
      toSetting(fork, `the supply cap of ${symbol}`, reader.supplyCaps(address), (cap) =>
        admin[`${prefix}setMarketSupplyCaps`]([address], [cap]),
      ),
      toSetting(fork, `the borrow cap of ${symbol}`, reader.borrowCaps(address), (cap) =>
        admin[`${prefix}setMarketBorrowCaps`]([address], [cap]),
      ),
    ];
  };

  const vai = somebody(await fork.tryView(admin.vaiController()));
  const ofVai =
    vai === null
      ? []
      : [toSetting(fork, "the cap on VAI", ADMIN.at(vai).mintCap(), ADMIN.at(vai).setMintCap)];

  return {
    borrowing: markets.map((market) => toSwitch(market, ["borrow", ACTION.borrow])),
    others: [...markets.flatMap(listOfMarket), ...ofVai],
  };
}

/** The admin of Venus's access control manager gives itself whatever it gave the adapters. */
function listOwnersRights({ plan, input }: OpenDeployment): readonly Transaction[] {
  const { admin, contracts } = input.protocol;
  const manager = contracts["AccessControlManager"];

  return plan.steps.flatMap(({ to, data }) => {
    const [target, signature] =
      (manager && to === addressOf(manager) && manager.interface.parseTransaction({ data })?.args) || [];
    return target === undefined
      ? []
      : ADMIN.at(to).giveCallPermission(String(target), String(signature), admin);
  });
}

export async function openCompoundV2(
  { fork, market, pool }: System,
  deployment: OpenDeployment,
): Promise<Lender> {
  const { target } = deployment.input.protocol;
  const markets: Market[] = [];
  for (const address of await fork.view(comptrollerAbi.at(target).getAllMarkets())) {
    const token = (await fork.tryView(marketAbi.at(address).underlying())) ?? NATIVE;
    const symbol = market.assets.find((one) => one.token === token)?.symbol ?? token;
    markets.push({
      address,
      token,
      symbol: markets.some((one) => one.token === token) ? `${symbol} in ${address}` : symbol,
    });
  }

  // Of two markets of one token, the later has replaced the earlier.
  const marketOf = (token: Hex): Hex => markets.findLast((one) => one.token === token)?.address ?? token;
  const { borrowing, others } = await (pool?.found.protocol === "venus" ? listOfVenus : listOfCompound)(
    fork,
    target,
    markets,
  );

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
    ownersRights: listOwnersRights(deployment),
    listSettings: () => Promise.resolve([...others, ...borrowing]),
    sharedSwitches: borrowing,
  };
}
