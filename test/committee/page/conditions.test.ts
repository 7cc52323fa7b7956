import { expect } from "chai";
import { id } from "ethers";
import { network } from "hardhat";
import { snapshotNewProposal } from "../../../committee/proposals/snapshot.ts";
import { conditionAbi } from "../../../committee/lib/abi.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { conditionInWords } from "../../../committee/lib/words.ts";
import { readEach } from "../../../committee/chain/views.ts";
import { readConditions } from "../../../committee/page/vote.ts";
import { STATUS, aScore } from "../../fixtures/aScore.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";
import { NEVER } from "../proposals/chain/aChainOfLogs.ts";

const { ethers, networkHelpers, provider } = await network.create();
const MARKET = id("market");
const ARGS = [MARKET, 43_00, 7_200] as const;
const calldata = conditionAbi.encodeFunctionData("requireScoreBelow", ARGS);

async function aCondition() {
  const oracle = await ethers.deployContract("ScriptedOracle");
  const condition = lowerHex(await (await ethers.deployContract("ScoreCondition", [oracle])).getAddress());
  const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());
  const pin = async () => {
    const reader = hardhatRpc(provider);
    return { reader, multicall, blockHash: (await reader.head(NEVER)).hash, signal: NEVER };
  };
  return {
    oracle,
    condition,
    pin,
    say: async (score: number, status: number = STATUS.fresh, age = 0) =>
      oracle.set(
        MARKET,
        aScore({ score, spread: 3_00, observedAt: (await networkHelpers.time.latest()) - age }),
        status,
      ),
    read: async (target: Hex = condition, trusted?: Hex) => {
      const [one] = await readConditions(
        snapshotNewProposal({ dao: "DAO", actions: [{ target, calldata }] }),
        await pin(),
        trusted,
      );
      return [one!.holds, conditionInWords(one!).replace(/^.*? execution\. /, "")];
    },
  };
}
const load = () => networkHelpers.loadFixture(aCondition);

describe("A read of a contract", () => {
  it("tells an answer, a revert and silence apart, also of a function without a result", async () => {
    const { condition, say, pin } = await load();
    const views = [
      conditionAbi.at(condition).requireScoreBelow(...ARGS),
      conditionAbi.at(`0x${"c0".repeat(20)}`).oracle(),
    ] as const;
    const kinds = async () => (await readEach(views, await pin())).map((read) => read.is);
    expect(await kinds()).to.deep.equal(["revert", "silence"]);
    await say(0);
    expect(await kinds()).to.deep.equal(["answer", "silence"]);
  });
});

describe("A score condition on a chain", () => {
  const CASES: readonly (readonly [score: number, status: number, age: number, boolean, string])[] = [
    [39_99, STATUS.fresh, 0, true, "It is 42.99 % now, so the condition holds."],
    [40_00, STATUS.fresh, 0, false, "It is 43.0 % now, so the condition fails."],
    [45_46, STATUS.fresh, 0, false, "It is 48.46 % now, so the condition fails."],
    [0, STATUS.fresh, 8_000, false, "It is 3.0 % now, but that score is too old, so the condition fails."],
    [0, STATUS.degraded, 0, false, "That score is flagged now for unusual inputs, so the condition fails."],
    [0, STATUS.stale, 0, false, "There is no fresh score now, so the condition fails."],
  ];
  for (const [score, status, age, ...said] of CASES) {
    it(said[1], async () => {
      const { say, read } = await load();
      await say(score, status, age);
      expect(await read()).to.deep.equal(said);
    });
  }

  it("does not hold at an address without code, by another oracle, or where the contract passes any score", async () => {
    const { oracle, condition, say, read } = await load();
    await say(0);
    const fake = await ethers.deployContract("ScriptedGovernor");
    const address = lowerHex(await fake.getAddress());
    const faults = [await read(`0x${"c0".repeat(20)}`), await read(condition, address)];
    await fake.answer(calldata, "0x01");
    await fake.answer(
      conditionAbi.encodeFunctionData("oracle"),
      conditionAbi.encodeFunctionResult("oracle", [oracle.target]),
    );
    await say(90_00);
    faults.push(await read(address));
    for (const [i, words] of [
      "names no oracle",
      "not this committee's oracle",
      "without a score below the bound",
    ].entries()) {
      expect(faults[i]?.[0]).to.equal(false);
      expect(faults[i]?.[1]).to.contain(words).and.contain("do not rely on this condition");
    }
  });
});
