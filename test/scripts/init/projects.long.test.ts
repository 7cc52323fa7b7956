import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { writeCommands } from "../../../scripts/tools/pack/commands.ts";
import { INSTALL } from "../../../scripts/tools/pack/example.ts";
import { Project } from "../../../scripts/tools/pack/project.ts";
import type { Files } from "../../../scripts/tools/pack/project.ts";
import { makeTarball, ROOT } from "../../../scripts/tools/pack/sources.ts";

const LENDER = "contracts/SimpleLender.sol";
const PNPM = "pnpm@12.31.0";

interface Layout {
  readonly name: string;
  readonly manager: "npm" | "pnpm";
  /** The files of a workspace's root. */
  readonly root?: Files;
}

/** Plain npm has tests of its own. A workspace of pnpm links its packages as a single project of pnpm does. */
const LAYOUTS: readonly Layout[] = [
  { name: "pnpm", manager: "pnpm" },
  { name: "npm-workspace", manager: "npm", root: { "package.json": '{ "workspaces": ["packages/*"] }' } },
  {
    name: "pnpm-workspace",
    manager: "pnpm",
    root: { "pnpm-workspace.yaml": "packages:\n  - packages/*\nallowBuilds:\n  esbuild: false\n" },
  },
];

const KINDS = [
  { kind: "Foundry", options: ["--foundry"], passed: "3 tests passed, 0 failed" },
  { kind: "Hardhat", options: [], passed: "27 passing (3 solidity, 24 mocha)" },
] as const;

describe("The projects of init, outside the repository", function () {
  this.timeout(1_800_000);
  const folder = mkdtempSync(join(tmpdir(), "breakwater-init-"));
  const programs = { npm: "npm", pnpm: join(folder, "tools/node_modules/.bin/pnpm") };
  let tools: Project;

  function open(name: string): Project {
    return new Project(folder, name, {
      "package.json": readFileSync(join(folder, name, "package.json"), "utf8"),
    });
  }

  function install(name: string): Project {
    const project = open(name);
    project.run("Install", "npm", ...INSTALL);

    return project;
  }

  function pinCompiler(project: Project, version: string): void {
    project.write({ [LENDER]: project.read(LENDER).replace("^0.8.20", version) });
    project.run("Install the compiler", "npm", ...INSTALL, `solc@${version}`);
  }

  before(async () => {
    const tarball = makeTarball(await writeCommands(".breakwater/pack/init"), folder);

    tools = new Project(folder, "tools", {});
    tools.run("Install", "npm", ...INSTALL, tarball, PNPM);
  });

  after(() => {
    rmSync(folder, { recursive: true });
  });

  it("passes under Foundry from a clone, also with a lender that is pinned to Solidity 0.8.20", () => {
    execFileSync(process.execPath, [join(ROOT, "scripts/pack/bin.js"), "init", "forge", "--foundry"], {
      cwd: folder,
    });
    const project = install("forge");
    expect(project.run("Test", "npm", "test")).to.contain("3 tests passed, 0 failed");

    // Without --use, forge would download a compiler.
    const plainForge = ["forge", "test", "--use", join(folder, "forge/solc.cjs")] as const;
    expect(project.run("Test without forge.cjs", ...plainForge)).to.contain("3 tests passed, 0 failed");

    pinCompiler(project, "0.8.20");
    expect(project.run("Test", "npm", "test"))
      .to.contain("Solc 0.8.20")
      .and.contain("3 tests passed, 0 failed");

    project.write({ "foundry.toml": project.read("foundry.toml").replace("cancun", "shanghai") });
    expect(project.run("Test", "bash", "-c", "! npm test")).to.contain("needs the EVM version Cancun");
  });

  it("passes under Hardhat from the package, also with a lender that is pinned to Solidity 0.8.26", () => {
    tools.run("Write the project", "breakwater", "init", "../hardhat");

    const project = install("hardhat");
    expect(project.run("Test", "bash", "-c", "npm test 2>&1"))
      .to.contain("27 passing (3 solidity, 24 mocha)")
      .and.not.contain("Contract code size");

    pinCompiler(project, "0.8.26");
    expect(project.run("Test", "npm", "test"))
      .to.contain("solc 0.8.26")
      .and.contain("27 passing");

    project.write({ "hardhat.config.ts": project.read("hardhat.config.ts").replace("[artifacts]", "[]") });
    expect(project.run("Test", "bash", "-c", "! hardhat test solidity")).to.contain(
      "let tests read that folder",
    );
  });

  it("gives way to the user's README.md and to the settings of a workspace of pnpm, and says so", () => {
    const root = new Project(folder, "taken", { "pnpm-workspace.yaml": "", "market/README.md": "mine" });

    expect(tools.run("Write the project", "breakwater", "init", "../taken/market"))
      .to.contain("README.md exists already, so ours was not written.")
      .and.match(/put "esbuild: false" under allowBuilds in .*taken\/pnpm-workspace\.yaml/);
    expect(root.read("market/README.md")).to.equal("mine");
    expect(existsSync(join(folder, "taken/market/pnpm-workspace.yaml"))).to.equal(false);
  });

  for (const { name, manager, root } of LAYOUTS) {
    for (const { kind, options, passed } of root === undefined ? KINDS.slice(0, 1) : KINDS) {
      it(`passes under ${kind} in the layout ${name}`, () => {
        const top = `${kind}-${name}`;
        const place = root === undefined ? top : `${top}/packages/market`;
        const workspace = root === undefined ? undefined : new Project(folder, top, root);

        tools.run("Write the project", "breakwater", "init", `../${place}`, ...options);

        const project = open(place);
        (workspace ?? project).run(
          "Install",
          programs[manager],
          ...(manager === "npm" ? INSTALL : ["install"]),
        );

        expect(project.run("Test", programs[manager], "test")).to.contain(passed);
      });
    }
  }
});
