import { expect } from "chai";
import { SigningKey, id, parseEther, parseUnits, toQuantity } from "ethers";
import { network } from "hardhat";
import { createGasWallet } from "../../../../committee/chain/gas-wallet.ts";
import { SendingHealth } from "../../../../committee/chain/sending-health.ts";
import { deliver } from "../../../../committee/jobs/ledger/deliver.ts";
import type { KeepingCall, KeepingDeps } from "../../../../committee/jobs/ledger/types.ts";
import { createPulse, systemClock } from "../../../../committee/lib/clock.ts";
import { messageOf } from "../../../../committee/lib/errors.ts";
import type { Hex } from "../../../../committee/lib/hex.ts";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import { createMetrics } from "../../../../committee/lib/metrics.ts";
import { openSqliteStore } from "../../../../committee/store/sqlite.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { aFeeCap } from "../deleverager/aFeeCap.ts";

const ALWAYS_REVERTS = "0x5f5ffd";

/** Writes 1 into so many new slots, which takes 22,100 gas each. */
const writeSlots = (count: number): string =>
  `0x${Array.from({ length: count }, (_, slot) => `600160${slot.toString(16).padStart(2, "0")}55`).join("")}`;

/** A node behind geth's cap on fees at this base fee, and a call for each number of slots. */
async function setUp(gwei: string, slots: readonly number[]) {
  const { ethers, networkHelpers, provider } = await network.create();
  const multicall = await (await ethers.deployContract("Multicall3")).getAddress();
  const rpc = hardhatRpc(provider, undefined, aFeeCap().tamper);
  const wallet = createGasWallet(new SigningKey(id("gas")), 31_337, rpc, openSqliteStore(":memory:"));
  await networkHelpers.setBalance(wallet.address, parseEther("100"));

  const calls: KeepingCall[] = [];
  for (const [index, count] of slots.entries()) {
    const target: Hex = `0x${String(index + 1).repeat(40)}`;
    await networkHelpers.setCode(target, writeSlots(count));
    calls.push({ job: "settle", target, data: "0x", gas: 30_000n * BigInt(count), about: { index } });
  }

  await ethers.provider.send("hardhat_setNextBlockBaseFeePerGas", [toQuantity(parseUnits(gwei, "gwei"))]);
  await networkHelpers.mine();

  const waiting = { clock: systemClock, heads: createPulse(), pollMs: 10, stageMs: 10 };
  const telling = { log: silentLogger, metrics: createMetrics("test"), signal: new AbortController().signal };
  const sending = new SendingHealth(systemClock);
  const deps = { ...waiting, ...telling, sending, rpc, wallet, contracts: { multicall }, maxGas: 5_000_000n };

  return {
    calls,
    sending,
    wallet,
    provider,
    networkHelpers,
    deliver: (some: readonly KeepingCall[], overrides: Partial<KeepingDeps> = {}) =>
      deliver(some, 1n, { ...deps, ...overrides } as unknown as KeepingDeps),
    readMade: () =>
      Promise.all(
        calls.map(async ({ target }) => BigInt(await ethers.provider.getStorage(target, 0)) === 1n),
      ),
  };
}

describe("The ledger's calls behind a client's cap on fees", function () {
  this.timeout(60_000);

  it("go in one transaction where that fits", async () => {
    const { calls, deliver, readMade } = await setUp("100", [20, 20, 20, 20]);

    expect(await deliver(calls)).to.deep.equal({ outcome: "mined", sent: calls, refused: 0 });
    expect(await readMade()).to.deep.equal([true, true, true, true]);
  });

  it("are halved until they fit, and only those that were made count as sent", async () => {
    const { calls, deliver, readMade } = await setUp("500", [20, 20, 20, 20]);

    expect((await deliver(calls)).sent).to.deep.equal(calls.slice(0, 2));
    expect(await readMade()).to.deep.equal([true, true, false, false]);
  });

  it("fail no check where their parts fit", async () => {
    const { calls, deliver, sending } = await setUp("800", [30, 30]);

    expect((await deliver(calls)).sent).to.deep.equal(calls.slice(0, 1));
    expect(sending.describe()).to.equal(false);
  });

  it("do without the margin of a single call", async () => {
    const { calls, deliver, readMade } = await setUp("800", [45]);

    expect((await deliver(calls)).outcome).to.equal("mined");
    expect(await readMade()).to.deep.equal([true]);
  });

  it("pass a call that cannot fit, and name the cap once nothing else is left", async () => {
    const { calls, deliver, readMade, sending } = await setUp("800", [90, 10]);

    expect((await deliver(calls)).sent).to.deep.equal(calls.slice(1));
    expect(await deliver(calls.slice(0, 1)).catch(messageOf)).to.include("--rpc.txfeecap");
    expect(await readMade()).to.deep.equal([false, true]);
    expect(sending.describe()).to.include("--rpc.txfeecap");
  });
});

describe("A call of the ledger that reverts in its block", () => {
  it("does not count as mined", async () => {
    const { calls, deliver, wallet, provider, networkHelpers } = await setUp("1", [2]);
    await provider.request({ method: "evm_setAutomine", params: [false] });

    // The state changes between simulation and block, as when another keeper is first.
    const sendWhenIdle: typeof wallet.sendWhenIdle = async (...call) => {
      const sent = await wallet.sendWhenIdle(...call);
      await networkHelpers.setCode(calls[0]!.target, ALWAYS_REVERTS);
      await networkHelpers.mine();

      return sent;
    };

    expect((await deliver(calls, { wallet: { ...wallet, sendWhenIdle } })).outcome).to.equal("reverted");
  });
});
