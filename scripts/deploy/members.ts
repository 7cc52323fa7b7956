// Turns the operators' member.json files into `committee.members` of the parameters, and those into the record's seats.
import { getAddress } from "ethers";
import { readMember } from "../../committee/commands/keys.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Contact, MemberFile } from "../../committee/lib/member-file.ts";
import { modelNames, shippedModelNames } from "../../committee/scoring/shipped-models.ts";
import { ParametersError } from "../planning/parameters.ts";

/** An entry of `committee.members`. A gate's has no model. */
export interface ListedMember {
  readonly signer: string;
  readonly operator?: string | undefined;
  readonly model?: MemberFile["model"];
  readonly node?: Contact | undefined;
}

/** Refuses files that share a key or an address, and a model that does not come with the node. */
export function readMemberFiles(files: readonly string[]): ListedMember[] {
  const members = files.map(readMember);

  for (const [place, member] of members.entries()) {
    for (const key of ["signer", "publicKey", "gas", "address"] as const) {
      const first = members.findIndex((other) => other[key] === member[key]);
      if (first === place) continue;

      throw new ParametersError(
        key === "signer"
          ? `${files[place]} names a member twice: name each member.json once.`
          : `${files[place]} has the same "${key}" as ${files[first]}: two nodes share neither keys nor ports.`,
      );
    }

    if (typeof member.model === "string" && !shippedModelNames().includes(member.model))
      throw new ParametersError(
        `${files[place]} names the model "${member.model}", which does not come with this release: ask its operator for another.`,
      );
  }

  return members.map(({ signer, operator, model, address, publicKey, gas }) => ({
    signer: getAddress(signer),
    ...(operator !== undefined && { operator: getAddress(operator) }),
    ...(model !== undefined && { model }),
    node: { address, publicKey, gas: getAddress(gas) as Contact["gas"] },
  }));
}

/** The members of a gate run no model. */
export const dropModel = ({ signer, operator, node }: ListedMember): ListedMember => ({
  signer,
  operator,
  node,
});

/** Gives each member without a model the one that the fewest others run. */
export function assignModels(members: readonly ListedMember[]): ListedMember[] {
  const taken = members.map(({ model }) => model);
  const countOf = (name: string): number => taken.filter((one) => one === name).length;

  return members.map((member) => {
    if (member.model !== undefined) return member;

    const [model] = modelNames().toSorted((a, b) => countOf(a) - countOf(b));
    taken.push(model);

    return { ...member, model };
  });
}

/** Whoever stays keeps the place. A newcomer takes that of one who leaves, with its weight, and its model unless it brings one. */
export function placeMembers(
  listed: readonly ListedMember[],
  given: readonly ListedMember[],
): ListedMember[] {
  const waiting = new Set(given);
  const take = (isFit: (member: ListedMember) => boolean): ListedMember | undefined => {
    const member = [...waiting].find(isFit);
    if (member !== undefined) waiting.delete(member);

    return member;
  };

  // A new report key beside the same transport key is the same operator's.
  const staying = listed
    .map(({ signer }) => take((one) => lowerHex(one.signer) === lowerHex(signer)))
    .map((found, place) => found ?? take(({ node }) => node?.publicKey === listed[place]?.node?.publicKey));

  const placed = listed.map((former, place): ListedMember | undefined => {
    const same = staying[place];
    const member = same ?? take(() => true);
    if (member === undefined) return undefined;

    return { ...former, ...(same === undefined && { operator: undefined }), ...member };
  });

  // The last members fill the gaps, so that as few as possible change their place.
  const spare = placed.slice(given.length).filter((member) => member !== undefined);

  return [...placed.slice(0, given.length).flatMap((member) => member ?? spare.pop() ?? []), ...waiting];
}

/** The key `seats` of a record. */
export const listSeats = (
  members: readonly { readonly signer: string; readonly modelHash: string }[],
  listed: readonly Pick<ListedMember, "node">[] = [],
): object[] =>
  members.map(({ signer, modelHash }, place) => ({ signer, modelHash, node: listed[place]?.node }));
