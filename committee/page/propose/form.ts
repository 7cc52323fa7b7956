// The body of POST /api/preview, and what its preview will cost. Nothing here reads the chain.
import { z } from "zod";
import { parseProposalFile } from "../../proposing/file/proposal-file.ts";
import { parseWishes } from "../../proposing/wishes.ts";
import { ReviewError, messageOf } from "../../lib/errors.ts";
import { parseJsonFile } from "../../lib/json-file.ts";
import { addressesIn } from "../../proposals/decode/arguments.ts";
import type { ProposalForm } from "./types.ts";

const MOST_CHANGES = 40;
/** Checking a file's values holds up the preview that is running. */
const MOST_FILE_VALUES = 1_000;
/** What a proposal of a few lines asks that the one before it at the same block has not. */
export const ORDINARY_REQUESTS = 20;

const address = z.string().regex(/^0x[\da-f]{40}$/i, "must be an address");
const oneLine = z.string().regex(/^[^\r\n]*$/, "must be one line");

const formSchema = z.strictObject({
  governor: address,
  pool: address.optional(),
  title: oneLine.trim().min(1, "is empty: write one"),
  text: z.string(),
  lines: z
    .array(z.unknown())
    .max(MOST_CHANGES, `are more than ${MOST_CHANGES}: split the proposal`)
    .pipe(z.array(oneLine)),
  calls: z
    .string()
    .trim()
    .refine(
      (text) => text.split(",").length <= MOST_FILE_VALUES,
      "are too many for a preview: use the command propose",
    ),
  account: address.optional(),
}) satisfies z.ZodType<ProposalForm>;

function readForm(body: unknown) {
  const { data: form, error } = formSchema.safeParse(body);
  const [issue] = error?.issues ?? [];
  if (form === undefined)
    throw new ReviewError(`The proposal's ${issue?.path.join(" ") || "form"} ${issue?.message ?? ""}.`);

  const asText = form.lines.findIndex((line) => /^\s*[#>]/.test(line));
  if (asText !== -1)
    throw new ReviewError(
      `Change ${asText + 1} begins with # or >, which would make it text: take that sign out.`,
    );

  const quoted =
    form.text.trim() === ""
      ? []
      : [
          ...form.text
            .trim()
            .split(/\r\n|\r|\n/)
            .map((line) => `> ${line}`),
          "",
        ];
  const head = [`# ${form.title}`, "", ...quoted];
  const file =
    form.calls === "" ? undefined : parseProposalFile(parseJsonFile(form.calls, "The file of calls"));
  const wishes = parseWishes(
    [...head, ...form.lines.map((line) => `- ${line}`)].join("\n"),
    (number) => `Change ${number - head.length}`,
    file === undefined ? "The proposal" : null,
  );

  return { ...form, ...wishes, file };
}

export type Form = ReturnType<typeof readForm>;

/** Runs in the sandbox. Throws ReviewError. */
export function parseForm(body: unknown): Form {
  try {
    return readForm(body);
  } catch (error) {
    throw new ReviewError(messageOf(error));
  }
}

/** The code of each address that a proposal names takes a request, and a line names about one. */
export function estimateRequests({ lines, file }: Form): number {
  const named = (file?.actions ?? []).flatMap(({ target, calldata, encoding }) => [
    target,
    ...addressesIn(encoding === "selector" ? `0x${calldata?.slice(10) ?? ""}` : calldata),
  ]);

  return ORDINARY_REQUESTS + lines.length + new Set(named).size;
}
