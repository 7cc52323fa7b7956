// Reads the declarations of Solidity sources, with their comments.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { BreakwaterError } from "../../../../committee/lib/errors.ts";

/** As much of a node of solc's syntax tree as the reference reads. */
export interface Declaration {
  readonly nodeType: string;
  readonly name?: string;
  /** Offset and length in bytes, and the file's index. */
  readonly src: string;
  readonly kind?: string;
  readonly visibility?: string;
  readonly constant?: boolean;
  readonly contractKind?: "contract" | "interface" | "library";
  readonly documentation?: { readonly text: string };
  readonly baseContracts?: readonly { readonly baseName: { readonly name: string } }[];
  readonly nodes?: readonly Declaration[];
  readonly members?: readonly Declaration[];
  readonly parameters?: { readonly parameters: readonly { readonly typeName: { readonly src: string } }[] };
  readonly body?: Declaration;
}

/** A contract, interface or library, or the declarations that a file has outside of these. */
export interface Unit {
  readonly name: string;
  readonly file: string;
  readonly source: Buffer;
  readonly definition: Declaration | null;
  readonly members: readonly Declaration[];
}

interface AbiEntry {
  readonly type: string;
  readonly name?: string;
}

interface CompilerOutput {
  readonly errors?: readonly { readonly severity: string; readonly formattedMessage: string }[];
  readonly sources: Readonly<Record<string, { readonly ast: Declaration }>>;
  /** By file, then by contract. */
  readonly contracts?: Readonly<
    Record<string, Readonly<Record<string, { readonly abi: readonly AbiEntry[] }>>>
  >;
}

interface Compiler {
  compile(input: string, callbacks: { import(path: string): { contents: string } }): string;
}

const require = createRequire(import.meta.url);

/** Imports that are not among the sources are read from the working directory, or from their packages. */
function compile(sources: ReadonlyMap<string, Buffer>, settings: object): CompilerOutput {
  const solc = require("solc") as Compiler;
  const input = {
    language: "Solidity",
    sources: Object.fromEntries([...sources].map(([file, source]) => [file, { content: source.toString() }])),
    settings,
  };
  const readImport = (path: string): { contents: string } => ({
    contents: readFileSync(path.startsWith("contracts/") ? path : require.resolve(path), "utf8"),
  });

  const output = JSON.parse(solc.compile(JSON.stringify(input), { import: readImport })) as CompilerOutput;
  const error = output.errors?.find(({ severity }) => severity === "error");
  if (error !== undefined) throw new BreakwaterError("SOLIDITY_INVALID", error.formattedMessage);

  return output;
}

/** The names of the errors in the ABIs of these sources, inherited ones included. It generates no code, so it needs no build. */
export function listAbiErrors(sources: ReadonlyMap<string, Buffer>): readonly string[] {
  const outputSelection = Object.fromEntries([...sources.keys()].map((file) => [file, { "*": ["abi"] }]));
  const { contracts = {} } = compile(sources, { outputSelection });

  return Object.values(contracts)
    .flatMap((inFile) => Object.values(inFile))
    .flatMap(({ abi }) => abi)
    .filter(({ type }) => type === "error")
    .map(({ name = "" }) => name);
}

/** The NatSpec at the end of a text, in either form. Empty lines and plain comments, such as a linter's, may follow it. */
const LAST_NATSPEC =
  /(?:((?:^ *\/\/\/(?!\/).*\n)+)|^ *\/\*\*(?![*/])((?:(?!\*\/)[^])*)\*\/)\s*(?:\/\/(?!\/).*\n\s*)*(?![^])/m;

/** When solc only parses, it drops the comments of state variables. So they are read from the text above the declaration. */
function restoreComment(member: Declaration, source: Buffer): Declaration {
  if (member.nodeType !== "VariableDeclaration") return member;

  const [, lines, block] = LAST_NATSPEC.exec(source.toString("utf8", 0, Number.parseInt(member.src))) ?? [];
  const text = lines?.replaceAll(/^ *\/\/\//gm, "") ?? block?.replaceAll(/^ *\*/gm, "");

  return text === undefined ? member : { ...member, documentation: { text } };
}

/** Only parses, so it needs no imports and no build. */
export function parseUnits(sources: ReadonlyMap<string, Buffer>): readonly Unit[] {
  const output = compile(sources, { stopAfter: "parsing", outputSelection: { "*": { "": ["ast"] } } });

  return [...sources].flatMap(([file, source]): Unit | Unit[] => {
    const all = output.sources[file]?.ast.nodes ?? [];
    const definitions = all.filter(({ contractKind }) => contractKind !== undefined);
    const free = all
      .filter(({ contractKind }) => contractKind === undefined)
      .map((member) => restoreComment(member, source));

    if (definitions.length === 0)
      return { name: /(\w+)\.sol$/.exec(file)?.[1] ?? file, file, source, definition: null, members: free };

    return definitions.map((definition, place) => {
      const own = (definition.nodes ?? []).map((member) => restoreComment(member, source));
      const members = [...(place === 0 ? free : []), ...own];
      return { name: definition.name ?? "", file, source, definition, members };
    });
  });
}

export function findBases({ definition }: Unit, units: readonly Unit[]): readonly Unit[] {
  const names = (definition?.baseContracts ?? []).map(({ baseName }) => baseName.name);
  const direct = units.filter(({ name }) => names.includes(name));

  return [...direct, ...direct.flatMap((base) => findBases(base, units))];
}

/** Without the contracts that qualify them, because a base names its own types without. */
function listParameterTypes({ parameters }: Declaration, source: Buffer): string {
  const types = (parameters?.parameters ?? []).map(({ typeName }) => {
    const [start = 0, length = 0] = typeName.src.split(":").map(Number);
    return source.toString("utf8", start, start + length).replaceAll(/\w+\./g, "");
  });

  return types.join();
}

/** Whether a base among these units declares the same public function. A variable can only override one. */
export function isInherited(member: Declaration, unit: Unit, units: readonly Unit[]): boolean {
  const isVariable = member.nodeType === "VariableDeclaration";
  const types = listParameterTypes(member, unit.source);

  return findBases(unit, units).some(({ members, source }) =>
    members.some(
      (other) =>
        other.name === member.name &&
        ["external", "public"].includes(other.visibility ?? "") &&
        (isVariable || listParameterTypes(other, source) === types),
    ),
  );
}
