import { expect } from "chai";
import { ACCEPTED_GAPS } from "../../../committee/lib/accepted-gaps.ts";
import { encodeExcess, NO_EXCESS, toTripKey } from "../../../committee/lib/accepted-trips.ts";
import type { Figures } from "../../../committee/lib/accepted-trips.ts";
import { accountOf } from "../../../committee/proposals/effects/list.ts";
import { classOf, scoreDangers } from "../../../committee/proposals/score.ts";
import { snapshotNewProposal } from "../../../committee/proposals/snapshot.ts";
import { call } from "./aProposal.ts";

const SOMEBODY = `0x${"c1".repeat(20)}`;
const SIGNATURE = "acceptGap(address,address,address,uint64,uint16,uint64)";

function judge(pool: string, figures: Figures): string {
  const calldata = call(SIGNATURE, SOMEBODY, pool, SOMEBODY, ...figures, 1);
  const snapshot = snapshotNewProposal({
    dao: "Harbour",
    actions: [
      { target: ACCEPTED_GAPS, calldata, signature: null, encoding: "selector", delegatecall: false },
    ],
  });

  return `${classOf(scoreDangers(snapshot).scoreBps)}: ${accountOf(snapshot)!.effects[0]!.sentence}`;
}

describe("A proposal that accepts a trip of one of the DAO's own rules", () => {
  it("is Strict, and says what it accepts", () => {
    expect(judge(toTripKey("a"), NO_EXCESS)).to.match(/^Strict: .*own rules.*a changed value, or events/);
    expect(judge(toTripKey("a"), encodeExcess(1_100n))).to.match(/^Strict: .*up to 1,100 units beyond/);
  });

  it("is told apart from one that accepts a pool's gap", () => {
    expect(judge(SOMEBODY, NO_EXCESS)).to.contain("at a market price of 10,000 bps");
  });
});
