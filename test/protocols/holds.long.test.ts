import { expect } from "chai";
import { ACTION } from "../../committee/jobs/tripwires/holds/order.ts";
import { chooseHold } from "../../committee/jobs/tripwires/holds/stake.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import { aPoolConfig, aTimelineReader } from "../committee/page/timeline/aTimelineReader.ts";
import { findPool } from "../../committee/pool/protocols.ts";
import { HOURS_PER_WEEK, aSignedHold } from "../fixtures/aHoldOrder.ts";
import { RUNG } from "../fixtures/deployHooks.ts";
import { addressOf } from "../scripts/proposals/aReviewer.ts";
import { pinHead, plan } from "./owner.ts";
import { LEAST_USD, exhaust, succeeds } from "./row.ts";
import { PROMISES, describeRows } from "./suite.ts";
import type { GuardedPool } from "./suite.ts";

const HOUR_S = 3_600;
/** After a pause on Aave. */
const GRACE_S = 900;
const TOO_LOW = 0.65;

/** A loan of USD 60,000 against 100,000 of the first collateral. */
async function aLoan({ connection, pool }: GuardedPool, signer = 10) {
  const account = await connection.ethers.provider.getSigner(signer);
  await pool.collaterals[0].supply(account, 100_000);
  await pool.collaterals[0].borrow(account, 60_000);

  return account;
}

/** Somebody owes USD 60,000 of the first collateral, against 100,000 of the second. */
async function aDebtInIt({ connection: { ethers }, pool }: GuardedPool) {
  const [asset, sound] = pool.collaterals;
  const account = await ethers.provider.getSigner(11);
  await asset.supply(await ethers.provider.getSigner(12), 200_000);
  await sound.supply(account, 100_000);
  await asset.borrowItself!(account, 60_000);

  return account;
}

describeRows("A wrong price under a freeze and a hold", (open, name) => {
  const { stops, overpricedUsd, liquidatedUsd, cheapDebtUsd } = PROMISES[name].hold;

  /** Misprices the first collateral, and gives the orders that nodes would. */
  async function misprice({ pool, holds, order, orderHold }: GuardedPool, share: number): Promise<void> {
    const [asset] = pool.collaterals;
    await asset.setPrice(share * asset.usd);
    await order(RUNG.freeze);

    if (stops !== undefined && (await holds.wouldStop(share < 1, (await holds.debtOf(asset.asset)) > 0n)))
      await orderHold(share < 1 ? ACTION.holdTooLow : ACTION.holdTooHigh);
  }

  it(`lets the holder of an overpriced collateral take USD ${overpricedUsd}`, async () => {
    const guarded = await open();
    const [asset, sound] = guarded.pool.collaterals;
    const account = await guarded.connection.ethers.provider.getSigner(10);
    await asset.supply(account, guarded.pool.hasSharedLoans ? 40_000 : 100_000);
    if (guarded.pool.hasSharedLoans) await sound.supply(account, 60_000);
    await asset.borrow(account, 60_000);
    await misprice(guarded, 3);

    let takenUsd = 0;
    for (const call of [
      asset.borrow,
      sound.withdraw,
      asset.withdraw,
      ...sound.otherExits,
      ...asset.otherExits,
    ])
      takenUsd += await exhaust(call, account);

    expect(Math.max(0, takenUsd - 40_000)).to.equal(overpricedUsd);
  });

  it(`costs a sound borrower with an underpriced collateral USD ${liquidatedUsd}`, async () => {
    const guarded = await open();
    const [asset] = guarded.pool.collaterals;
    const account = await aLoan(guarded);
    await misprice(guarded, TOO_LOW);

    while (await succeeds(asset.liquidate(account)));

    // What the borrower can still take out shows what is left.
    await asset.setPrice(asset.usd);
    const repaidUsd = await exhaust(asset.repay, account);
    const leftUsd = (await exhaust(asset.withdraw, account)) - repaidUsd;

    if (stops === undefined) expect(40_000 - leftUsd).to.be.closeTo(liquidatedUsd!, 500);
    else expect(await succeeds(asset.liquidate(account))).to.equal(false);
  });

  if (cheapDebtUsd !== null)
    it(`lets whoever owes an underpriced asset take USD ${cheapDebtUsd}`, async () => {
      const guarded = await open();
      const [asset, sound] = guarded.pool.collaterals;
      const account = await aDebtInIt(guarded);
      await misprice(guarded, 1 / 3);

      let takenUsd = 0;
      for (const call of [asset.borrowItself!, sound.withdraw, sound.borrow, ...sound.otherExits])
        takenUsd += await exhaust(call, account);

      expect(Math.max(0, takenUsd - 40_000)).to.equal(cheapDebtUsd);
    });

  if (stops === undefined) return;

  it("L2 stops liquidations for an hour, leaves repaying open, and is then ended by anybody", async () => {
    const guarded = await open();
    const { connection, pool, holds, readRung } = guarded;
    const [asset] = pool.collaterals;
    const account = await aLoan(guarded);
    await misprice(guarded, TOO_LOW);

    await connection.networkHelpers.time.increase(HOUR_S - 60);
    await holds.connect(account).endHolds();
    expect(await succeeds(asset.liquidate(account))).to.equal(false);
    await asset.repay(account, LEAST_USD);

    await connection.networkHelpers.time.increase(60);
    await expect(holds.connect(account).endHolds()).to.emit(holds, "HoldEnded");
    await asset.setPrice(TOO_LOW * asset.usd);
    await asset.liquidate(account);
    expect(await readRung()).to.equal(RUNG.freeze);
  });

  it("L4 ends at once by order, and only when no other hold needs its switches", async () => {
    const guarded = await open();
    const [asset] = guarded.pool.collaterals;
    const account = await aLoan(guarded);
    await misprice(guarded, TOO_LOW);
    await guarded.orderHold(ACTION.holdTooLow, 1);

    await guarded.orderHold(ACTION.end);
    expect(await succeeds(asset.liquidate(account))).to.equal(false);

    await guarded.orderHold(ACTION.end, 1);
    await asset.liquidate(account);
  });

  it("L3 stops liquidations for no longer than its budget, however often it is renewed", async () => {
    const guarded = await open();
    const { connection, pool, holds, signing } = guarded;
    const [asset] = pool.collaterals;
    const account = await aLoan(guarded);
    await misprice(guarded, TOO_LOW);
    const start = await signing.now();

    do await connection.networkHelpers.time.increase(HOUR_S / 2);
    while (await succeeds(guarded.orderHold(ACTION.holdTooLow)));

    await expect(guarded.orderHold(ACTION.holdTooLow, 1)).to.be.revertedWithCustomError(
      holds,
      "HoldBudgetSpent",
    );
    expect((await signing.now()) - start).to.be.within(
      HOURS_PER_WEEK * HOUR_S - GRACE_S,
      HOURS_PER_WEEK * HOUR_S + 60,
    );
    await holds.endHolds();
    await asset.setPrice(TOO_LOW * asset.usd);
    await asset.liquidate(account);
  });

  /** The widest hold that the protocol has. */
  async function holdWidely(guarded: GuardedPool): Promise<void> {
    if (cheapDebtUsd !== null) await aDebtInIt(guarded);
    await guarded.orderHold(ACTION.holdTooLow);
  }

  it("L4 leaves the pool as it found it, with a pause that another admin had set", async () => {
    const guarded = await open();
    const { pool, orderHold } = guarded;
    if (cheapDebtUsd !== null) await aDebtInIt(guarded);
    await pool.setHeldSwitch!(true);
    const before = await pool.readSettings();

    await orderHold(ACTION.holdTooLow);
    expect(await pool.readSettings()).not.to.deep.equal(before);
    await orderHold(ACTION.holdTooHigh);
    await orderHold(ACTION.end);

    expect(await pool.readSettings()).to.deep.equal(before);
  });

  it("L4 leaves what a Keep order names", async () => {
    const guarded = await open();
    const { pool, holds, orderHold } = guarded;
    await holdWidely(guarded);
    const held = await pool.readSettings();

    await orderHold(ACTION.keep, 0, [...(await holds.heldSwitches())]);
    await orderHold(ACTION.end);

    expect(await pool.readSettings()).to.deep.equal(held);
  });

  it("is shown as ending by itself, and stays out of the proposal that lifts the freeze", async () => {
    const guarded = await open();
    const { connection, pool, guardian, markets } = guarded;
    const timeline = await aTimelineReader(
      connection,
      {
        pools: aPoolConfig(
          pool.address,
          (await findPool(lowerHex(pool.address), await pinHead(guarded)))!.protocol,
        ),
        hooks: { guardian: lowerHex(await guardian.getAddress()) },
      },
      { listMarkets: () => markets },
    );
    await guarded.order(RUNG.freeze);
    const before = (await timeline.read()).restrictions!;
    if (cheapDebtUsd !== null)
      await guarded.holds.submitHold(
        ...(await aSignedHold(guarded.signing, guarded.holds, {
          marketId: markets[0]!.id,
          action: ACTION.holdTooLow,
          isOwed: true,
        })),
      );
    else await guarded.orderHold(ACTION.holdTooLow);

    const now = (await timeline.read()).restrictions!;
    const added = now.filter(({ title }) => before.every((one) => one.title !== title));
    const listLines = (all: typeof now) => all.flatMap(({ ending }) => ending.proposal?.lines ?? []);
    expect(added.map(({ title }) => title).join()).to.contain("Liquidations");
    expect(added.filter(({ ending }) => !ending.sentence.includes("hold"))).to.deep.equal([]);
    expect(listLines(now)).to.deep.equal(listLines(before));

    if (name !== "comet") return;
    await pool.setHeldSwitch!(false);
    expect((await timeline.read()).restrictions!.map(({ title }) => title).join()).not.to.contain(
      "Liquidations",
    );
  });

  it("makes a proposal that takes the adapter's rights fail, until it has ended", async () => {
    const guarded = await open();
    const { connection, holds } = guarded;
    await misprice(guarded, TOO_LOW);
    await expect(holds.requireNoHold()).to.be.revertedWithCustomError(holds, "HoldStands");

    await connection.networkHelpers.time.increase(HOUR_S);
    await expect(holds.requireNoHold()).to.emit(holds, "HoldEnded");
  });

  it("is ordered by the size of the debt, and not for dust", async () => {
    const guarded = await open();
    const { connection, pool, holds } = guarded;
    const [asset, sound] = pool.collaterals;
    const account = await connection.ethers.provider.getSigner(11);
    const market = { adapter: lowerHex(await holds.getAddress()), asset: lowerHex(asset.asset) };
    const choose = async (cashUsd: number) =>
      chooseHold(market, true, { cash: cashUsd / asset.usd, higherUsd: asset.usd }, await pinHead(guarded));

    expect([await choose(400), await choose(NaN)]).to.deep.equal([null, { isOwed: false }]);
    if (cheapDebtUsd === null) return;

    await asset.supply(account, 10_000);
    await sound.supply(account, 10_000);
    await asset.borrowItself!(account, 400);
    expect(await choose(9_600)).to.deep.equal({ isOwed: false });
    await asset.borrowItself!(account, 200);
    expect(await choose(9_400)).to.deep.equal({ isOwed: true });
  });

  if (name === "comet")
    it("leaves its flags out of a lifting that is written meanwhile", async () => {
      const guarded = await open();
      const { connection, pool, holds, readRung } = guarded;
      const condition = addressOf(await connection.ethers.deployContract("TermsCondition"));
      await misprice(guarded, TOO_LOW);
      const { actions } = await plan(guarded, ["unfreeze the pool"], { condition });

      await connection.networkHelpers.time.increase(5 * 24 * HOUR_S);
      await holds.endHolds();
      for (const { target, calldata } of actions)
        await pool.owner.sendTransaction({ to: target, data: calldata });
      expect(await readRung()).to.equal(RUNG.none);
    });

  it("L5 changes no rung, and leaves each raise as it would be without the hold", async () => {
    for (const rung of (await open()).rungs)
      for (const place of [0, 1]) {
        const plain = await open();
        if (cheapDebtUsd !== null) await aDebtInIt(plain);
        await plain.order(rung, place);
        const readAll = async () => [await plain.readRung(0), await plain.readRung(1)];
        const [rungs, settings] = [await readAll(), await plain.pool.readSettings()];

        const guarded = await open();
        await holdWidely(guarded);
        expect(await readAll()).to.deep.equal([RUNG.none, RUNG.none]);
        await guarded.order(rung, place);
        expect(await readAll(), `rung ${rung} on ${place}, in the hold`).to.deep.equal(rungs);

        await guarded.orderHold(ACTION.end);
        expect(await readAll()).to.deep.equal(rungs);
        expect(await guarded.pool.readSettings(), `rung ${rung} on ${place}`).to.deep.equal(settings);
      }
  });

  if (cheapDebtUsd !== null)
    it("keeps whoever owes an overpriced asset from being liquidated, also against other debts", async () => {
      const guarded = await open();
      const [asset, sound] = guarded.pool.collaterals;
      const account = await aDebtInIt(guarded);
      await sound.borrow(account, 5_000);
      await misprice(guarded, 1.5);
      expect(await succeeds(sound.liquidate(account))).to.equal(false);

      await guarded.orderHold(ACTION.end);
      await guarded.connection.networkHelpers.time.increase(GRACE_S + 1);
      await asset.setPrice(1.5 * asset.usd);
      await sound.liquidate(account);
    });

  if (PROMISES[name].otherLeak !== undefined)
    it("loses nothing to the protocol's own kind of attack", async () => {
      const guarded = await open();
      const attack = await guarded.pool.prepareOtherAttack!(
        await guarded.connection.ethers.provider.getSigner(10),
      );
      await misprice(guarded, 3);

      expect(await attack()).to.equal(0);
    });
});
