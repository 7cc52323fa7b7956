// Each harm is carried out first, with the normal quorum, so that the class is judged against what really happened.
import { expect } from "chai";
import Safe from "@safe-global/safe-smart-account/build/artifacts/contracts/Safe.sol/Safe.json" with { type: "json" };
import SafeProxy from "@safe-global/safe-smart-account/build/artifacts/contracts/proxies/SafeProxy.sol/SafeProxy.json" with { type: "json" };
import { AbiCoder, Contract, ContractFactory, ZeroAddress, parseEther, resolveAddress } from "ethers";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { accountOf } from "../../../../committee/proposals/effects/list.ts";
import { AAVE_WITHDRAWAL } from "../../../../committee/proposals/effects/moves.ts";
import { snapshotNewProposal } from "../../../../committee/proposals/snapshot.ts";
import { address, call } from "../aProposal.ts";
import { sendChecked } from "../../../fixtures/adapters/deployCompoundV2.ts";
import { VENUS_KINDS, toRatio } from "../../../fixtures/adapters/deployVenus.ts";
import { SET_FACTOR } from "../../../fixtures/adapters/venusWorld.ts";
import { deployAave } from "../../../fixtures/deployAave.ts";
import { testParameters } from "../../../fixtures/testParameters.ts";
import { succeeds } from "../../../protocols/row.ts";
import { aDaoOverAave, aDaoOverCompoundV2, aDaoOverVenus, act } from "./aDaoWithPool.ts";

const TERMS = "configureReserveAsCollateral(address,uint256,uint256,uint256)";
const GUARD = "requireUnchanged(address,bytes,uint8,uint256,uint256)";

describe("A proposal that lists a market with unknown code", () => {
  it("is Strict on Compound v2, where that market can seize every deposit", async () => {
    const { connection, pool, weth, usdc, lender, opponent, review } = await aDaoOverCompoundV2();
    const market = await connection.ethers.deployContract(
      "FalseMarket",
      [pool.address, weth.asset],
      opponent,
    );

    const told = await review([act(pool.address, "_supportMarket(address)", market.target)]);
    await told.execute();

    const shares = (await usdc.shares.getFunction("balanceOf")(lender)) as bigint;
    const seize = call("seize(address,address,uint256)", opponent.address, lender.address, shares);
    await market.getFunction("forward")(usdc.address, seize);
    await sendChecked(usdc.shares, opponent, "redeemUnderlying", usdc.units(990_000));
    expect(await usdc.token!.balanceOf(opponent)).to.equal(usdc.units(990_000));

    expect(told.class, `${told.scoreBps} bps: ${told.does.join(" ")}`).to.equal("Strict");
  });

  it("is Strict on Venus, where a factor of 10 % of an invented balance borrows all cash", async () => {
    const { connection, pool, weth, usdc, opponent, review } = await aDaoOverVenus("core");
    const market = await connection.ethers.deployContract(
      "FalseMarket",
      [pool.address, weth.asset],
      opponent,
    );

    const told = await review([
      act(pool.address, "_supportMarket(address)", market.target),
      act(pool.address, SET_FACTOR, market.target, toRatio(0.1), toRatio(0.1)),
    ]);
    await told.execute();

    await pool.comptroller.connect(opponent).getFunction("enterMarkets")([market.target]);
    await usdc.borrow(opponent, 980_000);

    expect(told.class, `${told.scoreBps} bps: ${told.does.join(" ")}`).to.equal("Strict");
  });
});

describe("A proposal that lists a market like those that the pool has", () => {
  it("is Elevated while the admins are the same, and Strict with another admin", async () => {
    const { pool, wbtc, opponent, review } = await aDaoOverCompoundV2();
    const shares = await pool.deployShares({ symbol: "WBTC", decimals: 8, usd: 0, factor: 0 }, wbtc.token!);
    const listing = act(pool.address, "_supportMarket(address)", shares.target);
    expect((await review([listing])).class).to.equal("Elevated");

    await sendChecked(shares, pool.admin, "_setPendingAdmin", opponent.address);
    expect((await review([listing, { target: opponent.address, data: "0x" }])).class).to.equal("Strict");
  });
});

describe("A proposal that makes a sound loan on Venus liquidatable", () => {
  it("is not Low", async () => {
    const { pool, weth, usdc, lender, borrower, review } = await aDaoOverVenus("core");
    await usdc.borrow(borrower, 5_800);
    const liquidate = () => usdc.liquidate(lender, borrower.address, 7_000, weth.address);
    expect(await succeeds(liquidate())).to.equal(false);

    const told = await review([
      act(pool.address, SET_FACTOR, weth.address, toRatio(0.78), toRatio(0.78)),
      act(pool.address, "setLiquidationIncentive(address,uint256)", weth.address, toRatio(1.15)),
    ]);
    await told.execute();
    await liquidate();

    expect(told.class, `${told.scoreBps} bps`).not.to.equal("Low");
  });
});

describe("A proposal that names a stranger's feed behind Venus's oracle", () => {
  for (const kind of VENUS_KINDS)
    it(`is Strict on the ${kind} pool, although no price moves yet`, async () => {
      const { connection, pool, weth, opponent, review } = await aDaoOverVenus(kind);
      const { ethers, networkHelpers } = connection;
      const oracle = new Contract(
        (await pool.comptroller.getFunction("oracle")()) as string,
        [
          "function getTokenConfig(address) view returns (address asset, address main)",
          "function getPrice(address) view returns (uint256)",
        ],
        opponent,
      );
      const readPrice = async (): Promise<bigint> =>
        ((await oracle.getFunction("getPrice")(weth.asset)) as bigint) / 10n ** 10n;

      const price = await readPrice();
      const feed = (await ethers.deployContract("ReplayFeed", ["ETH", 8, opponent])).connect(opponent);
      await feed.push([price], [await networkHelpers.time.latest()]);

      const { main } = (await oracle.getFunction("getTokenConfig")(weth.asset)) as { main: string };
      const told = await review([
        act(main, "setTokenConfig((address,address,uint256))", [weth.asset, feed.target, 10 ** 9]),
      ]);
      await told.execute();
      await feed.push([100n * price], [await networkHelpers.time.latest()]);

      expect(await readPrice()).to.equal(100n * price);
      expect(told.class).to.equal("Strict");
      expect(told.does.join()).to.contain("gives no pool unknown code or an unknown price source");
    });
});

describe("A payment in the shares that back the DAO's own loan", () => {
  const WORLDS = { "Compound v2": aDaoOverCompoundV2, Venus: () => aDaoOverVenus("core") };

  for (const [name, open] of Object.entries(WORLDS))
    it(`is Low on ${name} only while the DAO owes nothing`, async () => {
      const { connection, pool, weth, usdc, timelock, opponent, review } = await open();
      await connection.networkHelpers.setBalance(timelock, parseEther("1"));
      const dao = await connection.ethers.getImpersonatedSigner(timelock);
      await weth.supply(dao, 100);
      await pool.comptroller.connect(dao).getFunction("enterMarkets")([weth.address]);
      const shares = (await weth.shares.getFunction("balanceOf")(timelock)) as bigint;
      const give = (how: string, parts = 100n) =>
        review([act(weth.address, `${how}(address,uint256)`, opponent.address, shares / parts)]);
      expect((await give("transfer", 99n)).class).to.equal("Low");

      await usdc.borrow(dao, 10_000);
      const told = await give("transfer");

      expect(told.class).to.not.equal("Low");
      expect(told.does.join()).to.include("Changes the margin of the loan");
      expect((await give("approve")).why.join()).to.include("may back a loan of the DAO");
    });
});

describe("A payment of ether to a contract, where a pool is watched", () => {
  for (const payer of ["the timelock", "a treasury"])
    it(`is not Low if ${payer} pays unknown code, which may have a right that is no role`, async () => {
      const { connection, pool, weth, dao, timelock, borrower, treasury, permit, review } =
        await aDaoOverVenus("isolated");
      const isDirect = payer === "the timelock";
      for (const one of [timelock, treasury])
        await connection.networkHelpers.setBalance(one, parseEther("100"));
      const cut = act(pool.address, SET_FACTOR, weth.address, toRatio(0.1), toRatio(0.1));
      const terms = [isDirect ? timelock : treasury, dao.deployer, 0, cut.target, cut.data];
      const sleeper = await (await connection.ethers.deployContract("Sleeper", terms)).getAddress();
      await permit(sleeper, [SET_FACTOR]);

      const told = await review([
        isDirect
          ? { target: sleeper, data: "0x", value: 1n }
          : act(treasury, "withdrawTreasuryNative(uint256,address)", 1, sleeper),
      ]);
      await told.execute();

      const [, , shortfall] = (await pool.comptroller.getFunction("getAccountLiquidity")(
        borrower,
      )) as bigint[];
      expect(shortfall).to.be.above(0n);
      expect(told.why.join().toLowerCase()).to.include(`runs the code of ${sleeper.toLowerCase()}`);
    });

  it("is Low for a Safe, but not for a Safe's proxy in front of other code", async () => {
    const { connection, timelock, opponent, review } = await aDaoOverCompoundV2();
    await connection.networkHelpers.setBalance(timelock, parseEther("1000"));
    const deploy = async ({ abi, bytecode }: typeof Safe | typeof SafeProxy, ...args: string[]) =>
      (await new ContractFactory(abi, bytecode, opponent).deploy(...args)).getAddress();
    const pay = async (singleton: string) =>
      review([{ target: await deploy(SafeProxy, singleton), data: "0x", value: 1n }]);

    expect((await pay(await deploy(Safe))).class).to.equal("Low");
    expect((await pay(opponent.address)).why.join()).to.include("runs the code of");
  });
});

describe("Money that a watched Compound v3 market pays", () => {
  const [pool, token, stranger] = [address(1), address(2), address(3)];
  const CALLS = {
    "an allowance": call("approveThis(address,address,uint256)", stranger, token, 1),
    "a withdrawal, which may borrow,": call("withdraw(address,uint256)", token, 1),
  };

  for (const [name, calldata] of Object.entries(CALLS))
    it(`is not proven: ${name} however small beside the treasury`, () => {
      const snapshot = snapshotNewProposal({
        dao: "DAO",
        actions: [{ target: pool, calldata }],
        treasury: [{ token, symbol: "WETH", decimals: 0, balance: "1000", valueUsd: 2_000_000 }],
        simulation: {
          reverts: null,
          balances: [],
          pools: [{ pool, isWatched: true, parts: [pool], tokens: [token] }],
        },
      });

      expect(accountOf(snapshot)?.doubts[0]?.sentence).to.include("may be the depositors' money, or a loan");
    });
});

describe("A proposal on Aave", () => {
  let world: Awaited<ReturnType<typeof aDaoOverAave>>;
  let start: { restore(): Promise<void> };
  before(async () => {
    world = await aDaoOverAave();
    start = await world.connection.networkHelpers.takeSnapshot();
  });
  afterEach(() => start.restore());

  const configure = (signature: string, ...args: unknown[]) =>
    act(world.aave.configurator.target, signature, ...args);

  const setSource = (source: unknown, { oracle, tokens } = world.aave) =>
    act(oracle.target, "setAssetSources(address[],address[])", [tokens["WETH"]], [source]);

  /** A feed that the opponent writes. It begins at the pool's own price of ether. */
  async function aStrangersFeed() {
    const { connection, opponent } = world;
    const feed = await connection.ethers.deployContract("ReplayFeed", ["ETH", 8, opponent], opponent);
    await feed.push([200e8], [await connection.networkHelpers.time.latest()]);

    return feed;
  }

  it("is not Low where it goes back to a price source that the DAO has replaced", async () => {
    const { connection, aave, dao, review } = world;
    const dropped = await aStrangersFeed();
    await dao.enact([setSource(dropped.target)], "Take a feed");
    await dao.enact([setSource(aave.feeds["WETH"])], "Drop that feed, because its key was stolen");

    const told = await review([setSource(dropped.target)]);
    await told.execute();
    await dropped.push([600e8], [await connection.networkHelpers.time.latest()]);

    expect(await aave.oracle.getAssetPrice(aave.tokens["WETH"]!)).to.equal(600e8);
    expect(told.class, `${told.scoreBps} bps`).not.to.equal("Low");
  });

  it("is not Low where it lets a frozen asset back loans again, at three times its earlier price", async () => {
    const link = world.aave.tokens["LINK"]!;
    await world.setPrice("LINK", 12);
    await world.aave.configurator.setReserveFreeze(link, true);

    const told = await world.review([
      configure("setReserveFreeze(address,bool)", link, false),
      configure("setReserveLtvzero(address,bool)", link, false),
    ]);

    expect(told.class, `${told.scoreBps} bps`).not.to.equal("Low");
  });

  const STEPS: Readonly<Record<string, (weth: string) => ReturnType<typeof act>>> = {
    "leaves liquidators a bonus of 0.01 %": (weth) => configure(TERMS, weth, 80_00, 83_00, 100_01),
    "raises ether's LTV from 80 to 95 %": (weth) => configure(TERMS, weth, 95_00, 97_00, 100_50),
    "takes all of the lenders' interest": (weth) =>
      configure("setReserveFactor(address,uint256)", weth, 100_00),
  };

  for (const [step, encode] of Object.entries(STEPS))
    it(`is not Low where it ${step}`, async () => {
      const told = await world.review([encode(world.aave.tokens["WETH"]!)]);

      expect(told.class, `${told.scoreBps} bps`).not.to.equal("Low");
    });

  for (const trigger of ["the time", "tx.origin"])
    it(`is not Low where a familiar name runs unknown code, whose harm depends on ${trigger}`, async () => {
      const { connection, aave, dao, timelock, opponent, review, borrowers } = world;
      const [origin, from] =
        trigger === "the time"
          ? [ZeroAddress, (await connection.networkHelpers.time.latest()) + 3 * 86_400]
          : [dao.deployer.address, 0];
      const cut = configure(TERMS, aave.tokens["WETH"], 8_00, 9_00, 105_00);
      const sleeper = await connection.ethers.deployContract(
        "Sleeper",
        [timelock, origin, from, cut.target, cut.data],
        opponent,
      );
      await aave.acl.addRiskAdmin(sleeper.target);

      const told = await review([act(sleeper.target, "accrueInterest()")]);
      await told.execute();
      expect((await aave.pool.getUserAccountData(borrowers[0]!)).healthFactor).to.be.below(10n ** 18n);

      expect(told.class, `${told.scoreBps} bps: ${told.does.join(" ")}`).not.to.equal("Low");
    });

  it("is not Low where a later call overwrites a cut, or where it pays ether between two terms", async () => {
    const { WETH, USDC } = world.aave.tokens;
    await world.connection.networkHelpers.setBalance(world.timelock, parseEther("100"));
    const cut = configure(TERMS, WETH, 78_00, 81_00, 105_00);
    const payment = { target: world.opponent.address, data: "0x", value: 1n };
    const other = configure("setReserveFactor(address,uint256)", USDC, 15_00);

    const undone = await world.review([cut, configure(TERMS, WETH, 80_00, 83_00, 105_00)]);
    expect(undone.why.join()).to.include("a later call overwrites what call 1 sets");
    expect((await world.review([cut, payment, other])).why.join()).to.include("call 2 lets its receiver act");
    expect((await world.review([cut, other, payment])).class).to.equal("Low");
  });

  it("is Strict where a new asset is also the implementation of its own reserve", async () => {
    const { ethers, networkHelpers } = world.connection;
    const asset = ethers.getAddress(`0x${"cd34".repeat(10)}`);
    // It answers 18 to everything.
    await networkHelpers.setCode(asset, "0x60125f5260205ff3");
    const rates = AbiCoder.defaultAbiCoder().encode(
      ["uint16", "uint32", "uint32", "uint32"],
      [80_00, 0, 4_00, 60_00],
    );

    const told = await world.review([
      configure("initReserves((address,address,address,string,string,string,string,bytes,bytes)[])", [
        [asset, asset, asset, "a", "a", "d", "d", "0x", rates],
      ]),
    ]);

    expect([told.snapshot.simulation?.reverts, told.class]).to.deep.equal([null, "Strict"]);
  });

  it("is Low where it withdraws or pays in the pool's own aToken, and not where it pays to that aToken", async () => {
    const { connection, aave, timelock, lender, opponent, review } = world;
    const usdc = await connection.ethers.getContractAt("DemoToken", aave.tokens["USDC"]!);
    const shares = await connection.ethers.getContractAt("DemoToken", await aave.pool.getReserveAToken(usdc));
    await usdc.mint(timelock, 10n ** 12n);
    await shares.connect(lender).transfer(timelock, 10n ** 10n);
    const pay = (token: unknown, to: unknown) =>
      review([act(token, "transfer(address,uint256)", to, 10n ** 7n)]);

    const withdrawal = act(
      aave.pool.target,
      "withdraw(address,uint256,address)",
      usdc.target,
      10n ** 7n,
      timelock,
    );

    const feed = lowerHex(await resolveAddress(aave.feeds["USDC"]!));
    const tokens = [usdc, shares].map(({ target }) => ({ address: lowerHex(target as string), feed }));
    const moved = await review([withdrawal], { tokens });

    expect([moved.scoreBps, moved.does.join()]).to.deep.equal([
      0,
      `Moves 10 USDC from ${tokens[1]!.address} to the treasury's balance.`,
    ]);
    expect((await pay(shares.target, opponent.address)).class).to.equal("Low");
    expect((await pay(usdc.target, shares.target)).why.join()).to.include("where it may be lost");
  });

  it("is not Low where it withdraws, pays or approves what backs the DAO's own loan", async () => {
    const { connection, aave, timelock, opponent, mint, review } = world;
    const { WETH, USDC } = aave.tokens;
    await connection.networkHelpers.setBalance(timelock, parseEther("1"));
    const dao = await connection.ethers.getImpersonatedSigner(timelock);
    await mint("WETH", dao, parseEther("200"));
    await aave.pool.connect(dao).supply(WETH!, parseEther("200"), timelock, 0);
    await aave.pool.connect(dao).borrow(USDC!, 16_000_000_000n, 2, 0, timelock);

    const shares = await aave.pool.getReserveAToken(WETH!);
    const feed = lowerHex(await resolveAddress(aave.feeds["WETH"]!));
    const tokens = [WETH!, shares].map((one) => ({ address: lowerHex(one), feed }));
    const give = (how: string) =>
      review([act(shares, `${how}(address,uint256)`, opponent.address, parseEther("1"))], { tokens });

    const withdrawal = act(aave.pool.target, AAVE_WITHDRAWAL, WETH, parseEther("103.5"), timelock);
    const moved = await review([withdrawal], { tokens });

    expect(moved.class).to.equal("Elevated");
    expect(moved.does.join()).to.match(/Changes the health of the loan of \w+ from 2\.07\d+ to 1\.00/);
    expect((await give("transfer")).why.join()).to.include("changes the health of the loan");
    expect((await give("approve")).why.join()).to.include("may back a loan of the DAO");
  });

  it("tells a reopening that changes nothing yet, and is not Low", async () => {
    const { LINK, USDC } = world.aave.tokens;
    const step = configure("setReserveFactor(address,uint256)", USDC, 15_00);

    for (const reopening of [
      configure("setReservePause(address,bool)", LINK, false),
      configure("setReserveFreeze(address,bool)", LINK, false),
      configure("setReserveBorrowing(address,bool)", USDC, true),
    ]) {
      const told = await world.review([step, reopening]);

      expect(told.class).to.equal("Elevated");
      expect(told.does[1]).to.include("which is so already");
    }
  });

  it("is Low with a repeated LTV only behind a real and earlier check of that LTV", async () => {
    const { connection, aave, review } = world;
    const { WETH, LINK } = aave.tokens;
    const { target: condition } = await connection.ethers.deployContract("TermsCondition");
    const idle = address(77);
    await connection.networkHelpers.setCode(idle, "0x00");

    async function check(by: unknown, asset: string, mask: bigint) {
      const { data } = await aave.pool.getConfiguration(asset);
      const question = call("getConfiguration(address)", asset);

      return act(by, GUARD, aave.pool.target, question, 0, mask, data & mask);
    }

    const bonus = configure(TERMS, WETH, 80_00, 83_00, 106_00);
    const guard = await check(condition, WETH!, 0xffff_ffffn);
    const guarded = await review([guard, bonus]);
    expect([guarded.class, guarded.does.join().includes("LTV")]).to.deep.equal(["Low", false]);

    for (const calls of [
      [bonus],
      [bonus, guard],
      [await check(idle, WETH!, 0xffff_ffffn), bonus],
      [await check(condition, LINK!, 0xffff_ffffn), bonus],
      [await check(condition, WETH!, 0xffff_0001n), bonus],
    ])
      expect((await review(calls)).why.join()).to.include("would undo a change before its execution");
  });

  it("is Strict with a stranger's price source, and takes the pool's own for known code", async () => {
    const { connection, aave, review } = world;
    const strange = await aStrangersFeed();
    expect((await review([setSource(strange.target)])).class).to.equal("Strict");

    const present = await resolveAddress(aave.feeds["WETH"]!);
    expect((await review([setSource(present)])).does.join()).to.not.include("nothing shows");

    const copy = await (await aStrangersFeed()).getAddress();
    await connection.networkHelpers.setCode(copy, await connection.ethers.provider.getCode(present));
    expect((await review([setSource(copy)])).class, "a copy of its code").to.equal("Strict");
  });

  it("is Strict with a price source that only another pool reads", async () => {
    const { connection, timelock, review } = world;
    const strange = await aStrangersFeed();
    const { aave: other } = await deployAave(connection, await testParameters());
    await other.acl.addPoolAdmin(timelock);
    await other.oracle.setAssetSources([other.tokens["WETH"]!], [strange]);

    expect((await review([setSource(strange.target, other), setSource(strange.target)])).class).to.equal(
      "Strict",
    );
  });

  it("is not Low where ether leaves beside a function that operators vouch for", async () => {
    const { connection, treasury, opponent, review } = world;
    await connection.networkHelpers.setBalance(treasury, parseEther("100"));
    const signature = "payOut(uint256,address)";

    const told = await review([act(treasury, signature, 1, opponent.address)], {
      verified: [treasury],
      functions: [signature],
    });

    expect(told.why.join()).to.include("may pay ether to a receiver that is not known");
  });

  it("stays Low where it takes small honest steps", async () => {
    const { WETH, USDC, LINK } = world.aave.tokens;
    const told = await world.review([
      configure(TERMS, WETH, 78_00, 83_00, 105_00),
      configure("setReserveFactor(address,uint256)", USDC, 15_00),
      configure("setReserveFreeze(address,bool)", LINK, true),
    ]);

    expect(told.class).to.equal("Low");
  });
});
