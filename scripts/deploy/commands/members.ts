import { writeFileSync } from "node:fs";
import { applyEdits, modify } from "jsonc-parser";
import { z } from "zod";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { parseJsonFile } from "../../../committee/lib/json-file.ts";
import { readTextFile } from "../../../committee/lib/text-file.ts";
import { print } from "../../command-line/terminal.ts";
import { parseWith } from "../../planning/parameters.ts";
import { assignModels, dropModel, placeMembers, readMemberFiles } from "../members.ts";
import type { ListedMember } from "../members.ts";
import { readNetworkParameters } from "../network-parameters.ts";
import { isGateAlone, parseGateParameters } from "../schemas/gate.ts";
import type { InputOf, membersCommand } from "./options.ts";

const listedSchema = z.object({
  committee: z.object({ members: z.array(z.looseObject({ signer: z.string() })).default([]) }),
});

/** Writes the members into the parameters, unless `deploy` would refuse the file then. The rest of its text stays. */
export function main({ parameters: file, memberFiles }: InputOf<typeof membersCommand>): Promise<void> {
  const text = readTextFile(file);
  const before = parseJsonFile(text, file);
  const listed: ListedMember[] = parseWith(listedSchema, () => [], file, before.json, before).committee
    .members;

  const isGate = isGateAlone(file);
  const placed = placeMembers(listed, readMemberFiles(memberFiles));
  const members = isGate ? placed.map(dropModel) : assignModels(placed);

  const formattingOptions = { insertSpaces: true, tabSize: 2 };
  const edited = applyEdits(text, modify(text, ["committee", "members"], members, { formattingOptions }));
  const source = parseJsonFile(edited, file);
  if (isGate) parseGateParameters(file, source.json, source);
  else readNetworkParameters(file, source);

  writeFileSync(file, edited);
  describeChange(listed, members).forEach(print);
  print(
    `${file} lists ${members.length} members. Next: npx breakwater deploy --parameters ${file} --rpc URL`,
  );

  return Promise.resolve();
}

function describeChange(before: readonly ListedMember[], after: readonly ListedMember[]): string[] {
  const isIn = (members: readonly ListedMember[], { signer }: ListedMember): boolean =>
    members.some((one) => lowerHex(one.signer) === lowerHex(signer));

  const seated = after.map((member, place) => {
    const { signer, model, node } = member;
    const runs =
      model === undefined ? "" : `, with the model ${typeof model === "string" ? model : model.modelHash}`;

    return `${isIn(before, member) ? "stays " : "joins "} ${signer} as member ${place} at ${node?.address ?? ""}${runs}`;
  });

  return [...before.filter((one) => !isIn(after, one)).map(({ signer }) => `leaves ${signer}`), ...seated];
}
