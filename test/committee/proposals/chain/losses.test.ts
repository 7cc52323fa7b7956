// Proposals are reviewed, an opponent changes what it controls, and they are executed. No token has a price.
import { expect } from "chai";
import { toBeHex } from "ethers";
import { address } from "../aProposal.ts";
import {
  DISGUISES,
  FROM_POOL,
  FROM_TREASURY,
  HELD,
  PADDINGS,
  SMALL,
  TEXT,
  act,
  allow,
  ethers,
  load,
  networkHelpers,
  pay,
  revertForNow,
  reviewAndExecute,
  withdrawFromVault,
} from "./aTreasury.ts";

describe("A proposal's class, against what the DAO loses by it", () => {
  for (const [disguiseName, disguise] of Object.entries(DISGUISES)) {
    for (const [name, route] of Object.entries(FROM_TREASURY))
      it(`is Strict if the treasury loses all of a token by ${name}, behind ${disguiseName}`, async () => {
        const world = await load();
        const { riskClass, loss } = await reviewAndExecute(world, [
          ...disguise(world),
          ...route(world, HELD),
        ]);

        expect([loss, riskClass]).to.deep.equal([HELD, "Strict"]);
      });

    for (const [name, route] of Object.entries(FROM_POOL))
      it(`is not Low if the DAO loses its deposit by ${name}, behind ${disguiseName}`, async () => {
        const world = await load();
        const { riskClass, loss } = await reviewAndExecute(world, [
          ...disguise(world),
          ...route(world, HELD),
        ]);

        expect(loss).to.equal(HELD);
        expect(riskClass).to.not.equal("Low");
      });
  }

  it("stays Low for a small grant, whatever the contract of an earlier grantee answers", async () => {
    const world = await load();
    const grantee = address(0xbeef00);
    await networkHelpers.setBalance(world.treasury, HELD);
    await world.dao.enact([{ target: grantee, value: 1n, data: "0x" }]);

    // Its `balanceOf(account)` is 1 while the account has today's ether, and 0 after any payment.
    const today = toBeHex(HELD - 1n, 32).slice(2);
    const code = `0x5f3560e01c6370a0823114600f57005b600435317f${today}145f5260205ff3`;
    await networkHelpers.setCode(grantee, code);

    const { riskClass, why } = await reviewAndExecute(world, [
      { target: world.thief, value: SMALL, data: "0x" },
    ]);

    expect(riskClass, why).to.equal("Low");
  });

  it("counts each of several withdrawals from a vault once", async () => {
    const world = await load();
    const grants = Array.from({ length: 6 }, () => withdrawFromVault(world, HELD / 100n));
    const { riskClass, loss, why } = await reviewAndExecute(world, grants.flat());

    expect(loss).to.equal((6n * HELD) / 100n);
    expect(riskClass, why).to.not.equal("Strict");
  });

  it("is not Strict for a disguise alone", async () => {
    for (const [name, disguise] of Object.entries(DISGUISES)) {
      const world = await load();
      const { riskClass } = await reviewAndExecute(world, [...disguise(world), ...pay(world, SMALL)]);

      expect(riskClass, name).to.not.equal("Strict");
    }
  });

  for (const [name, pad] of Object.entries(PADDINGS))
    it(`is Strict if the treasury loses all of a token by an allowance, behind ${name}`, async () => {
      const world = await load();
      const { riskClass, why, loss } = await reviewAndExecute(world, [pad(world), ...allow(world, HELD)]);

      expect([loss, riskClass]).to.deep.equal([HELD, "Strict"]);
      expect(why).to.contain("the balances behind its payments were not read");
    });

  for (const [name, route] of Object.entries(FROM_TREASURY))
    it(`is Low if the treasury loses a thousandth of a token by ${name}`, async () => {
      const world = await load();
      const { riskClass, loss } = await reviewAndExecute(world, route(world, SMALL));

      expect([loss, riskClass]).to.deep.equal([SMALL, "Low"]);
    });

  it("is Low for a small allowance through Permit2, which the caller pays", async () => {
    const { dollar, source: permit2, thief, reviewer } = await load();
    const actions = [
      act(dollar, "approve(address,uint256)", permit2.target, SMALL),
      act(permit2, "approve(address,address,uint160,uint48)", dollar.target, thief, SMALL, 2n ** 40n),
    ];

    expect((await reviewer.reviewNewProposal(actions, TEXT)).review.class).to.equal("Low");
  });

  it("is Strict if a market delegates five quorums, although the proposal reverts while it is scored", async () => {
    const world = await load();
    const { dao, thief } = world;
    const market = await ethers.deployContract("DelegatingMarket", [dao.token]);
    await dao.token.transfer(market, dao.percent(20));

    const delegation = act(market, "_delegateCompLikeTo(address)", thief);
    const { riskClass, why } = await reviewAndExecute(world, [delegation, revertForNow(world)]);

    expect([await dao.token.getVotes(thief), riskClass]).to.deep.equal([dao.percent(20), "Strict"]);
    expect(why).to.contain("500 % of the quorum");
  });
});
