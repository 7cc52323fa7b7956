import { expect } from "chai";
import { beginUpgrade, listUnguarded, replaceAcrossFreeze } from "../earlier.ts";
import { testLife } from "./life.ts";
import { PROTOCOLS } from "./table.ts";

describe("A deployment on Venus", function () {
  this.timeout(600_000);
  const { loadNew, loadLive } = testLife(PROTOCOLS.venus);

  it("moves the right to stop liquidations to a successor, together with the holds", async () => {
    const { replaced, titles, formerPauser } = await replaceAcrossFreeze(await loadLive(), ["PauseGuardian"]);

    expect(replaced).to.have.members(["PauseGuardian", "VenusHoldingAdapter"]);
    expect(titles).to.match(
      new RegExp(`Revoke the permission for \\S*setActionsPaused\\S* from ${formerPauser}`),
    );
  });

  it("guards every asset after an upgrade, although a governor's limit of calls has left revocations over", async () => {
    const place = await loadNew();
    await beginUpgrade(place);
    for (const { to, data } of place.readCalls().slice(0, 10))
      await place.owner.sendTransaction({ to, data });

    expect(await place.deploy("deployer")).to.contain("These calls take");
    expect(await listUnguarded(place)).to.deep.equal([]);
  });
});
