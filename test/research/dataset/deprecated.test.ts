import { expect } from "chai";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { MarketDataError } from "../../../scripts/market-data/errors.ts";
import { curveSource } from "../../../research/dataset/deprecated/curve.ts";
import { fundingSource } from "../../../research/dataset/deprecated/funding.ts";
import { liquidationsSource } from "../../../research/dataset/deprecated/liquidations.ts";
import { onchainSource } from "../../../research/dataset/deprecated/onchain.ts";
import { poolStateSource } from "../../../research/dataset/deprecated/pool-state.ts";
import { onGrid } from "../../../research/monitors/sources/series.ts";
import type { Series, SettledObservation } from "../../../research/monitors/sources/series.ts";
import { expectNearly } from "../../fixtures/nearly.ts";
import { writeCsv } from "../monitors/sources/write-csv.ts";

type LoadedSource = ReturnType<typeof fundingSource>;

const HOUR = 3600;
const DAY = 24 * HOUR;
const T0 = Date.UTC(2022, 5, 1) / 1000;

function seriesOf(loaded: LoadedSource, name: string): Series {
  const series = loaded.series.get(name);
  if (series === undefined)
    throw new Error(`no series ${name}, only ${[...loaded.series.keys()].join(", ")}`);
  return series;
}

const values = (observations: readonly SettledObservation[]): (number | null)[] =>
  observations.map(({ value }) => value);

function faultCount(loaded: LoadedSource, part: string): number {
  return loaded.report.faults
    .filter(({ fault }) => fault.includes(part))
    .reduce((sum, { count }) => sum + count, 0);
}

describe("The loaders of the deprecated context", () => {
  let folder: string;

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "breakwater-context-"));
  });

  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  it("refuse a file without a column, a word among the numbers and a row without a moment", () => {
    const refusal = (
      rows: (string | number | null)[][],
      header = "ts,symbol,funding_rate",
    ): MarketDataError => {
      writeCsv(folder, "binance_funding_rates.csv.gz", header, rows);
      try {
        fundingSource(folder);
      } catch (error) {
        if (error instanceof MarketDataError) return error;
        throw error;
      }
      throw new Error("nothing was refused");
    };
    expect(refusal([[T0, "BTC"]], "ts,symbol").message).to.contain('"funding_rate"');
    expect(refusal([[T0, "BTC", "n/a"]]).message).to.contain("line 2");
    expect(refusal([[null, "BTC", 0.0001]]).code).to.equal("DATA_BROKEN");
  });

  it("know a funding rate five minutes after its settlement, and lose it when the next one is late", () => {
    writeCsv(folder, "binance_funding_rates.csv.gz", "ts,symbol,funding_rate", [
      [T0, "BTC", 0.0001],
      [T0 + 24 * HOUR, "BTC", -0.0002],
      [T0 + 8 * HOUR, "ETH", 0.9],
    ]);
    const loaded = fundingSource(folder);
    const { live, staleSeconds } = seriesOf(loaded, "funding:BTC");
    const grid = onGrid(live, { firstHour: T0, hours: 27 }, staleSeconds);
    expect(grid.slice(0, 3)).to.deep.equal([null, 0.0001, 0.0001]);
    expect(grid.slice(9, 11)).to.deep.equal([0.0001, null]);
    expect(grid.slice(24)).to.deep.equal([null, -0.0002, -0.0002]);
    expect(faultCount(loaded, "BTC settlements missing")).to.equal(2);
    expect(faultCount(loaded, "beyond 5 %")).to.equal(1);
  });

  it("scale Curve's balances, measure the imbalance and drop a state without every coin", () => {
    writeCsv(folder, "curve_pool_balances_daily.csv.gz", "ts,pool,field,raw_value", [
      [T0 + 5, "3crv", "DAI Balance", "60000000000000000000"],
      [T0 + 5, "3crv", "USDC Balance", "20000000"],
      [T0 + 5, "3crv", "USDT Balance", "20000000"],
      [T0 + DAY, "3crv", "DAI Balance", "60000000000000000000"],
      [T0 + 4 * DAY, "3crv", "DAI Balance", "30000000000000000000"],
      [T0 + 4 * DAY, "3crv", "USDC Balance", "30000000"],
      [T0 + 4 * DAY, "3crv", "USDT Balance", "30000000"],
      [T0 + 5, "stETH", "ETH Balance", "30000000"],
    ]);
    const loaded = curveSource(folder);
    expect([...loaded.series.keys()]).to.deep.equal(["curve:3crv:imbalance"]);
    expect(seriesOf(loaded, "curve:3crv:imbalance").live[0]?.knownAt).to.equal(T0 + 5 + HOUR);
    expectNearly(seriesOf(loaded, "curve:3crv:imbalance").live[0]?.value, 0.6 - 1 / 3);
    expect(faultCount(loaded, "without every coin")).to.equal(1);
    expect(faultCount(loaded, "gaps of over two days")).to.equal(1);
  });

  it("lose a pool's state when its range is empty or its tick was swept", () => {
    writeCsv(folder, "uniswap_v3_usdc_usdt_state_hourly.csv.gz", "ts,block,poolTick,poolLiquidity", [
      [T0, 1, -3, "430394234327008495"],
      [T0 + HOUR, 2, -887272, 0],
    ]);
    const loaded = poolStateSource(folder);
    expect(values(seriesOf(loaded, "pool:USDC_USDT:tick").live)).to.deep.equal([-3]);
    expect(values(seriesOf(loaded, "pool:USDC_USDT:liquidity").live)).to.deep.equal([430394234327008495]);
    expect(loaded.report.faults.map(({ count }) => count)).to.deep.equal([1, 1]);
  });

  it("know a day's total six hours after the day, and only when every part is there", () => {
    writeCsv(folder, "onchain_daily.csv.gz", "date,metric,value,source", [
      ["2022-06-01", "stablecoin_supply:USDT", 70, "x"],
      ["2022-06-01", "stablecoin_supply:USDC", 50, "x"],
      ["2022-06-01", "stablecoin_supply:DAI", 6, "x"],
      ["2022-06-02", "stablecoin_supply:USDT", 70, "x"],
      ["2022-06-01", "eth_avg_gas_price_wei", 0, "x"],
      ["2022-06-02", "eth_avg_gas_price_wei", 3e10, "x"],
    ]);
    const loaded = onchainSource(folder);
    expect(seriesOf(loaded, "onchain:supply").live).to.deep.equal([{ knownAt: T0 + 30 * HOUR, value: 126 }]);
    expect(values(seriesOf(loaded, "onchain:gas").live)).to.deep.equal([3e10]);
    expect(loaded.series.has("onchain:tvl")).to.equal(false);
    expect(faultCount(loaded, "supply: days without every part")).to.equal(1);
    expect(faultCount(loaded, "gas: days without every part")).to.equal(1);
  });

  it("count liquidations that two sources hold once, a quiet hour as zero, and a wrong price by the debt", () => {
    const header =
      "ts,protocol,chain,collateral,collateral_amount,collateral_usd,debt,debt_amount,debt_usd,borrower,liquidator,tx,source";
    const row = (
      ts: number,
      collateral: string,
      usd: number | null,
      debtUsd: number | null,
      source: string,
      protocol = "aave_v2",
    ): (string | number | null)[] => [
      ts,
      protocol,
      "ethereum",
      collateral,
      1,
      usd,
      "DAI",
      1,
      debtUsd,
      "b",
      "l",
      "t",
      source,
    ];
    writeCsv(folder, "lending_liquidations.csv.gz", header, [
      row(T0 + 10, "WBTC", 100, 90, "idea_part_b"),
      row(T0 + 10, "WBTC", 100, null, "vlad3d_btc_collateral"),
      row(T0 + 20, "WBTC", 5000, 50, "vlad3d_btc_collateral"),
      row(T0 + 30, "WETH", 7, 7, "vlad3d_btc_collateral"),
      row(T0 + 2 * HOUR, "WBTC", null, 40, "vlad3d_btc_collateral"),
      row(T0 + 20, "BAT", 9, 9, "autogov", "aave_v1"),
    ]);
    const loaded = liquidationsSource(folder);
    const { live } = seriesOf(loaded, "liquidations:WBTC");
    expect(live.slice(0, 4)).to.deep.equal([
      { knownAt: T0 + HOUR, value: 150 },
      { knownAt: T0 + 2 * HOUR, value: 0 },
      { knownAt: T0 + 3 * HOUR, value: 40 },
      { knownAt: T0 + 4 * HOUR, value: 0 },
    ]);
    expect(live).to.have.length(3 + 14 * 24);
    for (const fault of ["the debt's taken", "the smaller taken", "other protocols"])
      expect(faultCount(loaded, fault), fault).to.equal(1);
    expect(faultCount(loaded, "other collaterals or sources")).to.equal(2);
  });
});
