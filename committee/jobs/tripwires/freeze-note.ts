// What a node stores about an asset's last freeze, and how each look and a lifting change that.
import { isDeepStrictEqual } from "node:util";
import type { Block } from "../../chain/chain-reader.ts";
import { areAlike, isBeyond, NOTHING, standing } from "./accepted.ts";
import type { Accepted } from "./accepted.ts";
import type { Frozen } from "./freezer.ts";
import { withRawPrice } from "./raw-price.ts";
import { GAP_RULES, PRICE_RULES } from "./rules.ts";
import { agree } from "./sources.ts";
import type { Finding } from "./watcher.ts";

export type WatchedAsset = Pick<Finding, "watcher" | "asset">;

/** All times are in unix seconds. */
export interface Note {
  /** Null once the freeze is over. */
  readonly frozen: Freeze | null;
  /** What is left of `named` as the gap closes. */
  readonly accepted: Accepted;
  /** The gap that the DAO has last named on the chain. */
  readonly named?: Accepted;
  readonly end?: End;
}

export interface Freeze extends Frozen {
  /** The gap as it was last known. */
  readonly standing: Accepted;
  readonly jump?: Jump | undefined;
}

/** A trip that ends after an hour, and leaves no gap that the node can measure. */
export interface Jump {
  readonly at: number;
  /** Where only a price has jumped: the price from which it did. */
  readonly fromPrice?: number;
  readonly hasFallen?: boolean;
  /** Set where that is the price of the feed behind a bound. */
  readonly isOfRawPrice?: true;
}

/** The block at which this node saw a freeze end. */
export interface End extends Pick<Block, "number" | "timestamp"> {
  /** Set where the DAO has not accepted the danger, and the freeze is to come back. */
  readonly owed?: "on a trip" | "always";
  /** What the restored freeze takes over, because the node may no longer see it. */
  readonly jump?: Jump | undefined;
  readonly gap?: Accepted;
  /** Set where one of the DAO's own rules was neither calm nor accepted, so that its trip brings the freeze back. */
  readonly hasOwnTrip?: true | undefined;
}

/** A freeze that comes this soon after such a lifting brings the lifted one back. */
const RESTORING_SECONDS = 3_600n;

export const isOwed = (end: End | undefined, { timestamp }: Pick<Block, "timestamp">): boolean =>
  end?.owed !== undefined && timestamp - end.timestamp <= RESTORING_SECONDS;

export const isOwedToOwnRule = (end: End | undefined, { timestamp }: Pick<Block, "timestamp">): boolean =>
  end?.hasOwnTrip === true && timestamp - end.timestamp <= RESTORING_SECONDS;

export const standingIn = ({ watcher, asset }: WatchedAsset, before: Accepted): Accepted =>
  standing(watcher.seriesOf(asset, "price-gap"), before, watcher.plan.limitsOf(asset));

export function needsOrder(accepted: Accepted, finding: Finding): boolean {
  const { watcher, asset, rule } = finding;
  const series = watcher.seriesOf(asset, rule);
  const judged = PRICE_RULES.includes(rule) ? [series, series.map(withRawPrice)] : [series];
  const isNew = judged.some((one) => isBeyond(accepted, finding, one, watcher.plan.limitsOf(asset)));

  return isNew || accepted.at === 0;
}

export function beginFreeze(
  watched: WatchedAsset,
  { marketId, block: { number, hash, timestamp } }: Frozen,
  { accepted, end }: Note,
): Freeze {
  const owed = isOwed(end, { timestamp }) ? end : undefined;

  return {
    marketId,
    block: { number, hash, timestamp },
    standing: standingIn(watched, owed?.gap ?? accepted),
    jump: findJump(watched, owed?.jump),
  };
}

/** Returns the same object where nothing needs storing. */
export function addLook(freeze: Freeze, watched: WatchedAsset): Freeze {
  const gap = standingIn(watched, freeze.standing);
  const jump = findJump(watched, freeze.jump);

  return jump === freeze.jump && areAlike(gap, freeze.standing) ? freeze : { ...freeze, standing: gap, jump };
}

/** A newly named gap takes the place of the earlier one. Returns the same object where it is not new. */
export function addNamed(note: Note, named: Accepted, watched: WatchedAsset): Note {
  if (isDeepStrictEqual(named, note.named ?? NOTHING)) return note;

  const { end } = note;
  const judged = end?.gap && { end: judgeEnd({ standing: end.gap, jump: end.jump }, named, watched, end) };

  return { ...note, named, accepted: named, ...judged };
}

/** Whether a freeze that has ended is to come back. */
export function judgeEnd(
  { standing: gap, jump }: Pick<Freeze, "standing" | "jump">,
  accepted: Accepted,
  watched: WatchedAsset,
  { number, timestamp, hasOwnTrip }: Pick<End, "number" | "timestamp" | "hasOwnTrip">,
): End {
  const { watcher, asset } = watched;
  const { ratio } = gap;
  const { gapBps, stuckBps } = watcher.plan.limitsOf(asset);
  const hasGap = [1, accepted.ratio].every(
    (other) => Math.min(ratio / other, other / ratio) <= 1 - Math.min(gapBps, stuckBps) / 100_00,
  );
  const isTripping = watcher.findings().some((one) => one.asset === asset && needsOrder(accepted, one));

  // No rule would trip on these two.
  const isGapUnseen = hasGap && watcher.isBlind(asset);
  const isJumpOpen = isUnanswered(jump, accepted, watched);
  const owed = isGapUnseen || isJumpOpen ? "always" : (hasGap || isTripping) && "on a trip";

  return {
    number,
    timestamp,
    ...(hasOwnTrip && { hasOwnTrip }),
    ...(owed && { owed, gap, jump: isJumpOpen ? jump : undefined }),
  };
}

/** Whether a jump came after the proposer looked, and the price has not gone back. */
function isUnanswered(jump: Jump | undefined, accepted: Accepted, { watcher, asset }: WatchedAsset): boolean {
  if (jump === undefined || jump.at <= accepted.at) return false;

  const last = watcher.seriesOf(asset, "price-jump").at(-1);
  const { price = Infinity } = (last && jump.isOfRawPrice ? withRawPrice(last) : last) ?? {};
  const { fromPrice = 0, hasFallen = false } = jump;
  const back = 1 + watcher.plan.limitsOf(asset).gapBps / 100_00;

  return hasFallen ? price === Infinity || price * back < fromPrice : price > fromPrice * back;
}

/** A jump that trips now and is newer than the known one; otherwise the known one. */
function findJump(watched: WatchedAsset, known?: Jump): Jump | undefined {
  const isMeasured = ({ rule, trip }: Finding): boolean =>
    rule === "price-jump"
      ? !agree(standingIn(watched, NOTHING).ratio, 1)
      : GAP_RULES.includes(rule) || trip.evidence[0]?.backing !== undefined;

  const [jump, ...others] = watched.watcher
    .findings()
    .filter((one) => one.asset === watched.asset && one.mode === "act" && !isMeasured(one))
    .filter(({ trip }) => (trip.evidence[0]?.at ?? 0) >= (known?.at ?? 0));
  if (jump === undefined) return known;

  const { found, expected, evidence, isOfRawPrice } = jump.trip;
  const { at = 0, price = NaN } = (isOfRawPrice ? evidence.map(withRawPrice) : evidence).at(-1) ?? {};
  const isOnlyOfPrice =
    known === undefined && others.length === 0 && jump.rule === "price-jump" && agree(price, found);
  if (!isOnlyOfPrice) return { at };

  return {
    at,
    fromPrice: expected,
    ...(found < expected && { hasFallen: true }),
    ...(isOfRawPrice && { isOfRawPrice }),
  };
}
