import { globSync, readFileSync } from "node:fs";
import { isLong } from "../hardhat/test-files.ts";
import { SCOPES, closureOf, listContracts, listTests } from "../scopes.ts";
import type { Scope } from "../scopes.ts";
import { pageTable } from "./block.ts";
import { GUARANTEES } from "./guarantee-list.ts";
import { renderPage } from "./reference/page.ts";

const read = (file: string): string => readFileSync(file, "utf8");

/** Lines that hold more than a comment. */
const linesOf = (file: string): number =>
  read(file)
    .split("\n")
    .filter((line) => line.trim() !== "" && !/^\s*(\/\/|\/\*|\*)/.test(line)).length;

const countLines = (files: readonly string[]): string =>
  files.reduce((sum, file) => sum + linesOf(file), 0).toLocaleString("en");

/** The least that scores a market and can stop it. */
export const SMALLEST_FORK = [
  "RiskOracle",
  "Committee",
  "ModelRegistry",
  "PauseGuardian",
  "adapters/AaveV3PauseAdapter",
];

/** All of our files that the smallest fork needs. */
export const smallestFork = (): readonly string[] =>
  [...closureOf(SMALLEST_FORK.map((name) => `contracts/${name}.sol`))].sort();

/** What an auditor may leave out: lines by scope. Each line counts once, where it is needed first. */
export function scopeTable(): string {
  const rows = SCOPES.filter(({ contracts }) => contracts !== undefined).map((scope) => {
    const { name, purpose, deployedBy = "" } = scope;
    return [`[${name}](reference/scopes.md#${name})`, purpose, countLines(listContracts(scope)), deployedBy];
  });
  const fork = smallestFork();
  const lines = countLines(fork);
  return `${pageTable(["scope", "what it does", "lines", "deployed by default"], rows)}

**The smallest useful fork** is ${SMALLEST_FORK.map((name) => `\`${name}\``).join(", ")}. With their imports, these are ${lines} lines in ${fork.length} files. These contracts can score a market and stop it.`;
}

const link = (file: string): string => `[${file}](../../${file})`;

function renderScope(scope: Scope): readonly string[] {
  const { name, purpose, guarantees } = scope;
  const contracts = listContracts(scope);
  const ids = Object.keys(GUARANTEES).filter((id) => guarantees?.test(id));

  const head = [
    `## ${name}`,
    `Contents: ${purpose}. Its tests: \`npm test -- --scope ${name}\`.`,
    ...(ids.length === 0 ? [] : [`[Guarantees](../audit.md#guarantees): ${ids.join(", ")}.`]),
  ];
  if (contracts.length === 0) return head;

  return [
    ...head,
    pageTable(
      ["source", "lines"],
      [...contracts.map((file) => [link(file), linesOf(file)]), ["all", countLines(contracts)]],
    ),
    pageTable(
      ["test", "kind"],
      listTests(scope).map((file) => [link(file), isLong(file) ? "long" : "quick"]),
    ),
  ];
}

/** Throws for a contract, or a test of one, that is in no scope of contracts. */
export function renderScopes(): string {
  const audited = SCOPES.filter(({ contracts }) => contracts !== undefined);
  const placed = new Set(audited.flatMap((scope) => [...listContracts(scope), ...listTests(scope)]));
  const rest = globSync(["contracts/**/*.sol", "test/{contracts,invariant}/**/*.{test.ts,t.sol}"]).filter(
    (file) => !placed.has(file) && !file.startsWith("contracts/testing/"),
  );
  if (rest.length > 0)
    throw new Error(
      `${rest.join(", ")}: in no scope. Add each to a row of SCOPES in scripts/tools/scopes.ts.`,
    );

  return renderPage("Audit scopes", "scripts/tools/scopes.ts", [
    "A source that several scopes import is listed under the first of them. A guarantee is listed where it is enforced, but those of the hooks (H, G, T) also depend on the adapter in use. Lines exclude comments and blank lines. `npm run test:long` takes `--scope` too.",
    ...SCOPES.flatMap(renderScope),
  ]);
}
