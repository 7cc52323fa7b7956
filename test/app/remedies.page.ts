import { expect } from "chai";
import type { Page } from "playwright-core";
import { BORROWER, aBorrower, aSoldBorrower } from "./aBorrower.ts";
import { aState } from "./aState.ts";
import { expectUsable, says, stateOf, textOf, visit } from "./browser.ts";

/** The borrower's wallet. It is on Polygon, and stays there although it agrees to a switch. */
async function connectStubborn(page: Page): Promise<void> {
  const answers = JSON.stringify({
    eth_chainId: "0x89",
    eth_accounts: [BORROWER],
    eth_requestAccounts: [BORROWER],
  });

  await page.addInitScript(
    `window.ethereum = { request: async ({ method }) => (${answers})[method] ?? null }`,
  );
}

/** The borrower's wallet with a full allowance. Its payment is mined once `window.isMined` is set. */
const connectPayer = (answers: "never" | "an error" | "a hash") => async (page: Page) => {
  await page.addInitScript(`
    const word = (value) => "0x" + BigInt(value).toString(16).padStart(64, "0");
    const answers = { never: () => new Promise(() => {}), "an error": () => Promise.reject({ code: -32603 }), "a hash": () => word(1) };
    const replies = {
      eth_chainId: () => (window.isAway ? "0xa4b1" : "0x7a69"),
      eth_accounts: () => ["${BORROWER}"],
      eth_requestAccounts: () => ["${BORROWER}"],
      eth_call: () => word(window.isMined ? 3e9 : 5e9),
      eth_getTransactionReceipt: () => (window.isMined ? { status: "0x1" } : null),
      eth_getBlockByNumber: () => ({ number: window.isAway ? "0xffffff" : "0x0", timestamp: "0x0" }),
      eth_sendTransaction: () => (window.asked++, answers["${answers}"]()),
    };
    window.asked = 0;
    window.ethereum = { request: async ({ method }) => (await replies[method]?.()) ?? null };
  `);
};

describe("A loan in danger", () => {
  const exits: Readonly<Record<string, (page: Page) => Promise<unknown>>> = {
    "its form is closed": (page) => page.getByRole("button", { name: "Close" }).click(),
    "the page is reloaded": (page) => page.reload(),
    "its tab is left": async (page) => {
      await page.getByRole("link", { name: "Votes" }).click();
      await page.locator(".attempt").waitFor();
      await page.goBack();
    },
  };

  for (const [how, leave] of Object.entries(exits)) {
    it(`keeps a payment open when ${how}, and offers no second one until the wallet is checked`, () => {
      const routes = { ...stateOf(aState()), "/api/loan": () => Promise.resolve(aSoldBorrower()) };

      return visit({ path: "loan", routes, prepare: connectPayer("never") }, async (page) => {
        const payment = page.getByRole("button", { name: "Repay 1,701 USDC" });
        const answer = page.getByRole("button", { name: "I have checked my wallet" });
        const openForm = (): Promise<void> =>
          page.getByRole("button", { name: "Repay", exact: true }).click();
        await openForm();
        await payment.waitFor();

        await payment.click();
        await says(page, "Keep this form open");
        await page.waitForFunction("window.asked === 1");
        expect([await payment.count(), await answer.count()]).to.deep.equal([0, 0]);

        await leave(page);
        await openForm();
        await says(page, "Another transaction is still open.");
        expect(await payment.count()).to.equal(0);

        await answer.click();
        await payment.waitFor();
      });
    });
  }

  async function repay(page: Page): Promise<void> {
    await page.getByRole("button", { name: "Repay", exact: true }).click();
    await page.getByRole("button", { name: "Repay 1,701 USDC" }).click();
  }

  it("looks at the chain if the wallet fails after it has sent a payment, and offers no second one", () => {
    const routes = { ...stateOf(aState()), "/api/loan": () => Promise.resolve(aSoldBorrower()) };

    return visit({ path: "loan", routes, prepare: connectPayer("an error") }, async (page) => {
      await repay(page);
      await says(page, "It is not known whether this will go through");
      expect(await textOf(page)).not.to.contain("Nothing was sent");
      expect(await page.getByRole("button", { name: "Repay 1,701 USDC" }).count()).to.equal(0);
      await expectUsable(page);

      await page.evaluate("window.isMined = true");
      await says(page, "You repaid 1,701 USDC.");
      expect(await page.evaluate("window.asked")).to.equal(1);
    });
  });

  it("blocks a second window while a payment waits, and finds its end after a reload", () => {
    const routes = { ...stateOf(aState()), "/api/loan": () => Promise.resolve(aSoldBorrower()) };

    return visit({ path: "loan", routes, prepare: connectPayer("a hash") }, async (page) => {
      const other = await page.context().newPage();
      await other.goto(page.url());
      await page.bringToFront();
      await repay(page);
      await says(page, "Sent. Waiting for the chain.");
      await says(other, "It may still go through.");

      await page.reload();
      await says(page, "It may still go through.");
      await page.evaluate("window.isMined = true");

      await says(page, "Your last transaction is mined.");
      await other.locator(".attempt").waitFor({ state: "detached" });
    });
  });

  it("says that it cannot look while the wallet is on another chain, and can repay once it is back", () => {
    const routes = {
      ...stateOf(aState()),
      "/api/loan": () => Promise.resolve({ ...aSoldBorrower(), block: 9 }),
    };

    return visit({ path: "loan", routes, prepare: connectPayer("a hash") }, async (page) => {
      await repay(page);
      await says(page, "Sent. Waiting for the chain.");
      await page.evaluate("window.isAway = true");
      await says(page, "It cannot see the chain now");

      await page.getByRole("button", { name: "I have checked my wallet" }).click();
      await page.waitForTimeout(2_000);
      await page.evaluate("window.isAway = false");

      await page.getByRole("button", { name: "Repay 1,701 USDC" }).click();
      await page.waitForFunction("window.asked === 2");
    });
  });

  it("confirms a payment that the node has seen before the wallet", () => {
    let answer = aSoldBorrower();
    const routes = { ...stateOf(aState()), "/api/loan": () => Promise.resolve(answer) };

    return visit({ path: "loan", routes, prepare: connectPayer("a hash") }, async (page) => {
      await repay(page);
      await says(page, "Sent. Waiting for the chain.");

      answer = aBorrower([]);
      await says(page, "This address owes nothing");
      await says(page, `compare every digit: ${BORROWER}`);
      await page.evaluate("window.isMined = true");

      await says(page, "You repaid 1,701 USDC.");
      expect(await page.locator(".trouble").count()).to.equal(0);
    });
  });

  it("leads with the latest sale, and offers the repayment that the reference price calls for", () => {
    let answer = aSoldBorrower();
    const routes = { ...stateOf(aState()), "/api/loan": () => Promise.resolve(answer) };

    return visit({ path: "loan", routes, prepare: connectStubborn }, async (page) => {
      const findButton = (name: string) => page.getByRole("button", { name, exact: true });

      await says(page, "Fee USD 283 (2.2 %). Health from 1.07 to 1.21.");
      await says(page, "WETH cannot be added: it is frozen.");
      expect(await page.locator("h2").first().innerText()).to.match(/sold 6.9.WETH and repaid 12,860.USDC/);
      expect(await page.locator(".summary button").allInnerTexts()).to.deep.equal(["Repay"]);
      expect(await page.locator(".shield a").getAttribute("href")).to.equal("#/markets");
      await findButton("End the protection").waitFor();

      const { y, height } = (await findButton("Repay").boundingBox())!;
      expect(y + height, "on the first screen").to.be.at.most(600);

      await findButton("Repay").click();
      await says(page, "Health afterwards 1.10 now 0.91, at the reference price");
      await says(page, "Let the pool take exactly 1,701 USDC.");
      await expectUsable(page);

      await page.getByLabel("Amount").fill("5001");
      await says(page, "That is too much. The wallet holds 5,000 USDC.");
      await page.getByLabel("Amount").fill("100");
      await says(page, "This is not enough");

      await findButton("Repay 100 USDC").click();
      await findButton("Switch").click();
      await says(page, "Your wallet is still on Polygon.");

      answer = { ...answer, isSuperseded: true };
      await says(page, "This has to wait.");
      expect(await page.getByRole("button", { name: "Repay" }).count()).to.equal(0);
      expect(await page.getByLabel("Amount").inputValue()).to.equal("100");
    });
  });
});
