import { expect } from "chai";
import { dataSlice, id, toBeHex } from "ethers";
import { network } from "hardhat";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { healthOf, usdIn } from "../../../committee/pool/loan.ts";
import { findPool, PROTOCOLS } from "../../../committee/pool/protocols.ts";
import { sendChecked } from "../../fixtures/adapters/deployCompoundV2.ts";
import { toRatio, VENUS_KINDS, VENUS_NETWORK } from "../../fixtures/adapters/deployVenus.ts";
import { addEModes, aVenusWithALoan, SET_FACTOR } from "../../fixtures/adapters/venusWorld.ts";
import { expectNearly } from "../../fixtures/nearly.ts";
import { aBorrower, aReadPool, draw } from "./aReadPool.ts";

const connection = await network.create(VENUS_NETWORK);
const { networkHelpers } = connection;

const LOANS = 200;
const PRICES = [2_000, 40_000, 1, 300];

for (const kind of VENUS_KINDS)
  describe(`The loans of Venus's ${kind} pool`, function () {
    this.timeout(900_000);

    async function aPool() {
      const world = await aVenusWithALoan(connection, kind);

      return { ...world, ...(await aReadPool(connection, world.pool.address, "venus")) };
    }
    const load = () => networkHelpers.loadFixture(aPool);

    it(`match getAccountLiquidity on ${LOANS} loans, after interest and a fall`, async () => {
      const world = await load();
      const { pool, weth, wbtc, lender, govern, read, startNode } = world;
      const { markets, comptroller, vaiController } = pool;
      for (const [place, market] of markets.entries()) await market.supply(lender, 2e7 / PRICES[place]!);
      if (kind === "core") await addEModes(world);
      if (vaiController !== null) await sendChecked(vaiController, pool.admin, "setBaseRate", toRatio(0.05));

      for (let number = 1; number < LOANS; number++) {
        const borrower = await aBorrower(connection, number);
        const pick = (name: string): number => Math.floor(4 * draw(`${name} ${number}`));
        const usd = 10 ** (1 + 4 * draw(`size ${number}`));
        const eMode = kind === "core" ? pick("mode") : 0;
        const avoidWbtc = (place: number): number => (eMode > 0 && place === 1 ? 0 : place);

        if (eMode > 0) await sendChecked(comptroller, borrower, "enterPool", eMode);
        for (const place of new Set([avoidWbtc(pick("first")), pick("second")]))
          await markets[place]!.supply(borrower, usd / PRICES[place]!);
        for (const place of new Set([pick("owed"), pick("also owed")].map(avoidWbtc)))
          await markets[place]!.borrow(borrower, (0.25 * usd) / PRICES[place]!);
        if (vaiController !== null && eMode === 0)
          await sendChecked(vaiController, borrower, "mintVAI", toRatio(0.05 * usd));
      }
      if (kind === "core") await govern("setPoolActive", 3, false);
      await networkHelpers.mine(1_000_000);
      await vaiController?.getFunction("accrueVAIInterest")();
      await weth.setPrice(1_234.56789012);
      await wbtc.setPrice(21_987.65);

      // The reader must add the interest itself. The pool counts it only once each market has accrued it.
      const book = await startNode()();
      for (const { shares } of markets) await sendChecked(shares, pool.admin, "accrueInterest");

      expect([book.loans.length, book.disagreeing, book.doubts]).to.deep.equal([LOANS, [], []]);
      for (const { borrower, collateral, debt } of book.loans) {
        const [, free, short] = await read<bigint[]>("getAccountLiquidity", borrower);
        const limitUsd = collateral.reduce((sum, { usd, threshold }) => sum + usd * threshold, 0);
        const fewBlocksOfInterest = 1e-8 * (usdIn(collateral) + usdIn(debt));

        expectNearly(limitUsd - usdIn(debt), Number(free! - short!) / 1e18, 1e-3 + fewBlocksOfInterest);
      }
    });

    it("keep their health when the collateral factor falls to 0", async () => {
      const { weth, govern, startNode } = await load();
      await govern(SET_FACTOR, weth.address, 0, toRatio(0.8));

      const { loans, disagreeing } = await startNode()();

      expect(disagreeing).to.deep.equal([]);
      expectNearly(healthOf(loans[0]!), 1.6, 1e-4);
    });

    it("give the liquidator what the pool gives", async () => {
      const { weth, usdc, borrower, stranger, startNode } = await load();
      await weth.setPrice(1_100);
      const { gain } = (await startNode()()).loans[0]!.collateral[0]!;

      await usdc.liquidate(stranger, borrower.address, 1_100, weth.address);

      const seized = (await weth.shares.getFunction("balanceOfUnderlying").staticCall(stranger)) as bigint;
      expectNearly(gain, Number(seized) / 1e18, 1e-6);
    });

    if (kind === "core")
      it("leave liquidators what the pool's liquidator contract does not keep of the bonus", async () => {
        const { pool, stranger, startNode } = await load();
        const bonus = (await startNode()()).loans[0]!.collateral[0]!.gain - 1;
        const readGain = async (liquidator: string): Promise<number> => {
          await pool.comptroller.getFunction("_setLiquidatorContract")(liquidator);
          return (await startNode()()).loans[0]!.collateral[0]!.gain;
        };

        // This code answers 0.25 to every call.
        const keepsAQuarter = dataSlice(id("liquidator"), 12);
        await networkHelpers.setCode(
          keepsAQuarter,
          `0x7f${toBeHex(toRatio(0.25), 32).slice(2)}60005260206000f3`,
        );

        expect(bonus).to.be.above(0.01);
        expectNearly(await readGain(keepsAQuarter), 1 + 0.75 * bonus, 1e-9);
        expectNearly(await readGain(stranger.address), 1 + bonus, 1e-9);
      });

    it("are doubted while the pool forces their liquidation", async () => {
      const { usdc, govern, startNode } = await load();
      await govern("setForcedLiquidation", usdc.address, true);

      expect((await startNode()()).doubts?.join()).to.contain("however healthy");
    });

    it("belong to a pool whose feeds and switches are found", async () => {
      const { pool, weth, setPaused, pin } = await load();
      const address = lowerHex(pool.address);
      const asset = lowerHex(weth.asset);
      const found = await findPool(address, await pin());
      const readState = async () => [
        await PROTOCOLS.venus.stopOf(address, asset, await pin()),
        await found?.isOwnSwitchSet?.(asset, await pin()),
      ];

      expect(found?.protocol).to.equal("venus");
      expect(found?.assets.map(({ feed }) => feed)).to.deep.equal(
        pool.markets.map(({ feed }) => lowerHex(feed.target as string)),
      );
      expect(await readState()).to.deep.equal(["none", false]);

      for (const action of ["mint", "borrow"] as const) await setPaused([weth], action, true);
      expect(await readState()).to.deep.equal(["frozen", true]);

      await setPaused([weth], "seize", true);
      expect(await readState()).to.deep.equal(["paused", true]);
    });

    it("no longer count an asset's switch once it is retired, in e-modes too", async () => {
      const world = await load();
      const { pool, weth, setPaused, govern, pin } = world;
      const isSet = async () =>
        (await findPool(lowerHex(pool.address), await pin()))?.isOwnSwitchSet?.(
          lowerHex(weth.asset),
          await pin(),
        );

      for (const action of ["mint", "borrow"] as const) await setPaused([weth], action, true);
      await govern(SET_FACTOR, weth.address, 0, toRatio(0.8));
      expect(await isSet()).to.equal(false);

      await (kind === "core" ? addEModes(world) : setPaused([weth], "borrow", false));
      expect(await isSet()).to.equal(true);
    });

    if (kind === "core")
      it("have their shares watched where a market backs loans only in an e-mode", async () => {
        const world = await load();
        const { pool, bnb, govern, pin } = world;
        const countWatched = async () =>
          (await findPool(lowerHex(pool.address), await pin()))?.assets.find(
            ({ asset }) => asset === lowerHex(bnb.asset),
          )?.shares?.length;

        await govern(SET_FACTOR, bnb.address, 0, 0);
        expect(await countWatched()).to.equal(0);

        await addEModes(world);
        expect(await countWatched()).to.equal(1);
      });

    if (kind === "core")
      it("follow a borrower who changes the e-mode", async () => {
        const world = await load();
        await addEModes(world);
        const readBook = world.startNode();
        const readThreshold = async () => (await readBook()).loans[0]!.collateral[0]!.threshold;
        expect(await readThreshold()).to.equal(0.85);

        await sendChecked(world.pool.comptroller, world.borrower, "enterPool", 2);
        expect(await readThreshold()).to.equal(0.93);
      });
  });
