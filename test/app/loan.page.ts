import { readFileSync } from "node:fs";
import { expect } from "chai";
import type { BorrowerState, History, Obstacle, PastEvent } from "../../committee/page/borrower/types.ts";
import type { KeeperService } from "../../committee/jobs/deleverager/service.ts";
import { BORROWER, aBorrower, aLoan, aProtection } from "./aBorrower.ts";
import { aState, aVote } from "./aState.ts";
import { expectUsable, says, stateOf, visit } from "./browser.ts";
import { BEGUN } from "./sixProposals.ts";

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
      aProtection({ obstacles: [{ reason, names, isBlocking: true }], isProtected: false });
    const keptBy = (keeper: KeeperService | null) => aProtection({ keeper, isProtected: false });
    const working = { isWorking: true, leastDebtUsd: 120, gaps: [] };
    const { deleverager, terms, outlook } = aProtection();
    const unkept = {
      deleverager,
      terms,
      outlook,
      obstacles: [],
      offer: null,
      isProtected: false,
      activity: null,
    };
    const cases = [
      [because("NoAllowance", "WETH"), "There is no allowance on WETH"],
      [because("Expired"), "The terms have expired."],
      [because("NotCovered", "WBTC", "DAI"), "The terms leave out WBTC and DAI"],
      [because("AssetStopped", "WETH"), "WETH is frozen, paused or switched off."],
      [because("Unread"), "so a keeper may not be able to act"],
      [because("LtvZero", "DAI"), "DAI is closed to new loans"],
      [keptBy({ ...working, isWorking: false }), "This node's keeper is not working now."],
      [keptBy({ ...working, gaps: [{ reason: "NoRoute", names: ["WETH"] }] }), "knows no way to sell WETH"],
      [keptBy({ ...working, isWorking: false, stoppage: "FeeCap" }), "exceeds its endpoint's cap on fees"],
      [
        keptBy({ ...working, gaps: [{ reason: "Overdue", cause: "Price", names: ["WETH"] }] }),
        "has not repaid it: the exchange pays too little for WETH",
      ],
      [keptBy(null), "has not said whether it would repay"],
      [unkept, "Which keepers have repaid loans lately could not be read."],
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

  it("lists repayments with their fees, and never takes an unread history for an empty one", () => {
    const repayment: PastEvent = {
      kind: "repayment",
      time: BEGUN,
      block: 7,
      transaction: "0x01",
      repaid: { name: "USDC", amount: 3_500 },
      taken: { name: "<b>WETH</b>", amount: 27.3 },
      feeBps: 1_40,
      feeUsd: 49,
      healthBefore: 1.079,
      healthAfter: 1.21,
    };
    let history: History | null = {
      since: BEGUN,
      events: [repayment],
      repayments: 1,
      liquidations: 0,
      feesUsd: 49,
    };
    const answer = () => ({
      ...aBorrower(),
      pools: [{ ...aBorrower([aLoan()], aProtection()).pools[0]!, history }],
    });

    return visit({ path: `loan/${BORROWER}`, routes: routesOf(answer) }, async (page) => {
      for (const text of [
        "1 repayment for USD 49 in fees, and no liquidation.",
        "A keeper repaid 3,500 USDC and took 27.3 <b>WETH</b>.",
        "Fee 1.4 %, USD 49. Health from 1.07 to 1.21.",
      ])
        await says(page, text);
      await expectUsable(page);

      history = null;
      await page.getByRole("button", { name: "Look" }).click();
      await says(page, "They could not be read. There may have been some.");
      expect(await page.getByText("no repayment").count()).to.equal(0);
    });
  });

  it("draws the loan between its liquidation and its trigger only where it is due", () => {
    let health = 1.07;
    const answer = () => aBorrower([aLoan({ health })], aProtection());

    return visit({ path: `loan/${BORROWER}`, routes: routesOf(answer) }, async (page) => {
      const findOrder = async (): Promise<string[]> => {
        const marks = ["lost", "repaid", "needle"].map(async (name) => {
          const { x, width } = (await page.locator(`.scale .${name}`).boundingBox())!;
          return { name, at: x + (name === "needle" ? width / 2 : width) };
        });
        return (await Promise.all(marks)).sort((a, b) => a.at - b.at).map(({ name }) => name);
      };

      await says(page, "Trigger 1.04");
      expect(await findOrder()).to.deep.equal(["lost", "repaid", "needle"]);

      health = 1.02;
      await page.getByRole("button", { name: "Look" }).click();
      await says(page, "Now 1.02");
      expect(await findOrder()).to.deep.equal(["lost", "needle", "repaid"]);
    });
  });

  it("gives a browser without a wallet the file for a Safe", () =>
    visit(
      { path: `loan/${BORROWER}`, routes: routesOf(() => aBorrower([aLoan()], aProtection())) },
      async (page) => {
        await page.getByText("End the protection from a Safe").click();
        const [download] = await Promise.all([
          page.waitForEvent("download"),
          page.getByRole("link", { name: "Download the file" }).click(),
        ]);

        expect(JSON.parse(readFileSync(await download.path(), "utf8"))).to.deep.include({
          chainId: "31337",
          transactions: [{ to: aProtection().deleverager, value: "0", data: "0xb6549f75" }],
        });
        await expectUsable(page);
      },
    ));

  it("is all that a node without a seat shows, beside its alerts", () => {
    const { committee, ...rest } = aState();
    const state = {
      ...rest,
      seatless: { hasLoans: true },
      committee: { ...committee, members: 0, round: null },
      tripwires: { block: 7, problems: [], assets: [], alerts: [] },
    };
    const routes = { ...routesOf(() => aBorrower([aLoan({ chance: null, votes: [] })])), ...stateOf(state) };

    return visit({ routes }, async (page) => {
      await page.getByLabel("Borrower's address").fill(BORROWER);
      await page.keyboard.press("Enter");
      await says(page, "This node makes no forecasts.");
      expect(await page.getByRole("navigation").getByRole("link").allInnerTexts()).to.deep.equal([
        "My loan",
        "Alerts",
      ]);
      expect(await page.getByText(/proposal|vote/i).count()).to.equal(0);

      await page.getByRole("link", { name: "Alerts" }).click();
      await says(page, "This node has raised no alert.");
      await expectUsable(page);
    });
  });
});
