// Nothing here is a test: the figures of one run stand side by side, and only ratios between them carry from one machine
// to another.
import { measureBill } from "./bill/measure.ts";
import { measureCaps } from "./caps.ts";
import { measureDashboard } from "./dashboard.ts";
import { measureDraws } from "./draws.ts";
import { measureEndpoints } from "./endpoints.ts";
import { measureFastFall } from "./fast-fall/measure.ts";
import { measureFork } from "./fork.ts";
import { measureGovernanceGas } from "./governance.ts";
import { measureHolds } from "./holds.ts";
import { measureHookGas } from "./hooks.ts";
import { measureIdleRequests } from "./idle.ts";
import { measureIncidents } from "./incidents/measure.ts";
import { drawTable } from "./incidents/table.ts";
import type { Row } from "./incidents/table.ts";
import { measureJudge } from "./judge.ts";
import { measureLargePool } from "./large-pool/measure.ts";
import { measureLedgerGas } from "./ledger.ts";
import { measureLiquidityGas } from "./liquidity.ts";
import { measureModels } from "./models.ts";
import { measureNode } from "./node.ts";
import { measurePool } from "./pool.ts";
import { measureReportGas } from "./report.ts";
import { measureGrowth, measureRounds } from "./round.ts";
import { measureSpeed } from "./speed.ts";
import { measureStartUp } from "./start-up.ts";
import { measureTreasuryGas } from "./treasury.ts";
import { measureTripwires } from "./tripwires.ts";
import { measureWeights } from "./weights.ts";

interface Input {
  readonly json: boolean;
  readonly markdown: string | undefined;
  readonly book: string | undefined;
  readonly books: string | undefined;
  readonly incident: readonly string[];
  readonly data: string | undefined;
  readonly rounds: number | undefined;
  readonly beside: string | undefined;
  readonly against: string;
  readonly pairs: number | undefined;
}

const partsFor = ({ markdown, book, books, incident, data = "", rounds, beside, against, pairs }: Input) => ({
  bill: measureBill,
  caps: measureCaps,
  dashboard: measureDashboard,
  draws: measureDraws,
  endpoints: () => measureEndpoints(beside),
  "fast-fall": () => measureFastFall(beside),
  fork: measureFork,
  governance: measureGovernanceGas,
  growth: () => measureGrowth(rounds),
  holds: measureHolds,
  hooks: measureHookGas,
  idle: measureIdleRequests,
  incidents: () => measureIncidents(incident),
  judge: () => measureJudge(data),
  "large-pool": () => measureLargePool(against, books),
  ledger: measureLedgerGas,
  liquidity: measureLiquidityGas,
  models: measureModels,
  pool: () => measurePool(book),
  report: () => measureReportGas(markdown),
  round: () => measureRounds(rounds, beside),
  speed: () => measureSpeed(against, pairs),
  "start-up": () => Promise.resolve(measureStartUp(beside)),
  treasury: measureTreasuryGas,
  tripwires: measureTripwires,
  weights: () => measureWeights(data),
});

export async function main(
  input: Input & { readonly part: keyof ReturnType<typeof partsFor> | undefined },
): Promise<void> {
  const { json, part } = input;
  const figures = await (part === undefined ? measureNode : partsFor(input)[part])();
  const draw = (): string => (part === "incidents" ? drawTable(figures as readonly Row[]) : tableOf(figures));
  process.stdout.write(json ? `${JSON.stringify(figures)}\n` : draw());
  // The chain's threads would keep the process for some seconds more.
  process.exit();
}

function tableOf(figures: object): string {
  const rows = rowsOf(figures);
  const width = Math.max(...rows.map(([name]) => name.length));
  return `${rows.map(([name, value]) => `${name.padEnd(width)}  ${value}`).join("\n")}\n`;
}

/** A figure is null where it has no meaning, such as the saving on loans that would have paid nothing. */
const rowsOf = (figures: object, prefix = ""): readonly (readonly [string, string])[] =>
  Object.entries(figures).flatMap(([name, value]: [string, number | string | object | null]) => {
    if (value === null) return [[prefix + name, "does not apply"] as const];
    if (typeof value === "string") return [[prefix + name, value] as const];
    if (typeof value === "number") return [[prefix + name, value.toLocaleString("en-US")] as const];

    return rowsOf(value, `${prefix}${name}.`);
  });
