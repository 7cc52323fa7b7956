import { expect } from "chai";
import { Interface } from "ethers";
import type { Result } from "ethers";
import { describePolicy } from "../../../scripts/deploy/engine/policy-words.ts";

const abi = new Interface([
  "function setPolicy((uint8 budget, uint32 budgetPeriod, uint32 silence, (uint8 ceiling, uint8 signers, uint8 operators, uint8 budget, uint32 validity) emergency, (uint16 enter, uint16 exit, uint8 dwell, uint8 minContributors)[4] rungs) policy)",
]);
const UNUSED = [0, 0, 0, 0];

function describeRungs(first: readonly number[]): string[] {
  const data = abi.encodeFunctionData("setPolicy", [
    [2, 86_400, 86_400, [3, 3, 3, 1, 3_600], [first, UNUSED, UNUSED, UNUSED]],
  ]);
  const policy = abi.decodeFunctionData("setPolicy", data)[0] as Result;

  return describePolicy("PauseGuardian", policy, { name: "USDC", decimals: 6 })!.slice(0, -2);
}

describe("A guardian's policy in words", () => {
  it("says so if no score restricts the asset", () => {
    expect(describeRungs(UNUSED)).to.deep.equal(["No score restricts USDC."]);
  });

  it("has one sentence for each rung that a score can bring, and its budget", () => {
    const [rung, budget, ...rest] = describeRungs([40_00, 20_00, 2, 3]);

    expect(rung).to.contain("may stop borrowing after 2 rounds with a score of 40 % or more from 3 members");
    expect([budget, rest]).to.deep.equal(["Scores do so at most 2 times in 1 day.", []]);
  });
});
