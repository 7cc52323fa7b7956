import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { network } from "hardhat";
import { runBreakwater } from "../../fixtures/runBreakwater.ts";
import { draftAsset } from "../../../scripts/assess/draft/asset.ts";
import type { AssetDraft } from "../../../scripts/assess/draft/asset-report.ts";
import { describeDraft } from "../../../scripts/assess/draft/asset-report.ts";
import { stewardBounds } from "../../../scripts/deploy/bounds.ts";
import { stewardPolicy, stewardSchema } from "../../../scripts/planning/schemas/policies.ts";
import { createRandom } from "../../../scripts/simulation/random.ts";
import { deployHooks } from "../../fixtures/deployHooks.ts";
import { expectNearly } from "../../fixtures/nearly.ts";
import { aFolder, optionsOf } from "./assessing.ts";

const ROOT = join(import.meta.dirname, "../../..");
const START = Date.UTC(2023, 0) / 1_000;
const HOURS = 240 * 24;
const RATIOS = ["--ltv", "80", "--threshold", "85"];

/** Hourly prices whose volatility rises and falls around `sigma`. */
function aWalk(seed: number, sigma: number): number[] {
  const random = createRandom(seed);
  let price = 1;

  return Array.from({ length: HOURS }, (_, hour) => {
    price *= Math.exp(sigma * (1 + 0.5 * Math.sin(hour / 200)) * random.normal());
    return price;
  });
}

const WALKS = { BTC: aWalk(1, 0.005), ETH: aWalk(2, 0.007), PEARL: aWalk(3, 0.014) };

describe("assess --bands", function () {
  this.timeout(120_000);
  const folder = aFolder();
  let pearl: AssetDraft;

  async function draft(asset: string, ...args: readonly string[]): Promise<AssetDraft> {
    return draftAsset(asset, optionsOf("--bands", asset, "--data", folder.path("data"), ...args));
  }

  const refusalOf = (asset: string, ...args: readonly string[]): Promise<string> =>
    draft(asset, ...args).then(
      () => expect.fail("It was not refused."),
      (error: unknown) => (error as Error).message,
    );

  /** The options for a file with these hourly prices, without those that are null. */
  function withFile(prices: readonly (number | null)[], header = "time,close"): string[] {
    const rows = prices.flatMap((price, hour) => (price === null ? [] : `${START + hour * 3_600},${price}`));

    return [...RATIOS, "--prices", folder.write("own.csv", header, ...rows)];
  }

  before(async () => {
    const rows = WALKS.BTC.map((btc, i) => [START + i * 3_600, btc, WALKS.ETH[i], WALKS.PEARL[i]].join());
    mkdirSync(folder.path("data"));
    folder.write("data/prices_hourly_close.csv", "ts,BTC,ETH,PEARL", ...rows);

    pearl = await draft("PEARL", ...RATIOS);
  });

  it("drafts bands for the fall from the LTV to the threshold, and says how often each was reached", () => {
    expect(pearl.event).to.deep.equal({ fallBps: 588, horizon: 86_400 });
    for (const [i, eighths] of [7, 6, 5, 4, 3, 2, 1, 0.08].entries())
      expectNearly(pearl.history.reachedShares[i], eighths / 8, 0.005);
    expect(pearl.flags).to.deep.equal(["The models were not trained on PEARL."]);

    expect(describeDraft("PEARL", pearl)).to.match(
      /\| 4 +\| [\d.]+ % +\| [\d.]+ % +\| 7[\d.]+ % \| 50\.\d+ %/,
    );
  });

  it("gives lower bands to a calmer asset, and to a deeper fall", async () => {
    const calmer = await draft("WETH", ...RATIOS);
    const deeper = await draft("PEARL", "--ltv", "70%", "--threshold", "85%");
    const { enterBps } = pearl.steward["PEARL"]!.bands[3]!;

    expect(calmer.steward["WETH"]!.bands[3]!.enterBps).to.be.below(enterBps / 2);
    expect(calmer.flags).to.deep.equal([]);
    expect(deeper.steward["PEARL"]!.bands[3]!.enterBps).to.be.below(enterBps / 2);
  });

  it("drafts policies that the parameters and contracts/CollateralSteward accept, for extreme ratios too", async () => {
    const hooks = await deployHooks(await network.create());
    const { adapter, target, asset } = await hooks.stewardPolicy();
    const where = { adapter, target, asset } as Parameters<typeof stewardPolicy>[0];

    // The fixture's pool has a threshold of 83 %.
    for (const ltvAndThreshold of ["80 83", "10 10.11", "82.17 83", "10 83"]) {
      const [ltv = "", threshold = ""] = ltvAndThreshold.split(" ");
      const { steward, reserves } = await draft("PEARL", "--ltv", ltv, "--threshold", threshold);
      const policy = stewardSchema.parse(JSON.parse(JSON.stringify(steward["PEARL"])));
      const reserve = { decimals: 18, ...reserves["PEARL"]! };

      expect([...stewardBounds(policy, reserve)], ltvAndThreshold).to.deep.equal([]);
      await hooks.steward.setPolicy(hooks.id, stewardPolicy(where, reserve, policy));
      expect((await hooks.steward.policyOf(hooks.id)).bands).to.have.length(8);
    }
  });

  it("gives the same bands from one's own file", async () => {
    for (const header of ["time,close", "ts,PEARL"])
      expect((await draft("PEARL", ...withFile(WALKS.PEARL, header))).steward).to.deep.equal(pearl.steward);
  });

  it("reads the close of a token that is called like another column of a candle", async () => {
    const rows = WALKS.PEARL.map((price, hour) => `${START + hour * 3_600},1,${price}`);
    const file = folder.write("candles.csv", "time,high,close", ...rows);
    const { steward } = await draft("HIGH", ...RATIOS, "--prices", file);

    expect(steward["HIGH"]).to.deep.equal(pearl.steward["PEARL"]);
  });

  it("warns of gaps, a short history, another coin's prices and a fall beyond the models", async () => {
    const flagsOf = async (...args: Parameters<typeof draft>) => (await draft(...args)).flags.join();
    const withGap = WALKS.PEARL.map((price, hour) => (hour >= 3_000 && hour < 3_100 ? null : price));

    expect(await flagsOf("PEARL", ...withFile(withGap))).to.contain("its longest gap is 100 hours");
    expect(await flagsOf("PEARL", ...RATIOS, "--at", "2023-03-01T00")).to.match(
      /of ETH that ship with Breakwater, for a fall of [23]\.\d %/,
    );
    expect(await flagsOf("wstETH", ...RATIOS)).to.contain("nothing of a loss against ETH");
    expect(await flagsOf("WBTC", "--ltv", "30", "--threshold", "90"))
      .to.contain("no fall beyond 45.0 %")
      .and.contain("one basis point apart");
  });

  it("needs the 48 days of prices that it asks for", async () => {
    expect(await refusalOf("PEARL", ...withFile(WALKS.PEARL.slice(0, 44 * 24)))).to.contain("supply 48 days");

    const { history } = await draft("PEARL", ...withFile(WALKS.PEARL.slice(0, 48 * 24)));
    expect(history.scoredDays).to.be.at.least(7);
  });

  it("refuses daily prices, also if they are repeated for each hour", async () => {
    const daily = WALKS.PEARL.map((price, hour) => (hour % 24 === 0 ? price : null));
    const repeated = WALKS.PEARL.map((_, hour) => WALKS.PEARL[hour - (hour % 24)]!);

    expect(await refusalOf("PEARL", ...withFile(daily))).to.contain("holds daily prices");
    expect(await refusalOf("PEARL", ...withFile(repeated))).to.contain("changes in only 4.1 % of its hours");
  });

  it("refuses a stablecoin, by its symbol or by its prices", async () => {
    expect(await refusalOf("USDC", ...RATIOS)).to.contain("A stablecoin gets no bands");
    expect(await refusalOf("PEARL", ...withFile(aWalk(4, 0.0001)))).to.contain("hardly moves");
  });

  it("refuses prices that are missing, of several assets, or of another time than BTC and ETH", async () => {
    const mixed = folder.write("mixed.csv", "ts,symbol,price", `${START},A,1`, `${START + 3_600},B,9`);
    const later = [...Array<null>(HOURS).fill(null), ...WALKS.PEARL];

    expect(await refusalOf("fooETH", ...RATIOS)).to.contain("no hourly prices of FOOETH");
    expect(await refusalOf("PEARL", ...RATIOS, "--follows", "WETH=ETH")).to.contain("--follows names WETH");
    expect(await refusalOf("PEARL", ...RATIOS, "--at", "2022-01-01T00")).to.contain("has no price up to");
    expect(await refusalOf("PEARL", ...RATIOS, "--prices", folder.path("none"))).to.contain("no file at");
    expect(await refusalOf("PEARL", ...RATIOS, "--prices", mixed)).to.contain('has both "A" and "B"');
    expect(await refusalOf("PEARL", ...withFile(later))).to.contain("lacks BTC or ETH in that time");
  });

  for (const [ltv, threshold, sentence] of [
    ["0.8", "0.85", "neither a fraction"],
    ["80", "8500", "nor basis points"],
    ["80", "1", "--threshold must be in per cent"],
    ["85", "80", "is below --ltv"],
    ["80", "80", "Compound v2"],
    ["80", "80.5", "no fall that small"],
    ["9", "50", "no room"],
  ] as const) {
    it(`refuses an LTV of ${ltv} with a threshold of ${threshold}`, async () => {
      expect(await refusalOf("PEARL", "--ltv", ltv, "--threshold", threshold)).to.contain(sentence);
    });
  }

  it("refuses options that are missing or would be ignored", async () => {
    expect(await refusalOf("PEARL", "--ltv", "80")).to.contain("needs the asset's ratios");
    expect(await refusalOf("PEARL", ...RATIOS, "--html", "a.html")).to.contain("--html does not go with");
    expect(await refusalOf("PEARL", ...RATIOS, "--example")).to.contain("one of --data and --example");
    expect(await refusalOf("A", ...RATIOS, "--prices", "a.csv", "--follows", "A=ETH")).to.contain("keep one");
    expect(() => optionsOf("--bands", "A", ...RATIOS, "--prices", "a.csv")).to.throw("BTC and ETH");
    expect(() => optionsOf("--example", "--ltv", "80")).to.throw("--ltv goes with --bands only");
  });

  it("prints docs/example/pearl.json for the command in the tutorial", async () => {
    const manual = readFileSync(join(ROOT, "docs/your-own-market.md"), "utf8");
    const [, words = ""] = /^npx breakwater (assess --bands .*) > pearl\.json$/m.exec(manual) ?? [];
    const { stdout: printed } = await runBreakwater(ROOT, words.split(" "));

    const leavesOf = (value: unknown, path = ""): (readonly [string, unknown])[] =>
      typeof value === "object" && value !== null
        ? Object.entries(value).flatMap(([key, inner]) => leavesOf(inner, `${path}/${key}`))
        : [[path, value]];
    const found = new Map(leavesOf(JSON.parse(printed)));
    const stored = leavesOf(JSON.parse(readFileSync(join(ROOT, "docs/example/pearl.json"), "utf8")));

    expect([...found.keys()]).to.deep.equal(stored.map(([path]) => path));
    for (const [path, value] of stored) {
      // On another processor, a model's score may round to the next basis point.
      const tolerance = path.endsWith("Bps") ? 3 : 0.01;
      if (typeof value === "number")
        expect(Math.abs(Number(found.get(path)) - value), path).to.be.at.most(tolerance);
      else expect(found.get(path), path).to.equal(value);
    }
  });
});
