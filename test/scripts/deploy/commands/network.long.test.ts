import { execFile } from "node:child_process";
import { rmSync } from "node:fs";
import { expect } from "chai";
import { computeAddress } from "ethers";
import { network } from "hardhat";
import { serveRpc } from "../../../../scripts/local-chain/rpc.ts";
import type { RpcServer } from "../../../../scripts/local-chain/rpc.ts";
import { ENTRY, FILE, KEYS, SIGNERS, aTrial } from "../../../fixtures/aTrial.ts";
import { GREEN } from "../../../fixtures/anExample.ts";

const SEPOLIA = 11_155_111;

describe("npx breakwater deploy and check with --network", function () {
  this.timeout(600_000);
  let server: RpcServer;
  let trial: Awaited<ReturnType<typeof aTrial>>;

  /** In a process of its own, because Hardhat reads each of its variables only once. */
  const start = (...words: string[]): Promise<string> =>
    new Promise((resolve) => {
      execFile(process.execPath, [ENTRY, ...words], { cwd: trial.folder }, (error, stdout, stderr) => {
        resolve(error === null ? stdout : stdout + stderr);
      });
    });

  const run = (command: string, ...words: string[]): Promise<string> =>
    start(command, "--parameters", FILE, ...words);

  before(async () => {
    server = await serveRpc((await network.create({ override: { chainId: SEPOLIA } })).provider, 0);
    trial = await aTrial(`http://127.0.0.1:${server.port}`);
  });

  after(async () => {
    delete process.env["SEPOLIA_RPC_URL"];
    delete process.env["SEPOLIA_PRIVATE_KEY"];
    await server.close();
    rmSync(trial.folder, { recursive: true });
  });

  it("name what is missing or wrong, and never the key", async () => {
    expect(await run("check", "--network", "goerli")).to.contain('Hardhat has no network "goerli"');
    expect(await run("check", "--network", "sepolia", "--rpc", "http://127.0.0.1:1")).to.contain(
      "leave one away",
    );
    expect(await run("check", "--network", "sepolia")).to.contain("npx hardhat keystore set SEPOLIA_RPC_URL");

    process.env["SEPOLIA_RPC_URL"] = `http://127.0.0.1:${server.port}`;
    process.env["SEPOLIA_PRIVATE_KEY"] = `${KEYS.deployer}z`;
    expect(await run("deploy", "--network", "sepolia"))
      .to.contain("The key of the network sepolia")
      .and.not.contain(KEYS.deployer.slice(2, 20));
  });

  it("refuse an endpoint of another chain than the network's", async () => {
    const other = await serveRpc((await network.create()).provider, 0);
    process.env["SEPOLIA_RPC_URL"] = `http://127.0.0.1:${other.port}`;

    const said = await run("deploy", "--network", "sepolia", "--send").finally(() => other.close());

    expect(said).to.contain(`serves chain 31337: set one of chain ${SEPOLIA}`);
  });

  it("take the endpoint and the deployer from Hardhat's variables", async () => {
    process.env["SEPOLIA_RPC_URL"] = `http://127.0.0.1:${server.port}`;
    process.env["SEPOLIA_PRIVATE_KEY"] = KEYS.deployer;

    expect(await run("deploy", "--network", "sepolia", "--send")).to.contain("proposal");
    expect(await run("check", "--network", "sepolia")).to.contain("ok    code of RiskOracle");
  });

  it("need no vote on a test market that the deployer has made for itself", async () => {
    const owner = ["--owner", computeAddress(KEYS.deployer), "--signers", SIGNERS.join(",")];
    const words = ["--network", "sepolia", "--parameters", "deployments/parameters/own.json"];

    await start("market", "--network", "sepolia", "--name", "own", ...owner);
    await start("deploy", ...words, "--send");

    expect(await start("check", ...words)).to.match(GREEN);
  });
});
