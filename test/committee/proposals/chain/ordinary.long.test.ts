import { expect } from "chai";
import { AbiCoder, MaxUint256, ZeroHash, concat, parseEther, solidityPacked } from "ethers";
import type { GovernorConfig } from "../../../../committee/config.ts";
import { classOf, scoreProposal } from "../../../../committee/proposals/score.ts";
import { titleOf } from "../../../../committee/lib/description.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import type { Hex } from "../../../../committee/lib/hex.ts";
import { wordsOf } from "../../../../committee/page/words.ts";
import type { Action } from "../../../fixtures/deployGovernance.ts";
import { ethers, inSeconds, networkHelpers, take } from "./aReadDao.ts";
import type { World } from "./aReadDao.ts";
import { call } from "../aProposal.ts";

const [A, B, C] = ["a1", "b2", "c3"].map((byte): Hex => `0x${byte.repeat(20)}`) as [Hex, Hex, Hex];
const TERMS = "configureReserveAsCollateral(address,uint256,uint256,uint256)";
const TRANSFER = "transfer(address,uint256)";

async function withTreasury(): Promise<World> {
  const world = await inSeconds();
  await world.dao.token.mint(world.addresses.timelock, parseEther("100000"));
  await networkHelpers.setBalance(world.addresses.timelock, 0n);
  for (const address of [A, B, C]) await networkHelpers.setCode(address, "0x00");
  return world;
}

describe("A proposal in the shape of a real one, with default settings", () => {
  let world: World;
  beforeEach(async () => {
    world = await networkHelpers.loadFixture(withTreasury);
  });

  const judge = async (actions: Action[], text: string, given: Partial<GovernorConfig> = {}) => {
    await world.dao.propose(actions, text);
    const { snapshot } = await take(world, given);
    return { ...wordsOf(snapshot), class: classOf(scoreProposal(snapshot).scoreBps) };
  };

  const pass = async (actions: Action[], text: string): Promise<void> => {
    const { dao } = world;
    const proposal = await dao.propose(actions, text);
    await dao.untilVote(proposal);
    await dao.vote(proposal, dao.whale);
    await dao.untilDecided(proposal);
    await dao.queue(proposal);
    await dao.untilReady(proposal);
    await dao.execute(proposal);
  };

  it("that sets Aave's supply cap to 0 lifts the cap", async () => {
    const told = await judge([{ target: A, data: call("setSupplyCap(address,uint256)", B, 0) }], "Caps");
    expect(told.does[0]).to.contain(`Sets the supply cap of ${B} to 0 (on Aave that means no limit)`);
    expect(told.class).to.equal("Elevated");
  });

  it("that sets usual terms on unknown code is Elevated, names all three, and says what was not read", async () => {
    const told = await judge([{ target: A, data: call(TERMS, B, 75_00, 80_00, 115_00) }], "Terms");
    expect(told.class).to.equal("Elevated");
    expect(told.does).to.include(`Sets the liquidation bonus of ${B} to 15.0 %.`).and.have.length(3);
    expect(told.unchecked).to.include.members([
      "The old values of call 1 were not read.",
      "What becomes of the loans was not computed.",
    ]);
  });

  it("that brings money from a fund into the treasury is no outflow", async () => {
    const { token, timelock } = world.addresses;
    const fund = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());
    await world.dao.token.mint(fund, parseEther("30000"));
    const inner = [token, false, call(TRANSFER, timelock, parseEther("30000"))];
    const told = await judge(
      [{ target: fund, data: call("aggregate3((address,bool,bytes)[])", [inner]) }],
      "Back",
    );
    expect(told.does).to.deep.equal([`30,000 VOTE come into the treasury from ${fund}.`]);
    expect([told.class, told.unchecked]).to.deep.equal(["Low", []]);
  });

  it("that approves and streams 3 % of the treasury counts it once", async () => {
    const [{ token }, amount] = [world.addresses, parseEther("3000")];
    const actions = [
      { target: token, data: call("approve(address,uint256)", A, amount) },
      {
        target: A,
        data: call("createStream(address,uint256,address,uint256,uint256)", B, amount, token, 1, 2),
      },
    ];
    const told = await judge(actions, "Stream a grant");
    expect(told.does).to.deep.equal([
      `3,000 VOTE worth USD 6.0 million (3.0 % of the treasury) go from the treasury to ${B}.`,
    ]);
    expect(told.class).to.equal("Low");
  });

  it("that approves without a limit says so in words", async () => {
    const data = call("approve(address,uint256)", A, MaxUint256);
    const told = await judge([{ target: world.addresses.token, data }], "Approve");
    expect([told.does, told.class]).to.deep.equal([
      [
        `Lets ${A} take VOTE without limit (100.0 % of the treasury).`,
        "Hands over votes without a known limit, which may exceed the quorum of 44,000.",
      ],
      "Strict",
    ]);
  });

  it("that hands over the timelock beside a grant tells the handover first", async () => {
    const { token, timelock } = world.addresses;
    const grant = { target: token, data: call(TRANSFER, B, parseEther("100")) };
    const handover = { target: timelock, data: call("grantRole(bytes32,address)", ZeroHash, A) };
    const { does } = await judge([grant, handover], "A grant");
    expect(does).to.have.length(3);
    expect(does[0]).to.equal(
      `Gives ${A} power over ${timelock} with the role DEFAULT_ADMIN_ROLE (it may grant and revoke roles).`,
    );
    expect(does[1]).to.equal("Can weaken the DAO's risk gate for other proposals, with call 2.");
  });

  it("that pays a bridge with the executor's ether shows the carried call, and is simulated here", async () => {
    const ticket = "createRetryableTicket(address,uint256,uint256,address,address,uint256,uint256,bytes)";
    const data = call(ticket, B, 0, 1, C, C, 200_000, 1, call("setFeeTo(address)", C));
    const told = await judge([{ target: A, data, value: parseEther("0.01") }], "Sends a message");
    expect(told.does).to.deep.equal([
      `Sends the protocol's fees of ${B} to ${C}, on another chain (setFeeTo).`,
      `0.01 ether go from the treasury to ${A}.`,
    ]);
    expect(told.unchecked[0]).to.equal("What happens on another chain (call 1.1) was not simulated.");
  });

  it("that sends a batch to a rollup shows its calls, and a payment to the treasury's address there leaves", async () => {
    const { token, timelock } = world.addresses;
    const args = [call("setFee(uint256)", 5), call(TRANSFER, timelock, 7)].map(
      (data) => `0x${data.slice(10)}`,
    );
    const batch = AbiCoder.defaultAbiCoder().encode(
      ["address[]", "uint256[]", "string[]", "bytes[]"],
      [[C, token], [0, 0], ["setFee(uint256)", TRANSFER], args],
    );
    const { does } = await judge(
      [{ target: A, data: call("sendMessage(address,bytes,uint32)", B, batch, 1) }],
      "Pay",
    );
    expect(does[1]).to.equal(`Calls setFee(5) on ${C}, on another chain.`);
    expect(does[0]).to.contain(`go from an account on another chain to ${timelock}`);
  });

  it("that carries a listed function of a verified contract is Low", async () => {
    const data = call(
      "execTransactionFromModule(address,uint256,bytes,uint8)",
      B,
      0,
      call("setFee(uint256)", 5),
      0,
    );
    const told = await judge([{ target: A, data }], "Fee", { verified: [B], functions: ["setFee(uint256)"] });
    expect([told.class, told.does]).to.deep.equal(["Low", [`Calls setFee(5) on ${B}.`]]);
  });

  it("of 175 KB is read to its last call", async () => {
    const pack = (data: string) =>
      solidityPacked(
        ["uint8", "address", "uint256", "uint256", "bytes"],
        [0, B, 0, data.length / 2 - 1, data],
      );
    const scope = pack(call("scopeTarget(bytes32,address)", ZeroHash, C));
    const batch = concat([...Array<string>(1_150).fill(scope), pack(call("transferOwnership(address)", C))]);
    const told = await judge([{ target: A, data: call("multiSend(bytes)", batch) }], "Permissions");
    expect(batch.length / 2).to.be.above(175_000);
    expect([told.calls.length, told.does[0]]).to.deep.equal([
      1_152,
      `Gives ${C} power over ${B} by transferOwnership(address).`,
    ]);
  });

  it("with a function that nothing names stays Elevated once the DAO has executed the same", async () => {
    const tune = [{ target: A, data: call("tune(address,uint256)", B, 1) }];
    await pass(tune, "Tune");
    const told = await judge(tune, "Tune again");

    expect([told.class, told.unchecked[0]]).to.deep.equal([
      "Elevated",
      "Nothing but a name or a selector is known of call 1.",
    ]);
  });

  it("that upgrades to new code is Elevated, however often the DAO has upgraded", async () => {
    const upgrade = (code: Hex): Action[] => [{ target: A, data: call("upgradeTo(address)", code) }];
    for (const text of ["Upgrade", "Upgrade again"]) await pass(upgrade(B), text);
    const told = await judge(upgrade(C), "Upgrade once more");
    expect(told.class).to.equal("Elevated");
    expect(told.unchecked[0]).to.contain("somebody has to review them");
  });

  it("has the title of its front matter, or its first line with words", () => {
    const texts = [
      "---\ntitle: Lower the fee\n---\nText",
      "---\r\nid: 1\r\n---\r\n# Lower the fee",
      "\n## Lower the fee\nText",
    ];
    expect(new Set(texts.map(titleOf))).to.deep.equal(new Set(["Lower the fee"]));
  });
});
