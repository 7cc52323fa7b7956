import { expect } from "chai";
import { network } from "hardhat";
import { readScore } from "../../../../contracts/client.js";
import type { Chain } from "../../../../contracts/client.js";
import { aReport, mineNextRound } from "../../../fixtures/aReport.ts";
import { deployOracle } from "../../../fixtures/deployOracle.ts";

describe("The client of @breakwater/contracts", () => {
  it("R9 gives a score with its status, and none once it is stale, over ethers and viem", async () => {
    const { ethers, networkHelpers } = await network.create();
    const suite = await deployOracle(ethers, { markets: 2 });
    const oracle = await suite.oracle.getAddress();
    const [market = "", flagged = ""] = suite.marketIds;
    /** As a client of viem answers. */
    const viem: Chain = { call: async (request) => ({ data: await ethers.provider.call(request) }) };
    const read = async (id: string) => {
      const score = await readScore(ethers.provider, oracle, id);
      expect(await readScore(viem, oracle, id)).to.deep.equal(score);
      return score;
    };
    expect(await read(market)).to.deep.equal({ status: "unknown" });
    await mineNextRound(ethers, suite);
    const entry = (member: number, at: number) => ({ scoreBps: 1_234 + 10 * member, degraded: at === 1 });
    const report = await aReport(ethers, suite, { entry });
    await suite.oracle.submit(report);
    const observedAt = new Date(1_000 * Number(report.observedAt));
    const score = {
      observedAt,
      scoreBps: 1_254,
      spreadBps: 10,
      contributors: 5,
      round: Number(report.round),
    };
    expect(await read(market)).to.deep.equal({ status: "fresh", ...score });
    expect(await read(flagged)).to.deep.equal({ status: "degraded", ...score });
    await networkHelpers.time.increase(suite.options.maxAge + 60);
    expect(await read(market)).to.deep.equal({ status: "stale", observedAt });
  });

  it("refuses what is no market's id, and an address without an oracle", async () => {
    const { ethers } = await network.create();
    const [{ address } = { address: "" }] = await ethers.getSigners();
    const answerTo = (id: string) =>
      readScore(ethers.provider, address, id).then(
        () => "an answer",
        (error: unknown) => (error as Error).message,
      );
    expect(await answerTo("WETH")).to.match(/^A market's id is 0x and 64 hexadecimal digits, not "WETH"/);
    expect(await answerTo(`0x${"12".repeat(32)}`)).to.equal(
      `There is no RiskOracle at ${address} on this chain.`,
    );
  });
});
