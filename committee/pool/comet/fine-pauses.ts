// The next version of Comet can pause lenders, borrowers and single collaterals apart. Today's lacks these views.
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalViews, readView } from "../../chain/views.ts";
import { Abi } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { matchCalls } from "../controls.ts";
import type { Controls, ReadChanges, SetSwitch } from "../controls.ts";
import { cometAbi } from "./abi.ts";

export const flagsAbi = new Abi([
  "function activateCollateral(uint24 index)",
  "function collateralsSupplyPauseFlags() view returns (uint24)",
  "function collateralsTransferPauseFlags() view returns (uint24)",
  "function collateralsWithdrawPauseFlags() view returns (uint24)",
  "function deactivatedCollaterals() view returns (uint24)",
  "function extendedPauseFlags() view returns (uint24)",
]);

const settersAbi = new Abi([
  "function pauseLendersWithdraw(bool flag)",
  "function pauseBorrowersWithdraw(bool flag)",
  "function pauseCollateralSupply(bool flag)",
  "function pauseBaseSupply(bool flag)",
  "function pauseLendersTransfer(bool flag)",
  "function pauseBorrowersTransfer(bool flag)",
  "function pauseCollateralTransfer(bool flag)",
  "function pauseCollateralWithdraw(bool flag)",
  "function pauseCollateralAssetWithdraw(uint24 index, bool flag)",
  "function pauseCollateralAssetSupply(uint24 index, bool flag)",
  "function pauseCollateralAssetTransfer(uint24 index, bool flag)",
]);

/** In the order of the bits of `extendedPauseFlags`. */
export const OF_POOL = [
  ["LendersWithdraw", "withdraw-off"],
  ["BorrowersWithdraw", "borrowing-off"],
  ["CollateralSupply", "supply-off"],
  ["BaseSupply", "repay-off"],
  ["LendersTransfer", "transfer-off"],
  ["BorrowersTransfer", "borrowing-off"],
  ["CollateralTransfer", "transfer-off"],
  ["CollateralWithdraw", "withdraw-off"],
] as const;

const OF_COLLATERAL = [
  ["Withdraw", "withdraw-off"],
  ["Supply", "supply-off"],
  ["Transfer", "transfer-off"],
] as const;

export const listBits = (flags: bigint | null | undefined): number[] =>
  Array.from({ length: 24 }, (_, bit) => bit).filter((bit) => ((flags ?? 0n) >> BigInt(bit)) % 2n === 1n);

const readCollateral = async (pool: Hex, index: number, at: PinnedReader): Promise<Hex> =>
  (await readView(cometAbi.at(pool).getAssetInfo(index), at)).asset;

export const FINE_PAUSE_EVENTS: Controls["events"] = Object.fromEntries([
  ...OF_POOL.map(([name, setting]): [string, ReadChanges] => [
    `${name}PauseAction(bool flag)`,
    ({ flag }, pool) => [{ asset: pool, setting, isSet: flag === true }],
  ]),
  ...OF_COLLATERAL.map(([name, setting]): [string, ReadChanges] => [
    `CollateralAsset${name}PauseAction(uint24 index, bool flag)`,
    async ({ index, flag }, pool, at) => [
      { asset: await readCollateral(pool, Number(index), at), setting, isSet: flag === true },
    ],
  ]),
  ...["Deactivated", "Activated"].map((name): [string, ReadChanges] => [
    `Collateral${name}(uint24 index)`,
    async ({ index }, pool, at) => [
      {
        asset: await readCollateral(pool, Number(index), at),
        setting: "frozen",
        isSet: name === "Deactivated",
      },
    ],
  ]),
]);

export const describeActivation = (pool: Hex, index: number): string =>
  `activateCollateral(${index}) on the market ${pool}, as its governor`;

export async function readFinePauses(pool: Hex, at: PinnedReader): Promise<SetSwitch[]> {
  const market = flagsAbi.at(pool);
  const views = OF_COLLATERAL.map(([name]) => market[`collaterals${name}PauseFlags`]());
  const [extended, deactivated, ...byCollateral] = await readOptionalViews(
    [market.extendedPauseFlags(), market.deactivatedCollaterals(), ...views],
    at,
  );

  const set = OF_POOL.filter((_, bit) => listBits(extended).includes(bit));
  const ofPool = [...Map.groupBy(set, ([, setting]) => setting)].map(([setting, same]) => ({
    asset: pool,
    setting,
    calls: same.map(([name]) => `pause${name}(false) on the market ${pool}`),
    lifts: same.map(([name]) => settersAbi.at(pool)[`pause${name}`](false)),
  }));

  const frozen = listBits(deactivated).map(async (index): Promise<SetSwitch> => ({
    asset: await readCollateral(pool, index, at),
    setting: "frozen",
    calls: [describeActivation(pool, index)],
    isEndedBy: matchCalls(market.activateCollateral(index)),
    lifts: [market.activateCollateral(index)],
  }));

  // A deactivation includes the pauses of supplying and transferring, and only an activation lifts them.
  const ofCollaterals = OF_COLLATERAL.flatMap(([name, setting], row) =>
    listBits(byCollateral[row])
      .filter((index) => name === "Withdraw" || !listBits(deactivated).includes(index))
      .map(async (index) => ({
        asset: await readCollateral(pool, index, at),
        setting,
        calls: [`pauseCollateralAsset${name}(${index}, false) on the market ${pool}`],
        lifts: [settersAbi.at(pool)[`pauseCollateralAsset${name}`](index, false)],
      })),
  );

  return [...ofPool, ...(await Promise.all([...frozen, ...ofCollaterals]))];
}
