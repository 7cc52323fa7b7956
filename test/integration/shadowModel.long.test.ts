import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { id } from "ethers";
import { network } from "hardhat";
import type { KeepingState } from "../../committee/jobs/ledger/job.ts";
import type { RunningNode } from "../../committee/node/node.ts";
import type { PageState } from "../../committee/page/types.ts";
import { openSqliteStore } from "../../committee/store/sqlite.ts";
import type { ShadowLedger, SkillLedger } from "../../types/ethers-contracts/index.ts";
import {
  HOUR,
  beginHourAfter,
  beginNextHour,
  deployCommitteeChain,
  eventually,
  startMember,
} from "../fixtures/committee/aCommittee.ts";
import type { CommitteeChain } from "../fixtures/committee/aCommittee.ts";
import { aModel } from "../fixtures/committee/aModel.ts";
import { createMemoryHub } from "../fixtures/committee/memoryHub.ts";
import { DAY, GAP_LIMIT, POLICY } from "../fixtures/deployLedger.ts";
import { SCHEMA_HASH, memberKey } from "../fixtures/deployOracle.ts";
import { expectNearly } from "../fixtures/nearly.ts";

const CANDIDATE = id("a candidate");
const QUORUM = [0, 1, 2, 3, 4];

/** One story on one chain. Member 0 keeps the ledger, and runs a candidate that expects falls which never come. */
describe("A model in shadow", function () {
  this.timeout(900_000);
  this.bail(true);
  const hub = createMemoryHub();
  const nodes: RunningNode[] = [];
  let chain: CommitteeChain;
  let ledger: SkillLedger;
  let shadow: ShadowLedger;
  let folder: string;

  const keeping = () => (nodes[0]!.status() as { keeping: KeepingState }).keeping;
  const recordOf = (member: number) => shadow.recordOf(CANDIDATE, memberKey(member));
  const onPage = async () =>
    ((await (await fetch(`http://${nodes[0]!.pageAddress!}/api/state`)).json()) as PageState).shadow;

  async function start(member: number): Promise<void> {
    const runs = member === 0;
    const own = { keep: true, shadow: { address: await shadow.getAddress(), model: "candidate" } };
    const config = {
      tripwires: undefined,
      pools: [],
      chain: { ...chain.addresses, chainId: 31_337, rpcUrls: ["http://hardhat"], guardian: undefined },
      ledger: { address: await ledger.getAddress(), history: undefined, stageMs: 0, ...(runs && own) },
      ...(runs && { page: { listen: "127.0.0.1:0" } }),
    };
    const store = openSqliteStore(join(folder, `${member}.sqlite`));
    const parts = { store, ...(runs && { shadowModel: aModel(CANDIDATE, 0.8) }) };
    nodes[member] = await startMember(chain, member, { hub, config, parts });
  }

  /** Waits until member 0 has followed the present round, and has kept the ledger in its second half. */
  async function finishRound(): Promise<void> {
    const { time } = chain.connection.networkHelpers;
    const round = Math.floor((await time.latest()) / HOUR);
    await eventually("the round is seen to", () => keeping().round === BigInt(round));
    await time.increaseTo(Math.max((round + 0.8) * HOUR, (await time.latest()) + 1));
    await eventually(
      "the ledger is kept",
      () => keeping().keptIn === BigInt(round) || keeping().failure !== null,
    );
    expect(keeping().failure).to.equal(null);
  }

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "breakwater-shadow-"));
    chain = await deployCommitteeChain(await network.create());
    const { ethers } = chain.connection;
    const { committee, oracle, registry } = chain.suite;
    ledger = await ethers.deployContract("SkillLedger", [committee, oracle, GAP_LIMIT, 7 * DAY, POLICY, 1]);
    await committee.grantRole(await committee.WEIGHER_ROLE(), ledger);
    shadow = await ethers.deployContract("ShadowLedger", [ledger, registry]);
    await beginNextHour(chain);
    for (const member of QUORUM) await start(member);
  });
  after(async () => {
    await Promise.all(nodes.map((node) => node.close()));
    rmSync(folder, { recursive: true });
  });

  it("costs nothing until the DAO takes it into shadow, and the page says so", async () => {
    await finishRound();
    expect(await onPage()).to.deep.equal({
      model: "fake-0.8",
      modelHash: CANDIDATE,
      inShadow: false,
      records: [],
    });
  });

  it("is judged a day later on the committee's events, across a restart, and moves no score", async () => {
    const { suite, oracle, marketIds, connection } = chain;
    await suite.registry.propose(CANDIDATE, SCHEMA_HASH, "card");
    await suite.registry.startShadow(CANDIDATE, SCHEMA_HASH, "card");
    const round = await beginNextHour(chain);
    await finishRound();
    const [{ score }] = await oracle.score(marketIds[0]!);
    expect(score).to.be.below(3_00);
    expect((await recordOf(0)).events).to.equal(0);

    await nodes[0]!.close();
    await beginHourAfter(chain, (await connection.networkHelpers.time.latest()) + DAY);
    await start(0);
    await finishRound();
    await beginNextHour(chain);
    await finishRound();
    const counted = await shadow.queryFilter(shadow.filters.ShadowAccounted());
    expect(counted.map(({ args }) => [args.round, args.marketId])).to.deep.equal(
      marketIds.map((one) => [round, one]),
    );
    const { scoreBps, medianBps } = counted[0]!.args;
    expect(medianBps).to.equal(score);
    expect(scoreBps).to.be.above(10n * score);
    const { gasUsed } = await counted[0]!.getTransactionReceipt();
    process.stdout.write(`      a commitment and two counted markets: ${gasUsed} gas\n`);

    const [record] = (await onPage())!.records;
    expect(record).to.include({ member: 0, forecasts: 2 });
    expectNearly(record!.brierLoss, (Number(scoreBps) / 1e4) ** 2, 1e-9);
    expectNearly(record!.committeeLoss, (Number(medianBps) / 1e4) ** 2, 1e-9);
  });

  it("counts no forecast twice", async () => {
    await beginNextHour(chain);
    await finishRound();
    expect((await recordOf(0)).events).to.equal(2);
  });
});
