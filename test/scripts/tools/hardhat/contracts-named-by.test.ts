import { expect } from "chai";
import { contractsNamedBy, everyContract } from "../../../../scripts/tools/hardhat/contracts-named-by.ts";

describe("The contracts that a command compiles", () => {
  const namesOf = (files: readonly string[]): readonly string[] =>
    files.map((file) => file.slice(file.lastIndexOf("/") + 1, -".sol".length));

  it("are for the demo those that it deploys, and no others' protocols or proofs", async () => {
    const names = namesOf(await contractsNamedBy("scripts/demo/run.ts"));
    expect(names).to.include.members(["RiskOracle", "CollateralSteward", "PoolInstance", "BorrowLogic"]);
    expect(names).to.not.include("Morpho").and.not.include("PoolManager");
    expect(names.filter((name) => /Proofs$|\.t$/.test(name))).to.deep.equal([]);
  });

  it("are for a test in Solidity the file and what it imports, for all tests everything but the proofs", async () => {
    const names = namesOf(await contractsNamedBy("test/contracts/Ballot.t.sol"));
    expect(names).to.include.members(["Ballot.t", "Ballot"]).and.not.include("RiskOracle");
    const all = namesOf(await everyContract());
    expect(all).to.include.members(["PoolManager", "Morpho", "Ballot.t"]);
    expect(all.filter((name) => name.endsWith("Proofs"))).to.deep.equal([]);
  });
});
