import { spawnSync } from "node:child_process";
import { expect } from "chai";
import { readCloses, readEveryClose, readFileCloses } from "../../../scripts/market-data/closes.ts";
import type { MarketCloses } from "../../../scripts/market-data/closes.ts";
import { MarketDataError } from "../../../scripts/market-data/errors.ts";
import type { Times } from "../../../scripts/market-data/times-option.ts";
import { AFolder } from "./a-folder.ts";

const HOUR = 3600;
const T0 = Date.UTC(2024, 0, 1) / 1000;
const NOW = T0 + 1000 * HOUR;
const ENDS = Array.from({ length: 48 }, (_, i) => T0 + (i + 1) * HOUR);

/** The one path of prices. It steps at each half past, so a reading that is an hour off has other closes. */
const priceAt = (moment: number): number => 2000.25 + Math.round((moment - T0) / HOUR);

const iso = (moment: number): string => new Date(moment * 1000).toISOString().replace("T", " ").slice(0, 23);
const hourly = (header: string, line: (end: number) => string, ends = ENDS): string =>
  [header, ...ends.map(line)].join("\n").trim();
const sample = (moment: number): string => `${moment}123,${priceAt(moment)}`;
const candle = (end: number): string => `${priceAt(end - HOUR)},3000,1000,${priceAt(end)},5`;

function round(moment: number, later = 1, price = priceAt(moment)): string {
  const id = (6n << 64n) + BigInt(moment - T0 + later);
  return `${id},${price * 1e8},${moment - 2000},${moment},${id}`;
}

const ROUND = "roundId,answer,startedAt,updatedAt,answeredInRound";
const BINANCE = hourly("", (end) => `${end - HOUR}000,${candle(end)},${end - 1}999,1,1,1,1,0`);
const DUNE = hourly(
  "hour,symbol,price",
  (end) => `${iso(end)} UTC,WBTC,4e4\n${iso(end)} UTC,WETH,${priceAt(end)}`,
);
const YAHOO = hourly(
  "Price,Close,Close,High,High\nTicker,BTC-USD,ETH-USD,BTC-USD,ETH-USD\nDatetime,,,,",
  (end) => `${iso(end - HOUR)}+00:00,4e4,${priceAt(end)},5e4,3000`,
);
const SCATTERED = hourly("", (end) => sample(end - 1500));

/** The file, a part of the line on its times, and the option that it needs. */
const FORMS: Readonly<Record<string, readonly [string, string, Times?]>> = {
  "CoinGecko without a header": [hourly("", (end) => sample(end + 300)), "before it was observed"],
  "CoinGecko around the hour": [
    hourly("snapped_at,price", (end) => sample(end + (end % 7) * 60 - 150)),
    "nearest",
  ],
  "candles stamped 59:59.999": [
    hourly("Time,Open,High,Low,Close,V", (end) => `${iso(end - 0.001)},${candle(end)}`),
    "is the end of",
  ],
  "candles with close_time alone": [hourly("close_time,close", sample), "is the end of"],
  "candles that are said to bear their end": [hourly("time,close", sample), "is the end of", "close"],
  "Binance, whatever the option says": [BINANCE, "is the start", "close"],
  "Yahoo with two tickers": [YAHOO, "is the start"],
  "Dune with two symbols": [DUNE, "add --times start"],
  "Dune by truncated hour": [
    hourly("hour,price", (end) => `${iso(end - HOUR)} UTC,${priceAt(end)}`),
    "is the start",
    "start",
  ],
  "Dune's averages": [
    hourly("hr,avg_price", (end) => `${iso(end - HOUR)} UTC,${priceAt(end)}`),
    "is the start",
  ],
  "Dune by minute": [
    hourly("minute,price", (end) => `${end - 3540},1\n${sample(end - 120)}`),
    "the last price",
  ],
  "Chainlink with two rounds in a second": [
    hourly(ROUND, (end) => `${round(end - 1500)}\n${round(end - 1500, 0, 9)}`),
    "8 decimals",
  ],
  "Chainlink without a header": [hourly("", (end) => round(end - 1500)), "until the next"],
  "Chainlink from pandas, with an empty round": [
    hourly(",round,answer,start,update,answeredInRound\n0,7,0,0,0,7", (end) => `1,${round(end - 60)}`),
    "until the next",
  ],
  "rounds without numbers, newest first": [
    hourly("", (end) => `${sample(end - 1500)}\n${end - 1500},9`, ENDS.toReversed()),
    "until the next",
    "held",
  ],
  "prices that are on the hour only at first": [
    hourly("", (end) => `${end + (end > T0 + 40 * HOUR ? 180 : 0)},${priceAt(end)}`),
    "take the nearest price",
  ],
  "a pair whose spelling changes": [
    hourly("close_time,close,symbol", (end) => `${sample(end)},${end % 7 > 3 ? "ETH/USDT" : "ETHUSDT"}`),
    "is the end",
  ],
  "scattered samples": [SCATTERED, "nearest", "nearest"],
};

describe("The times of exported prices", () => {
  let folder: AFolder;
  const read = (text: string, times?: Times): MarketCloses =>
    readFileCloses(folder.write("export.csv", text), "ETH", NOW, times);
  const closesOf = (text: string): (number | null)[] => read(text).closes.get("ETH") ?? [];

  beforeEach(() => {
    folder = new AFolder();
  });
  afterEach(() => {
    folder.remove();
  });

  for (const [form, [text, understood, times]] of Object.entries(FORMS)) {
    it(`gives the exchange's closes for ${form}`, () => {
      const { firstHour, closes } = read(BINANCE);
      const found = read(text, times);

      expect(found).to.deep.include({ firstHour, closes });
      expect(found.times).to.have.length(1);
      expect(found.times?.[0]).to.contain(understood);
    });
  }

  it("refuses what is unclear, and names the way out", () => {
    expect(() => read(SCATTERED)).to.throw(
      MarketDataError,
      /export\.csv are unclear, because 100 % .* --times held/,
    );
    expect(() => read(`${T0},1\n${T0},2`)).to.throw(MarketDataError, /same second; .* --times held/);
    expect(() => read(`${T0},1,2`)).to.throw(MarketDataError, /3 columns and no header.* add a first line/);
    expect(() => read(`${round(T0)}\n${round(T0, 1, 9)}`)).to.throw(MarketDataError, /line 2: .* in line 1/);
  });

  it("gives an hour no close where its last sample is old or empty", () => {
    const third = sample(T0 + 3 * HOUR - 60);
    const text = hourly("", (end) => sample(end - 60));

    expect(closesOf(text.replace(third, sample(T0 + 2 * HOUR + 300)))[2]).to.equal(null);
    expect(closesOf(text.replace(third, `${T0 + 3 * HOUR - 60},null`))[2]).to.equal(null);
  });

  it("counts no price early where hours have several, and says how many hours get no close", () => {
    const write = (stale: number): string =>
      hourly(
        "",
        (end) => `${end - 3540},1\n${end - 3000},2${end > T0 + stale * HOUR ? `\n${sample(end - 600)}` : ""}`,
      );

    expect(closesOf(write(2))).to.deep.equal(closesOf(BINANCE).slice(2));
    expect(read(write(2)).times?.[0]).to.contain("unless you add --times held (2)");
    expect(() => read(write(24))).to.throw(MarketDataError, /50 % of the hours .* --times held/);
  });

  it("obeys --times start beside stray rows", () => {
    const text = hourly("", (end) => `${end - HOUR},${priceAt(end)}`);
    const found = read(`${text}\n${T0 + 60.1 * HOUR},1\n${T0 + 61.1 * HOUR},1`, "start");

    expect(found.firstHour).to.equal(T0 + HOUR);
    expect(found.times?.[0]).to.contain("are left out (2)");
  });

  it("reads an asset in the usual dollar, and names its other pairs", () => {
    const found = read(
      hourly(`close_time,close,symbol\n${T0},1,ETH/BUSD`, (end) => `${sample(end)},ETH/USDT`),
    );

    expect(found.closes).to.deep.equal(read(BINANCE).closes);
    expect(found.notices.join()).to.contain("ETH/BUSD is left out");
  });

  it("counts no round early, and holds it for an hour beyond the heartbeat", () => {
    const rounds = (hours: number[]): string => hours.map((hour) => round(T0 + hour * HOUR + 1)).join("\n");
    const daily = rounds([0, 24, 100]);
    const everyHour = rounds([...Array(200).keys(), 300]);

    expect(read(daily).firstHour).to.equal(T0 + HOUR);
    expect(closesOf(daily).slice(23, 25)).to.deep.equal([2000.25, 2024.25]);
    expect(closesOf(daily).indexOf(null)).to.equal(24 + 25);
    expect(closesOf(everyHour).indexOf(null)).to.equal(199 + 2);
  });

  it("joins like files within an hour, and has one line for them", () => {
    folder.write("ETH-USD-a.csv", round(T0 + 60, 1, 9));
    folder.write("ETH-USD-b.csv", round(T0 + 120));
    const { closes, times } = readCloses(folder.path, ["ETH"], NOW);

    expect(closes.get("ETH")).to.deep.equal([2000.25]);
    expect(times?.join("\n")).to.match(/^Times in .*a\.csv and 1 more: .*$/);
  });

  it("lets a command take --times and say its line once, on standard error", () => {
    folder.write("ETH-USD.csv", SCATTERED);
    const args = ["research/discounts.ts", "--data", folder.path, "--times", "held"];
    const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });

    expect(stderr.match(/^Times in .* until the next/gm)).to.have.length(1);
    expect(stdout).to.equal("");
  });

  describe("readEveryClose", () => {
    const assetsOf = (path: string): string[] => [...readEveryClose(path, NOW).closes.keys()];

    it("gives every asset of a wide or a long file", () => {
      const wide = hourly("ts,date,btc,eth", (end) => `${end},${iso(end)},1,2`);

      for (const text of [wide, DUNE, YAHOO])
        expect(assetsOf(folder.write("all.csv", text))).to.deep.equal(["BTC", "ETH"]);
    });

    it("gives every market of a folder, or else what its price file has", () => {
      for (const name of ["ETHBUSD-1h.csv", "XBTUSD_60.csv", "pearl-usd.csv"]) folder.write(name, BINANCE);
      expect(assetsOf(folder.path)).to.deep.equal(["ETH", "BTC", "PEARL"]);

      folder.write("prices_hourly_close.csv", DUNE);
      expect(readEveryClose(folder.path).notices.join()).to.contain("WETH is read as ETH");
      expect(readCloses(folder.path, ["USDC"]).closes.size).to.equal(0);
    });

    it("refuses a path without a file, and a file that names no asset", () => {
      expect(() => assetsOf(`${folder.path}/none`)).to.throw(MarketDataError, "There is nothing at");
      expect(() => assetsOf(folder.write("a.csv", BINANCE))).to.throw(MarketDataError, "such as ETH-USD.csv");
    });
  });
});
