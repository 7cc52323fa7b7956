import type { Block } from "../../../chain/chain-reader.ts";
import { messageOf } from "../../../lib/errors.ts";
import { Job } from "../../../lib/job.ts";
import type { ChainDeps } from "../../../node/chain-parts.ts";
import { CalmTimes } from "./calm-times.ts";
import { OwnChains } from "./chains.ts";
import { secondsBetweenReadings } from "./rule.ts";
import type { OwnRule } from "./rule.ts";
import { OwnSource } from "./source.ts";
import type { SourceDeps, Verdict } from "./source.ts";

type Deps = Pick<ChainDeps, "config" | "rpc" | "clock" | "log" | "metrics" | "store"> & {
  readonly signal: AbortSignal;
};

/** What is known of one rule. */
export interface RuleStatus {
  readonly rule: OwnRule;
  /** Null unless the last reading has worked, and is recent. */
  readonly verdict: Verdict | null;
  /** Why the last reading has failed, or takes too long. */
  readonly fault: string | null;
  /** Whether that has lasted long enough to be told. */
  readonly isBlind: boolean;
}

/** Times are those of the pool's chain, in unix seconds. */
interface Watched {
  readonly rule: OwnRule;
  readonly source: OwnSource;
  verdict: Verdict | null;
  readAt: number;
  dueAt: number;
  fault: string | null;
  failures: number;
  /** On the node's clock, since when a reading runs. */
  begunMs: number | null;
}

/** A reading that has failed, or awaits its confirmations, is repeated after so long at most. */
const RETRY_SECONDS = 60;
/** A verdict counts for so long after the next reading was due. */
const LATE_SECONDS = 120;
const BLIND_AFTER = 3;
const SLOW_MS = 300_000;
const SLOW = "Its reading has not ended in five minutes.";

/** Reads each of the DAO's own rules when it is due, apart from the looks at prices. */
export class OwnWatch {
  readonly #deps: Deps;
  readonly #chains: OwnChains;
  readonly #calmTimes: CalmTimes;
  readonly #watched: readonly Watched[];
  readonly #jobs: readonly Job[];
  #head: Block | null = null;

  /** @param onRead is told whether a rule on `act` has begun to trip */
  constructor(deps: Deps, rules: readonly OwnRule[], onRead: (isUrgent: boolean) => void) {
    this.#deps = deps;
    this.#chains = new OwnChains(deps);
    this.#calmTimes = new CalmTimes(deps.store);
    this.#watched = rules.map((rule) => ({
      rule,
      source: new OwnSource(rule),
      verdict: null,
      readAt: 0,
      dueAt: 0,
      fault: null,
      failures: 0,
      begunMs: null,
    }));

    // No rule waits for another chain, for a day of logs, or for the many that are read rarely.
    const groups = Map.groupBy(this.#watched, ({ rule }) =>
      JSON.stringify([rule.chainId, secondsBetweenReadings(rule), rule.event && rule.name]),
    );
    this.#jobs = [...groups.values()].map((group) => new Job(() => this.#read(group, onRead)));
  }

  get all(): readonly RuleStatus[] {
    return this.#watched.map((watched) => {
      const { rule, fault, failures, begunMs } = watched;
      const isSlow = this.#deps.clock.now() - (begunMs ?? Infinity) > SLOW_MS;

      return {
        rule,
        verdict: this.#verdictOf(watched),
        fault: fault ?? (isSlow ? SLOW : null),
        isBlind: isSlow || failures >= BLIND_AFTER,
      };
    });
  }

  sourceOf(rule: OwnRule): SourceDeps {
    return { rpc: this.#chains.rpcOf(rule), signal: this.#deps.signal };
  }

  calmAtOf(rule: OwnRule): number {
    return this.#calmTimes.of(rule);
  }

  /** Returns at once. */
  onHead(head: Block): void {
    this.#head = head;
    for (const job of this.#jobs) job.ask();
  }

  /** After the signal has fired. */
  async close(): Promise<void> {
    await Promise.all(this.#jobs.map(({ done }) => done));
    this.#chains.close();
  }

  #verdictOf({ rule, verdict, readAt }: Watched): Verdict | null {
    const age = Number(this.#head?.timestamp ?? 0n) - readAt;

    return age <= secondsBetweenReadings(rule) + LATE_SECONDS ? verdict : null;
  }

  async #read(group: readonly Watched[], onRead: (isUrgent: boolean) => void): Promise<void> {
    const { clock, signal } = this.#deps;
    const poolHead = this.#head as Block;
    const now = Number(poolHead.timestamp);
    let head: Promise<Block> | undefined;

    for (const watched of group.filter(({ dueAt }) => dueAt <= now)) {
      const { rule, source } = watched;
      const wasTripping = isTrip(this.#verdictOf(watched));
      watched.begunMs = clock.now();

      try {
        head ??= this.#chains.readHead(rule, poolHead, signal);
        const block = await head;
        const verdict = await source.judge(block, this.sourceOf(rule));
        if (verdict === "calm")
          this.#calmTimes.note(rule, Number(block.timestamp), watched.verdict === "calm");

        watched.verdict = verdict;
        watched.fault = null;
        watched.failures = 0;
      } catch (error) {
        watched.verdict = null;
        watched.fault = messageOf(error);
        watched.failures += 1;
      }
      if (signal.aborted) return;

      const isSettled = watched.verdict !== null && watched.verdict !== "unconfirmed";
      watched.begunMs = null;
      watched.readAt = now;
      watched.dueAt = now + Math.min(secondsBetweenReadings(rule), isSettled ? Infinity : RETRY_SECONDS);
      onRead(rule.mode === "act" && !wasTripping && isTrip(watched.verdict));
    }
  }
}

export const isTrip = (verdict: Verdict | null): verdict is Exclude<Verdict, string> =>
  verdict !== null && typeof verdict !== "string";
