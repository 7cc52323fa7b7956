import { expect } from "chai";
import { network } from "hardhat";
import { createHookCaller } from "../../../../scripts/demo/crisis/hooks.ts";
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
    const callHooks = await createHookCaller(contracts, { connection, stamp }, multicall);
    let round = 0;
    const hour = async (seconds = HOUR) => {
      phase += seconds;
      round += 1;
      await hooks.score({ score: 30_00, round });
      await hooks.score({ score: 1_00, round }, { market: 1 });
      return callHooks(round);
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
});
