import { expect } from "chai";
import { InferenceSession, Tensor } from "../../../committee/scoring/inference/runtime.ts";
import { chancesOf, fit } from "../../../research/forecasters/fit.ts";
import type { Case } from "../../../research/forecasters/fit.ts";
import { toOnnx } from "../../../research/forecasters/onnx.ts";
import { expectNearly } from "../../fixtures/nearly.ts";

/** So many cases with this input for each number of events reached, from none on. */
const casesOf = (input: number, counts: readonly number[]): Case[] =>
  counts.flatMap((count, reached) => Array<Case>(count).fill([[input], reached]));

describe("A chain of regressions", () => {
  const chain = fit(
    "chain",
    [...casesOf(0, [90_000, 9_000, 1_000]), ...casesOf(2, [4_000, 2_000, 4_000])],
    2,
  );

  it("gives the rates at which the events came", () => {
    for (const [input, rates] of [
      [0, [0.1, 0.01]],
      [2, [0.6, 0.4]],
    ] as const)
      chancesOf("chain", chain, [input]).forEach((chance, i) => {
        expectNearly(chance, rates[i]!, 0.01 * rates[i]!);
      });
  });

  it("gives an event that never came a small chance, and not none", () => {
    const [, chance] = chancesOf("chain", fit("chain", casesOf(1, [900, 100]), 2), [1]);
    expect(chance).to.be.within(1e-6, 1e-3);
  });

  for (const isWorstFirst of [false, true]) {
    it(`is what its ONNX file computes, with the ${isWorstFirst ? "worst" : "mildest"} event first`, async () => {
      const far = chain.map(([intercept = 0, slope = 0]) => [intercept + 1, slope]);
      const session = await InferenceSession.create(
        toOnnx("test", { design: "chain", near: chain, far, least: [0], most: [2] }, isWorstFirst),
      );
      const results = await session.run({ inputs: new Tensor("float32", Float32Array.of(3), [1, 1, 1]) });
      const outputOf = (name: string) => [...(results[name]!.data as Float32Array)];
      for (const [name, own] of [
        ["probability", chain],
        ["probability72", far],
      ] as const) {
        const said = isWorstFirst ? outputOf(name).reverse() : outputOf(name);
        chancesOf("chain", own, [3]).forEach((chance, i) => {
          expectNearly(said[i], chance, 1e-6);
        });
      }
      expect(outputOf("excess")).to.deep.equal([1, -3]);
    });
  }
});

describe("Separate regressions", () => {
  it("leave out the cases in which their event stands already", () => {
    const standing = Array<Case>(50_000).fill([[0], 2, 1]);
    const regressions = fit("separate", [...casesOf(0, [40_000, 10_000]), ...standing], 2);

    const [mild] = chancesOf("separate", regressions, [0]);
    const [worse] = chancesOf("separate", regressions.slice(1), [0]);

    expectNearly(mild, 0.2, 0.002);
    expectNearly(worse, 0.5, 0.005);
  });

  for (const isWorstFirst of [false, true]) {
    it(`never make a worse event likelier in their ONNX file, with the ${isWorstFirst ? "worst" : "mildest"} event first`, async () => {
      // At the input 1, their own chances are 50 %, 73 %, 12 % and 27 %.
      const near = [0, 1, -2, -1].map((odds) => [odds - 1, 1]);
      const file = toOnnx(
        "test",
        { design: "separate", near, far: near, least: [0], most: [2] },
        isWorstFirst,
      );

      const session = await InferenceSession.create(file);
      const results = await session.run({ inputs: new Tensor("float32", Float32Array.of(1), [1, 1, 1]) });
      const said = [...(results["probability"]!.data as Float32Array)];

      for (const chances of [isWorstFirst ? said.toReversed() : said, chancesOf("separate", near, [1])])
        expect(chances.map((chance) => Math.round(100 * chance))).to.deep.equal([50, 50, 12, 12]);
    });
  }
});
