import { expect } from "chai";
import { describeSeating } from "../../../scripts/deploy/model-proposals.ts";
import type { Seating } from "../../../scripts/deploy/model-proposals.ts";

const MODELS = [{ modelHash: "0xb2", schemaHash: "0x5c", cardUri: "ipfs://card" }];
const MEMBER = { signer: "0xAA", operator: "0xAA", modelHash: "0xa1", weightBps: 5_000 };
const SEATED = { ...MEMBER, signer: "0xaa", modelHash: "0xb2" };

/** As the chain gives it. */
const BEFORE: Seating = {
  members: [MEMBER, { ...MEMBER, weightBps: 5_000n }],
  faults: 1n,
  minModels: 3n,
  minOperators: 3n,
};
const AFTER: Seating = { members: [SEATED, MEMBER], faults: 1, minModels: 3, minOperators: 3 };

describe("The text of a proposal that seats a model", () => {
  it("names the seat, the new model and the one that leaves", () => {
    const text = describeSeating(MODELS, BEFORE, AFTER);

    expect(text).to.match(/^Give a new model a seat in the committee\n/);
    expect(text).to.contain("The model 0xb2 is described in ipfs://card.");
    expect(text).to.match(/follows\.\n\n- Member 0's `modelHash` changes from 0xa1 to 0xb2\.$/);
  });

  it("is left to the usual one if no model changes", () => {
    expect(describeSeating(MODELS, BEFORE, { ...BEFORE, minModels: 2 })).to.equal(undefined);
  });

  it("says in its title that the same call does more, and lists it", () => {
    const cases: readonly (readonly [Partial<Seating>, string])[] = [
      [{ minModels: 1 }, "`minModels` changes from 3 to 1."],
      [
        { members: [SEATED, { ...MEMBER, signer: "0xcc" }] },
        "Member 1's `signer` changes from 0xaa to 0xcc.",
      ],
      [{ members: [SEATED] }, "Member 1's `signer` changes from 0xaa to nothing."],
    ];

    for (const [more, line] of cases)
      expect(describeSeating(MODELS, BEFORE, { ...AFTER, ...more }))
        .to.match(/^Seat a new model, and make other changes to the committee\n/)
        .and.to.contain(line);
  });
});
