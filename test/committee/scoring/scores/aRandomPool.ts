import { id } from "ethers";
import type { Model } from "../../../../committee/scoring/inference/model.ts";
import { toScoreBps } from "../../../../committee/scoring/inference/score.ts";
import { normalFrom, uniformFrom } from "../../../../committee/lib/random.ts";
import { AAVE_CALLS, FREE_CALLS } from "../../../../committee/pool/liquidators.ts";
import { usdIn } from "../../../../committee/pool/loan.ts";
import type { Held, Loan } from "../../../../committee/pool/loan.ts";
import type { Forecaster } from "../../../../committee/scoring/scores/kind.ts";
import { chanceOfLoss } from "../../../../committee/scoring/scores/pool/forecast.ts";
import { judgePool } from "../../../../committee/scoring/scores/pool/judge.ts";
import { DOLLAR } from "../../../../committee/scoring/scores/pool/types.ts";
import type { Pool, PoolAsset } from "../../../../committee/scoring/scores/pool/types.ts";
import { aManifest, aModel } from "../../../fixtures/committee/aModel.ts";

export const PROTOCOLS = ["aave", "comet", "morpho"] as const;
export type Protocol = (typeof PROTOCOLS)[number];

/** Where the example's guardian stops new loans, and where it freezes. */
export const [FIRST_RUNG, FREEZE] = [5_00, 25_00];

/** Asset numbers of a random pool. No loan uses the last. */
export const [USDC, WETH, WBTC, LINK, UNUSED] = [0, 1, 2, 3, 4];
export const COLLATERALS = [WETH, WBTC, LINK];

/** Collateral on a protocol's usual terms. */
export function heldOn(protocol: Protocol, asset: number, usd: number): Held {
  const threshold = { aave: 0.83, comet: 0.85, morpho: 0.86 }[protocol] - (asset === LINK ? 0.1 : 0);
  const bonus = protocol === "morpho" ? 1 / (1 - 0.3 * (1 - threshold)) : 1.05;
  return { asset, usd, threshold, bonus, gain: protocol === "aave" ? 1.045 : bonus };
}

/** A healthy pool: 40 to 200 loans with health factors from 1.15 on. Only Aave lends more than dollars; Morpho takes one collateral. */
export function aRandomPool(protocol: Protocol, seed: number) {
  const uniform = uniformFrom(seed);
  const pick = <T>(from: readonly T[]): T => from[Math.floor(uniform() * from.length)]!;
  const shares = [1, 1, 1, 1].map(() => 0.2 + 0.8 * uniform());
  const loans = Array.from({ length: 40 + Math.floor(160 * uniform()) }, (_, i): Loan => {
    const assets = [...new Set([pick(COLLATERALS), ...(protocol === "morpho" ? [] : [pick(COLLATERALS)])])];
    const collateral = assets.map((asset) => heldOn(protocol, asset, 100 * Math.exp(10 * uniform())));
    const usd = collateral.reduce((sum, one) => sum + one.usd * one.threshold, 0) / (1.15 + 2 * uniform());
    const debt = [{ asset: protocol === "aave" && uniform() < 0.2 ? WETH : USDC, usd }];
    const share = protocol === "morpho" ? shares[assets[0]!]! : 1;
    return { borrower: `borrower ${i}`, collateral, debt, share, oldBadDebtUsd: 0 };
  });
  const assets = [DOLLAR, "ETH", "BTC", "LINK", "ETH"].map((follows, i): PoolAsset => ({
    name: `asset ${i}`,
    hasPrice: true,
    follows,
    depthUsd: 1e6 * Math.exp(3 * uniform()),
  }));
  const pool: Pool = { assets, loans, calls: protocol === "aave" ? AAVE_CALLS : FREE_CALLS, gasUsd: 10 };
  const debtUsd = loans.reduce((sum, { debt, share = 1 }) => sum + usdIn(debt) * share, 0);
  return { pool, debtUsd, uniform, pick };
}

/** Runs a property on twelve seeded books of each protocol, and names the one on which it fails. */
export async function onRandomBooks(
  property: (book: ReturnType<typeof aRandomPool>, protocol: Protocol) => Promise<void>,
): Promise<void> {
  for (const protocol of PROTOCOLS) {
    for (let seed = 1; seed <= 12; seed++) {
      await property(aRandomPool(protocol, seed), protocol).catch((cause: unknown) => {
        throw new Error(`${protocol}, seed ${seed}: ${(cause as Error).message}`, { cause });
      });
    }
  }
}

export const withLoans = (pool: Pool, ...loans: readonly Loan[]): Pool => ({
  ...pool,
  loans: [...pool.loans, ...loans],
});

export const withAsset = (pool: Pool, asset: number, change: Partial<PoolAsset>): Pool => ({
  ...pool,
  assets: pool.assets.map((one, i) => (i === asset ? { ...one, ...change } : one)),
});

const GRID = [100, 200, 300, 500, 800, 1_200, 2_000, 3_000, 4_500];
export const CALM = [0.6, 0.35, 0.2, 0.07, 0.02, 0.005, 7e-4, 1e-4, 2e-5];
export const CRASH = [0.95, 0.9, 0.8, 0.65, 0.45, 0.28, 0.12, 0.05, 0.012];

const SERIES = ["BTC", "ETH", "LINK"];
const CLOSES = ((): readonly (readonly number[])[] => {
  const uniform = uniformFrom(3);
  const market = Array.from({ length: 400 }, () => normalFrom(uniform));
  return SERIES.map(() => {
    let at = 0;
    return market.map((move) => Math.exp((at += 0.004 * (0.9 * move + 0.44 * normalFrom(uniform)))));
  });
})();

/** A member that forecasts the same of every series. The series "stale" has no usable history; any other is ether's. */
export function aForecaster(chances: readonly number[] = CALM): Forecaster {
  const model: Model = {
    ...aModel(id("model"), 0),
    manifest: aManifest({ gridBps: GRID }),
    probabilities: (windows) => Promise.resolve(windows.map(() => Float64Array.from(chances))),
  };
  return {
    model,
    panel: ["BTC", "ETH"],
    windowOf: (series) => ({ complete: series !== "stale", missing: 0, values: new Float32Array(4 * 40) }),
    closesOf: (series) => CLOSES[SERIES.indexOf(series)] ?? CLOSES[1]!,
  };
}

/** The chance of new bad debt above 0.1 % of the debt: of the whole pool, by asset, and the highest that a guardian hears. */
export async function scoresOf(pool: Pool, chances = CALM) {
  const judgement = await judgePool(pool, aForecaster(chances), 7);
  const { forecast, debtUsd } = judgement;
  const [wholeBps = NaN, ...byAssetBps] = [forecast.pool, ...forecast.byCollateral].map((prospect) =>
    toScoreBps(chanceOfLoss(prospect, debtUsd / 1_000)),
  );
  return { ...judgement, wholeBps, byAssetBps, highestBps: Math.max(...byAssetBps) };
}
