// docs/operators.md, followed by four operators who share no folder, on a chain with Sepolia's id.
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { computeAddress, parseEther } from "ethers";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { serveRpc } from "../../scripts/local-chain/rpc.ts";
import type { RpcServer } from "../../scripts/local-chain/rpc.ts";
import { anOperator } from "../fixtures/anOperator.ts";
import type { Operator } from "../fixtures/anOperator.ts";
import { aRemoteSigner } from "../fixtures/aRemoteSigner.ts";
import { FILE, KEYS, aTrial } from "../fixtures/aTrial.ts";
import { eventually } from "../fixtures/committee/aCommittee.ts";

const SEPOLIA = 11_155_111;
const RECORD = "deployments/trial/deployment.json";
const WEBHOOK = "http://127.0.0.1:1/hooks/secret-key";

interface DeploymentRecord {
  contracts: Record<string, { address: string }>;
  markets: Record<string, { marketId: string }>;
}

describe("Going live with four operators", function () {
  this.timeout(900_000);
  // Each test goes on from where the one before has ended.
  this.bail(true);
  let connection: NetworkConnection;
  let server: RpcServer;
  let dao: Awaited<ReturnType<typeof aTrial>>;
  let operators: Operator[] = [];
  const everybody: Operator[] = [];
  /** Each round that has begun since the first score, and whether it got one. */
  const rounds: boolean[] = [];

  const readRecord = () => dao.read(RECORD) as DeploymentRecord;

  before(async () => {
    connection = await network.create({ override: { chainId: SEPOLIA } });
    server = await serveRpc(connection.provider, 0);
    dao = await aTrial(`http://127.0.0.1:${server.port}`);

    // The DAO's parameters, before it has members. LINK comes later.
    dao.edit((file) => {
      file.committee.members = [];
      file.timelock.minDelay = 3_600;
      for (const section of [file.steward, file.guardian, file.caps, file.deleverager])
        delete section?.["LINK"];
    });
  });

  after(async () => {
    await Promise.all(everybody.map((operator) => operator.remove()));
    await server.close();
    rmSync(dao.folder, { recursive: true });
  });

  async function recruit(name: string): Promise<Operator> {
    const operator = await anOperator(dao.url, name);
    everybody.push(operator);
    await operator.command("keys", "--out", "keys", "--address", operator.address);

    const payer = await connection.ethers.provider.getSigner(5);
    await payer.sendTransaction({ to: operator.readMember().gas, value: parseEther("10") });

    return operator;
  }

  const seat = (members: readonly Operator[]): Promise<string> =>
    dao.command("members", "--parameters", FILE, ...members.map((one) => one.sendMemberFile(dao.folder)));

  /** Resolves with what `doctor` has said. */
  async function setUp(operator: Operator): Promise<string> {
    operator.receive(join(dao.folder, RECORD));
    const own = ["--keys", "keys", "--rpc", dao.url, "--webhook", WEBHOOK];
    await operator.command("config", "--deployment", "deployment.json", ...own);
    const examined = await operator.command("doctor", "--config", "node.json");

    operator.start();
    await eventually("the node", () => operator.count("node.ready") === 1);

    return examined;
  }

  /** Resolves with the difference that `config` has shown. */
  async function update(operator: Operator, ...options: string[]): Promise<string> {
    operator.receive(join(dao.folder, RECORD));
    const shown = await operator.command("config", "--update", "--deployment", "deployment.json", ...options);
    const starts = operator.count("node.ready");

    await operator.stop();
    operator.start();
    await eventually("the restart", () => operator.count("node.ready") > starts);

    return shown;
  }

  /** Resolves with the number of members behind the score of the new round. */
  async function passHour(symbol = "WETH"): Promise<bigint> {
    const { ethers, networkHelpers } = connection;
    await dao.run("hours", "--parameters", FILE, "--key", "file://deployer.key");

    const { contracts, markets } = readRecord();
    const oracle = await ethers.getContractAt("RiskOracle", contracts["RiskOracle"]!.address);
    const [{ round, contributors }] = await oracle.score(markets[symbol]!.marketId);
    rounds.push(Number(round) === Math.floor((await networkHelpers.time.latest()) / 3_600));

    return contributors;
  }

  /** The timelock's delay is an hour, so two pass. */
  async function executeChange(): Promise<void> {
    await passHour();
    await passHour();
    await dao.deploy("deployer");
    await connection.networkHelpers.time.increase(60);
  }

  it("takes four commands of each operator and four of the DAO, and no edit, to a first score", async () => {
    for (const name of ["a", "b", "c", "d"]) operators.push(await recruit(name));

    await seat(operators);
    await dao.deploy("deployer");
    const proposal = readFileSync(join(dao.folder, "deployments/trial/proposal/proposal.md"), "utf8");
    const signer = await aRemoteSigner(KEYS.dao, SEPOLIA);
    await dao.run("deploy", "--parameters", FILE, ...signer.options, "--send").finally(signer.close);
    expect(await dao.check()).to.contain("Everything is live as it was reviewed.");
    expect(proposal)
      .to.match(/The LTV of WETH is normally \d/)
      .and.not.contain("tightenStep");

    const [first, ...others] = operators;
    expect(await setUp(first!)).to.match(/WAIT {2}peer 3/);
    for (const operator of others) await setUp(operator);

    expect(await passHour()).to.equal(4n);
    for (const { commands } of operators)
      expect(commands).to.deep.equal(["keys", "config", "doctor", "node"]);
  });

  it("warns of a change that can lose the quorum", async () => {
    const reviewed = dao.read(FILE);
    dao.edit(({ committee: { members } }) => {
      for (const place of [2, 3]) members[place]!.signer = `0x${String(place).repeat(40)}`;
    });
    const planned = await dao.run("deploy", "--parameters", FILE);
    dao.write(FILE, reviewed);

    expect(planned).to.contain("can lose the quorum. Only 2 members");
  });

  it("replaces a member, whose successor starts early and takes the seat by itself", async () => {
    const [a, leaver, c, d] = operators as [Operator, Operator, Operator, Operator];
    const newcomer = await recruit("e");

    expect(await seat([a, c, d, newcomer])).to.contain(`joins  ${newcomer.readMember().signer} as member 1`);
    await dao.deploy("deployer");
    expect(await dao.deploy("dao"))
      .to.contain("waits in the timelock")
      .and.not.contain("lose the quorum");

    expect(await setUp(newcomer)).to.contain("WAIT  membership");
    expect(await newcomer.listFailing()).to.include("seat");
    for (const operator of [a, c, d]) {
      expect(await update(operator))
        .to.contain(`"${newcomer.address}"`)
        .and.not.contain("secret-key");
      expect(operator.readConfig().alerts?.webhook).to.equal(WEBHOOK);
    }
    expect(await passHour(), "while the change waits").to.equal(4n);

    await executeChange();
    await eventually("the newcomer's seat", () => newcomer.count("node.ready") === 2);
    await eventually("the leaver's health", async () => (await leaver.listFailing()).includes("membership"));
    await leaver.stop();
    operators = [a, newcomer, c, d];

    expect(await passHour()).to.equal(4n);
    expect(await newcomer.listFailing()).not.to.include.members(["membership"]);
  });

  it("adds an asset with its references", async () => {
    const { steward, guardian, reserves } = dao.reviewed;
    const references: string[] = [];
    for (let count = 0; count < 3; count++) {
      const own = await connection.ethers.getContractAt("ReplayFeed", reserves["LINK"]!.feed);
      const feed = await connection.ethers.deployContract("ReplayFeed", [
        "LINK / USD",
        8,
        computeAddress(KEYS.deployer),
      ]);
      await feed.push([await own.latestAnswer()], [await connection.networkHelpers.time.latest()]);
      references.push(await feed.getAddress());
    }

    dao.edit((file) => {
      file.steward["LINK"] = steward["LINK"];
      file.guardian["LINK"] = guardian["LINK"];
      Object.assign(file.reserves["LINK"]!, { secondPrices: { feeds: references }, blind: undefined });
    });
    await dao.deploy("dao");
    for (const operator of operators)
      expect((await update(operator)).toLowerCase()).to.contain(references[0]!.toLowerCase());

    await executeChange();
    expect(await passHour("LINK")).to.equal(4n);
  });

  it("has missed no round", () => {
    expect(rounds).to.have.length.above(6).and.not.include(false);
  });
});
