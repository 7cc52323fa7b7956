// Runs test files on several cores. Mocha's own pool keeps its processes to the end, and they only ever grow.
import { fork } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { availableParallelism } from "node:os";
import { join, resolve } from "node:path";
import type { MochaOptions } from "mocha";
import { isLong } from "./test-files.ts";

export interface Counts {
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
}

export interface FileResult extends Counts {
  /** By its path in the repository. */
  readonly file: string;
  readonly seconds: number;
}

export interface Job {
  readonly file: string;
  readonly options: MochaOptions;
  /** Whether every test is named. Otherwise only failures are. */
  readonly isListed: boolean;
  /** A file that is run alone shows its output at once, may use `only`, and gets Solidity's stack traces. */
  readonly isAlone: boolean;
}

export interface Reply {
  readonly counts: Counts;
  readonly output: string;
  readonly memoryBytes: number;
}

/** A process that has grown to this is replaced before the next file. */
const RENEW_BYTES = 0.9e9;

/** What a process may need in the middle of a file. */
const WORKER_BYTES = 1.5e9;

/** Long tests often wait for a node, a browser or an installation, so they get a process more than there are cores. */
function countWorkers(files: readonly string[]): number {
  const wanted = availableParallelism() + Number(files.every(isLong));

  return Math.max(1, Math.min(wanted, Math.floor(process.availableMemory() / WORKER_BYTES)));
}

const startWorker = (): ChildProcess =>
  fork(join(import.meta.dirname, "mocha-worker.ts"), {
    execArgv: ["--disable-warning=ExperimentalWarning"],
    stdio: ["ignore", "inherit", "inherit", "ipc"],
    serialization: "advanced",
  });

function ask(worker: ChildProcess, job: Job): Promise<Reply> {
  return new Promise((done) => {
    const fail = (reason: unknown): void => {
      const output = `The process ended in the middle of ${job.file}: ${String(reason)}.\n`;
      done({ counts: { passed: 0, failed: 1, skipped: 0 }, output, memoryBytes: Infinity });
    };

    worker.removeAllListeners("error").removeAllListeners("exit");
    worker.once("message", done).on("error", fail);
    worker.once("exit", (code, signal) => {
      fail(signal ?? `exit code ${code}`);
    });
    worker.send(job);
  });
}

export async function runFiles(
  files: readonly string[],
  { options, isListed }: Pick<Job, "options" | "isListed">,
  onResult: (result: FileResult, output: string) => void,
): Promise<void> {
  const waiting = [...files];
  const isAlone = isListed && files.length === 1;

  async function work(): Promise<void> {
    let worker: ChildProcess | undefined;

    for (let file = waiting.shift(); file !== undefined; file = waiting.shift()) {
      worker ??= startWorker();

      const begun = performance.now();
      const reply = await ask(worker, { file: resolve(file), options, isListed, isAlone });
      onResult({ file, ...reply.counts, seconds: (performance.now() - begun) / 1_000 }, reply.output);

      // A failed test may have left timers or servers behind.
      const hasFailed = reply.counts.failed > 0;
      if (hasFailed && options.bail === true) waiting.length = 0;
      if (hasFailed || reply.memoryBytes > RENEW_BYTES || waiting.length === 0) {
        if (worker.connected) worker.disconnect();
        worker = undefined;
      }
    }
  }

  await Promise.all(Array.from({ length: countWorkers(files) }, work));
}
