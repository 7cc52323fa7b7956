import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { growthBefore, readDebts, turnoverOf } from "../../../research/backtest/debt.ts";
import { ResearchError } from "../../../research/errors.ts";
import { expectNearly } from "../../fixtures/nearly.ts";

const START = 1_650_002_400;
const at = (hour: number): number => START + hour * 3_600;
const aReserve = (...rows: (readonly [hour: number, usd: number])[]) =>
  new Map(rows.map(([hour, usd]) => [at(hour), usd]));

function read(...rows: string[]) {
  const folder = mkdtempSync(join(tmpdir(), "breakwater-debt-"));
  try {
    writeFileSync(join(folder, "aave_reserves_hourly.csv"), ["ts,market,borrowed_usd", ...rows].join("\n"));
    return readDebts(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

describe("real debt", () => {
  it("is read for stablecoins alone, and an empty cell is no repayment", () => {
    const debts = read(`${at(0)},aave_v3_usdc,100`, `${at(1)},aave_v3_usdc,`, `${at(0)},aave_v3_eth,7`);
    expect(debts).to.deep.equal([aReserve([0, 100])]);
  });

  it("is refused without a stablecoin", () => {
    expect(() => read(`${at(0)},aave_v3_eth,7`)).to.throw(ResearchError, "has no debt of a market");
  });

  it("turns over by its rises and falls apart, and not across a gap", () => {
    const { borrowed, repaid } = turnoverOf([aReserve([0, 100], [1, 102], [2, 101], [9, 500])]);
    expectNearly(borrowed, (24 * 2) / 202, 1e-12);
    expectNearly(repaid, 24 / 202, 1e-12);
  });

  it("grows by the reserves that are known at both ends", () => {
    const debts = [aReserve([0, 100], [144, 90]), aReserve([144, 1_000])];
    expectNearly(growthBefore(debts, at(144)), -0.1, 1e-12);
    expect(growthBefore(debts, at(0))).to.equal(undefined);
  });
});
