import { expect } from "chai";
import { readArtifact } from "../../../../scripts/planning/artifacts.ts";
import { describeFaults, findKnownFault } from "../../../../scripts/deploy/checks/known-faults.ts";

function describeRelease(id: string, release: string): string {
  const fault = findKnownFault({ id, address: "0x1", artifact: readArtifact(id), code: "0x" }, release);

  return describeFaults(fault === undefined ? [] : [fault], "mine.json").join("\n");
}

describe("the known faults of a released contract", () => {
  it("come with the edit and the command that replace it", () => {
    expect(describeRelease("MetaMorphoLossFeed", "0.9.0"))
      .to.contain("FAULT MetaMorphoLossFeed at 0x1, of release 0.9.0, counts a gift")
      .and.contain('add "0x1" to the list "replaces" in mine.json')
      .and.contain("npx breakwater deploy --parameters mine.json");
  });

  it("are none in a contract that has changed for another reason", () => {
    expect(describeRelease("Deleverager", "0.9.0")).to.equal("");
  });

  for (const name of ["MorphoVaultV2LossFeed", "MetaMorphoLossFeed"])
    it(`end with 0.9.0 for ${name}`, () => {
      expect(describeRelease(name, "0.9.0")).to.contain("FAULT").and.contain('"replaces"');
      expect(describeRelease(name, "0.10.0")).to.equal("");
    });
});
