import { expect } from "chai";
import type { Contact } from "../../../committee/lib/member-file.ts";
import { modelNames } from "../../../committee/scoring/shipped-models.ts";
import { assignModels, placeMembers } from "../../../scripts/deploy/members.ts";
import type { ListedMember } from "../../../scripts/deploy/members.ts";
import { warnOfLostQuorum } from "../../../scripts/deploy/targets/change/quorum.ts";

const aMember = (signer: string, transport = signer): ListedMember => ({
  signer,
  node: { publicKey: `0x${transport}` } as Contact,
});

describe("The members of a file of parameters", () => {
  const listed = ["a", "b", "c", "d"].map((name) => ({
    ...aMember(name),
    model: `model ${name}`,
    operator: name,
  }));
  const place = (...given: ListedMember[]) =>
    placeMembers(listed, given).map(({ signer, model, operator }) => [signer, model, operator]);

  it("keep their places in whatever order their files come, and a newcomer takes a free one without its bond's owner", () => {
    expect(place(...["e", "d", "c", "a", "f"].map((name) => aMember(name)))).to.deep.equal([
      ["a", "model a", "a"],
      ["e", "model b", undefined],
      ["c", "model c", "c"],
      ["d", "model d", "d"],
      ["f", undefined, undefined],
    ]);
  });

  it("keep their place and their bond's owner with a new report key", () => {
    expect(place(aMember("a"), aMember("x", "d"), aMember("e"), aMember("c"))[3]).to.deep.equal([
      "x",
      "model d",
      "d",
    ]);
  });

  it("keep their places if one leaves without a successor, apart from the last", () => {
    expect(place(...["b", "c", "d"].map((name) => aMember(name))).map(([signer]) => signer)).to.deep.equal([
      "d",
      "b",
      "c",
    ]);
  });

  it("get the models that no other has chosen", () => {
    const [first, second, third] = modelNames();

    expect(
      assignModels([aMember("a"), { ...aMember("b"), model: first }, aMember("c")]).map(({ model }) => model),
    ).to.deep.equal([second, first, third]);
  });
});

describe("The warning of a lost quorum", () => {
  /** The members a and b run the same model. */
  const seat = (names: string) =>
    names
      .split("")
      .map((name) => ({ signer: `0x${name}`, operator: name, modelHash: `0x${name.replace("b", "a")}` }));
  const warns = (before: string, after: string, suspended = 0n, minModels = 1): boolean =>
    warnOfLostQuorum([seat(before), 1n, 1n, 1n, suspended], {
      members: seat(after),
      faults: 1,
      minModels,
      minOperators: 1,
    }).length > 0;

  it("counts only members who sign today, and keep their places", () => {
    expect(warns("abcd", "abce")).to.equal(false);
    expect(warns("abcd", "abce", 0b0001n)).to.equal(true);
    expect(warns("abcde", "bcde")).to.equal(true);
  });

  it("counts their models too", () => {
    expect(warns("abcd", "abce", 0n, 3)).to.equal(true);
    expect(warns("abcd", "aecd", 0n, 3)).to.equal(false);
  });
});
