import { expect } from "chai";
import type { VoteState } from "../../committee/page/types.ts";
import { aState, aVote } from "./aState.ts";
import { says, stateOf, textOf, visit } from "./browser.ts";
import { WETH_MARKET } from "./sixProposals.ts";

const routesOf = (...votes: VoteState[]) => stateOf(aState({ votes }));

describe("What a voter is told", () => {
  it("is the newest score, with the class that was fixed apart from it, the DAO and the proposer", () => {
    const [swing, proposer] = [aVote("swing"), `0x${"c1".repeat(20)}` as const];
    const vote = { ...swing, proposer, score: { ...swing.score!, scoreBps: 6_900 } };
    return visit({ routes: routesOf(vote) }, async (page) => {
      await says(page, "Breakwater warns of risky DAO votes");
      await says(page, "Example DAO, proposed by 0xc1c1…c1c1");
      await page.getByText("High risk.").click();
      await says(page, "Risk: 69 of 100; high from 40 on.");
      await says(page, "Its risk was 35 when the governor fixed its class.");
      await says(page, `Example DAO, proposed by ${proposer}`);
    });
  });

  it("is a condition's present score beside its bound, and what was not checked, without any green", () => {
    const conditions = [{ marketId: WETH_MARKET, belowBps: 4_300, nowBps: 4_510, holds: false }];
    const vote = aVote("ratio", { conditions, unchecked: ["Its calls were not simulated."] });
    return visit({ routes: routesOf(vote) }, async (page) => {
      await says(page, "Its condition fails now");
      await page.getByText("Not fully checked.").click();
      await says(
        page,
        "The score of WETH must be below 43.0 % when it is executed. With its spread it is 45.1 % now",
      );
      await says(page, "Its calls were not simulated.");
      expect(await page.locator(".Low").count()).to.equal(0);
    });
  });

  it("is, of a draft that no committee scored, the class by the rules alone", () => {
    const review = { class: "Strict", scoreBps: 7_900 } as const;
    const vote = aVote("loan", { id: "draft", state: "pending", risk: null, score: null, review });
    const committee = { ...aState().committee, members: 0, needed: 0, round: null, seats: [] };
    return visit(
      { path: "markets", routes: stateOf(aState({ committee, markets: [], votes: [vote] })) },
      async (page) => {
        await says(page, "A draft: nobody has proposed it yet");
        await page.getByText("High risk.").click();
        await says(page, "Risk: 79 of 100. This is not a probability. It is by the rules alone");
        expect(await textOf(page)).to.not.match(/Markets|Record|Check this score|Voting opens|Delegate/);
      },
    );
  });
});
