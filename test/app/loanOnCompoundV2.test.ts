import { expect } from "chai";
import { describeLoans } from "../../app/loan/view.ts";
import { PROTOCOLS } from "../../committee/pool/protocols.ts";
import type { ProtocolName } from "../../committee/pool/protocols.ts";
import { aBorrower, aSafeLoan } from "./aBorrower.ts";
import { aState } from "./aState.ts";

function describePausedLoan(protocol: ProtocolName) {
  const state = aState();
  const now = state.block.time;
  const assets = aSafeLoan().assets.map((asset) => ({ ...asset, stopped: "paused" as const }));
  const borrower = aBorrower([{ ...aSafeLoan(), assets, health: 0.99 }]);
  const pools = [{ ...borrower.pools[0]!, protocol, words: PROTOCOLS[protocol].words }];
  const answer = { ...borrower, pools, time: now };

  return describeLoans({ state, now, trouble: null, isBehind: false, isRun: false, answer }).loans[0]!;
}

describe("An unhealthy loan in a paused pool", () => {
  it("is to be repaid on Compound v2, where the pause only delays its liquidation", () => {
    const { verdict, advice } = describePausedLoan("compoundV2");

    expect(verdict).to.deep.equal({
      tone: "Strict",
      sentence: "It can be liquidated as soon as the pause ends.",
    });
    expect(advice).to.match(/^Act at once: repay USD/);
  });

  it("cannot be repaid on Aave", () => {
    expect(describePausedLoan("aave").advice).to.contain("since repaying is paused");
  });
});
