import { expect } from "chai";
import { parseEther } from "ethers";
import { ChainError } from "../../../committee/chain/errors.ts";
import { DEFAULT_FEE_CAP, readFeeCap } from "../../../committee/chain/fee-cap.ts";
import { readFees } from "../../../committee/chain/fees.ts";
import { sendAndWait } from "../../../committee/chain/send.ts";
import type { Outgoing, SendDeps } from "../../../committee/chain/send.ts";
import { SendingHealth } from "../../../committee/chain/sending-health.ts";
import { GWEI, Mempool } from "./aMempool.ts";

const { signal } = new AbortController();
const REPORT: Outgoing = {
  to: `0x${"0a".repeat(20)}`,
  gas: 1_000_000n,
  data: "0x01",
  round: 1n,
  priority: "report",
  waitBlocks: 1,
};
const NEVER_MINED = 10n ** 9n * GWEI;

let pool: Mempool;
let deps: SendDeps;

/** Resolves with the outcome, or with the error. */
const send = (changes: Partial<Outgoing> = {}): Promise<string | ChainError> =>
  pool.mineUntil(sendAndWait({ ...REPORT, ...changes }, deps, signal)).then(
    ({ outcome }) => outcome,
    (error: unknown) => error as ChainError,
  );

const findHighestTip = (): bigint =>
  pool.accepted.reduce((most, { maxPriorityFeePerGas: tip }) => (tip! > most ? tip! : most), 0n);

const findMostGas = async (): Promise<bigint | null> =>
  deps.wallet.findMostGas(await readFees(1, pool.rpc, signal));

describe("A node's transaction", () => {
  beforeEach(() => {
    pool = new Mempool();
    deps = pool.start();
  });

  describe("under the cap on tips", () => {
    for (const priority of ["report", "order", "replace"] as const) {
      it(`N1: stays below 80 gwei where the endpoint shows every ${priority} and no block takes it`, async () => {
        pool.minedTip = NEVER_MINED;
        const worth = priority === "replace" ? { mostWeiPerGas: 10_000n * GWEI } : {};
        for (let round = 1n; round <= 60n; round++)
          await send({ round, priority, marketId: "0xaa", ...worth });

        expect(findHighestTip()).to.be.within(60n * GWEI, 80n * GWEI);
      });
    }

    it("N1: says that a waiting report cannot be outbid, and goes on once that is mined", async () => {
      pool.minedTip = NEVER_MINED;
      for (let round = 1n; round <= 60n; round++) await send({ round });
      expect(await send()).to.include({ code: "TIP_LIMIT" });

      pool.minedTip = GWEI;
      pool.mine();
      expect(await send()).to.equal("mined");
    });

    it("N1: gives in to an endpoint that wants 70 gwei, but not to one that wants 90", async () => {
      pool.acceptedTip = 70n * GWEI;
      expect(await send()).to.equal("mined");

      pool.acceptedTip = 90n * GWEI;
      const error = (await send()) as ChainError;
      expect(error.code).to.equal("TIP_LIMIT");
      expect(error.message).to.include("underpriced").and.to.include("cap on tips is 80 gwei");
    });

    it("N1: follows a rising base fee no further than the cap", async () => {
      pool.minedTip = NEVER_MINED;
      await send({ waitBlocks: 40 });
      for (let block = 0; block < 200; block++) {
        pool.baseFee = block % 2 === 0 ? 100n * GWEI : 5n * GWEI;
        await deps.wallet.push(null, signal);
      }

      expect(findHighestTip()).to.be.at.most(1_600n * GWEI);
    });
  });

  describe("under the endpoint's cap on fees", () => {
    beforeEach(() => {
      Object.assign(pool, { feeCap: DEFAULT_FEE_CAP, baseFee: 800n * GWEI });
    });

    it("N2: is mined with a lower ceiling, which still covers the next block's highest base fee", async () => {
      expect(await send()).to.equal("mined");
      expect(pool.mined[0]!.maxFeePerGas).to.be.within(901n * GWEI, 1_000n * GWEI);
    });

    it("N2: is refused with the cause and the client's option where no ceiling fits", async () => {
      const error = (await send({ gas: 1_200_000n })) as ChainError;

      expect(error.code).to.equal("OVER_FEE_CAP");
      expect(error.message).to.match(/1,200,000 gas at 901 gwei .* 1\.0 ether.*--rpc\.txfeecap/);
      expect(await send({ gas: 500_000n })).to.equal("mined");
    });

    it("N2: tells its sender how much gas fits, until the endpoint lifts the cap", async () => {
      expect(await findMostGas()).to.equal(null);
      await send({ gas: 5_000_000n });

      const gas = (await findMostGas())!;
      expect(await send({ gas: gas + 1_000n })).to.include({ code: "OVER_FEE_CAP" });
      expect(await send({ gas })).to.equal("mined");
      expect(await findMostGas()).to.equal(gas);

      pool.feeCap = null;
      await send({ gas });
      expect(await findMostGas()).to.equal(null);
    });

    it("N2: replaces a batch at the cap only by a smaller one, unless it was lost", async () => {
      pool.minedTip = NEVER_MINED;
      await send({ gas: 5_000_000n });
      const batch = { priority: "replace", gas: (await findMostGas())! } as const;

      await send(batch);
      pool.waiting.clear();
      expect(await send(batch)).to.equal("pending");
      expect(await send(batch)).to.include({ code: "OVER_FEE_CAP" });

      pool.minedTip = GWEI;
      expect(await send({ ...batch, gas: (9n * batch.gas) / 10n, data: "0x02" })).to.equal("mined");
      expect(pool.mined[0]!.data).to.equal("0x02");
    });

    it("N2: outbids its own transaction after a restart without a store", async () => {
      pool.minedTip = NEVER_MINED;
      await send({ gas: 700_000n });

      deps = pool.start();
      pool.minedTip = GWEI;
      await send({ gas: 700_000n, data: "0x02" });
      expect(pool.mined.map(({ data }) => data)).to.deep.equal(["0x02"]);
    });

    it("N2: puts an order behind a waiting report whose ceiling it cannot outbid within the cap", async () => {
      Object.assign(pool, { baseFee: 300n * GWEI, minedTip: 2n * GWEI });
      await send({ gas: 400_000n });

      expect(
        await send({ gas: 1_750_000n, data: "0x02", priority: "order", marketId: "0xaa", waitBlocks: 8 }),
      ).to.equal("mined");
      expect(pool.mined.map(({ data }) => data)).to.deep.equal(["0x01", "0x02"]);
    });

    for (const isPrivate of [false, true]) {
      it(`N2: gives a report the nonce of an order that no longer fits, in a ${isPrivate ? "private" : "public"} mempool`, async () => {
        const order = { gas: 1_500_000n, data: "0x02", priority: "order", marketId: "0xaa" } as const;
        Object.assign(pool, { baseFee: 300n * GWEI, minedTip: NEVER_MINED, isPrivate });
        await send(order);

        Object.assign(pool, { baseFee: 800n * GWEI, minedTip: GWEI });
        expect(((await send(order)) as ChainError).message).to.include("1,500,000 gas at 901 gwei");
        expect(await send({ gas: 400_000n })).to.equal("mined");
        expect(pool.mined.map(({ data }) => data)).to.deep.equal(["0x01"]);
      });
    }

    it("N2: does so too where the base fee alone fits, but no replacement of the order does", async () => {
      const order = { gas: 1_500_000n, data: "0x02", priority: "order", marketId: "0xaa" } as const;
      Object.assign(pool, { baseFee: 450n * GWEI, minedTip: NEVER_MINED });
      await send(order);

      Object.assign(pool, { baseFee: 650n * GWEI, minedTip: GWEI });
      expect(await send(order)).to.include({ code: "OVER_FEE_CAP" });
      expect(await send({ gas: 400_000n })).to.equal("mined");

      pool.baseFee = 450n * GWEI;
      expect(await send(order)).to.equal("mined");
      expect(pool.mined.map(({ data }) => data)).to.deep.equal(["0x01", "0x02"]);
    });

    it("N2: fits a cap that the operator has lowered", async () => {
      pool.feeCap = parseEther("0.25");
      expect(await send({ gas: 250_000n })).to.equal("mined");
    });

    it("gives up the ceiling's room where the account cannot pay for it", async () => {
      Object.assign(pool, { feeCap: null, balance: parseEther("1") });
      expect(await send()).to.equal("mined");
      expect(await send({ gas: 1_200_000n })).to.include({ code: "NO_GAS_MONEY" });
    });
  });

  it("fails the check for as long as it is only repeated at its highest tip", async () => {
    const clock = { ms: 0, now: () => clock.ms };
    const sending = new SendingHealth(clock);
    deps = { ...deps, sending };
    pool.minedTip = NEVER_MINED;

    const outcomes = [];
    for (; clock.ms < 600_000; clock.ms += 12_000)
      outcomes.push(await send({ priority: "replace", mostWeiPerGas: 7n * GWEI }));

    expect(outcomes.slice(-30)).not.to.include("pending");
    expect(sending.describe()).to.include("but no block has");
  });

  it("K6: is not sent where another has been mined since it was planned", async () => {
    expect(await send({ priority: "replace", plannedAtNonce: 0 })).to.equal("mined");
    expect(await send({ priority: "replace", plannedAtNonce: 0 })).to.equal("busy");
    expect(await send({ priority: "replace", plannedAtNonce: 1 })).to.equal("mined");
  });
});

describe("readFeeCap", () => {
  const refused = parseEther("3");
  const cases = [
    ["geth's words", "tx fee (3.00 ether) exceeds the configured cap (2.50 ether)", "2.5"],
    ["reth's", `tx fee (${refused} wei) exceeds the configured cap (${parseEther("0.5")} wei)`, "0.5"],
    ["Besu's, which name no cap", "Transaction fee cap exceeded", "1"],
    ["a cap that is rounded to nothing", "tx fee (3.00 ether) exceeds the configured cap (0.00 ether)", "1"],
  ] as const;

  for (const [title, words, cap] of cases) {
    it(`reads ${title}`, () => {
      expect(readFeeCap(new ChainError("RPC_REFUSED", words), refused)).to.equal(parseEther(cap));
    });
  }

  it("guesses below the refused fee where that is below the default", () => {
    expect(readFeeCap(new Error("Transaction fee cap exceeded"), 400n)).to.equal(300n);
  });
});
