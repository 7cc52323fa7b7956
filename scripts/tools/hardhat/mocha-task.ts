import { join, relative, resolve } from "node:path";
import type { TaskOverrideActionFunction } from "hardhat/types/tasks";
import { errorResult, successfulResult } from "hardhat/utils/result";
import { duration } from "../../command-line/terminal.ts";
import { runFiles } from "./mocha-pool.ts";
import type { FileResult, Job } from "./mocha-pool.ts";
import { addResult, countRun, printTotals, sumCounts, wantsSummary } from "./summary.ts";
import { mochaFiles } from "./test-files.ts";

interface Arguments {
  readonly testFiles: readonly string[];
  readonly noCompile: boolean;
  readonly bail: boolean;
  readonly grep?: string;
  readonly grepExclude?: string;
}

const PROGRESS_MS = 15_000;

/** Hardhat's task `test mocha` would take every script under test/ for a test, and run them all on one core. */
const mochaTask: TaskOverrideActionFunction = async (given, hre, runSuper) => {
  const { testFiles, noCompile, bail, grep, grepExclude } = given as unknown as Arguments;
  const { coverage, gasStats, gasStatsJson } = hre.globalOptions;
  const all = mochaFiles(coverage ? "contracts" : "quick").map((file) => join(hre.config.paths.root, file));
  const files = (testFiles.length === 0 ? all : testFiles).map((file) => relative(".", file));

  // Hardhat's own runner collects what these options print.
  if (coverage || gasStats || gasStatsJson !== undefined || grepExclude !== undefined)
    return countRun(await runSuper({ ...given, testFiles: files.map((file) => resolve(file)) }));
  if (!noCompile) await hre.tasks.getTask("build").run({});

  const options = { ...hre.config.test.mocha, ...(grep !== undefined && { grep }), bail };
  const counts = sumCounts(await runAndTell(files, options));
  printTotals(counts);

  const result = { summary: { ...counts, todo: 0 } };
  return countRun(counts.failed > 0 ? errorResult(result) : successfulResult(result));
};

async function runAndTell(files: readonly string[], options: Job["options"]): Promise<readonly FileResult[]> {
  const results: FileResult[] = [];
  const begun = performance.now();

  const tellProgress = (): void => {
    const { passed, failed } = sumCounts(results);
    const time = duration(performance.now() - begun);
    console.log(
      `  ${results.length} of ${files.length} files after ${time}: ${passed} tests passed, ${failed} failed`,
    );
  };
  const timer = wantsSummary ? setInterval(tellProgress, PROGRESS_MS) : undefined;

  console.log("Running Mocha tests");
  await runFiles(files, { options, isListed: !wantsSummary }, (result, output) => {
    results.push(result);
    addResult(result);

    if (result.failed > 0 && wantsSummary) console.log(`  FAILED  ${result.file}`);
    process.stdout.write(output);
  });
  clearInterval(timer);

  for (const { file, failed } of results) if (failed > 0) console.log(`  ${failed} failed in ${file}`);
  return results;
}

export default mochaTask;
