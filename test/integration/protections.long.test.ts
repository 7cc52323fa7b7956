import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { computeAddress, parseEther } from "ethers";
import { network } from "hardhat";
import { serveRpc } from "../../scripts/local-chain/rpc.ts";
import { FILE, KEYS, aFolder } from "../fixtures/aTrial.ts";
import type { TrialFile } from "../fixtures/aTrial.ts";
import { HOUR, eventually, gasKey } from "../fixtures/committee/aCommittee.ts";
import { startConfiguredNode, usePlainKeys, writeMemberKeys } from "../fixtures/committee/aConfiguredNode.ts";
import type { ConfiguredNode } from "../fixtures/committee/aConfiguredNode.ts";
import { createMemoryHub } from "../fixtures/committee/memoryHub.ts";

const SEATS = [0, 1, 2, 3];
const RECORD = "deployments/trial/deployment.json";
const SUPPLY_CAP = {
  roomBps: 10_00,
  refillBps: 100_00,
  refillPeriod: HOUR,
  ceilingTokens: 1e6,
  minRoomTokens: 1_000,
};

const connection = await network.create();
const { ethers, networkHelpers, provider } = connection;

/** The local trial with its policies for WETH alone, a bound on USDC's price, and a node.json for each member. */
async function deployTrial(url: string) {
  const place = aFolder<TrialFile>(url);
  const members = SEATS.map((seat) => writeMemberKeys(place.folder, seat));
  await place.run("market", "--key", "file://deployer.key", "--owner", computeAddress(KEYS.dao), ...members);

  place.edit((file) => {
    const line = { start: 1, since: 0, growthBps: 0 };
    file.caps = { WETH: { supply: SUPPLY_CAP, borrow: null, score: null } };
    Object.assign(file, {
      bounds: { USDC: { feed: file.reserves["USDC"]!.feed, pricedBy: "market", line } },
    });

    for (const section of [file.steward, file.guardian, file.deleverager ?? {}])
      for (const symbol of Object.keys(section))
        if (symbol !== "WETH") Reflect.deleteProperty(section, symbol);
  });
  await place.deploy("deployer");
  await place.deploy("dao");

  for (const seat of SEATS) {
    const out = `node${seat}.json`;
    await place.run("config", "--deployment", RECORD, "--keys", `keys${seat}`, "--out", out, ...members);
    usePlainKeys(join(place.folder, out), seat);
    await networkHelpers.setBalance(gasKey(seat).address, parseEther("100"));
  }

  const { addressesProvider, reserves } = place.read(FILE) as TrialFile;
  const addresses = await ethers.getContractAt("PoolAddressesProvider", addressesProvider);

  return {
    folder: place.folder,
    reserves,
    prices: await ethers.getContractAt("AaveOracle", await addresses.getPriceOracle()),
    pool: await ethers.getContractAt("PoolInstance", await addresses.getPool()),
    data: await ethers.getContractAt("AaveProtocolDataProvider", await addresses.getPoolDataProvider()),
  };
}

describe("Four nodes with the shipped models, on a deployment on the real Aave", function () {
  this.timeout(600_000);
  // Each test goes on from where the one before has ended.
  this.bail(true);
  const nodes: ConfiguredNode[] = [];
  let trial: Awaited<ReturnType<typeof deployTrial>>;

  const readTerms = () => trial.data.getReserveConfigurationData(trial.reserves["WETH"]!.token);
  const readCap = async () => (await trial.data.getReserveCaps(trial.reserves["WETH"]!.token)).supplyCap;

  /** Begins the next hour with these factors on the prices, and waits until every node has seen to its hooks. */
  async function playHour(factors: Readonly<Record<string, number>> = {}): Promise<void> {
    const round = Math.ceil(((await networkHelpers.time.latest()) + 301) / HOUR);
    await networkHelpers.time.increaseTo(round * HOUR - 300);

    for (const [symbol, reserve] of Object.entries(trial.reserves)) {
      const feed = await ethers.getContractAt("ReplayFeed", reserve.feed);
      const price = Math.round(Number(await feed.latestAnswer()) * (factors[symbol] ?? 1));
      await feed.push([price], [round * HOUR - 300]);
    }
    await networkHelpers.time.increaseTo(round * HOUR);

    await eventually("the hooks are seen to", () =>
      nodes.every(
        ({ node }) => (node.status() as { hooks: { round: bigint } }).hooks.round === BigInt(round),
      ),
    );
  }

  before(async () => {
    const server = await serveRpc(provider, 0);
    trial = await deployTrial(`http://127.0.0.1:${server.port}`).finally(server.close);

    const hub = createMemoryHub();
    for (const seat of SEATS)
      nodes.push(await startConfiguredNode(join(trial.folder, `node${seat}.json`), { hub, provider }));
  });

  after(async () => {
    await Promise.all(nodes.map((node) => node.close()));
    rmSync(trial.folder, { recursive: true });
  });

  it("let the supply cap trail the deposits", async () => {
    await playHour();
    const cap = await readCap();
    expect(cap).to.be.above(0n);

    const lender = await ethers.provider.getSigner(7);
    const token = await ethers.getContractAt("DemoToken", trial.reserves["WETH"]!.token, lender);
    const room = parseEther(String(cap - 1n)) - (await trial.data.getATokenTotalSupply(token));
    await token.mint(lender, room);
    await token.approve(trial.pool, room);
    await trial.pool.connect(lender).supply(token, room, lender, 0);
    await playHour();

    expect(await readCap()).to.be.above(cap);
  });

  it("H2 have the steward lower the LTV in the round in which ether crashes", async () => {
    const { ltv } = await readTerms();

    await playHour({ WETH: 0.75 });

    expect((await readTerms()).ltv).to.be.below(ltv);
  });

  it("G2 have the guardian stop borrowing once the score has stood high for its rounds", async () => {
    expect((await readTerms()).borrowingEnabled).to.equal(true);

    for (let hour = 0; hour < 2; hour++) await playHour({ WETH: 0.75 });

    const { borrowingEnabled, isFrozen } = await readTerms();
    expect({ borrowingEnabled, isFrozen }).to.deep.equal({ borrowingEnabled: false, isFrozen: false });
  });

  it("tell that a bound holds a pumped price back", async () => {
    await playHour({ USDC: 1.4 });

    expect(await trial.prices.getAssetPrice(trial.reserves["USDC"]!.token)).to.be.below(1.1e8);
    for (const { lines } of nodes) expect(JSON.stringify(lines)).to.contain("bound-acts");
  });
});
