import { globSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";

const CONTRACT = /^contract (\w+)\s/m;
const IMPORT = /from "(\.[^"]+)"/g;
const FUNCTION = /function (\w+)\s*\([^)]*\)([^{;]*)\{([\s\S]*?)\n {4}\}/g;

/** The file, and those of the contracts that it inherits from, of ours. */
function withParents(file: string): readonly string[] {
  const text = readFileSync(file, "utf8");
  const names =
    /^(?:abstract )?contract \w+ is\s([^{]+)\{/m
      .exec(text)?.[1]
      ?.split(",")
      .map((name) => name.trim().split(/\W/)[0]) ?? [];
  const parents = [...text.matchAll(IMPORT)]
    .map(([, path = ""]) => join(dirname(file), path))
    .filter((path) => names.includes(basename(path, ".sol")) && !path.includes("/interfaces/"));
  return [file, ...parents.flatMap(withParents)];
}

/** Who may call a function, by its modifier or by a check that reverts; null where everybody may. */
function callerOf(head: string, body: string): string | null {
  const role = /onlyRole\((\w+)_ROLE\)/.exec(head)?.[1];
  const other = /\bonly([A-Z]\w+)/.exec(head) ?? /if \(msg\.sender != .* revert Only(\w+)/.exec(body);
  return role ?? other?.[1]?.replace(/(?<=[a-z])Or(?=[A-Z])/, " or ").toLowerCase() ?? null;
}

/** A line a contract: who may call each function that changes something. A contract's calls to itself are left out. */
export function callerList(): string {
  const files = globSync("contracts/{*,adapters/*,feeds/*,governance/*,liquidity/*}.sol").sort();
  const lines = files.flatMap((file) => {
    const name = CONTRACT.exec(readFileSync(file, "utf8"))?.[1];
    if (name === undefined) return [];
    const byCaller = new Map<string, Set<string>>();
    const sources = withParents(file).map((path) => readFileSync(path, "utf8"));
    for (const [, called = "", head = "", body = ""] of sources.flatMap((text) => [
      ...text.matchAll(FUNCTION),
    ])) {
      if (!/\b(?:external|public)\b/.test(head) || /\b(?:view|pure)\b/.test(head)) continue;
      const caller = callerOf(head, body) ?? "anybody";
      if (caller !== "self") byCaller.set(caller, (byCaller.get(caller) ?? new Set()).add(called));
    }
    const calls = [...byCaller].map(([caller, functions]) => `${caller} ${[...functions].join(", ")}`);
    return calls.length === 0 ? [] : [`${name}: ${calls.join("; ")}`];
  });
  return lines.join("\n");
}
