import { once } from "node:events";
import { messageOf } from "../../committee/lib/errors.ts";
import { FileError } from "../../committee/lib/text-file.ts";
import { compileFor } from "../command-line/compile-for.ts";
import { MarketDataError } from "../market-data/errors.ts";
import { GOVERNANCE } from "./arguments.ts";
import { DemoError, EXIT } from "../local-chain/errors.ts";
import type { DemoOptions } from "./arguments.ts";
import { choosePlot, crisis } from "./crisis.ts";
import { governance } from "./governance.ts";
import { incident } from "./incident.ts";
import { STORIES } from "./incident/stories.ts";
import { openRunPage, readRecording } from "./page.ts";
import type { RunPage } from "./page.ts";
import type { Common } from "./recording.ts";
import { run } from "./run.ts";
import type { RunDeps } from "./run.ts";
import { skipStackTraces } from "../local-chain/chain.ts";
import { openTerminal } from "./terminal.ts";

/** Prices that cannot be used are refused before anything is compiled. */
async function play(options: DemoOptions, deps: RunDeps): Promise<Common> {
  if (process.env["DEBUG"] === undefined) skipStackTraces();

  if (options.scenario === GOVERNANCE) {
    compileFor("scripts/demo/governance.ts");
    return run(await governance(), options, deps);
  }
  const story = STORIES.get(options.scenario);
  if (story !== undefined) {
    compileFor("scripts/demo/incident.ts");
    return run(incident(options.scenario, story), options, deps);
  }
  const plot = choosePlot(options);
  compileFor("scripts/demo/crisis.ts");
  return run(crisis(plot), options, deps);
}

/** Says why the run failed; returns the exit code. */
function fail(error: unknown): number {
  const isBadInput = error instanceof FileError || error instanceof MarketDataError;
  if (isBadInput || error instanceof DemoError) {
    process.stderr.write(`${error.message}\n`);
    return isBadInput ? EXIT.badInput : error.exitCode;
  }
  if (error instanceof Error && "errno" in error) {
    const wayOut = "free some space, or give a folder that can be written with --out";
    process.stderr.write(`The system refused: ${error.message}; ${wayOut}.\n`);
    return EXIT.environment;
  }
  process.stderr.write(`The run failed: ${messageOf(error)}\n`);
  if (error instanceof Error && process.env["DEBUG"] !== undefined)
    process.stderr.write(`${error.stack ?? ""}\n`);
  return EXIT.failed;
}

type Say = (line: string) => void;

/** The page is for a person at a terminal; null for everybody else, and where it cannot be opened: the run goes on without it. */
async function openPage({ json }: DemoOptions, say: Say): Promise<RunPage | null> {
  if (json || !process.stdout.isTTY || process.env["CI"] !== undefined) return null;
  try {
    const page = await openRunPage();
    say(`Watch it at ${page.url}`);
    return page;
  } catch (error) {
    say(`There is no page to watch: ${messageOf(error)}`);
    return null;
  }
}

/** Resolves with Ctrl-C. */
async function keepUp({ url }: RunPage, say: Say, signal: AbortSignal): Promise<void> {
  say(`The run stays at ${url} as a recording. Ctrl-C ends it.`);
  if (!signal.aborted) await once(signal, "abort");
}

export async function main(options: DemoOptions): Promise<number> {
  const interrupted = new AbortController();
  const { signal } = interrupted;
  for (const name of ["SIGINT", "SIGTERM"]) {
    process.once(name, () => {
      interrupted.abort();
    });
  }
  const { say, showStatus } = openTerminal(options.json ? process.stderr : process.stdout);
  // The time of the start as a folder's name.
  const runName = new Date().toISOString().slice(0, 19).replaceAll(/[:-]/g, "");
  try {
    if (options.recording !== undefined) {
      const lines = readRecording(options.recording);
      const page = await openRunPage(true, options.port);
      lines.forEach(page.add);
      await keepUp(page, say, signal);
      return EXIT.ok;
    }
    const page = await openPage(options, say);
    const result = await play(options, { say, showStatus, watch: page?.add, signal, runName });
    if (options.json) process.stdout.write(`${JSON.stringify(result)}\n`);
    if (page !== null) await keepUp(page, say, signal);
    return EXIT.ok;
  } catch (error) {
    showStatus("");
    if (!signal.aborted) return fail(error);
    process.stderr.write("Interrupted: every node is stopped.\n");
    return EXIT.interrupted;
  }
}
