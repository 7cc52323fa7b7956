import { globSync } from "node:fs";
import { join } from "node:path";

const ROOT = join(import.meta.dirname, "..", "..", "..");

/** What takes seconds, a file or a test: nodes, commands, replays, research. `npm run test:long` runs it. */
const LONG = /\.long\.test\.ts$/;

/** The long tests in Solidity: stateful invariants, and the facts that symbolic proofs assume. */
const LONG_SOLIDITY = /(?:^|[\\/])test[\\/](?:invariant|symbolic)[\\/].*\.t\.sol$/;

export const isLong = (file: string): boolean => LONG.test(file) || LONG_SOLIDITY.test(file);

/** Where Hardhat looks for Solidity tests. The long ones are compiled only for a command line that names one. */
export const solidityTests = (args: readonly string[]): string =>
  args.some((arg) => LONG_SOLIDITY.test(arg)) ? "test" : "test/contracts";

/** `BreakwaterSuite` deploys from artifacts. */
export const READS_OWN_BUILD = { readDirectory: ["artifacts/contracts"] };

export const longFiles = (): readonly string[] =>
  globSync("test/**/*.{test.ts,t.sol}", { cwd: ROOT }).filter(isLong).sort();

/** Tests of the whole system take longer and reach no further line, but for what adapters do for a real steward. */
export const CONTRACT_TESTS = ["test/contracts/**/*.{test.ts,t.sol}", "test/integration/hooksOn*.test.ts"];

/** Only this runs the holding adapters of Compound v3 and Venus. */
const HOLDS_TEST = "test/protocols/holds.long.test.ts";

/** Mocha's files, by their paths in the repository. The rest of test/ are fixtures, benchmarks and the tests of the page. */
export function mochaFiles(set: "quick" | "contracts"): readonly string[] {
  const all = globSync(set === "contracts" ? [...CONTRACT_TESTS, HOLDS_TEST] : "test/**/*.test.ts", {
    cwd: ROOT,
  });

  // The adapters for Venus have only long tests, and their lines count too.
  return all.filter((file) => file.endsWith(".ts") && (set === "contracts" || !isLong(file))).sort();
}
