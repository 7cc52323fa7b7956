// The next version of Comet can pause lenders, borrowers and single collaterals apart. Today's lacks these views.
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalViews, readView } from "../../chain/views.ts";
import { Abi } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Controls, ReadChanges, SetSwitch } from "../controls.ts";
import { cometAbi } from "./abi.ts";

const flagsAbi = new Abi([
  "function collateralsSupplyPauseFlags() view returns (uint24)",
  "function collateralsTransferPauseFlags() view returns (uint24)",
  "function collateralsWithdrawPauseFlags() view returns (uint24)",
  "function extendedPauseFlags() view returns (uint24)",
]);

/** In the order of the bits of `extendedPauseFlags`. */
const OF_POOL = [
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

const listBits = (flags: bigint | null | undefined): number[] =>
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
]);

export async function readFinePauses(pool: Hex, at: PinnedReader): Promise<SetSwitch[]> {
  const market = flagsAbi.at(pool);
  const views = OF_COLLATERAL.map(([name]) => market[`collaterals${name}PauseFlags`]());
  const [extended, ...byCollateral] = await readOptionalViews([market.extendedPauseFlags(), ...views], at);

  const set = OF_POOL.filter((_, bit) => listBits(extended).includes(bit));
  const ofPool = [...Map.groupBy(set, ([, setting]) => setting)].map(([setting, same]) => ({
    asset: pool,
    setting,
    calls: same.map(([name]) => `pause${name}(false) on the market ${pool}`),
  }));

  const ofCollaterals = OF_COLLATERAL.flatMap(([name, setting], row) =>
    listBits(byCollateral[row]).map(async (index) => ({
      asset: await readCollateral(pool, index, at),
      setting,
      calls: [`pauseCollateralAsset${name}(${index}, false) on the market ${pool}`],
    })),
  );

  return [...ofPool, ...(await Promise.all(ofCollaterals))];
}
