import type { Clock } from "../lib/clock.ts";
import type { Logger } from "../lib/logger.ts";
import { StoreError } from "./database.ts";
import { openSqliteStore } from "./sqlite.ts";
import type { Store } from "./sqlite.ts";

/** The methods that only write. A new one must be entered in the table below, or the type check fails. */
type Write = {
  [Name in keyof Store]: ReturnType<Store[Name]> extends ReturnType<Store["close"]> ? Name : never;
}[keyof Store];

/** Whether a failed write must end what asked for it: only the record against double signing does (N5). */
const BLOCKS: Readonly<Record<Exclude<Write, "close"> | "claim" | "claimProposal", boolean>> = {
  claim: true,
  claimProposal: true,
  forgetAccounts: false,
  keepGrounds: false,
  keepPast: false,
  keepRound: false,
  keepShadowForecast: false,
  noteSearched: false,
  pruneProposalSnapshots: false,
  recordObservation: false,
  recordSent: false,
  saveBorrowers: false,
  saveCalibration: false,
  saveProposalScore: false,
  touch: false,
};

/** On a nearly full disk small writes succeed between those that fail, so a failure is told for at least this long. */
const TOLD_MS = 60_000;

export interface TolerantStore {
  readonly store: Store;
  /** Why the store cannot be written; null where it can. */
  readonly describeStoreFailure: () => string | null;
}

interface TolerantDeps {
  readonly store: Store & { readonly openFailure?: StoreError };
  readonly clock: Pick<Clock, "now">;
  readonly log: Logger;
}

/** A store whose failed writes warn and fail a check, but do not stop the action that they were to record. */
export function tolerateFailedWrites({ store, clock, log }: TolerantDeps): TolerantStore {
  let failure: { readonly reason: string; readonly at: number } | null = null;

  const guard = (name: keyof typeof BLOCKS) =>
    function write(...values: unknown[]): unknown {
      try {
        const result: unknown = Reflect.apply(store[name].bind(store), undefined, values);
        if (failure !== null && clock.now() - failure.at >= TOLD_MS) failure = null;
        return result;
      } catch (error) {
        if (!(error instanceof StoreError)) throw error;
        if (failure === null)
          log.warn({ event: "store.failed", reason: error.message }, "The store cannot be written.");

        failure = { reason: error.message, at: clock.now() };
        if (BLOCKS[name]) throw error;
        return undefined;
      }
    };

  if (store.openFailure !== undefined)
    log.warn({ event: "store.failed", reason: store.openFailure.message }, "The store cannot be opened.");

  const names = Object.keys(BLOCKS) as (keyof typeof BLOCKS)[];
  return {
    store: { ...store, ...Object.fromEntries(names.map((name) => [name, guard(name)])) },
    describeStoreFailure: () => {
      if (store.openFailure !== undefined)
        return `${store.openFailure.message} The node runs without it, and signs no scores until it is restarted.`;

      // A keeper may have nothing to write for days.
      if (failure !== null && clock.now() - failure.at >= TOLD_MS) guard("touch")();
      return failure && `${failure.reason} Transactions and alerts go on, but the node signs no scores.`;
    },
  };
}

/**
 * Opens the store. Where the disk has no room for that, the node runs on a store in memory. That one refuses every claim,
 * because it does not know what was signed before.
 */
export function openStoreOrMemory(file: string): TolerantDeps["store"] {
  try {
    return openSqliteStore(file);
  } catch (error) {
    if (!(error instanceof StoreError && error.code === "STORE_FULL")) throw error;

    const refuse = (): never => {
      throw error;
    };
    return { ...openSqliteStore(":memory:"), claim: refuse, claimProposal: refuse, openFailure: error };
  }
}
