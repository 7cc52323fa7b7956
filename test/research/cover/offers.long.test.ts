import { rejects } from "node:assert/strict";
import { expect } from "chai";
import { aggregate } from "../../../committee/consensus/quorum/aggregate.ts";
import { fitBefore, listOffers, sum } from "../../../research/cover/offers.ts";
import type { Offer } from "../../../research/cover/offers.ts";
import type { Pricing } from "../../../research/cover/settings.ts";
import type { History } from "../../../scripts/evaluation/forecast/history.ts";
import { MEMBERS_FOLDER, readForecasters } from "../../../scripts/evaluation/forecast/manifest.ts";
import { aCrashHistory, CRASH } from "../../fixtures/crashHistory.ts";

const FITTED = { buyer: [[0, 1]], ewma: [[-4, 1]] };

function riskBps({ scoresBps }: Offer, pricing: Pricing): number {
  const { scoreBps, spreadBps } = aggregate(scoresBps[pricing].map((value) => ({ value, weight: 1 })));
  return scoreBps + spreadBps;
}

describe("The offers of cover", () => {
  const members = readForecasters(MEMBERS_FOLDER, null);
  let history: History;
  let offers: Offer[];

  before(async () => {
    // From this start, the hour of the crash is one of those sampled.
    history = { ...aCrashHistory(), firstHour: 0 };
    offers = await listOffers(history, members, FITTED, 3_600 * (CRASH.at - 100));
  });

  it("have the same mean risk under each pricing", () => {
    const meanBps = (pricing: Pricing): number =>
      sum(offers.map((offer) => riskBps(offer, pricing))) / offers.length;

    expect(Math.abs(meanBps("constant") - meanBps("committee")) <= 0.5).to.equal(true);
    expect(Math.abs(meanBps("EWMA") - meanBps("committee")) <= 0.5).to.equal(true);
  });

  it("show the newest close to the buyer alone", () => {
    const offer = offers.find(({ hour }) => hour === CRASH.at)!;

    expect(100_00 * offer.belief).to.be.above(5 * riskBps(offer, "committee"));
    expect(100_00 * offer.belief).to.be.above(5 * riskBps(offer, "EWMA"));
  });

  it("are refused where the prices are too few to fit or to replay", async () => {
    const end = 3_600 * CRASH.hours;

    await rejects(fitBefore(history, members, end), /too few to fit the buyer/);
    await rejects(listOffers(history, members, FITTED, end), /give --later more months/);
  });
});
