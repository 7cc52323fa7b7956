import { rmSync } from "node:fs";
import { expect } from "chai";
import { SigningKey, computeAddress, id } from "ethers";
import { createGasWallet } from "../../committee/chain/gas-wallet.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { openRpc } from "../../committee/operator/open-rpc.ts";
import type { DeploymentRecord } from "../../scripts/deploy/record.ts";
import { call } from "../committee/governance/proposals/aProposal.ts";
import { KEYS, aTrial } from "../fixtures/aTrial.ts";
import { startGeth } from "../fixtures/geth.ts";

for (const rules of ["osaka", "amsterdam"] as const) {
  describe(`Breakwater on geth, under the rules of ${rules}`, function () {
    this.timeout(1_800_000);
    let geth: Awaited<ReturnType<typeof startGeth>>;
    let trial: Awaited<ReturnType<typeof aTrial>>;
    before(async () => {
      geth = await startGeth(
        rules,
        Object.values(KEYS).map((key) => computeAddress(key)),
      );
      trial = await aTrial(geth.url);
    });
    after(async () => {
      await geth.close();
      rmSync(trial.folder, { recursive: true });
    });

    it("is deployed, with a proposal whose calls go through", async () => {
      expect(await trial.deploy("deployer")).to.contain("every call goes through");
      await trial.deploy("dao");
      expect(await trial.check()).to.match(/Everything is live as it was reviewed\.\n$/);
    });

    it("has a node give a call the gas that this chain asks for", async () => {
      const { contracts } = trial.read("deployments/trial/deployment.json") as DeploymentRecord;
      const [rpc, { signal }] = [
        openRpc({ chainId: 1_337, rpcUrls: [geth.url] }, 10_000),
        new AbortController(),
      ];
      const store = { recordSent: () => undefined, lastSent: () => null };
      const wallet = createGasWallet(new SigningKey(KEYS.deployer), 1_337, rpc, store);
      const data = call("propose(bytes32,bytes32,string)", id("model"), id("schema"), "card");
      const enough = 120_000n;
      const gas = await wallet.simulate(contracts["ModelRegistry"]!.address as Hex, data, enough, signal);
      rpc.close();
      expect(gas > enough).to.equal(rules === "amsterdam");
    });
  });
}
