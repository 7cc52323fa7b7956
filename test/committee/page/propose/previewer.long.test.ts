import { expect } from "chai";
import { Interface, parseEther, toBeHex } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import { ChainError } from "../../../../committee/chain/errors.ts";
import type { PoolConfig } from "../../../../committee/config.ts";
import type { ProposalForm } from "../../../../committee/page/propose/types.ts";
import { DAO_KINDS, deployExistingDao } from "../../../fixtures/anExistingDao.ts";
import type { Tamper } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { STORIES, aLendingPool } from "../../pool/aLendingPool.ts";
import { aPoolConfig } from "../timeline/aTimelineReader.ts";
import { CONDITION_CREATION } from "../../../../committee/proposing/unnamed-values.ts";
import { ensureCreate2Factory } from "../../../../scripts/planning/create2-factory.ts";
import { aPacedPage } from "./aPacedPage.ts";
import type { PacedPage } from "./aPacedPage.ts";
import { aProposingPage } from "./aProposingPage.ts";
import type { ProposingPage } from "./aProposingPage.ts";

/** Enough for two new shared blocks. */
const VISITORS = 50;
const ASSETS = ["WETH", "USDC", "DAI"];

const CONFIGURE = "function configureReserveAsCollateral(address, uint256, uint256, uint256)";
const CONFIGURATOR = new Interface([
  CONFIGURE,
  "function setSupplyCap(address, uint256)",
  "function setReserveFreeze(address, bool)",
]);

const refuseLongSpans: Tamper = (method, [filter]) => {
  if (method !== "eth_getLogs") return;

  const { fromBlock, toBlock } = filter as { readonly fromBlock: string; readonly toBlock: string };
  if (Number(toBlock) - Number(fromBlock) >= 10)
    throw new ChainError("RPC_REFUSED", "up to a 10 block range");
};

const anAccount = (number: number): string => toBeHex((0xa1n << 152n) + BigInt(number), 20);

describe("Previews on the real Aave, behind a node's pacing", function () {
  this.timeout(900_000);
  let connection: NetworkConnection;
  let dao: Awaited<ReturnType<typeof deployExistingDao>>;
  let governor: string;
  let token: string;
  let pools: PoolConfig[];
  let page: PacedPage;
  let tamper: Tamper | undefined;

  const pay = (visitor: number): string => `pay ${visitor + 1} ${token} to ${anAccount(1_000 + visitor)}`;
  const changePool = (visitor: number): string => {
    const asset = ASSETS[visitor % ASSETS.length]!;

    return visitor % 2 === 0
      ? `${asset}'s LTV to ${10 + visitor} %`
      : `${asset}'s supply cap to ${visitor}000000`;
  };
  const aDraft = (line: string, visitor: number): Partial<ProposalForm> => ({
    title: `Draft ${visitor}`,
    lines: [line],
    account: anAccount(visitor),
  });

  before(async () => {
    const world = await aLendingPool(STORIES.slice(0, 1));
    connection = world.connection;

    dao = await deployExistingDao(connection, DAO_KINDS[3]!);
    const paid = await connection.ethers.deployContract("DemoToken", ["Token", "TKN", 18]);
    await paid.mint(dao.timelock, parseEther("1000"));
    await world.aave.acl.addPoolAdmin(dao.timelock);
    await ensureCreate2Factory(dao.proposer);
    await dao.proposer.sendTransaction(CONDITION_CREATION);
    await connection.networkHelpers.mine(10_000);

    governor = await dao.governor.getAddress();
    token = await paid.getAddress();
    pools = aPoolConfig(await world.aave.pool.getAddress()) as PoolConfig[];
  });

  beforeEach(async () => {
    tamper = undefined;
    page = await aPacedPage(connection, governor, { pools, tamper: (...request) => tamper?.(...request) });
  });

  afterEach(() => page.close());

  const CROWDS: readonly (readonly [string, (visitor: number) => string, Tamper?])[] = [
    ["payments", pay],
    ["changes of the pool", changePool],
    ["drafts on a free plan", (visitor) => (visitor % 2 === 0 ? changePool : pay)(visitor), refuseLongSpans],
  ];

  for (const [name, writeLine, limit] of CROWDS)
    it(`serve twelve different ${name} a minute with four requests a second, while blocks keep coming`, async () => {
      tamper = limit;

      const ask = async (visitor: number): Promise<void> => {
        await connection.networkHelpers.mine();
        expect((await page.preview(aDraft(writeLine(visitor), visitor))).failure).to.equal(null);
      };

      // The first ones use up the requests that were saved up.
      for (let visitor = 0; visitor < 3; visitor++) await ask(visitor);
      const began = { time: page.clock.time, requests: page.requests.length };
      for (let visitor = 3; visitor < 3 + VISITORS; visitor++) await ask(visitor);

      const seconds = (page.clock.time - began.time) / 1_000;
      const requests = page.requests.length - began.requests;
      console.log(
        `      ${((60 * VISITORS) / seconds).toFixed(1)} a minute, with ${(requests / VISITORS).toFixed(1)} requests each`,
      );

      expect(requests / VISITORS).to.be.at.most(20);
      expect(requests).to.be.at.most(4 * seconds);
    });

  it("say the same after other drafts as on a page that has seen none", async () => {
    const lines = [pay(0), changePool(0), "freeze USDC", pay(1), changePool(1), pay(5_000), changePool(2)];
    const unused: ProposingPage[] = [];

    try {
      // Each deploys a contract, so all must be there before the first preview.
      while (unused.length < lines.length) unused.push(await aProposingPage(connection, governor, { pools }));

      for (const [visitor, line] of lines.entries()) {
        const draft = aDraft(line, visitor);
        expect(await page.preview(draft), line).to.deep.equal(await unused[visitor]!.preview(draft));
      }
    } finally {
      await Promise.all(unused.map((one) => one.close()));
    }
  });

  it("stay at one block while they follow each other, and take the newest after a pause", async () => {
    const readBlock = async (visitor: number): Promise<number> => {
      await connection.networkHelpers.mine();
      return (await page.preview(aDraft(pay(visitor), visitor))).block.number;
    };

    const first = await readBlock(0);
    expect(await readBlock(1)).to.equal(first);

    page.clock.time += 20_000;
    expect(await readBlock(2)).to.equal(first + 2);
  });

  it("move to the newest block if the endpoint has pruned the shared one", async () => {
    const { block } = await page.preview(aDraft(pay(0), 0));
    const { hash } = (await connection.ethers.provider.getBlock(block.number))!;
    await connection.networkHelpers.mine();

    tamper = (_, params) => {
      if (JSON.stringify(params).includes(hash!)) throw new ChainError("RPC_REFUSED", "missing trie node");
    };

    for (const [visitor, line] of [pay(1), changePool(0)].entries()) {
      const preview = await page.preview(aDraft(line, visitor));
      expect([preview.block.number, preview.failure]).to.deep.equal([block.number + 1, null]);
    }
  });

  it("move to the newest block if the first request that the endpoint refuses is for an account's code", async () => {
    const { block } = await page.preview(aDraft(pay(0), 0));
    const { hash } = (await connection.ethers.provider.getBlock(block.number))!;

    // After this one, the next payment's plan needs no request at the shared block.
    await connection.networkHelpers.mine();
    await page.preview(aDraft(pay(0), 0));
    await connection.networkHelpers.mine();

    tamper = (_, params) => {
      if (JSON.stringify(params).includes(hash!)) throw new ChainError("RPC_REFUSED", "missing trie node");
    };

    expect((await page.preview(aDraft(pay(1), 1))).block.number).to.equal(block.number + 2);
  });

  it("forget the code of a contract that a reorganisation has removed", async () => {
    const unused = await aProposingPage(connection, governor, { pools });
    const snapshot = await connection.networkHelpers.takeSnapshot();
    const removed = await connection.ethers.deployContract("DemoToken", ["Token", "TKN", 18]);
    const data = removed.interface.encodeFunctionData("transfer", [anAccount(1), 0]);
    const draft = { calls: JSON.stringify([{ to: await removed.getAddress(), data }]) };

    try {
      await page.preview(draft);
      await snapshot.restore();
      await connection.networkHelpers.mine(3);

      expect(await page.preview(draft)).to.deep.equal(await unused.preview(draft));
    } finally {
      await unused.close();
    }
  });

  describe("right after a change on the chain", () => {
    let configure: (name: string, ...values: readonly unknown[]) => Promise<unknown>;
    let encode: (name: string, ...values: readonly unknown[]) => { to: string; data: string };
    let restore: () => Promise<void>;

    beforeEach(async () => {
      const { vote } = await page.preview({ lines: ["WETH's LTV to 30 %"] });
      const { target, data } = vote.calls.at(-1)!;
      const [weth] = CONFIGURATOR.decodeFunctionData("configureReserveAsCollateral", data!).toArray() as [
        string,
      ];
      const [admin] = await connection.ethers.getSigners();
      const snapshot = await connection.networkHelpers.takeSnapshot();

      encode = (name, ...values) => ({
        to: target,
        data: CONFIGURATOR.encodeFunctionData(name, [weth, ...values]),
      });
      configure = (name, ...values) => admin!.sendTransaction(encode(name, ...values));
      restore = () => snapshot.restore();
    });

    afterEach(() => restore());

    /** The preview that follows the change must be the one that a visitor gets after a long pause. */
    async function assertSeen(draft: Partial<ProposalForm>, change: () => Promise<unknown>): Promise<void> {
      const before = await page.preview(draft);
      await change();
      const after = await page.preview(draft);

      page.clock.time += 3_600_000;
      expect(after).to.deep.equal(await page.preview(draft));
      expect(after.block.number).to.be.above(before.block.number);
    }

    const cutLtv = (): Promise<unknown> => configure("configureReserveAsCollateral", 0, 83_00, 105_00);

    it("do not write back an LTV that was cut", () =>
      assertSeen({ lines: ["WETH's liquidation bonus to 6 %"] }, cutLtv));

    it("judge a file of calls by the LTV that was cut", () =>
      assertSeen(
        { calls: JSON.stringify([encode("configureReserveAsCollateral", 80_00, 83_00, 106_00)]) },
        cutLtv,
      ));

    it("name the new value of what they change", () =>
      assertSeen({ lines: ["WETH's supply cap to 9000000"] }, () => configure("setSupplyCap", 8_000_000)));

    it("see a new stop", () =>
      assertSeen({ lines: ["WETH's supply cap to 9000000"] }, () => configure("setReserveFreeze", true)));

    it("see the treasury's new balance", async () => {
      const paid = await connection.ethers.getContractAt("DemoToken", token);

      await assertSeen({ lines: [pay(0)] }, () => paid.mint(dao.timelock, parseEther("1")));
    });

    it("refuse a draft that was just proposed", async () => {
      const draft = { lines: [pay(0)], account: dao.proposer.address };
      const { transaction, refusal } = await page.preview(draft);
      expect(refusal).to.equal(null);

      await dao.proposer.sendTransaction(transaction!);
      expect((await page.preview(draft)).refusal).to.be.a("string");
    });
  });
});
