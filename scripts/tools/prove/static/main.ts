import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { ProveError } from "../errors.ts";
import { table, writeReport } from "../../../report/markdown.ts";
import { pythonTool } from "../python.ts";
import { ROOT } from "../solc.ts";
import { ACCEPTED } from "./accepted.ts";
import { writeBuildInfo } from "./build-info.ts";

const FOLDER = join(ROOT, ".breakwater", "prove", "slither");

/** What a finding names: a contract, a function in one, or a line in such a function. */
interface Element {
  readonly name: string;
  readonly type: string;
  readonly type_specific_fields?: { readonly parent?: Element | null };
}

interface Finding {
  readonly check: string;
  readonly impact: string;
  readonly description: string;
  readonly elements: readonly Element[];
}

/** What slither writes, in the pinned version. */
interface Output {
  readonly success: boolean;
  readonly error: string | null;
  readonly results: { readonly detectors?: readonly Finding[] };
}

/** `Contract.function` of what the finding is about. */
function elementOf({ elements: [first] }: Finding): string {
  const parent = first?.type_specific_fields?.parent;
  const element = first?.type === "node" ? parent : first;
  const owner = element?.type_specific_fields?.parent;
  return owner?.type === "contract" ? `${owner.name}.${element?.name ?? ""}` : (element?.name ?? "");
}

function findings(): readonly Finding[] {
  const slither = pythonTool("slither");
  writeBuildInfo(FOLDER);
  const json = join(FOLDER, "findings.json");
  rmSync(json, { force: true });
  const args = [
    "--compile-force-framework",
    "hardhat",
    "--ignore-compile",
    "--npx-disable",
    "--filter-paths",
    "node_modules",
    "--json",
    json,
  ];
  const { stderr } = spawnSync(slither, [FOLDER, ...args], {
    encoding: "utf8",
    maxBuffer: 1 << 28,
    // Without a Hardhat to ask, slither takes the folder's own build.
    env: { PATH: "/usr/bin:/bin" },
  });
  if (!existsSync(json)) throw new ProveError(`slither did not run:\n${stderr.slice(-2_000)}`);
  const output = JSON.parse(readFileSync(json, "utf8")) as Output;
  if (!output.success) throw new ProveError(`slither failed: ${output.error ?? "without a word"}`);
  return output.results.detectors ?? [];
}

export function main({ write }: { readonly write: boolean }): void {
  const found = findings();
  const explained = Object.entries(ACCEPTED).flatMap(([check, reasons]) =>
    Object.entries(reasons).flatMap(([names, reason]) =>
      names.split(", ").map((where) => {
        const own = found.filter(
          (one) => one.check === check && (where === "everywhere" || where === elementOf(one)),
        );
        return { check, where, reason, own };
      }),
    ),
  );
  if (write) {
    const rows = explained.map(({ check, where, reason, own }) => [check, where, String(own.length), reason]);
    const page = table(["detector", "where", "findings", "why they stay"], rows);
    writeReport("static.md", `# Explained findings of slither\n\n${page}\n`);
  }
  const open = found.filter((finding) => !explained.some(({ own }) => own.includes(finding)));
  for (const finding of open) {
    process.stderr.write(
      `${finding.impact} ${finding.check} in ${elementOf(finding)}: ${finding.description}\n`,
    );
  }
  const unused = explained.filter(({ own }) => own.length === 0);
  if (unused.length > 0) {
    const names = unused.map(({ check, where }) => `${check} (${where})`).join(", ");
    throw new ProveError(`Explained, and found no more: ${names}. Delete them.`);
  }
  if (open.length > 0) throw new ProveError(`${open.length} findings are unexplained.`);
  process.stdout.write(`${found.length} findings, each explained; no compiler warning.\n`);
}
