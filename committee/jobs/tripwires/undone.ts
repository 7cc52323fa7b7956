// A freeze that has been opened without a decision about it. It is the ground for a new order, whether or not a rule still trips.
import type { Block } from "../../chain/chain-reader.ts";
import type { Hex } from "../../lib/hex.ts";
import type { AlertState } from "./types.ts";
import type { Watcher } from "./watcher.ts";

export interface Undone {
  readonly watcher: Watcher;
  readonly asset: Hex;
  readonly name: string;
  readonly rule: "undone";
  /** The time of that block, in unix seconds. */
  readonly at: number;
}

export const toUndoneAlert = (
  { watcher, asset, name, rule, at }: Undone,
  head: Block,
  mayAct: boolean,
): AlertState => ({
  pool: watcher.plan.pool,
  asset,
  name,
  rule,
  mode: mayAct ? "act" : "alert",
  block: Number(head.number),
  time: at,
  isActive: true,
  sentence: `Borrowing has reopened without a decision about ${name}, so its freeze is undone.`,
  outcome: mayAct
    ? "The members are asked to freeze it again. If borrowing stays open for more than a few blocks, order the freeze with propose-pause."
    : "No rule is set to act on it here, so order the freeze again with propose-pause.",
  isFrozen: false,
  lift: watcher.survey.liftOf(asset),
});

/** The reason of the order. It cites no figures, because each member reads the switches by itself. */
export const describeUndone = ({ watcher, asset, at }: Undone): string =>
  JSON.stringify({ undoneFreeze: asset, pool: watcher.plan.pool, at });

/** The time in a peer's reason; null unless that reason is exactly the one of this undone freeze. */
export function readUndoneTime(reason: string, undone: Undone): number | null {
  const at = Number(/"at":(\d{1,12})\}$/.exec(reason)?.[1]);

  return reason === describeUndone({ ...undone, at }) && Number.isInteger(at) ? at : null;
}
