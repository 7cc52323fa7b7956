import { createHash } from "node:crypto";
import { isNode, walk } from "../solc.ts";
import type { AstNode } from "../solc.ts";
import { editsOf } from "./edits.ts";
import type { Edit } from "./edits.ts";
import { placeOf } from "./places.ts";
import type { Place } from "./places.ts";

/** A source with one change that a test should notice. */
export interface Mutant {
  /** Twelve hexadecimal digits, the same wherever its line stands in the file. */
  readonly id: string;
  readonly file: string;
  readonly line: number;
  /** The line as it stands in the source, trimmed. */
  readonly text: string;
  readonly original: string;
  readonly replacement: string;
  readonly edit: Edit;
  /** What is written anew for this change when all mutants are merged into one source. */
  readonly place: Place;
}

export const digestOf = (...parts: readonly (string | Buffer)[]): string => {
  const hash = createHash("sha256");
  for (const part of parts) hash.update(part);
  return hash.digest("hex").slice(0, 16);
};

/** A text with a character for each byte, since the compiler counts bytes; and back. */
export const toBytes = (text: string): string => Buffer.from(text).toString("latin1");
export const fromBytes = (bytes: string): string => Buffer.from(bytes, "latin1").toString();

/** Constants that the compiler computes with, in lengths of arrays and in assembly: they hold no choice of run time. */
export function fixedConstants(trees: readonly AstNode[]): ReadonlySet<unknown> {
  const nodes = trees.flatMap((tree) => [...walk(tree)].map(([node]) => node));
  const namedIn = (node: unknown): readonly unknown[] =>
    isNode(node) ? [...walk(node)].map(([{ referencedDeclaration }]) => referencedDeclaration) : [];
  const fixed = new Set(
    nodes.flatMap(({ nodeType, length, externalReferences }) => {
      if (nodeType === "ArrayTypeName") return namedIn(length);
      return ((externalReferences ?? []) as { declaration: unknown }[]).map(({ declaration }) => declaration);
    }),
  );
  const values = new Map(nodes.map(({ constant, id, value }) => [id, constant === true ? value : null]));
  for (const id of fixed) for (const named of namedIn(values.get(id))) fixed.add(named);
  return fixed;
}

/** All mutants of a source, in its order. Their places are right only if the tree has types. */
export function mutantsOf(
  file: string,
  source: string,
  tree: AstNode,
  fixed: ReadonlySet<unknown> = new Set(),
): readonly Mutant[] {
  const bytes = toBytes(source);
  const lines = source.split("\n");
  const seen = new Map<string, number>();
  return [...walk(tree)]
    .flatMap(([node, parents]) => {
      if (parents.some(({ constant, id }) => constant === true && fixed.has(id))) return [];
      return editsOf(node, parents, bytes).map((edit) => ({ edit, place: placeOf(node, parents, edit) }));
    })
    .toSorted((a, b) => a.edit.start - b.edit.start || a.edit.end - b.edit.end)
    .map(({ edit, place }) => {
      const line = bytes.slice(0, edit.start).split("\n").length;
      const text = (lines[line - 1] ?? "").trim();
      const [original, replacement] = [fromBytes(bytes.slice(edit.start, edit.end)), fromBytes(edit.text)];
      const name = [file, text, original, replacement].join("\n");
      const nth = seen.get(name) ?? 0;
      seen.set(name, nth + 1);
      const id = digestOf(`${name}\n${nth}`).slice(0, 12);
      return { id, file, line, text, original, replacement, edit, place };
    });
}

/** `count` of the mutants, the same for the same seed and ids: those whose hash with the seed is lowest. */
export function sampleOf(mutants: readonly Mutant[], count: number, seed: number): readonly Mutant[] {
  const rank = ({ id }: Mutant): string => digestOf(`${seed}:${id}`);
  return mutants.toSorted((a, b) => rank(a).localeCompare(rank(b))).slice(0, count);
}
