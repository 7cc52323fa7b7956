import { readFileSync } from "node:fs";
import { expect } from "chai";
import { id } from "ethers";
import { network } from "hardhat";
import { deployVaultV2 } from "../fixtures/adapters/deployVaultV2.ts";
import { DAO, GREEN, anExample, vaultReserves } from "../fixtures/anExample.ts";
import type { Example } from "../fixtures/anExample.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;
const DAY = 86_400;

/** A vault's example, and what its `governance` would be: the deployer holds all votes. */
async function aDao() {
  const world = await deployVaultV2(connection);
  const reserves = await vaultReserves(connection, world);
  const token = await ethers.deployContract("DemoVotes", ["Votes", "VOTE"]);
  await token.mint(world.deployer, 10n ** 24n);
  await token.delegate(world.deployer);
  const settings = JSON.parse(
    readFileSync("deployments/parameters/localhost.governance.json", "utf8"),
  ) as Record<"risk" | "votes", object>;
  const example = await anExample(connection, "morpho-vault-v2", {
    morphoVaultV2: { vault: world.address },
    reserves,
  });
  return { example, governance: { ...settings, token: token.target, treasuryFeed: reserves.USDC.feed } };
}

/** Sends the proposal that was written to the governor, and votes it through as Strict. */
async function voteThrough({ proposal }: Example): Promise<void> {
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

const proposes = async ({ addressOf }: Example, account: string): Promise<boolean> =>
  (await ethers.getContractAt("TimelockController", addressOf("TimelockController"))).hasRole(
    id("PROPOSER_ROLE"),
    account,
  );

describe("npx breakwater deploy with a governor", function () {
  this.timeout(1_800_000);
  let dao: Awaited<ReturnType<typeof aDao>>;
  before(async () => {
    dao = await aDao();
  });
  after(() => dao.example.close());

  it("refuses a token that counts no votes", async () => {
    const { example, governance } = dao;
    example.edit((file) => (file["governance"] = { ...governance, token: governance.treasuryFeed }));
    expect(await example.deploy("deployer").catch(String)).to.contain("is no token that counts votes");
  });

  it("refuses terms that raise no quorum", async () => {
    const { example, governance } = dao;
    const limits = { quorumBps: 300_00, quorumShareBps: 40, extraDelay: 2_592_000 };
    example.edit((file) => (file["governance"] = { ...governance, limits }));

    expect(await example.deploy("deployer").catch(String)).to.contain(
      "governance.limits.quorumShareBps (40)",
    );
  });

  it("makes it the timelock's one proposer, and tells the nodes to score its proposals", async () => {
    const { example, governance } = dao;
    example.edit((file) => ([file["governance"], file.timelock.proposers] = [governance, []]));
    await example.deploy("deployer");
    await example.sign();
    expect(await example.check())
      .to.match(GREEN)
      .and.contain("Under the deployed terms")
      .and.contain("ok    governor and its gate");
    const governor = example.addressOf("RiskGatedGovernor");
    expect([await proposes(example, governor), await proposes(example, DAO)]).to.deep.equal([true, false]);
    const { proposals } = await example.configure();
    expect([proposals?.oracle, proposals?.governors[0]?.governor]).to.deep.equal(
      [example.addressOf("ProposalOracle"), governor].map((one) => one.toLowerCase()),
    );
  });

  it("writes a new key, a market and the gate's own settings as one proposal for it", async () => {
    const { example, governance } = dao;
    example.edit((file) => {
      file.committee.members[3]!.signer = `0x${"5".repeat(40)}`;
      file.guardian["WBTC"] = file.guardian["WETH"];
      const [risk, votes] = [
        { ...governance.risk, strictFromBps: 35_00 },
        { ...governance.votes, quorumPercent: 5 },
      ];
      file["governance"] = { ...governance, risk, votes };
    });
    expect(await example.deploy("deployer"))
      .to.contain("risk.strictFrom is 3000, reviewed 3500")
      .and.contain("no call fails")
      .and.contain("These calls take a vote of the DAO");
    await voteThrough(example);
    await example.deploy("deployer");
    expect(await example.check()).to.match(GREEN);
  });

  it("appoints and exempts new hooks in one vote, before the vault's owner lets them take over", async () => {
    const { example } = dao;
    const guardian = example.addressOf("PauseGuardian");
    example.edit((file) => (file["replaces"] = [guardian]));

    expect(await example.deploy("deployer")).to.contain("Exempt the successors from the gate");
    await voteThrough(example);
    await example.deploy("deployer");
    await example.sign();

    expect(await example.check())
      .to.match(GREEN)
      .and.not.contain(`PauseGuardian at ${guardian}`);
  });

  it("adds it to a deployment that is live, in the place of its proposer", async () => {
    const { example, governance } = await aDao();
    try {
      await example.deploy("deployer");
      await example.sign();
      example.edit((file) => ([file["governance"], file.timelock.proposers] = [governance, []]));
      expect(await example.deploy("deployer")).to.contain("Create RiskGatedGovernor");
      await example.sign();
      await networkHelpers.time.increase(3 * DAY);
      await example.deploy("deployer");
      expect(await example.check())
        .to.match(GREEN)
        .and.contain("ok    roles of ProposalOracle");
      expect(await proposes(example, DAO)).to.equal(false);
    } finally {
      await example.close();
    }
  });
});
