// Each error that a user of these scopes can meet says what to do.
import { BreakwaterError } from "../../../../committee/lib/errors.ts";
import { SCOPES, listContracts } from "../../scopes.ts";
import { INHERITED_ERRORS, UNREACHABLE_ERRORS } from "./inherited-errors.ts";
import type { Declaration, Unit } from "./solidity.ts";

const ADVISED_SCOPES: readonly string[] = ["core", "governance", "canceller"];
const TABLE = "scripts/tools/docs/reference/inherited-errors.ts";

/** The tag's text ends at the next line that begins with a tag. */
const ADVICE = /^\s*@custom:advice\b([^]*?)(?=^\s*@|(?![^]))/m;

export const listAdvisedFiles = (): readonly string[] =>
  SCOPES.filter(({ name }) => ADVISED_SCOPES.includes(name)).flatMap(listContracts);

/** On one line, and empty for a declaration without advice. */
export function readAdvice({ documentation }: Declaration): string {
  const [, advice = ""] = ADVICE.exec(documentation?.text ?? "") ?? [];

  return advice.replaceAll(/\s+/g, " ").trim();
}

const listErrors = ({ members }: Unit): readonly Declaration[] =>
  members.filter(({ nodeType }) => nodeType === "ErrorDefinition");

/** Throws unless each error that the units declare has advice, and so has each other error that their ABIs name. */
export function requireAdvice(units: readonly Unit[], namesInAbis: readonly string[]): void {
  const unadvised = units.flatMap((unit) =>
    listErrors(unit)
      .filter((error) => readAdvice(error) === "")
      .map(({ name = "" }) => `${unit.file}: ${name}`),
  );
  if (unadvised.length > 0) {
    const message = `These errors do not say what to do. Write a \`/// @custom:advice\` above each:\n${unadvised.join("\n")}`;
    throw new BreakwaterError("UNDESCRIBED", message);
  }

  const declared = units.flatMap(listErrors).map(({ name }) => name);
  const known = new Set([...declared, ...Object.keys(INHERITED_ERRORS), ...UNREACHABLE_ERRORS]);

  const inherited = [...new Set(namesInAbis).difference(known)];
  if (inherited.length > 0) {
    const message = `These inherited errors do not say what to do. Add each to ${TABLE}:\n${inherited.join("\n")}`;
    throw new BreakwaterError("UNDESCRIBED", message);
  }
}
