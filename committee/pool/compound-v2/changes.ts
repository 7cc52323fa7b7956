// On Compound v2, the collateral factor is both the LTV and the liquidation threshold. Venus has the two apart, also in e-modes.
import { MaxUint256 } from "ethers";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalViews, readView, silence } from "../../chain/views.ts";
import { venusEditorAbi } from "../../lib/abi.ts";
import { Abi } from "../../lib/calls.ts";
import type { View } from "../../lib/calls.ts";
import { ReviewError } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import { KEEP, WAD_PER_BPS, expectAnswer, refuseLtvAboveThreshold } from "../changes.ts";
import type { AssetPlan, Changes, Place, Wish } from "../changes.ts";
import { comptrollerAbi, thresholdAbi, venusAbi } from "./abi.ts";
import { readComptroller, unitOf } from "./markets.ts";
import type { Comptroller, Market } from "./markets.ts";

const adminAbi = new Abi([
  "function _setCollateralFactor(address market, uint256 factor)",
  "function _setMarketBorrowCaps(address[] markets, uint256[] caps)",
  "function _setMarketSupplyCaps(address[] markets, uint256[] caps)",
  "function setCollateralFactor(address market, uint256 factor, uint256 threshold)",
  "function setMarketBorrowCaps(address[] markets, uint256[] caps)",
  "function setMarketSupplyCaps(address[] markets, uint256[] caps)",
]);

const eModeAbi = new Abi([
  "function setCollateralFactor(uint96 eMode, address market, uint256 factor, uint256 threshold)",
]);

export const compoundV2Changes: Changes = { parameters: ["ltv", "supplyCap", "borrowCap"], plan, readTerms };

export const venusChanges: Changes = {
  ...compoundV2Changes,
  parameters: ["ltv", "threshold", "supplyCap", "borrowCap"],
  scoped: { eMode: "ltv" },
};

interface Site {
  readonly pool: Hex;
  readonly venus: Comptroller["venus"];
  readonly market: Market;
}

async function findMarkets(
  { pool, asset }: Pick<Place, "pool" | "asset">,
  at: PinnedReader,
): Promise<Site[]> {
  const comptroller = await readComptroller(pool, at);
  if (comptroller === null) throw silence(comptrollerAbi.at(pool).getAllMarkets());

  return comptroller.markets
    .filter((market) => market.asset === asset && market.isListed)
    .map((market) => ({ pool, venus: comptroller.venus, market }));
}

/** A cap of 0 closes a market of Venus, and stands for no cap on Compound. */
const isUnlimited = (cap: bigint, venus: Site["venus"]): boolean =>
  cap === 0n ? venus === null : cap >= 2n ** 128n;

async function readTerms(
  place: Pick<Place, "pool" | "asset">,
  at: PinnedReader,
): ReturnType<Changes["readTerms"]> {
  const [site, other] = await findMarkets(place, at);
  if (site === undefined || other !== undefined) return {};

  const { pool, venus, market } = site;
  const its = comptrollerAbi.at(pool);
  const [supplyCap, borrowCap] = await readOptionalViews(
    [its.supplyCaps(market.address), its.borrowCaps(market.address)],
    at,
  );
  const toTokens = (cap: bigint): number =>
    isUnlimited(cap, venus) ? Infinity : Number(cap) / unitOf(market);

  return {
    ltv: Number(market.collateralFactor / WAD_PER_BPS),
    ...(venus !== null && { threshold: Number((market.threshold ?? 0n) / WAD_PER_BPS) }),
    ...(supplyCap !== null && { supplyCap: toTokens(supplyCap) }),
    ...(borrowCap !== null && { borrowCap: toTokens(borrowCap) }),
  };
}

async function plan(wishes: readonly Wish[], place: Place, at: PinnedReader): Promise<AssetPlan> {
  const [site, other] = await findMarkets(place, at);
  if (site === undefined || other !== undefined)
    throw new ReviewError(
      `${wishes[0]?.place ?? ""} names an asset that has ${other ? "several markets" : "no listed market"}: give the calls in a file instead.`,
    );

  const ratios = wishes.filter(({ parameter }) => parameter === "ltv" || parameter === "threshold");
  const plans = await Promise.all([
    ...[...Map.groupBy(ratios, ({ eMode = 0 }) => eMode)].map(([eMode, own]) =>
      planRatios(own, eMode, site, place.findEditor, at),
    ),
    ...wishes.filter((wish) => !ratios.includes(wish)).map((wish) => planCap(wish, site, at)),
  ]);

  return {
    steps: plans.flatMap(({ steps }) => steps),
    repeated: plans.flatMap(({ repeated = [] }) => repeated),
    expected: plans.flatMap(({ expected }) => expected),
    tightenings: plans.flatMap(({ tightenings }) => tightenings),
  };
}

/** A comptroller may refuse with a code instead of a revert, so each value is read back. */
async function planRatios(
  wishes: readonly Wish[],
  eMode: number,
  { pool, venus, market }: Site,
  findEditor: Place["findEditor"],
  at: PinnedReader,
): Promise<AssetPlan> {
  const ltv = wishes.find(({ parameter }) => parameter === "ltv");
  const threshold = wishes.find(({ parameter }) => parameter === "threshold");
  const line = ltv ?? threshold;
  if (line === undefined) return { steps: [], expected: [], tightenings: [] };

  if (venus === null) {
    const view = comptrollerAbi.at(pool).markets(market.address);
    const factor = line.value * WAD_PER_BPS;

    return {
      steps: [adminAbi.at(pool)._setCollateralFactor(market.address, factor)],
      expected: [
        expectAnswer(
          line,
          "collateralFactor",
          line.value,
          view,
          (read) => read.collateralFactor / WAD_PER_BPS,
        ),
      ],
      tightenings: factor < market.collateralFactor ? [line] : [],
    };
  }

  if (eMode !== 0 && venus !== "core")
    throw new ReviewError(`${line.place} names an e-mode, which this pool lacks.`);

  const view: View<Readonly<Record<"collateralFactor" | "threshold", bigint>>> =
    venus === "core"
      ? venusAbi.at(pool).poolMarkets(eMode, market.address)
      : thresholdAbi.at(pool).markets(market.address);
  const now = await readView(view, at);
  const factor = ltv === undefined ? now.collateralFactor : ltv.value * WAD_PER_BPS;
  const limit = threshold === undefined ? now.threshold : threshold.value * WAD_PER_BPS;
  refuseLtvAboveThreshold(line, factor / WAD_PER_BPS, limit / WAD_PER_BPS);

  const isBoth = ltv !== undefined && threshold !== undefined;
  const editor = isBoth || eMode !== 0 ? undefined : await findEditor?.(pool);
  const written =
    eMode === 0
      ? adminAbi.at(pool).setCollateralFactor(market.address, factor, limit)
      : eModeAbi.at(pool).setCollateralFactor(eMode, market.address, factor, limit);
  const edited =
    editor &&
    venusEditorAbi.at(editor).editRatios(pool, market.address, ltv ? factor : KEEP, threshold ? limit : KEEP);

  const unnamed = ltv ? { index: venus === "core" ? 3 : 2, expected: limit } : { index: 1, expected: factor };

  const fieldOf = ({ parameter }: Wish) => (parameter === "ltv" ? "collateralFactor" : "threshold");
  return {
    steps: [edited ?? written],
    repeated: isBoth || editor ? [] : [{ ...unnamed, question: view, mask: KEEP }],
    expected: wishes.map((wish) =>
      expectAnswer(wish, wish.parameter, wish.value, view, (read) => read[fieldOf(wish)] / WAD_PER_BPS),
    ),
    tightenings: wishes.filter((wish) => wish.value * WAD_PER_BPS < now[fieldOf(wish)]),
  };
}

async function planCap(wish: Wish, { pool, venus, market }: Site, at: PinnedReader): Promise<AssetPlan> {
  const side = wish.parameter === "supplyCap" ? "Supply" : "Borrow";
  const view = comptrollerAbi.at(pool)[side === "Supply" ? "supplyCaps" : "borrowCaps"](market.address);
  const [now] = await readOptionalViews([view], at);
  if (now === null || market.decimals === null)
    throw new ReviewError(
      `${wish.place} sets a cap that this pool does not have for ${wish.asset}: delete the line.`,
    );

  const cap = wish.value === 0n && venus !== null ? MaxUint256 : wish.value * 10n ** market.decimals;
  const setter = adminAbi.at(pool)[`${venus === "isolated" ? "" : "_"}setMarket${side}Caps`];

  return {
    steps: [setter([market.address], [cap])],
    expected: [
      expectAnswer(wish, side === "Supply" ? "marketSupplyCap" : "borrowLimit", cap, view, (read) => read),
    ],
    tightenings: wish.value !== 0n && (isUnlimited(now, venus) || cap < now) ? [wish] : [],
  };
}
