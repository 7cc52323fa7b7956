import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { computeAddress } from "ethers";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { serveRpc } from "../../scripts/local-chain/rpc.ts";
import type { RpcServer } from "../../scripts/local-chain/rpc.ts";
import { KEYS, aFolder } from "../fixtures/aTrial.ts";
import { CORE_EMODES, CORE_RESERVES, coreReserve } from "../fixtures/coreTerms.ts";
import { deployCore } from "../fixtures/deployCore.ts";
import { startConfiguredNode, usePlainKeys, writeMemberKeys } from "../fixtures/committee/aConfiguredNode.ts";
import type { ConfiguredNode } from "../fixtures/committee/aConfiguredNode.ts";
import { eventually, gasKey, holdsWithin } from "../fixtures/committee/aCommittee.ts";
import { createMemoryHub } from "../fixtures/committee/memoryHub.ts";

const HOUR = 3_600;
const NODES = [0, 1, 2, 3];
const MEMBERS = NODES.map((i) => `keys${i}/member.json`);

describe("Breakwater on all of an Aave with the reserves of Ethereum Core", function () {
  this.timeout(3_000_000);
  this.bail(true);
  const nodes: ConfiguredNode[] = [];
  let place: ReturnType<typeof aFolder>;
  let connection: NetworkConnection;
  let core: Awaited<ReturnType<typeof deployCore>>;
  let server: RpcServer;
  let rpc: string[];

  const run = (...words: string[]): Promise<string> => place.command(...words);
  const addressOf = (name: string): string =>
    (place.read("deployments/core/deployed_addresses.json") as Record<string, string>)[`Breakwater#${name}`]!;
  const termsOf = (symbol: string) =>
    core.aave.dataProvider.getReserveConfigurationData(core.tokens[symbol]!);

  /** Mines a block every five seconds until the nodes have brought it about. */
  async function mineUntil(what: string, isSo: () => boolean | Promise<boolean>): Promise<void> {
    await eventually(what, async () => {
      if (await holdsWithin(5_000, isSo)) return true;

      await connection.networkHelpers.mine();
      return false;
    });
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
    await mineUntil("a score", () => isScored(ids[0]!));
    return (await Promise.all(ids.map(isScored))).filter(Boolean).length;
  }

  before(async () => {
    connection = await network.create();
    core = await deployCore(connection, { loans: 8, idleUsd: 1_000 });
    server = await serveRpc(connection.provider, 0);
    rpc = ["--rpc", `http://127.0.0.1:${server.port}`];
    place = aFolder(rpc[1]!);

    const usdc = await connection.ethers.getContractAt("DemoToken", core.tokens["USDC"]!);
    await usdc.mint(computeAddress(KEYS.deployer), 4_000_000_000n);
    for (const i of NODES) {
      writeMemberKeys(place.folder, i);
      await connection.networkHelpers.setBalance(gasKey(i).address, 10n ** 21n);
    }
  });
  after(async () => {
    await Promise.all(nodes.map((node) => node.close()));
    await server.close();
    rmSync(place.folder, { recursive: true });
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
    expect(guarded).to.include.members(backing);
    expect(steered).to.have.members(
      "WETH wstETH WBTC AAVE cbETH rETH weETH tBTC cbBTC LBTC eBTC BTCb".split(" "),
    );
  });

  it("gets a score of every market from four nodes, whose tripwires look at every reserve", async () => {
    for (const i of NODES) {
      const [record, out] = ["deployments/core/deployment.json", `node${i}.json`];
      await run("config", "--deployment", record, "--keys", `keys${i}`, ...rpc, "--out", out, ...MEMBERS);
      usePlainKeys(join(place.folder, out), i);
    }
    const said = await run("doctor", "--config", "node1.json").catch(String);
    expect(said).to.match(/^ok +feeds: \d+ feeds, 64 markets/m);
    expect(said).to.match(/^ok +tripwires: 67 assets/m);
    expect(said).to.match(/^ok +tripwires of WBTC: 1 reference price/m);

    const surroundings = { hub: createMemoryHub(), provider: connection.provider };
    for (const i of NODES)
      nodes.push(await startConfiguredNode(join(place.folder, `node${i}.json`), surroundings));
    expect(await passHour()).to.equal(64);
  });

  it("lowers the LTV of staked ether when ether crashes", async () => {
    const isLowered = async (symbol: string) => (await termsOf(symbol)).ltv < coreReserve(symbol).ltvBps;
    for (const factor of [0.75, 0.75]) await passHour({ "ETH/USD": factor });
    await mineUntil("lower LTVs", async () => (await isLowered("wstETH")) && isLowered("weETH"));
    expect((await termsOf("weETH")).isFrozen).to.equal(false);
  });

  it("holds a pumped rate back by its bound, and tells of it", async () => {
    const readPrice = async (): Promise<number> =>
      Number(await core.aave.oracle.getAssetPrice(core.tokens["sUSDe"]!));
    const before = await readPrice();

    await core.scaleRate("sUSDe", 2);

    expect((await readPrice()) / before).to.be.within(1.04, 1.06);
    await mineUntil("the alert", () => JSON.stringify(nodes[0]!.lines).includes("bound-acts"));
  });

  it("freezes a reserve that is collateral only in its 14 eModes when that rate reaches the pool", async () => {
    const provider = await connection.ethers.getContractAt(
      "PoolAddressesProvider",
      core.aave.providerAddress,
    );
    const admin = await connection.ethers.getImpersonatedSigner(await provider.getACLAdmin());
    await connection.networkHelpers.setBalance(admin.address, 10n ** 21n);

    await core.aave.oracle.connect(admin).setAssetSources([core.tokens["sUSDe"]!], [core.sources["sUSDe"]!]);
    await mineUntil("the freeze", async () => (await termsOf("sUSDe")).isFrozen);
    expect((await termsOf("USDT")).isFrozen).to.equal(false);
  });
});
