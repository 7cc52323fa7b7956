import type { TaskOverrideActionFunction } from "hardhat/types/tasks";
import { isCoverage } from "./coverage.ts";

/** After Hardhat has built everything, the npm scripts and the commands that tests start need not look for changes. */
const buildTask: TaskOverrideActionFunction = async (given, hre, runSuper) => {
  const result: unknown = await runSuper(given);
  const { files, noTests, noContracts } = given as {
    files: readonly string[];
    noTests: boolean;
    noContracts: boolean;
  };
  const isWhole = files.length === 0 && !noTests && !noContracts && !hre.globalOptions.noTypechain;
  if (
    isWhole &&
    !isCoverage &&
    hre.globalOptions.buildProfile === undefined &&
    hre.globalOptions.config === undefined
  ) {
    const setup = new URL("../setup/compile.mjs", import.meta.url).href;
    ((await import(setup)) as { readonly markCompiled: () => void }).markCompiled();
  }
  return result;
};

export default buildTask;
