import { execFile, spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { expect } from "chai";
import { computeAddress } from "ethers";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { serveRpc } from "../../scripts/local-chain/rpc.ts";
import type { RpcServer } from "../../scripts/local-chain/rpc.ts";
import { KEYS } from "../fixtures/aTrial.ts";
import { CORE_EMODES, CORE_RESERVES, coreReserve } from "../fixtures/coreTerms.ts";
import { deployCore } from "../fixtures/deployCore.ts";

const ENTRY = [
  "--disable-warning=ExperimentalWarning",
  join(import.meta.dirname, "../../scripts/breakwater.ts"),
];
const [HOUR, NODES] = [3_600, [1, 2, 3, 4]];
const MEMBERS = NODES.map((i) => `keys${i}/member.json`);

async function aPort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}

describe("Breakwater on all of an Aave with the reserves of Ethereum Core", function () {
  this.timeout(3_000_000);
  this.bail(true);
  const nodes: ChildProcess[] = [];
  let folder: string;
  let connection: NetworkConnection;
  let core: Awaited<ReturnType<typeof deployCore>>;
  let server: RpcServer;
  let rpc: string[];

  const run = (...words: string[]): Promise<string> =>
    new Promise((resolve, reject) => {
      execFile(process.execPath, [...ENTRY, ...words], { cwd: folder }, (error, stdout, stderr) => {
        if (error === null) resolve(stdout);
        else reject(new Error(stdout + stderr));
      });
    });
  const read = (file: string): unknown => JSON.parse(readFileSync(join(folder, file), "utf8"));
  const addressOf = (name: string): string =>
    (read("deployments/core/deployed_addresses.json") as Record<string, string>)[`Breakwater#${name}`]!;
  const termsOf = (symbol: string) =>
    core.aave.dataProvider.getReserveConfigurationData(core.tokens[symbol]!);

  /** Mines a block a second until the nodes have brought it about. */
  async function until(isSo: () => Promise<boolean>): Promise<void> {
    while (!(await isSo())) {
      expect(nodes.map(({ exitCode }) => exitCode)).to.deep.equal(NODES.map(() => null));
      await delay(1_000);
      await connection.networkHelpers.mine();
    }
  }

  /** Begins the next hour with these factors on the feeds, and waits for a score of every market. */
  async function passHour(factors: Readonly<Record<string, number>> = {}): Promise<number> {
    const { ethers, networkHelpers } = connection;
    const round = Math.ceil(((await networkHelpers.time.latest()) + 301) / HOUR);
    await networkHelpers.time.increaseTo(round * HOUR - 300);
    for (const [name, address] of Object.entries(core.feeds)) {
      const feed = await ethers.getContractAt("ReplayFeed", address);
      const price = Number(await feed.latestAnswer()) / 10 ** Number(await feed.decimals());
      await core.setPrice(name, price * (factors[name] ?? 1));
    }
    await networkHelpers.time.increaseTo(round * HOUR);
    const oracle = await ethers.getContractAt("RiskOracle", addressOf("RiskOracle"));
    const ids = await oracle.marketIds();
    const isScored = async (id: string) => (await oracle.score(id))[0].round >= round;
    await until(() => isScored(ids[0]!));
    return (await Promise.all(ids.map(isScored))).filter(Boolean).length;
  }

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "breakwater-core-"));
    connection = await network.create();
    core = await deployCore(connection, { loans: 8, idleUsd: 1_000 });
    server = await serveRpc(connection.provider, 0);
    rpc = ["--rpc", `http://127.0.0.1:${server.port}`];
    writeFileSync(join(folder, "deployer.key"), KEYS.deployer);
    const usdc = await connection.ethers.getContractAt("DemoToken", core.tokens["USDC"]!);
    await usdc.mint(computeAddress(KEYS.deployer), 4_000_000_000n);
    for (const i of NODES) {
      await run("keys", "--out", `keys${i}`, "--address", `127.0.0.1:${await aPort()}`);
      const { gas } = read(`keys${i}/member.json`) as { gas: string };
      await connection.networkHelpers.setBalance(gas, 10n ** 21n);
    }
  });
  after(async () => {
    const running = nodes.filter(({ exitCode }) => exitCode === null);
    for (const node of running) node.kill("SIGKILL");
    await Promise.all(running.map((node) => once(node, "exit")));
    await server.close();
    rmSync(folder, { recursive: true });
  });

  it("is drafted, deployed and checked without an edit, and guards every reserve that backs a loan", async () => {
    const { ethers, networkHelpers } = connection;
    const feed = await ethers.deployContract("ReplayFeed", ["WBTC / USD", 8, (await ethers.getSigners())[0]]);
    await feed.push(
      [await core.aave.oracle.getAssetPrice(core.tokens["WBTC"]!)],
      [await networkHelpers.time.latest()],
    );
    const second = ["--second", `WBTC=${await feed.getAddress()}`];
    await run(
      "assess",
      ...rpc,
      "--pool",
      core.pool,
      "--parameters",
      "core.json",
      "--caps",
      ...second,
      ...MEMBERS,
    );
    const file = ["--parameters", "core.json", ...rpc];
    expect(await run("deploy", ...file, "--key", "file://deployer.key", "--send")).to.contain(
      "Breakwater is live",
    );
    expect(await run("check", ...file)).to.match(/Everything is live as it was reviewed\.\n$/);

    const ids = await (await ethers.getContractAt("RiskOracle", addressOf("RiskOracle"))).marketIds();
    const symbolsOf = async (name: "PauseGuardian" | "CollateralSteward") => {
      const hook = await ethers.getContractAt(name as "PauseGuardian", addressOf(name));
      const assets = await Promise.all(ids.map(async (id) => (await hook.policyOf(id)).asset.toLowerCase()));
      return CORE_RESERVES.map(({ symbol }) => symbol).filter((one) => assets.includes(core.tokens[one]!));
    };
    const [guarded, steered] = [await symbolsOf("PauseGuardian"), await symbolsOf("CollateralSteward")];
    const backing = CORE_RESERVES.filter(
      ({ id, thresholdBps }) =>
        thresholdBps > 0 || CORE_EMODES.some(({ collateral }) => collateral.includes(id)),
    ).map(({ symbol }) => symbol);
    process.stdout.write(
      `      of ${CORE_RESERVES.length} reserves ${backing.length} back loans; guarded ${guarded.length}, steered ${steered.length}\n`,
    );
    expect(guarded).to.include.members(backing);
    expect(steered).to.have.members(
      "WETH wstETH WBTC AAVE cbETH rETH weETH tBTC cbBTC LBTC eBTC BTCb".split(" "),
    );
  });

  it("gets a score of every market from four nodes, whose tripwires look at every reserve", async () => {
    for (const i of NODES) {
      const [record, out] = ["deployments/core/deployment.json", `node${i}.json`];
      await run("config", "--deployment", record, "--keys", `keys${i}`, ...rpc, "--out", out, ...MEMBERS);
      const config = { ...(read(out) as object), http: { listen: `127.0.0.1:${await aPort()}` } };
      writeFileSync(join(folder, out), JSON.stringify(config));
    }
    const said = await run("doctor", "--config", "node1.json").catch(String);
    expect(said).to.match(/^ok +feeds: \d+ feeds, 64 markets/m);
    expect(said).to.match(/^ok +tripwires: 67 assets/m);
    expect(said).to.match(/^ok +tripwires of WBTC: 1 reference price/m);
    for (const i of NODES) {
      const stdio = ["ignore", openSync(join(folder, `node${i}.log`), "w"), "inherit"] as const;
      nodes.push(
        spawn(process.execPath, [...ENTRY, "--config", `node${i}.json`], { cwd: folder, stdio: [...stdio] }),
      );
    }
    const hasStarted = (i: number) =>
      readFileSync(join(folder, `node${i}.log`), "utf8").includes("node.ready");
    await until(() => Promise.resolve(NODES.every(hasStarted)));
    expect(await passHour()).to.equal(64);
  });

  it("lowers the LTV of staked ether when ether crashes", async () => {
    const isLowered = async (symbol: string) => (await termsOf(symbol)).ltv < coreReserve(symbol).ltvBps;
    for (const factor of [0.75, 0.75]) await passHour({ "ETH/USD": factor });
    await until(async () => (await isLowered("wstETH")) && isLowered("weETH"));
    expect((await termsOf("weETH")).isFrozen).to.equal(false);
  });

  it("holds a pumped rate back by its bound, and tells of it", async () => {
    const readPrice = async (): Promise<number> =>
      Number(await core.aave.oracle.getAssetPrice(core.tokens["sUSDe"]!));
    const before = await readPrice();

    await core.scaleRate("sUSDe", 2);

    expect((await readPrice()) / before).to.be.within(1.04, 1.06);
    await until(() =>
      Promise.resolve(readFileSync(join(folder, "node1.log"), "utf8").includes("bound-acts")),
    );
  });

  it("freezes a reserve that is collateral only in its 14 eModes when that rate reaches the pool", async () => {
    const provider = await connection.ethers.getContractAt(
      "PoolAddressesProvider",
      core.aave.providerAddress,
    );
    const admin = await connection.ethers.getImpersonatedSigner(await provider.getACLAdmin());
    await connection.networkHelpers.setBalance(admin.address, 10n ** 21n);

    await core.aave.oracle.connect(admin).setAssetSources([core.tokens["sUSDe"]!], [core.sources["sUSDe"]!]);
    await until(async () => (await termsOf("sUSDe")).isFrozen);
    expect((await termsOf("USDT")).isFrozen).to.equal(false);
  });
});
