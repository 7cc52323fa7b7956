// The files that follow from the records of the releases, and from the contracts as they are compiled now.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Fingerprint } from "../../../committee/proposals/fingerprint.ts";
import type { Artifact } from "../../deploy/engine/artifacts.ts";
import { clearSourceHash } from "../generate/bytecode.ts";
import { TABLE } from "../pack/modules.ts";
import { ROOT, read } from "../pack/sources.ts";
import { readDeployables } from "./contracts.ts";
import { formatJson, listVersions, readLatest, readPart } from "./records.ts";
import type { RecordedContract, Release } from "./records.ts";

/**
 * The code and the fingerprints of the released contracts that have changed since. Code that several releases share stands
 * under the first of them, so that it keeps that release's known faults.
 * @param releases by version, the oldest first
 */
export function deriveOutdated(
  releases: ReadonlyMap<string, Release["contracts"]>,
  present: readonly Pick<Artifact, "contractName" | "bytecode">[],
) {
  const seen = new Set(present.map(({ contractName, bytecode }) => contractName + clearSourceHash(bytecode)));
  const codes: Record<string, Record<string, RecordedContract>> = {};
  const fingerprints: Fingerprint[] = [];

  for (const [release, contracts] of releases) {
    for (const [name, { fingerprint, ...code }] of Object.entries(contracts)) {
      const key = name + clearSourceHash(code.bytecode);
      if (seen.has(key)) continue;

      seen.add(key);
      (codes[release] ??= {})[name] = code;
      if (fingerprint !== undefined) fingerprints.push({ name, release, ...fingerprint });
    }
  }

  return { codes, fingerprints };
}

/** Where a source has moved is no fact of a release, so that column is taken over from the present table. */
export function deriveModuleTable(modules: Release["modules"], table: string): string {
  const [head = "", ...rows] = table.trimEnd().split("\n");
  const places = new Map(rows.map((row) => row.split("\t")).map(([path, moved]) => [path, moved]));

  const lines = Object.entries(modules).map(([path, { values, types }]) =>
    [path, places.get(path) ?? "", values.join(" "), types.join(" ")].join("\t").trimEnd(),
  );
  return `${[head, ...lines].join("\n")}\n`;
}

function deriveFiles(): Readonly<Record<string, string>> {
  const releases = new Map(listVersions().map((version) => [version, readPart(version, "contracts")]));
  const { codes, fingerprints } = deriveOutdated(releases, readDeployables());

  return {
    "scripts/deploy/released.json": formatJson(codes),
    "committee/proposals/released-fingerprints.json": formatJson(fingerprints),
    [TABLE]: deriveModuleTable(readLatest("modules"), read(TABLE)),
    "test/snapshots/released.json": formatJson(readLatest("names")),
    "test/snapshots/released-links.txt": `${readLatest("links").join("\n")}\n`,
  };
}

export function writeDerivedFiles(): void {
  for (const [file, text] of Object.entries(deriveFiles())) writeFileSync(join(ROOT, file), text);
}

export const listStaleFiles = (): readonly string[] =>
  Object.entries(deriveFiles())
    .filter(([file, text]) => read(file) !== text)
    .map(([file]) => file);
