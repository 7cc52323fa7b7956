import { expect } from "chai";
import { showChecks } from "../../../committee/node/health.ts";
import type { HealthInput } from "../../../committee/node/health.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { createMetrics } from "../../../committee/lib/metrics.ts";
import type { RoundRecord } from "../../../committee/jobs/rounds/round.ts";
import { abstain } from "../../../committee/scoring/scores/kind.ts";
import { checksOf } from "../../fixtures/committee/checksOf.ts";

const [POOL, WETH, WBTC] = ["a", "b", "c"].map((digit): Hex => `0x${digit.repeat(64)}`) as [Hex, Hex, Hex];
const VITALS = { accounts: [], signerFailures: [], unkept: null };

const lastRound = {
  scores: [
    abstain({ id: POOL }, 'the pool is not in "pools"'),
    { marketId: WETH, scoreBps: 1 },
    { marketId: WBTC, scoreBps: 2 },
  ],
  aggregate: [
    { marketId: POOL, scoreBps: null },
    { marketId: WETH, scoreBps: null },
    { marketId: WBTC, scoreBps: 0 },
  ],
} as unknown as RoundRecord;

const failing = (changes: Partial<HealthInput>) =>
  Object.fromEntries(checksOf(changes).flatMap(({ name, ok, advice }) => (ok ? [] : [[name, advice]])));

describe("The checks of /readyz", () => {
  it("name the true cause of each market without a score", () => {
    expect(failing({ lastRound })["prices"]).to.match(
      /^This node gave no score for 0xaaaa\S*: the pool is not in "pools"\. Too few other members gave a score for 0xbbbb\S*: ask their operators\.$/,
    );
  });

  it("fail for a gas account that is low or unread", () => {
    const of = (account: object) =>
      failing({
        vitals: {
          ...VITALS,
          accounts: [{ address: "0x01", chainId: 10, balance: "0.1", roundsLeft: 24, ...account }],
        },
      });
    expect(of({})).to.deep.equal({});
    expect(of({ roundsLeft: 23 })["gas"]).to.contain("0x01 on chain 10 holds 0.1, which pays for 23 rounds");
    expect(of({ unread: "no endpoint answers" })["gas"]).to.contain("cannot be read: no endpoint answers.");
  });

  it("say nothing of a keeper while nothing shows whether there is one", () => {
    const keeperOf = (known: object) =>
      checksOf({ vitals: { accounts: [], signerFailures: [], ...known } }).find(
        ({ name }) => name === "keeper",
      )?.ok;
    expect([{}, { unkept: null }, { unkept: "epoch 1 is over" }].map(keeperOf)).to.deep.equal([
      undefined,
      true,
      false,
    ]);
  });

  it("name a peer with an unexpected key, although a quorum is connected", () => {
    expect(failing({ strangers: [3] })).to.have.all.keys("peer-keys");
  });

  it("show in the metrics, which forget what is over and give no figure that was not measured", async () => {
    const metrics = createMetrics("a");
    const lines = async () =>
      (await metrics.text())
        .split("\n")
        .filter((line) => /^breakwater_(peer_|market|ledger|bond|check.*peer-keys)/.test(line));
    expect(await lines()).to.deep.equal([]);
    showChecks(checksOf({ strangers: [3] }), { strangers: [3], lastRound }, metrics);
    expect(await lines()).to.include.members([
      'breakwater_check_ok{check="peer-keys",node="a"} 0',
      'breakwater_peer_unexpected_key{member="3",node="a"} 1',
      `breakwater_market_scored{market="${WETH}",node="a"} 0`,
      `breakwater_market_scored{market="${WBTC}",node="a"} 1`,
    ]);
    showChecks(checksOf({}), { lastRound: null }, metrics);
    expect((await lines()).join()).not.to.contain("unexpected_key");
  });
});
