import { existsSync } from "node:fs";
import { delimiter, join, relative, resolve } from "node:path";
import { BreakwaterError } from "../../committee/lib/errors.ts";
import { defineCommand, UsageError } from "../../committee/lib/command-line/command.ts";
import { FOLDER, oneOf } from "../../committee/lib/command-line/values.ts";
import { runCommand } from "../command-line/run.ts";
import { compileFor } from "../command-line/compile-for.ts";
import { beginRun, findJournal } from "./hardhat/long-run.ts";
import { checkOptions, runTask } from "./hardhat/run-task.ts";
import { isLong, longFiles, mochaFiles } from "./hardhat/test-files.ts";
import { SCOPES, listTests } from "./scopes.ts";

const ROOT = join(import.meta.dirname, "../..");
const TEST = /\.(?:test\.ts|t\.sol)$/;
const INVARIANT = /\.invariant\.t\.sol$/;

/** With these, every test is named. Most of them need Hardhat's own runner and reporter. */
const LISTING_OPTION = /^-(?:v+$|-(?:coverage|gas-stats|grep|snapshot|verbosity))/;

const isLongCall = process.argv[2] === "--long";

const command = defineCommand({
  call: isLongCall ? "npm run test:long --" : "npm test --",
  about: `Runs the quick tests, as npx hardhat test does; npm run test:long runs those of nodes, commands, replays and research. Files that are
named are run alone, and only what they deploy is compiled. Any other option goes to Hardhat's test runner, such as
--grep PATTERN, --coverage or --gas-stats: npx hardhat test --help lists them.`,
  options: {
    long: { about: "the long tests" },
    resume: { about: "of the long tests, only those that have not yet passed on these sources" },
    scope: {
      value: oneOf(
        "SCOPE",
        SCOPES.map(({ name }) => name),
      ),
      about:
        "only the tests of one scope of docs/reference/scopes.md, such as core, with its invariants in Solidity",
    },
    list: { about: "name every test, as is done for named files, instead of a summary by scope" },
    data: {
      value: FOLDER,
      about: "also the tests that compare the manual's figures with the market data in this folder",
    },
  },
  words: "[FILE...]",
  passesOn: true,
  example: isLongCall ? "test/scenario/calm.long.test.ts" : "test/contracts/RiskOracle.submit.test.ts",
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

    if (values.resume && (!values.long || args.length > 0))
      throw new UsageError(
        "--resume goes on with npm run test:long, and takes no files and no option of Hardhat's",
      );

    return { ...values, args };
  },
});

function listScope(name: string, long: boolean, isCoverage: boolean): readonly string[] {
  const covering = isCoverage ? mochaFiles("contracts") : [];
  const isWanted = (file: string): boolean =>
    isLong(file) === long || covering.includes(file) || (!isCoverage && INVARIANT.test(file));

  const files = SCOPES.filter((scope) => scope.name === name)
    .flatMap(listTests)
    .filter(isWanted);
  if (files.length === 0)
    throw new BreakwaterError("TEST_ABSENT", `The scope ${name} has no long tests: use npm test.`);

  return files;
}

/** The files that are left to run. The results go into a journal. */
function beginLongRun(files: readonly string[], resumes: boolean): readonly string[] {
  const path = findJournal(process.env["BREAKWATER_TEST_DATA"]);
  const left = beginRun(files, resumes, path);
  process.env["BREAKWATER_TEST_JOURNAL"] = path;

  console.log(
    resumes
      ? `${files.length - left.length} of ${files.length} files have passed on these sources, and are not run again.`
      : "After an interruption, add --resume to go on.",
  );
  return left;
}

async function main({
  long,
  resume,
  data,
  scope,
  list,
  args,
}: ReturnType<typeof command.read>): Promise<void> {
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
  const all = chosen.length === 0 && long ? longFiles() : chosen;

  const files = long && args.length === 0 ? beginLongRun(all, resume) : all;
  if (resume && files.length === 0) return;

  const isListed = list || named.length > 0 || options.some((option) => LISTING_OPTION.test(option));
  process.env["BREAKWATER_TEST_SUMMARY"] = String(!isListed);
  if (scope !== undefined) process.env["BREAKWATER_TEST_SCOPE"] = scope;

  // Long tests start commands, which must not compile side by side.
  const hasSeveralLong = (long || named.length > 1) && chosen.length > 1 && chosen.some(isLong);
  // Contracts that report their lines are built apart, by Hardhat itself.
  if (!isCoverage)
    compileFor(
      chosen.length === 0 || hasSeveralLong ? "all" : ((long ? undefined : scope) ?? chosen.join(delimiter)),
    );

  const build = isCoverage ? [] : ["--no-compile", "--no-typechain"];
  process.exitCode = runTask("test", [...options, ...build, ...files]);
}

await runCommand(command, () => ({ main }));
