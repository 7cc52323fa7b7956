import { expect } from "chai";
import { RUNG } from "../fixtures/deployHooks.ts";
import { succeeds } from "./row.ts";
import type { Account } from "./row.ts";
import { PROMISES, describeRows } from "./suite.ts";
import type { GuardedPool } from "./suite.ts";

/** A holder borrows all that it can against the restricted collateral. A bystander has a small loan against the other one. */
async function openLoans({ connection, pool }: GuardedPool) {
  const [holder, bystander] = (await connection.ethers.getSigners()).slice(10) as [Account, Account];
  const [restricted, other] = pool.collaterals;

  await other.supply(bystander, 50_000);
  await other.borrow(bystander, 10_000);
  await restricted.supply(holder, 99_900);
  await pool.enterEMode?.(holder);
  for (let usd = 64_000; usd >= 1_000; usd /= 2) await succeeds(restricted.borrow(holder, usd));

  /** Tries a call, and takes it back. */
  async function isPossible(act: () => Promise<unknown>): Promise<boolean> {
    const before = await connection.networkHelpers.takeSnapshot();

    return succeeds(act()).finally(() => before.restore());
  }

  async function liquidateAt(share: number): Promise<void> {
    await restricted.setPrice(share * restricted.usd);
    await restricted.liquidate(holder);
  }

  /** The loan's health as the pool itself enforces it: the share of the price at which a liquidation begins to work. */
  async function findLiquidationPrice(): Promise<number> {
    let share = 0.8;
    for (let step = 0.16; step > 0.002; step /= 2)
      if (await isPossible(() => liquidateAt(share + step))) share += step;

    return share;
  }

  const actions = {
    borrow: () => other.borrow(bystander, 1_000),
    withdraw: () => other.withdraw(bystander, 1_000),
    redeem: async () => pool.withdrawLent?.(1_000),
    repay: () => restricted.repay(holder, 1_000),
    liquidate: () => liquidateAt(0.8),
  };

  async function listRefused(): Promise<string[]> {
    const refused: string[] = [];
    for (const [action, act] of Object.entries(actions)) if (!(await isPossible(act))) refused.push(action);

    return refused;
  }

  return { findLiquidationPrice, listRefused };
}

describeRows("No rung harms a sound loan", (open, name) => {
  it("brings no loan closer to its liquidation, and refuses honest users only what the row states", async () => {
    const guarded = await open();
    const { findLiquidationPrice, listRefused } = await openLoans(guarded);
    const usual = await findLiquidationPrice();
    expect(usual).to.be.within(0.81, 0.999);

    const start = await guarded.connection.networkHelpers.takeSnapshot();
    const refused: Record<string, string[]> = {};

    for (const [key, rung] of Object.entries(RUNG).filter(([, one]) => guarded.rungs.includes(one))) {
      await guarded.order(rung);
      refused[key] = await listRefused();
      if (!refused[key].includes("liquidate")) expect(await findLiquidationPrice(), key).to.equal(usual);

      await start.restore();
    }

    expect(refused).to.deep.equal(PROMISES[name].refused);
  });
});
