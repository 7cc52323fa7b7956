import type { Outbox } from "../../alerts/outbox.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Logger } from "../../lib/logger.ts";
import type { NewsByAsset } from "./bounds.ts";

const QUIET_SECONDS = 600;

/** Tells each piece of news once, and its end. What is open stands in the outbox, and so outlasts a restart. */
export class BoundAlerts {
  readonly #outbox: Outbox;
  readonly #log: Pick<Logger, "warn">;
  /** By pool, asset and rule: when it first and last held, in unix seconds. */
  readonly #spells = new Map<string, { readonly first: number; readonly last: number }>();

  constructor(outbox: Outbox, log: Pick<Logger, "warn">) {
    this.#outbox = outbox;
    this.#log = log;
  }

  follow(pool: Hex, news: NewsByAsset, now: number): void {
    const open = this.#outbox.open.flatMap(({ fields }) =>
      fields.event === "bound.raised" && fields.pool === pool ? fields : [],
    );

    for (const [asset, all] of news)
      for (const { rule, sentence, afterSeconds } of all) {
        const { first = now, last = now } = this.#spells.get(`${pool} ${asset} ${rule}`) ?? {};
        const since = now - last > QUIET_SECONDS ? now : first;
        this.#spells.set(`${pool} ${asset} ${rule}`, { first: since, last: now });

        const isTold = open.some((one) => one.asset === asset && one.rule === rule);
        if (!isTold && now - since >= afterSeconds)
          this.#tell("bound.raised", { pool, asset, rule }, sentence);
      }

    for (const { asset, rule } of open) {
      const key = `${pool} ${asset} ${rule}`;
      const spell = this.#spells.get(key) ?? { first: now, last: now };
      this.#spells.set(key, spell);

      if (now - spell.last > QUIET_SECONDS)
        this.#tell(
          "bound.ended",
          { pool, asset, rule },
          `The alert ${rule} on ${asset} is over, or the pool no longer reads that bound.`,
        );
    }
  }

  #tell(event: string, about: object, text: string): void {
    this.#log.warn({ event, ...about }, text);
    this.#outbox.add(event, about, text);
  }
}
