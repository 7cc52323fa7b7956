import { rmSync } from "node:fs";
import { expect } from "chai";
import { network } from "hardhat";
import { serveRpc } from "../../scripts/demo/stage/rpc.ts";
import { aTrial } from "../fixtures/aTrial.ts";

const RELEASED = ["--import", new URL("../fixtures/releasedCode.ts", import.meta.url).href];

describe("A deployment with the contracts of release e5861b2d", () => {
  it("takes a new key, a market, trailing caps, lent assets and a deleverager from today's deploy, and check names the release", async function () {
    this.timeout(1_800_000);
    const { provider, networkHelpers } = await network.create();
    const server = await serveRpc(provider, 0);
    const trial = await aTrial(`http://127.0.0.1:${server.port}`);
    try {
      const { steward, guardian, caps, lent, deleverager } = trial.reviewed;
      trial.edit((file) => {
        [file.steward["LINK"], file.guardian["LINK"]] = [undefined, undefined];
        delete file.caps;
        [file.lent, file.deleverager] = [undefined, undefined];
      });
      for (const key of ["deployer", "dao"] as const) await trial.deploy(key, RELEASED);
      trial.edit((file) => {
        Object.assign(file, { steward, guardian, caps, lent, deleverager });
        file.committee.members[3]!.signer = `0x${"5".repeat(40)}`;
      });
      for (const key of ["deployer", "dao"] as const) await trial.deploy(key);
      await networkHelpers.time.increase(3 * 86_400);
      expect(await trial.deploy("deployer")).to.contain("Everything stands as planned");
      expect(await trial.check())
        .to.match(/code of CollateralSteward at \w+, as release e5861b2d has it/)
        .and.contain("ok    market and policies of LINK")
        .and.contain("Everything is live as it was reviewed.");
    } finally {
      await server.close();
      rmSync(trial.folder, { recursive: true });
    }
  });
});
