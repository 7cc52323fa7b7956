import { expect } from "chai";
import { AbiCoder, keccak256, TypedDataEncoder } from "ethers";
import type { ParamType } from "ethers";
import { encodeSubmit, reportTuple } from "../../committee/consensus/oracle.ts";
import { decodeActions, flatten } from "../../committee/proposals/decode/calls.ts";
import { knownFunctions } from "../../committee/proposals/decode/functions.ts";
import { readSubmissions } from "../../committee/consensus/accepted.ts";
import { abiEncode, keccakOf } from "../../committee/lib/abi-words.ts";
import { oracleAbi } from "../../committee/lib/abi.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { observationData } from "../../committee/consensus/report/observation.ts";
import { evidenceIn, reasonIn } from "../../committee/jobs/tripwires/evidence.ts";
import { anObservation, DOMAIN, HEADER } from "../fixtures/committee/anObservation.ts";
import type { Dice } from "../simulator/dice.ts";
import { fuzz, mutateBytes, mutateValue } from "./mutations.ts";

const coder = AbiCoder.defaultAbiCoder();

function aReport(dice: Dice) {
  const observations = dice.some([0, 1, 2, 30]).map((member) => {
    const observation = anObservation(member % 7, { scores: dice.hex(2 * dice.between(0, 64)) });
    return { member, observation, r: dice.hex(32), vs: dice.hex(32) };
  });
  return { header: { ...HEADER, round: BigInt(dice.hex(8)) }, observations, mask: BigInt(dice.hex(8)) };
}

/** Any value of a type. Bytes are often calls themselves, as in a batch or a timelock's operation. */
function aValue(dice: Dice, type: ParamType, depth: number): unknown {
  if (type.isTuple()) return type.components.map((one) => aValue(dice, one, depth));
  if (type.isArray())
    return Array.from({ length: type.arrayLength < 0 ? 2 : type.arrayLength }, () =>
      aValue(dice, type.arrayChildren, depth),
    );
  if (type.type === "bytes") return depth < 2 ? aCall(dice, depth + 1) : dice.hex(5);
  if (type.type.startsWith("bytes")) return dice.hex(Number(type.type.slice(5)));
  return (
    { address: dice.hex(20), string: "transfer(address,uint256)", bool: true }[type.type] ??
    dice.between(0, 100)
  );
}

const FUNCTIONS = [...knownFunctions().values()].map(({ fragment }) => fragment);
const CARRIERS = FUNCTIONS.filter((fragment) => /bytes\b/.test(fragment.format()));

function aCall(dice: Dice, depth = 0): Hex {
  const { selector, inputs } = dice.pick(dice.pick([FUNCTIONS, CARRIERS]));
  const values = inputs.map((type) => aValue(dice, type, depth));
  const call = (selector + coder.encode(inputs, values).slice(2)) as Hex;
  return dice.chance(0.5) ? mutateBytes(dice, call, 4) : call;
}

/** What an action gives, or that it throws. */
function outcomeOf(action: () => string): string {
  try {
    return action();
  } catch {
    return "it throws";
  }
}

describe("Fuzzing calldata", function () {
  this.timeout(600_000);

  it("finds whole reports in a transaction, or none", async () => {
    await fuzz(
      (dice) => {
        const report = aReport(dice);
        const sound = encodeSubmit(report, report.mask);
        return { report, sound, input: dice.chance(0.1) ? sound : mutateBytes(dice, sound, 4) };
      },
      async ({ report, sound, input }) => {
        const rpc = { send: () => Promise.resolve({ input }) };
        const found = await readSubmissions(rpc, HEADER.blockHash, new AbortController().signal);
        if (input === sound)
          expect(found.map(({ header }) => header.round)).to.deep.equal([report.header.round]);
        for (const { r, scores } of found.flatMap(({ observations }) => observations))
          expect(r + scores).to.match(/^0x[0-9a-f]{64}0x([0-9a-f]{2})*$/);
        expect(evidenceIn(reasonIn(input))).to.equal(null);
      },
    );
  });

  it("decodes every call of a proposal, or says what is wrong with it", async () => {
    await fuzz(aCall, (calldata) => {
      const action = { target: DOMAIN.oracle, value: 0n, signature: null, calldata, delegatecall: false };
      for (const { body, args, problems } of flatten(decodeActions([{ ...action, encoding: "selector" }])))
        expect(body === null || args !== null || problems.length > 0).to.equal(true);
    });
  });

  it("encodes and hashes a report as ethers does", async () => {
    await fuzz(aReport, (report) => {
      const calldata = oracleAbi.encodeFunctionData("submit", [reportTuple(report, report.mask)]);
      expect(encodeSubmit(report, report.mask)).to.equal(calldata);
      for (const { observation } of report.observations.slice(0, 1)) {
        const { domain, types, value, digest } = observationData(DOMAIN, observation);
        expect(digest).to.equal(TypedDataEncoder.hash(domain, types, value));
      }
    });
  });

  it("encodes and hashes words as ethers does, and refuses what it refuses", async () => {
    const types = ["bytes32", "uint64", "address", "int256", "uint16", "int32[]"];
    await fuzz(
      (dice) => {
        const numbers = [BigInt(dice.hex(8)), dice.hex(20), -BigInt(dice.hex(31)), dice.between(0, 70_000)];
        const values = [dice.hex(32), ...numbers, dice.some([-(2 ** 31), -1, 0, 2 ** 31])];
        return dice.chance(0.5) ? values : [mutateValue(dice, values)].flat();
      },
      (values) => {
        expect(outcomeOf(() => abiEncode(types, values))).to.equal(
          outcomeOf(() => coder.encode(types, values)),
        );
        const text = values[0] as string;
        expect(outcomeOf(() => keccakOf(text))).to.equal(outcomeOf(() => keccak256(text)));
      },
    );
  });
});
