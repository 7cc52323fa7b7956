import { expect } from "chai";
import { AbiCoder, ZeroAddress, parseEther } from "ethers";
import { classOf, scoreDangers } from "../../../committee/proposals/score.ts";
import { snapshotNewProposal } from "../../../committee/proposals/snapshot.ts";
import type { ProposalAction, ProposalJson } from "../../../committee/proposals/snapshot.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { createDice } from "../../simulator/dice.ts";
import type { Dice } from "../../simulator/dice.ts";
import { aCall, judge } from "./aJudgedCall.ts";
import { call } from "./aProposal.ts";

const SEEDS = 200;

const [SENDER, TREASURY, USDC, PAYEE] = ["b1", "b2", "b3", "b4"].map(
  (byte): Hex => `0x${byte.repeat(20)}`,
) as [Hex, Hex, Hex, Hex];

/** Venus keeps each function's signature apart from its arguments. */
function throughVenus(signature: string, ...args: unknown[]): ProposalAction {
  const lists = [[TREASURY], [0], [signature], [`0x${call(signature, ...args).slice(10)}`], 0];
  const message = AbiCoder.defaultAbiCoder().encode(
    ["address[]", "uint256[]", "string[]", "bytes[]", "uint8"],
    lists,
  );

  return aCall(SENDER, call("execute(uint16,bytes,bytes,address)", 101, message, "0x", ZeroAddress));
}

type Route = (signature: string, ...args: unknown[]) => ProposalAction;

const ROUTES: readonly Route[] = [
  (...made) => aCall(TREASURY, call(...made)),
  throughVenus,
  (...made) => aCall(SENDER, call("sendMessage(address,bytes,uint32)", TREASURY, call(...made), 1)),
  (...made) => aCall(SENDER, call("dispatchFar(address,bytes)", TREASURY, call(...made))),
  (...made) => aCall(SENDER, call("post(bytes)", `0x01${call(...made).slice(2)}`)),
];

const PAYMENTS: readonly ((amount: bigint) => Parameters<Route>)[] = [
  (amount) => ["withdrawTreasuryToken(address,uint256,address)", USDC, amount, PAYEE],
  (amount) => ["payInvoice(address,uint256)", PAYEE, amount],
  (amount) => ["transfer(address,uint256)", PAYEE, amount],
  (amount) => ["repayBorrowBehalf(address,uint256)", PAYEE, amount],
  (amount) => ["setBorrowCap(address,uint256)", USDC, amount],
];

const classAfter = (past: readonly ProposalAction[], action: ProposalAction) => judge(action, past).riskClass;

const sentencesOf = (action: ProposalAction, known: Partial<ProposalJson> = {}): string =>
  judge(action, [], known).words;

/** The DAO has made a payment a few times, and perhaps the harmful call too. */
const aPast = (dice: Dice, usual: ProposalAction, harmful: ProposalAction): ProposalAction[] =>
  Array.from({ length: dice.between(1, 4) }, (_, place) => (place > 0 && dice.chance(0.3) ? harmful : usual));

describe("What a DAO has done before", () => {
  it("clears no thousandfold amount, by any route", () => {
    for (let seed = 1; seed <= SEEDS; seed++) {
      const dice = createDice(seed);
      const route = dice.pick(ROUTES);
      const payment = dice.pick(PAYMENTS);
      const amount = 10n ** BigInt(dice.between(3, 22));

      const harmful = route(...payment(1_000n * amount));
      const past = aPast(dice, route(...payment(amount)), harmful);

      expect(classAfter(past, harmful), `seed ${seed}: ${sentencesOf(harmful)}`).not.to.equal("Low");
    }
  });

  it("clears no handover in the place of a carried call, by any route", () => {
    for (let seed = 1; seed <= SEEDS; seed++) {
      const dice = createDice(seed);
      const route = dice.pick(ROUTES.slice(1));

      const harmful = route("transferOwnership(address)", PAYEE);
      const past = aPast(dice, route(...dice.pick(PAYMENTS)(20_000n)), harmful);

      expect(classAfter(past, harmful), `seed ${seed}: ${sentencesOf(harmful)}`).not.to.equal("Low");
    }
  });

  it("clears no exact repetition of an unknown call", () => {
    const usual = aCall(TREASURY, call("harvestFor(address,bool)", USDC, true));

    expect(classAfter([usual, usual], usual)).to.equal("Elevated");
  });

  it("is not needed for an unread call beside a payment to stay Elevated", () => {
    const actions = [
      aCall(TREASURY, call("fund()")),
      aCall(USDC, call("transfer(address,uint256)", PAYEE, 5)),
    ];
    const snapshot = snapshotNewProposal({
      dao: "Harbour",
      actions: actions.map((one) => ({ ...one, value: "0" })),
    });

    expect(classOf(scoreDangers(snapshot).scoreBps)).to.equal("Elevated");
  });
});

describe("The words for a call of Venus", () => {
  it("show what its message to another chain carries", () => {
    expect(
      sentencesOf(throughVenus("withdrawTreasuryToken(address,uint256,address)", USDC, 20_000n, PAYEE)),
    ).to.contain(`20,000 units of ${USDC} go from an account on another chain to ${PAYEE}`);
  });

  it("give a cap of 0 no meaning that another protocol has", () => {
    expect(
      sentencesOf(aCall(SENDER, call("_setMarketBorrowCaps(address[],uint256[])", [USDC], [0]))),
    ).to.contain("to 0 (that allows nothing on Venus, and lifts the cap on Compound v2)");
    expect(sentencesOf(aCall(SENDER, call("setBorrowCap(address,uint256)", USDC, 0)))).to.contain(
      "to 0 (on Aave that means no limit)",
    );
  });

  it("say that a permission for the zero address is one for every contract", () => {
    const grant = call(
      "giveCallPermission(address,string,address)",
      ZeroAddress,
      "setOracle(address)",
      PAYEE,
    );

    expect(sentencesOf(aCall(SENDER, grant))).to.contain(`power over every contract that ${SENDER} guards`);
  });

  it("name the currency by the chain, and guess none", () => {
    const payment = aCall(PAYEE, "0x", parseEther("15"));
    const remote = throughVenus("withdrawTreasuryNative(uint256,address)", parseEther("15"), PAYEE);

    expect(sentencesOf(payment, { chainId: 56 })).to.contain("15 BNB");
    expect(sentencesOf(payment, { chainId: 1 })).to.contain("15 ether");
    expect(sentencesOf(payment, { chainId: 987_654 })).to.contain("15 of the chain's currency");
    expect(sentencesOf(remote, { chainId: 56 })).to.contain("15 of that chain's currency");
  });
});
