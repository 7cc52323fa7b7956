import { expect } from "chai";
import type { Line } from "../../app/run.ts";
import { aCrisis, aGovernanceRun } from "./aRun.ts";
import { expectUsable, says, visit } from "./browser.ts";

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
      await says(page, "The guarded market ends with 41 % less bad debt.");
      await page.getByRole("slider").fill("0");
      await page.getByText("Nothing yet: the risk has not asked for it.").waitFor();
      await page.getByRole("slider").fill("18");
      await page.getByRole("button", { name: "Play" }).click();
      await says(page, "WETH, lowered the LTV");
    });
  });

  it("ends a crisis with what the run says it saved and cost, and shows the pool's score", () => {
    const worth = { summary: "The cost is <b>USD 5</b>.", byTurnover: ["At 1 % a day it keeps 97 %."] };
    const lines = [...aCrisis(60), { kind: "end", result: { worth } } as const];
    return visit({ shows: "run", routes: routesOf(() => lines) }, async (page) => {
      for (const text of [worth.summary, ...worth.byTurnover, "The pool's loss risk"]) await says(page, text);
      expect(await page.getByText("less bad debt").count()).to.equal(0);
    });
  });

  it("opens a recording of votes where most of them are open, and lets nobody vote in it", () => {
    const lines = aGovernanceRun();
    return visit({ shows: "run", routes: routesOf(() => lines) }, async (page) => {
      await says(page, "Open votes");
      await page.getByText("2,000 WETH").click();
      await says(page, "It does");
      await says(page, "A recording of a simulation, unchecked");
      expect(await page.locator(".cast").count()).to.equal(0);
      await page.getByText("How it ended").click();
      await says(page, "Here, where riskier proposals need more votes: defeated, 5,000 votes short.");
      await says(page, "In an equal DAO without that rule: passed, and executed after 7 days 1 h.");
    });
  });
});
