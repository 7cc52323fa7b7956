import { globSync, readFileSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { BreakwaterError } from "../../../committee/lib/errors.ts";
import { defineCommand } from "../../../committee/lib/command-line/command.ts";
import { runCommand } from "../../command-line/run.ts";
import { isLong } from "../hardhat/test-files.ts";
import { SCOPES, listTests } from "../scopes.ts";
import type { Scope } from "../scopes.ts";
import { pageTable, withBlock } from "./block.ts";
import { CLIENTS_BEGIN, renderClients } from "./clients.ts";
import { GAS_BEGIN, gasBlocks } from "./gas.ts";
import { GUARANTEES } from "./guarantee-list.ts";
import { PROTOCOLS_BEGIN, renderHolds, renderProtocols } from "./protocols.ts";
import { renderCommands } from "./reference/commands.ts";
import { renderContracts } from "./reference/contracts.ts";
import { callerList } from "./roles.ts";
import { nodeTable, renderScopes, scopeTable } from "./scope.ts";

const PAGE = "docs/audit.md";
const LIST = "docs/guarantees.txt";
const CALLERS = "docs/callers.txt";
const BEGIN = "<!-- generated: npm run docs -->";
const NODE_BEGIN = "<!-- generated from committee/: npm run docs -->";
const SCOPES_BEGIN = "<!-- generated from contracts/: npm run docs -->";
const CALLERS_HEAD = `Written by \`npm run docs\`: who may call each function that changes something. Capitals are roles (contracts/README.md);
steward, guardian, dao, owner and governance are accounts that the contract knows. A function that anybody may call checks
what it is given: a bond's owner, a signature, a fresh score.`;
const SOURCES = ["test/**/*.test.ts", "contracts/testing/*.ts", "test/**/*.t.sol"];

const command = defineCommand({
  call: "npm run docs --",
  about: `Writes the generated parts of the manual: the reference, the tables in ${PAGE}, the gas figures,
${LIST} with the tests of each guarantee, and ${CALLERS}, which says who may call each function.`,
  options: {
    check: { about: "write nothing, and fail where a file is out of date or a guarantee has no test" },
  },
  example: "--check",
  read: (values) => values,
});

const fault = (sentence: string): BreakwaterError => new BreakwaterError("GUARANTEES", sentence);

interface BearingTest {
  readonly file: string;
  readonly title: string;
}

/** A title ends at the quote that began it: an apostrophe in double quotes, or quotes in a template, are part of it. */
const MOCHA_TITLE = /\bit\(\s*(["'`])((?:\\.|(?!\1)[^\\])+)\1/g;
const SOLIDITY_TITLE = /function ((?:test|testFuzz|invariant)_\w+)\(/g;

function testsIn(file: string): readonly BearingTest[] {
  const source = readFileSync(file, "utf8");
  const titles = file.endsWith(".sol")
    ? [...source.matchAll(SOLIDITY_TITLE)].map(([, name = ""]) => name)
    : [...source.matchAll(MOCHA_TITLE)].map(([, , title = ""]) => title.replaceAll(/\\(.)/g, "$1"));
  return titles.map((title) => ({ file, title }));
}

/** A title bears a number where it stands alone: `R1` is not in `R12`, and `_R6_` counts in Solidity. */
function bears(title: string, id: string): boolean {
  return new RegExp(`(?<![A-Za-z0-9])${id}(?![0-9])`).test(title.replaceAll("_", " "));
}

/** For a terminal: a guarantee on a line of its own, what enforces it and its tests indented below. */
function listOf(tests: readonly BearingTest[]): string {
  const blocks = Object.entries(GUARANTEES).map(([id, [promise, enforcedBy]]) => {
    const bearing = tests.filter(({ title }) => bears(title, id));
    if (bearing.every(({ file }) => isLong(file))) throw fault(`No quick test bears the number ${id}.`);
    const lines = [`enforced by ${enforcedBy}`, ...bearing.map(({ file, title }) => `${file}: ${title}`)];
    return [`${id} ${promise}`, ...lines.map((line) => `    ${line}`)].join("\n");
  });
  return `Written by \`npm run docs\`. One guarantee: sed -n '/^R3 /,/^$/p' ${LIST}\n\n${blocks.join("\n\n")}\n`;
}

/** These run whole contracts, where a test in Solidity often runs one library. */
const isMocha = (file: string): boolean => file.endsWith(".ts");

/** The scope's file of quick tests in which most titles bear the guarantee's number. */
function findBestTest(id: string, scope: Scope, tests: readonly BearingTest[]): string {
  const inScope = listTests(scope);
  const quick = tests.filter(
    ({ file, title }) => bears(title, id) && !isLong(file) && inScope.includes(file),
  );
  const files = [...Map.groupBy(quick, ({ file }) => file)].sort(
    ([fileA, a], [fileB, b]) => b.length - a.length || Number(isMocha(fileB)) - Number(isMocha(fileA)),
  );

  const file = files[0]?.[0];
  if (file === undefined)
    throw fault(`No quick test of the scope ${scope.name} bears ${id}: see scripts/tools/scopes.ts.`);

  return file;
}

/** Every scope that lists a guarantee must test it. The link goes into the first of them. */
function linkTests(id: string, tests: readonly BearingTest[]): string {
  const scopes = SCOPES.filter(({ guarantees }) => guarantees?.test(id));
  const [file] = scopes.map((scope) => findBestTest(id, scope, tests));
  if (file === undefined) throw fault(`No scope lists ${id}: add it in scripts/tools/scopes.ts.`);

  return `[${basename(file)}](../${file})`;
}

async function main({ check }: { readonly check: boolean }): Promise<void> {
  // Loaded late, since --help must work before anything is installed.
  const { renderNodeKeys, renderParameters } = await import("./reference/keys.ts");
  const { renderMetrics, renderRoutes } = await import("./reference/monitoring.ts");

  const tests = globSync(SOURCES).sort().flatMap(testsIn);
  const promises = Object.entries(GUARANTEES).map(([id, [promise]]) => [id, promise, linkTests(id, tests)]);
  const withScopes = withBlock(PAGE, NODE_BEGIN, nodeTable(), withBlock(PAGE, SCOPES_BEGIN, scopeTable()));

  const written: Record<string, string> = {
    [LIST]: listOf(tests),
    [CALLERS]: `${CALLERS_HEAD}\n\n${callerList()}\n`,
    [PAGE]: withBlock(PAGE, BEGIN, pageTable(["", "promise", "test"], promises), withScopes),
    "docs/reference/contracts.md": renderContracts(),
    "docs/reference/commands.md": await renderCommands(),
    "docs/reference/parameters.md": renderParameters(),
    "docs/reference/metrics.md": renderMetrics(),
    "docs/reference/routes.md": renderRoutes(),
    "docs/reference/scopes.md": renderScopes(),
    "docs/reference/protocols.md": withBlock(
      "docs/reference/protocols.md",
      PROTOCOLS_BEGIN,
      renderProtocols(),
    ),
    "docs/holds.md": withBlock("docs/holds.md", PROTOCOLS_BEGIN, renderHolds()),
    "docs/operators.md": withBlock("docs/operators.md", CLIENTS_BEGIN, renderClients()),
    "docs/node-json.md": renderNodeKeys(),
  };
  for (const [page, block] of Object.entries(gasBlocks())) {
    written[page] = withBlock(page, GAS_BEGIN, block, written[page]);
  }
  for (const [path, text] of Object.entries(written)) {
    if (!check) writeFileSync(path, text);
    else if (text !== readFileSync(path, "utf8"))
      throw fault(`${path} is out of date: run \`npm run docs\`.`);
  }
}

await runCommand(command, () => ({ main }));
