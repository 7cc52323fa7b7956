import { globSync } from "node:fs";
import { expect } from "chai";
import { toBeHex } from "ethers";
import { SLOTS } from "../../../committee/proposals/simulation/watch.ts";
import { aPoolWithALoan } from "../../fixtures/adapters/compoundV2World.ts";
import { readRefusal } from "../../fixtures/aGate.ts";
import { aHighChain, aNarrowEndpoint } from "../../fixtures/fork/aNarrowEndpoint.ts";
import { aWorkplace } from "../../fixtures/fork/aWorkplace.ts";
import { passWeeks } from "../../fixtures/fork/feeds.ts";

interface Drafted {
  ownRules: object[];
}

describe("A rehearsal of the DAO's own rules", function () {
  this.timeout(900_000);

  it("passes the drafted ones, tries each kind, and fails one that trips already", async () => {
    const connection = await aHighChain();
    const { pool, weth, wbtc, usdc, bnb } = await aPoolWithALoan(connection);
    for (const slot of Object.values(SLOTS))
      await connection.networkHelpers.setStorageAt(wbtc.asset, slot, toBeHex(usdc.asset, 32));
    await passWeeks(connection, { WETH: weth.feed, WBTC: wbtc.feed, USDC: usdc.feed, LINK: bnb.feed });

    const server = await aNarrowEndpoint(connection);
    const place = aWorkplace();
    const rehearse = () => place.rehearse(["--fork", server.url, "--pool", pool.address], "own-rules");
    const state = (...rules: object[]): void => {
      place.edit(globSync("pool-*.json", { cwd: place.folder })[0]!, (json: Drafted) => {
        json.ownRules = rules.map((rule) => ({
          contract: wbtc.asset,
          mode: "act",
          assets: ["WBTC"],
          ...rule,
        }));
      });
    };

    try {
      const drafted = await rehearse();
      expect([drafted.passed, drafted.failures]).to.deep.equal([["own-rules"], []]);
      expect(drafted.drills["own-rules"].table?.rows).to.deep.equal([
        ["WBTC code", "an alert"],
        ["WBTC admin", "an alert"],
      ]);

      state(
        { name: "bridge", chainId: 10, view: "paused()", changesFrom: false },
        { name: "upgrade", event: "Upgraded(address indexed)", assets: ["WETH"] },
        { name: "outdated", view: "decimals()", changesFrom: 3, mode: "alert" },
      );
      const { drills, report, failures } = await rehearse();
      expect(drills["own-rules"].table?.rows.map(([, result]) => result)).to.deep.equal([
        "an alert and a freeze",
        "an alert and a freeze",
        "failed",
      ]);
      expect(failures.join()).to.contain("instead of 3");
      expect(report.verdict).to.contain('"bridge" are on other chains');

      state({ name: "typo", slot: 0, changesFrom: 0, assets: ["WBTX"] });
      expect(await readRefusal(rehearse())).to.contain('names WBTX, which "reserves" lacks');
    } finally {
      await server.close();
      place.remove();
    }
  });
});
