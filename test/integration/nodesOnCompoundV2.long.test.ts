import { execFile, spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { openSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect } from "chai";
import { parseEther, parseUnits } from "ethers";
import { network } from "hardhat";
import { MULTICALL } from "../../committee/chain/multicall.ts";
import type { TripwiresState } from "../../committee/jobs/tripwires/types.ts";
import { messageOf } from "../../committee/lib/errors.ts";
import { modelNames } from "../../committee/scoring/inference/manifest.ts";
import { freePorts } from "../../scripts/demo/stage/members.ts";
import { serveRpc } from "../../scripts/demo/stage/rpc.ts";
import { aPoolWithALoan, listPauses } from "../fixtures/adapters/compoundV2World.ts";
import type { PoolWithALoan } from "../fixtures/adapters/compoundV2World.ts";
import { USUAL_MARKETS } from "../fixtures/adapters/deployCompoundV2.ts";
import type { CompoundV2Market, MarketTerms } from "../fixtures/adapters/deployCompoundV2.ts";
import { DAO, GREEN } from "../fixtures/anExample.ts";
import type { Calls, ExampleFile } from "../fixtures/anExample.ts";
import { aFolder, FILE } from "../fixtures/aTrial.ts";
import { eventually } from "../fixtures/committee/aCommittee.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

const ENTRY = join(import.meta.dirname, "../../scripts/breakwater.ts");
const SEATS = [0, 1, 2, 3, 4, 5, 6];
const RUNNING = SEATS.slice(0, 5);
const HOUR = 3_600;
const HISTORY_HOURS = 1_000;
const RECORD = "deployments/trial/deployment.json";

/** The models read a thousand hours of prices. */
async function withHistory(terms: MarketTerms): Promise<MarketTerms> {
  const feed = await ethers.deployContract("ReplayFeed", [
    `${terms.symbol} / USD`,
    8,
    await ethers.provider.getSigner(),
  ]);
  const last = Math.floor((await networkHelpers.time.latest()) / HOUR);

  for (let left = HISTORY_HOURS; left > 0; left -= 250) {
    const ages = Array.from({ length: 250 }, (_, i) => left - 1 - i);
    const swing = terms.usd === 1 ? 0 : 0.004;

    await feed.push(
      ages.map((age) => parseUnits((terms.usd * (1 + swing * Math.sin(age))).toFixed(8), 8)),
      ages.map((age) => (last - age) * HOUR),
    );
  }

  return { ...terms, feed };
}

const describeReserve = ({ asset, feed, decimals }: CompoundV2Market) => ({
  token: asset,
  feed: feed.target,
  decimals,
});

describe("Five of seven real nodes on Compound v2, set up as the manual says", function () {
  this.timeout(1_800_000);
  const nodes: ChildProcess[] = [];
  let world: PoolWithALoan;
  let place: ReturnType<typeof aFolder<ExampleFile>>;
  let server: Awaited<ReturnType<typeof serveRpc>>;

  async function deployFromTheExample(members: readonly string[]): Promise<void> {
    const { pool, weth, wbtc, usdc, bnb } = world;
    const example = JSON.parse(
      readFileSync("deployments/parameters/compound-v2.json", "utf8"),
    ) as ExampleFile;
    const seats = members.map((file, seat) => ({
      signer: (place.read(file) as { signer: string }).signer,
      model: modelNames()[seat],
    }));

    place.write(FILE, {
      ...example,
      chainId: 31_337,
      compoundV2: { comptroller: pool.address, pauseGuardian: world.multisig.address },
      reserves: {
        WETH: { ...describeReserve(weth), depthUsd: 5e7, depthSource: "made up for this test" },
        WBTC: describeReserve(wbtc),
        ETH: describeReserve(bnb),
        USDC: describeReserve(usdc),
      },
      guardian: { ...example.guardian, WBTC: example.guardian["WETH"] },
      committee: { ...example.committee, members: seats },
      timelock: { ...example.timelock, proposers: [DAO] },
      pool: { lossBps: 10, allCollateral: true, guardian: example.guardian["WETH"] },
    });

    await place.deploy("deployer");
    for (const { to, data } of (place.read("deployments/trial/proposal/calls.json") as Calls).calls)
      await (await ethers.getSigner(DAO)).sendTransaction({ to, data });
    await place.deploy("deployer");
    expect(await place.check()).to.match(GREEN);
  }

  before(async () => {
    await networkHelpers.setCode(
      MULTICALL,
      await ethers.provider.getCode(await ethers.deployContract("Multicall3")),
    );
    const markets: MarketTerms[] = [];
    for (const terms of USUAL_MARKETS) markets.push(await withHistory(terms));
    world = await aPoolWithALoan(connection, markets);

    await world.usdc.token!.mint(world.pool.admin, world.usdc.units(10_000));
    await world.govern("_setPauseGuardian", world.multisig);
    await world.govern("_setPendingAdmin", DAO);
    await world.pool.comptroller.connect(await ethers.getSigner(DAO)).getFunction("_acceptAdmin")();

    server = await serveRpc(connection.provider, 0);
    place = aFolder<ExampleFile>(`http://127.0.0.1:${server.port}`);
    const ports = await freePorts(SEATS.length);
    const members = SEATS.map((seat) => `keys${seat}/member.json`);
    for (const seat of SEATS)
      await place.command("keys", "--out", `keys${seat}`, "--address", `127.0.0.1:${ports[seat]}`);
    await deployFromTheExample(members);

    for (const seat of RUNNING) {
      const log = openSync(join(place.folder, `node${seat}.log`), "a");
      await networkHelpers.setBalance((place.read(members[seat]!) as { gas: string }).gas, parseEther("10"));
      await place.run(
        "config",
        "--deployment",
        RECORD,
        "--keys",
        `keys${seat}`,
        "--out",
        `node${seat}.json`,
        ...members,
      );

      nodes.push(
        spawn(process.execPath, [ENTRY, "--config", `node${seat}.json`], {
          cwd: place.folder,
          stdio: ["ignore", log, log],
        }),
      );
    }
  });

  after(async () => {
    await Promise.all(nodes.map((node) => (node.kill() ? once(node, "exit") : Promise.resolve())));
    await server.close();
    rmSync(place.folder, { recursive: true });
  });

  async function readTripwires(seat: number): Promise<TripwiresState | null> {
    const { http } = place.read(`node${seat}.json`) as { http: { listen: string } };
    const answer = await fetch(`http://${http.listen}/status`).catch(() => null);

    return answer && (((await answer.json()) as { tripwires?: TripwiresState }).tripwires ?? null);
  }

  /** Mines a block, and waits until every node has looked at it. */
  async function mine(): Promise<void> {
    await networkHelpers.time.increase(12);
    const block = await ethers.provider.getBlockNumber();

    await eventually("the looks", async () =>
      (await Promise.all(RUNNING.map(readTripwires))).every((state) => (state?.block ?? 0) >= block),
    );
  }

  const contractOf = (name: string): string =>
    (place.read(RECORD) as { contracts: Record<string, { address: string }> }).contracts[name]!.address;

  const countSent = (): number =>
    RUNNING.map((seat) => readFileSync(join(place.folder, `node${seat}.log`), "utf8"))
      .join("")
      .split('"tripwire.sent"').length - 1;

  /** Blocks come only when the test mines them. The first holds the change, and the third must hold the freeze. */
  async function expectFreezeAfter(
    change: () => Promise<unknown>,
    { symbol }: CompoundV2Market,
  ): Promise<void> {
    const sent = countSent();
    await mine();
    await mine();
    await ethers.provider.send("evm_setAutomine", [false]);

    await change();
    await mine();
    await mine();
    expect(await listPauses(world)).to.deep.equal([]);
    await eventually("an order", () => countSent() > sent);
    await mine();

    await ethers.provider.send("evm_setAutomine", [true]);
    expect(await listPauses(world)).to.have.members([
      ...world.pool.markets.map((market) => `borrow ${market.symbol}`),
      `mint ${symbol}`,
    ]);
    for (const market of world.pool.markets)
      expect(await market.borrow(world.lender, 0.001).then(() => "", messageOf)).to.contain(
        "borrow is paused",
      );
  }

  it("score what the pool stands to lose", async () => {
    const oracle = await ethers.getContractAt("RiskOracle", contractOf("RiskOracle"));
    const { pools } = place.read(RECORD) as { pools: [{ markets: Record<string, string> }] };
    const marketId = pools[0].markets[world.weth.asset]!;
    await mine();

    await networkHelpers.time.increaseTo(
      HOUR * (Math.floor((await networkHelpers.time.latest()) / HOUR) + 1),
    );
    await eventually("a score", async () => (await oracle.score(marketId)).record.contributors === 5n);

    expect(Number((await oracle.score(marketId)).record.score)).to.be.below(1_00);
  });

  it("stop all borrowing two blocks after a price triples, with evidence that verifies", async () => {
    const { wbtc } = world;
    const now = await networkHelpers.time.latest();

    await expectFreezeAfter(() => wbtc.feed.push([120_000n * 10n ** 8n], [now], { gasLimit: 200_000 }), wbtc);

    const guardian = await ethers.getContractAt("PauseGuardian", contractOf("PauseGuardian"));
    const [order] = await guardian.queryFilter(guardian.filters.EmergencyRaised());
    expect(await place.run("verify", "--order", order!.transactionHash)).to.contain(
      "rose from $40,000 to $120,000",
    );
  });

  it("leave the pool open once the DAO has lifted the freeze as the runbook says", async () => {
    const { pool, wbtc } = world;
    const asDao = pool.comptroller.connect(await ethers.getSigner(DAO));
    await wbtc.setPrice(40_000);

    await asDao.getFunction("_setMintPaused")(wbtc.address, false);
    for (const { address } of pool.markets) await asDao.getFunction("_setBorrowPaused")(address, false);
    for (let block = 0; block < 3; block++) await mine();

    expect(await listPauses(world)).to.deep.equal([]);
  });

  it("stop all borrowing two blocks after a gift triples an exchange rate, with evidence that verifies", async () => {
    const { weth } = world;

    await expectFreezeAfter(
      () => weth.token!.mint(weth.address, weth.units(220), { gasLimit: 200_000 }),
      weth,
    );

    const guardian = await ethers.getContractAt("PauseGuardian", contractOf("PauseGuardian"));
    const orders = await guardian.queryFilter(guardian.filters.EmergencyRaised());
    expect(await place.run("verify", "--order", orders.at(-1)!.transactionHash)).to.contain(
      "as its exchange rate went from 0.02 to 0.06",
    );
  });

  it("leave repaying and liquidating open", async () => {
    const { weth, usdc, borrower, stranger } = world;
    await weth.setPrice(300);

    await usdc.repay(borrower, 1_000);
    await usdc.liquidate(stranger, borrower.address, 1_000, weth.address);

    expect(await weth.shares.getFunction("balanceOf")(stranger)).to.be.greaterThan(0n);
  });

  it("tell a member what a pause does here, and refuse a rung that does not exist", async () => {
    const { markets } = place.read(RECORD) as { markets: Record<string, { marketId: string }> };
    const order = [
      "--config",
      "node0.json",
      "--market",
      markets["USDC"]!.marketId,
      "--reason",
      "A drain.",
      "--yes",
    ];
    const sign = (rung: string) =>
      promisify(execFile)(
        process.execPath,
        [ENTRY, "sign-pause", ...order, "--rung", rung, "--out", `${rung}.json`],
        {
          cwd: place.folder,
        },
      ).then(({ stderr }) => stderr, messageOf);

    expect(await sign("ltv-zero")).to.contain("has no ltv-zero: order borrow-off or freeze or pause.");
    expect(await sign("pause")).to.contain("withdrawals and repayments go on");
  });
});
