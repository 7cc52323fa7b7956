import { expect } from "chai";
import { ChainError } from "../../../committee/chain/errors.ts";
import { readRetryAfter } from "../../../committee/chain/answers.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { Block } from "../../../committee/chain/chain-reader.ts";
import { blockAt } from "../../fixtures/endpoints/aProvider.ts";
import { NEVER, aReading, endReadings } from "../../fixtures/endpoints/withProviders.ts";
import type { Reading } from "../../fixtures/endpoints/withProviders.ts";

const refusal = async (action: Promise<unknown>): Promise<ChainError> => {
  const error = await action.catch((caught: unknown) => caught);
  expect(error).to.be.instanceOf(ChainError);
  return error as ChainError;
};

describe("RPC over several endpoints", () => {
  afterEach(endReadings);

  it("asks the next one when one hangs up, and leaves the first alone for a while", async () => {
    const { providers, rpc, clock, failures } = await aReading(2);
    const [first] = providers;
    first!.faults = () => "hang-up";
    expect((await rpc.head(NEVER)).number).to.equal(100n);
    await rpc.head(NEVER);
    expect(first!.asked, "in quarantine").to.have.length(1);
    expect(rpc.healthy).to.equal(1);
    expect(failures).to.deep.equal([`${first!.host} NO_ENDPOINT`]);
    clock.time += 1_001;
    first!.faults = () => null;
    first!.head = 101;
    expect((await rpc.head(NEVER)).number, "released").to.equal(101n);
  });

  it("tries endpoints in quarantine when there is no other", async () => {
    const { providers, rpc } = await aReading(1);
    providers[0]!.faults = () => ({ status: 502, text: "<html>Bad Gateway</html>" });
    const error = await refusal(rpc.head(NEVER));
    expect(error.code).to.equal("NO_ENDPOINT");
    expect(error.message).to.include("(HTTP 502): <html>Bad Gateway</html>");
    providers[0]!.faults = () => null;
    expect((await rpc.head(NEVER)).number).to.equal(100n);
    expect(rpc.healthy).to.equal(1);
  });

  it("says what an endpoint answered rather than that another one is down", async () => {
    const { providers, rpc } = await aReading(2);
    providers[0]!.faults = () => ({
      error: { code: -32000, message: "insufficient funds for gas * price + value" },
    });
    providers[1]!.faults = () => "hang-up";
    const error = await refusal(rpc.send("eth_sendRawTransaction", ["0x01"], NEVER));
    expect(error.message).to.include("insufficient funds");
  });

  it("takes an empty answer only where no endpoint says more: one may lag, another may have pruned", async () => {
    const { providers, rpc } = await aReading(2);
    providers[0]!.faults = ({ method }) => ({ result: method === "eth_call" ? "0x" : null });
    const { hash } = blockAt(7);
    expect((await rpc.block(7n, NEVER))?.hash).to.equal(hash);
    expect(await rpc.call("0x01", "0x", lowerHex(hash), NEVER)).to.equal("0x1");
    expect(await rpc.block(101n, NEVER)).to.equal(null);
  });

  it("refuses an endpoint of another chain in a sentence", async () => {
    const { providers, rpc } = await aReading(1);
    providers[0]!.faults = () => ({ result: "0x5" });
    const error = await refusal(rpc.assertChain(NEVER));
    expect(error.message).to.include('serves chain 5, the configuration says 1: correct "chain.chainId"');
  });

  it("never relies on an endpoint that was down at first and turns out to serve another chain", async () => {
    const { providers, rpc } = await aReading(2);
    const [good, wrong] = providers;
    await wrong!.stop();
    await rpc.assertChain(NEVER);
    wrong!.faults = ({ method }) => (method === "eth_chainId" ? { result: "0x5" } : null);
    await wrong!.start();
    await good!.stop();
    await refusal(rpc.head(NEVER));
    expect(wrong!.count("eth_chainId")).to.equal(1);
    expect(wrong!.count("eth_getBlockByNumber")).to.equal(0);
    await good!.start();
  });
});

describe("An endpoint that limits requests", () => {
  afterEach(endReadings);

  const limited = (retryAfter?: string) => () => ({
    status: 429,
    text: "",
    ...(retryAfter === undefined ? {} : { headers: { "retry-after": retryAfter } }),
  });

  it("is left alone for as long as it asks, though there is no other", async () => {
    const { providers, rpc, clock, said } = await aReading(1);
    const [provider] = providers;
    provider!.faults = limited("30");
    await refusal(rpc.head(NEVER));
    provider!.faults = () => null;
    expect((await refusal(rpc.head(NEVER))).message).to.include("asks to be left alone");
    expect(provider!.asked).to.have.length(1);
    expect(said).to.have.length(1);
    clock.time += 30_000;
    expect((await rpc.head(NEVER)).number).to.equal(100n);
  });

  it("is asked again if its pause ends between two readings of the clock", async () => {
    for (const earlyMs of [0.05, 0.15, 0.25, 0.35, 0.45]) {
      const { providers, rpc, clock } = await aReading(1);
      providers[0]!.faults = () => (clock.time < 900 ? limited("1")() : null);
      // Node's timers fire up to a millisecond early.
      Object.assign(clock, {
        now: () => (clock.time += 0.1),
        sleep: (ms: number) => Promise.resolve(void (clock.time += Math.max(0, ms - earlyMs))),
      });
      expect((await rpc.head(NEVER)).number).to.equal(100n);
    }
  });

  it("is waited for where it asks for some seconds and no other endpoint answers", async () => {
    const { providers, rpc, clock } = await aReading(1);
    const [provider] = providers;
    provider!.faults = () => (clock.time < 5_000 ? limited("5")() : null);
    expect((await rpc.head(NEVER)).number).to.equal(100n);
    expect(clock.time).to.equal(5_000);
    expect(provider!.asked).to.have.length(2);
  });

  it("is not asked by everybody at once when its time is over", async () => {
    const { providers, rpc, clock } = await aReading(1);
    const [provider] = providers;
    provider!.faults = () => (clock.time < 1_500 ? limited()() : null);
    const heads = await Promise.all(Array.from({ length: 20 }, () => rpc.head(NEVER)));
    expect(heads).to.have.length(20);
    expect(provider!.asked.length, "20 refused, one tried and refused, 20 answered").to.equal(41);
  });

  it("names seconds, or a date that is held against its own clock", () => {
    expect(readRetryAfter("120", null)).to.equal(120_000);
    const [date, later] = ["Fri, 01 Jan 2021 00:00:00 GMT", "Fri, 01 Jan 2021 00:01:30 GMT"];
    expect(readRetryAfter(later, date)).to.equal(90_000);
    expect(readRetryAfter(later, null, () => Date.parse(date))).to.equal(90_000);
    expect(readRetryAfter(date, later), "past").to.equal(0);
    for (const nothing of [null, undefined, "", "soon"]) expect(readRetryAfter(nothing, date)).to.equal(null);
  });
});

describe("Agreement on the snapshot block", () => {
  afterEach(endReadings);

  const { number, hash, parentHash, timestamp } = blockAt(100);
  const block: Block = {
    number: BigInt(number),
    timestamp: BigInt(timestamp),
    hash: lowerHex(hash),
    parentHash: lowerHex(parentHash),
  };
  const agree = ({ rpc }: Reading) => rpc.agree(block, 500, NEVER);

  it("needs two endpoints with the same hash", async () => {
    const two = await aReading(2);
    two.providers[1]!.fork = " of a fork";
    expect((await refusal(agree(two))).code).to.equal("NO_AGREEMENT");
    const three = await aReading(3);
    three.providers[1]!.fork = " of a fork";
    await agree(three);
  });

  it("is not asked of a single endpoint", async () => {
    const one = await aReading(1);
    await agree(one);
    expect(one.providers[0]!.asked).to.have.length(0);
  });

  it("does without the second where that is down, says what is lost, and when it is back", async () => {
    const reading = await aReading(2);
    const { providers, said, clock } = reading;
    await providers[1]!.stop();
    await agree(reading);
    await agree(reading);
    const alone = said.filter(({ event }) => event === "endpoint.alone");
    expect(alone).to.have.length(1);
    expect(alone[0]!.sentence).to.include("no second one confirms the blocks");
    await providers[1]!.start();
    clock.time += 60_000;
    await agree(reading);
    expect(said.at(-1)?.event).to.equal("endpoint.agreed");
  });

  it("does not do without one that fails once", async () => {
    const reading = await aReading(2);
    let failures = 0;
    reading.providers[1]!.faults = () => (failures++ === 0 ? "hang-up" : null);
    await agree(reading);
    expect(reading.said.map(({ event }) => event)).to.deep.equal(["endpoint.quarantined"]);
  });

  it("does not do without one that names another block while the third is down", async () => {
    const reading = await aReading(3);
    reading.providers[1]!.fork = " of a fork";
    reading.providers[2]!.faults = () => "hang-up";
    expect((await refusal(agree(reading))).code).to.equal("NO_AGREEMENT");
  });

  it("waits for an endpoint that lags, but not for ever, and goes on without it then", async () => {
    const reading = await aReading(2);
    const [, behind] = reading.providers;
    behind!.faults = () => (behind!.asked.length < 4 ? { result: null } : null);
    await agree(reading);
    behind!.faults = () => ({ result: null });
    const before = reading.clock.time;
    expect((await refusal(agree(reading))).code).to.equal("NO_AGREEMENT");
    expect(reading.clock.time - before).to.be.within(500, 700);
    expect(reading.rpc.healthy).to.equal(1);
    await agree(reading);
    expect(reading.said.map(({ event }) => event)).to.deep.equal(["endpoint.lagging", "endpoint.alone"]);
  });
});
