import { expect } from "chai";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AbiCoder, FunctionFragment, ZeroAddress, ZeroHash, id } from "ethers";
import type { ParamType } from "ethers";
import { isCarrier, knownFunctions } from "../../../committee/proposals/decode/functions.ts";
import { readProposalFile } from "../../../committee/proposing/file/proposal-file.ts";
import { reviewCalls } from "../../../scripts/proposals/reviewer.ts";
import { verdictOf } from "../../../scripts/proposals/text.ts";
import { call } from "../../committee/proposals/aProposal.ts";

const [TARGET, OTHER] = [`0x${"a1".repeat(20)}`, `0x${"5e".repeat(20)}`] as const;
const coder = AbiCoder.defaultAbiCoder();

/** A call as Safe's Transaction Builder saves it. */
function typed(signature: string, ...values: unknown[]) {
  const { name, inputs } = JSON.parse(FunctionFragment.from(signature).format("json")) as {
    name: string;
    inputs: object[];
  };
  return {
    to: TARGET,
    data: null,
    contractMethod: { name, inputs: inputs.map((input, i) => ({ ...input, name: `a${i}` })) },
    contractInputsValues: Object.fromEntries(values.map((value, i) => [`a${i}`, value])),
  };
}
const raw = (signature: string, ...args: unknown[]) => ({ to: TARGET, data: call(signature, ...args) });

describe("A draft", () => {
  const folder = mkdtempSync(join(tmpdir(), "breakwater-drafts-"));
  after(() => {
    rmSync(folder, { recursive: true });
  });
  const read = (...transactions: object[]) => {
    writeFileSync(join(folder, "batch.json"), JSON.stringify({ chainId: null, transactions }));
    return readProposalFile(join(folder, "batch.json"));
  };
  const review = (...transactions: object[]) => reviewCalls(read(...transactions));

  it("may be one transaction of a Safe, which is not in a list", () => {
    const readOne = (transaction: object) => {
      writeFileSync(join(folder, "one.json"), JSON.stringify(transaction));
      return readProposalFile(join(folder, "one.json"));
    };
    const handover = { ...raw("transferOwnership(address)", OTHER), value: 0, operation: 0 };

    expect(reviewCalls(readOne(handover)).review.class).to.equal("Strict");
    expect(readOne({ ...handover, operation: 1, safe: OTHER })).to.nested.include({
      "actions[0].delegatecall": true,
      executor: OTHER,
    });
    expect(readOne({ ...handover, gasPrice: "0" }).warnings).to.deep.equal([]);
    expect(readOne({ ...handover, gasPrice: "9" }).warnings?.[0]).to.contain("refund");
    expect(() => readOne({ ...handover, to: "0x12" })).to.throw(/is no proposal file: .*to/);
  });

  describe("of Safe's Transaction Builder", () => {
    const SENT: readonly (readonly [type: string, written: string, sent: unknown, warning?: string])[] = [
      ["bool[]", "[1,0, TRUE]", [true, false, true]],
      ["bytes32[]", `['${ZeroHash}',]`, [ZeroHash]],
      ["uint8[][]", '[["1", 2],[]]', [[1, 2], []]],
      ["(uint256,bool)", '["5",false]', [5, false]],
      ["(uint256,bool)", '["5","false"]', [5, true], '"false" inside a tuple as true'],
      ["(bool[])[]", '[[["0",0]]]', [[[true, false]]], '"0" inside a tuple as true'],
      ["uint256", "1e18", 0x1e18, "takes 1e18 for hexadecimal, and sends 7704"],
      ["bytes4", "0x12", "0x12000000", "with zeros, at its end"],
      ["bytes", "0x123", "0x0123", "with zeros, at its beginning"],
    ];
    for (const [type, written, sent, warning] of SENT) {
      it(`is encoded as the Builder sends it: ${type} ${written.slice(0, 20)}`, () => {
        const { actions, warnings } = read(typed(`f(${type})`, written));
        expect(actions[0]?.calldata).to.equal(call(`f(${type})`, sent));
        expect(warnings?.map((text) => text.includes(warning!))).to.deep.equal(warning ? [true] : []);
      });
    }

    it("sends its data whatever stands beside it, and warns where the two differ", () => {
      const empty = review({ ...typed("pause()"), data: "0x" });
      expect([empty.does, verdictOf(empty)]).to.deep.equal([
        [`Calls no function on ${TARGET}.`],
        "Elevated. The rules give it 26.9 %.",
      ]);
      const data = call("f(uint32)", 1);
      const warningsOf = (value: unknown) => read({ ...typed("f(uint32)", value), data }).warnings?.length;
      expect(["1", 1, "2"].map(warningsOf)).to.deep.equal([0, 0, 1]);
    });

    it("is refused where the Builder would send no data", () => {
      for (const [type, value] of [
        ["uint256", 5],
        ["bool", false],
        ["address", ` ${OTHER}`],
        ["(uint256)", "[1e30]"],
      ])
        expect(() => read(typed(`f(${String(type)})`, value))).to.throw('"a0" in "contractInputsValues"');
    });
  });

  describe("is told by all of its arguments", () => {
    /** Arguments whose `nth` switch is off, and whose others are on. */
    function sample(inputs: readonly ParamType[], nth: number): { args: unknown[]; switches: number } {
      let switches = 0;
      const valueOf = (type: ParamType): unknown => {
        if (type.isArray())
          return Array.from({ length: Math.max(1, type.arrayLength) }, () => valueOf(type.arrayChildren));
        if (type.isTuple()) return type.components.map(valueOf);
        if (type.type === "bool") return switches++ !== nth;
        if (type.type.startsWith("bytes")) return `0x${"00".repeat(Number(type.type.slice(5)))}`;
        return { address: OTHER, string: "text" }[type.type] ?? 1;
      };
      return { args: inputs.map(valueOf), switches };
    }

    it("so that every switch of every known function changes the words", () => {
      const deaf = [...knownFunctions().values()].flatMap(({ fragment, kind }) => {
        const wordsWith = (nth: number) =>
          review(raw(fragment.format(), ...sample(fragment.inputs, nth).args)).calls[0]?.words;
        // Those of a carrier say how it carries, and one of Zodiac's lists the arguments that a condition covers.
        const count =
          isCarrier(kind) || fragment.name === "scopeFunction" ? 0 : sample(fragment.inputs, -1).switches;
        return Array.from({ length: count }, (_, nth) => nth).some((nth) => wordsWith(nth) === wordsWith(-1))
          ? fragment.format()
          : [];
      });
      expect(deaf).to.deep.equal([]);
    });

    const TOLD: readonly (readonly [object, string, string])[] = [
      [
        raw("pause(bool,bool,bool,bool,bool)", false, true, false, true, true),
        "Elevated",
        "Stops liquidations in",
      ],
      [raw("setIsAllocator(address,bool)", OTHER, true), "Strict", `Gives ${OTHER} power`],
      [raw("setIsAllocator(address,bool)", OTHER, false), "Elevated", `Takes from ${OTHER} its power`],
      [raw("setApprovalForAll(address,bool)", OTHER, false), "Elevated", `Ends the right of ${OTHER}`],
      [raw("approve(address,uint256)", OTHER, 0), "Elevated", `Ends the right of ${OTHER}`],
      [
        raw("revokeRoles(bytes32[],address)", [id("MINTER_ROLE")], OTHER),
        "Elevated",
        "Takes the roles MINTER_ROLE",
      ],
      [raw("submit(bytes)", call("addAdapter(address)", OTHER)), "Strict", "as an adapter"],
      [
        raw(
          "submit(bytes)",
          call("decreaseTimelock(bytes4,uint256)", call("abdicate(bytes4)", "0x00000000").slice(0, 10), 0),
        ),
        "Strict",
        "of abdicate in",
      ],
      [
        raw(
          "submit(bytes)",
          call(
            "increaseAbsoluteCap(bytes,uint256)",
            coder.encode(["string", "address"], ["collateralToken", OTHER]),
            5,
          ),
        ),
        "Elevated",
        `into loans against ${OTHER}`,
      ],
      [
        raw("revoke(bytes)", call("addAdapter(address)", OTHER)),
        "Elevated",
        "Cancels the waiting call addAdapter(",
      ],
      [
        raw("setEModeCategory(uint8,uint16,uint16,uint16,string,bool)", 1, 9_30, 9_50, 101_00, "", true),
        "Strict",
        "liquidation threshold of eMode 1",
      ],
      [
        raw(
          "setEModeCategory(uint8,uint16,uint16,uint16,address,string)",
          1,
          90_00,
          93_00,
          101_00,
          OTHER,
          "",
        ),
        "Elevated",
        `from ${OTHER}`,
      ],
      [
        typed("migratePools(address[])", `[${OTHER}]`),
        "Elevated",
        "by its name alone, that may change which code runs there (a guess)",
      ],
      [typed("setWord(bytes32)", ZeroHash), "Elevated", `Calls setWord(${ZeroHash})`],
      [
        typed("hold(bytes)", call("transferOwnership(address)", OTHER)),
        "Strict",
        "passes this call on (a guess)",
      ],
    ];
    for (const [transaction, riskClass, words] of TOLD) {
      it(`${riskClass}: ${words.replace(/0x\w+/, "…")}`, () => {
        const told = review(transaction);
        expect(told.does[0]).to.contain(words);
        expect(told.review.class).to.equal(riskClass);
      });
    }

    it("down to the action that Arbitrum's timelock on Ethereum sends back to Arbitrum", () => {
      const action = call("execute(address,bytes)", OTHER, call("perform()"));
      const ticket = coder.encode(
        ["address", "address", "uint256", "uint256", "uint256", "bytes"],
        [ZeroAddress, TARGET, 0, 0, 0, action],
      );
      const schedule = "schedule(address,uint256,bytes,bytes32,bytes32,uint256)";
      const magic = "0xa723c008e76e379c55599d2e4d93879beafda79c";
      const { does, calls } = review(
        raw("sendTxToL1(address,bytes)", TARGET, call(schedule, magic, 0, ticket, ZeroHash, ZeroHash, 1)),
      );
      expect(calls.map(({ target }) => target).slice(2)).to.deep.equal([TARGET, OTHER]);
      expect(does[0]).to.contain(`Runs the code of ${OTHER}`).and.contain("on another chain");
    });
  });

  it("is told of a carried signature that is too large to be read", () => {
    const carrier = "queueTransaction(address,uint256,string,bytes,uint256)";
    const told = review(raw(carrier, OTHER, 0, "f(uint8[999999999])", "0x", 0));

    expect(told.why.join()).to.contain("too large to be read");
    expect(told.review.class).to.equal("Strict");
  });

  it("gets no lower score for a function that its author names, whatever else it holds", () => {
    const named = [
      ["tidy()"],
      ["setLimit(uint256)", "0"],
      ["setKeeper(address)", OTHER],
      ["setPriceThing(address)", OTHER],
      ["setAdminThing(address)", ZeroAddress],
    ] as const;
    for (const beside of [[], [raw("upgradeTo(address)", OTHER)], [raw("setDelay(uint256)", 0)]])
      for (const [signature, ...values] of named)
        expect(review(typed(signature, ...values), ...beside).review.scoreBps, signature)
          .to.be.at.least(review(raw(signature, ...values), ...beside).review.scoreBps)
          .and.at.least(20_00);
  });
});
