import { isNode, rangeOf } from "../solc.ts";
import type { AstNode } from "../solc.ts";

/** One change: the bytes from `start` to `end` become `text`. */
export interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** What takes the place of an operator, or of a function in assembly. */
const INSTEAD: Readonly<Record<string, readonly string[]>> = {
  "<": ["<=", ">="],
  "<=": ["<", ">"],
  ">": [">=", "<="],
  ">=": [">", "<"],
  "==": ["!="],
  "!=": ["=="],
  "&&": ["||"],
  "||": ["&&"],
  "+": ["-"],
  "-": ["+"],
  "*": ["/"],
  "/": ["*"],
  "%": ["*"],
  "&": ["|"],
  "|": ["&"],
  "<<": [">>"],
  ">>": ["<<"],
  "+=": ["-="],
  "-=": ["+="],
  "|=": ["&="],
  "&=": ["|="],
  ">>=": ["<<="],
  add: ["sub"],
  sub: ["add"],
  mul: ["div"],
  lt: ["gt"],
  gt: ["lt"],
  eq: ["lt"],
  and: ["or"],
  or: ["and"],
  shl: ["shr"],
  shr: ["shl"],
};

const replaced = (node: unknown, ...texts: readonly string[]): readonly Edit[] => {
  if (!isNode(node)) return [];
  const [start, end] = rangeOf(node);
  return texts.map((text) => ({ start, end, text }));
};

/** The operator stands between both operands. */
function operator({ operator: old, ...node }: AstNode, source: string): readonly Edit[] {
  const left = node["leftExpression"] ?? node["leftHandSide"];
  if (!isNode(left) || typeof old !== "string") return [];
  const start = source.indexOf(old, rangeOf(left)[1]);
  return (INSTEAD[old] ?? []).map((text) => ({ start, end: start + old.length, text }));
}

function unary(node: AstNode, source: string): readonly Edit[] {
  const { operator: old, subExpression: sub, prefix } = node;
  if (!isNode(sub) || old === "-" || old === "delete") return [];
  const inner = source.slice(...rangeOf(sub));
  if (old === "!" || old === "~") return replaced(node, inner);
  const other = old === "++" ? "--" : "++";
  return replaced(node, prefix === true ? other + inner : inner + other);
}

function literal(node: AstNode, source: string): readonly Edit[] {
  const text = source.slice(...rangeOf(node));
  if (node["kind"] === "bool") return replaced(node, text === "true" ? "false" : "true");
  return node["kind"] === "number" && !/\s/.test(text) ? replaced(node, `(${text} + 1)`) : [];
}

/** The statement's semicolon belongs to it in some node types and follows it in others. */
function deletion(node: AstNode, source: string): readonly Edit[] {
  const [start, end] = rangeOf(node);
  return [{ start, end: source[end - 1] === ";" ? end : source.indexOf(";", end) + 1, text: "{}" }];
}

/** Deletes no assignment that a local storage pointer needs to be read at all. */
function statement(node: AstNode, source: string): readonly Edit[] {
  const assigned = (node["expression"] as AstNode)["leftHandSide"];
  const type = isNode(assigned) ? JSON.stringify(assigned["typeDescriptions"]) : "";
  return type.includes("storage pointer") ? [] : deletion(node, source);
}

/** The changes that a test should notice, by the type of node. Of `if (bad) revert` one removes the check. */
const EDITS: Readonly<Record<string, (node: AstNode, source: string) => readonly Edit[]>> = {
  BinaryOperation: operator,
  Assignment: operator,
  UnaryOperation: unary,
  Literal: literal,
  IfStatement: ({ condition }) => replaced(condition, "true", "false"),
  Conditional: ({ condition }, source) =>
    replaced(condition, `!(${source.slice(...rangeOf(condition as AstNode))})`),
  ExpressionStatement: statement,
  EmitStatement: deletion,
  Continue: deletion,
  ModifierInvocation: (node) => replaced(node, ""),
  YulFunctionCall: ({ functionName }) =>
    replaced(functionName, ...(INSTEAD[String((functionName as AstNode)["name"])] ?? [])),
  YulLiteral: (node) =>
    node["kind"] === "number" ? replaced(node, `0x${(BigInt(String(node["value"])) + 1n).toString(16)}`) : [],
  // A constant: what it is cannot be chosen at run time, as assembly needs it.
  YulIdentifier: (node) =>
    /^[A-Z][A-Z\d_]+$/.test(String(node["name"])) ? replaced(node, `add(${String(node["name"])}, 1)`) : [],
  YulAssignment: (node) => replaced(node, "{}"),
};

/** The changes of one node. `source` has a character for each byte. */
export function editsOf(node: AstNode, parents: readonly AstNode[], source: string): readonly Edit[] {
  const parent = parents.at(-1);
  // Without the head of a loop most never end.
  if (parent?.["loopExpression"] === node) return [];
  // No block can stand in the place of a loop's first statement.
  if (parent?.["initializationExpression"] === node) return [];
  if (node.nodeType === "ModifierInvocation" && parent?.["kind"] !== "function") return [];
  if (parents.some(({ nodeType }) => nodeType === "ArrayTypeName")) return [];
  return EDITS[node.nodeType]?.(node, source) ?? [];
}
