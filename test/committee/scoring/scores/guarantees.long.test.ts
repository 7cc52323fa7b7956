import { expect } from "chai";
import { badDebtOf } from "../../../../committee/pool/loan.ts";
import type { Held, Loan } from "../../../../committee/pool/loan.ts";
import { fallsOf, shocked } from "../../../../committee/scoring/scores/pool/judge.ts";
import type { Pool, PoolAsset } from "../../../../committee/scoring/scores/pool/types.ts";
import { expectNearly } from "../../../fixtures/nearly.ts";
import {
  COLLATERALS,
  CRASH,
  FIRST_RUNG,
  FREEZE,
  LINK,
  UNUSED,
  USDC,
  WBTC,
  WETH,
  aRandomPool,
  heldOn,
  onRandomBooks,
  scoresOf,
  withAsset,
  withLoans,
} from "./aRandomPool.ts";
import type { Protocol } from "./aRandomPool.ts";

/** A loan of dollars that was sound a day ago, whose collateral is now worth `cover` times its debt. */
const aLoanOf = (protocol: Protocol, asset: number, usd: number, cover: number): Loan => ({
  borrower: "the one",
  collateral: [heldOn(protocol, asset, usd * cover)],
  debt: [{ asset: USDC, usd }],
  oldBadDebtUsd: 0,
});

/** The same where nobody knows what it was a day ago. */
const undated = ({ borrower, collateral, debt }: Loan): Loan => ({ borrower, collateral, debt });

/** On Morpho a gift can only be more of the same collateral. */
const given = (protocol: Protocol, loan: Loan, gift: Held): Loan => ({
  ...loan,
  collateral:
    protocol === "morpho"
      ? loan.collateral.map((held) => ({ ...held, usd: held.usd + gift.usd }))
      : [...loan.collateral, gift],
});

const withDepth = (pool: Pool, depthUsd: number): Pool => ({
  ...pool,
  assets: pool.assets.map((asset) => ({ ...asset, depthUsd })),
});

describe("A pool's score on random books", () => {
  it("P1: is certain of a loan that has just gone under water, whether anybody, few or nobody buys", () =>
    onRandomBooks(async ({ pool, debtUsd, uniform, pick }, protocol) => {
      const asset = pick(COLLATERALS);
      const usd = debtUsd * (0.05 + uniform());
      const sunk = withLoans(pool, aLoanOf(protocol, asset, usd, 0.02 + 0.95 * uniform()));
      for (const depthUsd of [0, usd / 1_000, 100 * usd]) {
        const { wholeBps, byAssetBps } = await scoresOf(withDepth(sunk, depthUsd));
        expect([wholeBps, byAssetBps[asset]]).to.deep.equal([100_00, 100_00]);
      }
    }));

  it("P1: warns of a loan that will go under water, and never less because nobody buys", () =>
    onRandomBooks(async ({ pool, debtUsd, pick }, protocol) => {
      const asset = pick(COLLATERALS);
      const sinking = withLoans(pool, aLoanOf(protocol, asset, debtUsd, 1.15));
      const nobody = await scoresOf(withDepth(sinking, 0), CRASH);
      expect(nobody.byAssetBps[asset]).to.be.at.least(FREEZE);
      for (const depthUsd of [debtUsd / 1_000, debtUsd / 30, 100 * debtUsd])
        expect((await scoresOf(withDepth(sinking, depthUsd), CRASH)).wholeBps).to.be.at.most(nobody.wholeBps);
    }));

  it("P2: raises no rung for old bad debt, whether its age is known or not", () =>
    onRandomBooks(async ({ pool, debtUsd, uniform, pick }, protocol) => {
      const usd = debtUsd * (0.005 + 0.3 * uniform());
      const left = undated(aLoanOf(protocol, pick(COLLATERALS), usd, 2 / usd));
      for (const loan of [left, { ...left, oldBadDebtUsd: badDebtOf(left) }]) {
        const scores = await scoresOf(withLoans(pool, loan));
        expect(Math.max(scores.wholeBps, scores.highestBps)).to.be.below(FIRST_RUNG);
        expectNearly(scores.oldBadDebtUsd, usd, 50);
        expect(scores.flags.join()).to.include("is old, and the score does not count it");
      }
    }));

  it("P2: counts what an old loss grows by", () =>
    onRandomBooks(async ({ pool, debtUsd }, protocol) => {
      const loan = aLoanOf(protocol, WETH, debtUsd / 2, 0.8);
      const old = withLoans(pool, { ...loan, oldBadDebtUsd: badDebtOf(loan) });
      expect((await scoresOf(shocked(old, WETH, 0.9))).byAssetBps[WETH]).to.equal(100_00);
    }));

  it("P3: freezes nothing for a gift to an old loss or to any sound loan", () =>
    onRandomBooks(async ({ pool, debtUsd, uniform, pick }, protocol) => {
      const left = undated(aLoanOf(protocol, LINK, debtUsd / 20, 1e-6));
      const gift = (share: number) => heldOn(protocol, pick(COLLATERALS), share * debtUsd * uniform());
      const generous = pool.loans.map((loan) =>
        uniform() < 0.3 ? given(protocol, loan, gift(0.001)) : loan,
      );
      const dated = { ...left, oldBadDebtUsd: badDebtOf(left) };
      for (const old of [given(protocol, dated, gift(0.04)), given(protocol, left, gift(0.001))])
        expect((await scoresOf({ ...pool, loans: [...generous, old] })).highestBps).to.be.below(FIRST_RUNG);
    }));

  it("P3: hides no loss, present or coming, for a gift of dust, whatever is known of its asset", () =>
    onRandomBooks(async ({ pool, debtUsd, pick }, protocol) => {
      for (const cover of [0.85, 1.15]) {
        const loan = aLoanOf(protocol, WETH, debtUsd, cover);
        const before = (await scoresOf(withLoans(pool, loan), CRASH)).byAssetBps[WETH]!;
        const change = pick<Partial<PoolAsset>>([
          {},
          { follows: null },
          { follows: "stale" },
          { hasPrice: false },
        ]);
        const cent = heldOn(protocol, UNUSED, change.hasPrice === false ? 0 : 0.01);
        const after = await scoresOf(
          withLoans(withAsset(pool, UNUSED, change), given(protocol, loan, cent)),
          CRASH,
        );
        expect(after.byAssetBps[WETH]).to.be.at.least(before - 20);
      }
    }));

  const GAPS: readonly (readonly [Partial<PoolAsset>, string])[] = [
    [{ follows: null }, "no price series is known"],
    [{ follows: "stale" }, "too many missing hours"],
    [{ hasPrice: false }, "has no price"],
  ];

  it("P4: ignores an asset that is unknown, stale or without a price if no loan uses it", () =>
    onRandomBooks(async ({ pool, pick }) => {
      const known = await scoresOf(pool, CRASH);
      expect(known).to.deep.include({ judgedShare: 1, degraded: false, flags: [] });
      expect(await scoresOf(withAsset(pool, UNUSED, pick(GAPS)[0]), CRASH)).to.deep.equal(known);
    }));

  it("P4: flags such an asset if a loan uses it, says what share was judged, and still finds the losses of others", () =>
    onRandomBooks(async ({ pool, debtUsd }, protocol) => {
      for (const [change, why] of GAPS) {
        const odd = aLoanOf(protocol, UNUSED, debtUsd / 2, change.hasPrice === false ? 0 : 1.5);
        const healthy = withLoans(withAsset(pool, UNUSED, change), odd);
        const scores = await scoresOf(healthy);
        expect(scores.degraded).to.equal(true);
        expectNearly(scores.judgedShare, 2 / 3, 1e-9);
        expect(scores.flags.join()).to.include("asset 4 was not judged").and.include(why);
        expect(scores.highestBps).to.be.below(FIRST_RUNG);
        const sunk = await scoresOf(withLoans(healthy, aLoanOf(protocol, WBTC, debtUsd / 10, 0.9)));
        expect(sunk.byAssetBps[WBTC]).to.equal(100_00);
      }
    }));

  it("P4: measures the judged share against the pool's own total", () =>
    onRandomBooks(async ({ pool, debtUsd, uniform }) => {
      const found = 0.05 + 0.9 * uniform();
      const { judgedShare, degraded, flags } = await scoresOf({ ...pool, totalDebtUsd: debtUsd / found });
      expectNearly(judgedShare, found, 1e-9);
      expect([degraded, flags.join().includes("were not found")]).to.deep.equal([true, true]);
    }));

  it("P5: weighs a loan by the pool's share of it, in losses and in debt", () =>
    onRandomBooks(async ({ pool, debtUsd, uniform }, protocol) => {
      const share = 0.1 + 0.9 * uniform();
      const sunk = { ...aLoanOf(protocol, WETH, debtUsd / share, 0.9), share };
      const strangers = [3, 0.5].map((cover) => ({
        ...aLoanOf(protocol, LINK, 1_000 * debtUsd, cover),
        share: 0,
      }));
      const scores = await scoresOf(withLoans(pool, sunk, ...strangers));
      expectNearly(scores.debtUsd / debtUsd, 2, 1e-9);
      expectNearly(scores.standingBadDebtUsd / badDebtOf(sunk), share, 1e-9);
      expect(scores.byAssetBps[WETH]).to.equal(100_00);
      expect(scores.byAssetBps[LINK]).to.be.below(FIRST_RUNG);
    }));
});

describe("Ether borrowed against staked ether", () => {
  /** USD 100 million at a threshold of 95 %. */
  const aLoop = (health: number, change: Partial<PoolAsset>): Pool => {
    const held = { asset: UNUSED, usd: (100e6 * health) / 0.95, threshold: 0.95, bonus: 1.01, gain: 1.01 };
    const loans = [{ borrower: "loop", collateral: [held], debt: [{ asset: WETH, usd: 100e6 }] }];
    return withAsset({ ...aRandomPool("aave", 1).pool, loans }, UNUSED, {
      name: "wstETH",
      depthUsd: 1e9,
      ...change,
    });
  };
  const rowsOf = (pool: Pool) => fallsOf(pool).filter(({ asset }) => asset === "wstETH");

  it("does not move without a link, though each asset has a feed of its own with the same prices", async () => {
    for (const follows of ["ETH", "a twin"]) {
      const { forecast } = await scoresOf(aLoop(1.001, { follows, depthUsd: 0 }), CRASH);
      expect(forecast.pool.badDebtUsd.worst).to.equal(0);
    }
  });

  it("is liquidated by a discount if the oracle follows the market, and not if it follows a rate", async () => {
    const liquidatedBy = async (pricedBy: "market" | "rate") =>
      (await scoresOf(aLoop(1.005, { pricedBy }))).forecast.pool.liquidatedUsd.expected;
    expect(await liquidatedBy("market")).to.be.above(1e6);
    expect(await liquidatedBy("rate")).to.equal(0);
  });

  it("has rows of its own in the table of falls, where a blind oracle hides no loss", () => {
    const [market, rate] = [
      rowsOf(aLoop(1.02, { pricedBy: "market" })),
      rowsOf(aLoop(1.02, { pricedBy: "rate" })),
    ];
    expect(market.map(({ fallBps }) => fallBps)).to.deep.equal([200, 500, 2_000]);
    expect(market[1]!.liquidatedUsd).to.be.above(50e6);
    expect(rate.map(({ liquidatedUsd }) => liquidatedUsd)).to.deep.equal([0, 0, 0]);
    for (const rows of [market, rate]) {
      expect(rows[0]!.badDebtUsd).to.equal(0);
      expectNearly(rows[2]!.badDebtUsd, 100e6 * (1 - (0.8 * 1.02) / 0.95 / 1.01), 1);
    }
    expect(fallsOf(aLoop(1.02, { pricedBy: "rate" }))[3]).to.include({ fallBps: 4_000, badDebtUsd: 0 });
  });
});
