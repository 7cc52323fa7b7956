// docs/operators.md, followed by four operators who share no folder, on a chain with Sepolia's id.
import { readFileSync, rmSync } from "node:fs";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { expect } from "chai";
import { computeAddress, parseEther } from "ethers";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import type { CommitteeStatus } from "../../committee/page/status/types.ts";
import { serveRpc } from "../../scripts/local-chain/rpc.ts";
import type { RpcServer } from "../../scripts/local-chain/rpc.ts";
import type { DemoToken } from "../../types/ethers-contracts/index.ts";
import { anOperator } from "../fixtures/anOperator.ts";
import type { Operator } from "../fixtures/anOperator.ts";
import { aRemoteSigner } from "../fixtures/aRemoteSigner.ts";
import { RUNG } from "../fixtures/deployHooks.ts";
import { FILE, KEYS, aTrial } from "../fixtures/aTrial.ts";
import { eventually } from "../fixtures/committee/aCommittee.ts";

const SEPOLIA = 11_155_111;
const RECORD = "deployments/trial/deployment.json";
const ARBITRUM = 42_161;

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

  const alerts: { event: string; text: string }[] = [];
  const receiver = createServer((request, response) => {
    void json(request).then((alert) => {
      alerts.push(alert as (typeof alerts)[number]);
      response.end();
    });
  });
  let webhook: string;
  let other: { connection: NetworkConnection; server: RpcServer; bridge: DemoToken };

  const readRecord = () => dao.read(RECORD) as DeploymentRecord;

  before(async () => {
    connection = await network.create({ override: { chainId: SEPOLIA } });
    server = await serveRpc(connection.provider, 0);
    dao = await aTrial(`http://127.0.0.1:${server.port}`);

    await once(receiver.listen(0, "127.0.0.1"), "listening");
    webhook = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/secret-key`;

    const second = await network.create({ override: { chainId: ARBITRUM } });
    const bridge = await second.ethers.deployContract("DemoToken", ["Bridged LINK", "LINK", 18]);
    other = { connection: second, server: await serveRpc(second.provider, 0), bridge };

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
    await Promise.all([server.close(), other.server.close()]);
    receiver.close();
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
    const own = ["--keys", "keys", "--rpc", dao.url, "--webhook", webhook];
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

  /** On a busy machine, a report can go out without its slowest member. Each round needs its score all the same. */
  async function expectAllToScore(symbol?: string): Promise<void> {
    let contributors = 0n;
    for (let hour = 0; hour < 4 && contributors < 4n; hour++) contributors = await passHour(symbol);

    expect(contributors).to.equal(4n);
  }

  async function readRung(symbol: string): Promise<bigint> {
    const { contracts, markets } = readRecord();
    const guardian = await connection.ethers.getContractAt(
      "PauseGuardian",
      contracts["PauseGuardian"]!.address,
    );

    return (await guardian.preview(markets[symbol]!.marketId))[0];
  }

  /** Rejects with its words where the committee could not act. */
  const showStatus = (...options: string[]): Promise<string> =>
    dao.run("status", "--deployment", RECORD, ...options);

  /** Both chains get a block, at the same time. */
  async function mineBoth(): Promise<void> {
    const now = await connection.networkHelpers.time.increase(12);
    await other.connection.networkHelpers.time.increaseTo(now);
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
    expect(await showStatus().catch(String)).to.contain("No policy lets members freeze anything");

    const signer = await aRemoteSigner(KEYS.dao, SEPOLIA);
    await dao.run("deploy", "--parameters", FILE, ...signer.options, "--send").finally(signer.close);
    expect(await dao.check()).to.contain("Everything is live as it was reviewed.");
    expect(proposal)
      .to.match(/The LTV of WETH is normally \d/)
      .and.not.contain("tightenStep");

    const [first, ...others] = operators;
    expect(await setUp(first!)).to.match(/WAIT {2}peer 3/);
    for (const operator of others) await setUp(operator);

    await expectAllToScore();
    for (const { commands } of operators)
      expect(commands).to.deep.equal(["keys", "config", "doctor", "node"]);
  });

  it("shows the whole committee, and what one node hears of it", async () => {
    const { listen } = operators[0]!.readConfig().http;
    const {
      members,
      network: heard,
      markets,
      problems,
    } = JSON.parse(await showStatus("--node", listen, "--json")) as CommitteeStatus;
    const round = Math.floor((await connection.networkHelpers.time.latest()) / 3_600);

    expect(problems).to.deep.equal([]);
    expect(members.map(({ lastRound, gas }) => [lastRound, gas?.paysForFreeze])).to.deep.equal(
      Array(4).fill([round, true]),
    );
    expect(markets.find(({ name }) => name === "WETH")?.scoreBps).to.be.above(0);
    expect(heard?.connected).to.deep.equal([0, 1, 2, 3]);
    expect(heard?.assets.find(({ name }) => name === "WETH")?.wouldFreeze).to.include({
      "price-jump": 4,
      "price-gap": 0,
    });
    expect(await (await fetch(`http://${listen}/metrics`)).text()).to.match(
      /^breakwater_ltv_bps\{.*\} \d{4}$/m,
    );
  });

  it("warns of a change that can lose the quorum", async () => {
    const reviewed = dao.read(FILE);
    dao.edit(({ committee: { members } }) => {
      for (const place of [2, 3]) members[place]!.signer = `0x${String(place).repeat(40)}`;
    });
    const planned = await dao.run("deploy", "--parameters", FILE);
    dao.write(FILE, reviewed);

    expect(planned).to.contain("that takes 3 members, and they have 2");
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
      expect(operator.readConfig().alerts?.webhook).to.equal(webhook);
    }
    expect(await passHour(), "while the change waits").to.be.at.least(3n);

    await executeChange();
    await eventually("the newcomer's seat", () => newcomer.count("node.ready") === 2);
    await eventually("the leaver's health", async () => (await leaver.listFailing()).includes("membership"));
    await leaver.stop();
    operators = [a, newcomer, c, d];

    await expectAllToScore();
    expect(await newcomer.listFailing()).not.to.include.members(["membership"]);
  });

  it("adds an asset with its references, and a rule on its bridge", async () => {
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

      const bridge = {
        chainId: ARBITRUM,
        contract: other.bridge.target,
        view: "totalSupply()",
        changesFrom: 0,
      };
      Object.assign(file, { ownRules: [{ name: "LINK bridge", ...bridge, mode: "act", assets: ["LINK"] }] });
    });
    await dao.deploy("dao");
    for (const operator of operators)
      expect(
        (await update(operator, "--other-rpc", `http://127.0.0.1:${other.server.port}`)).toLowerCase(),
      ).to.contain(references[0]!.toLowerCase());

    await executeChange();
    await expectAllToScore("LINK");
  });

  it("pauses an asset by approvals", async () => {
    const [proposer, ...others] = operators as [Operator, ...Operator[]];
    const order = [
      "--market",
      "WBTC",
      "--rung",
      "pause",
      "--reason",
      "Its custodian has stopped redemptions.",
    ];
    await proposer.command("propose-pause", "--config", "node.json", ...order, "--yes");

    const listTold = () => alerts.filter(({ text }) => text.includes("approve-pause"));
    await eventually("the other nodes' alerts", () => listTold().length >= 3);
    const { text } = listTold()[0]!;
    expect(text).to.contain("WBTC").and.contain("Its custodian has stopped redemptions.");

    const [id] = /0x[\da-f]{16}\b/.exec(text.slice(text.indexOf("approve-pause")))!;
    await others[0]!.command("approve-pause", "--config", "node.json", id, "--yes");
    expect(await readRung("WBTC"), "with two of three signatures").to.equal(RUNG.none);

    await others[1]!.command("approve-pause", "--config", "node.json", id, "--yes");
    await eventually("the pause", async () => (await readRung("WBTC")) === RUNG.pause);
  });

  it("freezes on a change at the bridge on the second chain", async () => {
    for (let block = 0; block < 3; block++) await mineBoth();
    expect(await readRung("LINK")).to.equal(RUNG.none);

    await other.bridge.mint(other.bridge, parseEther("1000000"));
    await eventually("the freeze", async () => {
      await mineBoth();
      await delay(1_000);

      return (await readRung("LINK")) === RUNG.freeze;
    });
    expect(await showStatus().catch(String))
      .to.contain("LINK is frozen.")
      .and.contain("WBTC is paused.");
  });

  it("has missed no round", async () => {
    await passHour();
    expect(rounds).to.have.length.above(6).and.not.include(false);
  });
});
