import { expect } from "chai";
import { existsSync, globSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { ESLint } from "eslint";
import tseslint from "typescript-eslint";
import { LAYERS } from "../../../../scripts/tools/ci/import-rules.ts";

const ROOT = join(import.meta.dirname, "../../../..");
const IMPORT_RULES = ["breakwater/imports", "@typescript-eslint/no-restricted-imports"];

/** The repository's own configuration. Rules about imports need no types, which take a minute to load. */
const linter = new ESLint({ cwd: ROOT, overrideConfig: tseslint.configs.disableTypeChecked });

const VALUE = 'import { one } from "PATH";';
const TYPE = 'import type { One } from "PATH";';

/** What the linter says if the file `from` imports `to`. Both must exist, so that no rule outlives its folder. */
async function lintImport(from: string, to: string, statement = VALUE): Promise<string> {
  for (const file of [from, to]) expect(existsSync(join(ROOT, file)), file).to.equal(true);

  const path = `./${relative(dirname(from), to)}`.replace("./../", "../");
  const [result] = await linter.lintText(statement.replace("PATH", path), { filePath: from });
  expect(result!.fatalErrorCount).to.equal(0);

  const faults = result!.messages.filter(({ ruleId }) => IMPORT_RULES.includes(ruleId ?? ""));
  return faults.map(({ message }) => message).join("\n");
}

function findFileIn(layer: string): string {
  if (layer === "main") return "committee/main.ts";

  // Stricter rules hold for the other parts of these two layers.
  const folder = { chain: "chain/feeds", proposals: "proposals/chain" }[layer] ?? layer;
  return globSync(`committee/${folder}/**/*.ts`, { cwd: ROOT }).sort()[0]!;
}

describe("The linter's rules about imports", () => {
  for (const [index, layer] of LAYERS.slice(0, -1).entries()) {
    const above = LAYERS[index + 1]!;

    it(`let ${layer} take types from ${above}, but no values`, async () => {
      const lower = findFileIn(layer);
      const upper = findFileIn(above);

      expect(await lintImport(lower, upper)).to.contain(`${above} is above it`);
      expect(await lintImport(lower, upper, TYPE)).to.equal("");
      expect(await lintImport(upper, lower)).to.equal("");
    });
  }

  it("let no job take values from another", async () => {
    const jobs = globSync("committee/jobs/*", { cwd: ROOT }).map((folder) => relative("committee", folder));
    expect(jobs).to.have.length.above(5);

    for (const job of jobs) {
      for (const other of jobs.filter((one) => one !== job)) {
        expect(await lintImport(findFileIn(job), findFileIn(other))).to.contain("No job imports");
        expect(await lintImport(findFileIn(job), findFileIn(other), TYPE)).to.equal("");
      }
    }
  });

  it("notice every statement that loads a file", async () => {
    const statements = [
      'import "PATH";',
      'import { type One } from "PATH";',
      'export * from "PATH";',
      'export { one } from "PATH";',
      'await import("PATH");',
      "await import(`PATH`);",
    ];

    for (const statement of statements) {
      const said = await lintImport("committee/lib/hex.ts", "committee/config.ts", statement);
      expect(said, statement).to.contain("config is above it");
    }
  });

  it("refuse a folder of committee/ that is in no layer", async () => {
    const statement = 'import { one } from "../lib/hex.ts";';
    const [result] = await linter.lintText(statement, { filePath: "committee/helpers/new.ts" });

    expect(result!.messages.map(({ message }) => message).join()).to.contain(
      "committee/helpers is in no layer",
    );
  });

  const forbidden = [
    ["committee/lib/hex.ts", "research/errors.ts", TYPE, "The product imports nothing"],
    ["docs/protocols/simple-lender/loans.ts", "research/errors.ts", TYPE, "The product imports nothing"],
    ["committee/scoring/scores/pool.ts", "committee/chain/send.ts", VALUE, "only read the chain"],
    ["committee/pool/loan.ts", "committee/chain/send.ts", VALUE, "only read the chain"],
    ["committee/pool/loan.ts", "committee/lib/keys/keys.ts", VALUE, "use no key"],
    ["committee/scoring/scores/pool.ts", "committee/store/sqlite.ts", VALUE, "use no key or store"],
    [
      "scripts/assess.ts",
      "research/errors.ts",
      'type One = import("PATH").One;',
      "The product imports nothing",
    ],
    ["scripts/assess.ts", "scripts/tools/docs/block.ts", TYPE, "The product imports nothing"],
    ["app/run.ts", "scripts/tools/docs/block.ts", TYPE, "The product imports nothing"],
    ["scripts/tools/test.ts", "research/errors.ts", TYPE, "The tools import nothing"],
    ["scripts/tools/test.ts", "test/fixtures/aReport.ts", TYPE, "Only tests import tests"],
    ["research/errors.ts", "test/fixtures/aReport.ts", TYPE, "Only tests import tests"],
    ["committee/main.ts", "scripts/assess.ts", TYPE, "Nothing in committee/ imports scripts/"],
    ["research/errors.ts", "scripts/demo/screen.ts", TYPE, "Only its own command"],
    ["scripts/simulation/book.ts", "scripts/demo/screen.ts", TYPE, "Only its own command"],
    ["scripts/rehearse/html.ts", "scripts/assess/html.ts", VALUE, "Only its own command"],
    ["scripts/deploy/engine/run.ts", "scripts/deploy/commands/options.ts", TYPE, "Only its own command"],
    ["committee/proposals/score.ts", "committee/chain/rpc.ts", TYPE, "read no chain"],
    ["committee/proposals/rules/rule.ts", "committee/proposals/chain/dao.ts", TYPE, "read no chain"],
    ["committee/commands/keys.ts", "committee/node/node.ts", VALUE, "Only commands/start-node.ts starts"],
    ["test/fixtures/aReport.ts", "types/ethers-contracts/index.ts", VALUE, "take types"],
    ["contracts/testing/suite.ts", "committee/lib/hex.ts", VALUE, "These are packed alone"],
  ] as const;

  for (const [from, to, statement, words] of forbidden) {
    it(`refuse that ${from} imports ${to}`, async () => {
      expect(await lintImport(from, to, statement)).to.contain(words);
    });
  }
});
