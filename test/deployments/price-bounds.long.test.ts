import { expect } from "chai";
import { ZeroAddress, parseEther } from "ethers";
import { network } from "hardhat";
import type { AaveOracle, CoreRateAdapter } from "../../types/ethers-contracts/index.ts";
import { aFeed } from "../fixtures/aBound.ts";
import { readRefusal } from "../fixtures/aGate.ts";
import { FILE } from "../fixtures/aTrial.ts";
import { anAavePool } from "./aave.ts";
import type { AavePool } from "./aave.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

describe("npx breakwater deploy with bounds on prices", function () {
  this.timeout(900_000);
  // Each test goes on from where the one before has ended.
  this.bail(true);
  let trial: AavePool;
  let oracle: AaveOracle;
  let adapter: CoreRateAdapter;
  let wstETH: Record<string, unknown>;

  const tokenOf = (symbol: string): string => trial.reviewed.reserves[symbol]!.token;
  const setBounds = (bounds: object | undefined): void => {
    trial.set({ bounds });
  };
  const refusalOf = (bounds: object | undefined): Promise<string> =>
    trial.findRefusal((file) => Object.assign(file, { bounds }));

  before(async () => {
    trial = await anAavePool(connection);
    ({ oracle } = trial.aave);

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

  after(() => trial.close());

  it("refuses a bound on another feed, in another unit or on a shared feed, before it sends anything", async () => {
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
  });

  it("installs them with the admin's proposal, and check tells whether they stand", async () => {
    const USDC = {
      feed: await oracle.getSourceOfAsset(tokenOf("USDC")),
      pricedBy: "market",
      line: { start: 1, since: 0, growthBps: 0 },
    };
    setBounds({ wstETH, USDC });

    expect(await trial.deploy("deployer")).to.contain("every call goes through");
    expect(
      trial
        .readCalls()
        .slice(-4)
        .map(({ title }) => title),
    ).to.deep.equal(
      ["wstETH", "USDC"].flatMap((symbol) => [
        `Check the price of ${symbol}`,
        `Bound the price of ${symbol}`,
      ]),
    );
    expect(await readRefusal(trial.check())).to.contain(
      "the price of wstETH does not pass through its bound",
    );

    await trial.executeProposal();
    await trial.expectLive();
  });

  it("finds no difference while a bound acts, when its constructor would refuse", async () => {
    const before = await networkHelpers.takeSnapshot();
    await adapter.setRatio(parseEther("5"));

    expect(await oracle.getAssetPrice(tokenOf("wstETH"))).to.be.below(await adapter.latestAnswer());
    await trial.expectLive();
    await before.restore();
  });

  it("refuses a renewal that does not fit, because the old bound stands", async () => {
    const { bounds } = trial.read(FILE) as { bounds: Record<string, object> };
    const line = { start: 2, since: 0, growthBps: 0 };

    expect(await refusalOf({ ...bounds, USDC: { ...bounds["USDC"], line } })).to.contain(
      "bounds.USDC does not fit its sources now",
    );
  });

  it("renews a line with a new bound on the same feed", async () => {
    const old = await oracle.getSourceOfAsset(tokenOf("wstETH"));
    trial.edit((file) =>
      Object.assign((file as unknown as { bounds: { wstETH: { line: object } } }).bounds.wstETH.line, {
        growthBps: 4_00,
      }),
    );

    await trial.deploy("deployer");
    expect(trial.readCalls()).to.have.length(2);
    await trial.executeProposal();
    await trial.deploy("deployer");

    const renewed = await ethers.getContractAt(
      "PriceBound",
      await oracle.getSourceOfAsset(tokenOf("wstETH")),
    );
    expect([renewed.target === old, await renewed.boundedFeed()]).to.deep.equal([false, adapter.target]);
    await trial.expectLive();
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
      await trial.owner.sendTransaction({ to, data });
    }

    setBounds(undefined);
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
      expect(trial.readCalls()).to.have.length(calls);
    }
  });
});
