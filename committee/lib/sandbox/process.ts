// One process of a sandbox. A thread would not do: a large allocation in it ends the whole node, whatever its limits.
import { fork } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import type { Socket } from "node:net";
import { withSignals } from "../signals.ts";
import { BEAT_MS, SandboxError, toError, toFailure, unlessAborted } from "./messages.ts";
import type { ErrorClasses, FromSandbox, Outcome, Request, Services, ToSandbox } from "./messages.ts";

export interface SandboxSettings {
  /** The module that calls `serveTasks`. */
  readonly entry: URL;
  readonly classes: ErrorClasses;
  readonly heapMb: number;
  /** How long its work may keep the process from answering. */
  readonly longestBusyS: number;
}

interface RunningTask {
  readonly services: Services;
  readonly signal: AbortSignal;
  readonly end: (outcome: Outcome) => void;
}

const LONGEST_START_S = 120;
const KEPT_STDERR = 4_000;

export class SandboxProcess {
  readonly #settings: SandboxSettings;
  readonly #child: ChildProcess;
  readonly #watchdog: NodeJS.Timeout;
  readonly #tasks = new Map<number, RunningTask>();
  readonly #requests = new Map<number, AbortController>();
  #lastTask = 0;
  /** It counts the node's own ticks, so a machine that has stood still blames no task. */
  #silentS = 0;
  #hasStarted = false;
  #hasEnded = false;
  #stderr = "";

  constructor(settings: SandboxSettings) {
    this.#settings = settings;
    this.#child = fork(settings.entry, {
      execArgv: [`--max-old-space-size=${settings.heapMb}`, "--no-warnings"],
      serialization: "advanced",
      stdio: ["ignore", "ignore", "pipe", "ipc"],
    });

    this.#child.on("message", this.#receive.bind(this));
    this.#child.on("error", ({ message }) => {
      if (!this.#hasStarted) this.end(message);
    });
    this.#child.on("close", () => {
      this.end(
        this.#stderr.includes("out of memory")
          ? `it needs more than ${settings.heapMb} MB`
          : "it has crashed",
      );
    });
    this.#child.stderr?.on("data", (text) => (this.#stderr = `${this.#stderr}${text}`.slice(0, KEPT_STDERR)));

    // Only the watchdog keeps the node alive, and only while a task runs.
    this.#watchdog = setInterval(this.#watch.bind(this), BEAT_MS).unref();
    for (const handle of [this.#child, this.#child.channel, this.#child.stderr as Socket | null])
      handle?.unref();
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** Rejects with TASK_DIED if the process ends meanwhile, whichever task has caused that. */
  async run(name: string, input: unknown, services: Services, signal: AbortSignal): Promise<unknown> {
    signal.throwIfAborted();

    const task = ++this.#lastTask;
    const over = new AbortController();
    const ended = new Promise<Outcome>((end) =>
      this.#tasks.set(task, { services, signal: over.signal, end }),
    );
    this.#watchdog.ref();

    try {
      this.#send({ kind: "run", task, name, input });

      const outcome = await unlessAborted(ended, signal);
      if ("failure" in outcome) throw toError(outcome.failure, this.#settings.classes);
      return outcome.value;
    } finally {
      if (signal.aborted) this.#send({ kind: "abort", task });
      over.abort();

      this.#tasks.delete(task);
      if (this.#tasks.size === 0) this.#watchdog.unref();
    }
  }

  /** @param why for the tasks that are still running */
  end(why: string): void {
    this.#hasEnded = true;
    clearInterval(this.#watchdog);
    this.#child.kill("SIGKILL");

    const error = this.#hasStarted
      ? new SandboxError("TASK_DIED", why)
      : new SandboxError(
          "NO_SANDBOX",
          `The node cannot start a second process of Node.js: ${why}. ${this.#stderr}`.trim(),
        );
    for (const { end } of this.#tasks.values()) end({ failure: toFailure(error) });
  }

  #watch(): void {
    const longestS = this.#hasStarted ? this.#settings.longestBusyS : LONGEST_START_S;

    if (++this.#silentS > longestS) this.end(`it takes more than ${longestS} seconds`);
  }

  #send(message: ToSandbox): void {
    if (this.#child.connected) this.#child.send(message);
  }

  #receive(message: FromSandbox): void {
    this.#hasStarted = true;
    this.#silentS = 0;

    if (message.kind === "ask") void this.#serve(message);
    else if (message.kind === "withdraw") this.#requests.get(message.request)?.abort();
    else if (message.kind === "end") this.#tasks.get(message.task)?.end(message.outcome);
  }

  async #serve({ task, request, name, args }: Request): Promise<void> {
    const running = this.#tasks.get(task);
    if (running === undefined) return;

    const withdrawn = new AbortController();
    this.#requests.set(request, withdrawn);

    try {
      const value = await withSignals([running.signal, withdrawn.signal], (signal) =>
        Promise.resolve(running.services[name]?.(signal, ...(args as never[]))),
      );
      this.#send({ kind: "answer", request, outcome: { value } });
    } catch (error) {
      this.#send({ kind: "answer", request, outcome: { failure: toFailure(error) } });
    } finally {
      this.#requests.delete(request);
    }
  }
}
