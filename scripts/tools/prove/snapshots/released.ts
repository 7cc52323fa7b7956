// What others have built on: the names and shapes of the checkout in the working directory, a line each.
import { execFileSync } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { Interface } from "ethers";
import type { InterfaceAbi } from "ethers";
import { z } from "zod";

/** Names and shapes, by what offers them. */
export type Surface = Readonly<Record<string, readonly string[]>>;

const read = (file: string): string => readFileSync(file, "utf8");
const load = <T>(file: string) => import(pathToFileURL(resolve(file)).href) as Promise<T>;
const matches = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map(([, one = ""]) => one);
const publicFiles = (pattern: string): string[] =>
  globSync(pattern).filter((file) => !/\/(?:libraries|node_modules)\//.test(file));

/** Import paths, each contract's ABI with the names of arguments and fields, and the order of enums. */
function ofContracts(): Surface {
  const sources = publicFiles("contracts/**/*.sol");
  const abis = publicFiles("artifacts/contracts/**/*.sol/*.json").map((file) => {
    const { sourceName, contractName, abi } = JSON.parse(read(file)) as Record<
      "sourceName" | "contractName",
      string
    > & { abi: InterfaceAbi };
    const kind = read(sourceName).includes(`\ninterface ${contractName} `) ? "interface" : "contract";
    return [`${kind} ${sourceName}:${contractName}`, new Interface(abi).format()] as const;
  });
  const enums = sources.flatMap((file) =>
    [
      ...read(file)
        .replaceAll(/\/\/.*/g, "")
        .matchAll(/\benum (\w+) \{([^}]*)\}/g),
    ].map(
      ([, name = "", values = ""]) =>
        [`enum ${file}:${name}`, matches(values, /(\w+)/g).map((value, i) => `${i} ${value}`)] as const,
    ),
  );
  const modules = globSync("contracts/{client.d.ts,testing/*.ts}").map(
    (file) => [`exports of ${file}`, matches(read(file), /^export (?:async )?\w+ (\w+)/gm)] as const,
  );
  return Object.fromEntries<readonly string[]>([["import paths", sources], ...abis, ...enums, ...modules]);
}

/** Each command with the options that its help names. */
function ofCommands(): Surface {
  const helpOf = (...words: readonly string[]): string =>
    execFileSync(process.execPath, ["--no-warnings", ...words, "--help"], { encoding: "utf8" });
  const optionsOf = (...words: readonly string[]) => [
    "--help",
    ...matches(helpOf(...words), /^ {2}(--[\w-]+)/gm),
  ];
  const { scripts } = JSON.parse(read("package.json")) as { scripts: Record<string, string> };
  const ofNpm = Object.entries(scripts)
    .filter(([name]) => name !== "prepare")
    .map(
      ([name, line]) =>
        [`npm run ${name}`, optionsOf(...line.slice(line.search(/\S+\.ts/)).split(" "))] as const,
    );
  const bin = "scripts/breakwater.ts";
  const ofPackage = matches(helpOf(bin), /^ {2}([a-z-]+) {2}/gm).map(
    (name) => [`breakwater ${name}`, optionsOf(bin, name)] as const,
  );
  return Object.fromEntries([...ofNpm, ...ofPackage]);
}

interface JsonSchema {
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly required?: readonly string[];
  readonly items?: JsonSchema;
  readonly additionalProperties?: JsonSchema | false;
  readonly anyOf?: readonly JsonSchema[];
}

/** Every key of a file. One that may be left out has a second line, since it must stay so. */
function keysIn(
  { properties = {}, required = [], items, additionalProperties: others, anyOf = [] }: JsonSchema,
  path = "",
): string[] {
  const own = Object.entries(properties).flatMap(([key, inner]) => [
    `${path}.${key}`,
    ...(required.includes(key) ? [] : [`${path}.${key} is optional`]),
    ...keysIn(inner, `${path}.${key}`),
  ]);
  const members = [items, others].flatMap((inner) => (inner ? keysIn(inner, `${path}.*`) : []));
  return [...own, ...members, ...anyOf.flatMap((one) => keysIn(one, path))];
}

/** Files that users keep, and what a node serves. */
async function ofNode(): Promise<Surface> {
  const keysOf = (schema: z.ZodType) =>
    keysIn(z.toJSONSchema(schema, { io: "input", unrepresentable: "any" }) as JsonSchema);
  const { configSchema } = await load<{ configSchema: z.ZodType }>("committee/config.ts");
  const { parametersSchema } = await load<{ parametersSchema: z.ZodType }>("scripts/deploy/parameters.ts");
  const { METRICS } = await load<{ METRICS: Record<string, { kind: string; labels: string[] }> }>(
    "committee/lib/metrics.ts",
  );
  return {
    "keys of node.json": keysOf(configSchema),
    "keys of the parameters": keysOf(parametersSchema),
    metrics: Object.entries(METRICS).map(([name, { kind, labels }]) => `${kind} ${name}{${labels.join()}}`),
    routes: ["committee/lib/http-server.ts", "committee/page/state.ts"].flatMap((file) =>
      matches(read(file), /"(\/[\w/-]+)":/g),
    ),
  };
}

/** Of a checkout that is built. */
export async function presentSurface(): Promise<Surface> {
  const all = Object.entries({ ...ofContracts(), ...ofCommands(), ...(await ofNode()) });
  return Object.fromEntries(all.map(([name, lines]) => [name, [...new Set(lines)].sort()] as const).sort());
}

/** What was released and is gone, and each function that a released interface has gained: implementers would have to add it. */
export function breaksOf(released: Surface, present: Surface): readonly string[] {
  return Object.entries(released).flatMap(([name, lines]) => {
    const now = present[name];
    if (now === undefined) return [`${name} is gone.`];
    const gained = name.startsWith("interface ")
      ? now.filter((line) => line.startsWith("function ") && !lines.includes(line))
      : [];
    return [
      ...lines.filter((line) => !now.includes(line)).map((line) => `${name} has lost: ${line}`),
      ...gained.map((line) => `${name} has gained: ${line}`),
    ];
  });
}
