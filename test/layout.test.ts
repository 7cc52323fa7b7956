import { expect } from "chai";
import { existsSync, globSync, readFileSync } from "node:fs";
import { dirname, join, normalize, relative } from "node:path";

const ROOT = join(import.meta.dirname, "..");

/** What each folder of contracts/ may import from, its own files apart; "" is a deployed file at the root. */
const ALLOWED: Readonly<Record<string, readonly string[]>> = {
  types: [],
  interfaces: ["types"],
  libraries: ["types", "interfaces"],
  adapters: ["types", "interfaces", "libraries"],
  feeds: ["types", "interfaces", "libraries"],
  governance: ["types", "interfaces", "libraries"],
  liquidity: ["types", "interfaces", "libraries"],
  simulation: ["types", "interfaces", "libraries"],
  successors: ["types", "interfaces", "libraries", "adapters", ""],
  testing: ["types", "interfaces"],
  "": ["types", "interfaces", "libraries"],
};

const folderOf = (file: string): string => {
  const parts = file.split("/");
  return parts.length > 1 ? (parts[0] ?? "") : "";
};

function importsOf(file: string): readonly string[] {
  const source = readFileSync(join(ROOT, "contracts", file), "utf8");
  return [...source.matchAll(/from "(\.[^"]+)"/g)].map((match) =>
    normalize(join(dirname(file), match[1] ?? "")),
  );
}

const isExtending = (file: string, base: string): boolean =>
  new RegExp(`^contract \\w+ is ${base.replace(".sol", "")}\\b`, "m").test(
    readFileSync(join(ROOT, "contracts", file), "utf8"),
  );

describe("The layout of contracts/", () => {
  const files = globSync("**/*.sol", { cwd: join(ROOT, "contracts") }).filter(
    (file) => !file.endsWith(".t.sol"),
  );

  it("has files to check", () => {
    expect(files).to.include("RiskOracle.sol");
    expect(importsOf("RiskOracle.sol")).to.include("types/Duration.sol");
  });

  it("imports run one way: types <- interfaces <- libraries <- deployed files", () => {
    const wrong = files.flatMap((file) => {
      const from = folderOf(file);
      return importsOf(file)
        .filter((imported) => folderOf(imported) !== from)
        .filter((imported) => !(ALLOWED[from] ?? []).includes(folderOf(imported)))
        .map((imported) => `${file} imports ${imported}`);
    });
    expect(wrong).to.deep.equal([]);
  });

  it("no deployed file imports another, except to extend it: they meet through interfaces", () => {
    const wrong = files
      .filter((file) => folderOf(file) === "")
      .flatMap((file) =>
        importsOf(file)
          .filter((imported) => folderOf(imported) === "" && !isExtending(file, imported))
          .map((imported) => `${file} imports ${imported}`),
      );
    expect(wrong).to.deep.equal([]);
  });

  it("every file has a licence, and the one pragma unless other projects import it", () => {
    const wrong = files.filter((file) => {
      const source = readFileSync(join(ROOT, "contracts", file), "utf8");
      const isImported =
        ["interfaces", "types", "testing"].includes(folderOf(file)) || file === "adapters/BasicAdapter.sol";
      const version = isImported ? /^\^0\.8\.(?:19|24)$/ : /^0\.8\.37$/;
      return !version.test(
        /^\/\/ SPDX-License-Identifier: MIT\npragma solidity (.+);\n/.exec(source)?.[1] ?? "",
      );
    });
    expect(wrong.map((file) => relative(ROOT, file))).to.deep.equal([]);
  });
});

describe("The layout of the TypeScript sources", () => {
  const sources = globSync("{committee,research,scripts,test}/**/*.ts", {
    cwd: ROOT,
    exclude: ["*/training/.venv/**"],
  });

  /** What runs a file runs these first; imports of types are gone by then. */
  const loadedBy = (file: string): readonly string[] =>
    [
      ...readFileSync(join(ROOT, file), "utf8").matchAll(
        /^(?:import|export) (?!type )[^;]*?from "(\.[^"]+)"/gm,
      ),
    ].map(([, path = ""]) => join(dirname(file), path));

  it("has no circle of imports", () => {
    expect(loadedBy("committee/commands/run.ts")).to.include("committee/lib/errors.ts");
    let left = new Map(sources.map((file) => [file, loadedBy(file)]));
    // Whoever imports nothing that is left stands in no circle.
    for (let before = Infinity; left.size < before;) {
      before = left.size;
      const inside = left;
      left = new Map([...left].filter(([, imports]) => imports.some((file) => inside.has(file))));
    }
    expect([...left.keys()], "files in a circle, or that lead to one").to.deep.equal([]);
  });
});

describe("Paths that are written as text", () => {
  const TEXTS = [
    "{*.{md,js,ts,json},.ci/run,.github/workflows/*}",
    "{app,committee,contracts,deployments,docs,research,scripts,test}/**/*.{ts,tsx,mjs,md,py,sh,txt,yml,service}",
  ];
  /** A source file, or a folder with its slash, from the repository's root. */
  const PATH =
    /(?<![\w./@}-])(?:committee|research|scripts|test\/(?:committee|research|scripts|integration|scenario|simulator))\/(?:[\w.-]+\/)*(?:[\w.-]+\.(?:ts|mjs|py|sh|txt|tsv)\b|(?![\w.*{$-]))/g;
  /** The changelog names old paths, and these name files that a reader or a test makes. */
  const NOT_CHECKED = [
    "CHANGELOG.md",
    "test/layout.test.ts",
    "test/scripts/tools/ci/import-rules.long.test.ts",
  ];

  const findMissingPaths = (text: string): readonly string[] =>
    (text.match(PATH) ?? []).filter((path) => !existsSync(join(ROOT, path)));

  it("are noticed when their file or folder is gone", () => {
    const text = "See committee/market/rounds.ts, scripts/research/ and committee/chain/views.ts.";
    expect(findMissingPaths(text)).to.deep.equal(["committee/market/rounds.ts", "scripts/research/"]);
  });

  it("all exist, in sources, lists and the manual", () => {
    const files = globSync(TEXTS, { cwd: ROOT, exclude: ["**/node_modules", "**/.venv", ...NOT_CHECKED] });
    expect(files).to.include.members([".ci/run", "scripts/tools/ci/older-python.txt"]);

    const missing = files.flatMap((file) =>
      findMissingPaths(readFileSync(join(ROOT, file), "utf8")).map((path) => `${file}: ${path}`),
    );
    expect(missing).to.deep.equal([]);
  });
});
