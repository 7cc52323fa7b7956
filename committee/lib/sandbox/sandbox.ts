import { SandboxError, unlessAborted } from "./messages.ts";
import type { Remote, Services, Tasks } from "./messages.ts";
import { SandboxProcess } from "./process.ts";
import type { SandboxSettings } from "./process.ts";

type InputOf<Task extends Tasks[string]> = Parameters<Task>[0];
type ResultOf<Task extends Tasks[string]> = Awaited<ReturnType<Task>>;

/** The services that give a task all that it asks for. */
type Offer<Task extends Tasks[string], Offered extends Services> =
  Remote<Offered> extends (Parameters<Task>["length"] extends 0 | 1 ? unknown : Parameters<Task>[1])
    ? Offered
    : never;

/**
 * Runs work on strangers' input in another process, with limits on memory and time. That process starts with the first task,
 * opens no key and no store, and reaches the chain only through the services that a task is given.
 */
export class Sandbox<Served extends Tasks> {
  readonly #settings: SandboxSettings;
  #shared: SandboxProcess | null = null;
  #lastTrial: Promise<unknown> = Promise.resolve();

  constructor(settings: SandboxSettings) {
    this.#settings = settings;
  }

  /**
   * Tasks share one process. If it dies, each of them is tried again in a process of its own, one after the other. So
   * TASK_DIED means that this very task is at fault.
   */
  async run<Name extends keyof Served & string, Offered extends Services>(
    name: Name,
    input: InputOf<Served[Name]>,
    services: Offer<Served[Name], Offered>,
    signal: AbortSignal,
  ): Promise<ResultOf<Served[Name]>> {
    if (this.#shared?.hasEnded !== false) this.#shared = new SandboxProcess(this.#settings);

    const result = await this.#shared.run(name, input, services, signal).catch((error: unknown) => {
      if (!(error instanceof SandboxError && error.code === "TASK_DIED")) throw error;

      const trial = this.#lastTrial.then(() => this.#runAlone(name, input, services, signal));
      this.#lastTrial = trial.catch(() => undefined);
      return unlessAborted(trial, signal);
    });
    return result as ResultOf<Served[Name]>;
  }

  async #runAlone(name: string, input: unknown, services: Services, signal: AbortSignal): Promise<unknown> {
    signal.throwIfAborted();
    const own = new SandboxProcess(this.#settings);

    try {
      return await own.run(name, input, services, signal);
    } finally {
      own.end("its task is over");
    }
  }
}
