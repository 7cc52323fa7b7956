import { expect } from "chai";
import { MaxUint256, id, zeroPadValue } from "ethers";
import { network } from "hardhat";
import type { Page } from "playwright-core";
import { SELECTORS } from "../../app/loan/protect-calls.ts";
import { systemClock } from "../../committee/lib/clock.ts";
import type { RunningNode } from "../../committee/node/node.ts";
import type { KeeperState } from "../../committee/jobs/deleverager/state.ts";
import { compileFor } from "../../scripts/command-line/compile-for.ts";
import { KEEPER_KEY, deploySelling } from "../committee/jobs/deleverager/aKeeper.ts";
import type { Selling } from "../committee/jobs/deleverager/aKeeper.ts";
import { deployCommitteeChain, eventually, startMember } from "../fixtures/committee/aCommittee.ts";
import { createMemoryHub } from "../fixtures/committee/memoryHub.ts";
import { aMarket } from "../fixtures/deployOracle.ts";
import { expectUsable, says, visit } from "./browser.ts";

const STANDING = "This loan is protected.";

interface Call {
  readonly method: string;
  readonly params?: unknown[];
}

describe("Protecting a loan, on the real Aave with one node and no quorum", function () {
  this.timeout(300_000);
  let kept: Selling;
  let running: RunningNode | undefined;
  before(async () => {
    compileFor("test/app/protection.page.ts");
    // By default the chain starts at the time when Hardhat was loaded, which the page would call old by now.
    const connection = await network.create({ override: { initialDate: new Date() } });
    kept = await deploySelling(connection);
    const bitcoinUsd = Number(await kept.aave.oracle.getAssetPrice(kept.tokens.WBTC)) / 1e8;
    await kept.exchange.open(kept.tokens.WBTC, kept.tokens.USDC, bitcoinUsd, 1e6);
    const chain = await deployCommitteeChain(connection);
    const subject = zeroPadValue(kept.tokens.WETH, 32);
    await chain.oracle.configureMarkets([
      aMarket(0, { target: kept.pool, subject, referenceFeed: chain.feedAddresses[1]! }),
    ]);
    const config = {
      // The example's guardian is a precompile, which burns all gas that it is given.
      chain: { ...chain.addresses, guardian: undefined },
      pools: [{ pool: kept.pool, assets: {} }],
      page: { listen: "127.0.0.1:0" },
      // The chain mines only when the test sends something.
      timing: { stallMs: 3_600_000 },
      // The fixture mints its tokens within a second, and the market's feed does not follow the pool's price.
      tripwires: { rules: { "supply-jump": "off", "price-gap": "off", "stuck-price": "off" } },
      deleverager: { address: kept.address, router: kept.router, keeper: "file://keeper.key" },
    };
    const hub = createMemoryHub({ clock: systemClock });
    running = await startMember(chain, 0, { hub, config, parts: { keeperKey: KEEPER_KEY } });
  });
  after(() => running?.close());

  const repayments = () => kept.deleverager.queryFilter(kept.deleverager.filters.Deleveraged());
  const hasTerms = async (who: string) => (await kept.deleverager.termsOf(who)).expiry > 0n;
  const state = () => (running!.status() as { deleverager: KeeperState }).deleverager;
  const keeperHasLooked = async () => {
    const block = await kept.connection.ethers.provider.getBlockNumber();
    await eventually("the keeper has looked", () => (state().block ?? 0) >= block);
  };

  /** Opens a loan with the wallet of an account. `before` runs ahead of each request, and may refuse it. */
  const open = (
    loan: string,
    wallet: { readonly account: () => string; readonly before?: (call: Call) => unknown },
    test: (page: Page, sent: readonly unknown[]) => Promise<void>,
  ) => {
    const sent: unknown[] = [];
    const prepare = async (page: Page) => {
      await page.exposeFunction("askWallet", async (call: Call) => {
        await wallet.before?.(call);
        if (/^eth_(requestA|a)ccounts$/.test(call.method)) return [wallet.account()];
        const answer: unknown = await kept.connection.provider.request(call);
        if (call.method === "eth_sendTransaction") sent.push(answer);
        return answer;
      });
      await page.addInitScript("window.ethereum = { request: (call) => window.askWallet(call) }");
    };
    return visit({ node: `http://${running!.pageAddress!}`, path: `loan/${loan}`, prepare }, (page) =>
      test(page, sent),
    );
  };
  const click = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
  const sign = async (page: Page) => {
    await click(page, "Protect this loan");
    await click(page, "Sign and protect");
  };

  it("asks the contracts by their selectors", () => {
    for (const [name, selector] of Object.entries(SELECTORS))
      expect(id(name).slice(0, 10), name).to.equal(selector);
  });

  it("goes from the button through a fall to a partly repaid loan, and on to the end of the protection", async () => {
    const { address: owner } = kept.borrower;
    let account = kept.stranger.address;
    await kept.setScore(40_00);
    await open(owner, { account: () => account }, async (page, sent) => {
      await click(page, "Protect this loan");
      await says(page, "Only the loan's owner can sign.");
      expect(await page.getByRole("button", { name: "Sign and protect" }).count()).to.equal(0);

      account = owner;
      await page.goto(page.url().replace(/loan\/.*/, "loan"));
      await page.reload();
      await click(page, "Protect this loan");
      await page.getByText("When repaying begins").click();
      await says(page, "WETH falls from USD 200.00 to USD 147.59");
      await says(page, /from 1\.15 \(WETH at USD.138\.55\) at a score of 20.% or less, to 1\.30/);
      await expectUsable(page);
      await click(page, "Sign and protect");
      await says(page, STANDING);
      expect(sent, "one transaction").to.have.length(1);
      await page.locator(".summary h2:focus").waitFor();

      await kept.moveEther(148);
      await keeperHasLooked();
      expect(await repayments(), "above the price that the page gave").to.have.length(0);
      await kept.moveEther(140);
      await eventually("the keeper repays", async () => (await repayments()).length === 1);
      expect((await repayments())[0]!.args.keeper.toLowerCase()).to.equal(state().executor);
      await says(page, "Health 1.31");
      await says(page, /USDC Debt USD 6,\d{3}/);
      await says(page, /A keeper sold [\d.]+.WETH and repaid/);

      await click(page, "End the protection");
      await says(page, "This loan is not protected.");
      await kept.moveEther(115);
      await keeperHasLooked();
      expect([await hasTerms(owner), (await repayments()).length]).to.deep.equal([false, 1]);

      await click(page, "Repay");
      await page.getByRole("button", { name: /^Repay [\d.,]+\sUSDC$/ }).click();
      await says(page, "You repaid");
      await says(page, "Health 1.10");
    });
  });

  it("sends nothing if the price falls while the owner signs, and approves where the wallet cannot sign", async () => {
    const { stranger: owner, address } = kept;
    await kept.moveEther(200);
    await kept.supply(owner, "WETH", 50);
    await kept.supply(owner, "WBTC", 0.25);
    await kept.borrow(owner, "USDC", 7_000);
    let whileSigning: () => unknown = () => kept.moveEther(170);
    const before = ({ method }: Call) => method === "eth_signTypedData_v4" && whileSigning();
    await open(owner.address, { account: () => owner.address, before }, async (page, sent) => {
      await sign(page);
      await says(page, "these terms could sell collateral at once. They were not sent");
      expect(sent).to.have.length(0);
      whileSigning = () => Promise.reject(new Error("Not supported."));
      await says(page, "So near the loan's health, a keeper could sell collateral at once.");
      await page.getByLabel("Trigger, calm market").fill("1,0525");
      await page.getByLabel("Trigger, high risk").fill("1.1");
      await page.getByLabel("Highest fee").fill("3");
      await page.getByLabel("Valid until").fill("2099-03-04");
      await click(page, "Sign and protect");
      await says(page, STANDING);
      expect(sent, "the terms and two approvals").to.have.length(3);
      const { lowTrigger, highTrigger, maxFee, expiry } = await kept.deleverager.termsOf(owner);
      expect([lowTrigger, highTrigger, maxFee, expiry].map(Number)).to.deep.equal([
        105_25,
        110_00,
        3_00,
        Date.UTC(2099, 2, 5) / 1000 - 1,
      ]);
      expect(await (await kept.aToken("WBTC")).allowance(owner, address)).to.equal(MaxUint256);
    });
  });

  it("asks a contract for no signature, and does not call its loan protected while the approval is missing", async () => {
    const { brake: owner } = kept;
    await kept.supply(owner, "WETH", 10);
    await kept.borrow(owner, "USDC", 500);
    await kept.connection.networkHelpers.setCode(owner.address, "0x00");
    const asked: string[] = [];
    const before = ({ method }: Call) => {
      if (method.startsWith("eth_s") && asked.push(method) === 2) throw new Error("Declined.");
    };
    await open(owner.address, { account: () => owner.address, before }, async (page) => {
      await sign(page);
      await says(page, "The terms are set, but an allowance is missing");
      await says(page, "There is no allowance on WETH");
      expect(asked).to.deep.equal(["eth_sendTransaction", "eth_sendTransaction"]);
      expect(await page.getByText("is protected").count()).to.equal(0);
      await click(page, "Sign and protect");
      await says(page, STANDING);
      expect(await page.getByText("an allowance is missing").count()).to.equal(0);
    });
  });
});
