import { expect } from "chai";
import { DEFAULT_FEE_CAP } from "../../../committee/chain/fee-cap.ts";
import { sendAndWait } from "../../../committee/chain/send.ts";
import type { Outgoing, SendDeps } from "../../../committee/chain/send.ts";
import { SendingHealth } from "../../../committee/chain/sending-health.ts";
import { openSqliteStore } from "../../../committee/store/sqlite.ts";
import { GWEI, Mempool, settle } from "./aMempool.ts";

const NEVER_MINED = 10n ** 9n * GWEI;

const aCall = (byte: string, gas: bigint, priority: Outgoing["priority"]): Outgoing => ({
  to: `0x${byte.repeat(20)}`,
  data: `0x${byte}`,
  gas,
  priority,
  needsAllGas: true,
  waitBlocks: 1,
});

const REPORT: Outgoing = { ...aCall("0a", 400_000n, "report"), round: 1n };
const ORDER: Outgoing = { ...aCall("0b", 1_500_000n, "order"), marketId: "0xaa" };
const LEDGER = aCall("0c", 3_000_000n, "idle");
const HOOK = aCall("0d", 300_000n, "idle");
const BATCH = aCall("0e", 400_000n, "replace");

describe("A transaction that waits at an account's nonce", () => {
  const { signal } = new AbortController();
  let pool: Mempool;
  let deps: SendDeps;
  let sending: SendingHealth;
  let nowMs: number;

  beforeEach(() => {
    nowMs = 0;
    pool = new Mempool();
    pool.feeCap = DEFAULT_FEE_CAP;
    sending = new SendingHealth({ now: () => nowMs });
    deps = { ...pool.start(), sending };
  });

  const send = async (call: Outgoing): Promise<string> =>
    (await pool.mineUntil(sendAndWait(call, deps, signal))).outcome;

  /** Sends the call once in each block, until it is mined. */
  async function keepSending(call: Outgoing, blocks: number): Promise<string> {
    let outcome = "";
    for (let block = 0; block < blocks && outcome !== "mined"; block++) {
      outcome = await send(call);
      pool.mine();
      nowMs += 12_000;
    }
    return outcome;
  }

  async function leaveWaiting(call: Outgoing, gwei: bigint): Promise<void> {
    Object.assign(pool, { baseFee: gwei * GWEI, minedTip: NEVER_MINED });
    expect(await send(call)).to.equal("pending");
  }

  for (const [name, call, sentAt, risenTo] of [
    ["batch of the ledger", LEDGER, 260n, 320n],
    ["order", ORDER, 450n, 800n],
  ] as const)
    it(`holds up no hook if it is a ${name} that the cap keeps out of every block`, async () => {
      await leaveWaiting(call, sentAt);

      Object.assign(pool, { baseFee: risenTo * GWEI, minedTip: GWEI });

      expect(await keepSending(HOOK, 2)).to.equal("mined");
    });

  it("holds up a hook while it fits the cap, and fails the check for as long as it does so", async () => {
    await leaveWaiting(ORDER, 10n);

    expect(await keepSending(HOOK, 50)).to.equal("busy");
    expect(pool.waiting.get(0)?.data).to.equal(ORDER.data);
    expect(sending.describe()).to.include("but no block has");
  });

  it("gives way to a report if it is an order that blocks leave out, and that cannot be raised within the cap", async () => {
    await leaveWaiting(ORDER, 560n);
    Object.assign(pool, { suggestedTip: 3n * GWEI, minedTip: 3n * GWEI });

    expect(await send(REPORT)).to.equal("pending");
    expect(pool.waiting.get(0)?.data).to.equal(ORDER.data);
    expect(await keepSending({ ...REPORT, waitBlocks: 3 }, 5)).to.equal("mined");
  });

  it("does not give way if it is an order that only one block has left out, however many calls ask", async () => {
    await leaveWaiting(ORDER, 560n);

    for (let call = 0; call < 5; call++)
      expect((await sendAndWait(HOOK, deps, signal)).outcome).to.equal("busy");
  });

  it("does not give way if it is an order whose newest price no block has left out", async () => {
    Object.assign(pool, { baseFee: 400n * GWEI, minedTip: 20n * GWEI });
    const order = sendAndWait({ ...ORDER, waitBlocks: 10 }, deps, signal);
    await settle();
    for (let block = 0; block < 3; block++) {
      pool.mine();
      await settle();
    }

    expect(await send(HOOK)).to.equal("busy");
    expect((await pool.mineUntil(order)).outcome).to.equal("mined");
  });

  it("fails no check if a private mempool dropped it an hour ago", async () => {
    pool.isPrivate = true;
    await leaveWaiting(REPORT, 10n);
    pool.waiting.clear();
    pool.minedTip = GWEI;
    nowMs += 3_600_000;

    const hook = sendAndWait(HOOK, deps, signal);
    await settle();
    await sendAndWait(LEDGER, deps, signal);

    expect(sending.describe()).to.equal(false);
    await pool.mineUntil(hook);
  });

  it("keeps its nonce across a restart if it is an order that went behind a report", async () => {
    const store = openSqliteStore(":memory:");
    deps = pool.start(store);
    await leaveWaiting(REPORT, 300n);
    await send({ ...ORDER, gas: 1_750_000n });

    deps = pool.start(store);
    await send({ ...REPORT, round: 2n });
    pool.include(pool.waiting.get(0)!);
    await send({ ...REPORT, round: 3n });

    expect(pool.waiting.get(1)?.data).to.equal(ORDER.data);
  });

  it("sets no price for the keeper's next batch if it is lost and below the base fee", async () => {
    Object.assign(pool, { baseFee: 20n * GWEI, minedTip: NEVER_MINED, isPrivate: true });
    await keepSending({ ...BATCH, mostWeiPerGas: 120n * GWEI }, 20);
    const { maxFeePerGas, maxPriorityFeePerGas } = pool.waiting.get(0)!;

    pool.waiting.clear();
    Object.assign(pool, { baseFee: maxFeePerGas! + 10n * GWEI, minedTip: GWEI });

    expect(await send({ ...BATCH, mostWeiPerGas: pool.baseFee + maxPriorityFeePerGas! })).to.equal("mined");
  });
});
