// The invariants of holds, after any sequence of what a quorum, an admin and a stranger can do. They need the real pools.
import { expect } from "chai";
import { ACTION } from "../../committee/jobs/tripwires/holds/order.ts";
import { HOURS_PER_WEEK } from "../fixtures/aHoldOrder.ts";
import { createDice } from "../simulator/dice.ts";
import { succeeds } from "./row.ts";
import { PROMISES, describeRows } from "./suite.ts";
import type { GuardedPool } from "./suite.ts";

const SEEDS = [1, 2];
const STEPS = 50;
const HOUR_S = 3_600;
const PROBE_S = 300;

/** Resolves with the seconds in which a loan that is due could not be liquidated. */
async function play(guarded: GuardedPool, seed: number): Promise<number> {
  const { connection, pool, holds, orderHold, readRung, markets } = guarded;
  const { ethers, networkHelpers } = connection;
  const [asset, other] = pool.collaterals;
  const dice = createDice(seed);

  const [due, debtor] = [await ethers.provider.getSigner(10), await ethers.provider.getSigner(11)];
  await other.supply(due, 100_000);
  await other.borrow(due, 60_000);
  if (asset.borrowItself && seed % 2 === 0) {
    await asset.supply(debtor, 100_000);
    await asset.borrowItself(debtor, 1_000);
  }

  const canLiquidate = async (): Promise<boolean> => {
    const snapshot = await networkHelpers.takeSnapshot();
    await other.setPrice(0.65 * other.usd);
    const isOpen = await succeeds(other.liquidate(due));
    await snapshot.restore();

    return isOpen;
  };

  const settings = await pool.readSettings();
  let stoppedS = 0;

  for (let step = 0; step < STEPS; step++) {
    const action = dice.pick([ACTION.holdTooHigh, ACTION.holdTooLow, ACTION.holdTooLow, ACTION.end]);
    const place = dice.pick([0, 1]);
    if (await succeeds(orderHold(action, place)))
      expect(await holds.isInForce(markets[place]!.id), `seed ${seed}`).to.equal(action !== ACTION.end);
    expect([await readRung(0), await readRung(1)], `L5, seed ${seed}`).to.deep.equal([0n, 0n]);

    for (let probes = dice.pick([0, 1, 2, 6]); probes > 0; probes--) {
      await networkHelpers.time.increase(PROBE_S);
      await holds.connect(due).endHolds();
      if (!(await canLiquidate())) stoppedS += PROBE_S;

      const now = await networkHelpers.time.latest();
      for (const { id } of markets) {
        const until = Number((await holds.holdOf(id)).until);
        if (until !== 0) expect(until - now, `L2, seed ${seed}`).to.be.within(0, HOUR_S);
      }
    }
  }

  await networkHelpers.time.increase(HOUR_S);
  await holds.connect(due).endHolds();
  expect(await pool.readSettings(), `L4, seed ${seed}`).to.deep.equal(settings);

  await networkHelpers.time.increase(HOUR_S / 4 + 1);
  expect(await canLiquidate(), `L2, seed ${seed}`).to.equal(true);
  return stoppedS;
}

describeRows("Holds under a lying quorum", (open, name) => {
  if (PROMISES[name].hold.stops === undefined) return;

  it("L2 L3 L4 L5 end, keep to the budget, change no rung and leave nothing behind", async function () {
    this.timeout(600_000);

    for (const seed of SEEDS)
      expect(await play(await open(), seed), `L3, seed ${seed}`).to.be.within(
        HOUR_S,
        HOURS_PER_WEEK * HOUR_S,
      );
  });
});
