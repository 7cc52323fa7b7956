// The DAO's past in the installing proposal. A governor derives a proposal's id from its text, so the section is stored.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { io } from "../../../../../committee/lib/command-line/io.ts";
import { readJsonFile } from "../../../../../committee/lib/json-file.ts";
import { writeJson } from "../../../engine/record.ts";
import { readPast } from "./read.ts";
import type { PastInput } from "./read.ts";
import { describePast } from "./turnout-table.ts";

const FILE = "dao-past.json";

/** `subject` says which installation the text is for, and `search` what was read for it. Either may be left open. */
const storedSchema = z.object({
  subject: z.string().nullable(),
  search: z.string().optional(),
  text: z.string(),
});

/** For a deployment on which nobody votes, such as a rehearsal's: `deploy` then spends no request on the past. */
export function skipPast(folder: string): void {
  writeJson(join(folder, FILE), { subject: null, text: "The DAO's past was not read." });
}

/**
 * Reads the past once for each installation and its terms.
 * @param installation Differs between cancellers, and between the activations of one.
 */
export async function findPastSection(
  folder: string,
  input: PastInput,
  installation: string,
): Promise<string> {
  const file = join(folder, FILE);
  const { settings, limits } = input.terms;
  const subject = [installation, ...Object.values(settings), ...Object.values(limits)].join(" ");
  const search = [input.fromBlock, input.roundLength, ...(input.dao.pools ?? []).toSorted()].join(" ");

  const stored = existsSync(file) ? storedSchema.safeParse(readJsonFile(file).json).data : undefined;
  if (stored !== undefined && (stored.subject ?? subject) === subject && (stored.search ?? search) === search)
    return stored.text;

  const text = `## The DAO's past under these terms\n\n${describePast(await readPast(input), input.terms)}`;
  writeJson(file, { subject, search, text });
  io.stdout.write(
    `\n${text}\n\nThe proposal has this section, and ${file} keeps it. Delete that file to read the past again.\n`,
  );

  return text;
}
