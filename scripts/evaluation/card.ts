// A model's card as `judge` stores it, and as `deploy` quotes it in a proposal.
import { join } from "node:path";
import { z } from "zod";
import { readJsonFile } from "../../committee/lib/json-file.ts";
import { FileError } from "../../committee/lib/text-file.ts";
import { modelFolder } from "../../committee/scoring/shipped-models.ts";

export const CARD_KIND = "Breakwater model card";

/** `hashes` are those that the file can have on chain: its own, and one with each version of the forecasters. */
const model = z.object({ id: z.string(), hashes: z.array(z.string()) });

/** The file also holds all measures, which only people read. */
const cardSchema = z.object({
  kind: z.literal(CARD_KIND),
  version: z.literal(1),
  model,
  members: z.array(model),
  verdict: z.enum(["better", "level", "worse", "none"]),
  /** The verdict's own sentence first. */
  summary: z.array(z.string()).min(1),
  warnings: z.array(z.string()),
});

export type Card = z.infer<typeof cardSchema>;
export type Verdict = Card["verdict"];

/** A shipped model's folder belongs to the package, so its card goes into the working folder. */
export const findCardPlace = (name: string): string =>
  modelFolder(name) === name ? name : join(".breakwater/cards", name);

export function readCard(name: string): Card | "missing" | "broken" {
  try {
    return cardSchema.safeParse(readJsonFile(join(findCardPlace(name), "card.json")).json).data ?? "broken";
  } catch (error) {
    if (!(error instanceof FileError)) throw error;

    return error.code === "FILE_UNREADABLE" ? "missing" : "broken";
  }
}
