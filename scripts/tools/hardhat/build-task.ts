import type { TaskOverrideActionFunction } from "hardhat/types/tasks";
import { messageOf } from "../../../committee/lib/errors.ts";
import { compileFor } from "../../command-line/compile-for.ts";
import { refreshDerived } from "../setup/derived.mjs";
import { isCoverage } from "./coverage.ts";

/** Ends the process if that fails, because Hardhat would show the sentence as a bug of its own. */
function refreshOrExit(): void {
  try {
    refreshDerived(process.execPath);
  } catch (error) {
    process.stderr.write(`${messageOf(error)}\n`);
    process.exit(1);
  }
}

/** After Hardhat has built everything, the npm scripts and the commands that tests start need not look for changes. */
const buildTask: TaskOverrideActionFunction = async (given, hre, runSuper) => {
  // Some tests deploy from the ordinary build, which a run for coverage does not make.
  if (isCoverage) compileFor("all");

  const result: unknown = await runSuper(given);
  refreshOrExit();

  const { files, noTests, noContracts } = given as {
    files: readonly string[];
    noTests: boolean;
    noContracts: boolean;
  };
  const isWhole = files.length === 0 && !noTests && !noContracts && !hre.globalOptions.noTypechain;
  const { buildProfile, config } = hre.globalOptions as { buildProfile?: string; config?: string };
  if (isWhole && !isCoverage && buildProfile === undefined && config === undefined) {
    const setup = new URL("../setup/compile.mjs", import.meta.url).href;
    ((await import(setup)) as { readonly markCompiled: () => void }).markCompiled();
  }
  return result;
};

export default buildTask;
