import { expect } from "chai";
import type { Hex } from "../../../committee/lib/hex.ts";
import { accountData, isDue, loansOf } from "../../../committee/pool/aave/accounts.ts";
import { seizableUsd } from "../../../committee/pool/liquidators.ts";
import { Simulation } from "../../../committee/scoring/scores/pool/simulate.ts";
import { aLendingPool } from "./aLendingPool.ts";
import { expectNearly } from "../../fixtures/nearly.ts";

const ALL = 2n ** 256n - 1n;

/** Prices that the pool's ethers fall to, a step at a time. */
const FALLS = [195, 175, 150, 85];

const largest = <B extends { readonly usd: number }>(balances: readonly B[]): B =>
  balances.toSorted((a, b) => b.usd - a.usd)[0]!;

describe("A pool's liquidations beside the real Aave's", () => {
  it("take what the pool lets them take, one by one and along a simulated path", async () => {
    const { aave, read, setPrice, stopTime, liquidator } = await aLendingPool();
    const before = await read();
    const path: number[] = [];
    const onChain = { liquidations: 0, partial: 0, takenUsd: 0, writtenOffUsd: 0 };
    for (const usd of FALLS) {
      await setPrice("WETH", usd);
      await setPrice("wstETH", usd * 1.02);
      await setPrice("LINK", usd / 50);
      const { pool, accounts, disagreeing } = await read();
      expect(disagreeing).to.deep.equal([]);
      const { reserves } = pool;
      path.push(...reserves.map(({ price }, id) => Number(price) / Number(before.pool.reserves[id]!.price)));
      for (const { borrower, collateral, debt } of loansOf(pool, accounts)) {
        const { health, debt: totalDebt } = accountData(pool, accounts.get(borrower as Hex)!);
        if (!isDue(health)) continue;
        const [held, owed] = [largest(collateral), largest(debt)];
        const [sold, repaid] = [reserves[held.asset]!, reserves[owed.asset]!];
        const totalUsd = Number(totalDebt) / 1e8;
        const takenUsd = seizableUsd(held.usd, owed.usd, totalUsd, Number(health) / 1e18, held.bonus);
        await stopTime();
        const sent = await aave.pool
          .connect(liquidator)
          .liquidationCall(sold.asset, repaid.asset, borrower, ALL, false);
        const logs = (await sent.wait())!.logs.flatMap((log) => aave.pool.interface.parseLog(log) ?? []);
        const usdOf = (event: string, argument: string, { price, unit }: typeof sold): number => {
          const amount = logs.find(({ name }) => name === event)?.args[argument] as bigint | undefined;
          return Number((amount ?? 0n) * price) / Number(unit) / 1e8;
        };
        const seizedUsd = usdOf("LiquidationCall", "liquidatedCollateralAmount", sold);
        expectNearly(seizedUsd, (takenUsd / held.bonus) * held.gain, 1e-6 * takenUsd);
        onChain.liquidations += 1;
        if (usdOf("LiquidationCall", "debtToCover", repaid) < 0.999 * owed.usd) onChain.partial += 1;
        onChain.takenUsd += takenUsd;
        onChain.writtenOffUsd += usdOf("DeficitCreated", "amountCreated", repaid);
      }
    }
    expect(onChain.liquidations).to.be.greaterThan(5);
    expect(onChain.partial).to.be.greaterThan(1);
    expect(onChain.writtenOffUsd).to.be.greaterThan(100);

    const everybody = before.pool.reserves.map(() => ({ depthUsd: 1e15, gasUsd: 0 }));
    const simulation = new Simulation(loansOf(before.pool, before.accounts), everybody);
    const day = simulation.run(Float64Array.from(path));
    const sum = (values: Float64Array): number => values.reduce((total, value) => total + value, 0);
    expectNearly(sum(day.liquidatedUsd), onChain.takenUsd, 1e-3);
    expectNearly(sum(day.writtenOffUsd), onChain.writtenOffUsd, 1e-3);
  });
});
