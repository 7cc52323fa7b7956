/** Runs one job at a time. What is asked for meanwhile is done once, afterwards. */
export class Job {
  readonly #work: () => Promise<void>;
  #running: Promise<void> | null = null;
  #isAsked = false;

  /** @param work never rejects */
  constructor(work: () => Promise<void>) {
    this.#work = work;
  }

  get done(): Promise<void> {
    return this.#running ?? Promise.resolve();
  }

  ask(): void {
    this.#isAsked = true;
    this.#running ??= this.#run();
  }

  async #run(): Promise<void> {
    while (this.#isAsked) {
      this.#isAsked = false;
      await this.#work();
    }
    this.#running = null;
  }
}
