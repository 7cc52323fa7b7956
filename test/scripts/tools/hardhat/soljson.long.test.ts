import { execFileSync } from "node:child_process";
import { expect } from "chai";

const CACHED = "./scripts/tools/hardhat/soljson.ts";
const SOURCE = "contract Sum { function add(uint a, uint b) external pure returns (uint) { return a + b; } }";

/** Loads the compilers that its arguments name, and compiles its input with the last one. */
const PROGRAM = `
const [compiler] = process.argv.slice(1).map((name) => require(name)).slice(-1);
const input = require("node:fs").readFileSync(0, "utf8");
process.stdout.write(require("solc/wrapper.js")(compiler.default ?? compiler).compile(input));
`;

/** Hardhat too gives the compiler a process of its own. */
function compile(content: string, ...compilers: readonly string[]): string {
  const settings = {
    optimizer: { enabled: true },
    outputSelection: { "*": { "*": ["evm.bytecode.object"] } },
  };
  const input = JSON.stringify({ language: "Solidity", sources: { "Sum.sol": { content } }, settings });

  return execFileSync(process.execPath, ["--input-type=commonjs", "--eval", PROGRAM, ...compilers], {
    input,
    encoding: "utf8",
  });
}

describe("The compiler with a cache for its table of functions", () => {
  it("gives the same code and the same errors as npm's", () => {
    const broken = SOURCE.replace("a + b", "a +");

    expect(compile(SOURCE, CACHED))
      .to.equal(compile(SOURCE, "solc/soljson.js"))
      .and.to.include('"object":"60');
    expect(compile(broken, CACHED))
      .to.equal(compile(broken, "solc/soljson.js"))
      .and.to.include("ParserError");
  });

  it("leaves the other compilers of the process as they are", () => {
    const other = "solc-0.8.19/soljson.js";

    expect(compile(SOURCE, CACHED, other))
      .to.equal(compile(SOURCE, other))
      .and.to.include('"object":"60');
  });
});
