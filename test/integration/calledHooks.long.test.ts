import { expect } from "chai";
import { network } from "hardhat";
import { callHooks } from "../../committee/jobs/hooks/call-hooks.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import { aHookCallerOn } from "../fixtures/committee/aHookCaller.ts";
import { deploySuite } from "../fixtures/deploySuite.ts";

const connection = await network.create();

describe("A node that calls the hooks on the real Aave", function () {
  this.timeout(240_000);

  it("H2 G2 tightens one reserve on a warning, and takes its LTV away when it stands high for two rounds", async () => {
    const suite = await deploySuite(connection);
    const { aave, markets } = suite;
    const deps = await aHookCallerOn(connection, suite);
    const ltv = async () => (await aave.dataProvider.getReserveConfigurationData(aave.tokens["WETH"]!)).ltv;
    const round = async (scoreBps: number) => {
      await suite.report((market) => (market === "WETH" ? { scoreBps } : { scoreBps: 50 }));
      return callHooks(
        markets.map(({ marketId }) => lowerHex(marketId)),
        0n,
        deps,
      );
    };
    expect(await round(50)).to.deep.equal({ sent: [], undone: [] });
    const { sent, undone } = await round(30_00);
    expect(sent.map(({ act, marketIds }) => [act, marketIds])).to.deep.equal([
      ["tighten", [lowerHex(suite.idOf("WETH"))]],
    ]);
    expect(undone).to.deep.equal([]);
    expect(await ltv()).to.equal(75_00n);
    await round(90_00);
    const second = await round(90_00);
    expect(second.sent.flatMap(({ actions }) => actions.map(({ by }) => by))).to.include("guardian");
    expect(await ltv()).to.equal(0n);
  });
});
