import { expect } from "chai";
import { findNews } from "../../../../committee/jobs/governance/news.ts";
import type { Told } from "../../../../committee/jobs/governance/news.ts";
import type { Review } from "../../../../committee/page/review.ts";
import type { RiskClass } from "../../../../committee/page/types.ts";
import { blockAt } from "../../proposals/chain/aChainOfLogs.ts";

const PENDING = {
  id: "1",
  dao: "Harbour",
  title: "An upgrade",
  state: "pending",
  opensAt: 10_000,
  closesAt: 20_000,
  risk: null,
  tally: { needed: null, neededWithoutGate: null },
  does: [],
  why: [],
  names: {},
};

/** The event that follows each review. A class with a question mark is provisional. */
function listEvents(...classes: readonly (RiskClass | `${RiskClass}?`)[]): (string | null)[] {
  let told: Told | undefined;

  return classes.map((named) => {
    const review = { class: named.replace("?", ""), scoreBps: 0 };
    const vote = { ...PENDING, review, ...(named.endsWith("?") && { isProvisional: true }) };
    const found = findNews(vote as unknown as Review, told, blockAt(1n));

    told = found.told;
    return found.news?.event.replace("proposal.", "") ?? null;
  });
}

describe("News from a part of a governor's events", () => {
  it("is told once, also if the whole history confirms it", () => {
    expect(listEvents("Low", "Strict?", "Strict?", "Strict")).to.deep.equal(["appeared", "rose", null, null]);
  });

  it("does not hide a later rise if the whole history refutes it", () => {
    expect(listEvents("Strict?", "Low", "Strict")).to.deep.equal(["appeared", null, "rose"]);
  });

  it("is followed by an alert if the whole history shows more harm", () => {
    expect(listEvents("Low?", "Elevated")).to.deep.equal(["appeared", "rose"]);
  });
});
