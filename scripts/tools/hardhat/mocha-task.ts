import { availableParallelism } from "node:os";
import { join, resolve } from "node:path";
import type { HardhatRuntimeEnvironment } from "hardhat/types/hre";
import type { TaskOverrideActionFunction } from "hardhat/types/tasks";
import { errorResult, successfulResult } from "hardhat/utils/result";
import Mocha from "mocha";
import { countRun, createReporter, wantsSummary } from "./summary.ts";
import { mochaFiles } from "./test-files.ts";

interface Arguments {
  readonly testFiles: readonly string[];
  readonly noCompile: boolean;
  readonly bail: boolean;
  readonly grep?: string;
  readonly grepExclude?: string;
}

/** Hardhat's task `test mocha` would take every script under test/ for a test, and run them all on one core. */
const mochaTask: TaskOverrideActionFunction = async (given, hre, runSuper) => {
  const { testFiles, noCompile, ...options } = given as unknown as Arguments;
  const { coverage, gasStats, gasStatsJson } = hre.globalOptions;
  const all = mochaFiles(coverage ? "contracts" : "quick").map((file) => join(hre.config.paths.root, file));
  const files = testFiles.length === 0 ? all : testFiles.map((file) => resolve(file));
  // Hardhat's own runner collects what these options print.
  if (coverage || gasStats || gasStatsJson !== undefined || options.grepExclude !== undefined)
    return countRun(await runSuper({ ...given, testFiles: files }));
  if (!noCompile) await hre.tasks.getTask("build").run({});

  return countRun(await runOnEveryCore(files, options, hre));
};

/** In parallel Hardhat's runner would load each file twice, and start every process of a test through a transpiler. */
async function runOnEveryCore(
  files: readonly string[],
  { bail, grep }: Pick<Arguments, "bail" | "grep">,
  { config }: HardhatRuntimeEnvironment,
) {
  const mocha = new Mocha({
    ...config.test.mocha,
    ...(grep === undefined ? {} : { grep }),
    ...(wantsSummary && { reporter: createReporter(files) }),
    bail,
    jobs: availableParallelism(),
    require: ["mocha-hooks.ts", ...(wantsSummary ? ["quiet-hooks.ts"] : [])].map((file) =>
      join(import.meta.dirname, file),
    ),
  }).parallelMode();
  for (const file of files) mocha.addFile(file);
  process.stdout.write("Running Mocha tests\n");
  const {
    passes = 0,
    failures = 0,
    pending = 0,
  } = await new Promise<Partial<Mocha.Stats>>((done) => {
    const runner = mocha.run((failed) => {
      done({ ...runner.stats, failures: failed });
    });
  });
  const result = { summary: { passed: passes, failed: failures, skipped: pending, todo: 0 } };
  return failures > 0 ? errorResult(result) : successfulResult(result);
}

export default mochaTask;
