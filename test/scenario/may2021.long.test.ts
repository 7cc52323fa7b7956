import { expect } from "chai";
import { replayScenario } from "../fixtures/runScenario.ts";

describe("The crash of 19 May 2021", function () {
  this.timeout(300_000);

  it("a bounce of the price queues a loosening, and none is made within the day", async () => {
    const { result } = await replayScenario("may-2021", { from: "2021-05-19T04", hours: 20 });
    expect(result.committee.reportsAccepted).to.equal(20);
    const steward = result.actions.filter(({ by }) => by === "steward");
    expect(steward.some(({ what }) => what.startsWith("planned"))).to.equal(true);
    expect(steward.filter(({ why }) => why.endsWith("the wait is over"))).to.deep.equal([]);
    expect(result.control.usersLiquidated > 0).to.equal(true);
  });
});
