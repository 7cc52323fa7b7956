import { expect } from "chai";
import { spawnSync } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { mochaFiles } from "../../scripts/tools/hardhat/test-files.ts";

const ROOT = join(import.meta.dirname, "..", "..");
const read = (file: string): string => readFileSync(join(ROOT, file), "utf8");

type Manifest = { readonly version: string } & Partial<
  Record<"dependencies" | "devDependencies", Readonly<Record<string, string>>>
>;
const manifestOf = (folder: string) => JSON.parse(read(join(folder, "package.json"))) as Manifest;
const { version, dependencies, devDependencies } = manifestOf(".");

const run = (...args: readonly string[]) =>
  spawnSync(process.execPath, args, { cwd: ROOT, encoding: "utf8" });

describe("The command breakwater in a clone", () => {
  const breakwater = (...args: readonly string[]) => run("scripts/pack/bin.js", ...args);

  it("has the one version of the packages, the node and the changelog", () => {
    expect(breakwater("--version")).to.include({ status: 0, stdout: `${version}\n` });
    expect(run("committee/main.ts", "--version")).to.include({ status: 0, stdout: `${version}\n` });
    for (const folder of ["contracts", "scripts/demo"]) expect(manifestOf(folder).version).to.equal(version);
    expect(/^## (\S+)/m.exec(read("CHANGELOG.md"))?.[1]).to.equal(version);
  });

  it("is still the program that npx has linked to in clones of earlier releases", () => {
    const linked = spawnSync(join(ROOT, "scripts/pack/bin.js"), ["--version"], { encoding: "utf8" });

    expect(linked).to.include({ status: 0, stdout: `${version}\n` });
    expect(manifestOf(".")).to.have.property("bin", "scripts/pack/bin.js");
  });

  it("runs the same commands as their aliases, and refuses others", () => {
    expect(breakwater("check", "--help").stdout).to.equal(
      run("scripts/breakwater.ts", "check", "--help").stdout,
    );
    expect(breakwater("doctor", "--help").stdout)
      .to.equal(run("committee/main.ts", "doctor", "--help").stdout)
      .and.include("npx breakwater doctor");
    expect(breakwater("constructor")).to.include({ status: 2, stdout: "" });
  });
});

describe("An ordinary Hardhat project", () => {
  it("names at its root what it is built on, in the versions of its workspaces", () => {
    const named = { ...dependencies, ...devDependencies };
    expect(named).to.include.keys("typechain", "@nomicfoundation/hardhat-typechain");
    for (const folder of ["contracts", "scripts/demo"])
      expect(named).to.include(manifestOf(folder).dependencies);
  });

  it("gives Hardhat's test command the tests alone, and ends with 0 if they pass and with 1 if not", () => {
    expect(mochaFiles("quick")).to.include("test/layout.test.ts");
    expect(mochaFiles("quick").filter((file) => !/(?<!\.long)\.test\.ts$/.test(file))).to.deep.equal([]);
    const test = (file: string) =>
      run("node_modules/hardhat/dist/src/cli.js", "test", "mocha", "--no-compile", file);
    expect(test("test/committee/lib/merkle.test.ts").status).to.equal(0);
    expect(test("test/fixtures/aFailingTest.ts").status).to.equal(1);
  });

  it("has no test that can be pending", () => {
    const skips = globSync("{test,contracts/testing}/**/*.ts", { cwd: ROOT }).filter((file) =>
      /\.skip\(/.test(read(file)),
    );
    expect(skips).to.deep.equal([]);
  });

  it("tells nobody to install a package by a name that a stranger may hold", () => {
    const pages = globSync("{*,{docs,contracts,deployments,committee,scripts,scripts/tools/pack}/*}.md", {
      cwd: ROOT,
    });
    expect(pages).to.include("scripts/tools/pack/breakwater.md");
    expect(
      pages.filter((page) => /npm (?:install|i|add)(?: -\S+)* @?breakwater(?![-\w])/.test(read(page))),
    ).to.deep.equal([]);
  });
});
