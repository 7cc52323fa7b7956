import { expect } from "chai";
import { getAddress } from "ethers";
import { readArguments, UsageError } from "../../../committee/lib/command-line/command.ts";
import { DAY } from "../../../committee/lib/command-line/values.ts";
import { fetchDataCommand, TASK_NAMES } from "../../../research/fetch-data/arguments.ts";
import type { FetchRequest } from "../../../research/fetch-data/arguments.ts";
import * as contracts from "../../../research/fetch-data/contracts.ts";
import { TASKS } from "../../../research/fetch-data/fetch.ts";
import { endsOf, gapsOf, monthNamed, monthsOf } from "../../../research/fetch-data/months.ts";
import { HOSTS } from "./doubles.ts";

const DAY_S = 86_400;
const NOW = Date.UTC(2024, 5, 15, 13, 20) / 1000;

const read = (...args: string[]): FetchRequest => readArguments(fetchDataCommand(NOW), args);

describe("npm run fetch-data, its arguments", () => {
  for (const [what, args, part] of [
    ["no --out", [], "--out is missing"],
    ["a date that is none", ["--out", "x", "--from", "2023-02-30"], "--from must be a day in UTC such as"],
    ["a start after the end", ["--out", "x", "--from", "2023-03-02", "--to", "2023-03-01"], "not before"],
    ["an unknown task", ["--out", "x", "--only", "klines,weather"], "--only must be names out of klines"],
    ["hosts that are none", ["--out", "x", "--spot-hosts", "a.example,ftp://b"], "--spot-hosts must be"],
  ] as const) {
    it(`refuses ${what} in a sentence that points to the help`, () => {
      const attempt = (): unknown => read(...args);
      expect(attempt).to.throw(UsageError, part);
      expect(attempt).to.throw(UsageError, "see npm run fetch-data -- --help.");
    });
  }

  for (const args of [
    ["--rpc", "node.example.org/v2/a1b2c3d4"],
    ["--rpc", "env:BREAKWATER_NO_SUCH_VARIABLE_a1b2c3d4"],
    ["https://node.example.org/v2/a1b2c3d4"],
  ]) {
    it(`never repeats what may be a key: ${args[0]!.replace(/a1b2c3d4/, "KEY")}`, () => {
      expect(() => read("--out", "x", ...args))
        .to.throw(UsageError)
        .with.property("message")
        .that.does.not.contain("a1b2c3d4");
    });
  }

  it("takes hosts by name or by address", () => {
    const { spotHosts } = read("--out", "x", "--spot-hosts", "mirror.example, http://127.0.0.1:8080/");
    expect(spotHosts).to.deep.equal(["https://mirror.example", "http://127.0.0.1:8080"]);
  });

  it("ends today at the latest: a day that is not over has no data", () => {
    const today = Math.floor(NOW / DAY_S) * DAY_S;
    for (const args of [[], ["--to", "2030-01-01"]]) {
      const { from, to, spotHosts, futuresHosts } = read("--out", "x", ...args);
      expect({ from, to }).to.deep.equal({ from: DAY.parse("2018-01-01"), to: today });
      expect({ spotHosts, futuresHosts }).to.deep.equal(HOSTS);
    }
  });

  it("names every task", () => {
    expect(TASKS.map(({ name }) => name)).to.deep.equal(TASK_NAMES);
  });
});

describe("monthsOf", () => {
  it("cuts a span at the months, and names the parts that are not whole", () => {
    const [from, to] = [DAY.parse("2023-12-30")!, DAY.parse("2024-02-02")!];
    const months = monthsOf(from, to);
    expect(months.map(({ name }) => name)).to.deep.equal([
      `2023-12_${from}_${DAY.parse("2024-01-01")!}`,
      "2024-01",
      `2024-02_${DAY.parse("2024-02-01")!}_${to}`,
    ]);
    expect(endsOf(months[0]!, 3600)).to.have.length(48);
    expect(endsOf(months[0]!, 3600)[0]).to.equal(from + 3600);
    expect(endsOf(months[0]!, 3600).at(-1)).to.equal(months[1]!.from);
  });
});

describe("gapsOf", () => {
  const month = monthNamed("2024-02")!;
  const part = (from: number, to: number): string =>
    `2024-02_${month.from + from * DAY_S}_${month.from + to * DAY_S}`;
  const gaps = (...names: string[]): string[] =>
    gapsOf(
      month,
      names.map((name) => monthNamed(name)!),
    ).map(({ name }) => name);

  it("leaves out what parts of any length cover", () => {
    expect(gaps("2024-01", "2024-03")).to.deep.equal(["2024-02"]);
    expect(gaps("2024-02")).to.deep.equal([]);
    expect(gaps(part(10, 20), part(0, 3))).to.deep.equal([part(3, 10), part(20, 29)]);
    expect(gaps(part(0, 20), part(5, 29))).to.deep.equal([]);
  });
});

describe("contracts", () => {
  it("holds addresses with valid checksums only", () => {
    const addresses = JSON.stringify([
      contracts.TOKENS,
      contracts.FEEDS,
      contracts.AAVE,
      contracts.UNISWAP_POOLS,
      contracts.CURVE_POOLS,
    ]).match(/0x[0-9a-fA-F]{40}/g)!;
    expect(addresses.length).to.equal(4 + 6 + 4 + 3 + 5);
    for (const address of addresses) expect(getAddress(address.toLowerCase())).to.equal(address);
  });
});
