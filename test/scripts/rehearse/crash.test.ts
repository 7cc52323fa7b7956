import { expect } from "chai";
import { findRungHour } from "../../../scripts/rehearse/drills/crash.ts";

/** Of a rung that needs a score of 50 % in two rounds in a row. */
const findHour = (
  scores: readonly (number | null)[],
  rungs: readonly number[],
  raised: readonly number[] = [],
): number =>
  findRungHour(
    scores.map((scoreBps, round) => ({
      round,
      scoreBps,
      rung: rungs[round]!,
      raised: raised[round] ?? 0,
      price: 1,
      terms: null,
      band: 0,
    })),
    1,
    50_00,
    2,
  );

describe("The hour of a rung in the crash", () => {
  it("needs the market's own score, and the restriction", () => {
    expect(findHour([null, 50_00, 50_00, 10_00], [0, 0, 1, 1])).to.equal(2);
    expect(findHour([null, 50_00, 50_00, 50_00], [0, 0, 0, 0])).to.equal(-1);
  });

  it("counts the guardian's own raise, whose rounds may lie between two hours", () => {
    expect(findHour([null, 60_00, 10_00], [0, 0, 1], [0, 0, 1])).to.equal(2);
  });

  it("is not that in which another asset has set a shared switch", () => {
    expect(findHour([null, 10_00, 49_99, 49_99], [0, 1, 1, 1])).to.equal(-1);
    expect(findHour([null, 60_00, null, 60_00], [0, 1, 1, 1])).to.equal(-1);
  });
});
