import { expect } from "chai";
import { proposalInWords } from "../../../committee/page/words.ts";
import { inWords } from "../../../committee/proposals/effects/purses.ts";
import { TREASURY, WETH, WETH_MARKET, snapshotOf } from "../../app/sixProposals.ts";

const doesOf = (key: string) => proposalInWords(snapshotOf(key))!.does;
const proposerOf = (key: string) => snapshotOf(key).proposer.address;

describe("A proposal in words", () => {
  it("says who gets how much of the treasury, whatever the text says", () => {
    expect(doesOf("loan")).to.deep.equal([
      `2,980,000 USDC worth USD 3.0 million (60.4 % of the treasury) go from the treasury to ${proposerOf("loan")}.`,
    ]);
    expect(doesOf("hidden")).to.deep.equal([
      `2,000 WETH worth USD 454,000 (9.2 % of the treasury) go from the treasury to ${proposerOf("hidden")}.`,
    ]);
  });

  it("does not call one in a thousand less than 0.1 %, whatever the price", () => {
    for (let price = 199; price < 203; price += 0.01)
      expect(inWords((100 * price) / (100_000 * price))).to.equal("0.1 %");

    expect(inWords(0.000_999)).to.equal("less than 0.1 %");
  });

  it("says who gains power over what", () => {
    expect(doesOf("takeover")).to.deep.equal([
      `Gives ${proposerOf("takeover")} power over ${TREASURY} with the role PROPOSER_ROLE (it may schedule any call, without a vote).`,
    ]);
  });

  it("tells settings as voters know them, and the condition after what it is for", () => {
    expect(doesOf("ratio")).to.deep.equal([
      `Sets the LTV of ${WETH} to 81.5 %.`,
      `Sets the liquidation threshold of ${WETH} to 84.0 %.`,
      `Sets the liquidation bonus of ${WETH} to 5.0 %.`,
      `Takes effect only while the risk score of ${WETH_MARKET} is below 43.0 %.`,
    ]);
  });

  it("says that a function is unknown, and what it takes when it is simulated", () => {
    const snapshot = snapshotOf("hidden");
    const [action] = snapshot.actions!;
    const strange = { ...snapshot, actions: [{ ...action!, calldata: "0x12345678" as const }] };
    const { does, calls } = proposalInWords(strange)!;
    expect(does[0]).to.equal("2,000 WETH worth USD 454,000 (9.2 % of the treasury) leave the treasury.");
    expect(does).to.have.length(2);
    expect(calls[0]!.problems).to.deep.equal(["Nothing says what this function does."]);
    expect(calls[0]!.data).to.equal("0x12345678");
  });
});
