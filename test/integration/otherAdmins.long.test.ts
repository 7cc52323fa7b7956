import { expect } from "chai";
import { network } from "hardhat";
import { aReport, mineNextRound } from "../fixtures/aReport.ts";
import { someMembers } from "../fixtures/deployOracle.ts";
import { deploySuite } from "../fixtures/deploySuite.ts";

const connection = await network.create({ override: { gas: 16_000_000n } });
const { ethers, networkHelpers } = connection;

const fixture = async () => {
  const suite = await deploySuite(connection);
  const { aave, signing, oracle, steward, idOf } = suite;
  const token = (symbol: string): string => aave.tokens[symbol]!;
  /** Rounds of one score, a loosening's wait apart, with the steward's calls after each. */
  const rounds = async (count: number, scoreBps: number, members?: number[]) => {
    for (let round = 0; round < count; round++) {
      await networkHelpers.time.increase(suite.parameters.steward["WETH"]!.ltv.loosenDelay);
      await report(scoreBps, members);
      for (const act of ["tighten", "executeLoosening", "queueLoosening"] as const) {
        await steward[act]([idOf("WETH"), idOf("WBTC")]);
      }
    }
  };
  const report = async (scoreBps: number, members?: number[]) => {
    await mineNextRound(ethers, signing);
    await oracle.submit(
      await aReport(ethers, signing, { ...(members && { members }), entry: () => ({ scoreBps }) }),
    );
  };
  const ltvOf = async (symbol: string) =>
    (await aave.dataProvider.getReserveConfigurationData(token(symbol))).ltv;
  return { ...suite, token, rounds, ltvOf, configurator: aave.configurator.connect(suite.dao) };
};
const load = () => networkHelpers.loadFixture(fixture);

describe("Other admins of a real Aave market", () => {
  it("H1 the DAO's cut of one LTV and its raise of another stand in calm, and again after a crisis", async () => {
    const { configurator, token, rounds, ltvOf } = await load();
    const ltvs = async () => [await ltvOf("WETH"), await ltvOf("WBTC")];
    await configurator.configureReserveAsCollateral(token("WETH"), 75_00, 83_00, 105_00);
    await configurator.configureReserveAsCollateral(token("WBTC"), 81_00, 85_00, 105_00);
    await rounds(3, 50);
    expect(await ltvs()).to.deep.equal([75_00n, 81_00n]);
    await rounds(1, 90_00);
    expect(await ltvs()).to.deep.equal([70_00n, 76_00n]);
    await rounds(5, 50);
    expect(await ltvs()).to.deep.equal([75_00n, 81_00n]);
  });
});

describe("A committee that the DAO has made smaller than its policies ask for", () => {
  const THREE = [0, 1, 2];

  it("H3 still has the steward give back what it took", async () => {
    const { committee, dao, rounds, ltvOf } = await load();
    await rounds(1, 90_00);
    expect(await ltvOf("WETH")).to.equal(75_00);
    await committee.connect(dao).configure(someMembers(4, 3), 1, 2, 3);
    await rounds(4, 50, THREE);
    expect(await ltvOf("WETH")).to.equal(80_00);
  });
});
