import { expect } from "chai";
import { toBeHex } from "ethers";
import type { Hex } from "../../../../committee/lib/hex.ts";
import { Backlog } from "../../../../committee/jobs/deleverager/backlog.ts";
import type { Desk } from "../../../../committee/jobs/deleverager/desk.ts";
import type { Holdup } from "../../../../committee/jobs/deleverager/holdup.ts";
import type { DueLoan } from "../../../../committee/jobs/deleverager/readings.ts";
import { LONGEST_WAITING, Turns } from "../../../../committee/jobs/deleverager/turns.ts";

const ASSETS = Array.from({ length: 8 }, (_, id) => ({ id, asset: toBeHex(id + 1, 20) as Hex }));
const DESK = { stocks: ASSETS, cost: { usdPerGas: 1e-5, postingUsd: 0 } } as unknown as Desk;
const TOO_SMALL: Holdup = { reason: "TooSmall", names: [] };

/** It names eight assets on each side, and promises a fee of 10 %. */
function aLoan(index: number, changes: Partial<DueLoan> = {}): DueLoan {
  const assets = ASSETS.map(({ asset }) => asset);
  const bounds = { lowTriggerBps: 200_00, highTriggerBps: 200_00, maxFeeBps: 10_00 };

  return {
    borrower: toBeHex(0x1000 + index, 20) as Hex,
    terms: { collaterals: assets, debts: assets, ...bounds, expiry: Infinity },
    flags: 0xffffn,
    debtUsd: 1e6,
    health: 1.01,
    liquidationThreshold: 0.8,
    trigger: 2,
    repaidUsd: 1e6,
    feeUsd: 1e5,
    ...changes,
  };
}

const listDecoys = (from: number, count: number): DueLoan[] =>
  Array.from({ length: count }, (_, index) => aLoan(from + index));

describe("The turns of due loans", () => {
  const honest = aLoan(-1, { debtUsd: 5_000, repaidUsd: 1_500, feeUsd: 5 });

  /** No quote pays anything. Returns the looks in which the honest loan was quoted, and the most loans of a look. */
  function play(decoys: DueLoan[], freshInEachLook: number, looks: number) {
    const turns = new Turns();
    const quotedIn: number[] = [];
    let mostLoans = 0;

    for (let look = 1; look <= looks; look++) {
      const due = [...decoys, honest];
      turns.advance(due);
      const quoted = turns.choose(due, DESK);
      const holdups = new Map(quoted.map(({ borrower }) => [borrower, TOO_SMALL]));
      turns.note(quoted, { offers: new Map(), holdups, trials: new Map() });

      if (quoted.includes(honest)) quotedIn.push(look);
      mostLoans = Math.max(mostLoans, quoted.length);
      decoys.unshift(...listDecoys(decoys.length, freshInEachLook));
    }
    return { quotedIn, mostLoans };
  }

  for (const fresh of [0, 100])
    it(`K8: quotes a loan behind 600 larger decoys in time, with ${fresh} fresh ones in each look`, () => {
      const bound = 600 / LONGEST_WAITING + 1;
      const { quotedIn, mostLoans } = play(listDecoys(0, 600), fresh, bound);

      expect(quotedIn[0]).to.be.within(2, bound);
      expect(mostLoans).to.equal(60);
    });

  it("K8: quotes a loan again and again, although its first quotes paid nothing", () => {
    const { quotedIn } = play(listDecoys(0, 300), 0, 60);
    const waits = quotedIn.slice(1).map((look, index) => look - quotedIn[index]!);

    expect(waits.length).to.be.at.least(4);
    expect(Math.max(...waits)).to.be.at.most(300 / LONGEST_WAITING + 1);
  });

  it("K7: says of a loan that was not quoted that it waits, and not that it was once too small", () => {
    let now = 0;
    const backlog = new Backlog({ now: () => now });
    backlog.update([honest], new Map([[honest.borrower, TOO_SMALL]]));

    for (; now <= 60_000; now += 20_000) backlog.update([honest], new Map());

    expect(backlog.describe().join()).to.include("waits for its turn").and.not.include("does not pay");
  });
});
