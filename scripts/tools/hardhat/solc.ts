import { spawnSync } from "node:child_process";
import { closeSync, existsSync, openSync, readSync } from "node:fs";
import { delimiter, join } from "node:path";

/** The first solc on the PATH: the file and what it says of its version. Null where there is none, or only a script. */
export function findSolc(path: string): { readonly file: string; readonly version: string } | null {
  const name = process.platform === "win32" ? "solc.exe" : "solc";
  const file = path
    .split(delimiter)
    .filter((folder) => folder !== "")
    .map((folder) => join(folder, name))
    .find((candidate) => existsSync(candidate));
  if (file === undefined || isScript(file)) return null;
  const { stdout } = spawnSync(file, ["--version"], { encoding: "utf8", timeout: 5_000 });
  return { file, version: /^Version: (\S+)/m.exec(stdout)?.[1] ?? "" };
}

/** Hardhat takes whatever is no binary for npm's build of the compiler. */
function isScript(file: string): boolean {
  const start = Buffer.alloc(2);
  const handle = openSync(file, "r");
  readSync(handle, start);
  closeSync(handle);
  return start.toString() === "#!";
}

const found = findSolc(process.env["PATH"] ?? "");

/**
 * The compiler of this version. npm's build downloads nothing and runs everywhere; one on the PATH is several times as
 * fast, and taken where it is the very release.
 */
export function solcPath(version: string, npmBuild: string, onPath = found): string {
  return onPath?.version.startsWith(`${version}+commit.`) === true ? onPath.file : npmBuild;
}

/** The same as a part of Hardhat's configuration. With `BREAKWATER_SOLC=download` it names none, and Hardhat downloads one. */
export function solcOf(
  version: string,
  npmBuild: string,
  choice = process.env["BREAKWATER_SOLC"] ?? "",
): { readonly path?: string } {
  if (choice === "download") return {};
  if (choice === "") return { path: solcPath(version, npmBuild) };
  throw new Error(
    `BREAKWATER_SOLC is "${choice}": set it to "download" for Hardhat's native compiler, or unset it.`,
  );
}
