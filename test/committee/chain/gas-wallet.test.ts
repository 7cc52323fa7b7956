import { expect } from "chai";
import { AbiCoder, SigningKey, Transaction, id } from "ethers";
import { ChainError } from "../../../committee/chain/errors.ts";
import { createGasWallet } from "../../../committee/chain/gas-wallet.ts";
import type { SentRecord } from "../../../committee/chain/gas-wallet.ts";
import { refusalOf } from "../../../committee/chain/fees.ts";
import type { Rpc } from "../../../committee/chain/rpc.ts";
import { NEVER, aReading, endReadings } from "../../fixtures/endpoints/withProviders.ts";
import { GWEI, Mempool } from "./aMempool.ts";

const GAS = 500_000n;

const TARGET = `0x${"0a".repeat(20)}` as const;
const TIP_METHODS = ["eth_maxPriorityFeePerGas", "eth_feeHistory"];

interface PoolOptions {
  readonly balance?: bigint;
  /** What waits at the account's next nonce, sent by nobody knows whom. */
  readonly waiting?: { readonly max: bigint; readonly tip: bigint };
  /** Without one of these, the endpoint knows no method that tells a tip. */
  readonly answers?: Readonly<Record<string, unknown>>;
}

function setup({ balance = 10n ** 18n, waiting, answers = {} }: PoolOptions = {}, chainId = 1) {
  const pool = Object.assign(new Mempool(), { balance });
  if (waiting)
    pool.waiting.set(0, Transaction.from({ maxFeePerGas: waiting.max, maxPriorityFeePerGas: waiting.tip }));

  const ask: Rpc["send"] = (method, ...rest) => {
    if (method in answers) return Promise.resolve(answers[method]);

    return TIP_METHODS.includes(method)
      ? Promise.reject(new ChainError("RPC_REFUSED", "The method is not available."))
      : pool.rpc.send(method, ...rest);
  };
  const sent: SentRecord[] = [];
  const wallet = createGasWallet(new SigningKey(id("gas")), chainId, { send: ask } as Rpc, {
    recordSent: (record) => sent.push(record),
    lastSent: () => sent.at(-1) ?? null,
  });

  return {
    pool,
    sent,
    send: () => wallet.send(1n, TARGET, "0x01", GAS, NEVER),
    sendWhenIdle: () => wallet.sendWhenIdle(1n, TARGET, "0x01", GAS, NEVER),
    sendOrder: (marketId: `0x${string}`) => wallet.sendOrder(marketId, TARGET, marketId, GAS, NEVER),
    countOffers: () => pool.requests.filter((method) => method === "eth_sendRawTransaction").length,
  };
}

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
    pool.mine();
    const third = await send();
    expect(pool.accepted.map(({ nonce }) => nonce)).to.deep.equal([0, 0, 1]);
    expect(third.maxFeePerGas).to.equal(first.maxFeePerGas);
    expect(sent.map(({ hash }) => hash)).to.deep.equal(pool.accepted.map(({ hash }) => hash));
  });

  it("lets orders for different markets follow each other, and replaces only its own when one is sent again", async () => {
    const { sendOrder } = setup();
    const nonces: number[] = [];
    for (const marketId of ["0x0a", "0x0b", "0x0c", "0x0b", "0x0a"] as const)
      nonces.push((await sendOrder(marketId)).nonce);
    expect(nonces).to.deep.equal([0, 1, 2, 1, 0]);
  });

  it("sends what may wait only while nothing of before does, and goes on where that was lost", async () => {
    const { pool, sendWhenIdle, countOffers } = setup();
    expect((await sendWhenIdle())?.nonce).to.equal(0);
    expect(await sendWhenIdle()).to.equal(null);
    expect(countOffers()).to.equal(1);
    pool.waiting.clear();
    expect((await sendWhenIdle())?.nonce).to.equal(0);
    expect(countOffers()).to.equal(2);
  });

  it("has what may wait give way to a report, one after the other", async () => {
    const { pool, send, sendWhenIdle } = setup();
    const [waiting, report] = await Promise.all([sendWhenIdle(), send()]);
    expect([waiting?.nonce, report.nonce]).to.deep.equal([0, 0]);
    expect(pool.accepted.map(({ hash }) => hash)).to.deep.equal([waiting?.hash, report.hash]);
  });
});

describe("A gas wallet whose account is empty", () => {
  it("says so, and bids no more for it once money has come", async () => {
    const { pool, send } = setup({ balance: 0n });
    for (let i = 0; i < 30; i++) expect(await codeOf(send())).to.equal("NO_GAS_MONEY");
    pool.balance = 10n ** 18n;
    const { maxFeePerGas, maxPriorityFeePerGas } = await send();
    expect([maxFeePerGas, maxPriorityFeePerGas]).to.deep.equal([2n * pool.baseFee + GWEI, GWEI]);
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
    const { send, countOffers } = setup({ waiting: { max: 100n * GWEI, tip: GWEI } });
    const { maxFeePerGas, maxPriorityFeePerGas } = await send();
    expect(maxFeePerGas >= 110n * GWEI && maxFeePerGas < 250n * GWEI).to.equal(true);
    expect(maxPriorityFeePerGas < 2n * GWEI).to.equal(true);
    expect(countOffers()).to.be.at.most(5);
  });

  it("finds a higher tip within what the account can pay", async () => {
    const { send, countOffers } = setup({ waiting: { max: 100n * GWEI, tip: 30n * GWEI } });
    expect((await send()).maxPriorityFeePerGas < 80n * GWEI).to.equal(true);
    expect(countOffers()).to.be.at.most(16);
  });

  it("passes the refusal on where it cannot pay for more", async () => {
    const { send } = setup({ waiting: { max: 5_000n * GWEI, tip: GWEI } });
    expect(await codeOf(send())).to.equal("RPC_REFUSED");
  });

  it("displaces nothing with what may wait", async () => {
    const { sendWhenIdle, countOffers } = setup({ waiting: { max: 100n * GWEI, tip: GWEI } });
    expect(await codeOf(sendWhenIdle())).to.equal("RPC_REFUSED");
    expect(countOffers()).to.equal(1);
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
    expect(pool.accepted[0]!.gasLimit).to.equal(GAS + 1_400_000n);
  });
});
