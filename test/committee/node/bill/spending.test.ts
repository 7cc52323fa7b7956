import { expect } from "chai";
import { toBeHex, toQuantity } from "ethers";
import { systemClock, withDeadline } from "../../../../committee/lib/clock.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { createMetrics } from "../../../../committee/lib/metrics.ts";
import { Spending } from "../../../../committee/node/bill/spending.ts";
import { readGasAccount } from "../../../../committee/node/gas-account.ts";
import { openSqliteStore } from "../../../../committee/store/sqlite.ts";

const GWEI = 10n ** 9n;
const HOUR_MS = 3_600_000;
const ESTIMATED_GAS = 100_000n;
const { signal } = new AbortController();

/** An account that always holds 0.1 ether, at 1 gwei. By the estimate, that pays for 1,000 rounds. */
async function anAccount(endpoint = { isDown: false }) {
  const store = openSqliteStore(":memory:");
  const receipts = new Map<unknown, object>();
  let now = 0;
  let nonce = 7;

  const answer = (method: string, hash: unknown): unknown =>
    ({
      eth_getBalance: toQuantity(10n ** 17n),
      eth_getBlockByNumber: { baseFeePerGas: "0x0" },
      eth_maxPriorityFeePerGas: toQuantity(GWEI),
      eth_getTransactionCount: toQuantity(nonce),
    })[method] ??
    receipts.get(hash) ??
    null;
  const rpc = {
    send: (method: string, [hash]: readonly unknown[]) =>
      endpoint.isDown && method === "eth_getTransactionReceipt"
        ? Promise.reject(new Error("Down."))
        : Promise.resolve(answer(method, hash)),
  };

  const payer = { address: lowerHex(toBeHex(1, 20)), chainId: 1, rpc, largestGas: 0n };
  const spending = new Spending({ ...payer, store, lane: "own", clock: { ...systemClock, now: () => now } });
  const readRoundCost = () => spending.readRoundCost(3_600n, signal);
  const read = () =>
    readGasAccount({ ...payer, readRoundCost }, ESTIMATED_GAS, createMetrics("test"), signal);
  await read();

  /** Each hour has one transaction. Without a receipt, it is one that the operator has sent by hand. */
  return async (hours: number, receipt?: object): Promise<object> => {
    for (let hour = 0; hour < hours; hour++) {
      const hash = lowerHex(toBeHex(nonce, 32));
      if (receipt !== undefined) {
        store.recordSent({ round: 1n, nonce, hash, maxFeePerGas: GWEI, maxPriorityFeePerGas: GWEI }, "own");
        receipts.set(hash, { effectiveGasPrice: toQuantity(GWEI), ...receipt });
      }

      nonce++;
      now += HOUR_MS;
      await read();
    }

    return read();
  };
}

describe("The rounds that a gas account still pays for", () => {
  it("follow what the node really spends, and forget it after a week", async () => {
    const pass = await anAccount();

    expect(await pass(48, { gasUsed: toQuantity(1_000_000) })).to.include({ roundsLeft: 100 });
    expect(await pass(168, { gasUsed: toQuantity(200_000) })).to.include({ roundsLeft: 500 });
  });

  it("do not grow while its receipts cannot be read, and catch up afterwards", async () => {
    const endpoint = { isDown: false };
    const pass = await anAccount(endpoint);
    await pass(48, { gasUsed: toQuantity(1_000_000) });

    endpoint.isDown = true;
    expect(await pass(48, { gasUsed: toQuantity(1_000_000) })).to.include({
      roundsLeft: 100,
      unmeasured: "Down.",
    });

    endpoint.isDown = false;
    expect(await pass(0))
      .to.include({ roundsLeft: 100 })
      .and.not.have.property("unmeasured");
  });

  it("count a rollup's fee for data", async () => {
    const pass = await anAccount();

    expect(await pass(24, { gasUsed: toQuantity(100_000), l1Fee: toQuantity(300_000n * GWEI) })).to.include({
      roundsLeft: 250,
    });
  });

  it("follow the estimate while the node has spent nothing, and are not held up by its operator's transactions", async () => {
    const pass = await anAccount();

    expect(await pass(24)).to.include({ roundsLeft: 1_000 });
    expect(await pass(24, { gasUsed: toQuantity(1_000_000) })).to.include({ roundsLeft: 200 });
  });
});

describe("A gas account whose price of gas cannot be read", () => {
  it("is unread once its deadline has passed, so that other accounts can be shown", async () => {
    const send = (_: string, __: unknown, until: AbortSignal) => systemClock.sleep(HOUR_MS, until);
    const payer = { address: lowerHex(toBeHex(1, 20)), chainId: 1, rpc: { send }, largestGas: 0n };

    const account = await withDeadline(systemClock, 1, signal, (until) =>
      readGasAccount(payer, ESTIMATED_GAS, createMetrics("test"), until),
    );
    expect(account).to.have.property("unread");
  });

  it("shows its balance, and no number of rounds", async () => {
    const send = (method: string): Promise<string> =>
      method === "eth_getBalance"
        ? Promise.resolve(toQuantity(10n ** 17n))
        : Promise.reject(new Error("Down."));
    const payer = { address: lowerHex(toBeHex(1, 20)), chainId: 1, rpc: { send }, largestGas: 0n };

    expect(await readGasAccount(payer, ESTIMATED_GAS, createMetrics("test"), signal))
      .to.include({ balance: "0.1", unread: "Down." })
      .and.not.have.property("roundsLeft");
  });
});
