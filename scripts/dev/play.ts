// The prices of a past crash, played from wherever the local market stands.
import { ASSETS, pricesAt, recordOf } from "../simulation/price-path.ts";
import type { Prices } from "../simulation/price-path.ts";
import { reconstruct } from "../simulation/reconstruct.ts";
import { loadScenario } from "../simulation/scenario.ts";
import type { PlayState } from "./panel-types.ts";

const SCENARIO = "august-2024";

export class Play {
  /** By how much each price changes in each hour. */
  readonly #factors: readonly Prices[];
  #played = 0;
  #isRunning = false;
  #failure: string | undefined;

  constructor() {
    const path = reconstruct(loadScenario(SCENARIO));

    this.#factors = Array.from({ length: path.to - path.from }, (_, hour) => {
      const before = pricesAt(path, path.from + hour);
      const after = pricesAt(path, path.from + hour + 1);

      return recordOf(ASSETS, (asset) => after[asset] / before[asset]);
    });
  }

  get state(): PlayState {
    return {
      played: this.#played,
      hours: this.#factors.length,
      isRunning: this.#isRunning,
      ...(this.#failure !== undefined && { failure: this.#failure }),
    };
  }

  /** A play that was stopped goes on, and one that has ended begins anew. */
  start(): void {
    if (this.#played === this.#factors.length) this.#played = 0;

    this.#isRunning = true;
    this.#failure = undefined;
  }

  stop(failure?: string): void {
    this.#isRunning = false;
    this.#failure = failure;
  }

  /** Plays the next hour, if it is running. */
  async step(passHour: (factors: Prices) => Promise<unknown>): Promise<void> {
    const factors = this.#factors[this.#played];
    if (!this.#isRunning || factors === undefined) return;

    try {
      await passHour(factors);
    } finally {
      // The prices have moved even if no score has come.
      this.#played += 1;
      if (this.#played === this.#factors.length) this.#isRunning = false;
    }
  }
}
