import { expect } from "chai";
import { hourlyCloses, learnStaleAfter, HOUR } from "../../../../committee/chain/feeds/closes.ts";

const DAY = 24n * HOUR;
const START = 472_000n * HOUR;

/** Rounds that come so many seconds apart for so many days. */
const every = (seconds: bigint, days: bigint, from = START) =>
  Array.from({ length: Number((days * DAY) / seconds) }, (_, index) => ({
    id: BigInt(index + 1),
    answer: 100n,
    updatedAt: from + BigInt(index) * seconds,
  }));

describe("How long a feed may be silent", () => {
  it("is what is configured, for a feed that speaks every hour", () => {
    const rounds = every(3_610n, 60n);
    expect(learnStaleAfter(rounds, START + 60n * DAY, 7_200n)).to.equal(7_200n);
  });

  it("is a day and a half for one that speaks every day, so that no hour of it is missing", () => {
    const rounds = every(86_420n, 60n);
    const lastHour = START + 59n * DAY;
    expect(learnStaleAfter(rounds, lastHour, 7_200n)).to.be.within(34n * HOUR, 37n * HOUR);
    expect(hourlyCloses(rounds, lastHour, 1_100, 7_200n)).to.not.include(null);
  });

  it("does not grow with the silence of a dead feed, nor with two outages", () => {
    const rounds = every(1_800n, 60n).filter(({ updatedAt }) => {
      const day = (updatedAt - START) / DAY;
      return day !== 30n && day !== 40n && day !== 41n && day < 59n;
    });
    const lastHour = START + 60n * DAY;
    expect(learnStaleAfter(rounds, lastHour, 7_200n)).to.equal(7_200n);
    const closes = hourlyCloses(rounds, lastHour, 26, 7_200n);
    expect(closes.slice(0, 4)).to.deep.equal([100n, 100n, 100n, null]);
    expect(closes.slice(3)).to.deep.equal(Array.from({ length: 23 }, () => null));
  });

  it("looks at 45 days, whatever came before", () => {
    const rounds = [...every(86_400n, 30n), ...every(1_800n, 50n, START + 30n * DAY)];
    expect(learnStaleAfter(rounds, START + 80n * DAY, 7_200n)).to.equal(7_200n);
    expect(learnStaleAfter(rounds, START + 60n * DAY, 7_200n)).to.be.above(DAY);
  });

  it("is the operator's own where one is given", () => {
    const closes = hourlyCloses(every(86_400n, 50n), START + 49n * DAY, 24, 7_200n, 3_600n);
    expect(closes.filter((close) => close !== null)).to.have.length(2);
  });
});
