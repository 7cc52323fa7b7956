import { expect } from "chai";
import { MaxUint256 } from "ethers";
import { network } from "hardhat";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { aKeeper, deploySelling, openLoans } from "./aKeeper.ts";
import type { Selling } from "./aKeeper.ts";

const MINUTE = 60_000;
const REVERTING_CODE = "0x5f5ffd";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

describe("A keeper and a loan with something in its way", () => {
  let kept: Selling;
  beforeEach(async () => {
    kept = await networkHelpers.loadFixture(deploySelling);
    await kept.protect();
  });

  /** Anybody can supply in the borrower's name, and Aave makes it collateral. LINK costs USD 4. */
  async function giveLink(units: bigint): Promise<void> {
    const link = await kept.token("LINK");
    await link.mint(kept.stranger, units);
    await link.connect(kept.stranger).approve(kept.pool, MaxUint256);
    await kept.aave.pool.connect(kept.stranger).supply(link, units, kept.borrower, 0);
  }
  async function liquidate(): Promise<void> {
    const { aave, tokens, keeper, borrower } = kept;

    await (await kept.token("USDC")).connect(keeper).approve(kept.pool, MaxUint256);
    await aave.pool.connect(keeper).liquidationCall(tokens.WETH, tokens.USDC, borrower, MaxUint256, false);
  }

  const nameLink = () => kept.protect({ collaterals: [kept.tokens.WETH, kept.tokens.LINK] });
  const alertOnLink = () => [
    { pool: lowerHex(kept.pool), asset: lowerHex(kept.tokens.LINK), rule: "price-gap", isActive: true },
  ];

  async function fall(node = aKeeper(kept), usd = 130) {
    await kept.moveEther(usd);
    await node.look(MINUTE);
    return { ...node, isRepaid: (await kept.healthOf()) > 1.2 };
  }

  for (const units of [1n, 10n ** 18n, 5n * 10n ** 18n])
    for (const closing of ["has an LTV of 0", "is frozen"])
      it(`takes ${units} units of named collateral that ${closing} first, in the same transaction`, async () => {
        await giveLink(units);
        await nameLink();
        if (closing === "is frozen") await kept.aave.configurator.setReserveFreeze(kept.tokens.LINK, true);
        else await kept.aave.configurator.setReserveLtvzero(kept.tokens.LINK, true);

        const { isRepaid, keeper } = await fall();

        expect([isRepaid, keeper.state.repayments, keeper.state.problems]).to.deep.equal([true, 1, []]);
        expect(await (await kept.aToken("LINK")).balanceOf(kept.borrower)).to.equal(0n);
      });

  it("sells a larger collateral with an LTV of 0 on its way to the ether", async () => {
    await giveLink(100n * 10n ** 18n);
    await kept.supply(kept.stranger, "LINK", 1_000);
    await nameLink();
    await kept.aave.configurator.setReserveLtvzero(kept.tokens.LINK, true);
    await kept.exchange.open(kept.tokens.LINK, kept.tokens.USDC, 4, 1e5, 3_000);

    const { isRepaid, keeper } = await fall();

    expect(isRepaid).to.equal(true);
    expect(await (await kept.aToken("LINK")).balanceOf(keeper.state.account)).to.equal(0n);
    expect(keeper.state.gainUsd).to.be.above(10);
  });

  it("K7: names a larger collateral with an LTV of 0 that no route sells", async () => {
    await kept.supply(kept.borrower, "LINK", 100);
    await nameLink();
    await kept.aave.configurator.setReserveLtvzero(kept.tokens.LINK, true);

    const { isRepaid, advice } = await fall();

    expect(isRepaid).to.equal(false);
    expect(advice()).to.include("no route sells LINK");
  });

  it("K5: repays despite an alert on a gift of dust, but not on more, however low its price is said to be", async () => {
    await giveLink(10n ** 18n);
    const before = await networkHelpers.takeSnapshot();
    expect((await fall(aKeeper(kept, { alerts: alertOnLink }))).isRepaid).to.equal(true);

    await before.restore();
    await giveLink(1_000n * 10n ** 18n);
    await kept.setPrice("LINK", 0.0001);
    const { isRepaid, advice } = await fall(aKeeper(kept, { alerts: alertOnLink }));
    expect(isRepaid).to.equal(false);
    expect(advice()).to.include("a tripwire has tripped on LINK");
  });

  it("K7: names the unnamed collateral that Aave holds the loan back for, in its check and its metrics", async () => {
    await giveLink(1n);
    await kept.aave.configurator.setReserveFreeze(kept.tokens.LINK, true);

    const { isRepaid, advice, metrics, look } = await fall();

    expect(isRepaid).to.equal(false);
    expect(advice())
      .to.include("Due loans that cannot be repaid: 1")
      .and.include("before LINK, whose LTV is 0");
    expect(await metrics.text()).to.match(/breakwater_deleverager_loans\{state="blocked".* 1/);

    await kept.aave.pool.connect(kept.borrower).setUserUseReserveAsCollateral(kept.tokens.LINK, false);
    await look(MINUTE);
    expect([(await kept.healthOf()) > 1.2, advice()]).to.deep.equal([true, ""]);
  });

  it("K7: says that a loan stays due while the exchange pays too little, but not while its fee is still low", async () => {
    const { look, advice, metrics } = aKeeper(kept);
    const wait = async (usd: number): Promise<string> => {
      await kept.setPrice("WETH", usd);
      await kept.ether.moveTo(0.96 * usd);
      for (let looks = 0; looks < 3; looks++) await look(MINUTE);
      return advice();
    };

    expect(await wait(136), "at a health of 1.13").to.equal("");
    expect(await wait(125))
      .to.include("Loans that stay due: 1")
      .and.include("the exchange pays too little for WETH");
    expect(await metrics.text()).to.match(/breakwater_deleverager_loans\{state="overdue".* 1/);
  });

  it("K7: tells of a liquidation under terms for an hour, also if it came with the fall", async () => {
    const { look, advice, metrics, keeper } = aKeeper(kept);
    await look();

    await kept.moveEther(110);
    await liquidate();
    await look();

    expect(advice()).to.include(
      `liquidated under terms in the last hour: 1, the last that of ${lowerHex(kept.borrower.address)}`,
    );
    expect(await metrics.text()).to.match(/breakwater_deleverager_total\{outcome="liquidated".* 1/);
    await look(61 * MINUTE);
    expect([advice(), keeper.state.liquidated]).to.deep.equal(["", 1]);
  });

  it("N7: counts a liquidation once, although the endpoint first hides its log and then fails", async () => {
    const logs = { answer: undefined as unknown };
    const tamper = (method: string): unknown => {
      if (method === "eth_getLogs" && logs.answer instanceof Error) throw logs.answer;
      return method === "eth_getLogs" ? logs.answer : undefined;
    };
    const { look, advice, keeper } = aKeeper(kept, { tamper });
    await look();

    await kept.moveEther(110);
    await liquidate();

    const counts: [liquidated: number, isUnread: boolean][] = [];
    for (const answer of [[], new Error("The logs are down."), undefined, undefined]) {
      logs.answer = answer;
      await kept.connection.networkHelpers.mine();
      await look(MINUTE);
      counts.push([keeper.state.liquidated, advice().includes("logs could not be read")]);
    }
    expect(counts).to.deep.equal([
      [0, false],
      [0, true],
      [1, false],
      [1, false],
    ]);
  });

  it("K7: tells of a liquidation in a fall that came and went between two looks", async () => {
    const { look, advice, keeper } = aKeeper(kept);
    await look();

    await kept.setPrice("WETH", 110);
    await liquidate();
    await kept.setPrice("WETH", 200);
    await look();
    expect(keeper.state.due).to.equal(0);

    await look(MINUTE);
    expect(advice()).to.include("liquidated under terms in the last hour: 1");
  });

  for (const [symbol, isRestarted] of [
    ["WETH", false],
    ["WETH", true],
    ["USDC", false],
    ["USDC", true],
  ] as const)
    it(`K7: tells of a loan that has no price of ${symbol}${isRestarted ? " since its start" : ""}, and repays it once there is one`, async () => {
      const feed = kept.aave.feeds[symbol]!;
      const code = await ethers.provider.getCode(feed);
      const { look, advice, metrics } = aKeeper(kept, { settings: { gasFeed: kept.aave.feeds.LINK } });
      if (!isRestarted) await look();

      await kept.moveEther(130);
      await networkHelpers.setCode(feed, REVERTING_CODE);
      await look(MINUTE);

      expect(advice()).to.include(
        `the pool cannot tell: 1, such as that of ${lowerHex(kept.borrower.address)}`,
      );
      expect(await metrics.text()).to.match(/breakwater_deleverager_loans\{state="unreadable".* 1/);

      await networkHelpers.setCode(feed, code);
      await look(MINUTE);
      expect([(await kept.healthOf()) > 1.2, advice()]).to.deep.equal([true, ""]);
    });

  it("K7: stays ready beside a small loan that the pool cannot value", async () => {
    const [tiny] = await openLoans(kept, 1, 1);
    await kept.supply(tiny!, "LINK", 1);
    await networkHelpers.setCode(kept.aave.feeds.LINK!, REVERTING_CODE);

    const { look, keeper } = aKeeper(kept);
    await look();

    expect(keeper.state).to.deep.include({ borrowers: 2, unreadable: 0, problems: [] });
  });

  it("K7: stays ready beside strangers' loans that are tiny, pay no fee, or have withdrawn their allowance", async () => {
    await kept.deleverager.connect(kept.borrower).revoke();
    const [tiny] = await openLoans(kept, 1, 1);
    await kept.supply(tiny!, "LINK", 1);
    await kept.aave.configurator.setReserveFreeze(kept.tokens.LINK, true);
    await kept.protect({ maxFee: 1 });
    const { stranger } = kept;
    await kept.supply(stranger, "WETH", 100);
    await kept.borrow(stranger, "USDC", 10_000);
    await kept.protect({}, stranger);
    await (await kept.aToken("WETH")).connect(stranger).approve(kept.address, 0);

    const { look, keeper } = await fall(aKeeper(kept), 123);
    for (let looks = 0; looks < 4; looks++) await look(MINUTE);

    expect(keeper.state).to.deep.include({ due: 2, repayments: 0 });
    expect(keeper.check).to.deep.equal({ name: "deleverager", ok: true });
  });
});
