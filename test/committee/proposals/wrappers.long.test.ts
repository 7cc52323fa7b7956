import { expect } from "chai";
import { ZeroAddress } from "ethers";
import { knownFunctions } from "../../../committee/proposals/decode/functions.ts";
import type { ProposalAction } from "../../../committee/proposals/snapshot.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { PROXY, RECEIVER, WRAPPERS } from "../../../research/proposals/wrappers.ts";
import { aCall, judge } from "./aJudgedCall.ts";
import { call } from "./aProposal.ts";

const CARRIER: Hex = `0x${"b1".repeat(20)}`;
const CODE: Hex = `0x${"b2".repeat(20)}`;
const BRIDGE: Hex = `0x${"b3".repeat(20)}`;
const THIEF: Hex = `0x${"b4".repeat(20)}`;

const HANDOVER = call("transferOwnership(address)", THIEF);
const UNREAD_PAYMENT = call("payOut(address,uint256)", THIEF, 10n ** 27n);
/** Outside delegated code, habit clears a call like this one. */
const UNREAD_HARVEST = call("harvestFor(address)", THIEF);

const anAction = (calldata: Hex, target = CARRIER): ProposalAction => aCall(target, calldata);

const upgradeWith = (data: Hex): Hex => call("upgradeToAndCall(address,bytes)", CODE, data);
const acrossBridge = ({ target, calldata }: ProposalAction): ProposalAction =>
  anAction(call("sendMessage(address,bytes,uint32)", target, calldata, 1), BRIDGE);

/** The wrappers that make a delegatecall, and the contract whose storage that changes. */
function findStorage(wrapper: string): Hex | undefined {
  if (/^(upgradeAndCall|deployUpgradeToAndCall)\(/.test(wrapper)) return PROXY;
  if (wrapper === "Aave's message, delegating") return RECEIVER;

  return /^(upgradeToAndCall\(|diamondCut\(|execute\(address,bytes\))|delegating$/.test(wrapper)
    ? CARRIER
    : undefined;
}

/** Known functions whose bytes are no call that they make. */
const WITHOUT_CALLS = `
  depositERC20 depositERC20To bridgeERC20To outboundTransfer outboundTransferCustomRefund depositFor depositETHTo
  _setImplementation setReserveInterestRateStrategyAddress updateAToken updateVariableDebtToken initReserves
  setReserveInterestRateData scopeFunction scopeParameterAsOneOf revoke allocate deallocate setLiquidityAdapterAndData
  increaseAbsoluteCap increaseRelativeCap decreaseAbsoluteCap decreaseRelativeCap
  setTrustedRemote setTrustedRemoteAddress setConfig setEnforcedOptions forceResumeReceive requireUnchanged`;

describe("The wrappers that the decoder knows", () => {
  it("are all of its functions that take bytes, except those whose bytes are no call", () => {
    const others = [...knownFunctions().values()]
      .map(({ fragment }) => fragment)
      .filter((fragment) => /\bbytes\b/.test(fragment.format()) && !WRAPPERS.has(fragment.format()));

    expect([...new Set(others.map(({ name }) => name))]).to.have.members(WITHOUT_CALLS.trim().split(/\s+/));
  });

  for (const [name, wrap] of WRAPPERS) {
    const storage = findStorage(name);
    const usual = anAction(wrap(CODE, call("unpause()")));

    it(`hide no handover and no unread payment, whatever the DAO has done before: ${name}`, () => {
      for (const route of [(action: ProposalAction) => action, acrossBridge]) {
        const handover = route(anAction(wrap(CODE, HANDOVER)));
        const payment = route(anAction(wrap(CODE, UNREAD_PAYMENT)));

        for (const past of [[], [route(usual), route(usual)], [handover, handover, payment, payment]]) {
          expect(judge(handover, past).words).to.contain(`gives ${THIEF} power over`);
          expect(judge(handover, past).riskClass).not.to.equal("Low");
          expect(judge(payment, past).words).to.contain(`calls ${UNREAD_PAYMENT.slice(0, 10)}`);
          expect(judge(payment, past).riskClass).not.to.equal("Low");
        }
      }
    });

    if (storage === undefined) continue;

    it(`give delegated code the storage that it changes, and no habit: ${name}`, () => {
      const harvest = anAction(wrap(CODE, UNREAD_HARVEST));
      const vouchedFor = { contracts: { [CODE]: { verified: true, established: true } } };

      expect(judge(anAction(wrap(CODE, HANDOVER))).words).to.contain(`gives ${THIEF} power over ${storage}`);
      expect(judge(harvest).words).to.contain(`calls ${UNREAD_HARVEST.slice(0, 10)} on ${storage}`);
      expect(judge(harvest, [harvest, harvest], vouchedFor).riskClass).not.to.equal("Low");
    });
  }
});

describe("An upgrade to code that the proxy has had before", () => {
  const past = [anAction(upgradeWith("0x"))];

  it("is not Low by itself", () => {
    expect(judge(anAction(upgradeWith("0x")), past).riskClass).to.equal("Elevated");
  });

  const HIDDEN: Readonly<Record<string, readonly [data: Hex, words: string]>> = {
    "a second upgrade": [call("upgradeTo(address)", THIEF), `makes ${CARRIER} run the code of ${THIEF}`],
    "a payload": [call("execute()"), `has ${CARRIER} run code that the call does not name`],
    "new tokens": [call("mint(address,uint256)", THIEF, 5), `creates 5 units of ${CARRIER} for ${THIEF}`],
    "a payment": [
      call("transfer(address,uint256)", THIEF, 5),
      `5 units of ${CARRIER} go from the treasury to ${THIEF}`,
    ],
    "a handover in a batch": [call("multicall(bytes[])", [HANDOVER]), `gives ${THIEF} power over ${CARRIER}`],
    "an unread call that it passes on": [
      call("execute(address,uint256,bytes)", BRIDGE, 0, UNREAD_HARVEST),
      `calls ${UNREAD_HARVEST.slice(0, 10)} on ${BRIDGE}`,
    ],
  };

  for (const [name, [data, words]] of Object.entries(HIDDEN))
    it(`is not Low with ${name}, even if it is repeated`, () => {
      const action = anAction(upgradeWith(data));
      const judged = judge(action, [...past, action, action]);

      expect(judged.words).to.contain(words);
      expect(judged.riskClass).not.to.equal("Low");
    });

  it("does not cover a delegatecall to that code from another contract", () => {
    const delegation = call("execute(address,bytes)", CODE, call("unpause()"));
    const batch = call("aggregate((address,bytes)[])", [
      [CARRIER, upgradeWith("0x")],
      [BRIDGE, delegation],
    ]);
    const judged = judge(anAction(batch), past);

    expect(judged.words).to.contain(`runs the code of ${CODE} with the rights and the storage of ${BRIDGE}`);
    expect(judged.riskClass).not.to.equal("Low");
  });

  it("tells of the bytes that Compound's proxies hand to their code", () => {
    const upgrade = anAction(call("_setImplementation(address,bool,bytes)", CODE, false, UNREAD_PAYMENT));

    expect(judge(upgrade, [upgrade]).words).to.contain("hands the new code bytes that were not read");
  });

  it("does not cover a diamond's new facet", () => {
    const cut = (facet: Hex): ProposalAction =>
      anAction(
        call("diamondCut((address,uint8,bytes4[])[],address,bytes)", [[facet, 0, []]], ZeroAddress, "0x"),
      );

    expect(judge(cut(THIEF), [cut(CODE)]).riskClass).not.to.equal("Low");
  });
});

describe("A delegatecall of the executor", () => {
  it("changes the executor, and not the code", () => {
    const { words } = judge({ ...anAction(HANDOVER, CODE), delegatecall: true });

    expect(words).to.contain(`gives ${THIEF} power over the account that executes the proposal`);
  });
});
