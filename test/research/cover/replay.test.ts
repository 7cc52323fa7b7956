import { expect } from "chai";
import type { Offer } from "../../../research/cover/offers.ts";
import { replay } from "../../../research/cover/replay.ts";
import type { Trade } from "../../../research/cover/replay.ts";
import { coverTable } from "../../../research/cover/table.ts";
import { aCrashHistory, CRASH } from "../../fixtures/crashHistory.ts";

/** The committee's median is 100 bps, and its spread 20. The EWMA is too dear for the buyer. */
const anOffer = (hour: number): Offer => ({
  asset: 1,
  hour,
  belief: 0.05,
  scoresBps: {
    committee: [70, 80, 90, 100, 110, 120, 900],
    constant: Array<number>(7).fill(50),
    EWMA: Array<number>(7).fill(500),
  },
});

describe("The replay of cover", () => {
  const CALM = 100;
  let trades: Trade[];

  const tradesAt = (hour: number): Trade[] =>
    trades.filter(({ offeredAt }) => offeredAt === CRASH.start + 3_600 * hour);

  before(async () => {
    const hours = [CALM, CRASH.outage - 26, ...[26, 25, 3, 1].map((early) => CRASH.at - early), CRASH.at];
    trades = await replay(aCrashHistory(), hours.map(anOffer));
  });

  it("charges the median, the spread, the load and the markup, and sells only below the buyer's belief", () => {
    const [committee, constant, ewma] = tradesAt(CALM);

    expect(committee?.wonUsd).to.equal(-144.36); // 120 bps, a load of 20 % and a markup of 0.25 %
    expect(constant?.wonUsd).to.equal(-60.15);
    expect(ewma).to.include({ outcome: "declined", wonUsd: 0 });
  });

  it("pays for a fall in the term, but not for one after it, while waiting, or before the purchase", () => {
    const outcomes = [26, 25, 3, 1, 0].map((early) => tradesAt(CRASH.at - early)[0]?.outcome);

    expect(outcomes).to.deep.equal(["expired", "paid", "paid", "expired", "refused"]);
    expect(Math.round(tradesAt(CRASH.at - 3)[0]!.wonUsd)).to.equal(10_000 - 145);
  });

  it("returns the premium if the feed misses an hour", () => {
    expect(tradesAt(CRASH.outage - 26)[0]).to.include({ outcome: "void", wonUsd: 0 });
  });

  it("counts one crash once, and says where there is too little to judge by", () => {
    expect(coverTable(trades)).to.match(
      /committee \| 145 \| 6 \| 1 \| 1 \| 2 \(1\) \| 19,27\d \(too few weeks/,
    );
    expect(coverTable(trades)).to.include("| none | no payout to judge by | -19,27");
  });
});
