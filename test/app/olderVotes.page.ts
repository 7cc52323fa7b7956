import { expect } from "chai";
import type { Page } from "playwright-core";
import { aPollingPage, anEndedVote } from "../committee/page/aPollingPage.ts";
import { aState, aVote } from "./aState.ts";
import { expectUsable, says, stateOf, visit } from "./browser.ts";

const PHONE = { viewport: { width: 360, height: 740 } };

describe("Votes and texts that a poll leaves out", () => {
  it("are counted, and shown on request", () => {
    const missingVotes = "6 proposals are under way and not listed here.";

    return visit({ routes: aPollingPage(13, { missingVotes, unlistedVotes: 8 }), ...PHONE }, async (page) => {
      await says(page, missingVotes);
      await says(page, /leaves out 8.proposals/);
      await page.getByText("Ended votes (13)").click();
      await says(page, "Grant 9");
      expect(await page.getByText("Grant 10").count()).to.equal(0);

      await page.getByRole("button", { name: /Show 3.older votes/ }).click();
      await says(page, "Grant 12");
      await expectUsable(page);
    });
  });

  for (const number of [0, 12])
    it(`open by their link, with the text of grant ${number}`, () =>
      visit(
        { path: `vote/${anEndedVote(number).marketId}`, routes: aPollingPage(13), ...PHONE },
        async (page) => {
          await page.getByText("The whole text").click();

          await says(page, `The text of grant ${number}.`);
          await expectUsable(page);
        },
      ));

  it("show a very large vote in part in the list, and whole on its own page", () => {
    const does = Array.from(
      { length: 60 },
      (_, place) => `Effect ${place} ${"of a long proposal ".repeat(80)}`,
    );
    const large = aVote("hidden", { does, text: "The large text." });

    return visit({ routes: aPollingPage(0, { votes: [large] }), ...PHONE }, async (page) => {
      await says(page, /And +more\./);
      await page.getByRole("link", { name: large.title }).click();
      await page.getByText("The whole text").click();

      await says(page, "The large text.");
      expect(await page.getByText("Effect 59").count()).to.be.above(0);
    });
  });

  it("say that a text has not come, and offer no check against it", () => {
    const routes = {
      ...aPollingPage(0),
      "/api/vote": () => Promise.reject(new Error("The node has failed.")),
    };

    return visit({ path: `vote/${aVote("hidden").marketId}`, routes, ...PHONE }, async (page) => {
      await page.getByText("The whole text").click();

      await says(page, "The node has failed.");
      expect(await page.getByText("Check this score").count()).to.equal(0);
    });
  });
});

describe("A proposer's Markdown", () => {
  const aTable = (columns: number, rows: number): string =>
    `**Terms**\n\n${"|a".repeat(columns)}|\n${"|-".repeat(columns)}|\n${"|b\n".repeat(rows)}`;

  function withDrawnText(text: string, test: (page: Page) => Promise<void>): Promise<void> {
    const vote = aVote("harmless", { text });

    return visit(
      { path: `vote/${vote.marketId}`, routes: stateOf(aState({ votes: [vote] })) },
      async (page) => {
        await page.getByText("The whole text").click();
        await says(page, "As it was written");
        await test(page);
      },
    );
  }

  it("is drawn from the description of a text in JSON", () =>
    withDrawnText(JSON.stringify({ title: "Caps", description: "Raises:\n\n- BTC\n- ETH" }), async (page) => {
      expect(await page.locator(".their-words li").allInnerTexts()).to.deep.equal(["BTC", "ETH"]);
    }));

  it("has a wide table that scrolls, and breaks no number", () =>
    withDrawnText(`${"|1,200,000".repeat(7)}|\n${"|-".repeat(7)}|\n|b`, async (page) => {
      const [first, second] = await page.locator(".their-words tr").all();
      const [numbers, letter] = await Promise.all([first!.boundingBox(), second!.boundingBox()]);

      expect(numbers!.height < 1.2 * letter!.height, "the numbers take one line").to.equal(true);
      await expectUsable(page);
    }));

  for (const [columns, rows, cells] of [
    [3, 100, 300],
    [250, 250, 0],
  ] as const)
    it(`has ${cells} cells drawn of a table of ${columns} by ${rows}`, () => {
      const vote = aVote("hidden", { text: aTable(columns, rows) });

      return visit(
        { path: `vote/${vote.marketId}`, routes: stateOf(aState({ votes: [vote] })) },
        async (page) => {
          const parser = page.waitForResponse(/markdown|chunk-/);
          await page.getByText("The whole text").click();
          await page.evaluate(
            (url) => import(url).then(() => new Promise(requestAnimationFrame)),
            (await parser).url(),
          );
          await says(page, cells === 0 ? "**Terms**" : "As it was written");

          expect(await page.locator(".their-words td").count()).to.equal(cells);
        },
      );
    });
});
