import { expect } from "chai";
import type { Page } from "playwright-core";
import type { PageState, VoteState } from "../../committee/page/types.ts";
import { compileFor } from "../../scripts/command-line/compile-for.ts";
import { ensureCreate2Factory } from "../../scripts/planning/create2-factory.ts";
import { eventually } from "../fixtures/committee/aCommittee.ts";
import type { GovernedCommittee } from "../fixtures/committee/aGovernedCommittee.ts";
import { aLendingDao } from "./aLendingDao.ts";
import { expectUsable, says, textOf, visit } from "./browser.ts";

const PATIENCE_MS = 30_000;

describe("A proposal, from its file to the market", function () {
  this.timeout(300_000);
  let world: Awaited<ReturnType<typeof aLendingDao>>;
  let committee: GovernedCommittee | undefined;
  before(async () => {
    compileFor("test/app/proposal.page.ts");
    world = await aLendingDao();
  });
  after(() => committee?.close());

  /** The whale's wallet, on the real chain. */
  const connect = async (page: Page) => {
    const { provider } = world.chain.connection;
    await page.exposeFunction("askWallet", (call: { method: string; params?: unknown[] }) =>
      /^eth_(requestA|a)ccounts$/.test(call.method) ? [world.dao.whale.address] : provider.request(call),
    );
    await page.addInitScript("window.ethereum = { request: (call) => window.askWallet(call) }");
  };

  it("is proposed in the terminal; on the page it is delegated for, checked, voted on, queued and executed", async () => {
    const { governor } = world.dao;
    const id = await world.propose("# Raise the LTV\nWETH's LTV to 81 % if its score is below 30 %\n");
    committee = await world.startNodes();
    const node = `http://${committee.nodes.get(0)!.pageAddress!}`;
    const until = (what: string, isSo: (vote: VoteState) => boolean | undefined) =>
      eventually(what, async () => {
        const { votes = [] } = (await (await fetch(`${node}/api/state`)).json()) as Partial<PageState>;
        return votes.some((vote) => vote.id === id && isSo(vote));
      });
    const holds = ({ conditions }: VoteState) => conditions?.[0]?.holds;
    await world.passTo(await world.dao.time.latest());
    await until("it is scored", (vote) => vote.score !== null && holds(vote));

    await visit({ node, path: `vote/${id}`, prepare: connect }, async (page) => {
      const sees = (text: string | RegExp) => says(page, text, PATIENCE_MS);
      const click = (name: string) => page.getByRole("button", { name, exact: true }).click();
      await sees("Changes the LTV of WETH from 80.0 % to 81.0 %.");
      await sees(/must be below 30\.0.% at the execution\. It is \d\.\d+.% now, so the condition holds/);
      await page.getByText("Delegate your votes").click();
      await click("Delegate");
      await sees(`Your votes are delegated to ${world.dao.whale.address}.`);

      await world.settle();
      await world.passTo(await governor.proposalSnapshot(id));
      await until("its class is fixed", ({ risk }) => risk?.reason === "scored");
      await page.goto(`${node}/#/loan/${world.borrower}`);
      await page.locator("summary", { hasText: "Open votes" }).click();
      await sees("The loan's health would stay 1.06.");
      expect(await textOf(page)).to.match(
        /The chance that its collateral falls by 6\.\d.%\s+(?:up to )?about \d+.%\s+within one day/,
      );
      await page.getByRole("link", { name: "Changes the LTV of WETH" }).click();
      await page.reload();
      await click("Check this score");
      await sees("Every step is right.");
      await click("Vote for");
      await sees("Counted: 300,000 votes for.");

      await world.passTo(await governor.proposalDeadline(id));
      await until("it has passed", ({ state }) => state === "succeeded");
      await page.reload();
      await click("Queue");
      await sees("It can be executed in");
      expect(await world.ltvNow()).to.equal(80_00n);

      await world.passTo(await governor.proposalEta(id));
      await until("WETH has a fresh score", holds);
      await page.reload();
      await click("Execute");
      await sees("Passed and executed");
    });
    expect(await world.ltvNow()).to.equal(81_00n);
  });

  it("gets the contract that checks its unnamed values from a button, which a second tab does not create again", async () => {
    const { whale } = world.dao;
    await ensureCreate2Factory(whale);
    committee ??= await world.startNodes();
    const node = `http://${committee.nodes.get(0)!.pageAddress!}`;
    await world.passTo(await world.dao.time.latest());

    async function draft(page: Page): Promise<void> {
      const main = page.getByRole("main");
      await page.getByRole("link", { name: "New proposal" }).first().click();
      await main.getByLabel("Kind of change").selectOption("Change a ratio or a cap");
      for (const [name, hasText] of Object.entries({ Asset: "WETH", Term: "liquidation bonus" })) {
        const select = main.getByRole("combobox", { name, exact: true });
        await select.selectOption(await select.locator("option", { hasText }).first().elementHandle());
      }
      await main.getByLabel("New value").fill("6");
      await page.getByRole("button", { name: "Add to the proposal" }).click();
      await main.getByLabel("Title").fill("Raise the bonus of WETH");

      await page.getByRole("button", { name: /^Preview/ }).click();
      await says(page, "Anybody can create it", PATIENCE_MS);
    }

    async function create(page: Page): Promise<void> {
      await page.getByRole("button", { name: "Create the contract" }).click();
      await says(page, "Takes effect only while", 2 * PATIENCE_MS);
    }

    const nonce = await whale.getNonce();
    await visit({ node, path: "votes", prepare: connect }, async (second) => {
      await draft(second);
      await visit({ node, path: "votes", prepare: connect }, async (first) => {
        await draft(first);
        await expectUsable(first);
        await create(first);
      });
      await create(second);
    });

    expect(await whale.getNonce()).to.equal(nonce + 1);
  });
});
