// The form's transaction, from its preview to its execution, on other people's governors.
import { expect } from "chai";
import { parseEther } from "ethers";
import { network } from "hardhat";
import { withNames } from "../../../../app/format.ts";
import { ballotOf } from "../../../../app/wallet.ts";
import type { PoolConfig } from "../../../../committee/config.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { bravo } from "../../../../committee/proposals/chain/governors/bravo.ts";
import type { Preview } from "../../../../committee/page/propose/types.ts";
import { ensureCreate2Factory } from "../../../../scripts/planning/create2-factory.ts";
import { STATUS, aScore } from "../../../fixtures/aScore.ts";
import { describeKind } from "../../../fixtures/aDaoWithCanceller.ts";
import { EVERY_KIND, deployExistingDao } from "../../../fixtures/anExistingDao.ts";
import type { DaoProposal, ExistingDao } from "../../../fixtures/anExistingDao.ts";
import { openRow } from "../../../protocols/suite.ts";
import type { WorldOf } from "../../../protocols/suite.ts";
import { aPoolConfig } from "../timeline/aTimelineReader.ts";
import { aProposingPage } from "./aProposingPage.ts";
import type { ProposingPage } from "./aProposingPage.ts";

const PAYEE = `0x${"a1".repeat(20)}`;
const REASON = "Längst fällig ✓, and longer than one word of thirty-two bytes.";

/** Sends the previewed transaction, and reads from the chain what it has proposed. */
async function submit(
  dao: ExistingDao,
  { transaction }: Preview,
): Promise<DaoProposal & { readonly txHash: string }> {
  const { logs, hash } = (await (await dao.proposer.sendTransaction(transaction!)).wait())!;
  const { args } = dao.governor.interface.parseLog(logs[0]!) ?? {};
  const call = args && [
    [...(args[2] as string[])],
    [...(args[3] as bigint[])],
    [...(args[5] as string[])],
    args[8] as string,
  ];

  return { id: BigInt(logs[0]!.data.slice(0, 66)), call: call as DaoProposal["call"], txHash: hash };
}

describe("The form for proposals", function () {
  this.timeout(300_000);
  let page: ProposingPage;
  afterEach(() => page.close());

  for (const kind of EVERY_KIND)
    it(`pays from the treasury ${describeKind(kind)}, and the record has the reason and each transaction`, async () => {
      const connection = await network.create();
      const dao = await deployExistingDao(connection, kind);
      const token = await connection.ethers.deployContract("DemoToken", ["Token", "TKN", 18]);
      await token.mint(dao.timelock, parseEther("1000"));
      page = await aProposingPage(connection, await dao.governor.getAddress());

      const lines = [`pay 12.5 ${await token.getAddress()} to ${PAYEE}`];
      const preview = await page.preview({ lines, account: dao.proposer.address });
      expect(preview).to.include({ failure: null, refusal: null, hasDates: true });
      expect(withNames(preview.vote.does.join(), preview.vote.names)).to.contain("12.5 TKN");
      expect(preview.needs).to.include({ normal: String(dao.percent(4)), byClass: null });

      // The other governors have no threshold here.
      const { refusal } = await page.preview({ lines, account: dao.stranger.address });
      if (["4.9", "5", "venus"].includes(kind.version))
        expect(refusal).to.contain("may not propose: it has 0 votes");

      const proposal = await submit(dao, preview);
      await dao.untilVote(proposal);
      const governor = lowerHex(await dao.governor.getAddress());
      const ballots = { for: bravo.ballots(governor, proposal.id).for.data };
      await dao.whale.sendTransaction(ballotOf({ governor, ballots }, "for", REASON));
      await page.playRound();
      await dao.untilDecided(proposal);
      const queueing = await dao.queue(proposal);
      await dao.untilReady(proposal);
      const execution = await dao.execute(proposal);
      expect(await token.balanceOf(PAYEE)).to.equal(parseEther("12.5"));

      const { stages, reasons, isComplete } = await page.readRecord(proposal.id);
      expect([stages.proposed?.txHash, stages.queued?.txHash, stages.executed?.txHash]).to.deep.equal([
        proposal.txHash,
        queueing.hash,
        execution.hash,
      ]);
      expect(stages.executed!.time).to.equal((await execution.getBlock())!.timestamp);
      expect(reasons).to.deep.equal([
        {
          voter: lowerHex(dao.whale.address),
          support: "for",
          weight: String(dao.percent(30)),
          reason: REASON,
        },
      ]);
      expect([isComplete, (await page.readRecord(proposal.id + 1n)).isComplete]).to.deep.equal([true, false]);
    });

  it("offers no proposal that could undo a later change, but the creation of the contract that checks it", async () => {
    const { connection, pool } = await openRow("venusCore");
    const dao = await deployExistingDao(connection, { version: "venus", clock: "blocks" });
    await pool.handOver!(await dao.timelock.getAddress());
    const pools = aPoolConfig(pool.address, "compoundV2") as PoolConfig[];
    page = await aProposingPage(connection, await dao.governor.getAddress(), { pools });
    const form = { lines: ["WETH's LTV to 78 %"], account: dao.proposer.address };

    const withoutFactory = await page.preview(form);
    await ensureCreate2Factory(dao.proposer);
    const { transaction, failure, creation } = await page.preview(form);

    expect([withoutFactory.transaction, withoutFactory.creation, transaction]).to.deep.equal([
      null,
      undefined,
      null,
    ]);
    expect(withoutFactory.failure).to.contain("propose with --send");
    expect(failure).to.contain("Anybody can create it");

    await dao.proposer.sendTransaction(creation!);
    const preview = await page.preview(form);

    expect([preview.failure, preview.vote.calls.length]).to.deep.equal([null, 2]);
    await submit(dao, preview);
  });

  it("changes a ratio on Venus's pool through Venus's governor, but only while the score is low", async () => {
    const { connection, pool, oracle: guarding, markets } = await openRow("venusCore");
    const { ethers, networkHelpers } = connection;
    const { read, weth } = pool.world as WorldOf<"venusCore">;
    const dao = await deployExistingDao(connection, { version: "venus", clock: "blocks" });
    const oracle = await ethers.deployContract("HourlyOracle");
    const { kind, target, subject, threshold, horizon, referenceFeed } = await guarding.marketOf(
      markets[0]!.id,
    );
    await oracle.list({ kind, target, subject, threshold, horizon, referenceFeed });
    const condition = await ethers.deployContract("ScoreCondition", [oracle]);
    const pools = aPoolConfig(pool.address, "compoundV2") as PoolConfig[];
    page = await aProposingPage(connection, await dao.governor.getAddress(), {
      pools,
      condition: await condition.getAddress(),
    });

    const score = async (bps: number) =>
      oracle.set(
        markets[0]!.id,
        aScore({ score: bps, observedAt: await networkHelpers.time.latest() }),
        STATUS.fresh,
      );
    const form = {
      lines: ["WETH's LTV to 78 %", "only if WETH's score is below 30 %"],
      account: dao.proposer.address,
    };
    await score(5_00);
    expect((await page.preview(form)).failure).to.contain("A call would fail");

    await pool.handOver!(await dao.timelock.getAddress());
    const preview = await page.preview(form);
    expect(preview.vote.conditions).to.have.length(1);

    const proposal = await submit(dao, preview);
    await dao.voteAndQueue(proposal, dao.whale);
    await dao.untilReady(proposal);
    await score(45_00);
    await expect(dao.execute(proposal)).to.revert(ethers);

    await score(5_00);
    await dao.execute(proposal);
    const [, collateralFactor] = await read<unknown[]>("markets", weth.address);
    expect(collateralFactor).to.equal(parseEther("0.78"));
  });
});
