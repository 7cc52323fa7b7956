import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { id } from "ethers";
import { network } from "hardhat";
import { DAO_PROPOSAL, aDaoWithAVault } from "../../fixtures/aDaoWithAVault.ts";
import type { DaoWithAVault } from "../../fixtures/aDaoWithAVault.ts";
import { GREEN } from "../../fixtures/anExample.ts";
import { CANCELLER_ROLE, PERIODS } from "../../fixtures/anExistingDao.ts";
import type { DaoKind } from "../../fixtures/anExistingDao.ts";
import { listGateCalls } from "../../fixtures/deployCanceller.ts";

const connection = await network.create();
const { ethers } = connection;

const DAY = 86_400;
const PENDING = 0;
const ACTIVATION = ["Activate the canceller", "Grant the canceller CANCELLER_ROLE"];
const INSTALLATION = ["Register the governor in the ProposalOracle", ...ACTIVATION];
const SENTINEL = "Make the adapter a sentinel of the vault";

describe("npx breakwater deploy for a DAO that keeps its governor", function () {
  this.timeout(1_800_000);
  let world: DaoWithAVault;

  /** The tests of one `describe` follow each other on one deployment. */
  const useWorld = (kind: DaoKind): void => {
    before(async () => {
      world = await aDaoWithAVault(connection, kind);
    });
    after(() => world.close());
  };
  const callOn = (contract: { readonly target: unknown }, data: string) => ({
    target: String(contract.target),
    data,
  });

  describe("version 5, seconds, where another account owns the pool", () => {
    useWorld({ version: "5", clock: "seconds" });

    it("writes each party's calls, and the DAO need not wait for the pool's owner", async () => {
      world.setSection();
      expect(await world.deploy("deployer")).to.contain(
        `ScoreCondition has the address ${world.addressOf("ScoreCondition")}`,
      );
      expect(world.listTitles()).to.deep.equal(INSTALLATION);

      for (const folder of [DAO_PROPOSAL, "deployments/trial/proposal"])
        expect(await world.run("review", `${folder}/calls.json`)).to.contain("What it changes");

      await world.voteThrough();
      expect(await (await world.getCanceller()).isActive()).to.equal(true);

      expect(await world.sign())
        .to.include(SENTINEL)
        .and.not.include(ACTIVATION[0]);
      expect(await world.check())
        .to.match(GREEN)
        .and.contain("ok    gate on the DAO's governor");
    });

    it("tells the nodes of the canceller, and of the block in which the governor was created", async () => {
      const { proposals } = await world.configure();
      const creation = await world.dao.governor.queryFilter(world.dao.governor.filters.VotingPeriodSet());

      expect(proposals?.oracle).to.equal(world.addressOf("ProposalOracle").toLowerCase());
      expect(proposals?.governors[0]).to.deep.include({
        governor: world.section.governor.toLowerCase(),
        canceller: world.addressOf("RiskCanceller").toLowerCase(),
        name: "Ungated",
        fromBlock: creation[0]!.blockNumber,
      });
    });

    it("stays as reviewed when the DAO changes its voting delay and period", async () => {
      const { governor, enact } = world.dao;
      await enact([
        callOn(governor, governor.interface.encodeFunctionData("setVotingDelay", [2 * DAY])),
        callOn(governor, governor.interface.encodeFunctionData("setVotingPeriod", [6 * DAY])),
      ]);

      expect(await world.check()).to.match(GREEN);
      expect((await (await world.getCanceller()).riskSettings()).scoreWindow).to.equal(DAY);
    });

    it("refuses other limits, and a file without the section, while the canceller stands", async () => {
      world.setSection({ limits: { quorumBps: 400_00 } });
      expect(await world.deploy("deployer").catch(String)).to.contain(
        "limits.quorumBps is 30000, reviewed 40000",
      );

      world.edit((file) => delete file["canceller"]);
      expect(await world.deploy("deployer").catch(String)).to.contain("still holds its role");
      world.setSection();
    });

    it("lets the call in proposal.md retire the gate, and after a revocation writes a proposal that the governor takes again", async () => {
      const text = readFileSync(join(world.folder, DAO_PROPOSAL, "proposal.md"), "utf8");
      const [, target = "", data = ""] = /to (0x\w+)\s+value 0\s+data (0x\w+)/.exec(text) ?? [];
      expect(await (await world.getCanceller()).isExempt([target], [0], [data])).to.equal(true);

      await world.dao.enact([{ target, data }]);
      expect(await world.check().catch(String)).to.contain("the DAO has retired the gate");

      const { remove } = await listGateCalls(world.dao, await world.getCanceller());
      await world.dao.enact(remove);
      expect(await world.check().catch(String)).to.contain("the gate is off");

      await world.deploy("deployer");
      expect(world.listTitles()).to.deep.equal(ACTIVATION);
      expect(await world.dao.stateOf(await world.propose())).to.equal(PENDING);
    });

    it("reports any other role of the canceller, and switches the gate on again without it", async () => {
      const { timelock, enact } = world.dao;
      const role: [string, string] = [id("PROPOSER_ROLE"), world.addressOf("RiskCanceller")];
      await enact([callOn(timelock, timelock.interface.encodeFunctionData("grantRole", role))]);

      expect(await world.deploy("deployer")).to.contain("the canceller holds PROPOSER_ROLE");
      expect(world.listTitles()).to.deep.equal(["Revoke PROPOSER_ROLE", ...ACTIVATION]);

      await world.voteThrough();
      expect(await world.check()).to.match(GREEN);
    });
  });

  describe("version 4.9, blocks, where the DAO's timelock owns the pool", () => {
    useWorld({ version: "4.9", clock: "blocks" });

    it("writes all as one proposal, which stays the same during its vote", async () => {
      await world.moveToOwnPool();
      world.edit((file) => delete file["deleverager"]);
      world.setSection();
      expect(await world.deploy("deployer"))
        .to.contain("every call goes through")
        .and.contain("a test chain has no steady pace");
      expect(world.listTitles()).to.include.members([...INSTALLATION, "Set the policies of WETH"]);
      expect(existsSync(join(world.folder, "deployments/trial/proposal"))).to.equal(false);

      const proposal = await world.propose();
      expect(await world.deploy("deployer")).to.contain("has this proposal already");

      await world.pass(proposal);
      // One transaction does not take all policies, and anybody may send the rest.
      expect(await world.deploy("deployer")).to.contain("Everything stands as planned");
      expect(await world.check()).to.match(GREEN);
    });

    it("writes a changed risk and a later hook as one proposal, and keeps the canceller", async () => {
      const canceller = await world.getCanceller();
      world.setSection({ risk: { strictFromBps: 35_00 } });
      world.edit((file) => (file["deleverager"] = { WETH: { calmBps: 5_00, alarmBps: 20_00 } }));

      expect(await world.deploy("deployer")).to.contain("risk.strictFrom is 4000, reviewed 3500");
      const [settings, exemption, schedule] = world.listTitles();
      expect([settings, exemption]).to.deep.equal([
        "Change the risk classes",
        `Exempt ${world.addressOf("Deleverager")}`,
      ]);
      expect(schedule).to.match(/^Schedule: /);

      await world.voteThrough();
      const { strictFrom, scoreWindow } = await canceller.riskSettings();
      expect([strictFrom, scoreWindow]).to.deep.equal([35_00, PERIODS.blocks[1] / 4]);
      expect(world.addressOf("RiskCanceller")).to.equal(canceller.target);
    });
  });

  describe("version 4.9, seconds, on a live deployment", () => {
    useWorld({ version: "4.9", clock: "seconds" });

    it("adds a ScoreCondition alone", async () => {
      expect(await world.deploy("deployer")).not.to.contain("ScoreCondition");
      await world.sign();

      world.edit((file) => (file["scoreCondition"] = true));
      expect(await world.deploy("deployer")).to.contain(
        `has the address ${world.addressOf("ScoreCondition")}`,
      );
      expect(await world.check())
        .to.match(GREEN)
        .and.contain("ok    code of ScoreCondition");
    });

    it("adds a canceller with one proposal, and reports a role that was granted without the activation", async () => {
      world.setSection({ fromBlock: 1 });
      expect(await world.deploy("deployer"))
        .to.contain("Create RiskCanceller")
        .and.not.contain("Create ScoreCondition");
      expect(world.listTitles()).to.deep.equal(INSTALLATION);

      const { timelock, enact } = world.dao;
      const role: [string, string] = [CANCELLER_ROLE, world.addressOf("RiskCanceller")];
      await enact([callOn(timelock, timelock.interface.encodeFunctionData("grantRole", role))]);
      expect(await world.deploy("deployer")).to.contain("has not called activate()");
      await world.voteThrough();

      expect(await world.check()).to.match(GREEN);
      expect((await world.configure()).proposals?.governors[0]?.fromBlock).to.equal(1);
    });

    it("exempts a target again", async () => {
      const canceller = await world.getCanceller();
      const guardian = world.addressOf("PauseGuardian");
      const data = canceller.interface.encodeFunctionData("setExemptTarget", [guardian, false]);
      await world.dao.enact([callOn(canceller, data)]);

      expect(await world.deploy("deployer")).to.contain(`${guardian} is not exempt`);
      await world.voteThrough();
      expect(await canceller.isExemptTarget(guardian)).to.equal(true);
    });
  });

  describe("version 5, blocks, where the DAO's timelock decides on a live deployment", () => {
    useWorld({ version: "5", clock: "blocks" });

    it("takes one vote to switch the gate on", async () => {
      const timelock = await world.dao.timelock.getAddress();
      world.edit((file) => (file.timelock.proposers = [timelock]));
      world.edit((file) => (file["scoreCondition"] = true));
      expect(await world.deploy("deployer")).to.contain(
        `has the address ${world.addressOf("ScoreCondition")}`,
      );
      await world.sign();

      world.setSection();
      await world.deploy("deployer");
      expect(world.listTitles()).to.deep.equal(INSTALLATION);
      await world.voteThrough();
      expect(await world.check()).to.match(GREEN);
    });

    it("does not switch the gate on for a governor that was retired", async () => {
      const { timelock, governor, enact } = world.dao;
      const role: [string, string] = [CANCELLER_ROLE, world.addressOf("RiskCanceller")];
      await enact([callOn(timelock, timelock.interface.encodeFunctionData("revokeRole", role))]);

      const oracle = await ethers.getContractAt("ProposalOracle", world.addressOf("ProposalOracle"));
      await enact([
        callOn(oracle, oracle.interface.encodeFunctionData("retire", [await governor.getAddress()])),
      ]);

      expect(await world.deploy("deployer").catch(String))
        .to.contain("was retired from the ProposalOracle")
        .and.contain("No proposal from here mends")
        .and.not.contain(ACTIVATION[1]);
    });
  });
});
