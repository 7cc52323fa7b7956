import { expect } from "chai";
import { id } from "ethers";
import { loadModel, readMemberFile } from "../../../committee/scoring/inference/model.ts";
import { readManifest } from "../../../committee/scoring/inference/manifest.ts";
import { probabilityAt, toScoreBps } from "../../../committee/scoring/inference/score.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { silentLogger } from "../../../committee/lib/logger.ts";
import type { Snapshot } from "../../../committee/scoring/snapshot.ts";
import { chanceOfLoan } from "../../../committee/page/borrower/chance.ts";
import { chanceOfFall, forecastsOf } from "../../../committee/page/borrower/forecasts.ts";
import type { Curve } from "../../../committee/page/borrower/forecasts.ts";
import { positionOf } from "../../../committee/page/borrower/position.ts";
import { createBorrowerReader } from "../../../committee/page/borrower/route.ts";
import type { BorrowerDeps } from "../../../committee/page/borrower/route.ts";
import { createEngineCache } from "../../../committee/scoring/engine-cache.ts";
import { aConfig } from "../../fixtures/committee/aConfig.ts";
import { aModel } from "../../fixtures/committee/aModel.ts";
import { expectNearly } from "../../fixtures/nearly.ts";
import { PROTOCOLS, aMarketOf } from "../pool/aMarketOf.ts";

const addressOf = (name: string): Hex => `0x${id(name).slice(-40)}`;

for (const protocol of PROTOCOLS) {
  describe(`GET /api/loan on ${protocol}`, function () {
    this.timeout(120_000);
    let market: Awaited<ReturnType<typeof aMarketOf>>;
    let borrower: Hex;
    let now = 0;
    let uncheckedPools: readonly Hex[] = [];
    let alerts: readonly object[] = [];
    let ask: (address: string) => ReturnType<ReturnType<typeof createBorrowerReader>>;
    before(async () => {
      market = await aMarketOf(protocol);
      borrower = await market.open(0, 100n, 12_000n);
      const { pool, multicall } = market;
      const config = aConfig({ chain: { multicall }, pools: [{ pool, protocol, assets: {} }] });
      const deps = {
        ...market.startNode(),
        config,
        log: silentLogger,
        clock: { now: () => now },
        contexts: { current: null },
        tripwires: () => ({ alerts, uncheckedPools }),
      };
      const read = createBorrowerReader(deps as unknown as BorrowerDeps, () =>
        Promise.resolve({ votes: [] }),
      );
      ask = (address) => read(new URLSearchParams({ address }));
    });
    const loansNow = async (address = borrower) => {
      now += 60_000;
      return (await ask(address))!.pools[0]!.loans;
    };

    it("gives the price at which the loan's health is 1, and no chance without a forecast", async () => {
      const [loan] = (await loansNow())!;
      const held = loan!.assets.find(({ asset }) => asset === lowerHex(market.held.token))!;
      expect(held).to.include({ priceUsd: 200, collateralUsd: 20_000, stopped: "none" });
      expectNearly(held.liquidationPriceUsd, 200 / loan!.health!, 0.01);
      expectNearly(loan!.fallBps, 10_000 * (1 - 1 / loan!.health!), 1);
      expect(loan).to.deep.include({
        chance: null,
        doubts: ["This node has no forecast from the last hours."],
      });
      await market.setPrice(held.liquidationPriceUsd! + 0.01);
      expectNearly((await loansNow())![0]!.health, 1.0005, 0.0005);
      await market.setPrice(held.liquidationPriceUsd! - 0.01);
      expectNearly((await loansNow())![0]!.health, 0.9995, 0.0005);
    });

    it("finds no loan of a stranger", async () => {
      expect(await loansNow(addressOf("stranger"))).to.deep.equal([]);
    });

    // No protocol has a part in these.
    if (protocol === "aave") {
      it("reads only twenty addresses at a time", async () => {
        await loansNow(addressOf("stranger"));
        const asked = await Promise.allSettled(
          Array.from({ length: 22 }, (_, i) => ask(addressOf(`stranger ${i}`))),
        );
        expect(asked.filter(({ status }) => status === "rejected")).to.have.length(3);
        expect(await ask(addressOf("stranger"))).to.not.equal(null);
        expect(await ask("alice.eth").catch(String)).to.include("Name an address");
      });

      it("reads an address once a block, and gives its last answer while it waits for its turn", async () => {
        await market.setPrice(200);
        await loansNow();
        const first = await ask(borrower);

        now += 1_000;
        expect(await ask(borrower), "the same block").to.equal(first);

        await market.setPrice(190);
        now += 1_000;
        const second = await ask(borrower);
        expect(second!.block).to.be.above(first!.block!);
        expectNearly(second!.pools[0]!.loans![0]!.health, 0.95 * first!.pools[0]!.loans![0]!.health!, 0.001);

        await market.setPrice(200);
        now += 1_000;
        await Promise.all(Array.from({ length: 20 }, (_, i) => ask(addressOf(`neighbour ${i}`))));
        expect(await ask(borrower), "the readings are used up").to.equal(second);

        alerts = [{ rule: "price-gap", isActive: true }];
        expect(await ask(borrower), "a new alert").to.include({ block: second!.block, isSuperseded: true });
        alerts = [];

        await market.connection.networkHelpers.mine(3, { interval: 12 });
        now += 600;
        expect(await ask(borrower), "three more blocks").to.include({
          block: second!.block,
          isSuperseded: true,
        });
        now += 1_000;
        expect((await ask(borrower))!.block).to.be.above(second!.block!);
      });

      it("gives the health at the reference price while a tripwire is active, in the same block", async () => {
        const [calm] = (await loansNow())!;
        const { time } = (await ask(borrower))!;
        const prices = { poolUsd: 200, referenceUsd: 140, at: time };
        const alert = {
          pool: lowerHex(market.pool),
          asset: lowerHex(market.held.token),
          rule: "price-gap",
          prices,
        };

        alerts = [{ ...alert, isActive: true }];
        now += 1_000;
        const [alarmed] = (await ask(borrower))!.pools[0]!.loans!;
        expect(alarmed!.health).to.equal(calm!.health);
        expectNearly(alarmed!.alarm!.atReference!.health, 0.7 * calm!.health!, 0.001);

        alerts = [{ ...alert, isActive: false }];
        expect((await loansNow())![0]).to.not.have.property("alarm");
      });

      it("says that the tripwires have not checked the pool yet", async () => {
        uncheckedPools = [lowerHex(market.pool)];
        expect((await loansNow())![0]!.doubts.join()).to.contain("have not checked the pool's prices");

        uncheckedPools = [addressOf("another pool")];
        expect((await loansNow())![0]!.doubts.join()).to.not.contain("have not checked");
      });
    }

    it("gives no health where a price is missing, and does not call an unread pool empty", async () => {
      await market.switchOff(market.held.feed);
      expect((await loansNow())![0]).to.include({ health: null, fallBps: null, chance: null });
      await market.switchOff(market.pool);
      expect(await loansNow()).to.equal(null);
    });
  });
}

describe("The chance that a loan is liquidated", () => {
  const ASSETS = [
    ["USDC", 1],
    ["WETH", 200],
    ["LINK", 4],
  ] as const;
  const priced = ASSETS.map(([symbol, usd]) => ({
    asset: addressOf(symbol),
    symbol,
    price: BigInt(usd * 1e8),
    unit: 1n,
  }));
  type Amounts = readonly (readonly [asset: number, usd: number])[];
  const positionWith = (held: Amounts, owed: Amounts) => {
    const collateral = held.map(([asset, usd]) => ({ asset, usd, threshold: 0.8, bonus: 1.05, gain: 1.05 }));
    return positionOf(
      { borrower: "0x", collateral, debt: owed.map(([asset, usd]) => ({ asset, usd })) },
      priced,
    );
  };
  /** Says this of a fall by 10 %, and twice as much within three days. */
  const curveOf = (chance: number, weightBps = 1): Curve => {
    const near = Float64Array.from([0.45, chance, 0.001]);
    return {
      weightBps,
      gridBps: [100, 1_000, 4_500],
      near,
      far: near.map((one) => 2 * one),
      isDoubted: false,
    };
  };
  const curves = new Map([
    [addressOf("WETH"), [curveOf(0.02)]],
    [addressOf("LINK"), [curveOf(0.07)]],
  ]);
  const chanceWith = (held: Amounts, owed: Amounts, known = curves) =>
    chanceOfLoan(positionWith(held, owed), { hour: 0, members: 1, curves: known }, (feed) => ({
      feed,
      isLinked: false,
    }));

  it("is that of all collateral but dollars falling together, by the likeliest to fall", () => {
    const loan = [
      [
        [0, 1_000],
        [1, 5_000],
        [2, 5_000],
      ],
      [[0, 8_000]],
    ] as const;
    const { fallBps, assets } = positionWith(...loan);
    expect(fallBps).to.equal(1_000);
    expect(assets.map(({ liquidationPriceUsd: usd }) => usd?.toFixed(2))).to.deep.equal([
      "1.11",
      "160.00",
      "3.20",
    ]);
    expect(chanceWith(...loan).chance).to.include({ dayBps: 700, threeDaysBps: 1_400, bound: null });
  });

  it("is unknown where the debt can rise, only a peg can break, or a collateral has no forecast", () => {
    const answers = [
      chanceWith([[2, 10_000]], [[1, 5_000]]),
      chanceWith([[0, 10_000]], [[0, 5_000]]),
      chanceWith(
        [
          [1, 5_000],
          [2, 5_000],
        ],
        [[0, 7_000]],
        new Map([...curves].slice(0, 1)),
      ),
    ];
    expect(answers.map(({ chance }) => chance)).to.deep.equal([null, null, null]);
    expect(answers.map(({ doubts }) => doubts.join()).join("|")).to.match(
      /owes WETH.*\|.*peg.*\|.*no forecast of LINK/,
    );
  });

  it("is the members' weighted median, and a bound outside the falls that they forecast", () => {
    const committee = [curveOf(0.01, 20), curveOf(0.02, 20), curveOf(0.09, 60)];
    expect(chanceOfFall(committee, 1_000)).to.include({ dayBps: 900, models: 3 });
    expect([0, 6_000].map((fall) => chanceOfFall(committee, fall)!.bound)).to.deep.equal([
      "at least",
      "at most",
    ]);
  });

  it("comes from each member's own model, and leaves out a member whose model is not at hand", async function () {
    this.timeout(60_000);
    const folder = new URL("../../../committee/models/har-lstm-12h-20", import.meta.url).pathname;
    const panel = [addressOf("BTC"), addressOf("ETH")] as const;
    const closes = Array.from({ length: 1_100 }, (_, i) =>
      BigInt(Math.round(2e10 * (1 + 0.05 * Math.sin(i / 9)))),
    );
    const feeds = panel.map((feed) => ({ feed, decimals: 8, latest: null, closes }));
    const snapshot = { hour: 3_600n * 450_000n, feeds } as unknown as Snapshot;
    const own = aModel(id("own"), 0.02);
    const joined = readMemberFile(folder, { withForecasters: 2 }).sha256;
    const seats = [own.sha256, readManifest(folder).sha256, joined, id("private")].map((hash) => ({
      modelHash: lowerHex(hash),
      weightBps: 1,
      suspended: false,
    }));
    const forecasts = await forecastsOf(snapshot, seats, { own, folder: "nowhere/model", panel });
    const found = forecasts.curves.get(panel[1])!;
    expect([found.length, forecasts.members]).to.deep.equal([3, 4]);
    const model = await loadModel(folder);
    const [row] = await model.probabilities([
      createEngineCache(panel).advance(snapshot).window(panel[1], model.manifest).values,
    ]);
    await model.close();
    expect(chanceOfFall(found.slice(1), 700)!.dayBps).to.equal(
      toScoreBps(probabilityAt(row!, model.manifest.gridBps, 700)),
    );
  });
});
