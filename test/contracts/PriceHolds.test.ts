import { expect } from "chai";
import { ZeroHash } from "ethers";
import { ACTION } from "../../committee/jobs/tripwires/holds/order.ts";
import type { HoldOrder } from "../../committee/jobs/tripwires/holds/order.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { HOURS_PER_WEEK, aSignedHold } from "../fixtures/aHoldOrder.ts";
import { RUNG, UNUSED_RUNG, aGuardianPolicy } from "../fixtures/deployHooks.ts";
import { succeeds } from "../protocols/row.ts";
import { createDice } from "../simulator/dice.ts";
import { openRow } from "../protocols/suite.ts";
import type { GuardedPool, WorldOf } from "../protocols/suite.ts";

const HOUR_S = 3_600;

describe("AaveV3HoldingAdapter", function () {
  this.timeout(120_000);
  let guarded: GuardedPool;
  let aave: WorldOf<"aave">;
  let marketId: Hex;

  beforeEach(async () => {
    guarded = await openRow("aave");
    aave = guarded.pool.world as WorldOf<"aave">;
    marketId = guarded.markets[0]!.id;
  });

  const sign = (given: Partial<HoldOrder> = {}, members?: readonly number[]) =>
    aSignedHold(guarded.signing, guarded.holds, { marketId, action: ACTION.holdTooHigh, ...given }, members);
  const submit = async (...args: Parameters<typeof sign>) =>
    guarded.holds.submitHold(...(await sign(...args)));
  const isPaused = async (symbol = "WBTC"): Promise<boolean> =>
    aave.dataProvider.getPaused(aave.tokens[symbol]!);
  const readGraceLeft = async (symbol: string): Promise<number> =>
    Math.max(
      0,
      Number(await aave.pool.getLiquidationGracePeriod(aave.tokens[symbol]!)) -
        (await guarded.connection.networkHelpers.time.latest()),
    );

  async function setCeiling(ceiling: bigint): Promise<void> {
    const { guardian, pauseAdapter, pool } = guarded;
    await guardian.setPolicy(marketId, {
      ...aGuardianPolicy(await pauseAdapter.getAddress(), pool.collaterals[0].asset),
      target: pool.address,
      rungs: [UNUSED_RUNG, UNUSED_RUNG, UNUSED_RUNG, UNUSED_RUNG],
      emergency: { ceiling, signers: 5, operators: 3, budget: 2, validity: HOUR_S },
    });
  }

  it("reverts with BudgetOutOfRange below two hours, and above a day", async () => {
    for (const hours of [1, 25])
      await expect(
        guarded.connection.ethers.deployContract("AaveV3HoldingAdapter", [
          aave.providerAddress,
          guarded.guardian,
          [],
          hours,
        ]),
      )
        .to.be.revertedWithCustomError(guarded.holds, "BudgetOutOfRange")
        .withArgs(hours);
  });

  it("L1 refuses an order that is short of a quorum, altered, used, expired or valid for too long", async () => {
    const { guardian, holds, signing } = guarded;
    const now = BigInt(await signing.now());
    const [order, signatures] = await sign();

    await expect(submit({}, [0, 1, 2, 4])).to.be.revertedWithCustomError(guardian, "TooFewSigners");
    for (const change of [
      { action: ACTION.holdTooLow },
      { kept: [1n] },
      { isOwed: true },
      { marketId: guarded.markets[1]!.id },
    ])
      await expect(holds.submitHold({ ...order, ...change }, signatures)).to.be.revertedWithCustomError(
        guardian,
        "InvalidSignature",
      );
    await expect(submit({ committeeDigest: ZeroHash as Hex })).to.be.revertedWithCustomError(
      guardian,
      "WrongCommittee",
    );
    await expect(submit({ validUntil: now - 1n })).to.be.revertedWithCustomError(guardian, "OrderExpired");
    await expect(submit({ validUntil: now + 7_200n })).to.be.revertedWithCustomError(
      guardian,
      "OrderValidTooLong",
    );

    await holds.submitHold(order, signatures);
    await expect(holds.submitHold(order, signatures))
      .to.be.revertedWithCustomError(guardian, "WrongNonce")
      .withArgs(0, 1);
  });

  it("L1 L3 takes a hold only where members may freeze, and a Keep order only where they may pause", async () => {
    await setCeiling(RUNG.ltvZero);
    await expect(submit())
      .to.be.revertedWithCustomError(guarded.holds, "NoAuthority")
      .withArgs(marketId, RUNG.freeze);

    await setCeiling(RUNG.freeze);
    await submit();
    await expect(submit({ action: ACTION.keep, kept: [...(await guarded.holds.heldSwitches())] }))
      .to.be.revertedWithCustomError(guarded.holds, "NoAuthority")
      .withArgs(marketId, RUNG.pause);
  });

  it("L1 takes no hold once the guardian's authority has ended", async () => {
    await guarded.connection.networkHelpers.time.increaseTo(
      (await guarded.guardian.authorityUntil(marketId)) + 1n,
    );

    await expect(submit()).to.be.revertedWithCustomError(guarded.holds, "NoAuthority");
  });

  it("L2 lets anybody end a hold at once when the guardian is disabled on its market", async () => {
    await submit();
    await guarded.guardian.disable(marketId);
    await expect(submit()).to.be.revertedWithCustomError(guarded.holds, "NoAuthority");

    await guarded.holds.endHolds();
    expect([await isPaused(), await guarded.holds.heldMarkets()]).to.deep.equal([false, []]);
  });

  it("L3 spends the time of overlapping holds once, and has it again after a week", async () => {
    const { connection, holds, orderHold } = guarded;
    let renewals = 0;

    while (await succeeds(orderHold(ACTION.holdTooHigh))) {
      await orderHold(ACTION.holdTooHigh, 1);
      await connection.networkHelpers.time.increase(HOUR_S);
      renewals++;
    }
    expect([renewals, await holds.nextHoldUntil()]).to.deep.equal([HOURS_PER_WEEK, 0n]);

    await connection.networkHelpers.time.increase(7 * 24 * HOUR_S);
    await setCeiling(RUNG.pause);
    await expect(submit()).to.emit(holds, "HoldOrdered");
  });

  it("L4 lets the brake or the timelock keep a switch, and nobody else", async () => {
    const { connection, holds } = guarded;
    const stranger = await connection.ethers.provider.getSigner(15);
    await submit();
    const held = [...(await holds.heldSwitches())];

    await expect(holds.connect(stranger).keepSwitches(held)).to.be.revertedWithCustomError(
      holds,
      "OnlyDisabler",
    );
    await holds.keepSwitches(held);
    await submit({ action: ACTION.end });

    expect([await isPaused(), await guarded.readRung()]).to.deep.equal([true, RUNG.none]);
  });

  it("L4 does not set again, when another hold ends, what an admin has opened", async () => {
    await submit();
    await guarded.orderHold(ACTION.holdTooHigh, 1);
    await guarded.pool.setHeldSwitch!(false);

    await guarded.orderHold(ACTION.end, 1);
    expect([await isPaused(), await isPaused("WETH")]).to.deep.equal([false, false]);
    expect(await guarded.holds.isInForce(marketId)).to.equal(false);
  });

  it("L4 shortens no grace period of another admin", async () => {
    const setGrace = aave.configurator["setReservePause(address,bool,uint40)"];
    await setGrace(aave.tokens["USDC"]!, false, 1_000);
    await submit({ action: ACTION.holdTooLow });
    await setGrace(aave.tokens["DAI"]!, false, 3 * HOUR_S);
    expect(await readGraceLeft("USDC")).to.be.above(3_500);

    await submit({ action: ACTION.end });
    expect(await readGraceLeft("USDC")).to.be.above(900);
    expect(await readGraceLeft("DAI")).to.be.above(2 * HOUR_S);
  });

  it("is not in force once an admin has ended a grace period that it needs", async () => {
    await submit({ action: ACTION.holdTooLow });
    expect(await guarded.holds.isInForce(marketId)).to.equal(true);

    await aave.configurator.disableLiquidationGracePeriod(aave.tokens["USDC"]!);
    expect(await guarded.holds.isInForce(marketId)).to.equal(false);
  });

  it("L4 leaves exactly the grace period that holds and pauses need, in any order of events", async () => {
    const { connection, pool, holds, markets } = guarded;
    const { time } = connection.networkHelpers;
    const borrower = await connection.ethers.provider.getSigner(10);
    await pool.collaterals[0].supply(borrower, 100_000);
    await pool.collaterals[0].borrowItself!(borrower, 1_000);
    const dice = createDice(1);
    let repayingUntil = 0;

    for (let step = 0; step < 60; step++) {
      const wasPaused = await isPaused();
      const action = dice.pick([ACTION.holdTooHigh, ACTION.holdTooLow, ACTION.end, ACTION.end]);
      await submit({ marketId: dice.pick(markets).id, action, isOwed: dice.pick([false, false, true]) });
      const now = await time.latest();
      if (wasPaused && !(await isPaused())) repayingUntil = now + 900;

      const running = await Promise.all((await holds.heldMarkets()).map((id) => holds.holdOf(id)));
      const ends = running.flatMap(({ isTooLow, isOwed, until }) =>
        isTooLow || isOwed ? Number(until) : [],
      );
      for (const symbol of ["WBTC", "WETH", "USDC"])
        if (!(await isPaused(symbol)))
          expect(await readGraceLeft(symbol), `${symbol} at step ${step}`).to.equal(
            Math.max(now, repayingUntil, ...ends) - now,
          );

      await time.increase(dice.pick([1, 60, 500]));
    }
  });

  it("L4 H7 leaves its grace period to run out if a liquidation threshold has changed beneath it", async () => {
    await submit({ action: ACTION.holdTooLow });
    await aave.configurator.configureReserveAsCollateral(aave.tokens["LINK"]!, 30_00, 40_00, 105_00);

    await submit({ action: ACTION.end });
    expect(await readGraceLeft("WETH")).to.be.above(3_500);
  });

  it("L5 shows no rung for its own pause, and leaves a pause that members have ordered meanwhile", async () => {
    await submit();
    expect([await isPaused(), await guarded.readRung()]).to.deep.equal([true, RUNG.none]);

    await guarded.order(RUNG.pause);
    await submit({ action: ACTION.end });
    expect([await isPaused(), await guarded.readRung()]).to.deep.equal([true, RUNG.pause]);
  });

  it("gives a grace period after a pause only where somebody could not repay", async () => {
    const { connection, pool } = guarded;
    await submit();
    await submit({ action: ACTION.end });
    expect(await readGraceLeft("WETH")).to.equal(0);

    const borrower = await connection.ethers.provider.getSigner(10);
    await pool.collaterals[0].supply(borrower, 100_000);
    await pool.collaterals[0].borrowItself!(borrower, 1_000);
    await submit();
    await submit({ action: ACTION.end });
    expect([await readGraceLeft("WETH"), await readGraceLeft("WBTC")]).to.deep.equal([900, 900]);
  });
});
