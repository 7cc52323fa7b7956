// A jump of the pool's price may be true or false, and its rule trips for an hour only. So a node remembers it for a day.
// Meanwhile only sources count that cannot have failed with the price. Until one has worked, the price before the jump is the
// reference.
import type { Hex } from "../../../lib/hex.ts";
import type { Seen } from "../readings.ts";
import { marketOf } from "../rules.ts";
import type { Reading, Thresholds } from "../rules.ts";
import type { Finding, Watcher } from "../watcher.ts";

/** Times are in unix seconds. */
export interface PriceJump {
  /** Of the level from which it began. */
  readonly at: number;
  readonly fromPrice: number;
  readonly hasFallen: boolean;
  readonly trippedAt: number;
  /** Set once a sound source has worked at the new price. The readings that showed this are soon thinned out. */
  readonly isChecked?: true;
}

/** The readings reach back no further, so they could not check an older jump. */
const LONGEST_JUMP_SECONDS = 86_400;

/** Prices within this factor are at one level. */
export const LEVEL_FACTOR = 1.5;

const areLevel = (a = NaN, b = NaN): boolean => Math.max(a / b, b / a) < LEVEL_FACTOR;

/** The jump that trips now. Otherwise the known one, unless it is old or the DAO has accepted it. */
export function followJump(
  known: PriceJump | undefined,
  acting: readonly Finding[],
  { now, acceptedAt }: Readonly<Record<"now" | "acceptedAt", number>>,
): PriceJump | undefined {
  const isOpen =
    known !== undefined && known.trippedAt > acceptedAt && now - known.at <= LONGEST_JUMP_SECONDS;
  const open = isOpen ? known : undefined;

  const trip = acting.find(({ rule, trip }) => rule === "price-jump" && trip.market === undefined)?.trip;
  if (trip === undefined) return open;

  const at = trip.evidence[0]?.at ?? now;
  const hasFallen = trip.found < trip.expected;
  const goesOn = open?.hasFallen === hasFallen && at < open.trippedAt;

  return goesOn ? open : { at, fromPrice: trip.expected, hasFallen, trippedAt: now };
}

/**
 * W1: the asset's readings with only those sources that are proven not to have failed with its price. A feed is, if it is
 * named and was traced to other feeds. An exchange is, if the price at which it is converted has not made half such a jump.
 */
export function readSoundSeries(watcher: Watcher, asset: Hex, { hasFallen }: PriceJump): Seen[] {
  const { feeds, exchanges } = watcher.plan.sourcesOf(asset);
  const { collapseBps, priceJumpBps } = watcher.plan.limitsOf(asset);
  const halfJump = Math.sqrt(hasFallen ? 1 / (1 - collapseBps / 100_00) : 1 + priceJumpBps / 100_00);

  const isConvertedSoundly = (source: Hex): boolean => {
    const paidIn = watcher.judgementOf(asset)?.paidIn.get(source);
    const prices = paidIn ? watcher.seriesOf(paidIn, "price-jump").flatMap(({ price }) => price ?? []) : [];

    return prices.length > 0 && Math.max(...prices) < halfJump * Math.min(...prices);
  };
  const sound = [
    ...feeds.filter((source) => watcher.isTraced(asset) && !watcher.sharesFeed(asset, source)),
    ...exchanges.filter(isConvertedSoundly),
  ];

  return watcher.seriesOf(asset, "price-gap").map(({ others = [], ...reading }) => ({
    ...reading,
    others: others.filter(({ source }) => sound.includes(source)),
  }));
}

/** Whether a sound source has worked since the jump, at its new price or at the present one. */
export function isChecked(jump: PriceJump, sound: readonly Reading[], limits: Thresholds): boolean {
  const { price } = sound.at(-1) ?? {};
  const hasWorked = (one: Reading): boolean =>
    one.at > jump.at && areLevel(one.price, price) && !Number.isNaN(marketOf(one, limits));

  return jump.isChecked ?? sound.some(hasWorked);
}

/** Returns the same object where nothing needs storing. */
export function addCheck(jump: PriceJump, sound: readonly Reading[], limits: Thresholds): PriceJump {
  const isNew = !jump.isChecked && !areLevel(sound.at(-1)?.price, jump.fromPrice);

  return isNew && isChecked(jump, sound, limits) ? { ...jump, isChecked: true } : jump;
}
