import { expect } from "chai";
import type { Locator, Page } from "playwright-core";
import { missingIn } from "../../committee/page/state.ts";
import type { VoteState } from "../../committee/page/types.ts";
import { someAnswers } from "./aDashboard.ts";
import { aState, aVote } from "./aState.ts";
import { LOOKS, expectUsable, says, stateOf, textOf, visit } from "./browser.ts";
import { BEGUN, WETH_MARKET } from "./sixProposals.ts";
import { DEFEATED, DRAIN, HARMLESS, PENDING, UNSCORED, toWei, withTally } from "./voteCases.ts";

const routesOf = (...votes: VoteState[]) => stateOf(aState({ votes }));

describe("What a voter is told", () => {
  it("is the newest score, with the class that was fixed apart from it, the DAO and the proposer", () => {
    const [swing, proposer] = [aVote("swing"), `0x${"c1".repeat(20)}` as const];
    const vote = { ...swing, proposer, score: { ...swing.score!, scoreBps: 6_900 } };
    return visit({ routes: routesOf(vote) }, async (page) => {
      await says(page, "Breakwater warns of risky DAO votes");
      await says(page, "Example DAO, proposed by 0xc1c1…c1c1");
      await page.getByText("Risk class Strict").click();
      await says(page, "Risk score: 69 of 100; Strict from 40 on.");
      await says(page, "Its risk score was 35 when its class was fixed.");
      await page.getByText("Who is who").click();
      await says(page, proposer);
    });
  });

  it("is a condition's present score beside its bound, and what was not checked, without any green", () => {
    const conditions = [
      { marketId: WETH_MARKET, belowBps: 4_300, nowBps: 4_510, holds: false, riskName: "fall risk" },
    ];
    const vote = aVote("ratio", { conditions, unchecked: ["Its calls were not simulated."] });
    return visit({ routes: routesOf(vote) }, async (page) => {
      await says(page, "Its condition fails now");
      await page.getByText("Not fully checked").click();
      await says(
        page,
        "The fall risk of WETH, with its spread, must be below 43.0 % at the execution. It is 45.1 % now, so the condition fails.",
      );
      await says(page, "Its calls were not simulated.");
      expect(await page.locator(".Low").count()).to.equal(0);
    });
  });

  it("is a vote's title, its timeline and its voters, and what its terms mean", () => {
    const largest = [
      { voter: `0x${"c1".repeat(20)}`, support: "against", weight: "7000000000000000000", castAt: BEGUN },
    ] as const;
    const more = { title: "More against WETH", createdAt: BEGUN - 90_000, delaySeconds: 172_800 };
    const vote = aVote("ratio", { ...more, voters: { count: 1, asOf: BEGUN, largest } });
    return visit({ path: `vote/${vote.marketId}`, routes: routesOf(vote) }, async (page) => {
      await page.getByText("What the terms mean").click();
      await says(page, "LTV: loan-to-value");
      expect(await page.locator("h1").innerText()).to.equal("“More against WETH”");
      expect(await page.locator(".timeline li").count()).to.equal(4);
      expect(await page.locator(".timeline .done > :first-child").allInnerTexts()).to.deep.equal([
        "Proposed",
        "Voting opened",
      ]);
      expect(await page.locator(".voters tbody tr").allInnerTexts()).to.deep.equal([
        "0xc1c1…c1c1\tAgainst\t7",
      ]);
    });
  });

  it("is the verdict of the tab Markets", async () => {
    const cases = [
      [{}, "The pool is calm"],
      [{ reserve: { changeBps: -15_00 } }, "The pool is in danger"],
      [{ market: { score: null } }, "The pool's risk is unknown"],
    ] as const;

    for (const [changes, words] of cases) {
      const { state, dashboard, timeline } = someAnswers(changes);
      const routes = {
        ...stateOf(state),
        "/api/dashboard": () => Promise.resolve(dashboard),
        "/api/timeline": () => Promise.resolve(timeline),
      };

      for (const path of ["", "markets"]) await visit({ path, routes }, (page) => says(page, words));
    }
  });

  it("is not that no vote is open where the node may have missed one", () =>
    visit(
      { routes: stateOf(aState({ votes: [], ...missingIn({ proposals: undefined }, []) })) },
      async (page) => {
        await says(page, "This node follows no governor");
        expect(await textOf(page)).to.not.contain("No vote is open");
      },
    ));

  it("is, of a committee without markets, its votes and no other tab", () =>
    visit({ path: "record", routes: stateOf(aState({ markets: [] })) }, async (page) => {
      await says(page, "Open votes");
      expect(await page.getByRole("navigation").getByRole("link").allTextContents()).to.deep.equal(["Votes"]);
    }));

  it("is, of a draft that no committee scored, the class by the rules alone", () => {
    const review = { class: "Strict", scoreBps: 7_900 } as const;
    const vote = aVote("loan", { id: "draft", state: "pending", risk: null, score: null, review });
    const committee = { ...aState().committee, members: 0, needed: 0, round: null, seats: [] };
    return visit(
      { path: "markets", routes: stateOf(aState({ committee, markets: [], votes: [vote] })) },
      async (page) => {
        await says(page, "Nobody has proposed it yet");
        await page.getByText("Risk class Strict").click();
        await says(page, "Risk score: 79 of 100. This is not a probability. It is by the rules alone");
        expect(await textOf(page)).to.not.match(/Markets|Record|Check this score|Voting opens|Delegate/);
      },
    );
  });
});

/** What the header and the folded panel of `dev` may take of a phone's screen. */
const SHELL_PX = 125;
/** The height of the voting buttons, with the line that names the account's votes. */
const BALLOT_PX = 80;

/** How far down an element ends, if the content begins below the tallest shell. */
async function measureBottom(page: Page, element: Locator): Promise<number> {
  // This waits until the notice about loading has given way to the content.
  const { y, height } = (await element.boundingBox())!;
  const content = (await page.locator("main > :is(section, article)").first().boundingBox())!;

  return SHELL_PX + y + height - content.y;
}

describe("The first screen of a phone", () => {
  const cases: Readonly<Record<string, readonly [VoteState, effect: string, need: string]>> = {
    risky: [
      DRAIN,
      "go from the treasury to the proposer",
      "Needs 80,000 votes instead of 40,000 because its risk class is Strict: it lets 60.4 % of the treasury's value leave.",
    ],
    unscored: [
      UNSCORED,
      "20,000 USDC worth",
      "Needs 80,000 votes instead of 40,000 because the committee did not score it in time.",
    ],
    defeated: [DEFEATED, "go from the treasury to the proposer", "Without the gate, this would have passed."],
  };

  for (const [what, [vote, effect, need]] of Object.entries(cases)) {
    it(`shows what the calls do and the votes needed, on the card and on the page: ${what}`, () =>
      // A pool of unknown risk would stand above an ended vote.
      visit(
        { routes: stateOf(aState({ votes: [vote], ...(vote.state === "defeated" && { markets: [] }) })) },
        async (page) => {
          const expectInSight = async (within: string, bottom: number): Promise<void> => {
            for (const [part, hasText] of Object.entries({ does: effect, need })) {
              const element = page.locator(`${within} .${part}`, { hasText });
              expect(await measureBottom(page, element), `${within} ${part}`).to.be.at.most(bottom);
            }
          };

          await expectInSight("a.card", 640);
          await page.locator("a.card").click();
          await expectInSight(".verdict", vote.state === "active" ? 640 - BALLOT_PX : 640);
        },
      ));
  }
});

describe("The cards of one DAO", () => {
  it("draw more votes as a longer bar, and both quorums where they belong", () =>
    visit({ routes: routesOf(DRAIN, HARMLESS), ...LOOKS[1] }, async (page) => {
      const measure = async (part: string, nth = 0) => (await page.locator(part).nth(nth).boundingBox())!;
      const drain = await measure(".bar.for");
      const harmless = await measure(".bar.for", 1);
      const findVotesAt = async (mark: string): Promise<number> =>
        (60_000 * ((await measure(mark)).x - drain.x)) / drain.width;

      expect(drain.width / harmless.width).to.be.within(1.65, 1.69);
      expect(await findVotesAt(".mark.normal")).to.be.within(39_000, 41_000);
      expect(await findVotesAt(".mark.needed")).to.be.within(79_000, 81_000);
    }));

  it("can be read by everybody, also where one vote's turnout crowds the others' labels", () => {
    const crowded = withTally(HARMLESS, { for: toWei(90_000_000), abstain: toWei(5_000_000) });
    const votes = [DRAIN, UNSCORED, PENDING, crowded].map((vote, i) => ({
      ...vote,
      marketId: `0x0${i}` as const,
    }));

    return visit({ routes: routesOf(...votes) }, async (page) => {
      await says(page, "Abstain 5,000,000");
      for (const { viewport, colorScheme } of LOOKS) {
        await page.setViewportSize(viewport);
        await page.emulateMedia({ colorScheme });
        await expectUsable(page);
      }
    });
  });
});
