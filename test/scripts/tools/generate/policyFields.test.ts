import { expect } from "chai";
import { ParamType } from "ethers";
import { listMissingFields, requirePolicyFields } from "../../../../scripts/tools/generate/policy-fields.ts";

describe("The fields of a policy", () => {
  it("are all set by deploy", () => {
    expect(requirePolicyFields).not.to.throw();
  });

  it("are missed also inside a list of structs, and beside a key with a longer name", () => {
    const policy = ParamType.from("(uint8 dwell, uint8 gap, (uint16 enter, uint16 exit)[] bands)");
    const source = "({ dwell, minGap: 1, gapBps: 2, bands: [{ enter }] })";

    expect(listMissingFields(policy, source)).to.deep.equal(["gap", "exit"]);
  });
});
