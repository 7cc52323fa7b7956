import { globSync, readFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { Interface } from "ethers";
import type { InterfaceAbi } from "ethers";

const OURS = join(import.meta.dirname, "../../artifacts");

interface Place {
  /** In bytes. */
  readonly start: number;
  readonly length: number;
}

/** A compiled contract, as Hardhat writes it. */
export interface Artifact {
  readonly contractName: string;
  /** The source's name in the compiler's input. */
  readonly inputSourceName: string;
  readonly buildInfoId: string;
  /** The folder of artifacts that has it. */
  readonly folder: string;
  readonly interface: Interface;
  readonly bytecode: string;
  readonly deployedBytecode: string;
  /** By source, then by library. */
  readonly linkReferences: Readonly<Record<string, Readonly<Record<string, readonly Place[]>>>>;
  /** By the declaration's id in the compiler's output. */
  readonly immutableReferences: Readonly<Record<string, readonly Place[]>>;
}

interface Declaration {
  readonly id?: unknown;
  readonly nodeType?: unknown;
  readonly name?: unknown;
}

/** What the compiler was given, and what it said. */
export interface BuildInfo {
  readonly solcLongVersion: string;
  readonly input: {
    readonly language: string;
    readonly sources: Readonly<Record<string, { readonly content: string }>>;
    readonly settings: Readonly<Record<string, unknown>> & { readonly remappings?: readonly string[] };
  };
}

const filesIn = (folder: string): ReadonlyMap<string, string> =>
  new Map(
    globSync("**/*.sol/*.json", { cwd: folder })
      .sort()
      .reverse()
      .map((file) => [basename(file, ".json"), file]),
  );

let ours: ReadonlyMap<string, string> | undefined;
const artifacts = new Map<string, Artifact>();
/** Each has a megabyte, and serves many contracts. */
const buildInfos = new Map<string, BuildInfo>();

/**
 * The compiled contract of this name; no two that are deployed share one. What Breakwater lacks, such as a project's own
 * adapter, is looked for in `artifacts/` of the working directory.
 */
export function readArtifact(name: string): Artifact {
  const known = artifacts.get(name);
  if (known !== undefined) return known;
  // It may have been compiled since the folder was read.
  if (!ours?.has(name)) ours = filesIn(OURS);
  const folder = ours.has(name) ? OURS : resolve("artifacts");
  const file = ours.get(name) ?? filesIn(folder).get(name);
  if (file === undefined)
    throw new Error(`${name} is not compiled: ${folder} lacks it. Run npx hardhat build.`);
  type Read = Omit<Artifact, "interface" | "folder"> & { readonly abi: InterfaceAbi };
  const { abi, ...rest } = JSON.parse(readFileSync(join(folder, file), "utf8")) as Read;
  const artifact = { ...rest, folder, interface: new Interface(abi) };
  artifacts.set(name, artifact);
  return artifact;
}

/** The ABIs in `artifacts/` of the working directory, one at a time. */
export function* readProjectAbis(): Generator<Interface> {
  for (const file of filesIn("artifacts").values()) {
    const { abi } = JSON.parse(readFileSync(join("artifacts", file), "utf8")) as {
      readonly abi?: InterfaceAbi;
    };
    if (abi !== undefined) yield new Interface(abi);
  }
}

export function readBuildInfo({ buildInfoId, folder }: Artifact): BuildInfo {
  const file = join(folder, "build-info", `${buildInfoId}.json`);
  const known = buildInfos.get(file) ?? (JSON.parse(readFileSync(file, "utf8")) as BuildInfo);
  buildInfos.set(file, known);

  return known;
}

/** Creation code with its libraries and arguments in it. `libraries` has their addresses by name. */
export const creationCode = (
  artifact: Artifact,
  args: readonly unknown[],
  libraries: ReadonlyMap<string, string>,
): string => linked(artifact, libraries) + artifact.interface.encodeDeploy(args).slice(2);

/** The same without arguments. */
export function linked(
  { contractName, bytecode, linkReferences }: Artifact,
  libraries: ReadonlyMap<string, string>,
): string {
  let code = bytecode;
  for (const [library, places] of Object.values(linkReferences).flatMap((one) => Object.entries(one))) {
    const address = libraries.get(library);
    if (address === undefined) throw new Error(`${contractName} links ${library}: create it before.`);
    for (const { start, length } of places) {
      const at = 2 + 2 * start;
      code = `${code.slice(0, at)}${address.slice(2).toLowerCase()}${code.slice(at + 2 * length)}`;
    }
  }
  return code;
}

/**
 * Runtime code without what the compiler appends about sources and settings, which changes with every comment. Its last two
 * bytes are its length.
 */
export function withoutMetadata(code: string): string {
  const length = Number.parseInt(code.slice(-4), 16);
  return code.slice(0, Math.max(2, code.length - 2 * (length + 2)));
}

/** The names of a contract's immutables, by the ids in `immutableReferences`. */
export function namesOfImmutables({
  buildInfoId,
  immutableReferences,
  folder = OURS,
}: Pick<Artifact, "buildInfoId" | "immutableReferences"> & Partial<Pick<Artifact, "folder">>): ReadonlyMap<
  string,
  string
> {
  const file = join(folder, "build-info", `${buildInfoId}.output.json`);
  const names = new Map<string, string>();
  JSON.parse(readFileSync(file, "utf8"), (_, value: Declaration | null) => {
    if (value?.nodeType !== "VariableDeclaration") return value;
    if (String(value.id) in immutableReferences) names.set(String(value.id), String(value.name));
    return undefined;
  });
  return names;
}
