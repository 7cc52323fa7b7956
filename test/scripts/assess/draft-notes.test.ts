import { expect } from "chai";
import { describeRung } from "../../../scripts/assess/draft/alarms.ts";
import { takeOutBadTicks } from "../../../scripts/assess/draft/bad-ticks.ts";

describe("The prices of a draft", () => {
  const calm = Array.from({ length: 200 }, (_, hour) => 2_000 + (hour % 7));
  const repair = (closes: readonly number[]) =>
    takeOutBadTicks({ hour: 1_735_689_600, closes: new Map([["ETH", closes]]), panel: [] });

  it("lose a lone spike, which is named", () => {
    const { history, notices } = repair(calm.with(100, 2_000_000));

    expect(history.closes.get("ETH")).to.not.include(2_000_000);
    expect(notices.join()).to.contain("Bad ticks of ETH were taken out: 2000000 at");
  });

  it("keep a fall that lasts", () => {
    const fallen = calm.map((close, hour) => (hour < 100 ? close : 0.6 * close));
    const { history, notices } = repair(fallen);

    expect([history.closes.get("ETH"), notices]).to.deep.equal([fallen, []]);
  });
});

describe('The note on a draft\'s "borrowing off"', () => {
  it("gives the lower choice, and counts each stay above a level once", () => {
    const scores = Array.from({ length: 5_000 }, (_, hour) =>
      hour % 1_000 < 10 ? 30_00 : 1_00 + (hour % 900),
    );
    const note = describeRung({ days: 365, hours: scores.map((scoreBps) => ({ scoreBps, spreadBps: 0 })) });

    expect(note).to.contain(
      "reached 0 times in 365 days. A lower choice is 30.0 %, which the score reached 5 times.",
    );
  });
});
