// Aave v3, as its users and its owner call it.
import { Abi } from "../../../committee/lib/calls.ts";
import {
  EMODES,
  configuratorAbi,
  decodeConfiguration,
  hasReserve,
  poolAbi,
  providerAbi,
} from "../../../committee/pool/aave/abi.ts";
import type { Configuration } from "../../../committee/pool/aave/abi.ts";
import { readOptionalViews } from "../../../committee/chain/views.ts";
import type { DrillSite, Lender, Setting, Transaction } from "../drills.ts";

const ABI = new Abi([
  "function addPoolAdmin(address admin)",
  "function borrow(address asset, uint256 amount, uint256 mode, uint16 referral, address onBehalfOf)",
  "function configureReserveAsCollateral(address asset, uint256 ltv, uint256 threshold, uint256 bonus)",
  "function liquidationCall(address collateral, address debt, address borrower, uint256 amount, bool takesAToken)",
  "function repay(address asset, uint256 amount, uint256 mode, address onBehalfOf)",
  "function setAssetLtvzeroInEMode(address asset, uint8 category, bool isZero)",
  "function setBorrowCap(address asset, uint256 cap)",
  "function setReserveBorrowing(address asset, bool isOn)",
  "function setReserveFreeze(address asset, bool isFrozen)",
  "function setReserveLtvzero(address asset, bool isZero)",
  "function setReservePause(address asset, bool isPaused)",
  "function setSupplyCap(address asset, uint256 cap)",
  "function setUserUseReserveAsCollateral(address asset, bool isCollateral)",
  "function supply(address asset, uint256 amount, address onBehalfOf, uint16 referral)",
]);
const VARIABLE_RATE = 2;

export async function openAave({ fork, assets, protocol }: DrillSite): Promise<Lender> {
  const { target, address, admin } = protocol;
  const pool = ABI.at(target);
  const reader = poolAbi.at(target);
  const configuratorAddress = await fork.view(providerAbi.at(address).getPoolConfigurator());
  const configurator = ABI.at(configuratorAddress);

  const readConfiguration = async (token: string): Promise<Configuration> =>
    decodeConfiguration(await fork.view(reader.getConfiguration(token)));

  async function listOfAsset(
    symbol: string,
    token: string,
    eModes: readonly number[],
  ): Promise<readonly Setting[]> {
    const { id } = await fork.view(reader.getReserveData(token));
    const field = (
      key: keyof Configuration,
      words: string,
      write: (value: never) => Transaction | Promise<Transaction>,
    ): Setting => ({
      name: `${words} of ${symbol}`,
      read: async () => (await readConfiguration(token))[key],
      write: async (value) => [await write(value)],
    });
    const writeRatios = async (change: Partial<Configuration>): Promise<Transaction> => {
      const { ltv, threshold, bonus } = { ...(await readConfiguration(token)), ...change };
      return configurator.configureReserveAsCollateral(token, ltv, threshold, bonus);
    };

    return [
      field("paused", "the pause", (isPaused) => configurator.setReservePause(token, isPaused)),
      field("frozen", "the freeze", (isFrozen) => configurator.setReserveFreeze(token, isFrozen)),
      {
        name: `the parked LTV of ${symbol}`,
        read: () => fork.tryView(configuratorAbi.at(configuratorAddress).getPendingLtv(token)),
        write: () => [configurator.setReserveLtvzero(token, false)],
      },
      field("threshold", "the liquidation threshold", (threshold) => writeRatios({ threshold })),
      field("ltv", "the LTV", (ltv) => writeRatios({ ltv })),
      field("borrowing", "the borrowing", (isOn) => configurator.setReserveBorrowing(token, isOn)),
      field("supplyCap", "the supply cap", (cap) => configurator.setSupplyCap(token, cap)),
      field("borrowCap", "the borrow cap", (cap) => configurator.setBorrowCap(token, cap)),
      ...eModes.map((eMode): Setting => ({
        name: `the LTV of ${symbol} in eMode ${eMode}`,
        read: async () =>
          hasReserve((await fork.tryView(reader.getEModeCategoryLtvzeroBitmap(eMode))) ?? 0n, id),
        write: (isZero) => [configurator.setAssetLtvzeroInEMode(token, eMode, isZero)],
      })),
    ];
  }

  return {
    spenderOf: () => target,
    pledge: (token, amount, account) => [
      pool.supply(token, amount, account, 0),
      pool.setUserUseReserveAsCollateral(token, true),
    ],
    borrow: (token, amount, account) => pool.borrow(token, amount, VARIABLE_RATE, 0, account),
    repay: (token, amount, borrower) => pool.repay(token, amount, VARIABLE_RATE, borrower),
    liquidate: (token, amount, borrower, collateral) =>
      pool.liquidationCall(collateral, token, borrower, amount, false),
    ownersRights: [ABI.at(await fork.view(providerAbi.at(address).getACLManager())).addPoolAdmin(admin)],

    async listSettings() {
      const terms = await readOptionalViews(
        EMODES.map(reader.getEModeCategoryCollateralConfig),
        (await fork.reader.pin()).at,
      );
      const eModes = EMODES.filter((_, place) => (terms[place]?.threshold ?? 0n) > 0n);

      return (
        await Promise.all(assets.map(({ symbol, token }) => listOfAsset(symbol, token, eModes)))
      ).flat();
    },
  };
}
