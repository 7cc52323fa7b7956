import { expect } from "chai";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { STATUS } from "../../fixtures/aScore.ts";
import { LOOP_MODE, REASON, WETH } from "../../fixtures/deployDeleverager.ts";
import { expectNearly } from "../../fixtures/nearly.ts";
import { deployKept } from "../jobs/deleverager/aKeeper.ts";
import type { Kept } from "../jobs/deleverager/aKeeper.ts";
import { readPoolView, spellObstacles } from "./aLoanView.ts";

describe("A loan's protection, as /api/loan gives it", function () {
  this.timeout(120_000);
  let connection: NetworkConnection;
  let kept: Kept;
  before(async () => {
    connection = await network.create();
  });
  beforeEach(async () => {
    kept = await connection.networkHelpers.loadFixture(deployKept);
  });
  const readPool = (who?: string, more = {}) => readPoolView(kept, more, who);
  const read = async (who?: string) => (await readPool(who)).protection!;
  const obstacles = async () => spellObstacles((await read()).obstacles);

  it("D6 names a grace period only while the contract keeps keepers waiting", async () => {
    await kept.protect();
    const giveGrace = kept.aave.configurator["setReservePause(address,bool,uint40)"];

    await giveGrace(kept.tokens.WETH, false, 3_000);
    expect((await obstacles()).join()).not.to.contain("GracePeriod");

    await giveGrace(kept.tokens.WETH, false, 4_000);
    expect((await obstacles()).join()).to.contain("GracePeriod");
  });

  it("gives the price at which the contract begins at today's score, and what it then takes", async () => {
    await kept.setScore(40_00);
    const { terms, offer } = await read();
    expect(terms).to.equal(null);
    expect(offer).to.include({ lowTriggerBps: 115_00, highTriggerBps: 130_00, maxFeeBps: 2_50 });
    const { triggerBps, starts, score, early, liquidation } = offer!.outlook;
    expect([triggerBps.now, score?.scoreBps]).to.deep.equal([122_50, 40_00]);
    expectNearly(liquidation.costUsd, 250, 0.01);
    await kept.protect({ maxFee: 2_50 });
    const start = starts[0]!.startUsd.now!;
    await kept.setPrice("WETH", start + 0.01);
    expect((await kept.quote()).reason).to.equal(REASON.healthy);
    await kept.setPrice("WETH", start - 0.01);
    const { repaid, taken } = await kept.quote();
    expectNearly(Number(repaid) / 1e6, early.repaidUsd, 3);
    expectNearly((Number(taken) / 1e18) * (start - 0.01) - Number(repaid) / 1e6, early.costUsd, 0.05);
    await kept.setScore(40_00, STATUS.stale);
    const { outlook } = await read();
    expect([outlook?.triggerBps.now, outlook?.score?.scoreBps]).to.deep.equal([115_00, null]);
  });

  it("offers terms below the loan's health at the highest score, and none at the brink", async () => {
    await kept.setScore(100_00);
    await kept.setPrice("WETH", 126);
    const { lowTriggerBps: lowTrigger, highTriggerBps: highTrigger } = (await read()).offer!;
    await kept.protect({ lowTrigger, highTrigger });
    expect((await kept.quote()).reason).to.equal(REASON.healthy);
    await kept.setPrice("WETH", 121.5);
    expect((await read()).offer).to.equal(null);
  });

  it("gives a loop a trigger that no score moves, and a price on either side", async () => {
    const { stranger, aave } = kept;
    await aave.pool.connect(stranger).setUserEMode(LOOP_MODE);
    await kept.supply(stranger, "wstETH", 100);
    await kept.borrow(stranger, "WETH", 96);
    const { outlook, lowTriggerBps, highTriggerBps, maxFeeBps } = (await read(stranger.address)).offer!;
    expect([lowTriggerBps, highTriggerBps, maxFeeBps, outlook.score]).to.deep.equal([
      102_34,
      102_34,
      50,
      null,
    ]);
    const moves = outlook.starts.map(({ name, priceUsd, startUsd }) => [name, startUsd.now! > priceUsd]);
    expect(moves).to.have.deep.members([
      ["WETH", true],
      ["wstETH", false],
    ]);
  });

  it("names all that keeps keepers out, not only the first", async () => {
    const { borrower, tokens, address, deleverager, aave } = kept;
    await kept.protect();
    expect(await obstacles()).to.deep.equal([]);
    await kept.supply(borrower, "WBTC", 1);
    await kept.borrow(borrower, "DAI", 100);
    expect(await obstacles()).to.deep.equal(["NotCovered WBTC DAI"]);
    expect((await read()).offer?.collaterals.map(({ asset }) => asset)).to.have.members(
      [tokens.WETH, tokens.WBTC].map(lowerHex),
    );
    await kept.protect({ collaterals: [tokens.WETH, tokens.WBTC], debts: [tokens.USDC, tokens.DAI] });
    await aave.configurator.setReserveLtvzero(tokens.WBTC, true);
    expect(await obstacles()).to.deep.equal(["(LtvZero WBTC)"]);
    const aWeth = (await kept.aToken("WETH")).connect(borrower);
    await aWeth.approve(address, WETH);
    expect(await obstacles()).to.include("LowAllowance WETH");
    await aWeth.approve(address, 0);
    await aave.configurator.setReserveFreeze(tokens.USDC, true);
    await deleverager.disable(tokens.DAI);
    await kept.time.increaseTo(kept.terms.expiry + 1);
    expect(await obstacles()).to.have.members([
      "Expired",
      "NoAllowance WETH",
      "AssetStopped USDC DAI",
      "(LtvZero WBTC)",
    ]);
  });

  it("does not take a failed read for an answer, and shows terms without a loan", async () => {
    await kept.protect({}, kept.stranger);
    expect((await read(kept.stranger.address)).terms).to.include({ lowTriggerBps: 115_00 });
    expect(await readPool(undefined, { deleverager: kept.multicall })).to.include({ protection: null });
    expect(await readPool(undefined, { deleverager: undefined })).to.not.have.property("protection");
    await kept.protect();
    await connection.networkHelpers.setCode(kept.aave.feeds.WETH!, "0x60006000fd");
    expect(await obstacles()).to.deep.equal(["Unread"]);
  });
});
