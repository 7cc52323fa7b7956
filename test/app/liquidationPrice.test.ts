import { expect } from "chai";
import { describeLiquidationPrice, listWays } from "../../app/loan/liquidation-price.ts";
import { positionOf } from "../../committee/page/borrower/position.ts";
import type { LoanState } from "../../committee/page/borrower/types.ts";
import { createRandom } from "../../scripts/simulation/random.ts";
import { aSafeLoan, aStuckLoan } from "./aBorrower.ts";

const PRICES_USD = { USDC: 1, DAI: 1, WETH: 2_000, wstETH: 2_400, WBTC: 50_000, LINK: 10 };

type Name = keyof typeof PRICES_USD;
/** USD at the prices above. */
type Amounts = Partial<Record<Name, number>>;

const SAFE_LOAN = aSafeLoan();
const NAMES = Object.keys(PRICES_USD) as Name[];

/** Its collaterals have a liquidation threshold of 80 %. `factors` move the prices. */
function aLoanOf(held: Amounts, owed: Amounts, factors: Amounts = {}): LoanState {
  const priced = NAMES.map((symbol, i) => ({
    asset: `0x${i}` as const,
    symbol,
    price: BigInt(Math.round(PRICES_USD[symbol] * (factors[symbol] ?? 1) * 1e8)),
    unit: 1n,
  }));
  const list = (amounts: Amounts) =>
    NAMES.flatMap((name, asset) =>
      amounts[name] ? { asset, usd: amounts[name] * (factors[name] ?? 1) } : [],
    );

  const collateral = list(held).map((amount) => ({ ...amount, threshold: 0.8, bonus: 1.05, gain: 1.05 }));
  const position = positionOf({ borrower: "0x", collateral, debt: list(owed) }, priced);

  return {
    ...SAFE_LOAN,
    ...position,
    assets: position.assets.map((asset) => ({ ...asset, stopped: "none" })),
  };
}

function spell(loan: LoanState): string {
  const { value, caption } = describeLiquidationPrice(loan);

  return `${value} ${caption}`.replaceAll("\u00a0", " ");
}

describe("The liquidation price of a loan", () => {
  it("is that of the largest asset in the nearest joint move", () => {
    const cases: readonly (readonly [Amounts, Amounts, string])[] = [
      [
        { WETH: 6_000, wstETH: 4_000 },
        { USDC: 6_000 },
        "USD 1,500.00 if WETH and wstETH fall together by 25.0 %",
      ],
      [{ WETH: 10_000, LINK: 0.01 }, { USDC: 6_000 }, "USD 1,500.00 if WETH falls by 25.0 %"],
      [
        { USDC: 30_000, WBTC: 6_000, LINK: 4_000 },
        { DAI: 30_000 },
        "USD 37,500.00 if WBTC and LINK fall together by 25.0 %",
      ],
      [
        { USDC: 10_000 },
        { WETH: 4_000, wstETH: 2_400 },
        "USD 2,500.00 if WETH and wstETH rise together by 25.0 %",
      ],
      [
        { USDC: 8_000, WBTC: 2_000 },
        { WETH: 7_273 },
        "USD 2,199.92 if WETH rises by 10.0 % while WBTC stays, or all its crypto assets rise by 12.8 %",
      ],
      [{ wstETH: 10_000 }, { WETH: 6_000 }, "0.9 WETH if wstETH falls by 25.0 % against WETH"],
      [
        { WBTC: 6_000, LINK: 4_000, WETH: 0.001 },
        { WETH: 6_000 },
        "18.75 WETH if WBTC and LINK fall together by 25.0 % against WETH",
      ],
      [
        { wstETH: 10_000 },
        { WETH: 3_000, USDC: 3_000 },
        "USD 1,800.00 if wstETH falls by 25.0 % while WETH stays, or all its crypto assets fall by 40.0 %",
      ],
      [{ USDC: 10_000 }, { DAI: 6_000 }, "USD 0.75 if USDC falls by 25.0 %"],
      [{ USDC: 10_000 }, { DAI: 6_000, WBTC: 0.01 }, "USD 0.75 if USDC falls by 25.0 %"],
      [
        { USDC: 100_000 },
        { DAI: 71_000, WETH: 1_000 },
        "USD 0.9 if USDC falls by 10.0 %, or WETH rises by 800.0 %",
      ],
      [
        { USDC: 100_000, WETH: 2_500 },
        { DAI: 80_400 },
        "USD 1.02 if DAI rises by 2.0 %, or WETH falls by 80.0 %",
      ],
      [
        { USDC: 100_000, WETH: 10_000, WBTC: 10_000 },
        { DAI: 95_200 },
        "USD 1.01 if DAI rises by 0.8 %, or WETH and WBTC fall together by 5.0 %",
      ],
      [{ WETH: 10_000 }, { WETH: 6_000 }, "none no single price can liquidate it"],
      [{ WETH: 10_000 }, { USDC: 10_000 }, "USD 2,500.00 the pool has WETH at USD 2,000.00"],
    ];

    for (const [held, owed, text] of cases) expect(spell(aLoanOf(held, owed))).to.equal(text);
  });

  it("keeps its move during an alarm, and is unknown without a price", () => {
    const loan = aLoanOf({ WETH: 6_000, wstETH: 4_000 }, { USDC: 6_000 });

    expect(spell({ ...loan, alarm: aStuckLoan().alarm! })).to.contain("fall together by 25.0 % in the pool");
    expect(spell({ ...loan, health: null })).to.contain("unknown");
  });

  it("is never further than a fall or a rise of some prices that liquidates the loan", () => {
    const random = createRandom(1);
    const draw = (): number => random.uniform();
    const drawAmounts = (mostUsd: number): Amounts =>
      Object.fromEntries(NAMES.filter(() => draw() < 0.4).map((name) => [name, mostUsd * draw() ** 4]));
    let tried = 0;

    for (let turn = 0; turn < 3_000; turn++) {
      const held = drawAmounts(10_000);
      const owed = drawAmounts(4_000);
      const loan = aLoanOf(held, owed);
      const [way] = listWays(loan);
      if (way === undefined || way.assets[0].isDollar === true || loan.health! < 1 || loan.health! > 20)
        continue;

      const share = Math.min(0.999 * way.share, 0.999);
      const moved = NAMES.slice(2).filter(() => draw() < 0.7);
      tried++;

      for (const factor of [1 - share, 1 + share]) {
        const { health } = aLoanOf(held, owed, Object.fromEntries(moved.map((name) => [name, factor])));
        expect(health, JSON.stringify({ held, owed, moved, factor })).to.be.at.least(1);
      }
    }

    expect(tried).to.be.above(500);
  });
});
