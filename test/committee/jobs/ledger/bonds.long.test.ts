import { expect } from "chai";
import { eventually } from "../../../fixtures/committee/aCommittee.ts";
import {
  createKeptCommittee,
  deployKeptChain,
  letHoursPass,
  nextHour,
} from "../../../fixtures/committee/aKeptCommittee.ts";
import { memberKey } from "../../../fixtures/deployOracle.ts";

describe("A committee with bonds and without a ledger", function () {
  this.timeout(300_000);

  it("R11 has a member suspended whose bond is on its way out, and no other", async () => {
    const chain = await deployKeptChain();
    const { suite, bonding } = chain;
    const committee = createKeptCommittee(chain, ":memory:", false);
    await letHoursPass(chain, 12);

    try {
      for (let member = 0; member < 7; member++) await committee.start(member);

      await bonding.bonds.connect(bonding.owner).requestExit(memberKey(5));
      await nextHour(chain);
      await eventually("it is suspended", async () => (await suite.committee.memberAt(5)).suspended);
    } finally {
      await committee.close();
    }

    const events = await suite.committee.queryFilter(suite.committee.filters.MemberSuspended());
    expect(events.map(({ args }) => args.member)).to.deep.equal([5n]);
  });
});
