import { expect } from "chai";
import { network } from "hardhat";
import { deploySuite } from "../fixtures/deploySuite.ts";
import { testParameters } from "../fixtures/testParameters.ts";

/** EIP-7825: the most gas that a transaction may use. */
const GAS_CAP = 16_777_216n;
/** The most that an oracle scores. */
const MARKETS = 64;

describe("deployBreakwater with as many markets as an oracle scores", () => {
  it("stays under the cap on a transaction's gas", async () => {
    const connection = await network.create();
    const given = await testParameters();
    const clones = <T>(entry: T) =>
      Object.fromEntries(Array.from({ length: MARKETS }, (_, i) => [`C${i}`, entry] as const));
    const suite = await deploySuite(connection, {
      ...given,
      reserves: { ...given.reserves, ...clones(given.reserves["WETH"]!) },
      steward: clones(given.steward["WETH"]!),
      guardian: clones(given.guardian["WETH"]!),
    });
    expect((await suite.oracle.marketIds()).length).to.equal(MARKETS);
    for (const { marketId, asset } of suite.markets) {
      expect((await suite.steward.policyOf(marketId)).asset).to.equal(asset);
      expect((await suite.guardian.policyOf(marketId)).asset).to.equal(asset);
    }
    const { provider } = connection.ethers;
    // Each block holds one transaction.
    let dearest = 0n;
    for (let number = await provider.getBlockNumber(); number > 0; number--) {
      const gasUsed = (await provider.getBlock(number))?.gasUsed ?? 0n;
      if (gasUsed > dearest) dearest = gasUsed;
    }
    expect(dearest).to.be.lessThan(GAS_CAP);
  }).timeout(900_000);
});
