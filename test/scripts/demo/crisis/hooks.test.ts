import { expect } from "chai";
import { network } from "hardhat";
import { createHookCaller } from "../../../../scripts/demo/crisis/hooks.ts";
import { holdGasPrice } from "../../../../scripts/local-chain/gas.ts";
import { RAMP, aFullPolicy } from "../../../fixtures/aFullPolicy.ts";
import { aCollateralState, assetAt, deployHooks } from "../../../fixtures/deployHooks.ts";

const HOUR = 3_600;

describe("The demo's calls of the hooks", function () {
  this.timeout(120_000);

  it("H7 names each market, says what was done to it and why, and gives every call the phase's time", async () => {
    const connection = await network.create();
    const hooks = await deployHooks(connection, 2);
    const { adapter, steward, guardian, oracle, ids } = hooks;
    for (const [index, id] of ids.entries()) {
      await adapter.setState(assetAt(index), aCollateralState({ supplyCap: 1_000n, borrowCap: 500n }));
      await steward.setPolicy(id, aFullPolicy(await adapter.getAddress(), assetAt(index)));
    }
    const markets = ids.map((marketId, index) => ({ symbol: `M${index}`, asset: assetAt(index), marketId }));
    const multicall = await (await connection.ethers.deployContract("Multicall3")).getAddress();
    let phase = (await hooks.time.latest()) + HOUR;
    const stamp = async (): Promise<void> => {
      if ((await hooks.time.latest()) < phase) await hooks.time.setNextBlockTimestamp(phase);
    };
    const contracts = { steward, guardian, oracle, markets, pools: [] } as never;
    const callHooks = await createHookCaller(contracts, { connection, chainId: 31_337, stamp }, multicall);
    let round = 0;
    const hour = async (seconds = HOUR) => {
      phase += seconds;
      round += 1;
      await hooks.score({ score: 30_00, round });
      await hooks.score({ score: 1_00, round }, { market: 1 });
      return (await callHooks(round)).actions;
    };
    expect((await hour())[0]).to.deep.equal({
      market: "M0",
      by: "steward",
      what: "lowered the loan limit (LTV) of M0 from 80.0 % to 75.0 %",
      why: "its fall risk is 30.0 % ±0.0",
    });
    expect(await hooks.time.latest()).to.equal(phase);
    expect((await hour()).map(({ what }) => what)).to.include.members([
      "announced a liquidation threshold of 77.0 % for M0, now 83.0 %",
      "lowered the supply cap of M0 by 20.0 %",
    ]);
    expect(await hour(RAMP.notice)).to.deep.include({
      market: "M0",
      by: "steward",
      why: "the announced step is due",
      what: "lowered the liquidation threshold of M0 from 83.0 % to 82.5 %",
    });
  });

  it("names a call that exceeds the cap on fees, does not count it as done, and makes it once gas is cheaper", async () => {
    const connection = await network.create();
    const setGasPrice = holdGasPrice(connection.provider);
    const hooks = await deployHooks(connection);
    await hooks.steward.setPolicy(hooks.id, await hooks.stewardPolicy());
    const markets = [{ symbol: "WETH", asset: assetAt(0), marketId: hooks.id }];
    const multicall = await (await connection.ethers.deployContract("Multicall3")).getAddress();
    const chain = { connection, chainId: 31_337, stamp: () => Promise.resolve() };
    const callHooks = await createHookCaller({ ...hooks, markets, pools: [] } as never, chain, multicall);

    const playRound = async (round: number, gwei: number) => {
      await setGasPrice(gwei);
      await hooks.score({ score: 30_00, round });
      return callHooks(round);
    };

    const dear = await playRound(1, 20_000);
    expect(dear.actions).to.deep.equal([]);
    expect(dear.unsent.map(({ what }) => what)).to.deep.equal(["the steward's tighten for WETH"]);
    expect(dear.unsent[0]?.why).to.include("cap on fees of 1.0").and.include("--rpc.txfeecap");
    expect(await hooks.ltv()).to.equal(80_00n);

    expect((await playRound(2, 800)).unsent).to.deep.equal([]);
    expect(await hooks.ltv()).to.equal(75_00n);
    const [hash] = (await connection.ethers.provider.getBlock("latest"))!.transactions;
    expect((await connection.ethers.provider.getTransactionReceipt(hash!))?.gasPrice).to.equal(
      800n * 10n ** 9n,
    );
  });
});
