import { expect } from "chai";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { PANEL } from "../../../scripts/market-data/panel.ts";
import { readAllCloses } from "../../../scripts/market-data/closes.ts";
import { readRows } from "../../../scripts/market-data/table.ts";
import { DAY } from "../../../committee/lib/command-line/values.ts";
import type { Fetch } from "../../../research/fetch-data/http.ts";
import { FetchDataError } from "../../../research/fetch-data/errors.ts";
import { fetchData, TASKS } from "../../../research/fetch-data/fetch.ts";
import type { TaskName } from "../../../research/fetch-data/arguments.ts";
import { answer, aWorld, HOSTS } from "./doubles.ts";

const FROM = DAY.parse("2024-01-01")!;
const TO = DAY.parse("2024-01-03")!;

function recorded(name: string): string {
  return readFileSync(new URL(`recorded/${name}.json`, import.meta.url), "utf8");
}

/** Binance and DefiLlama as recorded; FTT is no pair any more. */
const publicApis: Fetch = (url) => {
  const { host, pathname, searchParams } = new URL(url);
  if (pathname === "/api/v3/klines") {
    if (searchParams.get("symbol") === "FTTUSDT") {
      return Promise.resolve(answer(recorded("invalid-symbol"), 400));
    }
    const [start, end] = ["startTime", "endTime"].map((name) => Number(searchParams.get(name)));
    const candles = JSON.parse(recorded("klines")) as [number][];
    return Promise.resolve(answer(candles.filter(([open]) => open >= start! && open <= end!)));
  }
  if (pathname === "/fapi/v1/fundingRate") return Promise.resolve(answer(recorded("funding")));
  if (host === "api.llama.fi") return Promise.resolve(answer(recorded("chain-tvl")));
  if (host === "stablecoins.llama.fi") return Promise.resolve(answer(recorded("stablecoin-charts")));
  return Promise.resolve(answer("not here", 404));
};

describe("fetchData from public APIs", () => {
  let out: string;
  const said: string[] = [];

  beforeEach(() => {
    out = mkdtempSync(join(tmpdir(), "breakwater-fetch-"));
    said.splice(0);
  });

  afterEach(() => {
    rmSync(out, { recursive: true });
  });

  const run = (fetch: Fetch, only?: TaskName[]): ReturnType<typeof fetchData> =>
    fetchData(
      { ...HOSTS, out, from: FROM, to: TO, only },
      { ...aWorld(fetch), say: (sentence) => said.push(sentence) },
    );

  it("writes files that the readers of market data read, and says what needs a node", async () => {
    const result = await run(publicApis);
    const chainTasks = TASKS.filter(({ needsChain }) => needsChain).map(({ name }) => name);
    expect(result.leftOut).to.deep.equal(chainTasks);
    expect(result.fetched).to.equal(3);
    const prices = readAllCloses(out, PANEL);
    expect(prices.hours).to.equal(48);
    expect(prices.firstHour).to.equal(FROM + 3600);
    expect(prices.closes.get("BTC")!.slice(0, 3)).to.deep.equal([100, 101, 102]);
    expect(prices.closes.get("FTT")!.every((close) => close === null)).to.equal(true);
    const funding = readRows(join(out, "binance_funding_rates.csv.gz"), ["ts", "symbol", "funding_rate"], []);
    const ether = funding.filter((row) => row.cell("symbol") === "ETH");
    expect(ether.map((row) => (row.moment() - FROM) / 3600)).to.deep.equal([0, 8, 16, 24, 32, 40]);
    const totals = readRows(join(out, "onchain_daily.csv.gz"), ["date", "metric", "value"], []);
    const valuesOf = (metric: string): unknown[] =>
      totals.filter((row) => row.cell("metric") === metric).map((row) => row.number("value"));
    expect(valuesOf("chain_tvl_usd:ethereum")).to.deep.equal([3.01e10, 3.02e10]);
    expect(valuesOf("stablecoin_supply:DAI")[0]).to.equal(90_010_000_000);
  });

  it("writes highs, lows and volumes beside the closes", async () => {
    await run(publicApis, ["klines"]);
    const lines = (file: string): string[] =>
      gunzipSync(readFileSync(join(out, file)))
        .toString()
        .split("\n");
    expect(lines("prices_hourly_high_low_core.csv.gz").slice(0, 2)).to.deep.equal([
      "ts,symbol,high,low",
      `${FROM},1INCH,102,98`,
    ]);
    const [header, first] = lines("prices_hourly_volume.csv.gz").map((line) => line.split(","));
    expect(first![header!.indexOf("ETH")]).to.equal("10");
    expect(first![header!.indexOf("FTT")]).to.equal("");
  });

  it("names what it could not have, goes on with the rest, and asks for that alone the next time", async () => {
    const broken: Fetch = (url) =>
      url.includes("fundingRate") ? Promise.resolve(answer("daily limit reached", 403)) : publicApis(url);
    const first = await run(broken);
    expect([first.fetched, first.missing.length]).to.deep.equal([2, 1]);
    expect(first.missing[0]!.task).to.equal("funding");
    expect(first.missing[0]!.why).to.equal("fapi.binance.com answered 403 (daily limit reached)");
    const asked = new Set<string>();
    const counting: Fetch = (url) => {
      asked.add(new URL(url).pathname);
      return publicApis(url);
    };
    const second = await run(counting);
    expect([second.fetched, second.kept, second.missing]).to.deep.equal([1, 2, []]);
    expect([...asked]).to.deep.equal(["/fapi/v1/fundingRate"]);
    expect((await run(() => Promise.reject(new Error("offline")))).kept).to.equal(3);
  });

  it("asks a host that is down for no more than it takes to know", async () => {
    let asked = 0;
    const down: Fetch = () => {
      asked++;
      return Promise.resolve(answer("", 403));
    };
    const request = { ...HOSTS, out, from: DAY.parse("2023-01-01")!, to: TO, only: ["klines"] } as const;
    const { missing } = await fetchData(request, aWorld(down));
    expect([missing.length, asked]).to.deep.equal([13, 2]);
    expect(new Set(missing.map(({ why }) => why))).to.deep.equal(
      new Set(["api.binance.com answered 403; data-api.binance.vision answered 403"]),
    );
  });

  it("takes the candles from the next host where one serves no one of this country", async () => {
    const asked: string[] = [];
    const restricted: Fetch = (url) => {
      asked.push(new URL(url).host);
      return url.startsWith(HOSTS.spotHosts[0])
        ? Promise.resolve(answer("restricted", 451))
        : publicApis(url);
    };
    expect((await run(restricted, ["klines"])).files["prices_hourly_close.csv.gz"]).to.equal(48);
    expect(asked.filter((host) => host === "api.binance.com")).to.have.length(1);
    expect(said).to.include(
      "api.binance.com answered 451 (restricted): data-api.binance.vision is asked instead.",
    );
  });

  it("keeps what an interrupted month had, and adds days to a month that goes on", async () => {
    const interrupted = new AbortController();
    const symbols: string[] = [];
    const counting: Fetch = (url) => {
      symbols.push(new URL(url).searchParams.get("symbol")!);
      if (symbols.length === 10) interrupted.abort();
      return publicApis(url);
    };
    const request = { ...HOSTS, out, from: FROM, to: TO, only: ["klines"] } as const;
    const first = await fetchData(request, { ...aWorld(counting), signal: interrupted.signal });
    expect([first.isInterrupted, first.fetched, first.missing]).to.deep.equal([true, 0, []]);
    await run(counting, ["klines"]);
    expect(new Set(symbols).size).to.equal(PANEL.length);
    expect(symbols.length).to.be.at.most(PANEL.length + 1);
    const starts = new Set<string | null>();
    const later: Fetch = (url) => {
      starts.add(new URL(url).searchParams.get("startTime"));
      return publicApis(url);
    };
    await fetchData({ ...request, to: TO + 86_400 }, aWorld(later));
    expect(starts.has(String(FROM * 1000))).to.equal(false);
  });

  it("reads on where a host gives fewer candles at once than Binance", async () => {
    const short: Fetch = async (url) => {
      const whole = await publicApis(url);
      return whole.ok ? answer(((await whole.json()) as unknown[]).slice(0, 20)) : whole;
    };
    expect((await run(short, ["klines"])).files["prices_hourly_close.csv.gz"]).to.equal(48);
  });

  it("replaces no file of another hand", async () => {
    writeFileSync(join(out, "prices_hourly_close.csv.gz"), "mine");
    const error = await run(publicApis, ["klines"]).then(
      () => undefined,
      (failure: unknown) => failure,
    );
    expect((error as FetchDataError).message).to.contain("did not write");
    expect(readFileSync(join(out, "prices_hourly_close.csv.gz"), "utf8")).to.equal("mine");
    expect((await run(publicApis, ["funding"])).fetched).to.equal(1);
  });

  for (const name of ["prices_hourly_close.csv.gz", "prices_hourly_close.csv"]) {
    it(`leaves a ${name} alone that was put there after its own run`, async () => {
      await run(publicApis, ["klines"]);
      writeFileSync(join(out, name), "mine");
      const error = await run(publicApis, ["funding"]).catch((failure: unknown) => failure);
      expect((error as Error).message).to.contain(`${name} holds text that this command did not write`);
      expect(readFileSync(join(out, name), "utf8")).to.equal("mine");
    });
  }

  it("leaves out and names candles that open off the hour or have no price, so that its file is read", async () => {
    const candles = [0, 1, 2.470775, 3.470775, 4, 5, 6].map((hours, i) => {
      const open = Math.round((FROM + hours * 3600) * 1000);
      return [open, "1", "1", "1", String(i === 5 ? 0 : i + 1), "1", open + 3_599_999];
    });
    const outage: Fetch = (url) => {
      const start = Number(new URL(url).searchParams.get("startTime"));
      return Promise.resolve(answer(candles.filter(([open]) => Number(open) >= start).slice(0, 2)));
    };
    await run(outage, ["klines"]);
    const { closes, notices } = readAllCloses(out, PANEL);
    expect([closes.get("ETH"), notices]).to.deep.equal([[1, 2, null, null, 5, null, 7], []]);
    expect(said.join()).to.contain(
      `${3 * PANEL.length} of the candles, first BTC at 2024-01-01T02:28:14.790Z`,
    );
  });

  it("asks DefiLlama for a history once, however many months are asked for", async () => {
    let asked = 0;
    const counting: Fetch = (url) => {
      asked++;
      return publicApis(url);
    };
    await fetchData(
      { ...HOSTS, out, from: DAY.parse("2023-11-01")!, to: TO, only: ["totals"] },
      { ...aWorld(counting), say: () => undefined },
    );
    expect(asked).to.equal(4);
  });

  it("keeps no part of an answer of another shape", async () => {
    const odd: Fetch = () => Promise.resolve(answer([{ time: 1 }]));
    const { fetched, missing } = await run(odd, ["funding"]);
    expect(fetched).to.equal(0);
    expect(missing[0]!.why).to.contain("another shape than documented");
    expect(existsSync(join(out, ".parts"))).to.equal(false);
  });

  it("does not take totals for whole that are not published yet", async () => {
    const request = { ...HOSTS, out, from: FROM, to: TO + 3 * 86_400, only: ["totals"] } as const;
    const { missing } = await fetchData(request, aWorld(publicApis));
    expect(missing.map(({ why }) => why)).to.deep.equal(["DefiLlama has no totals after 2024-01-04 yet"]);
  });

  it("says that a folder cannot be written", async () => {
    writeFileSync(join(out, "file"), "");
    const error = await fetchData(
      { ...HOSTS, out: join(out, "file"), from: FROM, to: TO, only: ["funding"] },
      { ...aWorld(publicApis), say: () => undefined },
    ).then(
      () => undefined,
      (failure: unknown) => failure,
    );
    expect((error as FetchDataError).code).to.equal("FETCH_WRITE_FAILED");
  });
});
