import { expect } from "chai";
import { appendFileSync, readFileSync } from "node:fs";
import { savePrices, saveReport } from "../../../scripts/assess/files.ts";
import { asHtml } from "../../../scripts/assess/html.ts";
import { examplePrices } from "../../../scripts/assess/prices.ts";
import { asJson, asText } from "../../../scripts/assess/text.ts";
import type { Assessment } from "../../../scripts/assess/types.ts";
import { startProgress } from "../../../scripts/command-line/terminal.ts";
import { expectNearly } from "../../fixtures/nearly.ts";
import { runBreakwater } from "../../fixtures/runBreakwater.ts";
import { aFolder, assessAll, assessOne, HEADER, listenToErrors, optionsOf, refusalOf } from "./assessing.ts";

const CALM = "2022-06-10T00";
const HOSTILE = "<script>x</script>\u001b[2J\u202e'|";

const loan = (pool: string, borrower: string, held: string, owed: string, debtUsd: number) => [
  `${pool},${borrower},collateral,${held},1000000,,0.9,1.05,0,`,
  `${pool},${borrower},debt,${owed},${debtUsd},,,,0,`,
];

describe("npx breakwater assess", () => {
  const folder = aFolder();
  listenToErrors();
  const book = (...rows: readonly string[]) => [
    "--book",
    folder.write("book.csv", HEADER, ...rows),
    "--data",
    folder.path("data"),
  ];
  before(() => {
    savePrices(folder.path("data"), examplePrices(optionsOf("--example", "--at", CALM).at));
  });

  it("prints one JSON object of the example, with seven members and the worse of two depths", async () => {
    const { stdout } = await runBreakwater(".", ["assess", "--example", "--json"]);
    const { loans, debtUsd, judgedShare, scoreBps, members, falls, cases, sources } = JSON.parse(
      stdout,
    ) as Assessment;
    expect([loans, Math.round(debtUsd / 1e6), judgedShare]).to.deep.equal([40, 113, 1]);
    expect(cases.map(({ depth }) => depth)).to.deep.equal(["thin", "deep"]);
    expect(scoreBps).to.equal(cases[0]!.scoreBps).and.be.above(cases[1]!.scoreBps!);
    expect(members).to.have.length(7);
    expect(members.map((member) => member.scoreBps).sort((a, b) => a - b)[3]).to.equal(scoreBps);
    expect(falls.filter(({ asset }) => asset === "wstETH").map(({ fallBps }) => fallBps)).to.deep.equal([
      200, 500, 2_000,
    ]);
    expect(sources.join(" ")).to.match(/loans are made up.*prices are made up/);
  });

  it("scores loops high after a shock to their collateral, though nobody buys it", async () => {
    const loops = book(
      ...loan("p", "loop", "wstETH", "WETH", 800_000),
      ...loan("p", "safe", "WBTC", "USDC", 100_000),
    );
    const calm = await assessOne(...loops, "--depth", "0");
    const shaken = await assessOne(...loops, "--depth", "0", "--shock", "wsteth=-20", "--shock", "WBTC=-1");
    expect(calm.cases.map(({ depth }) => depth)).to.deep.equal(["given"]);
    expect(calm.scoreBps).to.be.below(100);
    expect(shaken.scoreBps).to.be.above(9_900);
    expectNearly(shaken.standingBadDebtUsd, 800_000 - 800_000 / 1.05, 1);
    expect(shaken.loansThatMatter[0]).to.include({ borrower: "loop", health: 0.9 });
    expect(shaken.collaterals.map(({ asset, scoreBps }) => [asset, scoreBps! > 9_900])).to.deep.equal([
      ["WBTC", false],
      ["wstETH", true],
    ]);
    expect(shaken.verdict).to.match(
      /^If WBTC had just lost 1 % and wstETH had just lost 20 %, .* is uncovered already/,
    );
  });

  it("takes depths, oracles and links by asset, and gives the caps that fit", async () => {
    const { cases, assets, judgedShare } = await assessOne(
      ...book(...loan("p", "1", "wstETH", "WETH", 800_000), ...loan("p", "2", "ODD", "USDC", 100_000)),
      ..."--depth wstETH=2.1m --depth 21k --oracle rate --oracle ODD=market --follows ODD=BTC".split(" "),
    );
    expect(judgedShare).to.equal(1);
    expect(assets.map(({ asset, follows, pricedBy }) => [asset, follows, pricedBy])).to.deep.equal([
      ["ODD", "BTC", "market"],
      ["USDC", "dollar", null],
      ["WETH", "ETH", null],
      ["wstETH", "ETH", "rate"],
    ]);
    // A bonus of 5 % pays for selling 1 / 21 / 2 % of the depth in each of 24 hours.
    expect(cases[0]!.collaterals.map(({ fittingCapUsd }) => Math.round(fittingCapUsd))).to.deep.equal([
      1_200_000, 120_000_000,
    ]);
  });

  it("prints a cap only for a collateral whose depth is given", async () => {
    const loans = [...loan("p", "1", "WETH", "USDC", 800_000), ...loan("p", "2", "ODD", "USDC", 100_000)];
    const [, caps = ""] = asText(await assessAll(...book(...loans), "--depth", "WETH=2.1m")).split(
      /would fit/i,
    );

    expect(caps).to.match(/^\W*ODD .*unknown without --depth/m);
    expect(caps).to.match(/^\W*WETH (?!.*unknown).*120/m);
  });

  describe("with pools that are judged in whole, in part and not at all", () => {
    let pools: readonly Assessment[];
    before(async () => {
      pools = await assessAll(
        ...book(
          ...loan("whole", "1", "WETH", "USDC", 100_000),
          ...loan("part", "1", "WETH", "USDC", 100_000),
          ...loan("part", HOSTILE, HOSTILE, "USDC", 300_000),
          ...loan(HOSTILE, "1", "OTHER", "USDC", 100_000),
        ),
      );
    });

    it("never calls safe what it did not judge", () => {
      const [whole, part, none] = pools as [Assessment, Assessment, Assessment];
      expect(whole).to.deep.include({ judgedShare: 1, scoreBps: 0, flags: [] });
      expect(part.verdict).to.match(/^No all-clear is possible for part, since only 25 % of its \$400,000/);
      expect(part.collaterals.map(({ scoreBps }) => scoreBps)).to.have.members([0, null]);
      expect(none).to.include({ judgedShare: 0, scoreBps: null });
      expect(none.verdict).to.match(/^No verdict/);
      expect([whole, part, none].map((one) => asHtml([one]).includes("Low score"))).to.deep.equal([
        true,
        false,
        false,
      ]);
    });

    it("sums them up in one object", () => {
      const json = asJson(pools) as Pick<Assessment, "flags" | "falls">;
      expect(json).to.deep.include({ loans: 4, debtUsd: 600_000, judgedShare: 1 / 3, scoreBps: 0, pools });
      expect(json.flags[0]).to.match(/^part: .* was not judged/);
      expect(json.falls).to.have.length(12);
    });

    const AS_MARKDOWN = {
      "[x](http://a.b)": "\\[x\\](http\\://a.b)",
      "<img src=x> &amp;": "\\<img src=x> \\&amp;",
      "*a* _b_ `c` ~d~ $e$": "\\*a\\* \\_b\\_ \\`c\\` \\~d\\~ \\$e\\$",
      "\\| www.a.b @all #1": "\\\\\\| www\\.a.b \\@all \\#1",
      "- a": "\\- a",
      "1. a": "1\\. a",
      "USDC.e PT-sUSDE-27MAR2025 USD₮0 aave_v3 $5m": "USDC.e PT-sUSDE-27MAR2025 USD₮0 aave_v3 $5m",
    };
    for (const [name, text] of Object.entries(AS_MARKDOWN)) {
      it(`keeps ${name} as text where the plain report is pasted as Markdown`, () => {
        const whole = pools[0]!;
        const assets = whole.assets.map((asset) => ({ ...asset, asset: name }));
        const report = asText([{ ...whole, pool: name, verdict: name, flags: [name], assets }]);
        expect(report.split("\n")).to.include.members([text, `- ${text}`]);
        // Within a line, the marks of a list are harmless.
        if (!/^[-\d]/.test(name)) expect(report).to.include(`# ${text}\n`).and.include(`| ${text} `);
      });
    }

    it("keeps a book's names as text, and writes a page that needs nothing else", () => {
      const page = asHtml(pools);
      expect(asText(pools))
        .to.include("<script>")
        .and.not.match(/(?!\n)\p{C}/u);
      expect(page).to.include("&#60;script&#62;").and.include("<svg");
      expect(page).not.to.match(/<script|<link|\b(?:src|href)=|url\(|NaN|undefined|(?!\n)\p{C}/u);
    });
  });

  it("overwrites its own report, and no other text", async () => {
    const [own, foreign] = [folder.path("report.html"), folder.write("notes.html", "Mine.")];
    saveReport(own, "First\n");
    saveReport(own, "Second\n");
    appendFileSync(own, "A remark.");
    for (const file of [own, foreign])
      expect(await refusalOf("--example", "--html", file)).to.match(/is no report of this command/);
    expect(readFileSync(own, "utf8")).to.match(/^Second\n.*\nA remark\.$/);
    expect(await refusalOf("--example", "--save-data", folder.path("data"))).to.match(
      /exists and is not overwritten/,
    );
  });

  const REFUSALS: readonly (readonly [string, RegExp])[] = [
    ["--shock WBTC=-20", /--shock names WBTC, which no loan holds or owes: name one of USDC and WETH/],
    ["--depth WBTC=1m", /--depth names WBTC/],
    ["--shock WETH=20", /--shock must be an asset and its fall/],
    ["--follows WETH=SOL", /the prices have no such series/],
    ["--at 2023-01-01", /has prices from .* and none at 2023-01-01 00:00 UTC/],
    ["--at 2022-05-10T00", /too few of BTC and ETH up to 2022-05-10 00:00 UTC/],
    ["--save-book x.csv", /--save-book goes with --rpc only/],
    ["--example", /one of --rpc, --book and --example/],
  ];
  for (const [more, sentence] of REFUSALS) {
    it(`refuses ${more}`, async () => {
      expect(await refusalOf(...book(...loan("p", "1", "WETH", "USDC", 1_000)), ...more.split(" "))).to.match(
        sentence,
      );
    });
  }

  it("asks for prices with a book, and for an address with an endpoint", async () => {
    expect(await refusalOf("--book", "book.csv")).to.match(/name a folder of hourly prices with --data/);
    expect(await refusalOf("--rpc", "http://127.0.0.1", "--pool", "0x12")).to.match(
      /--pool must be an address/,
    );
  });

  it("tells the time that is left, every five seconds", () => {
    const lines: string[] = [];
    let now = 0;
    const tell = startProgress(
      100,
      (line) => lines.push(line),
      () => now,
    );
    for (const left of [99, 98, 97, 96, 95]) {
      now += 3_000;
      tell(left, `${left} to read`);
    }
    expect(lines).to.deep.equal(["98 to read; about 5 min left.", "96 to read; about 5 min left."]);
  });

  it("follows the pace when an endpoint slows down", () => {
    const lines: string[] = [];
    let now = 0;
    const tell = startProgress(
      10_000,
      (line) => lines.push(line),
      () => now,
    );
    for (let left = 1_000; left >= 900; left -= 10) {
      now += 10_000;
      tell(left, "On");
    }
    expect([lines[0], lines.at(-1)]).to.deep.equal(["On; about 2 s left.", "On; about 15 min left."]);
  });
});
