import { expect } from "chai";
import { readFileSync } from "node:fs";
import { generateAbi } from "../../../scripts/tools/generate/abi.ts";
import { generateBytecode } from "../../../scripts/tools/generate/bytecode.ts";

const textOf = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");

describe("Generated files of the node", () => {
  it("has an ABI that is in step with the compiled interfaces", () => {
    expect(textOf("committee/lib/abi.ts")).to.equal(generateAbi());
  });

  it("has the simulator's code as it is compiled", () => {
    expect(textOf("committee/lib/bytecode.ts")).to.equal(generateBytecode());
  });
});
