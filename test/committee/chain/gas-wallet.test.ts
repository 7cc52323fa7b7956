import { expect } from "chai";
import { AbiCoder, SigningKey, Transaction, id } from "ethers";
import type { Endpoint } from "../../../committee/chain/endpoint.ts";
import { ChainError } from "../../../committee/chain/errors.ts";
import { createGasWallet } from "../../../committee/chain/gas-wallet.ts";
import type { SentRecord } from "../../../committee/chain/gas-wallet.ts";
import { refusalOf } from "../../../committee/chain/fees.ts";
import { createRpc } from "../../../committee/chain/rpc.ts";
import { systemClock } from "../../../committee/lib/clock.ts";
import { silentLogger } from "../../../committee/lib/logger.ts";
import { NEVER, aReading, endReadings } from "../../fixtures/endpoints/withProviders.ts";

const GWEI = 10n ** 9n;
const BASE_FEE = 5n * GWEI;
const GAS = 500_000n;

interface Fees {
  readonly max: bigint;
  readonly tip: bigint;
}

interface PoolOptions {
  readonly balance?: bigint;
  /** What waits at the account's next nonce, sent by nobody knows whom. */
  readonly waiting?: Fees;
  /** Answers to what the pool has none of its own for; any other method is unknown to the endpoint. */
  readonly answers?: Readonly<Record<string, unknown>>;
}

const feesOf = ({ maxFeePerGas, maxPriorityFeePerGas }: Transaction): Fees => ({
  max: maxFeePerGas ?? 0n,
  tip: maxPriorityFeePerGas ?? 0n,
});

const refuse = (message: string): never => {
  throw new ChainError("RPC_REFUSED", `a refuses eth_sendRawTransaction: ${message}`);
};

/** An endpoint with a pool that judges as geth's does: by the balance, and by a tenth more than what it replaces. */
class PoolEndpoint implements Endpoint {
  readonly url = "http://a";
  readonly pushes = false;
  readonly onHead = () => undefined;
  readonly close = () => undefined;
  readonly offered: Transaction[] = [];
  readonly #answers: Readonly<Record<string, unknown>>;
  readonly #known = new Set<string>();
  #nonce = 7;
  balance: bigint;
  #waiting: Fees | null;

  constructor({ balance = 10n ** 18n, waiting, answers = {} }: PoolOptions) {
    this.balance = balance;
    this.#waiting = waiting ?? null;
    this.#answers = answers;
  }

  async send(method: string, params: readonly unknown[]): Promise<unknown> {
    await Promise.resolve();
    if (method === "eth_getTransactionCount") return `0x${this.#nonce.toString(16)}`;
    if (method === "eth_getBlockByNumber") return { baseFeePerGas: `0x${BASE_FEE.toString(16)}` };
    if (method === "eth_getTransactionByHash") return this.#known.has(String(params[0])) ? {} : null;
    if (method === "eth_sendRawTransaction") return this.#take(Transaction.from(String(params[0])));
    return method in this.#answers ? this.#answers[method] : refuse(`the method ${method} is not available`);
  }

  /** What waits is gone from the pool: mined, or lost. */
  clear(isMined: boolean): void {
    this.#waiting = null;
    this.#known.clear();
    if (isMined) this.#nonce += 1;
  }

  #take(offer: Transaction): string {
    this.offered.push(offer);
    const { max, tip } = feesOf(offer);
    if (offer.gasLimit * max > this.balance) refuse("insufficient funds for gas * price + value");
    const enough = (now: bigint, before: bigint) => now * 10n >= before * 11n;
    if (this.#waiting !== null && !(enough(max, this.#waiting.max) && enough(tip, this.#waiting.tip))) {
      refuse("replacement transaction underpriced");
    }
    this.#waiting = { max, tip };
    this.#known.add(offer.hash!);
    return offer.hash!;
  }
}

const setup = (options: PoolOptions = {}, chainId = 1) => {
  const pool = new PoolEndpoint(options);
  const failures = () => undefined;
  const rpc = createRpc({
    endpoints: [pool],
    chainId,
    clock: systemClock,
    log: silentLogger,
    onFailure: failures,
  });
  const sent: SentRecord[] = [];
  const wallet = createGasWallet(new SigningKey(id("gas")), chainId, rpc, {
    recordSent: (record) => sent.push(record),
    lastSent: () => sent.at(-1) ?? null,
  });
  const send = () => wallet.send(1n, `0x${"0a".repeat(20)}`, "0x01", GAS, NEVER);
  const sendWhenIdle = () => wallet.sendWhenIdle(1n, `0x${"0a".repeat(20)}`, "0x01", GAS, NEVER);
  const sendOrder = (marketId: `0x${string}`) =>
    wallet.sendOrder(marketId, `0x${"0a".repeat(20)}`, marketId, GAS, NEVER);
  return { pool, send, sendOrder, sendWhenIdle, sent };
};

const wei = (value: bigint) => `0x${value.toString(16)}`;
const codeOf = (action: Promise<unknown>) =>
  action.then(
    () => "sent",
    (error: unknown) => (error instanceof ChainError ? error.code : String(error)),
  );

describe("The tip of a gas wallet", () => {
  const tipOn = async (chainId: number, answers: Readonly<Record<string, unknown>>) =>
    (await setup({ answers }, chainId).send()).maxPriorityFeePerGas;

  it("is what the endpoint suggests: a thousandth of a gwei on Base, 30 gwei on Polygon", async () => {
    expect(await tipOn(8_453, { eth_maxPriorityFeePerGas: wei(GWEI / 1_000n) })).to.equal(GWEI / 1_000n);
    expect(await tipOn(137, { eth_maxPriorityFeePerGas: wei(30n * GWEI) })).to.equal(30n * GWEI);
  });

  it("is the median of what the last blocks paid where the endpoint suggests none, and a gwei where it tells nothing", async () => {
    const reward = [3n, 90n, 1n, 2n, 4n].map((gwei) => [wei(gwei * GWEI)]);
    expect(await tipOn(1, { eth_feeHistory: { reward } })).to.equal(3n * GWEI);
    expect(await tipOn(1, { eth_feeHistory: { reward: null }, eth_maxPriorityFeePerGas: null })).to.equal(
      GWEI,
    );
    expect(await tipOn(1, {})).to.equal(GWEI);
  });

  it("stays within bounds, whatever an endpoint says", async () => {
    expect(await tipOn(1, { eth_maxPriorityFeePerGas: wei(10n ** 18n) })).to.equal(100n * GWEI);
    expect(await tipOn(137, { eth_maxPriorityFeePerGas: wei(GWEI) })).to.equal(25n * GWEI);
  });
});

describe("A gas wallet", () => {
  it("replaces a transaction that waits at a higher fee instead of stacking upon it", async () => {
    const { pool, send, sent } = setup();
    const first = await send();
    await send();
    pool.clear(true);
    const third = await send();
    expect(pool.offered.map(({ nonce }) => nonce)).to.deep.equal([7, 7, 8]);
    expect(third.maxFeePerGas).to.equal(first.maxFeePerGas);
    expect(sent.map(({ hash }) => hash)).to.deep.equal(pool.offered.map(({ hash }) => hash));
  });

  it("lets orders for different markets follow each other, and replaces only its own when one is sent again", async () => {
    const { sendOrder } = setup();
    const nonces: number[] = [];
    for (const marketId of ["0x0a", "0x0b", "0x0c", "0x0b", "0x0a"] as const)
      nonces.push((await sendOrder(marketId)).nonce);
    expect(nonces).to.deep.equal([7, 8, 9, 8, 7]);
  });

  it("sends what may wait only while nothing of before does, and goes on where that was lost", async () => {
    const { pool, sendWhenIdle } = setup();
    expect((await sendWhenIdle())?.nonce).to.equal(7);
    expect(await sendWhenIdle()).to.equal(null);
    expect(pool.offered).to.have.length(1);
    pool.clear(false);
    expect((await sendWhenIdle())?.nonce).to.equal(7);
    expect(pool.offered).to.have.length(2);
  });

  it("has what may wait give way to a report, one after the other", async () => {
    const { pool, send, sendWhenIdle } = setup();
    const [waiting, report] = await Promise.all([sendWhenIdle(), send()]);
    expect([waiting?.nonce, report.nonce]).to.deep.equal([7, 7]);
    expect(pool.offered.map(({ hash }) => hash)).to.deep.equal([waiting?.hash, report.hash]);
  });
});

describe("A gas wallet whose account is empty", () => {
  it("says so, and bids no more for it once money has come", async () => {
    const { pool, send } = setup({ balance: 0n });
    for (let i = 0; i < 30; i++) expect(await codeOf(send())).to.equal("NO_GAS_MONEY");
    pool.balance = 10n ** 18n;
    const { maxFeePerGas, maxPriorityFeePerGas } = await send();
    expect([maxFeePerGas, maxPriorityFeePerGas]).to.deep.equal([2n * BASE_FEE + GWEI, GWEI]);
  });
});

describe("A gas wallet whose replacement is refused", () => {
  it("knows that the first one waits still", async () => {
    const { pool, send, sendWhenIdle } = setup();
    const first = await send();
    pool.balance = 0n;
    expect(await codeOf(send())).to.equal("NO_GAS_MONEY");
    expect(await sendWhenIdle()).to.equal(null);
    pool.balance = 10n ** 18n;
    expect((await send()).maxFeePerGas).to.equal((first.maxFeePerGas * 9n) / 8n + 1n);
  });
});

describe("A gas wallet that does not know what waits", () => {
  it("finds a higher ceiling in a few tries, and leaves the tip nearly as it is", async () => {
    const { pool, send } = setup({ waiting: { max: 100n * GWEI, tip: GWEI } });
    const { maxFeePerGas, maxPriorityFeePerGas } = await send();
    expect(maxFeePerGas >= 110n * GWEI && maxFeePerGas < 250n * GWEI).to.equal(true);
    expect(maxPriorityFeePerGas < 2n * GWEI).to.equal(true);
    expect(pool.offered.length).to.be.at.most(5);
  });

  it("finds a higher tip within what the account can pay", async () => {
    const { pool, send } = setup({ waiting: { max: 100n * GWEI, tip: 30n * GWEI } });
    expect((await send()).maxPriorityFeePerGas < 80n * GWEI).to.equal(true);
    expect(pool.offered.length).to.be.at.most(16);
  });

  it("passes the refusal on where it cannot pay for more", async () => {
    const { send } = setup({ waiting: { max: 5_000n * GWEI, tip: GWEI } });
    expect(await codeOf(send())).to.equal("RPC_REFUSED");
  });

  it("displaces nothing with what may wait", async () => {
    const { pool, sendWhenIdle } = setup({ waiting: { max: 100n * GWEI, tip: GWEI } });
    expect(await codeOf(sendWhenIdle())).to.equal("RPC_REFUSED");
    expect(pool.offered).to.have.length(1);
  });
});

describe("What clients say of a transaction that they do not take", () => {
  afterEach(endReadings);

  const WORDS = {
    known: ["already known", "AlreadyKnown", "Known transaction"],
    "too low": [
      "replacement transaction underpriced",
      "max fee per gas less than block base fee: address 0x0a",
      "ReplacementNotAllowed",
      "FeeTooLow, MaxFeePerGas too low",
    ],
    "tip too low": [
      "transaction underpriced: gas tip cap 0, minimum needed 1",
      "Gas price below configured minimum gas price",
    ],
    "no money": [
      "insufficient funds for gas * price + value",
      "InsufficientFunds, Balance is 0",
      "Upfront cost exceeds account balance",
      "Sender doesn't have enough funds to send tx",
    ],
    "over a cap": ["tx fee (1.20 ether) exceeds the configured cap (1.00 ether)"],
  };
  for (const [refusal, sentences] of Object.entries(WORDS)) {
    it(`is understood as "${refusal}"`, async () => {
      const { providers, rpc } = await aReading(1);
      for (const message of sentences) {
        providers[0]!.faults = () => ({ error: { code: -32_000, message } });
        const error = await rpc
          .send("eth_sendRawTransaction", ["0x02"], NEVER)
          .catch((thrown: unknown) => thrown);
        expect(refusalOf(error), message).to.equal(refusal);
      }
    });
  }
});

describe("A gas wallet on Arbitrum", () => {
  it("adds the gas that posting to Ethereum takes, twice over", async () => {
    const estimate = AbiCoder.defaultAbiCoder().encode(["uint64", "uint256", "uint256"], [700_000, 1, 1]);
    const { pool, send } = setup({ answers: { eth_call: estimate } }, 42_161);
    await send();
    expect(pool.offered[0]!.gasLimit).to.equal(GAS + 1_400_000n);
  });
});
