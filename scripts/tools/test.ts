import { existsSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { BreakwaterError } from "../../committee/lib/errors.ts";
import { defineCommand } from "../../committee/lib/command-line/command.ts";
import { FOLDER } from "../../committee/lib/command-line/values.ts";
import { runCommand } from "../command-line/run.ts";
import { compileFor } from "../command-line/compile-for.ts";
import { checkOptions, runTask } from "./hardhat/run-task.ts";
import { longFiles, solidityTests } from "./hardhat/test-files.ts";

const ROOT = join(import.meta.dirname, "../..");
const TEST = /\.(?:test\.ts|t\.sol)$/;

/** Each named file takes a run of the compiler: for more files, one run for all is quicker. */
const MOST_COMPILED_APART = 10;

const isLong = process.argv[2] === "--long";

const command = defineCommand({
  call: isLong ? "npm run test:long --" : "npm test --",
  about: `Runs the quick tests, as npx hardhat test does; npm run test:long runs those of nodes, commands, replays and research. Files that are
named are run alone, and only what they deploy is compiled. Any other option goes to Hardhat's test runner, such as
--grep PATTERN, --coverage or --gas-stats: npx hardhat test --help lists them.`,
  options: {
    long: { about: "the long tests" },
    data: {
      value: FOLDER,
      about: "also the tests that compare the manual's figures with the market data in this folder",
    },
  },
  words: "[FILE...]",
  passesOn: true,
  example: isLong ? "test/scenario/calm.long.test.ts" : "test/contracts/RiskOracle.submit.test.ts",
  read: ({ long, data }, args) => ({ long, data, args }),
});

async function main({ long, data, args }: ReturnType<typeof command.read>): Promise<void> {
  await checkOptions("test", args);
  const named = args.filter((arg) => TEST.test(arg)).map((file) => relative(ROOT, resolve(file)));
  const absent = [...named, ...(data === undefined ? [] : [data])].find(
    (path) => !existsSync(resolve(ROOT, path)),
  );
  if (absent !== undefined)
    throw new BreakwaterError(
      "TEST_ABSENT",
      `There is no ${absent === data ? "data folder" : "test file"} ${absent}.`,
    );
  if (data !== undefined) process.env["BREAKWATER_TEST_DATA"] = resolve(data);
  const options = args.filter((arg) => !TEST.test(arg) && arg !== "--no-compile");
  const files = named.length === 0 && long ? longFiles() : named;
  // Contracts that report their lines are built apart, by Hardhat itself.
  const isCoverage = options.includes("--coverage");
  if (!isCoverage)
    compileFor(...(named.length === 0 || named.length > MOST_COMPILED_APART ? ["all"] : named));
  const isCompiled = !isCoverage && solidityTests(files) === solidityTests([]);
  process.exitCode = runTask("test", [...options, ...(isCompiled ? ["--no-compile"] : []), ...files]);
}

await runCommand(command, () => ({ main }));
