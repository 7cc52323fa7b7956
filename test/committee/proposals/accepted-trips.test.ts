import { expect } from "chai";
import { ACCEPTED_GAPS } from "../../../committee/lib/accepted-gaps.ts";
import { encodeExcess, NO_EXCESS, toTripKey } from "../../../committee/lib/accepted-trips.ts";
import type { Figures } from "../../../committee/lib/accepted-trips.ts";
import { aCall, judge } from "./aJudgedCall.ts";
import { call } from "./aProposal.ts";

const SOMEBODY = `0x${"c1".repeat(20)}`;
const SIGNATURE = "acceptGap(address,address,address,uint64,uint16,uint64)";

function tell(pool: string, figures: Figures): string {
  const calldata = call(SIGNATURE, SOMEBODY, pool, SOMEBODY, ...figures, 1);
  const { riskClass, words } = judge(aCall(ACCEPTED_GAPS, calldata));

  return `${riskClass}: ${words}`;
}

describe("A proposal that accepts a trip of one of the DAO's own rules", () => {
  it("is Strict, and says what it accepts", () => {
    expect(tell(toTripKey("a"), NO_EXCESS)).to.match(/^Strict: .*own rules.*a changed value, or events/);
    expect(tell(toTripKey("a"), encodeExcess(1_100n))).to.match(/^Strict: .*up to 1,100 units beyond/);
  });

  it("is told apart from one that accepts a pool's gap", () => {
    expect(tell(SOMEBODY, NO_EXCESS)).to.contain("at a market price of 10,000 bps");
  });
});
