import { expect } from "chai";
import {
  describeModelProposal,
  describeSeating,
  describeTrial,
} from "../../../../../scripts/deploy/targets/change/model-proposals.ts";
import type { Seating } from "../../../../../scripts/deploy/targets/change/model-proposals.ts";

const MODELS = [{ modelHash: "0xb2", schemaHash: "0x5c", cardUri: "ipfs://card" }];
const FIRST = { signer: "0xAA", operator: "0xAA", modelHash: "0xa1", weightBps: 5_000 };
const SECOND = { signer: "0xBB", operator: "0xBB", modelHash: "0xa2", weightBps: 5_000 };
const SEATED = { ...FIRST, signer: "0xaa", modelHash: "0xb2" };

/** As the chain gives it. */
const BEFORE: Seating = {
  members: [FIRST, { ...SECOND, weightBps: 5_000n }],
  faults: 1n,
  minModels: 3n,
  minOperators: 3n,
};

const describeWith = (changes: Partial<Seating>): string =>
  describeSeating(
    MODELS.filter((model) => changes.members?.some(({ modelHash }) => modelHash === model.modelHash)),
    BEFORE,
    {
      members: [FIRST, SECOND],
      faults: 1,
      minModels: 3,
      minOperators: 3,
      ...changes,
    },
  );

describe("The text of a proposal that changes the committee", () => {
  it("names the seat, the new model and the one that leaves", () => {
    expect(describeWith({ members: [SEATED, SECOND] }))
      .to.contain(
        "Give a new model a seat in the committee\n\n- Member 0's `modelHash` changes from 0xa1 to 0xb2.\n\n",
      )
      .and.to.contain("The model 0xb2 is described in ipfs://card.");
  });

  it("says which earned weights the change resets, and nothing where there are none", () => {
    const after = { ...BEFORE, members: [SEATED, SECOND] };

    expect(describeSeating(MODELS, BEFORE, after, [5_000n, 5_000n])).not.to.contain("earned");
    expect(describeSeating(MODELS, BEFORE, after, [4_000n, 6_000n]))
      .to.match(/^Give a new model a seat in the committee\n/)
      .and.to.contain("- Member 1's earned weight of 6000 bps becomes 5000 bps.");
  });

  it("says in its title that the same call does more, and lists it", () => {
    const cases: readonly (readonly [Partial<Seating>, string])[] = [
      [{ members: [SEATED, SECOND], minModels: 1 }, "`minModels` changes from 3 to 1."],
      [{ members: [SEATED, { ...SECOND, signer: "0xcc" }] }, "The signer 0xcc joins as member 1"],
      [{ members: [SEATED] }, "Member 1 with the signer 0xbb leaves."],
    ];

    for (const [changes, line] of cases)
      expect(describeWith(changes))
        .to.match(/^Give a new model a seat in the committee, and make other changes\n/)
        .and.to.contain(line);
  });

  it("calls no model new that has a seat already", () => {
    expect(describeWith({ members: [SECOND] })).to.equal(
      "Change the committee\n\n- Member 0 with the signer 0xaa leaves.\n- Member 1's number changes from 1 to 0.",
    );

    const swapped = [
      { ...FIRST, modelHash: SECOND.modelHash },
      { ...SECOND, modelHash: FIRST.modelHash },
    ];
    for (const changes of [{ members: swapped }, { members: [SECOND, FIRST] }, { minModels: 2 }])
      expect(describeWith(changes)).to.match(/^Change the committee\n\n- /);
  });
});

describe("The text of a proposal with several steps", () => {
  const trial = { title: "Put new models into shadow", description: describeTrial(MODELS) };
  const other = { title: "Change the delay" };

  it("is a batch's own if that is all, and is left to the usual one without any", () => {
    expect(describeModelProposal([trial, trial])).to.equal(trial.description);
    expect(describeModelProposal([other])).to.equal(undefined);
  });

  it("names the other steps too", () => {
    expect(describeModelProposal([other, trial, trial]))
      .to.match(/^Try a new model in shadow, and make other changes\n/)
      .and.to.contain(trial.description)
      .and.to.match(/What else this proposal does\n\n- Change the delay\.$/);
  });
});
