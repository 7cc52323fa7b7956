import { expect } from "chai";
import { compact, utc } from "../../app/format.ts";
import type { Line } from "../../app/run.ts";
import { readRecording } from "../../scripts/demo/page.ts";
import { aBorrower, aLoan, aProtection } from "./aBorrower.ts";
import { aCrisis, aGovernanceRun } from "./aRun.ts";
import { expectUsable, says, visit } from "./browser.ts";
import { BEGUN } from "./sixProposals.ts";

const routesOf = (lines: () => readonly Line[]) => ({
  "/api/run": (query: URLSearchParams) =>
    Promise.resolve({ lines: lines().slice(Number(query.get("from"))) }),
});

describe("The page of a run", () => {
  it("shows what is being set up, then each hour as it comes, and can be played again at the end", () => {
    let told = 2;
    const lines = [...aCrisis(60), { kind: "end", result: {} } as const];
    return visit({ shows: "run", routes: routesOf(() => lines.slice(0, told)) }, async (page) => {
      await says(page, "Deploying Aave.");
      told = 30;
      await says(page, "live");
      await says(page, "WETH, lowered the LTV");
      await expectUsable(page);
      told = lines.length;
      await says(page, "The guarded pool ends with 41 % less bad debt.");
      await page.getByRole("slider").fill("0");
      await page.getByText("Nothing yet: the risk has not asked for it.").waitFor();
      await page.getByRole("slider").fill("18");
      await page.getByRole("button", { name: "Play" }).click();
      await says(page, "WETH, lowered the LTV");
    });
  });

  it("promises neither smaller loans nor reasons in a recording that has none", () => {
    const lines = readRecording("docs/recordings/governance.jsonl.gz") as readonly Line[];
    const routes = routesOf(() => lines);

    return visit({ shows: "run", routes, path: "markets" }, async (page) => {
      await says(page, "Open an asset for its last days.");
      expect(await page.getByText("new loans get smaller").count()).to.equal(0);
      await says(page, "This recording does not tell the pool's bad debt");
    });
  });

  it("gives a day's fall of a price under Markets, although the recording skips hours", () => {
    const lines = readRecording("docs/recordings/black-thursday.jsonl.gz") as readonly Line[];
    const hours = lines.filter((line) => line.kind === "hour");

    const noon = Date.UTC(2020, 2, 12, 12) / 1_000;
    const findPrice = (time: number): number => hours.find(({ hour }) => hour === time)!.prices["WETH"]!;
    const fall = (100 * (1 - findPrice(noon) / findPrice(noon - 86_400))).toFixed(1);

    return visit({ shows: "run", routes: routesOf(() => lines), path: "markets" }, async (page) => {
      await says(page, "Open an asset");
      await page.getByRole("slider").fill(String(hours.findIndex(({ hour }) => hour === noon)));

      await says(page, `−${fall} % in a day`);
      await says(page, "The pool is in danger");
    });
  });

  it("steps through a recording by buttons, and names its pool and its bad debt under Markets", () => {
    const lines = readRecording("docs/recordings/black-thursday.jsonl.gz") as readonly Line[];
    const hours = lines.filter((line) => line.kind === "hour");
    const badDebt = compact(Math.round(hours.at(-1)!.guarded!.badDebtUsd));

    return visit({ shows: "run", routes: routesOf(() => lines), path: "markets" }, async (page) => {
      await says(page, "The simulated Aave pool");
      expect(await page.getByRole("row", { name: "Bad debt" }).innerText()).to.include(badDebt);

      const slider = page.getByRole("slider");
      expect((await slider.boundingBox())!.width).to.be.above(300);
      for (const name of ["One step back", "One step back", "One step on"])
        await page.getByRole("button", { name }).click();
      expect(Number(await slider.inputValue())).to.equal(hours.length - 2);
      await expectUsable(page);

      await slider.fill("0");
      await page.getByRole("button", { name: "One step back" }).press("Enter");
      await says(page, utc(hours[0]!.hour));
    });
  });

  it("ends a crisis with what the run says it saved and cost, and shows the pool's score", () => {
    const worth = {
      lines: null,
      modelled: null,
      summary: "The cost is <b>USD 5</b>.",
      byTurnover: ["At 1 % a day it keeps 97 %."],
    };
    const lines = [...aCrisis(60), { kind: "end", result: { worth } } as const];
    return visit({ shows: "run", routes: routesOf(() => lines) }, async (page) => {
      for (const text of [worth.summary, ...worth.byTurnover, "The pool's loss risk"]) await says(page, text);
      expect(await page.getByText("less bad debt").count()).to.equal(0);
      expect(await page.getByRole("link", { name: "My loan" }).count()).to.equal(0);
    });
  });

  it("puts plain lines before the details, and shows a borrower's loan at the hour that is played", () => {
    const worth = {
      modelled: null,
      lines: ["Borrowers paid less."],
      summary: "The long sum.",
      byTurnover: [],
    };
    const loansAt = (hours: number, health: number): Line => ({
      kind: "loans",
      hour: BEGUN + hours * 3_600,
      loans: [
        { name: "Alice", view: aBorrower([aLoan({ health })], aProtection()) },
        {
          name: "Bob",
          view: aBorrower([aLoan({ health: health + 1 })], aProtection({ terms: null, outlook: null })),
        },
      ],
    });
    const lines = [
      ...aCrisis(60),
      loansAt(1, 1.5),
      loansAt(30, 1.25),
      { kind: "end", result: { worth } } as const,
    ];
    return visit({ shows: "run", routes: routesOf(() => lines) }, async (page) => {
      await says(page, "Borrowers paid less.");
      expect(await page.getByText(worth.summary).isVisible()).to.equal(false);
      await page.getByText("Details", { exact: true }).click();
      await says(page, worth.summary);
      await page.getByRole("link", { name: "My loan" }).click();
      for (const text of ["Health 1.25", "This loan is protected."]) await says(page, text);
      expect(await page.locator("main button").count()).to.equal(0);
      await expectUsable(page);
      await page.getByRole("slider").fill("29");
      await page.getByRole("combobox").selectOption("Bob");
      for (const text of ["Health 2.50", "This loan is not protected."]) await says(page, text);
      await page.getByRole("slider").fill("0");
      await says(page, "The run has not read this loan at this hour.");
    });
  });

  it("tells the shipped crash truly: stopped loans, the keepers' sales, and a loan that has ended", () => {
    const lines = readRecording("docs/recordings/black-thursday.jsonl.gz") as readonly Line[];
    return visit({ shows: "run", routes: routesOf(() => lines) }, async (page) => {
      const [stopped, early, ended] = ["loans of USDC and DAI are stopped", "sold early", "repaid in full"];
      for (const words of [stopped, early]) await says(page, words);
      await page.getByRole("link", { name: "My loan" }).click();
      await says(page, /^Health \d/);
      await page.getByRole("combobox").selectOption("A tight loan against ether");
      await page.getByText(/^Terms trigger/).click();
      for (const words of [ended, "They hold until they are revoked."]) await says(page, words);
      await page.getByRole("slider").fill("0");
      await says(page, "Terms are set. Whether a keeper will come is not known.");
      expect(await page.getByText(ended).count()).to.equal(0);
      await page.getByRole("link", { name: "Replay" }).click();
      await says(page, "New loans: up to 79");
      for (const words of [stopped, early]) expect(await page.getByText(words).count()).to.equal(0);
    });
  });

  it("opens a recording of votes where most of them are open, and lets nobody vote in it", () => {
    const lines = aGovernanceRun();
    return visit({ shows: "run", routes: routesOf(() => lines) }, async (page) => {
      await says(page, "Open votes");
      await page.getByText("2,000 WETH").click();
      await says(page, "What its calls do");
      await says(page, "A recording of a simulation, unchecked");
      expect(await page.locator(".cast").count()).to.equal(0);
      await page.getByText("How it ended").click();
      await says(page, "Here, where riskier proposals need more votes: defeated, 5,000 votes short.");
      await says(page, "In an equal DAO without that rule: passed, and executed after 7 days 1 h.");
    });
  });
});
