// Nothing here is a test: the figures of one run stand side by side, and only ratios between them carry from one machine
// to another.
import { measureCaps } from "./caps.ts";
import { measureDraws } from "./draws.ts";
import { measureGovernanceGas } from "./governance.ts";
import { measureHookGas } from "./hooks.ts";
import { measureLedgerGas } from "./ledger.ts";
import { measureLiquidityGas } from "./liquidity.ts";
import { measureNode } from "./node.ts";
import { measurePool } from "./pool.ts";
import { measureReportGas } from "./report.ts";
import { measureTreasuryGas } from "./treasury.ts";
import { measureTripwires } from "./tripwires.ts";

const PARTS = {
  caps: measureCaps,
  draws: measureDraws,
  governance: measureGovernanceGas,
  hooks: measureHookGas,
  ledger: measureLedgerGas,
  liquidity: measureLiquidityGas,
  pool: measurePool,
  treasury: measureTreasuryGas,
  tripwires: measureTripwires,
};

interface Input {
  readonly json: boolean;
  readonly markdown: string | undefined;
  readonly book: string | undefined;
  readonly part: keyof typeof PARTS | "report" | undefined;
}

export async function main({ json, markdown, book, part }: Input): Promise<void> {
  const measure =
    part === undefined ? measureNode : part === "report" ? () => measureReportGas(markdown) : PARTS[part];
  const figures = await (part === "pool" ? measurePool(book) : measure());
  process.stdout.write(json ? `${JSON.stringify(figures)}\n` : tableOf(figures));
  // The chain's threads would keep the process for some seconds more.
  process.exit();
}

function tableOf(figures: object): string {
  const rows = rowsOf(figures);
  const width = Math.max(...rows.map(([name]) => name.length));
  return `${rows.map(([name, value]) => `${name.padEnd(width)}  ${value.toLocaleString("en-US")}`).join("\n")}\n`;
}

const rowsOf = (figures: object, prefix = ""): readonly (readonly [string, number])[] =>
  Object.entries(figures).flatMap(([name, value]: [string, number | object]) =>
    typeof value === "number" ? [[prefix + name, value] as const] : rowsOf(value, `${prefix}${name}.`),
  );
