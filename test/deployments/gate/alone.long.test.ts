import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { id } from "ethers";
import { network } from "hardhat";
import { RULES_HASH } from "../../../committee/proposals/rules-hash.ts";
import { openChain } from "../../../scripts/planning/chain.ts";
import { ensureCreate2Factory } from "../../../scripts/planning/create2-factory.ts";
import { Plan } from "../../../scripts/planning/plan.ts";
import { readExistingDao } from "../../../scripts/deploy/targets/gate/dao/check-governor.ts";
import { findDefaultRounds } from "../../../scripts/deploy/targets/gate/score-window.ts";
import { GATE_RECORD, aGateFolder, readRefusal } from "../../fixtures/aGate.ts";
import type { GateFile, GateFolder } from "../../fixtures/aGate.ts";
import { FILE, SIGNERS } from "../../fixtures/aTrial.ts";
import { GREEN } from "../../fixtures/anExample.ts";
import { deployExistingDao } from "../../fixtures/anExistingDao.ts";
import type { ExistingDao } from "../../fixtures/anExistingDao.ts";

const connection = await network.create();
const { ethers } = connection;

describe("A gate without a lending pool", function () {
  this.timeout(600_000);
  let dao: ExistingDao;
  let gate: GateFolder;
  let governor: string;

  async function enact(): Promise<void> {
    const { actions, description } = gate.readProposal();
    await dao.enact(actions, description);
  }

  /** Resolves with the refusal of a changed file, and restores the file. */
  async function findRefusal(change: (file: GateFile) => unknown): Promise<string> {
    const before = gate.read(FILE);
    gate.edit(change);
    const said = await readRefusal(gate.deploy("deployer"));

    gate.write(FILE, before);
    return said;
  }

  before(async () => {
    dao = await deployExistingDao(connection, { version: "4.9", clock: "seconds" });
    governor = await dao.governor.getAddress();
    gate = await aGateFolder(connection);
  });
  after(() => gate.close());

  it("is not drafted for a contract that is no fit governor", async () => {
    expect(await readRefusal(gate.draft(await dao.token.getAddress()))).to.contain("canceller.governor (0x");

    expect(existsSync(join(gate.folder, FILE))).to.equal(false);
  });

  it("is drafted from the governor's address, and never over a file", async () => {
    expect(await gate.draft(governor)).to.contain("every 3600 seconds");
    const drafted = readFileSync(join(gate.folder, FILE), "utf8");

    expect(await readRefusal(gate.draft(governor))).to.contain(`${FILE} exists`);
    expect(readFileSync(join(gate.folder, FILE), "utf8")).to.equal(drafted);
  });

  it("gets shorter rounds for a shorter vote", async () => {
    const chain = await openChain(gate.url);
    const read = await readExistingDao(new Plan(chain.provider, "test"), governor);

    const rounds = await findDefaultRounds(chain, { ...read, votingPeriod: 6n * 3_600n });
    expect(rounds).to.deep.equal({ roundLength: 900, maxAge: 1_800 });
  });

  it("sends nothing without --send, and resumes after an interruption", async () => {
    expect(await gate.run("deploy", "--parameters", FILE)).to.contain("Nothing was sent.");
    expect(existsSync(join(gate.folder, GATE_RECORD))).to.equal(false);

    await ensureCreate2Factory(dao.deployer);
    // Enough for the first contracts, and not for all.
    await connection.networkHelpers.setBalance(dao.deployer.address, 8n * 10n ** 15n);
    expect(await readRefusal(gate.deploy("deployer"))).to.contain("done    1 Create ModelRegistry");
    await connection.networkHelpers.setBalance(dao.deployer.address, 10n ** 20n);

    expect(await gate.deploy("deployer"))
      .to.contain("take a vote of the DAO")
      .and.not.contain("Create ModelRegistry");
    expect(readFileSync(join(gate.folder, "deployments/trial/dao-proposal/proposal.md"), "utf8")).to.contain(
      "every call goes through",
    );
  });

  it("is off until the DAO has passed one proposal, and leaves the deployer no role", async () => {
    expect(await readRefusal(gate.check())).to.match(
      /ok {4}roles of Committee[^]*not configured it yet[^]*the gate is off/,
    );

    await enact();
    expect(await gate.check()).to.match(GREEN);
    expect(await gate.deploy("deployer")).to.contain("Nothing is left to send or to propose.");
  });

  it("makes one new proposal of changed members, risk settings and brake", async () => {
    gate.edit((file) => {
      file.committee.members[3] = { signer: SIGNERS[0]! };
      file.canceller.risk["strictFromBps"] = 50_00;
      file["brake"] = SIGNERS[1];
    });
    expect(await readRefusal(gate.check())).to.match(
      /does not hold REVOKER_ROLE[^]*members\.3\.signer[^]*strictFrom/,
    );

    await gate.deploy("deployer");
    expect(
      gate
        .readProposal()
        .titles.map((title) => title.split(" ")[0])
        .join(),
    ).to.equal("Make,Grant,Grant,Grant,Change");
    await enact();
    expect(await gate.check()).to.match(GREEN);
  });

  it("refuses to change what is fixed", async () => {
    expect(await findRefusal((file) => (file.oracle.roundLength = 1_800))).to.contain(
      "oracle.roundLength is 3600, reviewed 1800",
    );
    expect(await findRefusal((file) => (file.canceller.limits["quorumBps"] = 250_00))).to.contain(
      "cannot change what was fixed",
    );

    const other = await deployExistingDao(connection, { version: "5", clock: "seconds" });
    const otherGovernor = await other.governor.getAddress();
    expect(await findRefusal((file) => (file.canceller.governor = otherGovernor))).to.contain(
      "is not the admin",
    );
  });

  it("does not say that nothing is left while a member is suspended", async () => {
    const committee = await ethers.getContractAt("Committee", gate.addressOf("Committee"));
    const target = gate.addressOf("Committee");
    await dao.enact([{ target, data: committee.interface.encodeFunctionData("suspend", [0]) }]);

    expect(await readRefusal(gate.deploy("deployer")))
      .to.contain("is suspended")
      .and.contain("Committee.reinstate");
  });

  it("reports a stranger's role, a suspended member and retired rules", async () => {
    const committee = await ethers.getContractAt("Committee", gate.addressOf("Committee"));
    const registry = await ethers.getContractAt("ModelRegistry", gate.addressOf("ModelRegistry"));
    const grant = committee.interface.encodeFunctionData("grantRole", [
      id("WEIGHER_ROLE"),
      dao.stranger.address,
    ]);
    await dao.enact([
      { target: gate.addressOf("Committee"), data: grant },
      { target: gate.addressOf("Committee"), data: committee.interface.encodeFunctionData("suspend", [3]) },
      {
        target: gate.addressOf("ModelRegistry"),
        data: registry.interface.encodeFunctionData("retire", [RULES_HASH]),
      },
    ]);

    expect(await readRefusal(gate.check())).to.match(
      /holds WEIGHER_ROLE[^]*retired for good[^]*is suspended/,
    );
    expect(await readRefusal(gate.deploy("deployer"))).to.contain("deploy the file under another name");
  });
});
