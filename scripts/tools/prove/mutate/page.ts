import { code, table, writeReport } from "../../../report/markdown.ts";
import type { Mutant } from "./mutants.ts";
import { inWords } from "./results.ts";
import type { Explained, Results } from "./results.ts";

/** Rounded down: a hundred per cent are all. */
const percent = (killed: number, tried: number): string =>
  tried === 0 ? "-" : `${(Math.floor((1000 * killed) / tried) / 10).toFixed(1)} %`;

/** Writes what became of the mutants into reports/mutation.md. */
export function writePage(
  mutants: readonly Mutant[],
  possible: number,
  results: Results,
  { equivalent, survives }: Explained,
): void {
  const rowOf = (name: string, own: readonly Mutant[]): readonly string[] => {
    const count = (outcome: string): number => own.filter((one) => results.of(one) === outcome).length;
    const [killed, survived] = [count("killed"), count("survived")];
    const counts = [own.length, killed + survived, killed, survived].map(String);
    return [name, ...counts, percent(killed, killed + survived)];
  };
  const files = [...Map.groupBy(mutants, ({ file }) => file)].sort();
  const rows = [...files.map(([file, own]) => rowOf(code(file), own)), rowOf("all", mutants)];
  const survivors = mutants
    .filter((mutant) => results.of(mutant) === "survived")
    .map((mutant) => [code(inWords(mutant)), survives[mutant.id]?.reason ?? "None yet."]);
  const leftOut = Object.values(equivalent).map(({ change = "", reason }) => [code(change), reason]);
  const blocks = [
    "# Mutants of the contracts",
    `${mutants.length} of ${possible} mutants.`,
    table(["source", "mutants", "tried", "killed", "survived", "killed of the tried"], rows),
    "## Survivors",
    table(["change", "argument"], survivors),
    "## Left out: no test can notice them",
    table(["change", "why nobody can notice"], leftOut),
  ];
  writeReport("mutation.md", `${blocks.join("\n\n")}\n`);
}
