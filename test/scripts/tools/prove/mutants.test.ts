import { expect } from "chai";
import { blamed } from "../../../../scripts/tools/prove/mutate/build.ts";
import { merge } from "../../../../scripts/tools/prove/mutate/merge.ts";
import { fixedConstants, mutantsOf, sampleOf } from "../../../../scripts/tools/prove/mutate/mutants.ts";
import type { Mutant } from "../../../../scripts/tools/prove/mutate/mutants.ts";
import { assertCompiled, compile, errorsOf, readSource } from "../../../../scripts/tools/prove/solc.ts";

const SOURCE = `// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

contract C {
    uint256 private constant MOST = 7;
    uint256 private constant ROOM = 3;
    uint256 private constant MASK = 15;
    uint256[ROOM] private _room; // \u00e4
    event Counted(uint256 value);
    modifier once(uint256 a) {
        if (a == 0) revert();
        _;
    }
    function f(uint256 a) external once(1) returns (uint256 b) {
        if (a < 2 && !g()) revert();
        for (uint256 i = 0; i < a; ++i) b += 1 << i;
        emit Counted(MOST);
        assembly {
            b := add(b, MASK)
        }
    }
    function g() private view returns (bool) {
        return _room[0] * 9 + 9 == 0;
    }
}
`;

/** Compiles it as C.sol, imports included, and gives its tree. */
function treeOf(source: string) {
  const settings = { outputSelection: { "C.sol": { "": ["ast"], "*": ["evm.bytecode.object"] } } };
  const read = (path: string) => readSource(path.replace("project/", ""));
  return assertCompiled(compile({ "C.sol": source }, settings, read)).sources["C.sol"]!.ast;
}

const mutantsIn = (source: string): readonly Mutant[] => {
  const tree = treeOf(source);
  return mutantsOf("C.sol", source, tree, fixedConstants([tree]));
};

const mutants = mutantsIn(SOURCE);
const changes = mutants.map(({ original, replacement }) => `${original} -> ${replacement}`);

describe("mutantsOf", () => {
  it("changes comparisons, boolean operators, arithmetic, constants and conditions", () => {
    expect(changes).to.include.members([
      "< -> <=",
      "< -> >=",
      "&& -> ||",
      "!g() -> g()",
      "2 -> (2 + 1)",
      "7 -> (7 + 1)",
      "+= -> -=",
      "a < 2 && !g() -> false",
      "a < 2 && !g() -> true",
    ]);
  });

  it("takes modifiers and statements away, and leaves the head of a loop", () => {
    expect(changes).to.include.members(["once(1) -> ", "b += 1 << i; -> {}"]);
    expect(changes).to.not.include("++i) b += 1 << i; -> {}");
  });

  it("changes assembly, and there a constant that assembly reads; one that is an array's length stays", () => {
    expect(changes).to.include.members(["add -> sub", "MASK -> add(MASK, 1)", "b := add(b, MASK) -> {}"]);
    expect(changes).to.not.include.members(["15 -> (15 + 1)", "3 -> (3 + 1)"]);
  });

  it("counts bytes as the compiler does: the change stands where it was meant, behind a letter of two bytes", () => {
    const removal = mutants.find(({ original }) => original === "once(1)")!;
    expect(removal.line).to.equal(14);
    expect(removal.text).to.match(/^function f/);
  });

  it("names each mutant once, and by what stands in its line, not by where the line stands", () => {
    expect(new Set(mutants.map(({ id }) => id)).size).to.equal(mutants.length);
    const moved = mutantsIn(SOURCE.replace("contract C", "\n\ncontract C"));
    expect(moved.map(({ id }) => id)).to.deep.equal(mutants.map(({ id }) => id));
  });

  it("tells those of a line apart that read the same", () => {
    expect(new Set(mutants.filter(({ original }) => original === "9").map(({ id }) => id)).size).to.equal(2);
  });
});

describe("merge", () => {
  it("writes every mutant into one source, which compiles", () => {
    const merged = merge(SOURCE, mutants);
    for (const { id } of mutants) expect(merged).to.include(`0x${id}`);
    expect(treeOf(merged)).to.have.property("nodeType", "SourceUnit");
  });

  it("gives a constant the type that it has where it stands, lest it overflow a smaller one", () => {
    expect(merge(SOURCE, mutants)).to.match(/uint256\(1\)\) << i/);
  });

  it("keeps the source as it is where it has no mutants", () => {
    expect(merge(SOURCE, [])).to.equal(SOURCE);
  });
});

describe("sampleOf", () => {
  it("draws the same mutants for the same seed, and others for another", () => {
    const ids = (seed: number) => sampleOf(mutants, 5, seed).map(({ id }) => id);
    expect(ids(1)).to.deep.equal(ids(1));
    expect(ids(1)).to.not.deep.equal(ids(2));
  });
});

describe("blamed", () => {
  it("finds the mutant among the arguments of a call that no overload takes", () => {
    const source = `pragma solidity 0.8.37;
library L {
    function f(uint256 a, bytes32) internal pure returns (uint256) { return a; }
    function f(bytes32, bytes32) internal pure returns (uint256) { return 1; }
}
contract C {
    function g(uint256 a) external pure returns (uint256) { return L.f(a, 0); }
}
`;
    const mutants = mutantsOf("C.sol", source, treeOf(source));
    const merged = merge(source, mutants);
    const read = (path: string) => readSource(path.replace("project/", ""));
    const errors = errorsOf(
      compile({ "C.sol": merged }, { outputSelection: { "*": { "*": ["abi"] } } }, read),
    );
    const ids = errors.flatMap((error) => blamed(error, new Map([["C.sol", merged]])));
    const wrong = mutants.filter(({ id }) => ids.includes(id));
    expect(wrong.map(({ original, replacement }) => [original, replacement])).to.deep.equal([
      ["0", "(0 + 1)"],
    ]);
  });
});
