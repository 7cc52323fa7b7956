import { expect } from "chai";
import type { Page } from "playwright-core";
import { BORROWER, aSoldBorrower } from "./aBorrower.ts";
import { aState } from "./aState.ts";
import { expectUsable, says, stateOf, visit } from "./browser.ts";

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

describe("A loan in danger", () => {
  const exits: Readonly<Record<string, (page: Page) => Promise<unknown>>> = {
    "its form is closed": (page) => page.getByRole("button", { name: "Close" }).click(),
    "the page is reloaded": (page) => page.reload(),
    "its tab is left": async (page) => {
      await page.getByRole("link", { name: "Votes" }).click();
      await says(page, "A payment was interrupted");
      await page.goBack();
    },
  };

  for (const [how, leave] of Object.entries(exits)) {
    it(`says that a waiting payment is interrupted when ${how}, and offers no second one until that is answered`, () => {
      const routes = { ...stateOf(aState()), "/api/loan": () => Promise.resolve(aSoldBorrower()) };

      return visit({ path: "loan", routes, prepare: connectStubborn }, async (page) => {
        const payment = page.getByRole("button", { name: "Repay 1,701 USDC" });
        const answer = page.getByRole("button", { name: "I have checked my wallet" });
        const openForm = (): Promise<void> =>
          page.getByRole("button", { name: "Repay", exact: true }).click();
        await openForm();
        await payment.waitFor();

        await page.evaluate("void (window.ethereum.request = () => new Promise(() => {}))");
        await payment.click();
        await says(page, "Keep this form open");
        expect([await payment.count(), await answer.count()]).to.deep.equal([0, 0]);

        await leave(page);
        await says(page, "an approval alone pays nothing");
        await openForm();
        await says(page, "Answer the notice");
        expect(await payment.count()).to.equal(0);

        await answer.click();
        await payment.waitFor();
      });
    });
  }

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
