import { expect } from "chai";
import { network } from "hardhat";
import { aFundedDao } from "../../committee/jobs/governance/aWatchedDao.ts";
import { describeKind } from "../../fixtures/aDaoWithCanceller.ts";
import { OLDER_KINDS, SEAT_KINDS } from "../../fixtures/anExistingDao.ts";
import { rehearseOn } from "../../fixtures/fork/aWorkplace.ts";

describe("A rehearsal of the gate alone", function () {
  this.timeout(900_000);

  for (const kind of [OLDER_KINDS[0]!, ...SEAT_KINDS])
    it(`passes ${describeKind(kind)}`, async () => {
      const connection = await network.create();
      const { governor } = await aFundedDao(connection, kind);
      await connection.networkHelpers.mine(2_000, { interval: 12 });

      const { passed, failures } = await rehearseOn(connection.provider, [
        "--governor",
        await governor.getAddress(),
      ]);

      expect(failures).to.deep.equal([]);
      expect(passed).to.deep.equal(["proposals", "gate"]);
    });
});
