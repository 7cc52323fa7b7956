import { readFileSync } from "node:fs";
import { join } from "node:path";
import { modelFolder, shippedModelNames } from "../../scoring/shipped-models.ts";
import type { DecodedCall } from "../decode/calls.ts";
import { RULES_HASH } from "../rules-hash.ts";

let shipped: readonly (readonly [hash: string, name: string])[] | undefined;

function readHash(name: string): string {
  const manifest = readFileSync(join(modelFolder(name), "manifest.json"), "utf8");

  return (JSON.parse(manifest) as { readonly sha256: string }).sha256.toLowerCase();
}

/** By their hashes, the names of the shipped models that the calls name, or that have a seat now. */
export function nameModels(calls: readonly DecodedCall[], seated: readonly string[]): Record<string, string> {
  shipped ??= [
    ...shippedModelNames().map((name) => [readHash(name), name] as const),
    [RULES_HASH, `"Breakwater's rules for proposals"`],
  ];

  const isNamed = (hash: string): boolean => calls.some(({ body }) => body?.includes(hash.slice(2)));
  return Object.fromEntries(shipped.filter(([hash]) => seated.includes(hash) || isNamed(hash)));
}
