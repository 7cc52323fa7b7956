import { globSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { expect } from "chai";
import type { PageState } from "../../../../committee/page/types.ts";
import { freePorts } from "../../../../scripts/local-chain/members.ts";
import { INSTALL, installExample } from "../../../../scripts/tools/pack/example.ts";
import { main as pack } from "../../../../scripts/tools/pack/main.ts";
import type { Project } from "../../../../scripts/tools/pack/project.ts";
import { read } from "../../../../scripts/tools/pack/sources.ts";
import { eventually } from "../../../fixtures/committee/aCommittee.ts";

const STRICT = ["--strict", "--noEmit", "--skipLibCheck", "--module", "nodenext", "--target", "es2022"];

describe("The example of docs/your-own-market.md, outside the repository and on the packed package", function () {
  this.timeout(1_800_000);
  const folder = mkdtempSync(join(tmpdir(), "breakwater-example-"));
  const tarball = (pattern: string): string => join(folder, globSync(pattern, { cwd: folder })[0]!);
  let project: Project;
  before(async () => {
    await pack({ out: folder });
    const tools = ["typescript@6.0.3", "@types/node@24.19.2"];
    project = installExample(folder, "example", tarball("breakwater-contracts-*.tgz"), ...tools);
  });
  after(() => {
    rmSync(folder, { recursive: true });
  });

  it("passes under Hardhat", () => {
    expect(project.run("Test", "hardhat", "test")).to.contain("27 passing (3 solidity, 24 mocha)");
  });

  it("has types that refuse a wrong name", () => {
    const wrong = project
      .read("test/scores.test.ts")
      .replace("await steward.tighten(", "// @ts-expect-error\nawait steward.tightn(");
    project.write({ "wrong.ts": wrong });
    const files = [
      "hardhat.config.ts",
      "types/ethers-contracts/hardhat.d.ts",
      "test/scores.test.ts",
      "test/properties.test.ts",
      "wrong.ts",
    ];
    const options = [...STRICT, "--allowImportingTsExtensions", "--types", "node,mocha"];
    expect(project.run("Check types", "tsc", ...options, ...files)).to.equal("");
  });

  it("passes under forge", () => {
    expect(project.run("Test", "./forge.cjs", "test")).to.contain("3 tests passed, 0 failed");
  });

  it("deploys with timelock and bonds through the package breakwater, which finds the project's own adapter", () => {
    project.run("Install breakwater", "npm", ...INSTALL, tarball("breakwater-[0-9]*.tgz"));

    const [command = ""] =
      /^npx breakwater assess --bands .*> pearl.json$/m.exec(read("docs/your-own-market.md")) ?? [];
    project.run("Draft the bands", "bash", "-ec", `rm pearl.json; ${command}`);

    expect(project.run("Deploy", "hardhat", "run", "deploy.js")).to.match(/RiskOracle: 0x\w{40}/);
  });

  it("says which port Hardhat uses if dev has not run on it", () => {
    const script = `import { prepareChain } from "./local.js";
const networkConfig = { url: { getUrl: async () => "http://127.0.0.1:8545" } };
await prepareChain({ networkName: "localhost", networkConfig }).catch((error) => console.log(error.message));`;
    project.write({ "port.js": script });

    expect(project.run("Prepare", "node", "port.js"))
      .to.contain("uses port 8545")
      .and.contain("networks.localhost.url");
  });

  it("has types for deployOnMarket that refuse a wrong name", () => {
    const script = `import { deployOnMarket } from "breakwater/scripts/deploy/breakwater.js";
const { oracle, folder } = await deployOnMarket(...([] as unknown as Parameters<typeof deployOnMarket>));
export const said: [bigint, string] = [await oracle.roundLength(), folder];
// @ts-expect-error
await oracle.roundLenght();`;
    project.write({ "typed.ts": script });

    expect(project.run("Check types", "tsc", ...STRICT, "--types", "node", "typed.ts")).to.equal("");
  });

  describe("on the chain of dev", () => {
    const stops: (() => void)[] = [];
    let ports: readonly number[];

    before(async () => {
      ports = await freePorts(3);
      const [port, pagePort, explorerPort] = ports.map(String) as [string, string, string];
      const explorer = {
        name: "Stand-in",
        url: "http://127.0.0.1",
        apiUrl: `http://127.0.0.1:${explorerPort}/api`,
      };
      const settings = {
        networks: { localhost: { url: `http://127.0.0.1:${port}` } },
        verify: { etherscan: { apiKey: "none" } },
        chainDescriptors: { 31337: { name: "Local", blockExplorers: { etherscan: explorer } } },
      };
      project.write({
        "hardhat.config.ts": project
          .read("hardhat.config.ts")
          .replace("defineConfig({", `$& ...${JSON.stringify(settings)},`),
      });

      stops.push(project.start("breakwater", "dev", "--port", port, "--page-port", pagePort));
      stops.push(
        project.start(
          "node",
          join(import.meta.dirname, "anExplorer.ts"),
          explorerPort,
          `http://127.0.0.1:${port}`,
        ),
      );
      while (!(await fetch(`http://127.0.0.1:${pagePort}`).then(Boolean, () => false))) await delay(500);
    });

    after(() => {
      for (const stop of stops) stop();
    });

    /** The first block of commands under this heading of the manual, for the port of this test's chain. */
    function readCommands(heading: string): string {
      const [, section = ""] = read("docs/your-own-market.md").split(`### ${heading}`);
      const [, lines = ""] = /```bash\n([^]*?)\n```/.exec(section) ?? [];

      return lines
        .replace("breakwater check", "$& --rpc http://127.0.0.1:8545")
        .replaceAll(":8545", `:${ports[0]!}`);
    }

    const rehearse = (options = ""): string =>
      project.run("Rehearse", "bash", "-c", `${readCommands("Rehearse it")} ${options} 2>&1; echo exit $?`);

    it("passes the rehearsal by the manual's line, and needs a reader for the drills on loans", () => {
      const said = rehearse();

      expect(said, said).to.contain("3 drills passed, and none failed.").and.contain("exit 0");
      expect(said).to.match(/## Every rung: not run\s+Breakwater has no reader/);
      expect(said).to.match(/PEARL .* fell in hour \d+, from 80\.0 %/);
    });

    it("fails it with a lender that never takes a role back", () => {
      const lender = "contracts/SimpleLender.sol";
      const original = project.read(lender);
      project.write({ [lender]: original.replace("] = allowed;", "] = allowed || true;") });
      const said = rehearse("--drill roles");
      project.write({ [lender]: original });

      expect(said).to.contain("The adapters can still tighten PEARL").and.contain("exit 1");
    });

    it("has real nodes lower its LTV on a live fork, by the manual's line", async () => {
      const [port, pagePort] = (await freePorts(2)).map(String) as [string, string];
      const page = `http://127.0.0.1:${pagePort}`;
      const line = readCommands("Let real nodes")
        .replace(" 8546", ` ${port}`)
        .replace(" 7301", ` ${pagePort}`);
      stops.push(project.start("bash", "-c", line));
      while (!(await fetch(page).then(Boolean, () => false))) await delay(500);

      const body = JSON.stringify({ action: "move", symbol: "PEARL", percent: -30 });
      await fetch(`${page}/dev/action`, { method: "POST", body });

      // A calm hour reaches only the first bands.
      await eventually("the page shows a lower LTV", async () => {
        const { markets } = (await (await fetch(`${page}/api/state`)).json()) as PageState;
        return markets.some(({ ltv }) => ltv !== null && ltv.nowBps < 79_00);
      });
    });

    it("is deployed on the chain itself, by the manual's lines", () => {
      const said = project.run("Follow the manual", "bash", "-ec", readCommands("Deploy on the chain"));

      expect(said).to.contain("Everything is live as it was reviewed.");
    });

    it("submits its sources to an explorer, which refuses a changed one", () => {
      const record = JSON.parse(project.read("deployments/localhost/deployment.json")) as {
        contracts: Record<string, object>;
      };
      // One of the project, one that links libraries, and one of a package. Compiling all would take ten minutes.
      const { SimpleLenderAdapter, CollateralSteward, TimelockController } = record.contracts;
      const input = "deployments/localhost/verification/SimpleLenderAdapter.json";
      const original = project.read(input);
      const submit = (): string =>
        project.run(
          "Submit",
          "bash",
          "-c",
          "DEPLOYMENT=deployments/localhost hardhat run verify.js --network localhost; echo exit $?",
        );

      project.write({
        "deployments/localhost/deployment.json": JSON.stringify({
          contracts: { SimpleLenderAdapter, CollateralSteward, TimelockController },
        }),
        [input]: original.replace("msg.sender != steward", "false"),
      });
      expect(submit()).to.match(
        /FAIL {2}SimpleLenderAdapter.*\nok {4}CollateralSteward.*\nok {4}TimelockController.*\nexit 1/,
      );

      project.write({ [input]: original });
      expect(submit()).to.match(/ok {4}SimpleLenderAdapter: Pass.*\n(ok .*verified before\n){2}exit 0/);
    });
  });

  it("fails with an adapter that obeys anybody", () => {
    const adapter = "node_modules/@breakwater/contracts/adapters/BasicAdapter.sol";
    const original = project.read(adapter);
    project.write({ [adapter]: original.replace("msg.sender != steward", "false") });
    const said = project.run("Test", "bash", "-c", "hardhat test mocha; echo exit $?");
    project.write({ [adapter]: original });

    expect(said).to.contain("1) reverts with OnlySteward for anyone else").and.contain("exit 1");
  });
});
