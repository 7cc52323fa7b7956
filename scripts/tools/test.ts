import { existsSync } from "node:fs";
import { delimiter, join, relative, resolve } from "node:path";
import { BreakwaterError } from "../../committee/lib/errors.ts";
import { defineCommand, UsageError } from "../../committee/lib/command-line/command.ts";
import { FOLDER, oneOf } from "../../committee/lib/command-line/values.ts";
import { runCommand } from "../command-line/run.ts";
import { compileFor } from "../command-line/compile-for.ts";
import { checkOptions, runTask } from "./hardhat/run-task.ts";
import { longFiles, mochaFiles, solidityTests } from "./hardhat/test-files.ts";
import { SCOPES, listTests } from "./scopes.ts";

const ROOT = join(import.meta.dirname, "../..");
const TEST = /\.(?:test\.ts|t\.sol)$/;

/** With these, every test is named. Most of them need Hardhat's own runner and reporter. */
const LISTING_OPTION = /^-(?:v+$|-(?:coverage|gas-stats|grep|snapshot|verbosity))/;

const isLong = process.argv[2] === "--long";

const command = defineCommand({
  call: isLong ? "npm run test:long --" : "npm test --",
  about: `Runs the quick tests, as npx hardhat test does; npm run test:long runs those of nodes, commands, replays and research. Files that are
named are run alone, and only what they deploy is compiled. Any other option goes to Hardhat's test runner, such as
--grep PATTERN, --coverage or --gas-stats: npx hardhat test --help lists them.`,
  options: {
    long: { about: "the long tests" },
    scope: {
      value: oneOf(
        "SCOPE",
        SCOPES.map(({ name }) => name),
      ),
      about: "only the tests of one scope of docs/reference/scopes.md, such as core",
    },
    list: { about: "name every test, as is done for named files, instead of a summary by scope" },
    data: {
      value: FOLDER,
      about: "also the tests that compare the manual's figures with the market data in this folder",
    },
  },
  words: "[FILE...]",
  passesOn: true,
  example: isLong ? "test/scenario/calm.long.test.ts" : "test/contracts/RiskOracle.submit.test.ts",
  read: (values, args) => {
    const hasNamedFiles = args.some((arg) => TEST.test(arg));
    if (values.scope !== undefined && hasNamedFiles) throw new UsageError("Name either --scope or files");

    const hasNoContracts = SCOPES.some(
      ({ name, contracts }) => name === values.scope && contracts === undefined,
    );
    if (hasNoContracts && args.includes("--coverage"))
      throw new UsageError("--coverage needs a scope of contracts, such as core");

    if (values.long && !hasNamedFiles && args.includes("--coverage"))
      throw new UsageError(
        "The long tests take --coverage only with named files: use npm test -- --coverage",
      );

    return { ...values, args };
  },
});

function listScope(name: string, long: boolean, isCoverage: boolean): readonly string[] {
  const longOnes = new Set(longFiles());
  const covering = isCoverage ? mochaFiles("contracts") : [];
  const files = SCOPES.filter((scope) => scope.name === name)
    .flatMap(listTests)
    .filter((file) => longOnes.has(file) === long || covering.includes(file));
  if (files.length === 0)
    throw new BreakwaterError("TEST_ABSENT", `The scope ${name} has no long tests: use npm test.`);

  return files;
}

async function main({ long, data, scope, list, args }: ReturnType<typeof command.read>): Promise<void> {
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
  const isCoverage = options.includes("--coverage");
  const chosen = scope === undefined ? named : listScope(scope, long, isCoverage);
  const files = chosen.length === 0 && long ? longFiles() : chosen;

  const isListed = list || named.length > 0 || options.some((option) => LISTING_OPTION.test(option));
  process.env["BREAKWATER_TEST_SUMMARY"] = String(!isListed);
  if (scope !== undefined) process.env["BREAKWATER_TEST_SCOPE"] = scope;

  // Long tests start commands, which must not compile side by side.
  const hasSeveralLong = chosen.length > 1 && longFiles().some((file) => chosen.includes(file));
  // Contracts that report their lines are built apart, by Hardhat itself.
  if (!isCoverage)
    compileFor(
      chosen.length === 0 || hasSeveralLong ? "all" : ((long ? undefined : scope) ?? chosen.join(delimiter)),
    );
  const isCompiled = !isCoverage && solidityTests(files) === solidityTests([]);
  process.exitCode = runTask("test", [...options, ...(isCompiled ? ["--no-compile"] : []), ...files]);
}

await runCommand(command, () => ({ main }));
