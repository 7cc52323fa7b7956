import { expect } from "chai";
import type { Reserve } from "../../../research/tripwires/caps.ts";
import {
  EXAMPLE,
  chooseAdaptiveRule,
  interpolateHeadroom,
  judgeAdaptiveRule,
} from "../../../research/tripwires/headroom/judge.ts";
import { splitIntoBlocks, sumTallies, tallyPolicy } from "../../../research/tripwires/headroom/tally.ts";
import { createRandom } from "../../../scripts/simulation/random.ts";

const RULE = { multiple: 3, halfLifeHours: 12, leastRoom: 0 };

const aReserve = (name: string, amounts: readonly number[]): Reserve => ({
  name,
  side: "supplied",
  hours: amounts.map((wanted, i) => ({ at: i * 3_600, wanted })),
});

/** A billion dollars that change by about `size` an hour, for ten weeks. */
function aWalk(name: string, size: number): Reserve {
  const random = createRandom(1);
  let wanted = 1e9;

  return aReserve(
    name,
    Array.from({ length: 1_680 }, () => (wanted *= Math.exp(size * random.normal()))),
  );
}

describe("The study of adaptive headroom", () => {
  it("counts growth as delayed once, and as waiting in every hour", () => {
    const reserves = [aReserve("rush", [100e6, 120e6, 120e6, 120e6]), aReserve("small", [1e6, 9e6])];
    const policy = { rule: EXAMPLE, adaptive: null, calls: "every hour" } as const;

    const sums = sumTallies(tallyPolicy(reserves, splitIntoBlocks(reserves), policy), "dollars");

    expect(sums).to.include({ hours: 4, growth: 20e6, delayed: 10e6, waiting: 14.5e6 });
  });

  it("finds the fixed share between two that were played, and none beyond the widest", () => {
    const curve = [
      { headroom: 2, delayed: 30, waiting: 0 },
      { headroom: 4, delayed: 10, waiting: 0 },
    ];

    expect([40, 15, 5].map((goal) => interpolateHeadroom(curve, "delayed", goal))).to.deep.equal([
      2,
      3.5,
      NaN,
    ]);
  });

  it("finds a saving where reserves differ, and none on a reserve whose changes keep their size", () => {
    const comparisons = judgeAdaptiveRule([aWalk("quiet", 0.001), aWalk("busy", 0.015)], RULE);
    const readChange = (name: string) => comparisons.find((one) => one.name === name)?.change;

    expect(Number(readChange("all caps")?.hi) < -0.2).to.equal(true);
    expect(Number(readChange("busy")?.mean) > 0).to.equal(true);
    expect(readChange("borrow caps")).to.equal(undefined);
  });

  it("chooses no rule where nothing grows", () => {
    expect(chooseAdaptiveRule([aReserve("still", [50e6, 50e6])])).to.equal(null);
    expect(chooseAdaptiveRule([])).to.equal(null);
  });
});
