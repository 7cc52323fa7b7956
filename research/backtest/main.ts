import type { BacktestOptions } from "./arguments.ts";
import { backtestCrisis } from "./backtest.ts";
import type { BacktestDeps, CrisisResult } from "./backtest.ts";
import { allCrises, fitEnd, namedCrises, skipped } from "./crises.ts";
import type { Crisis } from "./crises.ts";
import { debtReport, readDebts, studyDebt } from "./debt.ts";
import { ResearchError } from "../errors.ts";
import { groupsOf } from "./judge/compare.ts";
import { loansReport } from "./loans/report.ts";
import { studyLoans } from "./loans/study.ts";
import { outcomeReport, studyOutcome } from "./outcome.ts";
import { PLAYED_BASELINES } from "./policies.ts";
import { judge, poolReport } from "./pool-score/report.ts";
import { studyWindow } from "./pool-score/study.ts";
import type { PoolWindow } from "./pool-score/study.ts";
import { protectionReport } from "./protection/report.ts";
import { studyProtection } from "./protection/study.ts";
import { replay } from "./replays/replays.ts";
import { eventsOf } from "./replays/rule.ts";
import { REPLAYED, prepareWindow } from "./replays/windows.ts";
import type { ReplayWindow } from "./replays/windows.ts";
import { jsonOf, replayJsonOf } from "./report/json.ts";
import { reportOf, writePage } from "./report/page.ts";
import { replayReport, writeReplayPage } from "./report/replay-page.ts";
import { judgeWaits, waitsOf, waitsReport } from "./waits.ts";
import { HISTORY_SYMBOL } from "./window.ts";
import { writeReport } from "../../scripts/report/markdown.ts";
import { readParameters } from "../../scripts/deploy/parameters.ts";
import { HOUR_S } from "../../scripts/market-data/hours.ts";
import { distinct, readExamples } from "../bands/examples.ts";
import { readForecasters } from "../../scripts/evaluation/forecast/manifest.ts";
import type { Forecaster } from "../../scripts/evaluation/forecast/manifest.ts";
import { openHistory } from "../../scripts/evaluation/forecast/history.ts";
import type { History } from "../../scripts/evaluation/forecast/history.ts";

const NETWORK = "demo";
const SERIES = Object.values(HISTORY_SYMBOL);

/** What a market would have lost in every crisis of a data folder, had each forecaster steered its borrowing. */
export async function main(options: BacktestOptions): Promise<void> {
  if (options.outcome !== undefined) {
    const study = await studyOutcome(options.outcome, options.data);
    console.log(options.json ? JSON.stringify(study) : outcomeReport(study));
    return;
  }
  if (options.loans) return judgeLoans(options);
  if (options.protected) return judgeProtection(options);
  const [models, parameters] = [readForecasters(), await readParameters(NETWORK)];
  const fittedUntil = fitEnd(models);
  const history = openHistory(options.data);
  const notices = [...history.notices, ...absentBaselines(models)];
  const deps = { history, models, parameters, draws: options.draws };
  const named = namedCrises(models.map(({ manifest }) => manifest));
  const replayed = named.filter(({ name }) => REPLAYED.includes(name));
  if (options.replays) return playReplays(replayed, options, deps, notices);
  const crises = allCrises(history, models).filter(({ from }) => from >= options.from && from < options.to);
  if (options.pool) return judgePoolScore(crises, options, deps, notices);
  if (options.debt) {
    const study = studyDebt(readDebts(options.data), history, crises);
    console.log(options.json ? JSON.stringify(study) : debtReport(study));
    return;
  }
  if (options.waits) return compareWaits(crises, options, deps, notices);
  const later = openLater(options, history);
  const events = options.events ? await eventsOf(deps, replayed) : undefined;
  const results = await playCrises(crises, options, { ...deps, events }, notices);
  const loans = options.events ? undefined : await countLoans(options, history, later, models);
  const groups = groupsOf(results, fittedUntil);
  const ofCrises = reportOf(results, groups, notices, options.draws);
  const report = loans === undefined ? ofCrises : `${ofCrises}\n\n${loansReport(loans)}`;
  if (options.markdown) writePage(report, results);
  console.log(
    options.json ? JSON.stringify({ ...jsonOf(results, groups, options.draws), newLoans: loans }) : report,
  );
}

async function playCrises(
  crises: readonly Crisis[],
  { data }: BacktestOptions,
  deps: BacktestDeps,
  notices: string[],
): Promise<CrisisResult[]> {
  const results: CrisisResult[] = [];
  for (const [i, crisis] of crises.entries()) {
    console.error(`${crisis.name} (${i + 1} of ${crises.length})`);
    const result = await backtestCrisis(crisis, deps).catch(skipped(crisis, notices));
    if (result !== undefined) results.push(result);
  }
  if (results.length === 0) throw noCrises(data, notices);
  notices.push(...results.flatMap(({ notes }) => notes));
  return results;
}

/** The crises with each wait before a loosening. */
async function compareWaits(
  crises: readonly Crisis[],
  options: BacktestOptions,
  deps: BacktestDeps,
  notices: string[],
): Promise<void> {
  const events = waitsOf(deps.parameters);
  const study = judgeWaits(await playCrises(crises, options, { ...deps, events }, notices));
  console.log(
    options.json ? JSON.stringify({ ...study, notices }) : [waitsReport(study), ...notices].join("\n"),
  );
}

const openLater = ({ later }: BacktestOptions, history: History): History =>
  later === undefined ? history : openHistory(later, SERIES);

function countLoans(
  { from, to }: BacktestOptions,
  history: History,
  later: History,
  models: readonly Forecaster[],
) {
  console.error("New loans, hour by hour");
  return studyLoans({ history, later, models, examples: distinct(readExamples()) }, from, to);
}

/** The new loans alone; printed, and with --markdown written into reports/loans.md. */
async function judgeLoans(options: BacktestOptions): Promise<void> {
  const history = openHistory(options.data, SERIES);
  const later = openLater(options, history);
  const newLoans = await countLoans(options, history, later, readForecasters());
  if (newLoans.earlier === null && newLoans.later === null) {
    const message = `${options.data} has no hour between --from and --to with six weeks of prices before it and a day after it: widen the dates or name another folder.`;
    throw new ResearchError("BACKTEST_NO_PRICES", message);
  }
  const notices = [...new Set([...history.notices, ...later.notices])];
  const report = [loansReport(newLoans), ...notices].join("\n\n");
  if (options.markdown) writeReport("loans.md", `# Backtest\n\n${report}\n`);
  console.log(options.json ? JSON.stringify({ newLoans, notices }) : report);
}

/** Protected loans and the guardian's rungs; printed, and with --markdown written into reports/protected.md. */
async function judgeProtection(options: BacktestOptions): Promise<void> {
  const { data, draws, json, markdown } = options;
  const history = openHistory(data, SERIES);
  const [later, parameters] = [openLater(options, history), await readParameters(NETWORK)];
  const notices = [...new Set([...history.notices, ...later.notices])];
  const study = await studyProtection(
    { history, models: readForecasters(), parameters, draws },
    later,
    options,
    notices,
  );
  if (study.earlier.length + study.later.length === 0) throw noCrises(data, notices);
  const report = [protectionReport(study, draws, parameters.timelock.minDelay / HOUR_S), ...notices].join(
    "\n\n",
  );
  if (markdown) writeReport("protected.md", `# Backtest\n\n${report}\n`);
  console.log(json ? JSON.stringify({ draws, ...study, notices }) : report);
}

/** How well the pool's score foretold losses; printed, and with --markdown written into reports/pool-score.md. */
async function judgePoolScore(
  crises: readonly Crisis[],
  { json, markdown, data }: BacktestOptions,
  deps: BacktestDeps,
  notices: string[],
): Promise<void> {
  const windows: PoolWindow[] = [];
  for (const [i, crisis] of crises.entries()) {
    console.error(`${crisis.name} (${i + 1} of ${crises.length})`);
    for (let draw = 0; draw < deps.draws; draw++) {
      const window = await studyWindow(crisis, deps, draw).catch(skipped(crisis, notices));
      if (window === undefined) break;
      windows.push(window);
    }
  }
  if (windows.length === 0) throw noCrises(data, notices);
  const report = poolReport(windows, notices);
  if (markdown) writeReport("pool-score.md", `# The pool's score\n\n${report}\n`);
  console.log(json ? JSON.stringify({ predictors: judge(windows), windows }) : report);
}

/** Five of the crises under four stewards; printed, and with --markdown written into reports/replays.md. */
async function playReplays(
  leftOut: readonly Crisis[],
  { from, to, json, markdown, data }: BacktestOptions,
  deps: BacktestDeps,
  notices: string[],
): Promise<void> {
  const crises = leftOut.filter((crisis) => crisis.from >= from && crisis.from < to);
  const windows: ReplayWindow[] = [];
  for (const crisis of crises) {
    console.error(crisis.name);
    const window = await prepareWindow(crisis, deps).catch(skipped(crisis, notices));
    if (window !== undefined) windows.push(window);
  }
  if (windows.length === 0) throw noCrises(data, notices);
  notices.push(...windows.flatMap(({ window }) => window.path.notes));
  const replays = await replay(windows, { ...deps, leftOut });
  const report = replayReport(replays, notices);
  if (markdown) writeReplayPage(report);
  console.log(json ? JSON.stringify(replayJsonOf(replays)) : report);
}

const absentBaselines = (models: readonly Forecaster[]): string[] =>
  PLAYED_BASELINES.filter((id) => !models.some((model) => model.id === id)).map(
    (id) => `There is no baseline ${id} in research/models/baselines: it is not compared.`,
  );

function noCrises(folder: string, notices: readonly string[]): ResearchError {
  const message = `${folder} holds no crisis with the ninety days before it between --from and --to: widen the dates or name another folder.`;
  return new ResearchError("BACKTEST_NO_CRISES", [message, ...notices].join(" "));
}
