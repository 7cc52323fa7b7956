import { expect } from "chai";
import { replayScenario } from "../fixtures/runScenario.ts";

describe("The crash of 19 May 2021", function () {
  this.timeout(300_000);

  it("a bounce of the price loosens nothing: ether's LTV goes to its last band and stays there, while the keeper cannot start", async () => {
    const { result, said } = await replayScenario("may-2021", { from: "2021-05-19T04", hours: 20 });
    expect(result.committee.reportsAccepted).to.equal(20);
    const steward = result.actions.filter(({ by }) => by === "steward");
    expect(steward.findLast(({ market }) => market === "WETH")?.what).to.match(/^lowered .* to 78\.0 %$/);
    expect(steward.filter(({ why }) => why.endsWith("the wait is over"))).to.deep.equal([]);
    expect(result.control.usersLiquidated > 0).to.equal(true);

    // The replay begins at 800 gwei, where the keeper's executor cannot be created.
    expect(result.unsent[0]).to.include({ hour: "2021-05-19T04", gasGwei: 800, by: "keeper" });
    expect(said).to.include(
      "Not sent, over the cap on fees at 800 gwei: the creation of the keeper's executor",
    );
    expect(result.keeper.repayments).to.equal(0);
  });
});
