import { mkdirSync, statSync } from "node:fs";
import { resolve } from "node:path";
import { writeCommands } from "./commands.ts";
import { writeContracts } from "./contracts.ts";
import { makeTarball } from "./sources.ts";

export async function main({ out }: { readonly out: string }): Promise<void> {
  const target = resolve(out);
  mkdirSync(target, { recursive: true });

  for (const folder of [writeContracts(), await writeCommands()]) {
    const file = makeTarball(folder, target);
    process.stdout.write(`${file}: ${(statSync(file).size / 1e6).toFixed(1)} MB\n`);
  }
}
