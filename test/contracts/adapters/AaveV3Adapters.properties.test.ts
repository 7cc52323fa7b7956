import { network } from "hardhat";
import { testCollateralAdapter } from "../../../contracts/testing/collateralAdapter.ts";
import { testPauseAdapter } from "../../../contracts/testing/pauseAdapter.ts";
import { aaveCollateralWorld, aavePauseWorld } from "../../fixtures/adapters/aaveWorld.ts";
import { RUNG } from "../../fixtures/deployHooks.ts";

const connection = await network.create();

testCollateralAdapter(connection, "AaveV3CollateralAdapter on Aave v3.6", aaveCollateralWorld);

testPauseAdapter(connection, {
  name: "AaveV3PauseAdapter on Aave v3.6",
  build: aavePauseWorld,
  rungs: [RUNG.borrowOff, RUNG.ltvZero, RUNG.freeze, RUNG.pause],
  kind: "lending",
  pauseStopsLiquidations: true,
});
