import { z } from "zod";
import { readJsonFile } from "../../../committee/lib/json-file.ts";
import { integer } from "../../../committee/lib/schema.ts";
import { account } from "./gate.ts";
import { replacesSchema } from "./replaces.ts";

/** Parameters of a deleverager without a committee. */
export const deleveragerAloneSchema = z.strictObject({
  notes: z.record(z.string(), z.string()).optional(),
  chainId: integer(1, Number.MAX_SAFE_INTEGER, "chain ids"),
  addressesProvider: account,
  replaces: replacesSchema,
  deleverager: z.strictObject({
    /** Holds every role: may disable an asset, and enable it again. */
    admin: account,
    /** May disable besides the admin. */
    brake: account.optional(),
  }),
});

/** Whether a file of parameters asks for a deleverager, and for nothing of a committee. */
export function isDeleveragerAlone(file: string): boolean {
  const { json } = readJsonFile(file);
  return (
    typeof json === "object" &&
    json !== null &&
    "deleverager" in json &&
    !("committee" in json || "reserves" in json)
  );
}
