import { expect } from "chai";
import type { Hex } from "../../../committee/lib/hex.ts";
import { PRUNED, countKeptRounds } from "../../../committee/store/pruning.ts";
import { openSqliteStore } from "../../../committee/store/sqlite.ts";
import type { SentTransaction, Store } from "../../../committee/store/sqlite.ts";

const DIGESTS = {
  blockHash: "0x1",
  configDigest: "0x1",
  committeeDigest: "0x1",
  marketsDigest: "0x1",
} as const;
const ORDER = { marketId: "0x1", to: "0x2", data: "0x3", gas: 4n } as const;

const aTransaction = (nonce: number): SentTransaction => ({
  round: 0n,
  nonce,
  hash: "0x1",
  maxFeePerGas: 1n,
  maxPriorityFeePerGas: 1n,
});

describe("Pruning the store", () => {
  let store: Store;

  const claim = (round: bigint, digest: Hex, signer: Hex = "0x5"): Hex =>
    store.claim({ domain: "0xd", signer, round, digest, observation: {} });

  function live(round: bigint): void {
    claim(round, "0xa");
    store.recordObservation({ round, member: 0, digest: "0xa", payload: "" });
    store.keepRound({ ...DIGESTS, round, observedAt: 0n, blockNumber: 0n, members: [], closed: false });
    store.pruneRounds(round, 3n);
  }

  const listRounds = (): bigint[] => store.openRounds().map(({ round }) => round);

  beforeEach(() => {
    store = openSqliteStore(":memory:");
    for (const round of [1n, 2n, 3n, 4n, 5n, 7n]) live(round);
  });

  it("keeps the newest rounds, and forgets the others", () => {
    expect(listRounds()).to.deep.equal([4n, 5n, 7n]);
    expect(store.observationsOf(4n)).to.have.length(1);
    expect(store.observationsOf(3n)).to.have.length(0);
  });

  it("lets no round be claimed twice, whether it is kept or pruned", () => {
    expect([1n, 2n, 3n, 4n].map((round) => claim(round, "0xb"))).to.deep.equal([
      PRUNED,
      PRUNED,
      "0xa",
      "0xa",
    ]);
  });

  it("lets a new round, a recent round that was missed, and another key claim", () => {
    expect([claim(8n, "0xb"), claim(6n, "0xb"), claim(1n, "0xb", "0x6")]).to.deep.equal([
      "0xb",
      "0xb",
      "0xb",
    ]);
  });

  it("keeps the evidence of an equivocation for ever", () => {
    for (const member of [0, 1]) store.recordObservation({ round: 4n, member, digest: "0xb", payload: "" });
    for (const round of [8n, 9n, 10n]) live(round);

    expect(store.observationsOf(4n).map(({ member }) => member)).to.deep.equal([0, 0]);
  });

  it("loses only one round to a round far in the future, and goes on signing", () => {
    live(1_000_000n);

    expect(listRounds()).to.deep.equal([5n, 7n, 1_000_000n]);
    expect(claim(8n, "0xb")).to.equal("0xb");
  });

  it("keeps the longest epoch, period and gap after the longest horizon, and at least 1,000 rounds", () => {
    expect(countKeptRounds(3_600n, [86_400, 30 * 86_400])).to.be.at.least(24 * (90 + 90 + 7 + 30));
    expect(countKeptRounds(86_400n, [])).to.equal(1_000n);
  });

  it("keeps a thousand nonces of each lane", () => {
    store.recordSent(aTransaction(0), "other");
    for (let nonce = 0; nonce <= 1_000; nonce++) store.recordSent(aTransaction(nonce), "home");

    expect(store.sentAt("home", 0)).to.have.length(0);
    expect(store.sentAt("home", 1)).to.have.length(1);
    expect(store.sentAt("other", 0)).to.have.length(1);
  });

  it("keeps a waiting order after a false nonce, and behind any number of replacements", () => {
    store.recordSent({ ...aTransaction(7), order: ORDER }, "home");
    store.recordSent(aTransaction(1_000_000), "home");
    for (let version = 0; version < 1_100; version++) store.recordSent(aTransaction(8), "home");

    expect(store.sentAt("home", 7)[0]?.order).to.deep.equal(ORDER);
  });
});
