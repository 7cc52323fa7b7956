import { expect } from "chai";
import { cpSync, existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { Repository } from "./a-repository.ts";

async function exists(path: string): Promise<void> {
  while (!existsSync(path)) await sleep(20);
}

describe("The set-up before every command", () => {
  let repository: Repository;
  const commands = () => repository.calls().map(({ command }) => command);

  beforeEach(() => {
    repository = new Repository();
  });
  afterEach(() => {
    repository.remove();
  });

  it("installs once, then runs the command at once, also in a copied folder", async () => {
    const first = await repository.run([]);
    expect(first.code).to.equal(0);
    expect(first.stdout).to.match(/hello\n$/);
    expect((await repository.run([])).stderr).to.equal("");
    const copy = `${repository.folder}-copied`;
    cpSync(repository.folder, copy, { recursive: true, verbatimSymlinks: true });
    repository.folder = copy;
    expect((await repository.run([])).stderr).to.equal("");
    expect(commands()).to.deep.equal(["ci"]);
  });

  it("installs for the demo only what it needs, and adds the rest when another command comes", async () => {
    await repository.run(["--demo"]);
    expect(existsSync(repository.path("node_modules/tools"))).to.equal(false);
    await repository.run([]);
    expect(existsSync(repository.path("node_modules/tools"))).to.equal(true);
    await repository.run(["--demo"]);
    expect(commands()).to.deep.equal(["ci", "install"]);
  });

  it("installs for a replay no more than its workspaces, and takes nothing away for it later", async () => {
    for (const level of ["--replay", "--replay", "--demo", "--replay"]) await repository.run([level]);

    const calls = repository
      .calls()
      .map(({ command, args }) => [command, args.includes("--workspace=scripts/demo")]);
    expect(calls).to.deep.equal([
      ["ci", true],
      ["install", false],
    ]);
  });

  it("takes what somebody installed with npm by hand, until the lockfile changes", async () => {
    await repository.run([]);
    rmSync(repository.path("node_modules/.breakwater-install"));
    expect((await repository.run([])).stderr).to.equal("");
    const lockfile = readFileSync(repository.path("package-lock.json"), "utf8");
    repository.write("package-lock.json", lockfile.replaceAll('version":"1.0.0', 'version":"1.0.1'));
    expect((await repository.run(["--demo"])).stderr).to.match(/^Installing /);
    expect(existsSync(repository.path("node_modules/tools"))).to.equal(true);
    expect(commands()).to.deep.equal(["ci", "install"]);
  });

  it("lets no install script run", async () => {
    await repository.run([]);
    expect(repository.calls()[0]!.args).to.include("--ignore-scripts");
  });

  it("passes npm's words on when an installation fails, and repeats it next time", async () => {
    const failed = await repository.run([], { FAKE_NPM: "fail" });
    expect(failed.code).to.equal(1);
    expect(failed.stdout).to.equal("");
    expect(failed.stderr).to.contain("npm error ENOSPC").and.to.contain("run the same command again");
    expect(failed.stderr).not.to.contain("    at ");
    expect((await repository.run([])).code).to.equal(0);
    expect(commands()).to.deep.equal(["ci", "ci"]);
  });

  it("starts anew where a command was killed while it added packages", async () => {
    await repository.run(["--demo"]);
    const { child, outcome } = repository.start([], { FAKE_NPM: "hang" });
    await exists(repository.path("hanging"));
    child.kill("SIGTERM");
    expect((await outcome).code).to.equal(130);
    expect((await repository.run([])).code).to.equal(0);
    expect(commands()).to.deep.equal(["ci", "install", "ci"]);
  });

  it("notices a package that is gone", async () => {
    await repository.run([]);
    rmSync(repository.path("node_modules/hardhat"), { recursive: true });
    expect((await repository.run([])).code).to.equal(0);
    expect(existsSync(repository.path("node_modules/hardhat"))).to.equal(true);
  });

  it("lets the second of two commands wait for the first one's installation", async () => {
    const first = repository.start([], { FAKE_NPM: "hang" });
    await exists(repository.path("hanging"));
    const second = repository.start([]);
    await new Promise((resolve) => second.child.stderr.once("data", resolve));
    rmSync(repository.path("hanging"));
    expect((await first.outcome).code).to.equal(0);
    const { code, stderr } = await second.outcome;
    expect(code).to.equal(0);
    expect(stderr).to.match(/^Another command \(process \d+\) .* waiting for it\.\n$/);
    expect(commands()).to.deep.equal(["ci"]);
  });

  it("takes over the lock of a dead command, even of one with its own number, as in a container that restarts", async () => {
    const leaveLock = `import { mkdirSync, writeFileSync } from "node:fs";
      mkdirSync(".breakwater");
      writeFileSync(".breakwater/setup.lock", String(process.pid));`;
    const before = ["--import", `data:text/javascript,${encodeURIComponent(leaveLock)}`];
    expect((await repository.run([], {}, before)).stderr).to.match(/^Installing /);
  });

  it("keeps ONNX Runtime's build for this machine alone", async () => {
    await repository.run(["--demo"]);
    const builds = repository.path("node_modules/onnxruntime-node/bin/napi-v6");
    expect(readdirSync(builds)).to.deep.equal([process.platform]);
    expect(readdirSync(`${builds}/${process.platform}`)).to.deep.equal([process.arch]);
  });

  it("puts caches into the repository where the home folder cannot be written", async () => {
    const env = { HOME: "/nonexistent", TMPDIR: "/nonexistent" };
    expect((await repository.run([], env)).code).to.equal(0);
    const npm = repository.calls()[0]!.env;
    expect(npm["HOME"]).to.equal(repository.path(".breakwater/home"));
    expect(npm["npm_config_cache"]).to.equal(repository.path(".breakwater/home/.npm"));
    expect(npm["TMPDIR"]).to.equal(repository.path(".breakwater/tmp"));
  });

  it("fetches a Node where the machine's is too old to run the sources", async () => {
    const tooOld = ["--no-experimental-strip-types"];
    const { stdout, stderr } = await repository.run([], {}, tooOld);
    expect(stdout).to.match(/\.breakwater\/node-.* hello\n$/);
    expect(stderr).to.match(/^Fetching Node /);
    expect((await repository.run([], {}, tooOld)).stderr).to.equal("");
    expect(repository.calls().map(({ args }) => args.includes("--prefix"))).to.deep.equal([true, false]);
  });

  it("says what to install where npm has no Node for the machine", async () => {
    const { code, stderr } = await repository.run([], { FAKE_NPM: "unpublished" }, [
      "--no-experimental-strip-types",
    ]);

    expect(code).to.equal(1);
    expect(stderr).to.contain("npm has no node-").and.to.contain("Install Node 22.18 or later");
  });

  describe("compiles the contracts", () => {
    const built = () => readFileSync(repository.path("built"), "utf8");
    beforeEach(() => {
      repository.addContracts();
    });

    it("once, also for a copied folder, and anew after a change", async () => {
      expect((await repository.run([])).stderr).to.match(/\nCompiling the contracts\.\n$/);
      const copy = `${repository.folder}-copied`;
      cpSync(repository.folder, copy, { recursive: true, verbatimSymlinks: true });
      repository.folder = copy;
      expect((await repository.run([])).stderr).to.equal("");
      expect(built()).to.equal("all\n");
      repository.write("contracts/A.sol", "contract A { uint256 a; }");
      await repository.run([]);
      expect(built()).to.equal("all\nall\n");
    });

    it("and derives the ABIs before any command, but only after a change, and until that succeeds", async () => {
      const derived = () => readFileSync(repository.path("derived"), "utf8");
      repository.addGenerator();
      await repository.run(["--no-contracts"]);
      await repository.run(["--no-contracts"]);
      expect(derived()).to.equal("contract A {}\n");

      repository.write("contracts/A.sol", "broken");
      expect(await repository.run(["--no-contracts"])).to.include({ code: 1, stdout: "" });
      expect(await repository.run(["--no-contracts"])).to.include({ code: 1, stdout: "" });
      expect(await repository.run(["--no-contracts", "--as-is"])).to.include({ code: 0 });

      // The failed runs may have written some files, so undoing the change is not enough.
      repository.write("contracts/A.sol", "contract A {}");
      expect(await repository.run(["--no-contracts"])).to.include({ code: 0 });
      expect(derived()).to.equal("contract A {}\n".repeat(2));

      repository.write("hardhat.config.ts", "// other settings");
      await repository.run(["--no-contracts"]);
      expect(derived()).to.equal("contract A {}\n".repeat(3));
    });

    it("again after they did not compile, and runs no command until they do", async () => {
      repository.write("contracts/A.sol", "broken");
      for (const times of [1, 2]) {
        const { code, stdout, stderr } = await repository.run([]);
        expect([code, stdout]).to.deep.equal([1, ""]);
        expect(stderr).to.match(/The contracts do not compile: the compiler's words are above\.\n$/);
        expect(built()).to.equal("all\n".repeat(times));
      }
    });
  });
});
