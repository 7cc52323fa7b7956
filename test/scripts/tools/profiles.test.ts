import { expect } from "chai";
import { config } from "hardhat";

describe("Hardhat's build profiles", () => {
  it("all compile with the settings of the tests, also the one that Ignition and `verify` take", () => {
    const { profiles } = config.solidity;
    expect(profiles["production"]!.overrides["contracts/RiskOracle.sol"]!.settings).to.include({
      viaIR: true,
    });

    for (const [name, profile] of Object.entries(profiles))
      expect(profile, name).to.deep.equal(profiles["default"]);
  });
});
