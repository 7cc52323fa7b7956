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

/** What `assess --parameters` drafts for an Aave pool, and what `--depth` adds to that. */
const DRAFTED_SCOPES = ["core", "caps", "bounds", "deleverager"];
const LOSS_FEED = "contracts/feeds/PoolLossFeed.sol";

function describeDraft(): string {
  const drafted = SCOPES.filter(({ name }) => DRAFTED_SCOPES.includes(name)).flatMap(listContracts);
  const files = [...closureOf(drafted)];
  const ofLosses = [...closureOf([LOSS_FEED])].filter((file) => !files.includes(file));

  return `**A draft for Aave deploys ${countLines(files)} lines** in ${files.length} files, beside OpenZeppelin's timelock: the scopes ${DRAFTED_SCOPES.map((name) => `\`${name}\``).join(", ")}, with their imports. With \`--depth\`, the feed of losses adds ${countLines(ofLosses)}.`;
}

/** The node's code that holds a key, or decides what it signs. */
const HOT_FOLDERS = [
  ["lib/keys", "It opens keystores, and talks to remote signers.", ""],
  ["store", "It records what a member has signed, and so prevents a second signature.", ""],
  [
    "consensus",
    "It builds, signs and checks reports and orders. Peers connect by Node's mutual TLS 1.3; our parts are the certificate, the comparison of a peer's key and name, and the limits.",
    "",
  ],
  [
    "chain",
    "It chooses endpoints, nonces and prices, and signs every transaction. A fault there can spend a gas account or hold up a freeze.",
    "N1 to N7",
  ],
  [
    "jobs/tripwires",
    "It can freeze a market, unless all [tripwires](tripwires.md) are set to `alert`.",
    "W1 to W10",
  ],
  [
    "jobs/deleverager",
    "The keeper of loans trades with flash loans and its own tokens, against loans and DEX pools that strangers create. Leave it out if you run no keeper.",
    "K1 and those after it",
  ],
] as const;

export function nodeTable(): string {
  const listSources = (folder: string): string[] => globSync(`committee/${folder}/**/*.ts`);
  const rows = HOT_FOLDERS.map(([folder, why, guarantees]) => [
    `\`committee/${folder}/\``,
    why,
    countLines(listSources(folder)),
    guarantees,
  ]);
  const all = countLines(HOT_FOLDERS.flatMap(([folder]) => listSources(folder)));

  return pageTable(["folder", "why", "lines", "guarantees"], [...rows, ["all", "", all, ""]]);
}

/** What an auditor may leave out: lines by scope. Each line counts once, where it is needed first. */
export function scopeTable(): string {
  const rows = SCOPES.filter(({ contracts }) => contracts !== undefined).map((scope) => {
    const { name, purpose, deployedBy = "" } = scope;
    return [`[${name}](reference/scopes.md#${name})`, purpose, countLines(listContracts(scope)), deployedBy];
  });
  const fork = smallestFork();
  const lines = countLines(fork);
  return `${pageTable(["scope", "what it does", "lines", "deployed"], rows)}

${describeDraft()}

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
    "A source that several scopes import is listed under the first of them. A guarantee is listed where it is enforced, but those of the hooks (H, G, T) also depend on the adapter in use. Lines exclude comments and blank lines. A scope's run includes a short run of its invariants in Solidity, always with the same seed. For its other long tests, `npm run test:long` takes `--scope` too.",
    ...SCOPES.flatMap(renderScope),
  ]);
}
