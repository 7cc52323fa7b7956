import { normalFrom, uniformFrom } from "../../committee/lib/random.ts";
import { FREE_CALLS } from "../../committee/pool/liquidators.ts";
import { usdIn } from "../../committee/pool/loan.ts";
import type { Loan } from "../../committee/pool/loan.ts";
import { forecastLosses } from "../../committee/scoring/scores/pool/forecast.ts";
import type { LoanBook } from "../../committee/scoring/scores/pool/forecast.ts";
import { drawPaths } from "../../committee/scoring/scores/pool/paths.ts";
import { DOLLAR } from "../../committee/scoring/scores/pool/types.ts";
import { readBook } from "../../scripts/assess/book.ts";
import type { Subject } from "../../scripts/assess/subject.ts";
import { PlainSimulation } from "./plain-engine.ts";

/** In the middle of a crash: prices have lost 45 %, and the forecast is of more. */
const LEFT = 0.55;
const CRASH = {
  gridBps: [100, 200, 300, 500, 800, 1_200, 2_000, 3_000, 4_500],
  probabilities: [0.95, 0.9, 0.8, 0.65, 0.45, 0.28, 0.12, 0.05, 0.012],
  loading: 1,
};
const DEPTHS_USD = { thin: 5e6, deep: 90e6 };
const GAS_USD = 10;

type Book = Pick<Subject, "loans" | "calls"> & { readonly moves: readonly boolean[] };

/** CPU time of one member's forecast in a crash, beside the plain engine's, and for ten times the loans. */
export async function measureEngine(file: string | undefined): Promise<object> {
  const { loans, calls, moves } = file === undefined ? madeUp() : largestIn(file);
  const fall = <One extends Loan["debt"][number]>(one: One): One =>
    moves[one.asset] ? { ...one, usd: one.usd * LEFT } : one;
  const fallen = loans.map((loan) => ({
    ...loan,
    collateral: loan.collateral.map(fall),
    debt: loan.debt.map(fall),
  }));
  const paths = drawPaths(
    [CRASH],
    moves.map((does) => (does ? 0 : null)),
    1,
  );
  const bookOf = (some: readonly Loan[], depthUsd: number): LoanBook => ({
    loans: some,
    calls,
    selling: moves.map(() => ({ depthUsd, gasUsd: GAS_USD })),
  });
  const many = tenfold(fallen);
  const figures: Record<string, object> = {};
  for (const [name, depthUsd] of Object.entries(DEPTHS_USD)) {
    const book = bookOf(fallen, depthUsd);
    const now = await timed(async () => (await forecastLosses(book, paths)).pool.liquidatedUsd.expected);
    const more = await timed(async () => (await forecastLosses(bookOf(many, 10 * depthUsd), paths)).debtUsd);
    const plain = await timed(() => Promise.resolve(plainForecast(book, paths)));
    figures[name] = {
      plainMs: plain.ms,
      ms: now.ms,
      timesFaster: Number((plain.ms / now.ms).toFixed(1)),
      liquidatedOverPlain: Number((now.value / plain.value).toFixed(3)),
      tenfoldMs: more.ms,
      tenfoldTimes: Number((more.ms / now.ms).toFixed(1)),
    };
  }
  return { loans: loans.length, ...figures, peakMb: Math.round(process.resourceUsage().maxRSS / 1_024) };
}

async function timed(
  action: () => Promise<number>,
): Promise<{ readonly ms: number; readonly value: number }> {
  const before = process.cpuUsage();
  const value = await action();
  const { user, system } = process.cpuUsage(before);
  return { ms: Math.round((user + system) / 1_000), value };
}

/** Gives what is liquidated on average. */
function plainForecast({ loans, selling, calls }: LoanBook, paths: readonly Float64Array[]): number {
  const worthTaking = loans
    .filter(({ collateral, debt }) => collateral.some(({ gain }) => usdIn(debt) * (gain - 1) >= GAS_USD))
    .sort((a, b) => usdIn(b.debt) - usdIn(a.debt));
  const simulation = new PlainSimulation(worthTaking, selling, calls);
  const sums = paths.map((path) => simulation.run(path).liquidatedUsd.reduce((sum, usd) => sum + usd, 0));
  return sums.reduce((sum, usd) => sum + usd, 0) / paths.length;
}

/** Each loan ten times, each copy with another size and health. */
function tenfold(loans: readonly Loan[]): Loan[] {
  const uniform = uniformFrom(2);
  const scaled = <One extends Loan["debt"][number]>(all: readonly One[], by: number): One[] =>
    all.map((one) => ({ ...one, usd: one.usd * by }));
  return Array.from({ length: 10 }, (_, copy) =>
    loans.map(({ borrower, collateral, debt }) => {
      const size = 0.5 + uniform();
      const held = scaled(collateral, size * (0.95 + 0.1 * uniform()));
      return { borrower: `${borrower} ${copy}`, collateral: held, debt: scaled(debt, size) };
    }),
  ).flat();
}

function largestIn(file: string): Book {
  const [pool] = readBook(file, { pool: undefined, rules: undefined }).sort(
    (a, b) => b.loans.length - a.loans.length,
  );
  return { ...pool!, moves: pool!.assets.map(({ follows }) => follows !== null && follows !== DOLLAR) };
}

/** As many loans as Morpho's market of cbBTC had on Base in April 2026, of about its sizes and health factors. */
function madeUp(): Book {
  const uniform = uniformFrom(1);
  const loans = Array.from({ length: 19_804 }, (_, i): Loan => {
    const usd = Math.max(10, 4_000 * Math.exp(2.2 * normalFrom(uniform)));
    const health = 1.1 + 0.55 * Math.exp(0.7 * normalFrom(uniform));
    const held = { asset: 0, usd: (usd * health) / 0.86, threshold: 0.86, bonus: 1.044, gain: 1.044 };
    return { borrower: String(i), collateral: [held], debt: [{ asset: 1, usd }] };
  });
  return { loans, calls: FREE_CALLS, moves: [true, false] };
}

// A process of its own, so that the memory is the engine's alone.
if (import.meta.main) process.stdout.write(JSON.stringify(await measureEngine(process.argv[2])));
