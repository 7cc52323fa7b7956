import { expect } from "chai";
import { network } from "hardhat";
import { DAO_KINDS, deployExistingDao } from "../../fixtures/anExistingDao.ts";
import { deployCanceller, listGateCalls } from "../../fixtures/deployCanceller.ts";
import { STATE, withHash } from "../../fixtures/deployGovernance.ts";

for (const kind of DAO_KINDS)
  describe(`RiskCanceller.cancel, on a Governor ${kind.version} that counts ${kind.clock}`, () => {
    it("X6 cancels an unscored proposal that has only the normal quorum", async () => {
      const connection = await network.create();
      const dao = await deployExistingDao(connection, kind);
      const oracle = await connection.ethers.deployContract("ScriptedOracle");
      const canceller = await deployCanceller(connection, dao, kind, oracle);
      await dao.enact((await listGateCalls(dao, canceller)).install);

      const proposal = await dao.propose([{ target: dao.stranger.address, data: "0x" }]);
      await dao.voteAndQueue(proposal, dao.proposer);
      await canceller.cancel(proposal.id, ...withHash(proposal.call));

      expect(await dao.stateOf(proposal)).to.equal(STATE.canceled);
    });
  });
