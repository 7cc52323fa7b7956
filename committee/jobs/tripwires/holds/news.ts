import type { Outbox } from "../../../alerts/outbox.ts";
import type { Hex } from "../../../lib/hex.ts";
import type { Logger } from "../../../lib/logger.ts";
import type { AdapterState } from "./state.ts";

export interface HoldNews {
  readonly asset: Hex;
  readonly rule: keyof typeof ENDINGS;
  /** With # for the asset's name. */
  readonly sentence: string;
}

export const SPENT = "The week's budget for holds is spent.";
export const OLD = "The error has stood for over a day.";
export const NO_AUTHORITY = "The guardian is disabled on its market, or its authority has ended.";

export function describeHold({ asset, isTooLow, isInForce }: AdapterState["holds"][number]): HoldNews {
  if (!isInForce)
    return {
      asset,
      rule: "hold-missing",
      sentence:
        "Somebody has opened a switch of the hold on #, so money can move at that price. Members set it again while they find the price wrong. To stop that, the brake calls disable on the guardian.",
    };

  return {
    asset,
    rule: "hold",
    sentence: `A quorum has found the price of # too ${isTooLow ? "low" : "high"}, and a hold stops what would move money at it. Members renew the hold while the gap stands, until the week's budget is spent. Have the price corrected before then, or order a pause.`,
  };
}

export const describeMissing = (asset: Hex, why: string): HoldNews => ({
  asset,
  rule: "hold-missing",
  sentence: `The price of # is wrong, and its hold cannot begin or be renewed. ${why} Order a pause, or money will move at that price.`,
});

export const describeStuck = (asset: Hex, failure: string): HoldNews => ({
  asset,
  rule: "hold-stuck",
  sentence: `The hold on # has expired, but cannot be ended: ${failure}. If its adapter has lost its role, the pool's admin must open the switches.`,
});

export const describeOverlap = (asset: Hex, adapter: Hex, repeated: readonly bigint[]): HoldNews => ({
  asset,
  rule: "hold-overlap",
  sentence: `Another admin has paused what the hold on # had stopped, and members may order no pause here. Whoever ends that hold would lift this pause too, unless the brake or the timelock first calls keepSwitches([${repeated.join(", ")}]) on ${adapter}.`,
});

const ENDINGS = {
  hold: "The hold on # is no longer in force. A freeze stays until the DAO lifts it.",
  "hold-missing": "The hold on # is in force, or no longer due.",
  "hold-stuck": "The hold on # is no longer stuck.",
  "hold-overlap": "No pause of another admin depends on the hold on # any more. Check that it still stands.",
};

/** Tells each piece of news once, and its end. What is open stands in the outbox, and so outlasts a restart. */
export function tellHoldNews(
  pool: Hex,
  news: readonly HoldNews[],
  nameOf: (asset: Hex) => string,
  { outbox, log }: { readonly outbox: Outbox; readonly log: Pick<Logger, "warn"> },
): void {
  const open = outbox.open.flatMap(({ fields }) =>
    fields.event === "hold.raised" && fields.pool === pool ? (fields as typeof fields & HoldNews) : [],
  );
  const isIn = (list: readonly HoldNews[], { asset, rule }: HoldNews): boolean =>
    list.some((one) => one.asset === asset && one.rule === rule);

  const tell = (event: string, { asset, rule }: HoldNews, sentence: string): void => {
    const text = sentence.replace("#", () => nameOf(asset));
    log.warn({ event, pool, asset, rule }, text);
    outbox.add(event, { pool, asset, rule }, text);
  };

  for (const [place, one] of news.entries())
    if (!isIn([...open, ...news.slice(place + 1)], one)) tell("hold.raised", one, one.sentence);
  for (const one of open) if (!isIn(news, one)) tell("hold.ended", one, ENDINGS[one.rule]);
}
