import { expect } from "chai";
import type { BorrowerState, Obstacle } from "../../committee/page/borrower/types.ts";
import { BORROWER, aBorrower, aLoan, aProtection } from "./aBorrower.ts";
import { aState, aVote } from "./aState.ts";
import { expectUsable, says, stateOf, visit } from "./browser.ts";

const routesOf = (answer: () => BorrowerState) => ({
  ...stateOf(aState()),
  "/api/loan": () => Promise.resolve(answer()),
});

describe("Is my loan safe?", () => {
  it("gives health, liquidation price, chances, open votes and what a freeze leaves, under a link of its own", () =>
    visit({ path: "loan", routes: routesOf(aBorrower) }, async (page) => {
      await page.getByLabel("Borrower's address").fill("alice.eth");
      await page.keyboard.press("Enter");
      await says(page, "That is no address.");
      await page.getByLabel("Borrower's address").fill(` ${BORROWER} `);
      await page.keyboard.press("Enter");
      for (const text of [
        "It is in danger.",
        "Health 1.07",
        "WETH falls by 6.6 %, from USD 200.00 to USD 186.75",
        "is 12.4 % within one day, and 26.5 % within three days.",
        "Its health would be 1.08.",
        "WETH is frozen now. You can repay",
      ])
        await says(page, text);
      expect(page.url()).to.match(new RegExp(`#/loan/${BORROWER}$`));
      await expectUsable(page);
    }));

  it("calls a loan safe only where nothing about it is unknown", () => {
    const chance = { ...aLoan().chance!, dayBps: 1, threeDaysBps: 5 };
    const voteThat = (after: { isDue: boolean; health: number } | null) => [
      { marketId: aVote("harmless").marketId, after },
    ];
    const cases = [
      [[aLoan({ chance })], "A liquidation is unlikely", 1],
      [[aLoan({ chance: null })], "Its chance of liquidation is unknown.", 0],
      [[aLoan({ chance, votes: voteThat(null) })], "This node could not try it on this loan.", 0],
      [[aLoan({ chance: { ...chance, models: 2 } })], "only 2 of 7 members", 0],
      [
        [aLoan({ chance, votes: voteThat({ isDue: true, health: 0.1 }) })],
        "A proposal would let it be liquidated.",
        0,
      ],
      [[aLoan({ chance, votes: voteThat({ isDue: false, health: 1.01 }) })], "Its health would be 1.01.", 0],
      [null, "could not be read. A loan there may be in danger.", 0],
    ] as const;
    let answer = aBorrower([]);
    return visit({ path: `loan/${BORROWER}`, routes: routesOf(() => answer) }, async (page) => {
      await says(page, "This address owes nothing in the Aave v3 pool");
      for (const [loans, text, green] of cases) {
        answer = aBorrower(loans);
        await page.getByRole("button", { name: "Look" }).click();
        await says(page, text);
        expect(await page.locator(".Low").count(), text).to.equal(green);
      }
    });
  });

  it("calls a loan protected only where nothing keeps keepers out", () => {
    const because = (reason: Obstacle["reason"], ...names: string[]) =>
      aProtection({ obstacles: [{ reason, names }] });
    const cases = [
      [because("NoAllowance", "WETH"), "There is no allowance on WETH"],
      [because("Expired"), "The terms have expired."],
      [because("NotCovered", "WBTC", "DAI"), "The terms leave out WBTC and DAI"],
      [because("AssetStopped", "WETH"), "WETH is frozen, paused or switched off."],
      [because("Unread"), "so a keeper may not be able to act"],
      [null, "The protection could not be read."],
    ] as const;
    let answer = aBorrower([aLoan()], aProtection());
    return visit({ path: `loan/${BORROWER}`, routes: routesOf(() => answer) }, async (page) => {
      await says(page, "This loan is protected.");
      for (const [protection, text] of cases) {
        answer = aBorrower([aLoan()], protection);
        await page.getByRole("button", { name: "Look" }).click();
        await says(page, text);
        expect(await page.getByText("is protected").count(), text).to.equal(0);
      }
    });
  });
});
