import { expect } from "chai";
import { toBeHex } from "ethers";
import { readResult } from "../../../committee/chain/answers.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { uniformFrom } from "../../../committee/lib/random.ts";
import { badDebtOf } from "../../../committee/pool/loan.ts";
import { sightingOf, withOldBadDebt } from "../../../committee/pool/old-bad-debt.ts";
import { openSqliteStore } from "../../../committee/store/sqlite.ts";
import type { Tamper } from "../../fixtures/committee/hardhatEndpoint.ts";
import { expectNearly } from "../../fixtures/nearly.ts";
import { DAY, HOUR, PROTOCOLS, aMarketOf, loanOf, pushPrice } from "./aMarketOf.ts";
import type { Market } from "./aMarketOf.ts";

/** An endpoint that has only the state of the block that it is asked for by hash. */
const forgetful =
  (status = 200, text = '{"error":{"code":-32000,"message":"missing trie node"}}'): Tamper =>
  (method, [, where]) =>
    ["eth_call", "eth_getCode"].includes(method) && typeof where === "string"
      ? readResult({ host: "hardhat", method }, { status, retryAfterMs: null, text })
      : undefined;

for (const protocol of PROTOCOLS) {
  describe(`Old bad debt on ${protocol}`, () => {
    let market: Market;
    before(async () => (market = await aMarketOf(protocol)));
    beforeEach(() => market.reset());

    /** One loan under water at 100 USD a token, and one that goes under at 60. */
    const twoLoans = async () =>
      [await market.open(0, 100n, 14_000n), await market.open(1, 100n, 8_000n)] as const;

    it("P2: is what each loan had a day before, by the chain and by the node's own record alike", async () => {
      const { open, give, setPrice, pass, startNode } = market;
      const random = uniformFrom(PROTOCOLS.indexOf(protocol) + 1);
      await open(0, 100n, 15_000n);
      for (let i = 1; i < 6; i++) await open(i, 100n, BigInt(4_000 + Math.floor(11_000 * random())));
      await setPrice(90 + 30 * random());
      const store = openSqliteStore(":memory:");
      const then = await startNode({ store, tamper: forgetful() }).read();
      await pass(DAY + 600);
      await give(0, 1n);
      await setPrice(30);
      const books = [await startNode().read(), await startNode({ store, tamper: forgetful() }).read()];
      store.close();
      expect(badDebtOf(then.loans[0]!)).to.be.greaterThan(3_000);
      for (const book of books) {
        for (const loan of then.loans)
          expectNearly(loanOf(book, loan.borrower as Hex).oldBadDebtUsd, badDebtOf(loan), 0.01);
      }
    });

    it("P1: is 0 for a loan that went under within the day, and for one that is younger", async () => {
      const { open, setPrice, pass, startNode } = market;
      await open(0, 100n, 14_000n);
      await pass(2 * DAY);
      await open(1, 100n, 14_000n);
      await setPrice(100);
      await pass(23 * HOUR);
      const { loans } = await startNode().read();
      expect(loans.map(({ oldBadDebtUsd }) => oldBadDebtUsd)).to.deep.equal([0, 0]);
      await pass(2 * HOUR);
      for (const loan of (await startNode().read()).loans)
        expectNearly(loan.oldBadDebtUsd, badDebtOf(loan), 5);
    });

    it("P2: follows the price of the debt, and needs no Multicall3 at the old block", async () => {
      const { connection, multicall, lent, setPrice, pass, startNode } = market;
      const [first] = await twoLoans();
      await setPrice(100);
      const before = badDebtOf(loanOf(await startNode().read(), first));
      const code = await connection.ethers.provider.getCode(multicall);
      await connection.networkHelpers.setCode(multicall, "0x");
      await pass(1);
      await pass(DAY + HOUR);
      await connection.networkHelpers.setCode(multicall, code);
      await pushPrice(connection, lent.feed, 1.5);
      expectNearly(loanOf(await startNode().read(), first).oldBadDebtUsd, 1.5 * before, 1);
    });

    it("P2: without old state is 0 for a loan that the node saw solvent, and absent for others", async () => {
      const { setPrice, pass, startNode } = market;
      const [first, second] = await twoLoans();
      await setPrice(100);
      const { read } = startNode({ tamper: forgetful() });
      await read();
      await setPrice(60);
      await read();
      await pass(5 * HOUR);
      const book = await read();
      expect(loanOf(book, first)).not.to.have.property("oldBadDebtUsd");
      expect(loanOf(book, second).oldBadDebtUsd).to.equal(0);
      await pass(3 * DAY);
      expect((await read()).loans.map(({ oldBadDebtUsd }) => oldBadDebtUsd)).to.deep.equal([
        undefined,
        undefined,
      ]);
    });

    it("P2: is not taken for 0 where a gift shows a borrower whom the search had missed", async () => {
      const { connection, open, give, setPrice, pass, startNode } = market;
      const first = await open(0, 100n, 14_000n);
      await setPrice(100);
      await connection.networkHelpers.mine(100);
      const fromBlock = await connection.ethers.provider.getBlockNumber();
      const { read } = startNode({ fromBlock, tamper: forgetful() });
      expect((await read()).loans).to.deep.equal([]);
      await pass(DAY + 600);
      await give(0, 1n);
      expect(loanOf(await read(), first)).not.to.have.property("oldBadDebtUsd");
    });

    it("P2: is not taken for 0 where the endpoint shows an empty state for the day before", async () => {
      const { connection, setPrice, startNode } = market;
      const [first] = await twoLoans();
      await setPrice(100);
      // Hardhat keeps no state for the inner ones of blocks that are mined at once.
      await connection.networkHelpers.mine(400, { interval: 300 });
      expect(loanOf(await startNode().read(), first)).not.to.have.property("oldBadDebtUsd");
    });

    it("P2: is signed, and an endpoint without it is not put into quarantine, whatever it answers", async () => {
      const { setPrice, pass, startNode } = market;
      await twoLoans();
      await setPrice(100);
      await pass(2 * DAY);
      const { root } = await startNode().take();
      expect((await startNode().take()).root).to.equal(root);
      const internal = '{"error":{"code":-32603,"message":"Internal error"}}';
      for (const tamper of [forgetful(), forgetful(200, internal), forgetful(403, "Upgrade your plan")]) {
        const { take, failures, rpc } = startNode({ tamper });
        const snapshot = await take();
        expect(snapshot.pools![0]!.book!.loans).to.have.length(2);
        expect([failures, rpc.healthy]).to.deep.equal([[], 1]);
        expect(snapshot.root).not.to.equal(root);
      }
    });
  });
}

describe("Old bad debt of thousands of loans", () => {
  const assets = ["0x01", "0x02"].map((asset) => ({ asset: asset as Hex, price: 10n ** 8n, unit: 1n }));
  const random = uniformFrom(1);
  const loans = Array.from({ length: 3_000 }, (_, i) => ({
    borrower: toBeHex(i, 20),
    collateral: [{ asset: 1, usd: 1_000, threshold: 0.8, bonus: 1, gain: 1 }],
    debt: [{ asset: 0, usd: 2_000 * random() }],
  }));
  const worst = loans.toSorted((a, b) => badDebtOf(b) - badDebtOf(a)).slice(0, 500);

  it("P2: is asked of the chain for the 500 largest, and is unknown for the others", async () => {
    const found = await withOldBadDebt({ assets, loans }, 2 * DAY, [], (borrowers) => {
      expect(borrowers).to.deep.equal(worst.map(({ borrower }) => borrower));
      return Promise.resolve({ assets, loans: worst });
    });
    expect(found.filter(({ oldBadDebtUsd }) => oldBadDebtUsd !== undefined)).to.have.length(500);
  });

  it("P2: is not taken for 0 where a sighting had no room for the loan", async () => {
    const sightings = [sightingOf({ assets, loans }, DAY, 0)];
    const found = await withOldBadDebt({ assets, loans }, 2 * DAY, sightings, () => Promise.resolve(null));
    const known = found.filter(({ oldBadDebtUsd }) => oldBadDebtUsd !== undefined);
    expect(known).to.have.length(500);
    for (const loan of known) expectNearly(loan.oldBadDebtUsd, badDebtOf(loan), 1e-6);
  });

  it("P1: is 0 where the pool did not exist", async () => {
    const found = await withOldBadDebt({ assets, loans }, 2 * DAY, [], () =>
      Promise.resolve({ assets: [], loans: [], isWhole: true }),
    );
    const bad = found.filter((loan) => badDebtOf(loan) > 0);
    expect(new Set(bad.map(({ oldBadDebtUsd }) => oldBadDebtUsd))).to.deep.equal(new Set([0]));
  });
});
