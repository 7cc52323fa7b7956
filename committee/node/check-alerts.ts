import type { ChainDeps } from "./chain-parts.ts";
import type { NodeJob, NodeView } from "./jobs.ts";
import { sleepUnlessAborted } from "../lib/clock.ts";
import type { HealthCheck } from "../lib/http-server.ts";
import { Outbox } from "../alerts/outbox.ts";

/** The checks that fail while a report, a hook call, a freeze, a repayment, a cancellation or an alert about a proposal cannot be made. Tripwires alert by themselves. */
const URGENT_CHECKS: ReadonlySet<string> = new Set([
  "endpoints",
  "head",
  "store",
  "sending",
  "signer",
  "gas",
  "membership",
  "quorum",
  "round",
  "hooks",
  "vaults",
  "deleverager",
  "watch",
  "canceller",
  "successor",
]);

/** The checks are read by the clock, because a node without new blocks must alert too. */
const READ_MS = 5_000;
/** A check must fail for so long before it is told, and hold for three times as long before its end is. */
const SETTLE_MS = 15_000;
/** A check that goes on failing is told again for another cause, at most this often. */
const RETELL_MS = 30_000;
/** After this time, it is also told again if only its figures have changed, such as the count of liquidated loans. */
const UPDATE_MS = 900_000;
/** A cause that comes back after this time is news again. */
const FORGOTTEN_MS = 300_000;

/** One check, from its first failure until it has held for a while. */
interface Failure {
  readonly since: number;
  lastAt: number;
  told: { readonly advice: string; readonly at: number } | null;
  /** Each cause that was told, and when it was last seen. */
  readonly causes: Map<string, number>;
}

/** The sentences of an advice, without the numbers and addresses that change while its causes stay the same. */
const listCauses = (advice: string): string[] =>
  advice.split(/(?<=\.) /).map((sentence) => sentence.replace(/0x[\da-f]+|\d[\d,.]*/gi, "#"));

/** N6: posts a failing check's advice to the webhook, and says when the check holds again. */
export class CheckAlerts implements NodeJob {
  readonly #deps: ChainDeps;
  readonly #node: NodeView;
  readonly #stop = new AbortController();
  readonly #outbox: Outbox;
  readonly #failures = new Map<string, Failure>();
  #reading: Promise<void> = Promise.resolve();

  constructor(deps: ChainDeps, node: NodeView) {
    this.#deps = deps;
    this.#node = node;
    this.#outbox = node.running.tripwires?.outbox ?? new Outbox({ ...deps, signal: this.#stop.signal });
    node.running.outbox = this.#outbox;

    // What an earlier run told is still open at a pager, so this run tells its end.
    const now = deps.clock.now();
    for (const { check, text } of this.#outbox.open.map(({ fields }) => fields)) {
      const advice = text.replace(/^.*? fails\. /, "");
      const causes = new Map(listCauses(advice).map((cause) => [cause, now]));
      if (check !== undefined)
        this.#failures.set(check, { since: now, lastAt: now, told: { advice, at: now }, causes });
    }
  }

  start(): Promise<void> {
    this.#reading = this.#keepReading();
    return Promise.resolve();
  }

  async close(): Promise<void> {
    this.#stop.abort();
    await this.#reading;
  }

  async #keepReading(): Promise<void> {
    const { clock } = this.#deps;

    while (await sleepUnlessAborted(clock, READ_MS, this.#stop.signal)) {
      const failing = this.#node.checks().filter(({ name, ok }) => !ok && URGENT_CHECKS.has(name));
      for (const check of failing) this.#noteFailing(check);
      this.#noteRecovered();
    }
  }

  #noteFailing({ name, advice = "" }: HealthCheck): void {
    const now = this.#deps.clock.now();
    const failure: Failure = this.#failures.get(name) ?? {
      since: now,
      lastAt: now,
      told: null,
      causes: new Map(),
    };
    failure.lastAt = now;
    this.#failures.set(name, failure);

    const causes = listCauses(advice);
    const known = causes.filter((cause) => now - (failure.causes.get(cause) ?? -Infinity) < FORGOTTEN_MS);
    for (const cause of known) failure.causes.set(cause, now);

    const quietMs = now - (failure.told?.at ?? -Infinity);
    const isNews =
      known.length < causes.length
        ? quietMs >= RETELL_MS
        : quietMs >= UPDATE_MS && advice !== failure.told?.advice;
    if (!isNews || now - failure.since < SETTLE_MS) return;

    failure.told = { advice, at: now };
    for (const cause of causes) failure.causes.set(cause, now);
    this.#tell("check.failed", name, `The check "${name}" fails. ${advice}`);
  }

  #noteRecovered(): void {
    const now = this.#deps.clock.now();

    for (const [name, { lastAt, told }] of this.#failures) {
      const wasTold = told !== null;
      if (now - lastAt < (wasTold ? 3 * SETTLE_MS : SETTLE_MS)) continue;

      this.#failures.delete(name);
      if (wasTold) this.#tell("check.recovered", name, `The check "${name}" holds again.`);
    }
  }

  #tell(event: string, check: string, text: string): void {
    this.#deps.log.warn({ event, check }, text);
    this.#outbox.add(event, { check }, text);
  }
}
