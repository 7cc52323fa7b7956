import { expect } from "chai";
import { writeTerm } from "../../committee/proposing/lines.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Term } from "../../committee/pool/changes.ts";
import type { ProposalAction } from "../../committee/proposals/snapshot.ts";
import { CALM, STORM } from "../fixtures/committee/hookRounds.ts";
import { RUNG } from "../fixtures/deployHooks.ts";
import { addressOf, aReviewer } from "../scripts/proposals/aReviewer.ts";
import { enact, openReader, pinHead, plan } from "./owner.ts";
import { succeeds } from "./row.ts";
import { steer } from "./steering.ts";
import { describeRows } from "./suite.ts";
import type { GuardedPool } from "./suite.ts";

async function execute({ pool }: GuardedPool, actions: readonly ProposalAction[]): Promise<void> {
  for (const { target, calldata } of actions)
    await pool.owner.sendTransaction({ to: target, data: calldata });
}

/** A proposal that raises the threshold by a point, and a cut of the LTV that comes before its execution. */
async function draftBeforeCut(guarded: GuardedPool, helpers: Parameters<typeof plan>[2]) {
  const { protocol, address } = await openReader(guarded);
  const place = { pool: address, asset: guarded.markets[0]!.subject };
  const read = async () => protocol.changes!.readTerms(place, await pinHead(guarded));
  const write = (term: Term, bps: number): string => writeTerm(place.asset, term, String(bps / 100));

  const before = await read();
  const planned = await plan(guarded, [write("threshold", before.threshold! + 1_00)], helpers);

  return { ...planned, before, read, cut: () => enact(guarded, [write("ltv", before.ltv! - 2_00)]) };
}

describeRows("A proposal changes only what it names", (openRow, name) => {
  const deployCondition = async ({ connection }: GuardedPool) =>
    addressOf(await connection.ethers.deployContract("TermsCondition"));

  if (name === "comet")
    it("reverts instead of lifting a pause that has begun during the vote", async () => {
      const guarded = await openRow();
      await guarded.order(RUNG.freeze);
      const { actions } = await plan(guarded, ["unfreeze the pool"], {
        condition: await deployCondition(guarded),
      });

      await guarded.order(RUNG.pause);

      expect(await succeeds(execute(guarded, actions))).to.equal(false);
      expect(await guarded.readRung()).to.equal(RUNG.pause);
    });

  // Only these have one setter for several ratios.
  if (!["aave", "venusCore", "venusIsolated"].includes(name)) return;

  it("keeps a later cut through the steward's adapter, and is Low", async () => {
    const guarded = await openRow();
    const { actions, lacksCondition, before, read, cut } = await draftBeforeCut(guarded, {
      adapter: addressOf(guarded.collateralAdapter!),
    });
    await cut();

    const { connection, pool } = guarded;
    const reviewer = await aReviewer(connection, lowerHex(pool.owner.address), {
      pool: [lowerHex(pool.address)],
    });
    const calls = actions.map(({ target, calldata }) => ({ target, data: calldata! }));
    const { review, does, why } = await reviewer.reviewNewProposal(calls, "Raise a threshold");
    await execute(guarded, actions);

    expect([review.class, does.length, lacksCondition], why.join()).to.deep.equal(["Low", 1, false]);
    expect(await read()).to.deep.equal({
      ...before,
      ltv: before.ltv! - 2_00,
      threshold: before.threshold! + 1_00,
    });
  });

  it("keeps the steward's cut in a crash, and the normal value to which the steward returns", async () => {
    const guarded = await openRow();
    const { passHour, read, anchor, lowest } = await steer(guarded, "ltvBps", 4_00, 4_00);
    const { actions } = await draftBeforeCut(guarded, { adapter: addressOf(guarded.collateralAdapter!) });
    for (let hour = 0; hour < 2; hour++) await passHour(STORM);

    await execute(guarded, actions);
    expect(await read()).to.equal(lowest);

    for (let hour = 0; hour < 4; hour++) await passHour(CALM);
    expect(await read()).to.equal(anchor);
  });

  it("leaves a frozen asset's LTV at 0 through that adapter", async () => {
    const guarded = await openRow();
    const { actions, before, read } = await draftBeforeCut(guarded, {
      adapter: addressOf(guarded.collateralAdapter!),
    });
    await guarded.order(RUNG.freeze);

    await execute(guarded, actions);

    expect(await read()).to.include({ ltv: 0, threshold: before.threshold! + 1_00 });
  });

  it("gives a stranger no right through that adapter", async () => {
    const guarded = await openRow();
    const { actions } = await draftBeforeCut(guarded, { adapter: addressOf(guarded.collateralAdapter!) });
    const stranger = await guarded.connection.ethers.provider.getSigner(12);
    const errors = await guarded.connection.ethers.getContractAt("ITermsEditor", actions[0]!.target);

    await expect(
      stranger.sendTransaction({ to: actions[0]!.target, data: actions[0]!.calldata }),
    ).to.be.revertedWithCustomError(errors, "EditRefused");
  });

  it("goes through with a condition while nothing has changed, and reverts after a cut", async () => {
    const guarded = await openRow();
    const { actions, before, read, cut } = await draftBeforeCut(guarded, {
      condition: await deployCondition(guarded),
    });
    const start = await guarded.connection.networkHelpers.takeSnapshot();

    await execute(guarded, actions);
    expect(await read()).to.deep.equal({ ...before, threshold: before.threshold! + 1_00 });

    await start.restore();
    await cut();
    expect(await succeeds(execute(guarded, actions))).to.equal(false);
    expect(await read()).to.deep.equal({ ...before, ltv: before.ltv! - 2_00 });
  });

  if (name === "aave")
    it("reverts instead of restoring a parked LTV, if the freeze ends during the vote", async () => {
      const guarded = await openRow();
      const asset = guarded.markets[0]!.subject;
      const condition = await deployCondition(guarded);
      await guarded.order(RUNG.freeze);
      const { actions } = await plan(guarded, [writeTerm(asset, "bonus", "6")], { condition });

      await enact(guarded, [`unfreeze ${asset}`]);

      expect(await succeeds(execute(guarded, actions))).to.equal(false);
    });

  if (name === "aave")
    it("reverts instead of overwriting an LTV that was given and parked during the vote", async () => {
      const guarded = await openRow();
      const asset = guarded.markets[0]!.subject;
      const condition = await deployCondition(guarded);
      await enact(guarded, [writeTerm(asset, "ltv", "0")]);
      const { actions } = await plan(guarded, [writeTerm(asset, "bonus", "6")], { condition });

      await enact(guarded, [writeTerm(asset, "ltv", "50")]);
      await guarded.order(RUNG.freeze);

      expect(await succeeds(execute(guarded, actions))).to.equal(false);
    });

  it("is held back where no contract can check the other ratios", async () => {
    const { lacksCondition } = await draftBeforeCut(await openRow(), {});

    expect(lacksCondition).to.equal(true);
  });
});
