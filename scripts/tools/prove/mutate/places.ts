import { isNode, rangeOf } from "../solc.ts";
import type { AstNode } from "../solc.ts";
import type { Edit } from "./edits.ts";

/** The part of a source that is written once for each of its mutants, behind a condition that chooses one at run time. */
export interface Place {
  readonly form: "expression" | "constant" | "statement" | "function";
  readonly start: number;
  readonly end: number;
  /** The type that a number has where it stands: alone it would take the smallest that holds it. */
  readonly type: string;
  readonly node: AstNode;
}

const at = (form: Place["form"], node: AstNode, type = ""): Place => {
  const [start, end] = rangeOf(node);
  return { form, start, end, type, node };
};

const typeOf = (value: unknown): string =>
  (value as { readonly typeString?: string } | undefined)?.typeString ?? "";

/** Whether the compiler computes it itself: a part of such an expression has no type of its own. */
const isComputed = (node: AstNode): boolean =>
  /^(?:int|rational)_const/.test(typeOf(node["typeDescriptions"]));

/** What the compiler makes of a number that stands in `parent`; empty where any type that holds it will do. */
function typeIn(parent: AstNode | undefined, node: AstNode): string {
  if (parent?.["constant"] === true) return typeOf(parent["typeDescriptions"]);
  if (parent?.nodeType !== "BinaryOperation") return "";
  if (!["<<", ">>", "**"].includes(String(parent["operator"]))) return typeOf(parent["commonType"]);
  return parent["leftExpression"] === node ? typeOf(parent["typeDescriptions"]) : "";
}

/** Where the choice stands between `node` with the edit and without it. */
export function placeOf(node: AstNode, parents: readonly AstNode[], edit: Edit): Place {
  const assembly = parents.find(({ nodeType }) => nodeType === "InlineAssembly");
  if (assembly) return at("statement", assembly);
  const parent = parents.at(-1) ?? node;
  if (node.nodeType === "ModifierInvocation") return at("function", parent);
  if (edit.text === "{}") return { ...at("statement", node), start: edit.start, end: edit.end };
  const form = parents.some(({ constant }) => constant === true) ? "constant" : "expression";
  if (isNode(node["condition"])) return at(form, node["condition"]);
  if (!isComputed(node)) return at(form, node);
  const depth = parents.findLastIndex((one) => !isComputed(one));
  const [around, whole = node] = parents.slice(Math.max(depth, 0));
  if (around?.["kind"] === "typeConversion") return at(form, around);
  return at(form, whole, typeIn(around, whole));
}
