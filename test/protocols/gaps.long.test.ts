import { expect } from "chai";
import { RUNG } from "../fixtures/deployHooks.ts";
import { acceptGap, addTimelock, startNode } from "./incidents.ts";
import { readAlertsLifting, sendLines } from "./owner.ts";
import { succeeds } from "./row.ts";
import { describeRows } from "./suite.ts";
import type { GuardedPool } from "./suite.ts";

const lift = async (guarded: GuardedPool, place = 0): Promise<void> =>
  sendLines(guarded, place, await readAlertsLifting(guarded, place));

describeRows("A lifting accepts only a gap that the DAO names", (open, name) => {
  /** The first collateral is frozen, because it trades at 30 % of the pool's price. */
  async function aFreeze() {
    const guarded = await open();
    const node = await startNode(guarded);
    await node.setMarket(0, 0.3);
    expect(await guarded.readRung()).to.equal(RUNG.freeze);

    return { guarded, node };
  }

  it("W6 freezes again after a lifting that names no gap, even with the budget's last order", async () => {
    const { guarded, node } = await aFreeze();

    await lift(guarded);
    await node.react();

    expect(await guarded.readRung()).to.equal(RUNG.freeze);
  });

  it("W6 leaves the market open once its price is right", async () => {
    const { guarded, node } = await aFreeze();
    await node.setMarket(0, 1);

    await lift(guarded);
    await node.react();

    expect([await guarded.readRung(), ...node.refused]).to.deep.equal([RUNG.none]);
  });

  for (const change of ["widens", "closes and returns"])
    it(`W6 bears a named gap, also after a restart, until it ${change}`, async () => {
      const { guarded, node } = await aFreeze();
      await acceptGap(guarded, 0, 30);
      await lift(guarded);
      await node.react();
      await node.restart();
      await node.react();
      expect([await guarded.readRung(), ...node.refused]).to.deep.equal([RUNG.none]);

      await node.setMarket(0, change === "widens" ? 0.1 : 1);
      if (change !== "widens") await node.setMarket(0, 0.3);

      // Where a freeze is the highest rung, the last order is kept for people.
      expect((await guarded.readRung()) === RUNG.freeze || node.refused.has(0)).to.equal(true);
    });

  it("W6 freezes again where the DAO has named a smaller gap, and another asset's", async () => {
    const { guarded, node } = await aFreeze();
    await acceptGap(guarded, 0, 80);
    await acceptGap(guarded, 1, 30);

    await lift(guarded);
    await node.react();

    expect(await guarded.readRung()).to.equal(RUNG.freeze);
  });

  it("W6 lends nothing against an asset that fell while another's lifting waited", async () => {
    const guarded = await open();
    const [, second] = guarded.pool.collaterals;
    const holder = await guarded.connection.ethers.provider.getSigner(10);
    await second.supply(holder, 80_000);
    const vote = await addTimelock(guarded, "Compound");
    const node = await startNode(guarded);

    await node.setMarket(0, 0.3);
    await node.setMarket(0, 1);
    const liftFirst = await vote(0);
    await node.setMarket(1, 0.3);
    await liftFirst();
    await node.react();

    expect(await succeeds(second.borrow(holder, 55_000))).to.equal(false);
    expect(await guarded.readRung(1)).to.equal(RUNG.freeze);
  });

  for (const isNamedAfter of name === "comet" ? [false, true] : [])
    it(`W6 ${isNamedAfter ? "bears" : "freezes again for"} an unbacked mint ${isNamedAfter ? "before" : "after"} the proposal, although that rule has long stopped tripping`, async () => {
      const guarded = await open();
      const { connection, pool } = guarded;
      const token = await connection.ethers.getContractAt("DemoToken", pool.collaterals[0].asset);
      await token.mint(pool.owner, 10n ** 8n);
      const node = await startNode(guarded);
      await node.look(4_000);
      await node.look(4_000);

      if (!isNamedAfter) await acceptGap(guarded, 0, 100);
      await token.mint(pool.owner, 10n ** 14n);
      await node.react();
      await node.look(8 * 86_400);
      expect(await guarded.readRung()).to.equal(RUNG.freeze);

      if (isNamedAfter) await acceptGap(guarded, 0, 100);
      await lift(guarded);
      await node.react();

      expect(await guarded.readRung()).to.equal(isNamedAfter ? RUNG.none : RUNG.freeze);
    });

  if (["compoundV2", "venusCore", "venusIsolated"].includes(name))
    it("W6 restores a freeze by hand that a routine call has undone", async () => {
      const guarded = await open();
      const node = await startNode(guarded);
      await guarded.order(RUNG.freeze);
      await node.look(70);

      // By then the order is too old to be found again.
      await guarded.connection.networkHelpers.mine(400);
      await node.look(70);
      await sendLines(guarded, 0, (await readAlertsLifting(guarded, 0)).slice(1));
      await node.look(70);

      expect(await guarded.readRung()).to.equal(RUNG.freeze);
    });
});
