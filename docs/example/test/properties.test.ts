import { testCollateralAdapter } from "@breakwater/contracts/testing/collateralAdapter.js";
import { testPauseAdapter } from "@breakwater/contracts/testing/pauseAdapter.js";
import { RUNG } from "@breakwater/contracts/testing/worlds.js";
import { network } from "hardhat";
import { exampleCollateralWorld, examplePauseWorld } from "./worlds.ts";

const connection = await network.create();
const name = "SimpleLenderAdapter";
testCollateralAdapter(connection, name, exampleCollateralWorld);
testPauseAdapter(connection, { name, build: examplePauseWorld, rungs: [RUNG.freeze], kind: "lending" });
