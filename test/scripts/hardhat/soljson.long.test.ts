import { expect } from "chai";
import { createRequire } from "node:module";

interface Compiler {
  compile(input: string): string;
}

declare const WebAssembly: { readonly Table: { readonly prototype: { get: unknown } } };

const require = createRequire(import.meta.url);
const wrap = require("solc/wrapper.js") as (soljson: unknown) => Compiler;

const SOURCE = "contract Sum { function add(uint a, uint b) external pure returns (uint) { return a + b; } }";

function compile(soljson: unknown, content: string): string {
  const settings = {
    optimizer: { enabled: true },
    outputSelection: { "*": { "*": ["evm.bytecode.object"] } },
  };
  const input = { language: "Solidity", sources: { "Sum.sol": { content } }, settings };

  return wrap(soljson).compile(JSON.stringify(input));
}

function loadWithoutCache(name: string): unknown {
  Reflect.deleteProperty(require.cache, require.resolve(name));
  return require(name);
}

describe("The compiler with a cache for its table of functions", () => {
  const lookUp = WebAssembly.Table.prototype.get;
  let cached: unknown;
  before(async () => {
    cached = (await import("../../../scripts/hardhat/soljson.ts")).default;
  });

  it("gives the same code and the same errors as npm's", () => {
    const plain = loadWithoutCache("solc/soljson.js");
    const broken = SOURCE.replace("a + b", "a +");
    expect(plain).not.to.equal(cached);

    expect(compile(cached, SOURCE)).to.equal(compile(plain, SOURCE)).and.to.include('"object":"60');
    expect(compile(cached, broken)).to.equal(compile(plain, broken)).and.to.include("ParserError");
  });

  it("leaves the other compilers of the process as they are", () => {
    expect(WebAssembly.Table.prototype.get).to.equal(lookUp);
    expect(compile(loadWithoutCache("solc-0.8.19/soljson.js"), SOURCE)).to.include('"object":"60');
  });
});
