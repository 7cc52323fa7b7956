import { globSync } from "node:fs";
import { join } from "node:path";

const ROOT = join(import.meta.dirname, "..", "..");

/** What takes minutes: real nodes, replays, fights of many rounds. `npm run test:long` runs it. */
const LONG = /\.long\.test\.ts$/;

/** Tests of the whole system take longer and reach no further line, but for what adapters do for a real steward. */
export const CONTRACT_TESTS = ["test/contracts/**/*.{test.ts,t.sol}", "test/integration/hooksOn*.test.ts"];

/** Mocha's files, by their paths in the repository. The rest of test/ are fixtures, benchmarks and the tests of the page. */
export function mochaFiles(set: "quick" | "long" | "contracts"): readonly string[] {
  const all = globSync(set === "contracts" ? CONTRACT_TESTS : "test/**/*.test.ts", { cwd: ROOT });
  return all.filter((file) => file.endsWith(".ts") && LONG.test(file) === (set === "long")).sort();
}
