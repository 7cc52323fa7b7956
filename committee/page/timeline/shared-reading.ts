/** A reading that all visitors share. One runs at a time, and it is repeated only for a new key, or a while after a failure. */
export class SharedReading<Value> {
  readonly #clock: { now(): number };
  readonly #onFailure: (error: unknown) => void;
  readonly #retryMs: number;
  #key: string | null = null;
  #retryAt: number | null = null;
  /** Null before the first reading has ended, and after one that failed. */
  value: Value | null = null;
  running: Promise<void> | null = null;

  constructor(clock: { now(): number }, onFailure: (error: unknown) => void, retryMs = 10_000) {
    this.#retryMs = retryMs;
    this.#clock = clock;
    this.#onFailure = onFailure;
  }

  /** Never rejects. */
  async update(key: string, read: () => Promise<Value>): Promise<void> {
    const isDue = this.#retryAt === null ? key !== this.#key : this.#clock.now() >= this.#retryAt;

    if (isDue && this.running === null) {
      this.#key = key;
      this.running = this.#run(read).finally(() => (this.running = null));
    }

    await this.running;
  }

  async #run(read: () => Promise<Value>): Promise<void> {
    try {
      this.value = await read();
      this.#retryAt = null;
    } catch (error) {
      this.value = null;
      this.#retryAt = this.#clock.now() + this.#retryMs;
      this.#onFailure(error);
    }
  }
}
