import type { Outbox } from "../../../alerts/outbox.ts";
import type { Hex } from "../../../lib/hex.ts";
import type { Logger } from "../../../lib/logger.ts";

export interface HoldNews {
  readonly asset: Hex;
  readonly rule: keyof typeof ENDINGS;
  readonly sentence: string;
}

const ENDINGS = {
  hold: "The hold on # has ended. A freeze stays until the DAO lifts it.",
  "hold-missing": "The hold on # is in force, or no longer due.",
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

  const tell = (event: string, { asset, rule }: HoldNews, text: string): void => {
    log.warn({ event, pool, asset, rule }, text);
    outbox.add(event, { pool, asset, rule }, text);
  };

  for (const one of news) if (!isIn(open, one)) tell("hold.raised", one, one.sentence);
  for (const one of open)
    if (!isIn(news, one))
      tell(
        "hold.ended",
        one,
        ENDINGS[one.rule].replace("#", () => nameOf(one.asset)),
      );
}
