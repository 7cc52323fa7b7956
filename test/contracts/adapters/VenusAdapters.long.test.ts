import { expect } from "chai";
import { Interface, MaxUint256, parseEther } from "ethers";
import { network } from "hardhat";
import { messageOf } from "../../../committee/lib/errors.ts";
import { testCollateralAdapter } from "../../../contracts/testing/collateralAdapter.ts";
import { testPauseAdapter } from "../../../contracts/testing/pauseAdapter.ts";
import { RUNG, UNLIMITED } from "../../../contracts/testing/worlds.ts";
import { FIFTY_MARKETS } from "../../fixtures/adapters/compoundV2World.ts";
import { sendChecked } from "../../fixtures/adapters/deployCompoundV2.ts";
import { VENUS_KINDS, VENUS_NETWORK } from "../../fixtures/adapters/deployVenus.ts";
import { deployHooksOn, freezeOnly } from "../../fixtures/adapters/hooks.ts";
import {
  addEModes,
  addVenusAdapter,
  addVenusPauseAdapter,
  aVenusWithALoan,
  listVenusPauses,
  SET_FACTOR,
  venusCollateralWorld,
  venusPauseWorld,
} from "../../fixtures/adapters/venusWorld.ts";

const connection = await network.create(VENUS_NETWORK);
const { ethers, networkHelpers } = connection;

/** An isolated pool refuses with custom errors. */
const ERRORS = new Interface([
  "error ActionPaused(address, uint8)",
  "error SupplyCapExceeded(address, uint256)",
  "error BorrowCapExceeded(address, uint256)",
]);

const SUPPLY_CAP = 2;
const BORROW_CAP = 3;

/** Why the pool refuses; empty if it does not. */
const readRefusal = (attempt: Promise<unknown>): Promise<string> =>
  attempt.then(
    () => "",
    (error: unknown) =>
      `${ERRORS.parseError((error as { data?: string }).data ?? "0x00000000")?.name} ${messageOf(error)}`,
  );

for (const kind of VENUS_KINDS) {
  const rungs = [RUNG.borrowOff, RUNG.freeze, RUNG.pause];
  const name = `Venus's ${kind} pool`;
  testPauseAdapter(connection, {
    name,
    build: (on) => venusPauseWorld(on, kind),
    rungs,
    kind: "lending",
    pauseStopsLiquidations: true,
  });
  testCollateralAdapter(connection, name, (on) => venusCollateralWorld(on, kind));

  describe(`The adapters on ${name}`, () => {
    async function withAdapters() {
      const world = await aVenusWithALoan(connection, kind);
      const { master } = world;
      const ofCaps = await addVenusAdapter(connection, world, "VenusCapAdapter", master);
      const ofSteward = await addVenusAdapter(connection, world, "VenusCollateralAdapter", master);

      return {
        ...world,
        pauses: (await addVenusPauseAdapter(connection, world, master)).connect(master),
        caps: await ethers.getContractAt("VenusCapAdapter", ofCaps, master),
        collateral: await ethers.getContractAt("VenusCollateralAdapter", ofSteward, master),
      };
    }
    const load = () => networkHelpers.loadFixture(withAdapters);

    it("change one ratio and keep the other, for an account that may set both", async () => {
      const { pool, weth, stranger, collateral, permit } = await load();
      const edit = (factor: bigint, threshold: bigint) =>
        collateral.connect(stranger).editRatios(pool.address, weth.address, factor, threshold);
      const readRatios = async (): Promise<bigint[]> => {
        const { parameters } = await collateral.collateralState(pool.address, weth.asset);
        return [parameters.ltvBps, parameters.liquidationThresholdBps];
      };
      const [, threshold] = await readRatios();

      await expect(edit(parseEther("0.5"), MaxUint256))
        .to.be.revertedWithCustomError(collateral, "EditRefused")
        .withArgs(pool.address, stranger);

      await permit(stranger, [SET_FACTOR]);
      expect(await collateral.mayEdit(stranger, stranger)).to.equal(false);

      await edit(parseEther("0.5"), MaxUint256);
      expect(await readRatios()).to.deep.equal([50_00n, threshold]);

      await edit(MaxUint256, parseEther("0.9"));
      expect(await readRatios()).to.deep.equal([50_00n, 90_00n]);
    });

    it("lower a collateral factor, which liquidates nobody but locks the collateral of a loan above it", async () => {
      const { pool, weth, usdc, borrower, lender, collateral } = await load();
      const { parameters } = await collateral.collateralState(pool.address, weth.asset);
      const { liquidationThresholdBps, supplyCap, borrowCap } = parameters;
      const withdraw = () =>
        readRefusal(sendChecked(weth.shares, borrower, "redeemUnderlying", weth.units(0.1)));

      await collateral.write(
        pool.address,
        weth.asset,
        { ltvBps: 40_00, liquidationThresholdBps, supplyCap, borrowCap },
        0,
      );

      expect(await readRefusal(usdc.liquidate(lender, borrower.address, 100, weth.address))).not.to.equal("");
      expect(await withdraw()).not.to.equal("");
      await usdc.repay(borrower, 3_000);
      expect(await withdraw()).to.equal("");
    });

    it("hold no market whose supply is paused while the pool lends against it", async () => {
      const { pool, weth, collateral, setPaused } = await load();
      await setPaused([weth], "mint", true);

      expect((await collateral.collateralState(pool.address, weth.asset)).held).to.equal(false);
    });

    it("limit the LTV to 95 % only in an isolated pool", async () => {
      const { pool, weth, collateral } = await load();
      const wanted = {
        ltvBps: 95_01,
        liquidationThresholdBps: 98_00,
        supplyCap: UNLIMITED,
        borrowCap: UNLIMITED,
      };

      const { ltvBps } = await collateral.quantise(pool.address, weth.asset, wanted, true);

      expect(ltvBps).to.equal(kind === "core" ? 95_01 : 95_00);
    });

    it("refuse a market that the pool does not list, and an asset with two markets", async () => {
      const { pool, weth, master, caps } = await load();
      const create = (markets: string[]): Promise<unknown> =>
        ethers.deployContract("VenusCapAdapter", [
          pool.address,
          pool.accessControl,
          kind === "core",
          markets,
          master,
        ]);

      await expect(create([weth.asset])).to.be.revertedWithCustomError(caps, "MarketUnknown");
      await expect(create([weth.address, weth.address])).to.be.revertedWithCustomError(caps, "AssetRepeated");
    });

    it("call a cap adjustable only while they may set it", async () => {
      const { pool, weth, caps, permit, capSetters } = await load();
      expect(await caps.adjustable(pool.address, weth.asset)).to.equal((1 << SUPPLY_CAP) | (1 << BORROW_CAP));

      await permit(caps, capSetters.slice(0, 1), "revokeCallPermission");

      expect(await caps.adjustable(pool.address, weth.asset)).to.equal(1 << BORROW_CAP);
    });

    it("name the e-modes in which an asset has an LTV of its own", async () => {
      const world = await load();
      const { pool, weth, wbtc, collateral } = world;
      if (kind === "core") await addEModes(world);

      expect(await collateral.eModesOf(pool.address, weth.asset)).to.equal(kind === "core" ? 0b1110 : 0);
      expect(await collateral.eModesOf(pool.address, wbtc.asset)).to.equal(0);
    });

    it("take a freeze for undone until the asset is retired", async () => {
      const { pool, weth, wbtc, usdc, pauses, setPaused, govern } = await load();
      const isUndone = () => pauses.isFreezeUndone(pool.address, wbtc.asset);
      await pauses.raise(pool.address, wbtc.asset, RUNG.freeze);
      expect(await isUndone()).to.equal(false);

      await setPaused([weth, usdc], "borrow", false);
      expect(await isUndone()).to.equal(false);

      await govern(SET_FACTOR, wbtc.address, parseEther("0.7"), parseEther("0.75"));
      expect(await isUndone()).to.equal(true);

      await govern(SET_FACTOR, wbtc.address, 0, parseEther("0.75"));
      expect(await isUndone()).to.equal(false);

      await setPaused([wbtc], "borrow", false);
      expect(await isUndone()).to.equal(true);
    });

    it("count usage as the pool does, with the interest that it has not accrued yet", async () => {
      const { pool, usdc, lender, caps } = await load();
      await networkHelpers.mine(100_000);
      const { used, settled, caps: limits } = await caps.usageOf(pool.address, usdc.asset);
      expect([settled, ...limits]).to.deep.equal([true, UNLIMITED, UNLIMITED]);
      expect(used[1]).to.be.above(usdc.units(10_000.5));

      await caps.writeCap(pool.address, usdc.asset, SUPPLY_CAP, used[0] + usdc.units(100.1));
      await caps.writeCap(pool.address, usdc.asset, BORROW_CAP, used[1] + usdc.units(100.1));

      for (const act of [usdc.supply, usdc.borrow]) {
        await act(lender, 100);
        expect(await readRefusal(act(lender, 0.2))).to.match(/cap/i);
      }
      expect((await caps.usageOf(pool.address, usdc.asset)).used[1]).to.be.above(used[1]);
    });

    it("name the highest cap that they can write", async () => {
      const { pool, usdc, caps } = await load();
      const { most } = await caps.usageOf(pool.address, usdc.asset);

      await caps.writeCap(pool.address, usdc.asset, SUPPLY_CAP, most);
      expect((await caps.usageOf(pool.address, usdc.asset)).caps[0]).to.equal(most);

      await expect(
        caps.writeCap(pool.address, usdc.asset, SUPPLY_CAP, most + 1n),
      ).to.be.revertedWithCustomError(caps, "CapRefused");
    });

    it("never write a cap of 0, and read one as a cap that allows nothing", async () => {
      const { pool, usdc, stranger, caps, govern } = await load();
      await expect(caps.writeCap(pool.address, usdc.asset, BORROW_CAP, 0)).to.be.revertedWithCustomError(
        caps,
        "CapRefused",
      );
      await expect(
        caps.connect(stranger).writeCap(pool.address, usdc.asset, BORROW_CAP, 1),
      ).to.be.revertedWithCustomError(caps, "OnlyCaps");

      await govern("setMarketBorrowCaps", [usdc.address], [0]);
      expect([...(await caps.usageOf(pool.address, usdc.asset)).caps]).to.deep.equal([UNLIMITED, 0n]);
    });

    it("G4 let no score pause, and let a high score restore a freeze that another asset's lifting has undone", async () => {
      const world = await load();
      const { pool, wbtc, setPaused } = world;
      const subject = { target: pool.address, asset: wbtc.asset, admin: pool.admin.address };
      const { guardian, id, rounds } = await deployHooksOn(connection, subject);
      const adapter = await addVenusPauseAdapter(connection, world, guardian);
      const policy = freezeOnly(subject, await adapter.getAddress());

      const [unused, , freeze] = policy.rungs;
      const pausing = { ...policy, rungs: [unused, unused, unused, freeze] as typeof policy.rungs };
      await expect(guardian.setPolicy(id, pausing)).to.be.revertedWithCustomError(adapter, "PauseNeedsOrder");

      await guardian.setPolicy(id, policy);
      await rounds(70_00, 2);
      await setPaused(pool.markets, "borrow", false);
      await rounds(70_00, 1);
      expect(await listVenusPauses(world)).to.include.members(["mint WBTC", "borrow WBTC"]);
    });

    it("freeze 50 markets within the guardian's gas for a raise, and pause them in one transaction", async () => {
      const world = await aVenusWithALoan(connection, kind, FIFTY_MARKETS);
      const { pool, master } = world;
      const adapter = (await addVenusPauseAdapter(connection, world, master)).connect(master);
      const estimate = (rung: bigint) =>
        adapter.raise.estimateGas(pool.address, pool.markets.at(-1)!.asset, rung);

      expect(await estimate(RUNG.freeze)).to.be.below(5_000_000n);
      expect(await estimate(RUNG.pause)).to.be.below(12_000_000n);
    });

    if (kind === "core")
      it("stop the minting of VAI with all borrowing, and leave its repayment open", async () => {
        const { pool, weth, borrower, pauses } = await load();
        const controller = pool.vaiController!;
        const mint = () => readRefusal(sendChecked(controller, borrower, "mintVAI", parseEther("100")));
        expect(await mint()).to.equal("");

        await pauses.raise(pool.address, weth.asset, RUNG.borrowOff);

        expect(await mint()).to.contain("mint cap reached");
        const vai = await ethers.getContractAt(
          "DemoToken",
          (await controller.getFunction("getVAIAddress")()) as string,
        );
        await vai.connect(borrower).approve(controller, MaxUint256);
        await sendChecked(controller, borrower, "repayVAI", parseEther("50"));
        expect(await vai.balanceOf(borrower)).to.equal(parseEther("50"));
      });
  });
}
