import { rmSync } from "node:fs";
import { expect } from "chai";
import { network } from "hardhat";
import { serveRpc } from "../../scripts/local-chain/rpc.ts";
import { aTrial } from "../fixtures/aTrial.ts";

const RECORD = "deployments/trial/deployment.json";

describe("A deployment without a reserve of bitcoin", function () {
  this.timeout(900_000);

  it("records the feed that modelFeeds names, and keeps it if the parameters lose that key", async () => {
    const server = await serveRpc((await network.create()).provider, 0);
    const trial = await aTrial(`http://127.0.0.1:${server.port}`);
    const { feed } = trial.reviewed.reserves["WBTC"]!;
    const readFeed = () => (trial.read(RECORD) as { feeds: Record<string, string> }).feeds["WBTC"];

    try {
      trial.edit((file) => {
        for (const section of [file.reserves, file.steward, file.guardian, file.caps, file.deleverager])
          delete section?.["WBTC"];
        Object.assign(file, { modelFeeds: { BTC: feed } });
      });
      await trial.deploy("deployer");
      expect(readFeed()).to.equal(feed);

      trial.edit((file) => Object.assign(file, { modelFeeds: undefined }));
      await trial.deploy("dao");
      expect(readFeed()).to.equal(feed);
    } finally {
      await server.close();
      rmSync(trial.folder, { recursive: true });
    }
  });
});
