import { expect } from "chai";
import { RUNG } from "../fixtures/deployHooks.ts";
import { LEAST_USD, exhaust } from "./row.ts";
import { PROMISES, describeRows } from "./suite.ts";
import type { GuardedPool } from "./suite.ts";

/** What a holder has in the pool before the price triples. */
interface Holder {
  readonly mispricedUsd: number;
  readonly soundUsd: number;
  readonly debtUsd: number;
}

const HOLDERS: readonly Holder[] = [
  { mispricedUsd: 100_000, soundUsd: 0, debtUsd: 0 },
  { mispricedUsd: 100_000, soundUsd: 0, debtUsd: 60_000 },
  { mispricedUsd: 40_000, soundUsd: 60_000, debtUsd: 60_000 },
];

/** The most that a holder takes beyond what it owns, whichever of the pool's calls it begins with. */
async function measureLoss(
  { connection, pool, order }: GuardedPool,
  holder: Holder,
  isInEMode: boolean,
  rung: bigint,
): Promise<number> {
  const [mispriced, sound] = pool.collaterals;
  const account = await connection.ethers.provider.getSigner(10);

  await mispriced.supply(account, holder.mispricedUsd);
  if (holder.soundUsd > 0) await sound.supply(account, holder.soundUsd);
  if (isInEMode) await pool.enterEMode?.(account);
  if (holder.debtUsd > 0) await mispriced.borrow(account, holder.debtUsd);

  await mispriced.setPrice(3 * mispriced.usd);
  if (rung !== RUNG.none) await order(rung);

  const calls = [
    mispriced.borrow,
    sound.withdraw,
    ...sound.otherExits,
    mispriced.withdraw,
    ...mispriced.otherExits,
  ];
  const ownedUsd = holder.mispricedUsd + holder.soundUsd - holder.debtUsd;
  const frozen = await connection.networkHelpers.takeSnapshot();
  let lossUsd = 0;

  // Without a freeze, one order of calls is enough to show a loss.
  for (const first of rung === RUNG.none ? calls.slice(0, 1) : calls) {
    let takenUsd = await exhaust(first, account);
    if (takenUsd > 0) for (const call of calls) takenUsd += await exhaust(call, account);

    lossUsd = Math.max(lossUsd, takenUsd - ownedUsd);
    await frozen.restore();
  }
  return lossUsd;
}

describeRows("A freeze stops the loss", (open, name) => {
  const { leak, otherLeak, sharedLoss } = PROMISES[name];

  async function measureWorstLoss(rung: bigint): Promise<number> {
    const { pool } = await open();
    const losses: number[] = [];

    for (const holder of HOLDERS.filter(({ soundUsd }) => soundUsd === 0 || pool.hasSharedLoans))
      for (const isInEMode of pool.enterEMode ? [false, true] : [false]) {
        const lossUsd = await measureLoss(await open(), holder, isInEMode, rung);

        // No exception covers a new loan.
        if (holder.debtUsd === 0) expect(lossUsd, "by a holder without a loan").to.equal(0);
        losses.push(lossUsd);
      }

    return Math.max(...losses);
  }

  it("loses over USD 100,000 to a tripled price without a freeze", async () => {
    expect(await measureLoss(await open(), HOLDERS[0]!, false, RUNG.none)).to.be.above(100_000);
  });

  it(`loses USD ${leak?.usd ?? 0} during a freeze`, async () => {
    expect(await measureWorstLoss(RUNG.freeze)).to.equal(leak?.usd ?? 0);
  });

  if (leak?.isStoppedByPause)
    it("loses nothing during a pause", async () => {
      expect(await measureWorstLoss(RUNG.pause)).to.equal(0);
    });

  it(`loses USD ${sharedLoss?.usd ?? 0} to a holder without a loan, while an honest loan stands`, async () => {
    const guarded = await open();
    const { connection, pool } = guarded;
    const [mispriced] = pool.collaterals;
    const honest = await connection.ethers.provider.getSigner(11);
    await mispriced.supply(honest, 100_000);
    await mispriced.borrow(honest, 60_000);

    let lossUsd = await measureLoss(guarded, HOLDERS[0]!, false, RUNG.freeze);
    lossUsd += (await pool.spreadBadDebt?.(await connection.ethers.provider.getSigner(12))) ?? 0;

    expect(Math.round(lossUsd)).to.be.closeTo(sharedLoss?.usd ?? 0, LEAST_USD);
  });

  async function measureOtherAttack(rung: bigint): Promise<number> {
    const { connection, pool, order } = await open();
    const attack = await pool.prepareOtherAttack!(await connection.ethers.provider.getSigner(10));

    await pool.collaterals[0].setPrice(3 * pool.collaterals[0].usd);
    await order(rung);

    return Math.round(await attack());
  }

  if (otherLeak !== undefined)
    it(`loses USD ${otherLeak.usd} to the protocol's own kind of attack`, async () => {
      expect(await measureOtherAttack(RUNG.freeze)).to.be.closeTo(otherLeak.usd, LEAST_USD);
    });

  if (otherLeak?.isStoppedByPause)
    it("loses nothing to that attack during a pause", async () => {
      expect(await measureOtherAttack(RUNG.pause)).to.equal(0);
    });
});
