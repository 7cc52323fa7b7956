import { readFileSync } from "node:fs";
import { expect } from "chai";
import { Interface } from "ethers";
import type { Page } from "playwright-core";
import { SELECTORS } from "../../app/loan/protect-calls.ts";
import { checksumOf } from "../../committee/lib/safe-file.ts";
import type { BorrowerState, History, PastEvent } from "../../committee/page/borrower/types.ts";
import {
  BORROWER,
  aBorrower,
  aLoan,
  aProtection,
  aSafeLoan,
  aStuckLoan,
  anOffer,
  noTerms,
} from "./aBorrower.ts";
import { aState } from "./aState.ts";
import { LOOKS, expectUsable, says, stateOf, textOf, visit } from "./browser.ts";
import { BEGUN } from "./sixProposals.ts";

const routesOf = (answer: () => BorrowerState | Promise<BorrowerState>) => ({
  ...stateOf(aState()),
  "/api/loan": () => Promise.resolve(answer()),
});

/** For `prepare`: a wallet that is connected, and shows the borrower's account. */
async function connectBorrower(page: Page): Promise<void> {
  await page.addInitScript(`window.ethereum = { request: async () => ["${BORROWER}"] }`);
}

/** The panel of `dev` takes so much of a phone's screen. */
const PANEL_PX = 40;

const STOPPED_KEEPER = { isWorking: false, stoppage: "NoGasMoney", leastDebtUsd: null, gaps: [] } as const;
const FROZEN = [{ reason: "AssetStopped", names: ["WETH"], isBlocking: true }] as const;

const STATES = [
  {
    name: "a protected loan",
    answer: aBorrower([aSafeLoan()], aProtection({ offer: anOffer() })),
    texts: ["A liquidation is unlikely", "This loan is protected.", "Nothing, for now.", "Change the terms"],
  },
  {
    name: "a loan without terms",
    answer: aBorrower([aSafeLoan()], noTerms()),
    texts: ["This loan is not protected.", "Watch the loan", "Protect this loan"],
  },
  {
    name: "a stuck feed",
    answer: aBorrower([aStuckLoan()], aProtection({ obstacles: FROZEN, isProtected: false })),
    texts: [
      "It is in danger",
      "Health at the reference price 0.91",
      "Only you can act",
      "Its terms do not protect",
    ],
  },
  {
    name: "a stopped keeper",
    answer: aBorrower(
      [aSafeLoan()],
      aProtection({ keeper: STOPPED_KEEPER, offer: anOffer(), isProtected: false }),
    ),
    texts: ["It cannot pay for gas.", "Do not count on a keeper.", "End the protection"],
  },
];

/** The states are built when the file loads, and the page would call them old after slow tests before these. */
const readNow = (answer: BorrowerState): BorrowerState => ({
  ...answer,
  time: Math.floor(Date.now() / 1000),
});

describe("Is my loan safe?", () => {
  for (const { name, answer, texts } of STATES)
    for (const look of LOOKS)
      it(`answers on the first screen for ${name}, without a click, at ${look.viewport.width} px`, () =>
        visit(
          { ...look, path: "loan", routes: routesOf(() => readNow(answer)), prepare: connectBorrower },
          async (page) => {
            for (const text of ["Health 1.66", "Liquidation price USD 120.48", ...texts]) {
              await says(page, text);
              const { y, height } = (await page.getByText(text).first().boundingBox())!;
              expect(y + height, text).to.be.at.most(look.viewport.height - PANEL_PX);
            }

            await expectUsable(page);
          },
        ));

  it("shows any address under a link of its own, keeps warnings in sight, and folds explanations away", () =>
    visit({ path: "loan", routes: routesOf(aBorrower) }, async (page) => {
      await page.getByLabel("Borrower's address").fill("alice.eth");
      await page.keyboard.press("Enter");
      await says(page, "The borrower must be an address");
      await page.getByLabel("Borrower's address").fill(` ${BORROWER} `);
      await page.keyboard.press("Enter");

      for (const text of [
        "It is in danger.",
        "about 10 % within one day",
        "WETH is frozen now. You can repay",
      ])
        await says(page, text);
      expect(page.url()).to.match(new RegExp(`#/loan/${BORROWER}$`));
      expect(await textOf(page)).to.not.contain("If an asset is paused");

      for (const topic of await page.locator(".topic > summary").all()) await topic.press("Enter");
      for (const text of ["from USD 200.00 to USD 186.75", "health would be 1.08.", "If an asset is paused"])
        await says(page, text);
      await expectUsable(page);
    }));

  for (const [silence, fail] of [
    ["refuses", () => Promise.reject(new Error("No endpoint answers."))],
    ["hangs", () => new Promise<never>(() => undefined)],
  ] as const)
    it(`follows the node without a click, and stops saying "protected" when it ${silence}`, () => {
      let answer: () => BorrowerState | Promise<BorrowerState> = () => aBorrower([aSafeLoan()], noTerms());

      return visit({ path: `loan/${BORROWER}`, routes: routesOf(() => answer()) }, async (page) => {
        await says(page, "This loan is not protected.");
        answer = () => aBorrower([aSafeLoan({ health: 1.41 })], aProtection());
        for (const text of ["Health 1.41", "This loan is protected."]) await says(page, text);

        const working = answer;
        answer = fail;
        await says(page, "Its protection cannot be confirmed now.", 30_000);
        expect(await textOf(page)).to.not.match(/is protected|unlikely|chance that/);
        await expectUsable(page);

        answer = working;
        await says(page, "This loan is protected.", 30_000);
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
      await page.getByText(/^History/).click();
      for (const text of [
        "1 repayment for USD 49 in fees, and no liquidation.",
        "A keeper repaid 3,500 USDC and took 27.3 <b>WETH</b>.",
        "Fee 1.4 %, USD 49. Health from 1.07 to 1.21.",
      ])
        await says(page, text);
      await expectUsable(page);

      history = null;
      await says(page, "could not be read. There may have been some.");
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
      await says(page, "Health 1.02");
      expect(await findOrder()).to.deep.equal(["lost", "needle", "repaid"]);
    });
  });

  it("explains bad terms, previews good ones, and gives a Safe their file with its checksum", () =>
    visit(
      { path: `loan/${BORROWER}`, routes: routesOf(() => aBorrower([aSafeLoan()], noTerms())) },
      async (page) => {
        await page.getByRole("button", { name: "Protect this loan" }).press("Enter");
        await says(page, "below a health of 1.15 (WETH at USD 138.55)");
        await page.keyboard.press("Tab");
        await page.keyboard.press("Enter");
        await says(page, "below a health of 1.075");

        await page.getByLabel("Trigger, calm market").fill("0.9");
        await says(page, "Enter more than 1.");
        expect(await page.getByText("from a Safe").count()).to.equal(0);
        await expectUsable(page);

        await page.getByLabel("Trigger, calm market").fill("1.12");
        await page.getByText("Protect the loan from a Safe").click();
        const [download] = await Promise.all([
          page.waitForEvent("download"),
          page.getByRole("link", { name: "Download the file" }).click(),
        ]);
        const file = JSON.parse(readFileSync(await download.path(), "utf8")) as {
          meta: { checksum: string };
          transactions: { data: string }[];
        };

        const { checksum, ...meta } = file.meta;
        expect(checksum).to.equal(checksumOf({ ...file, meta: { ...meta, name: null } }));

        const deleverager = new Interface([`function ${Object.keys(SELECTORS)[0]!}`]);
        const [terms] = deleverager
          .decodeFunctionData("protect", file.transactions[0]!.data)
          .toArray(true) as unknown[][];
        expect(terms!.slice(2, 5)).to.deep.equal([112_00n, 115_00n, 2_50n]);
        await expectUsable(page);
      },
    ));

  it("keeps the fields of the form and their focus while the node trails, and holds the signing back", () => {
    let answer = aBorrower([aSafeLoan()], noTerms());

    return visit({ path: "loan", routes: routesOf(() => answer), prepare: connectBorrower }, async (page) => {
      const signing = page.getByRole("button", { name: "Sign and protect" });
      await page.getByRole("button", { name: "Protect this loan" }).click();
      await page.getByLabel("Trigger, calm market").fill("1.1");

      answer = { ...answer, isSuperseded: true };
      await says(page, "Signing has to wait. The node is busy");
      expect(await signing.count()).to.equal(0);
      expect(await page.locator(".terms-form :is(.gauge, .costs)").count()).to.equal(0);
      await page.keyboard.type("2");

      answer = aBorrower([aSafeLoan()], noTerms());
      await signing.waitFor();
      expect(await page.locator(":focus").inputValue()).to.equal("1.12");
    });
  });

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
