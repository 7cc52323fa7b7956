import { expect } from "chai";
import { ZeroAddress, concat, dataLength, dataSlice, solidityPacked, toBeHex, zeroPadValue } from "ethers";
import { HELD, deployTreasury, face, networkHelpers, refusalOf, send } from "./aSimulation.ts";
import type { Call, Options } from "./aSimulation.ts";

const load = () => networkHelpers.loadFixture(deployTreasury);
type Treasury = Awaited<ReturnType<typeof load>>;

const word = (value: bigint): string => toBeHex(value, 32);
const question = (target: string, data: string, gas = 100_000): string =>
  solidityPacked(["address", "uint32", "uint16", "bytes"], [target, gas, dataLength(data), data]);
const etherOf = (holder: string): string => question(ZeroAddress, zeroPadValue(holder, 32));
/** The payload answers with so many bytes. */
const bytesFrom = ({ hostile, payload }: Treasury, size: number): string =>
  question(hostile, payload.interface.encodeFunctionData("returnHuge", [size]));

async function ask(
  treasury: Treasury,
  calls: readonly Call[],
  questions: readonly string[],
  options?: Options,
) {
  const payload = calls.map(({ target, value = 0n, data = "0x" }) => ({ target, value, data }));
  const answer = await send(treasury, face.encodeFunctionData("ask", [payload, concat(questions)]), options);
  const [returned, reason, packed] = face.decodeFunctionResult("ask", answer) as unknown as [
    bigint,
    string,
    string,
  ];
  const answers: string[] = [];
  for (let at = 0; at < dataLength(packed);) {
    const end = at + 2 + Number(dataSlice(packed, at, at + 2));
    answers.push(dataSlice(packed, at + 2, end));
    at = end;
  }
  return { returned, reason, answers };
}

describe("PayloadSimulator.ask", () => {
  it("is the timelock's own code for anybody but the simulation's caller", async () => {
    const treasury = await load();
    expect(await refusalOf(ask(treasury, [], [], { from: treasury.heir.address }))).to.equal("0x");
  });

  it("answers each question in order, after the calls: ether, a contract's answer, and nothing for a revert", async () => {
    const treasury = await load();
    const { token, asset, holder, heir, hostile, payload } = treasury;
    const calls = [
      { target: heir.address, value: 30n },
      { target: asset, data: token.interface.encodeFunctionData("transfer", [heir.address, 7n]) },
    ];
    const questions = [
      etherOf(holder),
      question(hostile, payload.interface.encodeFunctionData("revertWith", [42])),
      question(asset, token.interface.encodeFunctionData("balanceOf", [holder])),
    ];
    const answers = [word(HELD - 30n), "0x", word(HELD - 7n)];
    expect(await ask(treasury, calls, questions)).to.deep.equal({ returned: 2n, reason: "0x", answers });
    expect(await ask(treasury, calls, [])).to.deep.equal({ returned: 2n, reason: "0x", answers: [] });
  });

  it("names the call that reverts, makes no later one, and answers nothing", async () => {
    const treasury = await load();
    const { holder, heir, hostile, payload } = treasury;
    const failing = { target: hostile, data: payload.interface.encodeFunctionData("revertWith", [42]) };
    const pay = { target: heir.address, value: 1n };
    const { returned, reason, answers } = await ask(treasury, [pay, failing, pay], [etherOf(holder)]);
    expect([returned, dataSlice(reason, 4), answers]).to.deep.equal([1n, word(42n), []]);
  });

  it("leaves out an answer above 4,352 bytes, and stops where 64 KB would not hold another", async () => {
    const treasury = await load();
    const lengthsOf = async (...sizes: number[]) =>
      (
        await ask(
          treasury,
          [],
          sizes.map((size) => bytesFrom(treasury, size)),
        )
      ).answers.map((one) => dataLength(one));
    expect(await lengthsOf(4_352, 4_353, 1)).to.deep.equal([4_352, 0, 1]);
    // Fourteen long answers leave 4,580 bytes, and another question is asked while 4,386 are left.
    const long = Array<number>(14).fill(4_352);
    expect(await lengthsOf(...long, 192, 1, 1)).to.deep.equal([...long, 192, 1]);
    expect(await lengthsOf(...long, 193, 1, 1)).to.deep.equal([...long, 193]);
  });

  it("keeps twice the first question's gas from a payload that burns all, and asks no question that it cannot pay", async () => {
    const treasury = await load();
    const { hostile, payload, holder } = treasury;
    const burn = { target: hostile, data: payload.interface.encodeFunctionData("burnAlmostAll") };
    const withGas = (gas: number) => question(ZeroAddress, zeroPadValue(holder, 32), gas);
    const answered = async (...gas: number[]) =>
      (await ask(treasury, [burn], gas.map(withGas))).answers.length;
    // About 4,500,000 are left, and a question needs 64/63 of its gas and 250,000.
    expect(await answered(2_000_000, 4_000_000)).to.equal(2);
    expect(await answered(2_000_000, 4_300_000)).to.equal(1);
  });
});
