import { expect } from "chai";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { mock } from "node:test";
import { network } from "hardhat";
import { MULTICALL } from "../../../committee/chain/multicall.ts";
import { readSeats } from "../../../committee/chain/roster.ts";
import { configure } from "../../../committee/commands/config/member.ts";
import { updateConfig } from "../../../committee/commands/config/update.ts";
import { beginExamination } from "../../../committee/commands/doctor/check.ts";
import { diagnoseMembership } from "../../../committee/commands/doctor/doctor.ts";
import { withRpc } from "../../../committee/commands/open-rpc.ts";
import { showStatus } from "../../../committee/commands/status.ts";
import { loadConfig } from "../../../committee/config.ts";
import type { Config } from "../../../committee/config.ts";
import { describeShortage } from "../../../committee/consensus/quorum/shortage.ts";
import type { SignersNeeded } from "../../../committee/consensus/quorum/shortage.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { applySeats } from "../../../committee/node/seats.ts";
import { readFreezeTerms } from "../../../committee/page/status/freezes.ts";
import { addNetwork } from "../../../committee/page/status/members.ts";
import type { CommitteeStatus, MemberStatus } from "../../../committee/page/status/types.ts";
import { serveRpc } from "../../../scripts/local-chain/rpc.ts";
import { AN_EMERGENCY, deployEmergency } from "../../fixtures/deployEmergency.ts";

const BASE = 8453;
const anAddress = (digit: number): Hex => `0x${String(digit).repeat(40)}`;
const [KEPT, REMOVED] = [anAddress(5), anAddress(6)];

async function aCommitteeOnBase() {
  const connection = await network.create({ override: { chainId: BASE } });
  const { ethers, networkHelpers, provider } = connection;
  const suite = await deployEmergency(connection);
  await networkHelpers.setCode(
    MULTICALL,
    await ethers.provider.getCode(await ethers.deployContract("Multicall3")),
  );

  const server = await serveRpc(provider, 0);
  const { address: gas } = await ethers.provider.getSigner(0);
  const seats = suite.memberInputs.map(({ signer, modelHash }, place) => ({
    signer,
    modelHash,
    node: { address: `127.0.0.1:710${place}`, publicKey: `0x${String(place + 1).repeat(64)}`, gas },
  }));
  const record = {
    chainId: BASE,
    markets: {},
    seats,
    contracts: { Committee: { address: suite.committee.target } },
  };

  return { connection, suite, server, record, url: `http://127.0.0.1:${server.port}` };
}

describe("The commands that read the DAO's record", () => {
  let world: Awaited<ReturnType<typeof aCommitteeOnBase>>;
  let folder: string;

  const pathOf = (name: string): string => join(folder, name);
  const read = (name: string) => JSON.parse(readFileSync(pathOf(name), "utf8")) as Config;

  function write(name: string, value: unknown): string {
    writeFileSync(pathOf(name), JSON.stringify(value));

    return pathOf(name);
  }

  beforeEach(async () => {
    world = await aCommitteeOnBase();
    folder = mkdtempSync(join(tmpdir(), "status-"));
  });

  afterEach(async () => {
    mock.restoreAll();
    await world.server.close();
    rmSync(folder, { recursive: true });
  });

  const readCommittee = () =>
    withRpc(
      async (rpc, signal) => {
        const head = await rpc.head(signal);
        const at = { reader: rpc, multicall: MULTICALL, blockHash: head.hash, signal };
        const seats = await readSeats(lowerHex(await world.suite.committee.getAddress()), at);
        const guardian = lowerHex(await world.suite.guardian.getAddress());

        return {
          ...seats,
          freeze: await readFreezeTerms(guardian, lowerHex(world.suite.id), { head, at, seats }),
        };
      },
      { chainId: BASE, rpcUrls: [world.url] },
      10_000,
    );

  describe("status", () => {
    /** `age` is that of the newest block, in seconds. */
    async function look(age = 0): Promise<CommitteeStatus> {
      const now = 1_000 * ((await world.connection.networkHelpers.time.latest()) + age);
      mock.method(Date, "now", () => now);

      let printed = "";
      const deployment = write("gate.json", world.record);
      await showStatus({ deployment, rpc: [world.url], json: true } as never, (text) => (printed += text));

      return JSON.parse(printed) as CommitteeStatus;
    }

    const withAllConnected = (status: CommitteeStatus): readonly string[] =>
      addNetwork(status, { connected: status.members.map(({ member }) => member), assets: [] }).problems;

    it("passes a gate only once a node has told who is connected", async () => {
      const status = await look();

      expect(status.problems.join()).to.contain("Add --node");
      expect(withAllConnected(status)).to.deep.equal([]);
    });

    it("fails if the members' models are retired", async () => {
      const { registry, memberInputs, revoker } = world.suite;
      await registry.grantRole(await registry.REVOKER_ROLE(), revoker);
      for (const hash of new Set(memberInputs.map(({ modelHash }) => modelHash)))
        await registry.connect(revoker).retire(hash);

      expect(withAllConnected(await look()).join()).to.contain("it takes 5 members, and they have 0");
    });

    it("fails on an endpoint whose newest block is a week old", async () => {
      expect(withAllConnected(await look(7 * 86_400)).join()).to.contain("604800 seconds old");
    });

    it("asks for a payer and for enough models among the connected members alone", async () => {
      const status = await look();
      const network = { connected: [0, 1, 2, 3, 4], assets: [] };
      const listProblems = (change: (member: MemberStatus) => Partial<MemberStatus>): string =>
        addNetwork(
          {
            ...status,
            members: status.members.map((one) => (one.member < 5 ? { ...one, ...change(one) } : one)),
          },
          network,
        ).problems.join();

      expect(listProblems(() => ({}))).to.equal("");
      expect(listProblems(({ gas }) => ({ gas: { ...gas!, paysForFreeze: false } }))).to.contain(
        "has the gas",
      );
      expect(listProblems(() => ({ modelHash: "0x01" }))).to.contain("models, and they have 1");
    });

    it("counts a member of a committee with rounds only if it both signs and is connected", async () => {
      const gate = await look();
      const members = gate.members.map((one) => ({ ...one, lastRound: 1, isSigning: one.member < 5 }));
      const listProblems = (...connected: number[]): readonly string[] =>
        addNetwork({ ...gate, round: 1, members }, { connected, assets: [] }).problems;

      expect(listProblems(0, 1, 2, 3, 4)).to.deep.equal([]);
      expect(listProblems(0, 1, 2, 3, 5).join()).to.contain("it takes 5 members, and they have 4");
    });

    it("finds a set of members enough for a freeze exactly if the guardian takes its order", async () => {
      const { guardian, id, policy, raise } = world.suite;
      await guardian.setPolicy(id, { ...(await policy()), emergency: { ...AN_EMERGENCY, signers: 6 } });
      const { members, freeze } = await readCommittee();
      const snapshot = await world.connection.networkHelpers.takeSnapshot();

      for (let bits = 0b1111; bits < 2 ** members.length; bits += 4) {
        const running = members.filter(({ index }) => (bits >> index) % 2 === 1);
        const isTaken = await raise(
          {},
          running.map(({ index }) => index),
        ).then(
          () => true,
          () => false,
        );
        await snapshot.restore();

        expect(describeShortage(running, freeze as SignersNeeded) === null, bits.toString(2)).to.equal(
          isTaken,
        );
      }
    });
  });

  describe("config", () => {
    async function configureWith(assets: object, out: string, update?: true): Promise<void> {
      const { record, url } = world;
      const { signer, node } = record.seats[0]!;
      write("member.json", { signer, ...node });
      write("report.json", { address: signer });

      const hooks = ["RiskOracle", "CollateralSteward", "PauseGuardian"].map(
        (name, place) => [name, { address: anAddress(place + 1) }] as const,
      );
      const deployment = write("deployment.json", {
        ...record,
        contracts: { ...record.contracts, ...Object.fromEntries(hooks) },
        pools: [{ pool: anAddress(4), assets }],
      });
      const input = {
        keys: folder,
        model: "har-lstm-12h-20",
        rpc: [url],
        members: [],
        deployment,
        out: pathOf(out),
        update,
      };

      await (update ? updateConfig(input as never) : configure(input));
    }

    it("updates to the DAO's part of a fresh node.json, without what the DAO has removed", async () => {
      const asset = { feed: anAddress(7), depthUsd: 5 };
      await configureWith({ [KEPT]: { ...asset, pricedBy: "rate" }, [REMOVED]: asset }, "node.json");

      await configureWith({ [KEPT]: asset }, "node.json", true);

      await configureWith({ [KEPT]: asset }, "fresh.json");
      expect(read("node.json").pools).to.deep.equal(read("fresh.json").pools);
    });

    it("tells a running node its peers' gas accounts", async () => {
      await configureWith({}, "node.json");
      const { members } = await readCommittee();

      const { peers } = applySeats(
        loadConfig(pathOf("node.json")) as Config,
        members,
        members[0]!.signer,
      ).transport;

      expect(peers.filter(({ signer, gas }) => signer && gas)).to.have.length(6);
    });

    it("does not let a key wait that had a seat and was removed", async () => {
      await configureWith({}, "node.json");
      const [own, ...others] = (await readCommittee()).members;
      const { check, isWell } = beginExamination();
      const config = loadConfig(pathOf("node.json")) as Config;
      const members = [{ ...own!, signer: anAddress(9) }, ...others];

      await diagnoseMembership({ config, check }, { members }, own!.signer, own!.modelHash);

      expect(isWell()).to.equal(false);
    });
  });
});
