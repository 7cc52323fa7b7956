import { expect } from "chai";
import { ZeroAddress } from "ethers";
import { network } from "hardhat";
import { tellChanges } from "../../scripts/deploy/commands/check.ts";
import { openSubject } from "../../scripts/deploy/commands/check-subject.ts";
import { aGateFolder, readRefusal } from "../fixtures/aGate.ts";
import type { GateFolder } from "../fixtures/aGate.ts";
import { FILE } from "../fixtures/aTrial.ts";
import { CANCELLER_ROLE, PERIODS, deployExistingDao } from "../fixtures/anExistingDao.ts";
import type { DaoKind } from "../fixtures/anExistingDao.ts";
import { deployCanceller, listGateCalls } from "../fixtures/deployCanceller.ts";
import { PROPOSER_ROLE, hasSeat } from "../fixtures/deployGovernorOfKind.ts";

describe("check --watch on a gate", function () {
  this.timeout(600_000);
  const home = process.cwd();
  let gate: GateFolder;

  afterEach(async () => {
    process.chdir(home);
    await gate.close();
  });

  /** An active gate, and a watch that has made its first pass. */
  async function setUp(kind: DaoKind) {
    const connection = await network.create();
    const dao = await deployExistingDao(connection, kind);
    gate = await aGateFolder(connection);

    await gate.draft(await dao.governor.getAddress());
    await gate.deploy("deployer");
    await dao.enact(gate.readProposal().actions);
    const address = gate.addressOf(hasSeat(kind) ? "SeatCanceller" : "RiskCanceller");
    const canceller = await connection.ethers.getContractAt("RiskCanceller", address);

    process.chdir(gate.folder);
    const lines: string[] = [];
    const subject = await openSubject({ file: FILE, url: gate.url }, (notice) => lines.push(notice));
    const { compareAgain } = tellChanges(subject.findDifferences, (line) => lines.push(line));

    /** What the next pass prints. */
    const pass = async (): Promise<string> => compareAgain("").then(() => lines.splice(0).join("\n"));
    await pass();

    const source = await canceller.roleSource();
    const encodeGrant = (role: string, account: string) => ({
      target: source,
      data: dao.timelock.interface.encodeFunctionData("grantRole", [role, account]),
    });
    const deployForeign = async (): Promise<string> => {
      const other = await deployExistingDao(connection, kind);
      return (await deployCanceller(connection, other, kind, await canceller.riskOracle())).getAddress();
    };

    return { connection, dao, canceller, pass, encodeGrant, deployForeign };
  }

  const CHANGES = [
    ["shortened its votes", "setVotingPeriod", Math.floor((PERIODS.seconds[1] * 3) / 7), "scoreWindow"],
    ["set its quorum to 0", "updateQuorumNumerator", 0, "DIFF  parameters"],
  ] as const;

  for (const [change, name, value, refusal] of CHANGES)
    it(`says that the gate is off, and who else proposes, also after the DAO has ${change}`, async () => {
      const { dao, canceller, pass, encodeGrant } = await setUp({ version: "5", clock: "seconds" });
      const data = dao.governor.interface.encodeFunctionData(name as "setVotingPeriod", [value]);

      await dao.enact([{ target: await dao.governor.getAddress(), data }]);
      await dao.advanceTo((await dao.readClock()) + 10n);
      expect(await pass())
        .to.contain(refusal)
        .and.not.contain("the gate is off");

      const { remove } = await listGateCalls(dao, canceller);
      await dao.enact([...remove, encodeGrant(PROPOSER_ROLE, dao.stranger.address)]);
      expect(await pass())
        .to.contain("the gate is off")
        .and.contain(`${dao.stranger.address} also proposes`);
      expect(await pass()).to.equal("");
    });

  it("says that the gate is off once the governor has moved to another timelock, as a fresh check does", async () => {
    const { connection, dao, pass } = await setUp({ version: "5", clock: "seconds" });
    const governor = await dao.governor.getAddress();
    const next = await connection.ethers.deployContract("TimelockController", [
      172_800,
      [governor],
      [ZeroAddress],
      ZeroAddress,
    ]);

    await dao.enact([
      { target: governor, data: dao.governor.interface.encodeFunctionData("updateTimelock", [next.target]) },
    ]);

    expect(await pass()).to.contain("the gate is off");
    expect(await readRefusal(gate.check())).to.contain("the gate is off");
  });

  it("names an exempt target that the parameters lack, also while a successor waits", async () => {
    const { dao, canceller, pass } = await setUp({ version: "5", clock: "seconds" });
    const target = await canceller.getAddress();
    const sentence = `${dao.stranger.address} is exempt`;

    await dao.enact([
      {
        target,
        data: canceller.interface.encodeFunctionData("setExemptTarget", [dao.stranger.address, true]),
      },
    ]);
    expect(await pass()).to.contain(sentence);

    await gate.deploy("deployer");
    expect(gate.readProposal().titles).to.deep.equal([`End the exemption of ${dao.stranger.address}`]);

    gate.edit((file) => (file.replaces = [target]));
    await gate.deploy("deployer");
    expect(await readRefusal(gate.check())).to.contain(`${target}, which gates now, ${sentence}`);
  });

  it("fails if the successor exempts its predecessor, whose role the normal quorum could then revoke", async () => {
    const { dao, canceller, pass } = await setUp({ version: "5", clock: "seconds" });
    const old = await canceller.getAddress();
    gate.edit((file) => (file.replaces = [old]));
    await gate.deploy("deployer");
    await dao.enact(gate.readProposal().actions);

    const data = canceller.interface.encodeFunctionData("setExemptTarget", [old, true]);
    await dao.enact([{ target: gate.addressOf("RiskCanceller"), data }]);

    expect(await pass()).to.contain(`${old} is exempt`);
    expect(await readRefusal(gate.check())).to.contain(`${old} is exempt`);
  });

  it("says what gates the governor while the file names a successor that is not deployed", async () => {
    const { dao, canceller } = await setUp({ version: "venus", clock: "blocks" });
    gate.edit((file) => Object.assign(file, { replaces: [canceller.target] }));
    expect(await readRefusal(gate.check())).to.contain("the new canceller is off, since it is not deployed");

    await dao.enact((await listGateCalls(dao, canceller)).remove);
    expect(await readRefusal(gate.check())).to.contain("the gate is off");
  });

  it("tells each change of a timelock's delay that is too short", async () => {
    const { dao, pass } = await setUp({ version: "5", clock: "seconds" });
    const target = await dao.timelock.getAddress();

    for (const delay of [82_800, 3_600]) {
      await dao.enact([{ target, data: dao.timelock.interface.encodeFunctionData("updateDelay", [delay]) }]);
      expect(await pass()).to.contain(`waits only ${delay} seconds`);
    }
  });

  it("says of another governor's canceller in an older timelock that it cancels, and not that it proposes", async () => {
    const { dao, pass, encodeGrant, deployForeign } = await setUp({ version: "4.5", clock: "blocks" });
    const foreign = await deployForeign();

    await dao.enact([encodeGrant(PROPOSER_ROLE, foreign)]);

    expect(await pass())
      .to.contain(`${foreign} is the canceller of another governor`)
      .and.not.contain("also proposes");
  });

  it("fails while another governor's canceller holds the role in the seat", async () => {
    const { dao, pass, encodeGrant, deployForeign } = await setUp({ version: "venus", clock: "blocks" });
    const foreign = await deployForeign();

    await dao.enact([encodeGrant(CANCELLER_ROLE, foreign)]);

    const sentence = `${foreign} is no canceller of this governor`;
    expect(await pass()).to.contain(sentence);
    expect(await readRefusal(gate.check())).to.contain(sentence);
  });
});
