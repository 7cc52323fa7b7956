import { rmSync } from "node:fs";
import { expect } from "chai";
import { ZeroAddress, parseEther } from "ethers";
import { network } from "hardhat";
import { serveRpc } from "../../scripts/local-chain/rpc.ts";
import type { AaveOracle, CoreRateAdapter } from "../../types/ethers-contracts/index.ts";
import { aFeed } from "../fixtures/aBound.ts";
import { FILE, aTrial } from "../fixtures/aTrial.ts";
import { DAO, GREEN } from "../fixtures/anExample.ts";
import type { Calls } from "../fixtures/anExample.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

describe("npx breakwater deploy with bounds on prices", function () {
  this.timeout(900_000);
  // Each test goes on from where the one before has ended.
  this.bail(true);
  let server: Awaited<ReturnType<typeof serveRpc>>;
  let trial: Awaited<ReturnType<typeof aTrial>>;
  let oracle: AaveOracle;
  let adapter: CoreRateAdapter;
  let wstETH: Record<string, unknown>;

  const tokenOf = (symbol: string): string => trial.reviewed.reserves[symbol]!.token;
  const setBounds = (bounds: object | undefined): void => {
    trial.edit((file) => Object.assign(file, { bounds }));
  };
  const refusalOf = (bounds: object | undefined): Promise<string> => {
    setBounds(bounds);
    return trial.deploy("deployer").then(() => "", String);
  };
  const readProposal = (): Calls["calls"] =>
    (trial.read("deployments/trial/proposal/calls.json") as Calls).calls;

  async function sign(): Promise<void> {
    const dao = await ethers.getSigner(DAO);
    for (const { to, data } of readProposal()) await dao.sendTransaction({ to, data });
  }

  before(async () => {
    server = await serveRpc(connection.provider, 0);
    trial = await aTrial(`http://127.0.0.1:${server.port}`);
    const provider = await ethers.getContractAt("PoolAddressesProvider", trial.reviewed.addressesProvider);
    oracle = await ethers.getContractAt(
      "AaveOracle",
      await provider.getPriceOracle(),
      await ethers.getSigner(DAO),
    );

    const base = await oracle.getSourceOfAsset(tokenOf("WETH"));
    const ratio =
      (parseEther("1") * (await oracle.getAssetPrice(tokenOf("wstETH")))) /
      (await oracle.getAssetPrice(tokenOf("WETH")));
    adapter = await ethers.deployContract("CoreRateAdapter", ["wstETH", base, ZeroAddress, ratio]);
    await oracle.setAssetSources([tokenOf("wstETH")], [adapter]);

    const start = Number(ratio) / 1e18;
    const rate = {
      source: (await aFeed(connection, start, 18)).address,
      call: "latestAnswer()",
      decimals: 18,
    };
    const line = { start, since: await networkHelpers.time.latest(), growthBps: 3_00 };
    wstETH = { feed: adapter.target, base, pricedBy: "rate", line, rate };
  });

  after(async () => {
    await server.close();
    rmSync(trial.folder, { recursive: true });
  });

  it("refuses a bound on another feed, in another unit or on a shared feed, before it sends anything", async () => {
    const sent = await (await ethers.provider.getSigner()).getNonce();
    const line = { start: Number(await oracle.getAssetPrice(tokenOf("WETH"))) / 1e8, since: 0, growthBps: 0 };

    expect(await refusalOf({ wstETH: { ...wstETH, feed: wstETH["base"] } })).to.contain(
      "The pool reads wstETH from",
    );
    expect(await refusalOf({ wstETH: { ...wstETH, base: undefined } })).to.contain(
      "does not fit its sources now (PriceWouldMove(",
    );
    expect(await refusalOf({ WETH: { feed: wstETH["base"], pricedBy: "market", line } })).to.contain(
      "The price of wstETH reads the same feed as bounds.WETH",
    );
    expect(await (await ethers.provider.getSigner()).getNonce()).to.equal(sent);
  });

  it("installs them with the admin's proposal, and check tells whether they stand", async () => {
    const USDC = {
      feed: await oracle.getSourceOfAsset(tokenOf("USDC")),
      pricedBy: "market",
      line: { start: 1, since: 0, growthBps: 0 },
    };
    setBounds({ wstETH, USDC });

    // The policies fill the first one.
    await trial.deploy("deployer");
    await sign();

    expect(await trial.deploy("deployer")).to.contain("every call goes through");
    expect(
      readProposal()
        .slice(-4)
        .map(({ title }) => title),
    ).to.deep.equal(
      ["wstETH", "USDC"].flatMap((symbol) => [
        `Check the price of ${symbol}`,
        `Bound the price of ${symbol}`,
      ]),
    );
    expect(await trial.check().catch(String)).to.contain(
      "the price of wstETH does not pass through its bound",
    );

    await sign();
    expect(await trial.check()).to.match(GREEN);
  });

  it("finds no difference while a bound acts, when its constructor would refuse", async () => {
    const before = await networkHelpers.takeSnapshot();
    await adapter.setRatio(parseEther("5"));

    expect(await oracle.getAssetPrice(tokenOf("wstETH"))).to.be.below(await adapter.latestAnswer());
    expect(await trial.check()).to.match(GREEN);
    await before.restore();
  });

  it("refuses a renewal that does not fit, because the old bound stands", async () => {
    const { bounds } = trial.read(FILE) as { bounds: Record<string, object> };
    const line = { start: 2, since: 0, growthBps: 0 };

    expect(await refusalOf({ ...bounds, USDC: { ...bounds["USDC"], line } })).to.contain(
      "bounds.USDC does not fit its sources now",
    );
    setBounds(bounds);
  });

  it("renews a line with a new bound on the same feed", async () => {
    const old = await oracle.getSourceOfAsset(tokenOf("wstETH"));
    trial.edit((file) =>
      Object.assign((file as unknown as { bounds: { wstETH: { line: object } } }).bounds.wstETH.line, {
        growthBps: 4_00,
      }),
    );

    await trial.deploy("deployer");
    expect(readProposal()).to.have.length(2);
    await sign();
    await trial.deploy("deployer");

    const renewed = await ethers.getContractAt(
      "PriceBound",
      await oracle.getSourceOfAsset(tokenOf("wstETH")),
    );
    expect([renewed.target === old, await renewed.boundedFeed()]).to.deep.equal([false, adapter.target]);
    expect(await trial.check()).to.match(GREEN);
  });

  it("forgets no bound that the pool still reads, and gives the call that removes it", async () => {
    // This renewal is created and recorded, and never installed.
    const { bounds } = trial.read(FILE) as { bounds: Record<string, object> };
    setBounds({ ...bounds, wstETH: { ...wstETH, line: { ...(wstETH["line"] as object), growthBps: 1_00 } } });
    await trial.deploy("deployer");

    for (const symbol of ["wstETH", "USDC"]) {
      const refusal = await refusalOf(undefined);
      const [, to = "", data = ""] = /to (0x\w+)\n {2}data (0x\w+)/.exec(refusal)!;

      expect(refusal).to.contain(`The price of ${symbol} still passes through the bound`);
      await (await ethers.getSigner(DAO)).sendTransaction({ to, data });
    }

    expect(await trial.deploy("deployer")).to.contain("Everything stands as planned");
    expect(await oracle.getSourceOfAsset(tokenOf("wstETH"))).to.equal(adapter.target);
  });

  it("goes on with a change while a new bound does not fit, be it created or not", async () => {
    const feed = await aFeed(connection, 1.07, 8, "USDC / USD");
    const USDC = { feed: feed.address, pricedBy: "market", line: { start: 1, since: 0, growthBps: 0 } };
    await oracle.setAssetSources([tokenOf("USDC")], [feed.address]);
    setBounds({ wstETH, USDC });

    for (const [price, calls] of [
      [1.07, 2],
      [1, 4],
      [1.07, 2],
    ] as const) {
      await feed.set(price);
      const told = await trial.deploy("deployer");

      expect(told.includes("bounds.USDC does not fit its sources now")).to.equal(price !== 1);
      expect(readProposal()).to.have.length(calls);
    }
  });
});
