import { MaxUint256 } from "ethers";
import { growDebts } from "../../committee/jobs/deleverager/aKeeper.ts";
import { USDC } from "../../fixtures/deployDeleverager.ts";
import { COLLATERAL_USD, QUIET_HEALTH } from "./market.ts";
import type { Market } from "./market.ts";
import type { SurpriseKind } from "./plan.ts";

/** Each surprise takes the quiet loan's health to this share of what it was. */
const SHARE_LEFT = 0.85;
const LOST = BigInt(Math.round(COLLATERAL_USD * (1 - SHARE_LEFT))) * USDC;
const STABLE_MODE = 2;
/** In basis points: USDC's own threshold, and that of the eMode. */
const THRESHOLD = 78_00;
const MODE_THRESHOLD = 95_00;

/** Before the story, while the chain mines each transaction at once. */
export async function prepareSurprise(market: Market, kind: SurpriseKind): Promise<void> {
  const { aave, tokens, quiet, stranger, riskAdmin } = market;
  const configurator = aave.configurator.connect(riskAdmin);

  if (kind === "a reorganisation undoes a top-up") {
    const usdc = await market.token("USDC");
    await usdc.mint(stranger, LOST);
    await usdc.connect(stranger).approve(aave.pool, MaxUint256);
  }
  if (kind !== "an eMode's threshold falls") return;

  await setMode(market, MODE_THRESHOLD);
  await configurator.setAssetCollateralInEMode(tokens.USDC, STABLE_MODE, true);
  await configurator.setAssetBorrowableInEMode(tokens.DAI, STABLE_MODE, true);
  await aave.pool.connect(quiet.owner).setUserEMode(STABLE_MODE);
  await market.borrow(
    quiet.owner,
    "DAI",
    (COLLATERAL_USD * (MODE_THRESHOLD - THRESHOLD)) / 10_000 / QUIET_HEALTH,
  );
}

/** Makes the quiet loan due although no price moves. The market's stranger sends what a reorganisation will undo. */
export async function springSurprise(market: Market, kind: SurpriseKind): Promise<unknown> {
  const { aave, tokens, quiet, dao, stranger, riskAdmin } = market;
  const configurator = aave.configurator.connect(riskAdmin);
  const transfer = async (): Promise<unknown> =>
    (await market.aToken("USDC")).connect(quiet.owner).transfer(dao, LOST);

  switch (kind) {
    case "aTokens are transferred":
      return transfer();
    case "a threshold falls":
      return configurator.configureReserveAsCollateral(
        tokens.USDC,
        60_00,
        Math.round(SHARE_LEFT * THRESHOLD),
        104_50,
      );
    case "an eMode's threshold falls":
      return setMode(market, Math.round(SHARE_LEFT * MODE_THRESHOLD));
    case "interest accrues":
      return growDebts(market, "DAI", 1 / SHARE_LEFT);
    case "a reorganisation undoes a top-up":
      await transfer();
      return aave.pool.connect(stranger).supply(tokens.USDC, LOST, quiet.address, 0);
  }
}

const setMode = ({ aave, riskAdmin }: Market, threshold: number): Promise<unknown> =>
  aave.configurator
    .connect(riskAdmin)
    .setEModeCategory(STABLE_MODE, threshold - 2_00, threshold, 102_00, "Stablecoins");
