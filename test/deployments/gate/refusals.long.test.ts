import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { AbiCoder, ZeroAddress, ZeroHash, id, toBeHex } from "ethers";
import type { AddressLike } from "ethers";
import { network } from "hardhat";
import { serveRpc } from "../../../scripts/local-chain/rpc.ts";
import { openDeployment } from "../../../scripts/deploy/targets/pool/open.ts";
import { aDaoWithAVault } from "../../fixtures/aDaoWithAVault.ts";
import type { DaoWithAVault } from "../../fixtures/aDaoWithAVault.ts";
import { FILE } from "../../fixtures/aTrial.ts";
import { CANCELLER_ROLE, deployExistingDao } from "../../fixtures/anExistingDao.ts";

const connection = await network.create();
const { ethers, networkHelpers, provider } = connection;

const DAY = 86_400;
const PROPOSER_ROLE = id("PROPOSER_ROLE");
const KIND = { version: "5", clock: "seconds" } as const;
const WAY_OUT = /review --watch.*"scoreCondition": true/;

/** By function, its result's types and values; null for a function that is missing. */
type Answers = Readonly<Record<string, readonly [types: string, ...values: unknown[]] | null>>;

/** What an endpoint answers in the place of the chain, by method. */
type Overrides = Readonly<Record<string, (params: readonly unknown[]) => unknown>>;

describe("the section canceller of the parameters", function () {
  this.timeout(600_000);
  let world: DaoWithAVault;
  before(async () => {
    world = await aDaoWithAVault(connection, KIND);
  });
  after(() => world.close());

  /** Opens the file as `deploy` and `check` both do first. */
  async function open(section: object, overrides: Overrides = {}) {
    world.setSection(section);
    const server = await serveRpc(
      {
        request: async (call) => (await overrides[call.method]?.(call.params)) ?? provider.request(call),
        on: () => undefined,
      },
      0,
    );

    try {
      const url = `http://127.0.0.1:${server.port}`;
      const deployment = await openDeployment(join(world.folder, FILE), url, world.dao.deployer.address);
      return { ...deployment, gateNotices: await deployment.listGateNotices() };
    } finally {
      await server.close();
    }
  }

  const findRefusal = (section: object, overrides?: Overrides): Promise<string> =>
    open(section, overrides).then(() => "It was not refused.", String);

  /** A contract with these answers. A key is a signature, and after a space its one argument. */
  async function deployScripted(answers: Answers): Promise<string> {
    const contract = await ethers.deployContract("ScriptedGovernor");
    const coder = AbiCoder.defaultAbiCoder();

    for (const [key, answer] of Object.entries(answers)) {
      if (answer === null) continue;

      const [signature = "", argument] = key.split(" ");
      const [types, ...values] = answer;
      const word = argument === undefined ? "" : coder.encode(["uint256"], [argument]).slice(2);
      await contract.answer(id(signature).slice(0, 10) + word, coder.encode(types.split(","), values));
    }

    return contract.getAddress();
  }

  /** A timelock that the deployer administers too. */
  const deployTimelock = (proposers: readonly AddressLike[] = []) =>
    ethers.deployContract("TimelockController", [2 * DAY, proposers, [ZeroAddress], world.dao.deployer]);

  /** The section for a governor that a canceller can work on, but for these answers. */
  async function describeGovernor(changes: Answers) {
    const timelock = await deployTimelock();
    const governor = await deployScripted({
      "timelock()": ["address", timelock.target],
      "token()": ["address", await deployScripted({ "getPastTotalSupply(uint256) 0": ["uint256", 25] })],
      "COUNTING_MODE()": ["string", "support=bravo&quorum=for,abstain"],
      "CLOCK_MODE()": ["string", "mode=timestamp"],
      "clock()": ["uint48", 1],
      "votingDelay()": ["uint256", DAY],
      "votingPeriod()": ["uint256", 4 * DAY],
      "quorum(uint256) 0": ["uint256", 1],
      "proposalVotes(uint256) 0": ["uint256,uint256,uint256", 0, 0, 0],
      "proposalSnapshot(uint256) 0": ["uint256", 0],
      "proposalDeadline(uint256) 0": ["uint256", 0],
      "proposalEta(uint256) 0": ["uint256", 0],
      ...changes,
    });
    await timelock.grantRole(PROPOSER_ROLE, governor);

    return { governor };
  }

  it("makes deploy and check refuse a delay under an hour, before any transaction", async () => {
    const { governor } = await deployExistingDao(connection, KIND, 3_599);
    world.setSection({ governor: governor.target });
    const block = await ethers.provider.getBlockNumber();

    const sentence = "a delay of 3599 seconds, and somebody must call cancel within that delay";
    expect(await world.deploy("deployer").catch(String)).to.contain(sentence);
    const check = world.run("check", "--parameters", FILE, "--from", world.dao.deployer.address);
    expect(await check.catch(String)).to.contain(sentence);
    expect(await ethers.provider.getBlockNumber()).to.equal(block);
  });

  it("refuses OpenZeppelin's governor with a super quorum", async () => {
    const timelock = await deployTimelock();
    const governor = await ethers.deployContract("EarlyGovernor", [world.dao.token, timelock]);
    await timelock.grantRole(PROPOSER_ROLE, governor);

    expect(await findRefusal({ governor: governor.target }))
      .to.contain("has a super quorum")
      .and.match(WAY_OUT);
  });

  it("gives a notice for a delay under a day, and none for a longer one", async () => {
    const { governor } = await deployExistingDao(connection, KIND, 3_600);

    expect((await open({ governor: governor.target })).gateNotices.join()).to.contain(
      "waits only 3600 seconds",
    );
    expect((await open({})).gateNotices).to.deep.equal([]);
  });

  it("names the timelock's other proposers and admins, or says that it cannot", async () => {
    const { stranger } = world.dao;
    const timelock = await deployTimelock([stranger]);
    const section = await describeGovernor({ "timelock()": ["address", timelock.target] });
    await timelock.grantRole(PROPOSER_ROLE, section.governor);

    await timelock.grantRole(ZeroHash, stranger);

    expect((await open(section)).gateNotices.join())
      .to.contain(`${stranger.address} also proposes`)
      .and.contain(`${stranger.address} is an admin`);
    const { gateNotices } = await open(section, { eth_getLogs: () => [] });
    expect(gateNotices.join()).to.contain("does not list the proposers");
  });

  for (const [quorum, counts] of [
    ["for", false],
    ["bravo", false],
    ["for,abstain", true],
  ] as const) {
    it(`plans countsAbstentions as ${counts} for the quorum "${quorum}"`, async () => {
      const { plan } = await open(
        await describeGovernor({ "COUNTING_MODE()": ["string", `quorum=${quorum}`] }),
      );
      const { code, artifact } = plan.contracts.find((one) => one.id === "RiskCanceller")!;

      const encoded = `0x${code.slice(artifact.bytecode.length)}`;
      expect(AbiCoder.defaultAbiCoder().decode(artifact.interface.deploy.inputs, encoded)[2]).to.equal(
        counts,
      );
    });
  }

  const UNREADABLE: readonly (readonly [cause: string, Answers])[] = [
    ['"quorum=for,against,abstain"', { "COUNTING_MODE()": ["string", "quorum=for,against,abstain"] }],
    ['"quorum=for,veto"', { "COUNTING_MODE()": ["string", "quorum=for,veto"] }],
    ["voting modules", { "COUNTING_MODE()": ["string", "quorum=for,abstain&params=modules"] }],
    ["COUNTING_MODE()", { "COUNTING_MODE()": null }],
    ["proposalVotes()", { "proposalVotes(uint256) 0": ["uint256", 0] }],
    ["has hooks", { "hooks()": ["address", ZeroAddress] }],
    ["quorum()", { "quorum(uint256) 0": null }],
    ["proposalEta()", { "proposalEta(uint256) 0": null }],
    ["proposalSnapshot()", { "proposalSnapshot(uint256) 0": null }],
    ["getPastTotalSupply()", { "token()": ["address", ZeroAddress] }],
    ["has no timelock", { "timelock()": null }],
    ["another chain's blocks", { "CLOCK_MODE()": ["string", "mode=blocknumber&from=default"] }],
  ];
  for (const [cause, answers] of UNREADABLE) {
    it(`refuses a governor with the words: ${cause}`, async () => {
      expect(await findRefusal(await describeGovernor(answers)))
        .to.contain(cause)
        .and.match(WAY_OUT);
    });
  }

  it("refuses a quorum of 0, as a governor gives whose quorum() takes a proposal's id", async () => {
    const section = await describeGovernor({ "quorum(uint256) 0": ["uint256", 0] });

    expect(await findRefusal(section)).to.contain("has a quorum of 0");
  });

  it("refuses a governor without a clock where contracts see another chain's blocks", async () => {
    const { governor } = await deployExistingDao(connection, { version: "4.7", clock: "blocks" });
    const onArbitrum: Overrides = {
      eth_call: ([call]) => ((call as { to?: string }).to == null ? toBeHex(21_000_000, 32) : undefined),
    };

    expect(await findRefusal({ governor: governor.target })).to.contain("not refused");
    expect(await findRefusal({ governor: governor.target }, onArbitrum)).to.contain("another chain's blocks");
  });

  it("refuses to replace what is no canceller of this governor", async () => {
    expect(await findRefusal({ replaces: [world.dao.timelock.target] })).to.contain(
      "is no canceller of the governor",
    );
  });

  it("refuses Governor Bravo, and a Compound timelock", async () => {
    const timelock = await deployScripted({ "delay()": ["uint256", 2 * DAY] });
    const bravo = await ethers.deployContract("BravoGovernor", [world.dao.token, timelock]);
    const section = await describeGovernor({ "timelock()": ["address", timelock] });

    expect(await findRefusal({ governor: bravo.target }))
      .to.contain("is a Governor Bravo")
      .and.match(WAY_OUT);
    expect(await findRefusal(section))
      .to.contain("a Compound timelock")
      .and.match(WAY_OUT);
  });

  it("refuses an account, and a governor that has the gate built in", async () => {
    const gated = await describeGovernor({ "riskOracle()": ["address", world.section.treasuryFeed] });

    expect(await findRefusal({ governor: world.dao.stranger.address })).to.contain("is no contract");
    expect(await findRefusal(gated)).to.contain("risk gate built in");
  });

  it("refuses a governor that is no proposer, and a timelock that is not its own admin", async () => {
    const timelock = await deployTimelock();
    const section = await describeGovernor({ "timelock()": ["address", timelock.target] });
    expect(await findRefusal(section)).to.contain("is no proposer of its timelock");

    await timelock.grantRole(PROPOSER_ROLE, section.governor);
    await timelock.revokeRole(await timelock.getRoleAdmin(CANCELLER_ROLE), timelock);
    expect(await findRefusal(section)).to.contain("is not the admin of CANCELLER_ROLE");
  });

  it("takes a score window from two rounds to half of the vote", async () => {
    const refuseWindow = (scoreWindow: number) => findRefusal({ risk: { scoreWindow } });

    expect(await refuseWindow(2 * DAY + 1)).to.contain("set it to 172800 or less");
    expect(await refuseWindow(2 * DAY)).to.contain("not refused");
    expect(await refuseWindow(7_200)).to.contain("not refused");
    expect(await refuseWindow(7_199)).to.contain("set it to 7200 or more");
  });

  it("measures a window of blocks at the pace of a public chain", async () => {
    const { governor } = await deployExistingDao(connection, { version: "4.9", clock: "blocks" });
    for (let i = 0; i <= 1_000; i++) await networkHelpers.time.increase(48);
    const refuseWindow = (scoreWindow: number) =>
      findRefusal({ governor: governor.target, risk: { scoreWindow } }, { web3_clientVersion: () => "reth" });

    expect(await refuseWindow(140)).to.match(
      /scoreWindow \(140 blocks\) is shorter .* set it to 150 or more/,
    );
    expect(await refuseWindow(150)).to.contain("not refused");
  });

  it("asks for fromBlock where the endpoint has no old state", async () => {
    const pruned: Overrides = {
      eth_getCode: ([, block]) => {
        if (block !== "latest") throw new Error("missing trie node");
      },
    };

    expect(await findRefusal({}, pruned)).to.contain("set canceller.fromBlock");
    expect((await open({ fromBlock: 7 }, pruned)).breakwater.canceller?.fromBlock).to.equal(7);
    expect(await findRefusal({ fromBlock: 10 ** 9 })).to.contain("is in the future");
  });

  it("refuses classes out of order, and a delay", async () => {
    expect(await findRefusal({ risk: { strictFromBps: 10_00 } })).to.contain(
      "risk.elevatedFromBps (2000) is above risk.strictFromBps (1000)",
    );
    expect(await findRefusal({ risk: { strictDelay: DAY } })).to.contain("strictDelay");
  });

  it("excludes governance, which creates the same ScoreCondition once", async () => {
    const listConditions = async (section: object | undefined) => {
      const server = await serveRpc(provider, 0);
      world.edit((file) =>
        Object.assign(file, { canceller: undefined, scoreCondition: true, governance: section }),
      );

      const url = `http://127.0.0.1:${server.port}`;
      const opening = openDeployment(join(world.folder, FILE), url, world.dao.deployer.address);
      const { plan } = await opening.finally(() => server.close());
      return plan.contracts.filter((one) => one.id === "ScoreCondition").map(({ address }) => address);
    };
    const governance = {
      ...(JSON.parse(readFileSync("deployments/parameters/localhost.governance.json", "utf8")) as object),
      token: world.dao.token.target,
      treasuryFeed: world.section.treasuryFeed,
    };

    const alone = await listConditions(undefined);
    expect(await listConditions(governance))
      .to.deep.equal(alone)
      .and.have.length(1);
    expect(await findRefusal({})).to.contain('has both "governance" and "canceller"');
  });
});
