import { readFileSync, statSync } from "node:fs";
import { BreakwaterError } from "../../committee/lib/errors.ts";

/**
 * The text of a file that a command is about to write; "" where there is none yet. Throws if the file holds something
 * that `isOurs` does not know. Commands call it before their work, so that a refusal costs no time.
 */
export function claimFile(path: string, isOurs: (text: string) => boolean, wayOut: string): string {
  const found = statSync(path, { throwIfNoEntry: false });
  // A device or a pipe, such as /dev/stdout, holds nothing to lose.
  if (found === undefined || !(found.isFile() || found.isDirectory())) return "";
  // Latin-1 keeps every byte as it is, whatever the file's encoding.
  const text = found.isFile() ? readFileSync(path, "latin1") : undefined;
  if (text !== undefined && (text === "" || isOurs(text))) return text;
  const what = text === undefined ? "is a folder" : "holds text that this command did not write";
  throw new BreakwaterError("FILE_NOT_OURS", `${path} ${what}, and is left as it is: ${wayOut}.`, { path });
}
