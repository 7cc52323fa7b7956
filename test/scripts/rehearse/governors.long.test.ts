import { expect } from "chai";
import { id } from "ethers";
import { aFundedDao } from "../../committee/jobs/governance/aWatchedDao.ts";
import { describeKind } from "../../fixtures/aDaoWithCanceller.ts";
import { OLDER_KINDS, SEAT_KINDS } from "../../fixtures/anExistingDao.ts";
import { aHighChain } from "../../fixtures/fork/aNarrowEndpoint.ts";
import { rehearseOn } from "../../fixtures/fork/aWorkplace.ts";

describe("A rehearsal of the gate alone", function () {
  this.timeout(900_000);

  for (const kind of [OLDER_KINDS[0]!, ...SEAT_KINDS])
    it(`passes ${describeKind(kind)}`, async () => {
      const connection = await aHighChain();
      const { governor } = await aFundedDao(connection, kind);
      await connection.networkHelpers.mine(2_000, { interval: 12 });

      const { passed, failures } = await rehearseOn(connection.provider, [
        "--governor",
        await governor.getAddress(),
      ]);

      expect(failures).to.deep.equal([]);
      expect(passed).to.deep.equal(["proposals", "gate"]);
    });

  it("passes where reaching the quorum extends a vote, and the timelock holds only dust", async () => {
    const connection = await aHighChain();
    const { token, deployer } = await aFundedDao(connection, { version: "5", clock: "seconds" });
    const week = 604_800;

    const timelock = await connection.ethers.deployContract("TimelockController", [week, [], [], deployer]);
    const governor = await connection.ethers.deployContract("UngatedGovernor", [
      token,
      timelock,
      week,
      week,
      0,
      4,
      week,
    ]);
    for (const role of ["PROPOSER_ROLE", "CANCELLER_ROLE", "EXECUTOR_ROLE"])
      await timelock.grantRole(id(role), governor);
    await connection.networkHelpers.setBalance(await timelock.getAddress(), 1);

    const { passed, report } = await rehearseOn(connection.provider, [
      "--governor",
      await governor.getAddress(),
    ]);

    expect(passed).to.deep.equal(["proposals", "gate"]);
    // Only an endpoint with all logs would name the deployer, who is still the timelock's admin.
    expect(report.warnings.join()).to.contain("The endpoint does not list");
  });
});
