import { fork } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { ProveError } from "../errors.ts";
import { ROOT } from "../solc.ts";

/** What a worker is asked: to measure the tests of a file, or to run tests with a mutant until one fails. */
export interface Request {
  readonly file?: string;
  /** No mutant when left out. */
  readonly id?: string;
  readonly tests?: readonly string[];
}

/** A test: what it takes and what it reaches. */
export interface Measured {
  readonly name: string;
  readonly ms: number;
  /** Ids of mutants; undefined for Solidity's tests, which tell of none. */
  readonly reached?: readonly string[] | undefined;
}

export interface Reply {
  readonly measured?: readonly Measured[];
  /** The test that failed; undefined if all passed. */
  readonly killer?: string;
  readonly why?: string;
  /** What went wrong beside the tests. */
  readonly error?: string | undefined;
  readonly memory?: number;
}

/** The simulated chains do not give back all that they used. */
const MOST_MEMORY = 3 * 2 ** 30;

/** A worker's process, started anew where a mutant has hung it. */
export class Worker {
  readonly #task: "measure" | "judge";
  #child: ChildProcess | undefined;

  constructor(task: "measure" | "judge") {
    this.#task = task;
  }

  /** The reply; undefined if the worker died over it, or took longer. */
  async ask(request: Request, mostMs: number): Promise<Reply | undefined> {
    const child = (this.#child ??= fork(join(import.meta.dirname, "worker.ts"), [this.#task], {
      cwd: ROOT,
      stdio: ["ignore", "ignore", "inherit", "ipc"],
    }));
    child.send(request);
    const over = new AbortController();
    const { signal } = over;
    const [reply] = (await Promise.race([
      once(child, "message", { signal }),
      once(child, "exit", { signal }).then(() => []),
      sleep(mostMs, [], { signal }),
    ])) as [Reply?];
    over.abort();
    if (reply === undefined || reply.error !== undefined || (reply.memory ?? 0) > MOST_MEMORY) this.stop();
    if (reply?.error !== undefined) throw new ProveError(reply.error);
    return reply;
  }

  stop(): void {
    this.#child?.kill("SIGKILL");
    this.#child = undefined;
  }
}
