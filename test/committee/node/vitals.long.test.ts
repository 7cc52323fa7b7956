import { expect } from "chai";
import { parseEther, toBeHex } from "ethers";
import { ChainError } from "../../../committee/chain/errors.ts";
import { HOME_LANE } from "../../../committee/chain/nonces.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { toJson } from "../../../committee/lib/json.ts";
import { RemoteKey } from "../../../committee/lib/keys/keys.ts";
import { createMetrics } from "../../../committee/lib/metrics.ts";
import type { RunningNode } from "../../../committee/node/running-node.ts";
import { openSqliteStore } from "../../../committee/store/sqlite.ts";
import { eventually, gasKey, startMember } from "../../fixtures/committee/aCommittee.ts";
import { deployKeptChain, nextHour } from "../../fixtures/committee/aKeptCommittee.ts";
import type { KeptChain } from "../../fixtures/committee/aKeptCommittee.ts";
import { hardhatEndpoint } from "../../fixtures/committee/hardhatEndpoint.ts";
import { createMemoryHub } from "../../fixtures/committee/memoryHub.ts";
import { testClock } from "../../fixtures/committee/testClock.ts";

const SIGNER = lowerHex(toBeHex(0x51, 20));

/** What the endpoint refuses. */
const INPUTS: Readonly<Record<string, RegExp>> = {
  "the balance": /^eth_getBalance/,
  "the tips": /^eth_(maxPriorityFeePerGas|feeHistory)/,
  "the count of transactions": /^eth_getTransactionCount/,
  "the receipts": /^eth_getTransactionReceipt/,
  "the contracts": /^eth_call/,
  "the events": /^eth_getLogs/,
};

describe("A member's vital signs", function () {
  this.timeout(600_000);
  const { address } = gasKey(0);
  const metrics = createMetrics("member");
  const store = openSqliteStore(":memory:");
  const world = { refuses: /^$/, isSignerDown: false, isStoreDown: false, skippedMs: 0, ether: 100 };
  let chain: KeptChain;
  let node: RunningNode;

  const findCheck = (name: string) => node.checks().find((check) => check.name === name);
  const readMetric = async (name: string): Promise<string | undefined> =>
    new RegExp(`^${name}\\{.*${address}.* (\\S+)$`, "im").exec(await metrics.text())?.[1];

  /** Lets the node read its signs again and again until the condition holds. */
  const untilRead = (what: string, holds: () => Promise<boolean>): Promise<void> =>
    eventually(what, async () => {
      if (await holds()) return true;

      world.skippedMs += 61_000;
      await chain.connection.networkHelpers.mine();
      await testClock.pass(1_000);
      return false;
    });

  /** Changes what the signs must show: the node has sent a transaction, its balance is another, and its signer turns. */
  async function changeSigns(): Promise<void> {
    const { ethers, networkHelpers } = chain.connection;
    const sent = await (await ethers.getImpersonatedSigner(address)).sendTransaction({ to: address });
    const fees = { maxFeePerGas: 1n, maxPriorityFeePerGas: 1n };
    store.recordSent({ round: 1n, nonce: sent.nonce, hash: lowerHex(sent.hash), ...fees }, HOME_LANE);

    await networkHelpers.setBalance(address, parseEther(String(++world.ether)));
    world.isSignerDown = !world.isSignerDown;
  }

  async function expectSigns(hasBalance = true): Promise<void> {
    await untilRead("the other signs follow", async () => {
      const balance = await readMetric("breakwater_gas_balance");
      const hasRounds = (await readMetric("breakwater_gas_rounds_left")) !== undefined;

      return (
        balance === (hasBalance ? String(world.ether) : undefined) &&
        hasRounds === hasBalance &&
        findCheck("signer")?.ok === !world.isSignerDown
      );
    });

    expect(findCheck("gas")?.ok).to.equal(hasBalance);
  }

  before(async () => {
    chain = await deployKeptChain();
    await chain.connection.networkHelpers.setBalance(SIGNER, parseEther("100"));

    const endpoint = hardhatEndpoint(chain.connection.provider, undefined, (method, params) => {
      if (world.refuses.test(`${method} ${JSON.stringify(params)}`))
        throw new ChainError("RPC_REFUSED", "This method is switched off.");
    });
    const send = (): Promise<unknown> =>
      world.isSignerDown ? Promise.reject(new Error("The signer is down.")) : Promise.resolve([SIGNER]);
    const sentAt: typeof store.sentAt = (...key) => {
      if (world.isStoreDown) throw new Error("The disk has failed.");
      return store.sentAt(...key);
    };

    node = await startMember(chain, 0, {
      hub: createMemoryHub(),
      config: { ledger: { address: await chain.ledger.getAddress() } },
      parts: {
        metrics,
        store: { ...store, sentAt },
        endpoints: [endpoint],
        clock: { now: () => testClock.now() + world.skippedMs, sleep: testClock.sleep.bind(testClock) },
        hooksKey: new RemoteKey(SIGNER, { url: "http://signer", send }),
      },
    });
  });

  afterEach(() => {
    world.refuses = /^$/;
    world.isStoreDown = false;
  });
  after(() => node.close());

  for (const [input, refuses] of Object.entries(INPUTS))
    it(`stay while ${input} cannot be read`, async () => {
      world.refuses = refuses;
      await changeSigns();

      await expectSigns(input !== "the balance");
    });

  it("keep their last values while no block can be read, beside a check that says so", async () => {
    world.refuses = /^eth_(getBlockByNumber|blockNumber)/;
    await untilRead("the old head is told", () => Promise.resolve(findCheck("head")?.ok === false));

    await expectSigns();
  });

  it("stay while the store cannot be read", async () => {
    world.isStoreDown = true;
    await changeSigns();

    await expectSigns();
    expect(toJson(node.status())).to.contain('"unmeasured":"The disk has failed."');
  });

  it("stay while the ledger cannot be read, which is told until it can be", async () => {
    world.refuses = new RegExp(`^eth_call.*${(await chain.ledger.getAddress()).slice(2)}`, "i");
    await nextHour(chain);
    await eventually("the failure is told", () => findCheck("keeper")?.ok === false);

    await changeSigns();
    await expectSigns();

    world.refuses = /^$/;
    await untilRead("the failure is over", () => Promise.resolve(findCheck("keeper")?.ok !== false));
  });
});
