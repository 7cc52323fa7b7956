import { expect } from "chai";
import { replayScenario } from "../fixtures/runScenario.ts";

describe("The crash of 19 May 2021", function () {
  this.timeout(300_000);

  it("gets its reports at 800 gwei, and says that the keeper cannot start", async () => {
    const { result, said } = await replayScenario("may-2021", { from: "2021-05-19T04", hours: 3 });

    expect(result.committee.reportsAccepted).to.equal(3);
    expect(result.unsent[0]).to.include({ hour: "2021-05-19T04", gasGwei: 800, by: "keeper" });
    expect(said).to.include(
      "Not sent, over the cap on fees at 800 gwei: the creation of the keeper's executor",
    );
    expect(result.keeper.repayments).to.equal(0);
  });
});
