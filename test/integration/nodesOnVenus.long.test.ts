import { expect } from "chai";
import { Contract, MaxUint256, ZeroAddress, ZeroHash } from "ethers";
import { network } from "hardhat";
import { sendChecked, USUAL_MARKETS } from "../fixtures/adapters/deployCompoundV2.ts";
import type { CompoundV2Market, MarketTerms } from "../fixtures/adapters/deployCompoundV2.ts";
import { SET_FACTOR, ACTIONS, aVenusWithALoan, listVenusPauses } from "../fixtures/adapters/venusWorld.ts";
import type { VenusWithALoan } from "../fixtures/adapters/venusWorld.ts";
import { toRatio, VENUS_KINDS, VENUS_NETWORK } from "../fixtures/adapters/deployVenus.ts";
import { deployCompoundTimelock } from "../fixtures/adapters/compoundTimelock.ts";
import { readRefusal } from "../fixtures/aGate.ts";
import { DAO } from "../fixtures/anExample.ts";
import type { ExampleFile } from "../fixtures/anExample.ts";
import { FILE } from "../fixtures/aTrial.ts";
import { eventually } from "../fixtures/committee/aCommittee.ts";
import { describeReserve, HOUR, RECORD, deployFiveOfSeven, withHistory } from "../fixtures/fiveOfSeven.ts";
import type { FiveOfSeven } from "../fixtures/fiveOfSeven.ts";

/** Of WETH in the example's parameters. */
const FIRST_BAND_BPS = 8_61;

for (const kind of VENUS_KINDS) {
  const connection = await network.create(VENUS_NETWORK);
  const { ethers, networkHelpers } = connection;

  describe(`Five of seven real nodes on Venus's ${kind} pool, set up as the manual says`, function () {
    this.timeout(1_800_000);
    let world: VenusWithALoan;
    let committee: FiveOfSeven;
    let liftWbtc: () => Promise<void>;

    async function handOverToDao(): Promise<void> {
      const { comptroller, accessControl, admin } = world.pool;
      const [offer, accept] =
        kind === "core" ? ["_setPendingAdmin", "_acceptAdmin"] : ["transferOwnership", "acceptOwnership"];
      const abi = [`function ${offer}(address)`, `function ${accept}()`];

      await sendChecked(accessControl, admin, "grantRole", ZeroHash, DAO);
      await new Contract(comptroller.target, abi, admin).getFunction(offer)(DAO);
      await new Contract(comptroller.target, abi, await ethers.getSigner(DAO)).getFunction(accept)();
    }

    /** Queues the calls that lift a market's freeze. Resolves with what executes them, an hour later at the earliest. */
    async function queueLifting(frozen: CompoundV2Market): Promise<() => Promise<void>> {
      const { pool } = world;
      const { comptroller, vaiController, accessControl, admin } = pool;
      const timelock = await deployCompoundTimelock(connection);
      for (const signature of [
        "_setActionsPaused(address[],uint8[],bool)",
        "setActionsPaused(address[],uint256[],bool)",
        "setMintCap(uint256)",
      ])
        await sendChecked(
          accessControl,
          admin,
          "giveCallPermission",
          ZeroAddress,
          signature,
          timelock.address,
        );

      const encodeOpening = (markets: readonly CompoundV2Market[], action: "mint" | "borrow") =>
        comptroller.getFunction("setActionsPaused").populateTransaction(
          markets.map(({ address }) => address),
          [ACTIONS.indexOf(action)],
          false,
        );
      const calls = [await encodeOpening([frozen], "mint"), await encodeOpening(pool.markets, "borrow")];
      if (vaiController !== null)
        calls.push(await vaiController.getFunction("setMintCap").populateTransaction(MaxUint256));

      return timelock.queue(calls);
    }

    before(async () => {
      const markets: MarketTerms[] = [];
      for (const terms of USUAL_MARKETS) markets.push(await withHistory(connection, terms));
      world = await aVenusWithALoan(connection, kind, markets);

      const { pool, weth, wbtc, usdc, bnb } = world;
      await usdc.token!.mint(pool.admin, usdc.units(10_000));
      await world.govern(SET_FACTOR, weth.address, toRatio(0.805), toRatio(0.83));
      liftWbtc = await queueLifting(wbtc);
      await handOverToDao();

      committee = await deployFiveOfSeven(connection, "venus", ({ guardian }) => ({
        venus: { comptroller: pool.address },
        reserves: {
          WETH: { ...describeReserve(weth), ltvBps: 80_50, liquidationThresholdBps: 83_00 },
          WBTC: describeReserve(wbtc),
          BNB: describeReserve(bnb),
          USDC: describeReserve(usdc),
        },
        guardian: { ...guardian, WBTC: guardian["WETH"], BNB: guardian["WETH"] },
      }));
    });

    after(() => committee.close());

    const expectFrozen = async (...frozen: CompoundV2Market[]) =>
      expect(await listVenusPauses(world)).to.have.members(
        frozen.flatMap(({ symbol }) => [`mint ${symbol}`, `borrow ${symbol}`]),
      );

    async function triple({ feed }: CompoundV2Market): Promise<void> {
      const before = await listVenusPauses(world);
      const [, price] = await feed.latestRoundData();

      await committee.awaitOrderAfter(
        async () => feed.push([3n * price], [await networkHelpers.time.latest()], { gasLimit: 200_000 }),
        async () => expect(await listVenusPauses(world)).to.deep.equal(before),
      );
    }

    async function liftAndAwaitOrder(lift: () => Promise<void>): Promise<void> {
      // By now the jump is too old for any rule to trip.
      await networkHelpers.time.increase(3 * HOUR);
      await committee.mine();

      await ethers.provider.send("evm_setAutomine", [false]);
      await lift();
      await committee.mine();
      await ethers.provider.send("evm_setAutomine", [true]);
      await eventually("the freeze is restored", async () => {
        await committee.mine();
        return (await listVenusPauses(world)).includes(`borrow ${world.bnb.symbol}`);
      });
    }

    it("are told by check which markets lend without a trailing cap", async () => {
      expect(await committee.place.check()).to.match(/without a trailing borrow cap.*: vWBTC /);
    });

    it("are told the way out if the file makes a factor equal to its threshold", async () => {
      const { place } = committee;
      const file = place.read(FILE) as ExampleFile;
      const WETH = { ...file.reserves["WETH"], liquidationThresholdBps: 80_50 };
      place.write("equal.json", { ...file, reserves: { ...file.reserves, WETH } });

      expect(await readRefusal(place.run("deploy", "--parameters", "equal.json", "--from", DAO))).to.contain(
        "have the DAO first lower the factor",
      );
    });

    it("have adapters with just the permissions that they use, as check sees to", async () => {
      const { permit } = world;
      const before = await networkHelpers.takeSnapshot();
      await permit(committee.contractOf("VenusCapAdapter"), [SET_FACTOR]);
      await permit(committee.contractOf("VenusCollateralAdapter"), [SET_FACTOR], "revokeCallPermission");

      const refusal = await readRefusal(committee.place.check());
      await before.restore();

      expect(refusal)
        .to.contain(`the cap adapter needs no permission to call ${SET_FACTOR}`)
        .and.contain(`the collateral adapter may not call ${SET_FACTOR}`);
    });

    // The nodes are the same on both kinds of pool, and only the core pool also mints VAI.
    if (kind === "core")
      describe("while they run", () => {
        before(() => committee.startNodes());

        it("lower a collateral factor after a fall, and leave its liquidation threshold", async () => {
          const { weth, read } = world;
          const readRatios = async () =>
            [...(await read<unknown[]>("markets", weth.address))]
              .filter((word) => typeof word === "bigint")
              .slice(0, 2);
          const oracle = await ethers.getContractAt("RiskOracle", committee.contractOf("RiskOracle"));
          const { markets } = committee.place.read(RECORD) as {
            markets: Record<string, { marketId: string }>;
          };
          const beginRound = async () =>
            networkHelpers.time.increaseTo(
              HOUR * (Math.floor((await networkHelpers.time.latest()) / HOUR) + 1),
            );

          await committee.mine();
          await beginRound();
          await eventually(
            "a calm score",
            async () => (await oracle.score(markets["WETH"]!.marketId)).record.contributors === 5n,
          );
          await committee.mine();

          // A calm score depends on how near the weekend is, and may reach the first band, which trims the factor to 80.33 %.
          const { score, spread } = (await oracle.score(markets["WETH"]!.marketId)).record;
          const calmFactor = toRatio(score + spread < FIRST_BAND_BPS ? 0.805 : 0.8033);
          expect((await readRatios())[0]).to.be.within(calmFactor, toRatio(0.805));

          await weth.setPrice(1_600);
          await beginRound();
          await eventually("a lower factor", async () => (await readRatios())[0]! < calmFactor);

          expect((await readRatios())[1]).to.equal(toRatio(0.83));
        });

        it("freeze an asset two blocks after its price triples", async () => {
          await triple(world.wbtc);

          await expectFrozen(world.wbtc);
          expect((await world.read<unknown[]>("markets", world.wbtc.address))[1]).to.equal(0n);
        });

        it("order a second freeze again when Compound's timelock lifts the first, with calls that are older than both", async () => {
          const { wbtc, bnb } = world;
          await triple(bnb);
          await expectFrozen(wbtc, bnb);

          await wbtc.setPrice(41_000);

          await liftAndAwaitOrder(liftWbtc);

          await expectFrozen(bnb);
        });
      });
  });
}
