import { expect } from "chai";
import { readFees } from "../../../committee/chain/fees.ts";
import { sendAndWait, sendPatiently, UNTIL_CALLED_OFF_MS } from "../../../committee/chain/send.ts";
import type { Outgoing, SendDeps, SendResult } from "../../../committee/chain/send.ts";
import { openSqliteStore } from "../../../committee/store/sqlite.ts";
import { GWEI, Mempool, settle } from "./aMempool.ts";

const { signal } = new AbortController();
const CALL = { to: `0x${"0a".repeat(20)}`, gas: 100_000n } as const;
const REPORT: Outgoing = { ...CALL, data: "0x01", round: 1n, priority: "report" };
const ORDER: Outgoing = { ...CALL, data: "0x02", priority: "order", marketId: "0xaa" };
const CHORE: Outgoing = { ...CALL, data: "0x03", round: 1n, priority: "idle" };
const BATCH: Outgoing = { ...CALL, data: "0x04", round: 1n, priority: "replace", waitBlocks: 1 };
const NEVER_MINED = 10_000n * GWEI;

let pool: Mempool;
let deps: SendDeps;

const send = (outgoing: Outgoing): Promise<SendResult> => pool.mineUntil(sendAndWait(outgoing, deps, signal));
const listTips = (): bigint[] => pool.accepted.map(({ maxPriorityFeePerGas }) => maxPriorityFeePerGas!);
const listMined = (): string[] => pool.mined.map(({ data }) => data);

/** Sends a fresh batch with each block, as the keeper does. Resolves with the number of blocks that it took. */
async function sendUntilMined(): Promise<number> {
  for (let blocks = 1; blocks <= 40; blocks++) if ((await send(BATCH)).outcome === "mined") return blocks;
  return Infinity;
}

describe("sendAndWait", () => {
  beforeEach(() => {
    pool = new Mempool();
    deps = pool.start();
  });

  it("tells mined from reverted, and what was paid", async () => {
    expect(await send(REPORT)).to.include({ outcome: "mined", gasUsed: 21_000n, paidWei: 126_000n * GWEI });
    pool.reverts = true;
    expect(await send(REPORT)).to.include({ outcome: "reverted", txHash: pool.mined[1]!.hash });
  });

  it("needs four requests for a transaction that is in the next block", async () => {
    const fees = await readFees(1, pool.rpc, signal);
    pool.requests.length = 0;
    await send({ ...BATCH, fees });
    expect(pool.requests).to.have.length(4);
  });

  it("polls where no heads are followed", async () => {
    const sending = sendAndWait(REPORT, { ...deps, pollMs: 1 }, signal);
    await settle();
    pool.include(pool.accepted[0]!);
    expect((await sending).outcome).to.equal("mined");
  });

  for (const isPrivate of [false, true]) {
    it(`passes twice the suggested tip in four blocks, in a ${isPrivate ? "private" : "public"} mempool`, async () => {
      Object.assign(pool, { isPrivate, minedTip: 2n * GWEI });
      expect(await sendUntilMined()).to.equal(4);
      expect((await send({ ...CHORE, waitBlocks: 4 })).outcome).to.equal("mined");
    });
  }

  it("raises a tip of nothing, whether it waits or is refused", async () => {
    Object.assign(pool, { suggestedTip: 0n, minedTip: 1n });
    expect(await sendUntilMined()).to.equal(2);
    Object.assign(pool, { acceptedTip: GWEI, minedTip: GWEI });
    expect((await send({ ...CHORE, waitBlocks: 1 })).outcome).to.equal("mined");
  });

  it("follows a base fee that has left the transaction behind", async () => {
    pool.minedTip = NEVER_MINED;
    await send(BATCH);
    Object.assign(pool, { baseFee: 50n * GWEI, minedTip: GWEI });
    expect(await sendUntilMined()).to.equal(1);
  });

  for (const hasStore of [true, false]) {
    it(`outbids its own transaction after a restart ${hasStore ? "with" : "without"} the store`, async () => {
      const store = openSqliteStore(":memory:");
      deps = pool.start(store);
      pool.minedTip = 5n * GWEI;
      for (let block = 0; block < 4; block++) await send(BATCH);

      deps = hasStore ? pool.start(store) : pool.start();
      expect(await sendUntilMined()).to.be.at.most(4);
    });
  }

  it("begins the next batch at the tip that was needed, at most twice the suggestion, and lets that fade", async () => {
    pool.minedTip = 8n * GWEI;
    await sendUntilMined();
    pool.minedTip = GWEI;
    await send(BATCH);
    expect(listTips().at(-1)).to.equal(2n * GWEI);

    for (let batch = 0; batch < 40; batch++) await send(BATCH);
    expect(listTips().at(-1)).to.equal(GWEI);
  });

  it("offers no more than the transaction is worth, and sends what was lost again", async () => {
    const batch = { ...BATCH, mostWeiPerGas: 7n * GWEI };
    expect((await send({ ...BATCH, mostWeiPerGas: 4n * GWEI })).outcome).to.equal("busy");

    pool.minedTip = NEVER_MINED;
    for (let block = 0; block < 4; block++) await send(batch);
    expect((await send(batch)).outcome).to.equal("busy");
    expect(listTips().at(-1)).to.be.within((3n * GWEI) / 2n, 2n * GWEI);

    pool.waiting.clear();
    await send(batch);
    expect(pool.waiting.size).to.equal(1);
  });

  it("stops raising at 16 times the suggestion where no worth is stated", async () => {
    pool.minedTip = NEVER_MINED;
    expect((await send({ ...REPORT, waitBlocks: 40 })).outcome).to.equal("pending");
    expect(listTips().at(-1)).to.equal(16n * GWEI);
  });

  it("knows an earlier batch that is mined, but takes no other call's receipt for a report's", async () => {
    const overtake = async (first: Outgoing, second: Outgoing): Promise<SendResult> => {
      await send({ ...first, waitBlocks: 1 });
      const sending = sendAndWait(second, deps, signal);
      await settle();
      pool.include(pool.accepted.at(-2)!);
      return pool.mineUntil(sending);
    };
    pool.minedTip = NEVER_MINED;

    expect(await overtake(BATCH, { ...BATCH, data: "0x05" })).to.include({
      outcome: "mined",
      txHash: pool.accepted[0]!.hash,
      isEarlierCall: true,
    });
    expect((await overtake(CHORE, REPORT)).outcome).to.equal("pending");
  });

  it("is busy behind a transaction that was given up, and raises that one", async () => {
    pool.minedTip = (5n * GWEI) / 4n;
    await send({ ...REPORT, waitBlocks: 1 });
    expect((await send(CHORE)).outcome).to.equal("busy");
    pool.mine();
    expect(listMined()).to.deep.equal([REPORT.data]);
  });

  for (const situation of [
    "in a public mempool",
    "in a private mempool",
    "after a restart",
    "in a private mempool after a restart",
  ]) {
    it(`puts a report behind a stuck order and raises both, ${situation}`, async () => {
      const store = openSqliteStore(":memory:");
      deps = pool.start(store);
      Object.assign(pool, { isPrivate: situation.includes("private"), minedTip: 2n * GWEI });
      await send({ ...ORDER, waitBlocks: 1 });
      if (situation.includes("restart")) deps = pool.start(store);

      expect((await send(REPORT)).outcome).to.equal("mined");
      expect(listMined()).to.deep.equal([ORDER.data, REPORT.data]);
    });
  }

  it("lets an order take the place of a report", async () => {
    pool.minedTip = 2n * GWEI;
    await send({ ...REPORT, waitBlocks: 1 });
    await send(ORDER);
    expect(listMined()).to.deep.equal([ORDER.data]);
  });

  it("gives up an order that a private mempool never mines", async () => {
    Object.assign(pool, { isPrivate: true, minedTip: NEVER_MINED });
    await send({ ...ORDER, waitBlocks: 25 });
    pool.waiting.clear();
    pool.minedTip = GWEI;

    await send(REPORT);
    expect(listMined()).to.deep.equal([REPORT.data]);
  });
});

describe("sendPatiently", () => {
  beforeEach(async () => {
    pool = new Mempool();
    deps = pool.start();
    pool.minedTip = 2n * GWEI;
    await send({ ...REPORT, waitBlocks: 1 });
  });

  it("asks again with every block while something waits, and replaces nothing", async () => {
    const result = await pool.mineUntil(sendPatiently(CHORE, UNTIL_CALLED_OFF_MS, deps, signal));
    expect(result.outcome).to.equal("mined");
    expect(listMined()).to.deep.equal([REPORT.data, CHORE.data]);
  });

  it("is busy when its time is over", async () => {
    expect((await sendPatiently(CHORE, 1, deps, signal)).outcome).to.equal("busy");
  });

  it("gives up when it is called off", async () => {
    const stop = new AbortController();
    const sending = sendPatiently(CHORE, UNTIL_CALLED_OFF_MS, deps, stop.signal).catch(
      (error: unknown) => error,
    );
    await settle();
    stop.abort();
    expect(await sending).to.have.property("name", "AbortError");
  });
});
