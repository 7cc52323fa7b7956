// What `npm test` prints instead of every test's title: progress, failures, and a table by scope.
import { relative } from "node:path";
import type { TaskOverrideActionFunction } from "hardhat/types/tasks";
import { errorResult } from "hardhat/utils/result";
import Mocha from "mocha";
import { table } from "../../report/markdown.ts";
import { SCOPES, listTests } from "../scopes.ts";

export const wantsSummary = process.env["BREAKWATER_TEST_SUMMARY"] === "true";
// A test may start Hardhat itself.
delete process.env["BREAKWATER_TEST_SUMMARY"];

const OUTCOMES = ["passed", "failed", "skipped"] as const;
type Outcome = (typeof OUTCOMES)[number];

interface SolidityResults {
  readonly suiteResults: readonly {
    readonly id: { readonly source: string };
    readonly testResults: readonly { readonly status: string }[];
  }[];
}

const SOLIDITY_OUTCOMES: Readonly<Record<string, Outcome>> = { Success: "passed", Skipped: "skipped" };
const PROGRESS_MS = 15_000;

const results: { readonly file: string; readonly outcome: Outcome }[] = [];

let ranTests = 0;

type RunResult = Partial<Record<"value" | "error", { readonly summary?: Partial<Record<Outcome, number>> }>>;

/** Counts the tests in what one of Hardhat's runners returns, and passes that on. */
export function countRun(result: unknown): unknown {
  const { value, error } = (result ?? {}) as RunResult;
  const { passed = 0, failed = 0 } = (value ?? error)?.summary ?? {};

  ranTests += passed + failed;
  return result;
}

const countOutcomes = (some: typeof results): number[] =>
  OUTCOMES.map((wanted) => some.filter(({ outcome }) => outcome === wanted).length);

export const createReporter = (files: readonly string[]): Mocha.ReporterConstructor =>
  class extends Mocha.reporters.Base {
    constructor(runner: Mocha.Runner) {
      super(runner);
      const done = new Set<string>();

      const note =
        (outcome: Outcome) =>
        (test: Mocha.Test): void => {
          const file = relative(".", test.file ?? "");
          done.add(file);
          results.push({ file, outcome });

          if (outcome === "failed") console.log(`  FAILED  ${file}: ${test.title}`);
        };
      runner.on("pass", note("passed")).on("fail", note("failed")).on("pending", note("skipped"));

      const timer = setInterval(() => {
        console.log(
          `  ${done.size} of ${files.length} files: ${this.stats.passes} tests passed, ${this.stats.failures} failed`,
        );
      }, PROGRESS_MS);

      runner.once("end", () => {
        clearInterval(timer);
        Mocha.reporters.Base.list(this.failures);

        // Mocha names no file if one does not load, or if its worker dies.
        if (done.has("")) {
          const silent = files.map((file) => relative(".", file)).filter((file) => !done.has(file));
          for (const file of silent) console.log(`  NO RESULT  ${file}`);
        }

        // A worker's crash can be reported after the end.
        runner.on("fail", (_test, error: unknown) => {
          console.log(error);
        });
      });
    }
  };

/** Hardhat's runner of Solidity tests takes no reporter. Its failures are printed by the task `test`, so nothing is lost. */
export const runSolidityTests: TaskOverrideActionFunction = async (given, _hre, runSuper) => {
  if (!wantsSummary) return countRun(await runSuper(given));

  console.log("Running Solidity tests");
  const write = process.stdout.write.bind(process.stdout);
  process.stdout.write = (_text, ...rest: unknown[]) => write(Buffer.alloc(0), ...(rest as []));

  const result = (await runSuper(given).finally(() => {
    process.stdout.write = write;
  })) as Partial<Record<"value" | "error", SolidityResults>>;

  for (const { id, testResults } of (result.value ?? result.error)?.suiteResults ?? []) {
    const file = id.source.replace(/^project\//, "");
    for (const { status } of testResults)
      results.push({ file, outcome: SOLIDITY_OUTCOMES[status] ?? "failed" });
  }

  return countRun(result);
};

/** A file of several scopes counts for the chosen one, or else for the first. */
function renderScopes(): string {
  const chosen = SCOPES.filter(({ name }) => name === process.env["BREAKWATER_TEST_SCOPE"]);
  const scopes = (chosen.length > 0 ? chosen : SCOPES).map((scope) => ({
    ...scope,
    files: new Set(listTests(scope)),
  }));
  const groups = Map.groupBy(
    results,
    ({ file }) => scopes.find(({ files }) => files.has(file))?.name ?? chosen[0]?.name ?? "rest",
  );

  const rows = SCOPES.flatMap(({ name }) => {
    const own = groups.get(name);
    return own === undefined ? [] : [[name, ...countOutcomes(own).map(String)]];
  });
  return table(["scope", ...OUTCOMES], rows);
}

export const runAllTests: TaskOverrideActionFunction = async (given, _hre, runSuper) => {
  const result: unknown = await runSuper(given);
  const { grep } = given as { readonly grep?: string };
  if (grep !== undefined && ranTests === 0) {
    console.error(`No test's name matches --grep ${grep}: check the pattern.`);
    return errorResult();
  }

  if (wantsSummary)
    console.log(
      results.length === 0 ? "No test has run." : `${renderScopes()}\n\nWith --list, every test is named.`,
    );

  return result;
};
