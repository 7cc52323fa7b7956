import { readFileSync } from "node:fs";
import { expect } from "chai";
import { id } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import { FILE } from "../fixtures/aTrial.ts";
import { DAO } from "../fixtures/anExample.ts";
import type { ExampleFile } from "../fixtures/anExample.ts";
import { PROTOCOLS } from "./protocols/table.ts";
import { usePlace } from "./stages.ts";

const DAY = 86_400;
const TERMS = JSON.parse(readFileSync("deployments/parameters/localhost.governance.json", "utf8")) as Record<
  "risk" | "votes",
  object
>;

type Dao = Awaited<ReturnType<typeof aDao>>;

/** A vault's example, and what its `governance` would be: the deployer holds all votes. */
async function aDao(connection: NetworkConnection) {
  const place = await PROTOCOLS.vaultV2.open(connection);
  const { deployer } = place.world;
  const token = await connection.ethers.deployContract("DemoVotes", ["Votes", "VOTE"]);
  await token.mint(deployer, 10n ** 24n);
  await token.delegate(deployer);

  const { feed } = (place.read(FILE) as ExampleFile).reserves["USDC"] as { feed: string };
  return { ...place, governance: { ...TERMS, token: token.target, treasuryFeed: feed } };
}

function addGovernor({ edit, governance }: Dao): void {
  edit((file) => Object.assign(file, { governance, timelock: { ...file.timelock, proposers: [] } }));
}

async function deployGoverned(dao: Dao): Promise<object> {
  addGovernor(dao);
  await dao.deploy("deployer");
  await dao.executeProposal();

  return {};
}

/** Sends the proposal that was written to the governor, and votes it through as Strict. */
async function voteThrough({ ethers, networkHelpers, proposal }: Dao): Promise<void> {
  const [voter] = await ethers.getSigners();
  const { address: to, propose: data } = proposal().governor;
  const governor = await ethers.getContractAt("RiskGatedGovernor", to);
  await voter!.sendTransaction({ to, data });
  const [targets, values, calls, text] = governor.interface
    .decodeFunctionData("propose", data)
    .toArray(true) as [string[], bigint[], string[], string];
  const args = [targets, values, calls, id(text)] as const;
  await networkHelpers.time.increase(2 * DAY);
  await governor.castVote(await governor.hashProposal(...args), 1);
  await networkHelpers.time.increase(5 * DAY);
  await governor.queue(...args);
  await networkHelpers.time.increase(6 * DAY);
  await governor.execute(...args);
}

async function proposes({ ethers, readAddress }: Dao, account: string): Promise<boolean> {
  const timelock = await ethers.getContractAt("TimelockController", readAddress("TimelockController"));

  return timelock.hasRole(id("PROPOSER_ROLE"), account);
}

describe("npx breakwater deploy with a governor", function () {
  this.timeout(600_000);
  const load = usePlace(aDao);

  it("refuses a token that counts no votes, and terms that raise no quorum", async () => {
    const { governance, findRefusal } = await load();
    const refuse = (changes: object) =>
      findRefusal((file) => (file["governance"] = { ...governance, ...changes }));
    const limits = { quorumBps: 300_00, quorumShareBps: 40, extraDelay: 2_592_000 };

    expect(await refuse({ token: governance.treasuryFeed })).to.contain("is no token that counts votes");
    expect(await refuse({ limits })).to.contain("governance.limits.quorumShareBps (40)");
  });

  it("adds it to a deployment that is live, in the place of its proposer", async () => {
    const dao = await load();
    await dao.deployUnchecked();
    addGovernor(dao);

    expect(await dao.passTimelock()).to.contain("Create RiskGatedGovernor");
    expect(await dao.expectLive()).to.contain("ok    roles of ProposalOracle");
    expect(await proposes(dao, DAO)).to.equal(false);
  });

  it("makes it the timelock's one proposer, and tells the nodes to score its proposals", async () => {
    const dao = await load(deployGoverned);
    const governor = dao.readAddress("RiskGatedGovernor");
    expect(await dao.expectLive())
      .to.contain("Under the deployed terms")
      .and.contain("ok    governor and its gate");
    expect([await proposes(dao, governor), await proposes(dao, DAO)]).to.deep.equal([true, false]);

    const { proposals } = await dao.configure();
    expect([proposals?.oracle, proposals?.governors[0]?.governor]).to.deep.equal(
      [dao.readAddress("ProposalOracle"), governor].map((one) => one.toLowerCase()),
    );
  });

  it("writes a new key, a market and the gate's own settings as one proposal for it", async () => {
    const dao = await load(deployGoverned);
    const risk = { ...TERMS.risk, strictFromBps: 35_00 };
    const votes = { ...TERMS.votes, quorumPercent: 5 };
    dao.edit((file) => {
      file.committee.members[3]!.signer = `0x${"5".repeat(40)}`;
      file.guardian["WBTC"] = file.guardian["WETH"];
      file["governance"] = { ...dao.governance, risk, votes };
    });

    expect(await dao.deploy("deployer"))
      .to.contain("risk.strictFrom is 3000, reviewed 3500")
      .and.contain("no call fails")
      .and.contain("These calls take a vote of the DAO");
    await voteThrough(dao);
    await dao.deploy("deployer");
    await dao.expectLive();
  });

  it("appoints and exempts new hooks in one vote, before the vault's owner lets them take over", async () => {
    const dao = await load(deployGoverned);
    const guardian = dao.readAddress("PauseGuardian");
    dao.nameAsReplaced("PauseGuardian");

    expect(await dao.deploy("deployer")).to.contain("Exempt the successors from the gate");
    await voteThrough(dao);
    await dao.deploy("deployer");
    await dao.executeProposal();

    expect(await dao.expectLive()).not.to.contain(`PauseGuardian at ${guardian}`);
  });
});
