// An incident begins with a rule's first trip on an asset, and ends once that rule has been quiet. A restart changes neither.
import { id } from "ethers";
import { messageOf } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Logger } from "../../lib/logger.ts";
import { openNotes } from "../../pool/store.ts";
import type { NoteStore, Notes } from "../../pool/store.ts";
import type { Outcome } from "./freezer.ts";
import { isOfOwnRule } from "./types.ts";
import type { AlertState } from "./types.ts";

export interface Incident {
  readonly alert: AlertState;
  /** Unix seconds of its last trip. */
  readonly lastAt: number;
  /** The outcomes that the webhook has been told. */
  readonly told: readonly Outcome["kind"][];
}

interface Note {
  readonly open: readonly Incident[];
  readonly ended: readonly AlertState[];
  readonly endedCount: number;
}

type Subject = Pick<AlertState, "pool" | "asset">;

const SLOT = id("incidents") as Hex;
const KEPT_ALERTS = 32;
/** After a longer pause of the node, a trip is taken for a new incident. */
const LONGEST_PAUSE_SECONDS = 86_400;

/** A stored trip may be ten minutes old, and an alert lasts for ten more. */
const STILL_OPEN_SECONDS = 1_200;

const NOT_FROZEN = "This node knows of no freeze that stands because of it.";

const isOfRule = (a: AlertState, b: Subject & Pick<AlertState, "rule">): boolean =>
  a.pool === b.pool && a.asset === b.asset && a.rule === b.rule;

export const isSameIncident = (a: AlertState, b: AlertState): boolean =>
  isOfRule(a, b) && a.block === b.block;

/** An alert whose freeze has ended says so, however old it is. */
export const endFreezeIn = (alert: AlertState, { pool, asset }: Subject, outcome: string): AlertState =>
  alert.isFrozen && alert.pool === pool && alert.asset === asset
    ? { ...alert, isFrozen: false, outcome }
    : alert;

/** What was being done about a trip is no longer true after its end. */
export const toEnded = (
  { alert, lastAt }: Incident,
  outcome = alert.isFrozen ? alert.outcome : NOT_FROZEN,
): AlertState => ({ ...alert, isActive: false, endedAt: lastAt, outcome });

/** The incidents that have ended, and those that an earlier run has left open. */
export class Incidents {
  readonly #notes: Notes<Note>;
  readonly #log: Pick<Logger, "warn">;
  #earlier: readonly Incident[];
  #ended: readonly AlertState[];
  #endedCount: number;
  /** By whoever follows them. */
  readonly #active = new Map<string, readonly Incident[]>();
  #saved = "";

  constructor(store: NoteStore, log: Pick<Logger, "warn">) {
    this.#notes = openNotes(store, "0x", "incidents");
    this.#log = log;

    const { open = [], ended = [], endedCount = 0 } = this.#notes.all.get(SLOT) ?? {};
    this.#earlier = open;
    this.#ended = ended;
    this.#endedCount = endedCount;
  }

  /** The newest last. */
  get ended(): readonly AlertState[] {
    return this.#ended;
  }

  /** They count as open until a look at their pool finds their quiet time over. An own rule's needs a calm reading. */
  listEarlier(lookedAt: ReadonlyMap<Hex, number>): AlertState[] {
    return this.#earlier.map((one) => {
      const quietSeconds = (lookedAt.get(one.alert.pool) ?? 0) - one.lastAt;

      return isOfOwnRule(one.alert) || quietSeconds <= STILL_OPEN_SECONDS ? one.alert : toEnded(one);
    });
  }

  /** How many ended alerts are no longer kept. */
  get dropped(): number {
    return this.#endedCount - this.#ended.length;
  }

  /** The incident of an earlier run that goes on with this trip. */
  resume(trip: Subject & Pick<AlertState, "rule">, now: number): Incident | undefined {
    const found = this.#earlier.find(({ alert }) => isOfRule(alert, trip));
    if (found === undefined) return undefined;

    this.#earlier = this.#earlier.filter((one) => one !== found);
    if (now - found.lastAt <= LONGEST_PAUSE_SECONDS) return found;

    this.keep(toEnded(found));
    return undefined;
  }

  /** Takes over those of an own rule, which has one for each of its assets. */
  resumeRule(rule: AlertState["rule"]): AlertState | undefined {
    const found = this.#earlier.find(({ alert }) => alert.rule === rule);
    this.#earlier = this.#earlier.filter(({ alert }) => alert.rule !== rule);

    return found?.alert;
  }

  /** Ends incidents of an earlier run that have not tripped again. */
  endEarlier(isOver: (alert: AlertState) => boolean, describe?: (alert: AlertState) => string): void {
    for (const one of this.#earlier) if (isOver(one.alert)) this.keep(toEnded(one, describe?.(one.alert)));
    this.#earlier = this.#earlier.filter(({ alert }) => !isOver(alert));
  }

  keep(alert: AlertState): void {
    const others = this.#ended.filter((one) => !isSameIncident(one, alert));

    this.#endedCount += 1 + others.length - this.#ended.length;
    this.#ended = [...others, alert].slice(-KEPT_ALERTS);
  }

  endFreeze(subject: Subject, outcome: string): void {
    this.#ended = this.#ended.map((alert) => endFreezeIn(alert, subject, outcome));
    this.#earlier = this.#earlier.map((one) => {
      const alert = endFreezeIn(one.alert, subject, outcome);

      return alert === one.alert ? one : { ...one, alert, told: ["lifted"] };
    });
  }

  /** Writes only what has changed. A full disk must not keep a freeze from being ordered, so the next call tries again. */
  save(follower: string, active: readonly Incident[]): void {
    this.#active.set(follower, active);

    const note = {
      open: [this.#earlier, ...this.#active.values()].flat(),
      ended: this.#ended,
      endedCount: this.#endedCount,
    };
    const text = JSON.stringify(note, (key, value: unknown) =>
      key === "lastAt" ? Math.floor(Number(value) / 600) : value,
    );
    if (text === this.#saved || note.open.length + note.ended.length === 0) return;

    try {
      this.#notes.put(new Map([[SLOT, note]]));
      this.#saved = text;
    } catch (error) {
      this.#log.warn({ event: "store.failed", reason: messageOf(error) }, "An incident is not stored yet.");
    }
  }
}
