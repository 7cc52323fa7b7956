import { expect } from "chai";
import { Wallet, id, parseEther, toBeHex } from "ethers";
import { network } from "hardhat";
import { messageOf } from "../../../../committee/lib/errors.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { createLogger } from "../../../../committee/lib/logger.ts";
import { assembleKeeper } from "../../../../committee/jobs/deleverager/assemble.ts";
import { aConfig } from "../../../fixtures/committee/aConfig.ts";
import { LOOP_MODE } from "../../../fixtures/deployDeleverager.ts";
import { expectNearly } from "../../../fixtures/nearly.ts";
import { KEEPER, KEEPER_KEY, aKeeper, addEmptyOptIns, deploySelling, openLoans } from "./aKeeper.ts";
import type { Selling } from "./aKeeper.ts";

/** The loan of the fixture has a health of 1.08 at this price, and its trigger is 1.15. */
const FALLEN = 130;
const MINUTE = 60_000;

const connection = await network.create();
const { ethers, networkHelpers } = connection;

describe("A keeper without capital", () => {
  let kept: Selling;
  beforeEach(async () => {
    kept = await networkHelpers.loadFixture(deploySelling);
    await kept.protect();
  });
  const countSent = () => ethers.provider.getTransactionCount(KEEPER);
  const readRepayments = () => kept.deleverager.queryFilter(kept.deleverager.filters.Deleveraged());

  it("K1: leaves a healthy loan alone, and after a fall repays it from a flash loan, sells, and gains", async () => {
    const { look, keeper, metrics } = aKeeper(kept);
    await look();
    expect(await countSent(), "its executor").to.equal(1);
    const gasMoney = await ethers.provider.getBalance(KEEPER);

    await kept.moveEther(FALLEN);
    await look();

    expectNearly(await kept.healthOf(), 1.21, 0.001);
    const gainUsd = Number(await (await kept.token("USDC")).balanceOf(KEEPER)) / 1e6;
    const gasUsd = (Number(gasMoney - (await ethers.provider.getBalance(KEEPER))) / 1e18) * FALLEN;
    expectNearly(gainUsd, 44, 1);
    expect(gainUsd).to.be.above(gasUsd);
    expect(await (await kept.token("WETH")).balanceOf(KEEPER)).to.equal(0n);
    expect(keeper.state).to.deep.include({
      due: 0,
      repayments: 1,
      reverted: 0,
      gainUsd,
      problems: [],
      failure: null,
    });
    expect(await metrics.text()).to.match(/breakwater_deleverager_total\{outcome="repaid".* 1/);
  });

  it("finds its executor again without a store, and needs no feed for the price of gas", async () => {
    const first = aKeeper(kept);
    await first.look();

    await kept.moveEther(FALLEN);
    const { look, keeper } = aKeeper(kept, { settings: { gasFeed: undefined }, isSeatless: true });
    await look();

    expect(keeper.state).to.deep.include({ executor: first.keeper.state.executor, repayments: 1 });
    expect(await countSent()).to.equal(2);
  });

  it("K1: sends nothing in a dry run, or while gas or the sale cost more than the fee", async () => {
    await kept.moveEther(FALLEN);
    const lines: string[] = [];
    const log = createLogger("info", {}, { write: (line) => lines.push(line) });
    const dry = aKeeper(kept, { dryRun: true, log });
    await dry.look();
    expect(lines.join()).to.match(/deleverager.skipped.*"repaid":"3\d{3}.\d+ USDC","taken":"2\d.\d+ WETH"/);
    expect([dry.keeper.state.due, await countSent()]).to.deep.equal([1, 0]);

    // Gas is paid in a currency of USD 8,000.
    const tamper = (method: string) => (method === "eth_maxPriorityFeePerGas" ? toBeHex(100e9) : undefined);
    await aKeeper(kept, { tamper, settings: { gasFeed: kept.aave.feeds.WBTC } }).look();
    await kept.ether.moveTo(0.98 * FALLEN);
    const { look, keeper } = aKeeper(kept);
    await look();
    expect([keeper.state.due, await countSent()], "only its executor").to.deep.equal([1, 1]);

    await kept.ether.moveTo(FALLEN);
    await look();
    expect(await readRepayments()).to.have.length(1);
  });

  it("K1: repays with its first transaction when gas has only just become cheap enough", async () => {
    let tip = 20e9;
    const tamper = (method: string) => (method === "eth_maxPriorityFeePerGas" ? toBeHex(tip) : undefined);
    const { look } = aKeeper(kept, { tamper, settings: { gasFeed: kept.aave.feeds.WBTC } });
    await look();
    await kept.moveEther(FALLEN);

    for (; tip > 2e9 && (await countSent()) === 1; tip -= 0.25e9) await look(60_000);

    expect(tip, "it waited at first").to.be.below(19e9);
    expect(await readRepayments()).to.have.length(1);
  });

  it("K1: repays nothing without a recent price of gas, and says so, as it does of a wrong address", async () => {
    await kept.time.increase(2 * 86_400);
    await kept.moveEther(FALLEN);

    for (const [settings, sentence] of [
      [{ gasFeed: kept.aave.feeds.WBTC }, "the cost of gas is unknown"],
      [{ gasFeed: kept.multicall }, "the cost of gas is unknown"],
      [{ address: kept.pool }, 'is no Deleverager: correct "deleverager.address"'],
      [{ router: kept.pool }, 'is not Uniswap\'s SwapRouter02: correct "deleverager.router"'],
      [{ router: undefined }, "knows no router to sell through"],
    ] as const) {
      const { look, advice } = aKeeper(kept, { settings });
      await look();
      expect(advice()).to.include(sentence);
    }
    expect(await countSent()).to.equal(0);
  });

  it("is not ready before its first look, or without gas money", async () => {
    await networkHelpers.setBalance(KEEPER, parseEther("0.00001"));
    const { look, advice } = aKeeper(kept);
    expect(advice()).to.include("has not read the loans yet");

    await look();
    expect(advice()).to.include("cannot pay for gas");
  });

  it("sells through three pools where no shorter route exists, and serves a loop in the same transaction", async () => {
    const { exchange, tokens, aave } = kept;
    const [, , , , , , spreader, looper] = await ethers.getSigners();
    await kept.setPrice("wstETH", 200);
    await kept.supply(spreader!, "wstETH", 100);
    await kept.borrow(spreader!, "DAI", 14_000);
    await kept.protect({ collaterals: [tokens.wstETH], debts: [tokens.DAI] }, spreader);
    await aave.pool.connect(looper).setUserEMode(LOOP_MODE);
    await kept.supply(looper!, "wstETH", 1_000);
    await kept.borrow(looper!, "WETH", 920);
    await kept.protect(
      {
        collaterals: [tokens.wstETH],
        debts: [tokens.WETH],
        lowTrigger: 102_00,
        highTrigger: 102_00,
        maxFee: 50,
      },
      looper,
    );
    await kept.setPrice("wstETH", 196);
    await exchange.open(tokens.wstETH, tokens.WETH, 0.98, 20_000, 100);
    await exchange.open(tokens.DAI, tokens.USDC, 1, 1e7, 100);

    await aKeeper(kept).look();

    const repayments = await readRepayments();
    expect(repayments.map(({ args }) => args.borrower)).to.have.members([spreader!.address, looper!.address]);
    expect(new Set(repayments.map(({ transactionHash }) => transactionHash)).size).to.equal(1);
  });

  it("is not misled by a pool that looks deep and well priced, but holds little", async () => {
    await kept.moveEther(FALLEN);
    const bait = await kept.exchange.open(kept.tokens.WETH, kept.tokens.USDC, 131, 1, 100);
    await bait.add(130.97, 131.03, 1e5);

    await aKeeper(kept).look();

    expectNearly(await kept.healthOf(), 1.21, 0.001);
  });

  it("repays as much of a large loan as a thin exchange bears, and more once arbitrage has refilled it", async () => {
    await kept.deleverager.connect(kept.borrower).revoke();
    await kept.ether.drain();
    await kept.ether.add(50, 400, 1_000);
    await kept.ether.add(50, 400, 50_000);
    const [whale] = await openLoans(kept, 1, 5_000);
    await kept.moveEther(FALLEN);
    const { look } = aKeeper(kept);

    await look();
    const health = await kept.healthOf(whale);
    expect(health).to.be.within(1.085, 1.12);

    await kept.ether.moveTo(FALLEN);
    await look();
    expect(await kept.healthOf(whale)).to.be.above(health);
  });

  it("K3: starts only with a key that no other job has", () => {
    const other = new Wallet(id("other")).signingKey;
    const start = (keys: object, deleverager: object = { address: kept.address, keeper: "file://key" }) => {
      const deps = { ...aKeeper(kept), config: aConfig({ deleverager }), keeperKey: KEEPER_KEY };
      try {
        return assembleKeeper({ ...deps, gasKey: other, ...keys }, () => [])?.state.account ?? null;
      } catch (error) {
        return messageOf(error);
      }
    };

    expect(start({})).to.equal(lowerHex(KEEPER));
    expect(start({}, { address: kept.address })).to.equal(null);
    for (const name of ["gasKey", "hooksKey", "reportKey"])
      expect(start({ [name]: KEEPER_KEY })).to.include("give the keeper a key of its own");
  });

  it("K4: repays a loan beside one that reverts, one without a price and 3,000 empty ones", async () => {
    const [unpriced, last] = await openLoans(kept, 2);
    await kept.supply(unpriced!, "LINK", 1);
    // INVALID uses up all gas of the request.
    await networkHelpers.setCode(kept.aave.feeds.LINK!, "0xfe");
    await addEmptyOptIns(kept, 3_000n);

    // The fixture's borrower owes DAI too, whose pool on the exchange pays in a token that has stopped moving.
    await kept.borrow(kept.borrower, "DAI", 100);
    await kept.protect({ debts: [kept.tokens.DAI] });
    await kept.moveEther(FALLEN);
    const broken = await kept.exchange.open(kept.tokens.WETH, kept.tokens.DAI, FALLEN, 1e6);
    const { look, keeper, advice } = aKeeper(kept);
    await kept.setPrice("WETH", 200);
    await look();
    await (
      await kept.token("DAI")
    )
      .connect(await impersonate(broken.address))
      .transfer(kept.stranger, await (await kept.token("DAI")).balanceOf(broken.address));

    await kept.setPrice("WETH", FALLEN);
    const requests = await look();

    expect((await readRepayments()).map(({ args }) => args.borrower)).to.deep.equal([last!.address]);
    expect(keeper.state).to.deep.include({ borrowers: 3_003, blocked: 1 });
    expect(advice())
      .to.include(`${lowerHex(kept.borrower.address)}, USD 10,100`)
      .and.include("fails in the simulation");
    expect(requests, "of which reading all accounts would take 31").to.be.below(31);
  });

  it("K4: repays twenty loans in one transaction, with no more requests than for two", async () => {
    await kept.deleverager.connect(kept.borrower).revoke();
    const countRequests = async (count: number) => {
      const snapshot = await networkHelpers.takeSnapshot();
      await openLoans(kept, count);
      const { look } = aKeeper(kept);
      await look();
      const calm = await look();

      await kept.moveEther(FALLEN);
      const falling = await look();
      expect([(await readRepayments()).length, await countSent()]).to.deep.equal([count, 2]);

      await snapshot.restore();
      return { calm, falling };
    };

    const few = await countRequests(2);
    expect(await countRequests(20)).to.deep.equal(few);
    expect(few.calm).to.equal(2);
  });

  it("takes one request for a look while nobody has terms", async () => {
    await kept.deleverager.connect(kept.borrower).revoke();
    const { look } = aKeeper(kept);
    await look();

    expect(await look(250)).to.equal(1);
  });

  it("notices a loan that its owner has weakened, and a trigger that the score has raised", async () => {
    const { look } = aKeeper(kept);
    await kept.moveEther(150);
    await look();
    expect(await readRepayments(), "at a health of 1.245").to.have.length(0);

    await kept.setScore(60_00);
    await look();
    expectNearly(await kept.healthOf(), 1.42, 0.001);

    await kept.borrow(kept.borrower, "USDC", 1_000);
    await look();
    expect(await readRepayments()).to.have.length(2);
  });

  it("K5: holds back while a tripwire has tripped on an asset of the loan, and for no other", async () => {
    await kept.moveEther(FALLEN);
    const alertOn = (asset: string, isActive: boolean) => ({
      pool: lowerHex(kept.pool),
      asset: lowerHex(asset),
      isActive,
    });
    const { WETH, USDC, WBTC } = kept.tokens;

    for (const asset of [WETH, USDC]) {
      const { look, advice } = aKeeper(kept, { alerts: () => [alertOn(asset, true)] });
      await look(MINUTE);
      expect(advice()).to.include("a tripwire has tripped on");
    }
    expect(await readRepayments()).to.have.length(0);

    await aKeeper(kept, { alerts: () => [alertOn(WETH, false), alertOn(WBTC, true)] }).look();
    expect(await readRepayments()).to.have.length(1);
  });
});

async function impersonate(address: string) {
  await networkHelpers.setBalance(address, parseEther("10"));
  return ethers.getImpersonatedSigner(address);
}
