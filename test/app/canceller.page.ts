import { expect } from "chai";
import { network } from "hardhat";
import type { Page } from "playwright-core";
import type { RunningNode } from "../../committee/node/running-node.ts";
import { compileFor } from "../../scripts/command-line/compile-for.ts";
import { closeAll } from "../committee/alerts/aWebhook.ts";
import { aFundedDao, aListener, startWatcher, untilShown } from "../committee/jobs/governance/aWatchedDao.ts";
import { eventually } from "../fixtures/committee/aCommittee.ts";
import { testClock } from "../fixtures/committee/testClock.ts";
import { deployCanceller, listGateCalls } from "../fixtures/deployCanceller.ts";
import { STATE } from "../fixtures/deployGovernance.ts";
import { says, visit } from "./browser.ts";

const KIND = { version: "4.9", clock: "seconds" } as const;
const PATIENCE_MS = 30_000;

describe("The voting page of an existing DAO, from a node without a seat", function () {
  this.timeout(300_000);
  let node: RunningNode | undefined;

  before(() => {
    compileFor("test/app/canceller.page.ts");
  });

  after(async () => {
    await node?.close();
    await closeAll();
  });

  it("opens from an alert's link, announces the raised quorum, takes a vote, and lets a member cancel it unqueued", async () => {
    const connection = await network.create();
    const dao = await aFundedDao(connection, KIND);
    const canceller = await deployCanceller(
      connection,
      dao,
      KIND,
      await connection.ethers.deployContract("ScriptedOracle"),
    );
    await dao.enact((await listGateCalls(dao, canceller)).install, "# Install the risk gate");

    const listener = await aListener();
    node = await startWatcher(connection, {
      governor: await dao.governor.getAddress(),
      webhook: listener.url,
    });
    const drain = await dao.proposeDrain();
    await dao.advanceTo((await canceller.proposalRisk(drain.id)).closesAt + 1n);
    await listener.hear("proposal.appeared", drain.id);
    const [origin, path] = (listener.listAlerts()[0]?.link ?? "").split("/#/") as [string, string];

    const connect = async (page: Page): Promise<void> => {
      await page.exposeFunction("askWallet", (call: { method: string; params?: unknown[] }) =>
        /^eth_(requestA|a)ccounts$/.test(call.method)
          ? [dao.proposer.address]
          : connection.provider.request(call),
      );
      await page.addInitScript("window.ethereum = { request: (call) => window.askWallet(call) }");
    };

    const visiting = visit({ node: origin, path, prepare: connect }, async (page) => {
      const sees = (text: string | RegExp): Promise<void> => says(page, text, PATIENCE_MS);
      const press = (name: string): Promise<void> => page.getByRole("button", { name, exact: true }).click();

      await sees("Needs 80,000 votes instead of 40,000 because the committee did not score it in time.");
      await sees("Other voting apps show only the normal quorum. If it passes with fewer than 80,000 votes");
      await press("Vote for");
      await sees("Counted: 50,000 votes for.");
      await sees("Could be cancelled: 30,000 votes short");

      await dao.untilDecided(drain);
      await untilShown(node!, drain, "succeeded");
      await page.reload();
      await sees("30,000 votes short of its raised quorum");
      expect(await page.getByRole("button", { name: "Execute" }).count()).to.equal(0);

      await press("Cancel the proposal");
      await listener.hear("proposal.ended", drain.id);
      expect(await dao.stateOf(drain)).to.equal(STATE.canceled);

      await page.reload();
      await sees("Cancelled: 30,000 votes short");
      await sees("Without the gate, this would have passed.");
      await page.getByRole("link", { name: "Votes", exact: true }).click();
      await sees("Install the risk gate");

      const retirement = await dao.propose((await listGateCalls(dao, canceller)).retire, "# End the gate");
      await untilShown(node!, retirement, "pending");
      await page.reload();
      await page.getByRole("link", { name: /End the gate/ }).click();
      await sees("It retires the risk gate.");
      await press("Record the exemption");
      const isRecorded = async (): Promise<boolean> =>
        (await canceller.queryFilter(canceller.filters.ExemptionRecorded(retirement.id))).length > 0;
      await eventually("the exemption is recorded", isRecorded);
    });
    await testClock.alongside(visiting);
  });
});
