import { expect } from "chai";
import { toBeHex } from "ethers";
import { SLOTS } from "../../../committee/proposals/simulation/watch.ts";
import { aPoolWithALoan } from "../../fixtures/adapters/compoundV2World.ts";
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
    const rehearse = () => place.rehearse(["--fork", server.url, "--parameters", "pool.json"], "own-rules");
    const add = (...rules: object[]): void => {
      place.edit("pool.json", ({ ownRules }: Drafted) => {
        ownRules.push(
          ...rules.map((rule) => ({ contract: wbtc.asset, mode: "act", assets: ["WBTC"], ...rule })),
        );
      });
    };

    try {
      await place.run("assess", "--rpc", server.url, "--pool", pool.address, "--parameters", "pool.json");
      add(
        { name: "bridge", chainId: 10, view: "paused()", changesFrom: false },
        { name: "upgrade", event: "Upgraded(address indexed)", assets: ["WETH"] },
        { name: "outdated", view: "decimals()", changesFrom: 3, mode: "alert" },
      );

      const { drills, report, failures } = await rehearse();
      expect(drills["own-rules"].table?.rows, failures.join()).to.deep.equal([
        ["WBTC code", "an alert"],
        ["WBTC admin", "an alert"],
        ["bridge", "an alert and a freeze"],
        ["upgrade", "an alert and a freeze"],
        ["outdated", "failed"],
      ]);
      expect(failures.join()).to.contain("instead of 3");
      expect(report.verdict).to.match(/"bridge".*"upgrade" were not read/);
    } finally {
      await server.close();
      place.remove();
    }
  });
});
