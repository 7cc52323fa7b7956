// A market's terms are part of its code, so a proposal writes them into the Configurator and then rebuilds the market.
import type { PinnedRpc } from "../../chain/rpc.ts";
import { readOptionalViews, readView } from "../../chain/views.ts";
import { cometConfiguratorAbi } from "../../lib/abi.ts";
import { Abi } from "../../lib/calls.ts";
import type { Call } from "../../lib/calls.ts";
import { ReviewError } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import { WAD_PER_BPS, expectAnswer, refuseLtvAboveThreshold, toLimitedCap } from "../changes.ts";
import type { AssetPlan, Changes, Expectation, Place, Wish } from "../changes.ts";
import { somebody } from "../protocol.ts";
import { cometAbi } from "./abi.ts";

const adminAbi = new Abi([
  "function updateAssetBorrowCollateralFactor(address comet, address asset, uint64 factor)",
  "function updateAssetLiquidateCollateralFactor(address comet, address asset, uint64 factor)",
  "function updateAssetSupplyCap(address comet, address asset, uint128 cap)",
  "function deployAndUpgradeTo(address configurator, address comet)",
]);

/** ERC-1967. */
const ADMIN_SLOT = "0xb53127684a568b3173ae13b9f8a6016e243e63b6e8ee1178d6a717850b5d6103";

export const cometChanges: Changes = {
  parameters: ["ltv", "threshold", "supplyCap"],
  plan,

  async readTerms({ pool, asset }, at) {
    const [info] = await readOptionalViews([cometAbi.at(pool).getAssetInfoByAddress(asset)], at);
    if (info === null) return {};

    return {
      ltv: Number(info.borrowFactor / WAD_PER_BPS),
      threshold: Number(info.liquidateFactor / WAD_PER_BPS),
      supplyCap: Number(info.supplyCap) / Number(info.scale),
    };
  },
};

async function findConfigurator({ pool, configurators }: Place, at: PinnedRpc): Promise<Hex> {
  const factories = await readOptionalViews(
    configurators.map((one) => cometConfiguratorAbi.at(one).factory(pool)),
    at,
  );
  const found = configurators.find((_, place) => somebody(factories[place] ?? null) !== null);
  if (found !== undefined) return found;

  throw new ReviewError(
    `The Configurator of the market ${pool} is not known: use a node that calls its steward, or the command propose with --configurator.`,
  );
}

async function plan(wishes: readonly Wish[], place: Place, at: PinnedRpc): Promise<AssetPlan> {
  const { pool, asset } = place;
  const view = cometAbi.at(pool).getAssetInfoByAddress(asset);
  if ((await readView(cometAbi.at(pool).baseToken(), at)) === asset)
    throw new ReviewError(
      `${wishes[0]?.place ?? ""} names the token that the market lends: name a collateral.`,
    );

  const [now, address, adminWord] = await Promise.all([
    readView(view, at),
    findConfigurator(place, at),
    at.reader.send("eth_getStorageAt", [pool, ADMIN_SLOT, { blockHash: at.blockHash }], at.signal),
  ]);
  const configurator = adminAbi.at(address);
  const find = (parameter: Wish["parameter"]): Wish | undefined =>
    wishes.find((one) => one.parameter === parameter);

  const steps: Call[] = [];
  const expected: Expectation[] = [];
  const tightenings: Wish[] = [];

  const ratios = [
    ["ltv", "borrowFactor", configurator.updateAssetBorrowCollateralFactor],
    ["threshold", "liquidateFactor", configurator.updateAssetLiquidateCollateralFactor],
  ] as const;
  for (const [parameter, field, update] of ratios) {
    const wish = find(parameter);
    if (wish === undefined) continue;

    refuseLtvAboveThreshold(
      wish,
      find("ltv")?.value ?? now.borrowFactor / WAD_PER_BPS,
      find("threshold")?.value ?? now.liquidateFactor / WAD_PER_BPS,
    );
    steps.push(update(pool, asset, wish.value * WAD_PER_BPS));
    expected.push(expectAnswer(wish, parameter, wish.value, view, (info) => info[field] / WAD_PER_BPS));
    if (wish.value * WAD_PER_BPS < now[field]) tightenings.push(wish);
  }

  const capped = find("supplyCap");
  if (capped !== undefined) {
    const cap = toLimitedCap(capped, 0n) * now.scale;

    steps.push(configurator.updateAssetSupplyCap(pool, asset, cap));
    expected.push(expectAnswer(capped, "supplyLimit", cap, view, (info) => info.supplyCap));
    if (cap < now.supplyCap) tightenings.push(capped);
  }

  const proxyAdmin = adminAbi.at(`0x${String(adminWord).slice(-40)}`);
  return { steps, expected, tightenings, lastSteps: [proxyAdmin.deployAndUpgradeTo(address, pool)] };
}
