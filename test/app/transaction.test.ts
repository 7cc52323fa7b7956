import { expect } from "chai";
import { mock } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { send, sentenceOf } from "../../app/transaction.ts";
import type { Progress, TransactionState } from "../../app/transaction.ts";

const HASH = `0x${"ab".repeat(32)}`;
const PAYMENT = { from: `0x${"a1".repeat(20)}`, to: `0x${"b2".repeat(20)}`, value: "0x0", data: "0x01" };
const NEVER = new Promise<never>(() => undefined);

/** What becomes of the account's next nonce, some seconds after the wallet was asked. */
type Fate = "nothing" | "mined" | "reverted" | "sped up" | "cancelled" | "on another chain";

const failWith = (code: number, data?: object) => () =>
  Promise.reject(Object.assign(new Error("Internal error."), { code, data }));

/** Follows a payment for two minutes. Its end is null where the page still waits then. */
async function follow(answer: () => Promise<unknown>, fate: Fate, isReadable = true) {
  const states: TransactionState[] = [];
  let seconds = 0;
  let asked = 0;
  let end: string | null = null;

  const isSpent = (): boolean => asked > 0 && seconds >= 20 && fate !== "nothing";
  const replies: Readonly<Record<string, () => unknown>> = {
    eth_chainId: () => (isSpent() && fate === "on another chain" ? "0x89" : "0x1"),
    eth_sendTransaction: () => (asked++, answer()),
    eth_getTransactionCount: () => (isSpent() ? "0x8" : "0x7"),
    eth_getTransactionByHash: () => (isSpent() ? null : { from: PAYMENT.from, nonce: "0x7" }),
    eth_getTransactionReceipt: () =>
      isSpent() && (fate === "mined" || fate === "reverted")
        ? { status: fate === "mined" ? "0x1" : "0x0" }
        : null,
  };
  const wallet = { request: ({ method }: { method: string }) => Promise.resolve(replies[method]!()) };
  const look = (): Promise<Progress> =>
    isReadable
      ? Promise.resolve(isSpent() && (fate === "mined" || fate === "sped up") ? "done" : "open")
      : Promise.reject(new Error("The endpoint is down."));

  const stop = new AbortController();
  void send(
    PAYMENT,
    { wallet, chainId: 1, onState: (state) => states.push(state), signal: stop.signal },
    look,
  )
    .catch(sentenceOf)
    .then((outcome) => (end = outcome));

  for (; seconds < 120; seconds++) {
    await nextTurn();
    mock.timers.tick(1_000);
  }
  stop.abort();

  expect(asked, "requests to send").to.equal(1);
  return { states: states.join(" "), end: end as string | null };
}

describe("A transaction of the page", () => {
  beforeEach(() => {
    mock.timers.enable({ apis: ["setTimeout"] });
  });
  afterEach(() => {
    mock.timers.reset();
  });

  const giveHash = () => Promise.resolve(HASH);

  it("ends as the chain says, once the wallet has sent it", async () => {
    expect(await follow(giveHash, "mined")).to.deep.equal({ states: "asked sent mined", end: "done" });
    expect(await follow(giveHash, "sped up")).to.deep.equal({ states: "asked sent mined", end: "done" });
    expect(await follow(giveHash, "reverted")).to.deep.equal({ states: "asked sent mined", end: "reverted" });
    expect(await follow(giveHash, "nothing")).to.deep.equal({ states: "asked sent", end: null });
    expect(await follow(giveHash, "cancelled")).to.deep.equal({
      states: "asked sent replaced",
      end: "The transaction was cancelled or replaced in your wallet.",
    });
  });

  for (const code of [4001, 4100, 4200, 4902]) {
    it(`is refused by the code ${code}, also where another error wraps it`, async () => {
      for (const answer of [failWith(code), failWith(-32603, { originalError: { code } })]) {
        const { states, end } = await follow(answer, "nothing");

        expect(states).to.equal("asked refused");
        expect(end).to.match(/^\w.+\. Nothing was sent\.$/);
      }
    });
  }

  const unclear = {
    ...Object.fromEntries(
      [4900, 4901, -32000, -32002, -32003, -32603].map((code) => [`the code ${code}`, failWith(code)]),
    ),
    "an answer that is no hash": () => Promise.resolve(null),
  };
  for (const [what, answer] of Object.entries(unclear)) {
    it(`is unknown after ${what}, until the chain tells`, async () => {
      expect(await follow(answer, "mined")).to.deep.equal({ states: "asked unknown mined", end: "done" });
      expect(await follow(answer, "nothing")).to.deep.equal({ states: "asked unknown", end: null });
      expect(await follow(answer, "mined", false)).to.deep.equal({ states: "asked unknown", end: null });
      expect((await follow(answer, "cancelled")).end, "by a guessed nonce").to.equal(null);
    });
  }

  it("is not judged by another chain to which the wallet has switched", async () => {
    expect(await follow(giveHash, "on another chain")).to.deep.equal({
      states: "asked sent unknown",
      end: null,
    });
  });

  it("is found on the chain although its wallet never answers", async () => {
    expect(await follow(() => NEVER, "mined")).to.deep.equal({ states: "asked mined", end: "done" });
  });

  it("stays open while a silent wallet may still send it", async () => {
    for (const fate of ["nothing", "cancelled"] as const)
      expect(await follow(() => NEVER, fate)).to.deep.equal({ states: "asked", end: null });
  });
});
