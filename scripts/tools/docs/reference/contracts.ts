import { globSync, readFileSync } from "node:fs";
import { BreakwaterError } from "../../../../committee/lib/errors.ts";
import { listAdvisedFiles, readAdvice, requireAdvice } from "./error-advice.ts";
import { renderInheritedErrors } from "./inherited-errors.ts";
import { renderPage } from "./page.ts";
import { findBases, isInherited, listAbiErrors, parseUnits } from "./solidity.ts";
import type { Declaration, Unit } from "./solidity.ts";

/** The interfaces of other protocols, and the tools for tests. */
const LEFT_OUT = ["contracts/interfaces/*/*.sol", "contracts/testing/**", "**/node_modules"];

const SECTIONS: readonly (readonly [heading: string, nodeTypes: readonly string[]])[] = [
  ["Functions", ["FunctionDefinition", "VariableDeclaration"]],
  ["Events", ["EventDefinition"]],
  ["Errors", ["ErrorDefinition"]],
  ["Types", ["StructDefinition", "EnumDefinition", "UserDefinedValueTypeDefinition"]],
];

/** A header's parts begin with a label, such as "Time model:", and no empty line parts them in the source. */
const LABEL = /(?<=[.:)`*]\n)(?=Guarantees\b|[A-Z][a-z]+(?: [a-z]+){0,2}: )/gm;
/** In Markdown, a line without indentation would continue the last item of a list. */
const END_OF_LIST = /^((?:- |  ).*\n)(?=[^-\s])/gm;

const separateParagraphs = (text: string): string =>
  text
    .replaceAll(END_OF_LIST, "$1\n")
    .replaceAll(LABEL, "\n")
    .replaceAll(/^(Guarantees.*)\n(?=- )/gm, "$1:\n\n");

/** NatSpec as Markdown: the notice as paragraphs, and parameters and results as a list. */
function renderNatSpec({ documentation }: Declaration): string {
  const text = (documentation?.text ?? "").replaceAll(/^ /gm, "").replaceAll(/<(?=[a-z])/gi, "&lt;");
  const tags = text.split(/^(?=@\w)/m).map((part) => /^(?:@(\S+)\s*)?([^]*)$/.exec(part.trim()) ?? []);

  const prose = tags
    .filter(([, tag = "notice"]) => tag === "notice" || tag === "dev")
    .map(([, , words = ""]) => separateParagraphs(words));
  const items = tags.flatMap(([, tag, words = ""]) => {
    const line = words.replaceAll(/\s+/g, " ");
    if (tag === "param" && line.includes(" ")) return `- ${line.replace(/^\w+/, "`$&`:")}`;
    return tag === "return" && line !== "" ? `- Returns: ${line}` : [];
  });

  return [...prose, items.join("\n")].filter((part) => part !== "").join("\n\n");
}

/** The declaration on one line, without comments and without a function's body. A constant keeps its value. */
function renderSignature({ src, body, constant }: Declaration, source: Buffer): string {
  const [start = 0, length = 0] = src.split(":").map(Number);
  const end = body === undefined ? start + length : Number.parseInt(body.src);

  return source
    .toString("utf8", start, end)
    .replaceAll(/("(?:\\.|[^"\\\n])*")|\/\/.*/g, "$1")
    .replaceAll(/("(?:\\.|[^"\\\n])*")|(?<=\()\s+|\s+(?=\))/g, "$1")
    .replaceAll(/"(?:\\.|[^"\\\n])*"|\s+/g, (part) => (part.startsWith('"') ? part : " "))
    .replace(constant === true ? /[; ]+$/ : /( =[^>].*|[; ]+)$/, "");
}

function renderMember(member: Declaration, source: Buffer): string {
  const values = member.nodeType === "EnumDefinition" ? (member.members ?? []) : [];
  const explained = values
    .filter(({ documentation }) => documentation !== undefined)
    .map((value) => `- ${value.name ?? ""}: ${renderNatSpec(value).replaceAll(/\s+/g, " ")}`);
  const isFileConstant = member.constant === true && member.visibility !== "public";
  const advice = readAdvice(member);

  const parts = [
    `**\`${renderSignature(member, source)}\`**`,
    renderNatSpec(member),
    advice === "" ? "" : `What to do: ${advice}`,
    isFileConstant ? "This constant has no getter: import it from the file." : "",
    explained.join("\n"),
  ];

  return parts.filter((part) => part !== "").join("\n\n");
}

/** What a caller can meet, and no base of the unit shows already. Of a library that is only its errors and events. */
function listPublicMembers(unit: Unit, units: readonly Unit[]): readonly Declaration[] {
  return unit.members.filter((member) => {
    const { nodeType, name, visibility = "" } = member;
    if (nodeType === "ErrorDefinition" || nodeType === "EventDefinition") return true;
    if (unit.definition?.contractKind === "library") return false;
    if (nodeType !== "FunctionDefinition" && nodeType !== "VariableDeclaration") return true;

    const isInContract = unit.definition?.nodes?.some(({ src }) => src === member.src) === true;
    if (member.constant === true && !isInContract) return renderNatSpec(member) !== "";
    if (unit.file.includes("/types/")) return name?.startsWith("to") === true;

    const isNew =
      name === "" ||
      !isInherited(member, unit, units) ||
      member.constant === true ||
      renderNatSpec(member) !== "";
    return isNew && ["external", "public"].includes(visibility);
  });
}

const linkTo = ({ name }: Unit): string => `[${name}](#${name.toLowerCase()})`;

/** Null for a unit that shows nothing to a caller. */
export function renderUnit(unit: Unit, units: readonly Unit[]): string | null {
  const members = listPublicMembers(unit, units);
  const sections = SECTIONS.flatMap(([heading, nodeTypes]) => {
    const own = members.filter(({ nodeType }) => nodeTypes.includes(nodeType));
    return own.length === 0
      ? []
      : [`#### ${heading}`, ...own.map((member) => renderMember(member, unit.source))];
  });

  const isLibrary = unit.definition?.contractKind === "library";
  if (sections.length === 0 && (isLibrary || unit.definition === null)) return null;

  const bases = [...new Set(findBases(unit, units))].map(linkTo);
  const origin = `[${unit.file}](../../${unit.file})${bases.length === 0 ? "" : `. It inherits ${bases.join(", ")}.`}`;
  const header = unit.definition === null || isLibrary ? "" : renderNatSpec(unit.definition);

  return [`### ${unit.name}`, origin, header, ...sections].filter((part) => part !== "").join("\n\n");
}

/** A function or an event must say what it does: a list of its parameters or results is not enough. */
function isDescribed(member: Declaration): boolean {
  const text = renderNatSpec(member);
  const needsProse = member.nodeType === "FunctionDefinition" || member.nodeType === "EventDefinition";
  const isConstructor = member.kind === "constructor";

  return text !== "" && (!needsProse || isConstructor || !text.startsWith("- "));
}

/** The public declarations without a description, each as its unit's name and its signature up to the parameters' end. */
export function listUndescribed(units: readonly Unit[]): readonly string[] {
  return units.flatMap((unit) => {
    const { definition, source } = unit;
    const lacksHeader =
      definition !== null && definition.contractKind !== "library" && renderNatSpec(definition) === "";

    const signatures = listPublicMembers(unit, units)
      .filter(({ nodeType }) => SECTIONS.some(([, nodeTypes]) => nodeTypes.includes(nodeType)))
      .filter((member) => !isDescribed(member))
      .filter((member) => member.constant === true || !isInherited(member, unit, units))
      .filter(({ documentation }) => documentation?.text.includes("@inheritdoc") !== true)
      .map((member) =>
        renderSignature(member, source).replace(/(?<=^(?:function|event|error) [^)]*\)).*| [={] .*/, ""),
      );

    return [
      ...(lacksHeader ? [unit.name] : []),
      ...signatures.map((signature) => `${unit.name}: ${signature}`),
    ];
  });
}

/** Declarations that were there before descriptions were required. The list may only become shorter. */
const OLDER_UNDESCRIBED = "scripts/tools/docs/reference/older-undescribed.txt";

/** Only errors and types can be excused. A function, getter or event is refused even if the list names it. */
const readOlderUndescribed = (): readonly string[] =>
  readFileSync(OLDER_UNDESCRIBED, "utf8")
    .split("\n")
    .filter((line) => /^\w+: (?:error|struct|enum|type) /.test(line));

/** Throws unless every public declaration has a description, or is one of the older ones. */
export function requireDescriptions(undescribed: readonly string[], older: readonly string[]): void {
  const added = undescribed.filter((line) => !older.includes(line));
  if (added.length > 0) {
    const message = `These public declarations have no description. Write a \`/// @notice\` above each:\n${added.join("\n")}`;
    throw new BreakwaterError("UNDESCRIBED", message);
  }

  const mended = older.filter((line) => !undescribed.includes(line));
  if (mended.length > 0) {
    const message = `These are described or gone. Remove them from ${OLDER_UNDESCRIBED}:\n${mended.join("\n")}`;
    throw new BreakwaterError("UNDESCRIBED", message);
  }
}

function findGroup({ file }: Unit): string {
  if (file.includes("/libraries/")) return "Libraries and base contracts";
  return /\/(interfaces|types)\//.test(file) ? "Interfaces and types" : "Contracts";
}

const INTRODUCTION = `This page collects the NatSpec of the contracts. A function that implements an interface is described under that
interface. Numbers such as H4 refer to [the guarantees](../audit.md#guarantees).

If a call did nothing, look up its skip reason under the type \`Reason\` of [the steward](#icollateralsteward),
[the guardian](#ipauseguardian), [the trailing caps](#itrailingcaps) or [the deleverager](#ideleverager).

If a call reverted, search this page for the error's name. Each error of [the scopes](scopes.md) \`core\`, \`governance\`
and \`canceller\` says what to do, and [those from OpenZeppelin](#errors-from-openzeppelin) are in one table at the end.`;

const readSources = (files: readonly string[]): ReadonlyMap<string, Buffer> =>
  new Map(files.map((file) => [file, readFileSync(file)]));

export function renderContracts(): string {
  const files = globSync("contracts/**/*.sol", { exclude: LEFT_OUT }).sort();
  const units = parseUnits(readSources(files));
  requireDescriptions(listUndescribed(units), readOlderUndescribed());

  const advised = readSources(listAdvisedFiles());
  const advisedUnits = units.filter(({ file }) => advised.has(file));
  requireAdvice(advisedUnits, listAbiErrors(advised));

  const shown = units.filter((unit) => renderUnit(unit, units) !== null);

  const groups = [...Map.groupBy(shown, findGroup)];
  const contents = groups.map(([heading, own]) => `**${heading}:** ${own.map(linkTo).join(", ")}`);
  const chapters = groups.flatMap(([heading, own]) => [
    `## ${heading}`,
    ...own.flatMap((unit) => renderUnit(unit, units) ?? []),
  ]);

  return renderPage("Contract reference", "the NatSpec in contracts/", [
    INTRODUCTION,
    ...contents,
    ...chapters,
    ...renderInheritedErrors(),
  ]);
}
