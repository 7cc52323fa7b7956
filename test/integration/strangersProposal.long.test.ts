import { expect } from "chai";
import { network } from "hardhat";
import { FIVE } from "../committee/jobs/tripwires/watchingNodes.ts";
import { STRANGER, call } from "../committee/proposals/aProposal.ts";
import { HOUR, beginHourAfter, eventually } from "../fixtures/committee/aCommittee.ts";
import { deployGovernedChain, startGovernedCommittee } from "../fixtures/committee/aGovernedCommittee.ts";
import { CLASS } from "../fixtures/deployGovernance.ts";
import type { Action, Proposal } from "../fixtures/deployGovernance.ts";

const SIGNATURES = [
  "f(uint8[999999999])",
  `f(${"(".repeat(3_000)}uint8${")".repeat(3_000)})`,
  "f(()[9999][9999])",
];

const carry = (target: string, signature: string): Action => ({
  target,
  data: call("queueTransaction(address,uint256,string,bytes,uint256)", STRANGER, 0, signature, "0x", 0),
});

describe("Real nodes that meet a proposal with an enormous signature", function () {
  this.timeout(300_000);

  it("sign their round, score the other proposal, and give it no Low class", async () => {
    const world = await deployGovernedChain(await network.create());
    const { dao, chain } = world;
    const harmless = await world.proposeHarmless();

    const hostile: Proposal[] = [];
    for (const target of [await dao.timelock.getAddress(), STRANGER])
      for (const signature of SIGNATURES)
        hostile.push(await dao.propose([carry(target, signature)], "# Routine"));

    const committee = await startGovernedCommittee(world, FIVE);
    try {
      await beginHourAfter(chain, await dao.opensAt(hostile.at(-1)!));
      const round = BigInt(Math.floor((await dao.time.latest()) / HOUR));
      const readRisks = () =>
        Promise.all([harmless, ...hostile].map(({ id }) => dao.governor.proposalRisk(id)));
      await eventually("all classes are fixed", async () =>
        (await readRisks()).every(({ isFinal }) => isFinal),
      );
      await eventually(
        "the markets are scored",
        async () => (await chain.oracle.score(chain.marketIds[0]!))[0].round === round,
      );

      const [ofHarmless, ...ofHostile] = (await readRisks()).map((risk) => risk.class);
      expect(ofHarmless).to.equal(CLASS.low);
      expect(ofHostile).not.to.include(CLASS.low);
    } finally {
      await committee.close();
    }
  });
});
