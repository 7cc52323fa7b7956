import { execFileSync } from "node:child_process";
import { mkdirSync, rmSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { writeCommands } from "./commands.ts";
import { writeContracts } from "./contracts.ts";
import { ROOT } from "./sources.ts";

/** Packs a folder of the repository and removes it. Returns the path of the tarball, which is in `target`. */
export function makeTarball(folder: string, target: string): string {
  const cwd = join(ROOT, folder);
  const args = ["pack", "--json", "--ignore-scripts", "--pack-destination", target];
  const words = execFileSync("npm", args, { cwd, encoding: "utf8" });
  rmSync(cwd, { recursive: true });

  // A list up to npm 11, an object by the package's name from npm 12 on.
  const [{ filename }] = Object.values(JSON.parse(words) as object) as [{ filename: string }];
  return join(target, filename);
}

export async function main({ out }: { readonly out: string }): Promise<void> {
  const target = resolve(out);
  mkdirSync(target, { recursive: true });

  for (const folder of [writeContracts(), await writeCommands()]) {
    const file = makeTarball(folder, target);
    process.stdout.write(`${file}: ${(statSync(file).size / 1e6).toFixed(1)} MB\n`);
  }
}
