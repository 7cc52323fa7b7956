import { expect } from "chai";
import { id } from "ethers";
import { mock } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { sendPayment } from "../../app/loan/send-remedy.ts";
import { send, sentenceOf } from "../../app/transaction.ts";
import type { Provider, Sending } from "../../app/transaction.ts";

const address = (byte: string): string => `0x${byte.repeat(20)}`;
const word = (value: bigint | number): string => `0x${value.toString(16).padStart(64, "0")}`;
const [OWNER, POOL, WETH, A_WETH] = ["a1", "b2", "c3", "d4"].map(address) as [string, string, string, string];
const ONE = 10n ** 18n;
const BEFORE = { balance: 5n * ONE, allowance: ONE, collateral: 10n * ONE, nonce: 8 };

async function pass(seconds: number): Promise<void> {
  for (let second = 0; second < seconds; second++) {
    await nextTurn();
    mock.timers.tick(1_000);
  }
  await nextTurn();
}

describe("A payment", () => {
  beforeEach(() => {
    mock.timers.enable({ apis: ["setTimeout"] });
  });
  afterEach(() => {
    mock.timers.reset();
  });

  /** Begins a deposit of 1 WETH, lets the chain change while it waits, and gives the page's last word. */
  async function deposit(...changes: readonly Partial<typeof BEFORE>[]): Promise<string> {
    const chain = { ...BEFORE };
    const replies: Record<string, (first: { to: string; data: string }) => unknown> = {
      eth_chainId: () => "0x1",
      eth_requestAccounts: () => [OWNER],
      eth_getTransactionCount: () => word(chain.nonce),
      eth_getTransactionByHash: (hash) => ({ from: OWNER, nonce: hash }),
      eth_getTransactionReceipt: () => null,
      eth_call: ({ to, data }) => {
        if (to === POOL) return "0x";
        if (data.startsWith(id("allowance(address,address)").slice(0, 10))) return word(chain.allowance);
        return word(to === A_WETH ? chain.collateral : chain.balance);
      },
      eth_sendTransaction: () => word(BEFORE.nonce),
    };
    const wallet: Provider = {
      request: ({ method, params = [] }) => Promise.resolve(replies[method]!(params[0] as never)),
    };
    const remedy = { kind: "add", asset: WETH, aToken: A_WETH, name: "WETH", decimals: 18, allowance: "0" };
    const stop = new AbortController();

    let end = "still waiting";
    void sendPayment(
      { owner: OWNER, pool: POOL, remedy: remedy as never, units: ONE },
      { wallet, chainId: 1, onState: () => undefined, signal: stop.signal },
    )
      .then(() => "done", sentenceOf)
      .then((outcome) => (end = outcome));

    for (const change of [...changes, {}]) {
      await pass(20);
      Object.assign(chain, change);
    }
    stop.abort();

    return end;
  }

  it("is never denied once it was sped up, even if a keeper has sold collateral meanwhile", async () => {
    const spedUp = { balance: 4n * ONE, allowance: 0n, nonce: 9 };

    expect(await deposit({ ...spedUp, collateral: 11n * ONE })).to.equal("done");
    expect(await deposit({ collateral: 8n * ONE }, { ...spedUp, collateral: 9n * ONE })).to.equal(
      "still waiting",
    );
  });

  it("is known to be cancelled, also after a gift to the wallet", async () => {
    for (const gift of [0n, 1n])
      expect(await deposit({ balance: BEFORE.balance + gift, nonce: 9 })).to.equal(
        "The transaction was cancelled or replaced in your wallet.",
      );
  });

  describe("in two windows", () => {
    const kept = new Map<string, string>();
    const heard: ((event: object) => void)[] = [];
    const globals = {
      addEventListener: (name: string, listener: (event: object) => void) =>
        name === "storage" && heard.push(listener),
      dispatchEvent: () => true,
      localStorage: {
        getItem: (key: string) => kept.get(key) ?? null,
        setItem: (key: string, value: string) => kept.set(key, value),
        removeItem: (key: string) => kept.delete(key),
      },
    };
    const KEY = "breakwater.transaction";
    const origin = { isShown: true, closesOnSuccess: false };
    let attempt: typeof import("../../app/attempt.ts");
    before(async () => {
      for (const [name, value] of Object.entries(globals))
        Object.defineProperty(globalThis, name, { value, configurable: true });
      attempt = await import("../../app/attempt.ts");
    });
    afterEach(() => {
      attempt.dismiss();
      kept.clear();
    });
    after(() => {
      for (const name of Object.keys(globals)) Reflect.deleteProperty(globalThis, name);
    });

    /** This window waits for its wallet to connect, while the other one sends a payment. */
    async function overlap() {
      const connected = Promise.withResolvers<undefined>();
      const counts = { sent: 0 };
      const wallet = {
        request: ({ method }: { method: string }) =>
          Promise.resolve(
            method === "eth_chainId" ? "0x1" : method === "eth_sendTransaction" ? word(++counts.sent) : null,
          ),
      };
      const pay = async (sending: Sending): Promise<string> => {
        await connected.promise;
        return send({ from: OWNER, to: POOL, value: "0x0", data: "0x01" }, sending, () =>
          Promise.resolve("open"),
        );
      };
      void attempt.begin(origin, { wallet, chainId: 1 }, pay);
      await pass(20);

      kept.set(KEY, `other 1 ${word(99)}`);
      for (const listener of heard) listener({ key: KEY, newValue: kept.get(KEY) });

      return { connected, counts };
    }

    it("sends nothing while the other window's payment is open", async () => {
      const { connected, counts } = await overlap();
      connected.resolve(undefined);
      await pass(5);

      expect(counts.sent).to.equal(0);
    });

    it("keeps the other window's payment on record when its own request is cancelled", async () => {
      const { connected } = await overlap();
      connected.reject({ code: 4001 });
      await pass(5);

      expect(kept.get(KEY)).to.equal(`other 1 ${word(99)}`);
    });
  });
});
