import { expect } from "chai";
import { concat, getAddress, MaxUint256, toBeHex } from "ethers";
import { Abi } from "../../../committee/lib/calls.ts";
import type { View } from "../../../committee/lib/calls.ts";

const abi = new Abi([
  "function balanceOf(address holder) view returns (uint256)",
  "function words(uint8 small, bytes32 id, int24 tick, bool flag) view returns (int24 tick, address owner, bool flag, bytes4 selector)",
  "function lists(address[] holders) view returns ((address asset, uint128 cap)[] caps, string name)",
  "function nested() view returns (uint8 first, (address[] assets, (uint16 low, bool isOn) bounds, uint8[][] rows)[] loans, (uint8 a, uint8 b)[] pairs)",
  "function record() view returns ((uint16 score, (address by, bool isLate) sent) record, uint8 status)",
]);
const [ADDRESS, ID] = [`0x${"ab".repeat(20)}`, `0x${"cd".repeat(32)}`];
const contract = abi.at(ADDRESS);

describe("A typed call", () => {
  it("is refused by the compiler for a wrong name, argument or result", () => {
    // The type check fails where one of these lines compiles.
    /* eslint-disable @typescript-eslint/no-unsafe-call, @typescript-eslint/no-unsafe-return */
    // @ts-expect-error -- no such function
    expect(() => contract.balanceOff(ADDRESS)).to.throw(TypeError);
    // @ts-expect-error -- an argument is missing
    expect(() => contract.balanceOf()).to.throw();
    // @ts-expect-error -- a number is no address
    expect(() => contract.balanceOf(1n)).to.throw("address");
    // @ts-expect-error -- it answers a number
    const view: View<string> = contract.balanceOf(ADDRESS);
    // @ts-expect-error -- no such result
    expect(contract.words(1, ID, 0, true).decode(`0x${"0".repeat(256)}`)?.tock).to.equal(undefined);
    /* eslint-enable */
    expect(view.name).to.equal("balanceOf");
  });

  it("has the calldata of ethers' coder, and refuses what that refuses", () => {
    for (const holder of [ADDRESS, getAddress(ADDRESS)])
      expect(contract.balanceOf(holder).data).to.equal(abi.encodeFunctionData("balanceOf", [holder]));
    expect(contract.words(255, ID, -3, true).data).to.equal(
      abi.encodeFunctionData("words", [255, ID, -3, true]),
    );
    expect(contract.lists([ADDRESS]).data).to.equal(abi.encodeFunctionData("lists", [[ADDRESS]]));
    expect(() => contract.words(256, ID, 0, true)).to.throw("out-of-bounds");
    expect(() => contract.balanceOf(ADDRESS.slice(0, -2))).to.throw("address");
  });

  it("reads what ethers' coder writes, by place and by name", () => {
    const words = contract
      .words(0, ID, 0, false)
      .decode(abi.encodeFunctionResult("words", [-887_272, ADDRESS, true, "0x12345678"]));
    expect(words).to.deep.equal([-887_272n, ADDRESS, true, "0x12345678"]);
    expect([words?.tick, words?.owner]).to.deep.equal([-887_272n, ADDRESS]);
    const lists = contract.lists([]).decode(abi.encodeFunctionResult("lists", [[[ADDRESS, 5]], "a"]));
    expect([lists?.caps[0]?.asset, lists?.caps[0]?.cap, lists?.name]).to.deep.equal([ADDRESS, 5n, "a"]);
    expect(contract.balanceOf(ADDRESS).decode(`0x${"f".repeat(64)}`)).to.equal(MaxUint256);
  });

  it("reads structs within structs, and refuses one that breaks off", () => {
    const answer = abi.encodeFunctionResult("record", [[7, [ADDRESS, true]], 2]);
    const said = contract.record().decode(answer);
    expect(said).to.deep.equal([[7n, [ADDRESS, true]], 2n]);
    expect([said?.record.sent.by, said?.status]).to.deep.equal([ADDRESS, 2n]);
    expect(contract.record().decode(answer.slice(0, -64))).to.equal(null);
  });

  it("reads lists within structs within lists, and refuses an answer that breaks off anywhere", () => {
    const loans = [
      [
        [ADDRESS, ADDRESS],
        [3n, true],
        [[1n], [], [2n, 3n]],
      ],
      [[], [4n, false], []],
    ];
    const values = [
      9n,
      loans,
      [
        [5n, 6n],
        [7n, 8n],
      ],
    ];
    const answer = abi.encodeFunctionResult("nested", values);
    const { decode } = contract.nested();

    expect(decode(answer)).to.deep.equal(values);
    expect(decode(answer)?.loans[0]?.bounds.low).to.equal(3n);
    for (let end = 2; end < answer.length; end += 64) expect(decode(answer.slice(0, end))).to.equal(null);
  });

  it("refuses a list that claims to be endless, and offsets that repeat one list", () => {
    const rows = new Abi(["function rows() view returns (uint8[][])"]).at(ADDRESS).rows();
    const toAnswer = (words: readonly (number | bigint)[]) => concat(words.map((word) => toBeHex(word, 32)));
    const repeat = (count: number) => [
      32,
      count,
      ...Array<number>(count).fill(32 * count),
      count,
      ...Array<number>(count).fill(1),
    ];

    expect(rows.decode(toAnswer([32, MaxUint256, 0]))).to.equal(null);
    expect(rows.decode(toAnswer(repeat(2)))).to.have.length(2);
    expect(rows.decode(toAnswer(repeat(1_000)))).to.equal(null);
  });

  it("reads no answer as null, never as zero", () => {
    const views = [contract.balanceOf(ADDRESS), contract.words(0, ID, 0, false), contract.lists([])];
    for (const answer of [null, "0x", "0x00"])
      expect(views.map(({ decode }) => decode(answer))).to.deep.equal([null, null, null]);
    expect(views[1]!.decode(`0x${"f".repeat(256)}`), "a word that is no address").to.equal(null);
  });
});
