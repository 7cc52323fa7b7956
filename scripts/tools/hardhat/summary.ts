// What `npm test` prints instead of every test's title: a table by scope, and the slowest of the long files.
import { resolve } from "node:path";
import type { TaskOverrideActionFunction } from "hardhat/types/tasks";
import { errorResult } from "hardhat/utils/result";
import { compileFor } from "../../command-line/compile-for.ts";
import { duration } from "../../command-line/terminal.ts";
import { table } from "../../report/markdown.ts";
import { SCOPES, listTests } from "../scopes.ts";
import { appendResult, readJournal } from "./long-run.ts";
import type { Counts, FileResult } from "./mocha-pool.ts";
import { isLong } from "./test-files.ts";

export const wantsSummary = process.env["BREAKWATER_TEST_SUMMARY"] === "true";
const journal = process.env["BREAKWATER_TEST_JOURNAL"];

// A test may start Hardhat itself.
delete process.env["BREAKWATER_TEST_SUMMARY"];
delete process.env["BREAKWATER_TEST_JOURNAL"];

const OUTCOMES = ["passed", "failed", "skipped"] as const;
type Outcome = (typeof OUTCOMES)[number];

interface SolidityResults {
  readonly suiteResults: readonly {
    readonly id: { readonly source: string };
    readonly durationNs: bigint;
    readonly testResults: readonly { readonly status: string }[];
  }[];
}

const SLOWEST = 10;

const results: FileResult[] = [];

export function addResult(result: FileResult): void {
  results.push(result);
  if (journal !== undefined) appendResult(result, journal);
}

export function sumCounts(some: readonly Counts[]): Counts {
  const sum = (outcome: Outcome): number => some.reduce((total, counts) => total + counts[outcome], 0);

  return { passed: sum("passed"), failed: sum("failed"), skipped: sum("skipped") };
}

let ranTests = 0;
let isWholeRun = false;

/** The task `test` prints the totals of all runners, so only `hardhat test mocha` needs its own. */
export function printTotals({ passed, failed, skipped }: Counts): void {
  if (!isWholeRun) console.log(`\n${passed} passing, ${failed} failing, ${skipped} skipped`);
}

type RunResult = Partial<Record<"value" | "error", { readonly summary?: Partial<Record<Outcome, number>> }>>;

/** Counts the tests in what one of Hardhat's runners returns, and passes that on. */
export function countRun(result: unknown): unknown {
  const { value, error } = (result ?? {}) as RunResult;
  const { passed = 0, failed = 0 } = (value ?? error)?.summary ?? {};

  ranTests += passed + failed;
  return result;
}

/** Hardhat's runner of Solidity tests takes no reporter. Its failures are printed by the task `test`, so nothing is lost. */
export const runSolidityTests: TaskOverrideActionFunction = async (given, hre, runSuper) => {
  // No other build has the long ones.
  const { testFiles, noCompile } = given as { testFiles: readonly string[]; noCompile: boolean };
  const long = testFiles.filter(isLong).map((file) => resolve(file));
  if (noCompile && long.length > 0) await hre.solidity.build(long, { quiet: true });

  if (!wantsSummary) return countRun(await runSuper(given));

  console.log("Running Solidity tests");
  const write = process.stdout.write.bind(process.stdout);
  process.stdout.write = (_text, ...rest: unknown[]) => write(Buffer.alloc(0), ...(rest as []));

  const result = (await runSuper(given).finally(() => {
    process.stdout.write = write;
  })) as Partial<Record<"value" | "error", SolidityResults>>;

  const suites = (result.value ?? result.error)?.suiteResults ?? [];
  for (const [source, own] of Map.groupBy(suites, ({ id }) => id.source)) {
    const tests = own.flatMap(({ testResults }) => testResults);
    const count = (wanted: string): number => tests.filter(({ status }) => status === wanted).length;

    addResult({
      file: source.replace(/^project\//, ""),
      passed: count("Success"),
      failed: count("Failure"),
      skipped: count("Skipped"),
      seconds: own.reduce((sum, { durationNs }) => sum + Number(durationNs) / 1e9, 0),
    });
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
    return own === undefined ? [] : [[name, ...OUTCOMES.map((outcome) => String(sumCounts(own)[outcome]))]];
  });
  return table(["scope", ...OUTCOMES], rows);
}

/** With the files that had passed before an interruption. */
function renderSlowest(path: string): string {
  const all = readJournal(path).toSorted((a, b) => b.seconds - a.seconds);
  const total = duration(1_000 * all.reduce((sum, { seconds }) => sum + seconds, 0));
  const rows = all.slice(0, SLOWEST).map(({ file, seconds }) => [file, seconds.toFixed(0)]);

  return `${table(["slowest files", "seconds"], rows)}\n\nAll ${all.length} files took ${total} together.\n`;
}

export const runAllTests: TaskOverrideActionFunction = async (given, { globalOptions }, runSuper) => {
  const { grep, testFiles, noCompile } = given as { grep?: string; testFiles: string[]; noCompile: boolean };

  // In a process of its own, or the compiler's gigabyte would stay in this one while the tests run.
  if (testFiles.length === 0 && !noCompile && !globalOptions.coverage) compileFor("all");

  isWholeRun = true;
  const result: unknown = await runSuper(given);
  if (grep !== undefined && ranTests === 0) {
    console.error(`No test's name matches --grep ${grep}: check the pattern.`);
    return errorResult();
  }

  if (journal !== undefined) console.log(renderSlowest(journal));
  if (wantsSummary)
    console.log(
      results.length === 0 ? "No test has run." : `${renderScopes()}\n\nWith --list, every test is named.`,
    );

  return result;
};
