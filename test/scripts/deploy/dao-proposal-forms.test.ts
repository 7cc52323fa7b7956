import { expect } from "chai";
import { network } from "hardhat";
import { findUnderWay } from "../../../scripts/deploy/dao-proposal-forms.ts";
import { Plan, stepOf } from "../../../scripts/deploy/plan.ts";
import { GATED_CALL, deployDaoBeforeGate } from "../../fixtures/aDaoWithCanceller.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";

describe("A proposal whose text has changed since it was submitted", () => {
  it("is found by its calls, and no copy that has come less far takes its place", async () => {
    const connection = await network.create();
    const dao = await deployDaoBeforeGate(connection, { version: "5", clock: "seconds" });
    const to = await dao.governor.getAddress();
    const source = {
      plan: new Plan(connection.ethers.provider, "test"),
      chain: { rpc: hardhatRpc(connection.provider) },
      fromBlock: 0,
    };

    const step = stepOf("Seat it", null, { to: GATED_CALL.target, data: GATED_CALL.data }, 0, () =>
      Promise.resolve(false),
    );
    const find = (): ReturnType<typeof findUnderWay> =>
      findUnderWay(source, to, [{ ...step, description: "Ours" }], "Ours");

    await dao.propose([{ ...GATED_CALL, data: "0x87654321" }], "Other calls");
    expect(await find()).to.equal(undefined);

    const older = await dao.proposeAndPass([GATED_CALL], "An older copy");
    const own = await dao.propose([GATED_CALL], "Yesterday's text");
    expect((await find())!.progress)
      .to.contain(`It is proposal ${older.id}`)
      .and.contain(`Proposal ${own.id}`);

    await dao.voteAndQueue(own, dao.minnow);
    await dao.propose([GATED_CALL], "A later copy");
    const { description, progress, forms } = (await find())!;
    expect(description).to.equal("Ours");
    expect(progress).to.match(/^is queued.*whose text differs/);

    await connection.networkHelpers.time.increase(await dao.timelock.getMinDelay());
    await expect(dao.stranger.sendTransaction({ to, data: forms!.execute }))
      .to.emit(dao.governor, "ProposalExecuted")
      .withArgs(own.id);
  });
});
