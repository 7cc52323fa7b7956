import { expect } from "chai";
import { id } from "ethers";
import { dueMask, transmissionOrder } from "../../../committee/consensus/transmit.ts";
import type { Hex } from "../../../committee/lib/hex.ts";

describe("transmissionOrder", () => {
  const members = [0, 1, 2, 3, 4, 5, 6];
  const digest = id("configuration") as Hex;

  it("is a permutation, the same for everybody, other in other rounds", () => {
    const order = transmissionOrder(digest, 9n, members);
    expect([...order].sort()).to.deep.equal(members);
    expect(transmissionOrder(digest, 9n, [...members].reverse())).to.deep.equal(order);
    const firsts = Array.from(
      { length: 100 },
      (_, round) => transmissionOrder(digest, BigInt(round), members)[0],
    );
    expect(new Set(firsts).size).to.equal(7);
  });
});

describe("dueMask", () => {
  const preview = [500, 500, null, 500].map((scoreBps, index) => ({
    marketId: id(`market ${index}`) as Hex,
    contributors: 5,
    scoreBps,
    spreadBps: 0,
  }));
  const stored = (scoreBps: number, round: bigint, observedAt: bigint) => ({ scoreBps, round, observedAt });
  const standing = [
    stored(500, 9n, 900n),
    stored(450, 9n, 900n),
    stored(0, 9n, 900n),
    stored(500, 10n, 1_000n),
  ];
  const mask = (deviationBps: number, maxAgeSeconds: number) =>
    dueMask(10n, 1_000n, preview, standing, () => ({ deviationBps, maxAgeSeconds }));

  it("reports every round when nothing is asked for, but nothing twice and no abstention", () => {
    expect(mask(0, 0)).to.equal(0b0011n);
  });

  it("reports what moved enough or is old enough", () => {
    expect(mask(50, 0)).to.equal(0b0010n);
    expect(mask(51, 0)).to.equal(0n);
    expect(mask(51, 100)).to.equal(0b0011n);
    expect(mask(51, 101)).to.equal(0n);
  });

  it("always reports a market's first score", () => {
    const first = [stored(0, 0n, 0n)];
    const policy = () => ({ deviationBps: 9_999, maxAgeSeconds: 0 });
    expect(dueMask(10n, 1_000n, preview.slice(0, 1), first, policy)).to.equal(1n);
  });
});
