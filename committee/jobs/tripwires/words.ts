import type { Hex } from "../../lib/hex.ts";
import { dollars, percent } from "../../lib/words.ts";
import { withRawPrice } from "./raw-price.ts";
import type { Seen } from "./readings.ts";
import { isStill, sharesIn } from "./rules.ts";
import type { RuleName, Trip } from "./rules.ts";
import type { Flaw } from "./sources.ts";

const figure = (value: number): string =>
  value.toLocaleString(
    "en-US",
    value >= 1_000 ? { maximumFractionDigits: 0 } : { maximumSignificantDigits: 4 },
  );

export const span = (seconds: number): string =>
  seconds < 120 ? `${seconds} s` : `${Math.round(seconds / 60)} min`;

/** The evidence of a trip in a sentence. */
export function sentenceOf(
  rule: RuleName,
  name: string,
  { found, expected, evidence, market: lending, isOfRawPrice }: Trip<Seen>,
): string {
  const [first, last] = [evidence[0], evidence.at(-1)] as [Seen, Seen];
  const [now, due, time] = [figure(found), figure(expected), span(last.at - first.at)];
  const apart = percent((1e4 * Math.abs(found - expected)) / Math.max(found, expected));
  const floor = expected < (last.floor ?? 0) ? `, under the feed's floor of $${figure(last.floor ?? 0)}` : "";
  const isBound = last.others?.some(({ range }) => range?.includes(expected)) === true;
  const market = `$${due}${isBound ? (expected < found ? " or less" : " or more") : ""}`;

  const [who, whose] = isOfRawPrice ? ["The feed", "The feed's"] : ["The pool", "The pool's"];
  const [start, end] = isOfRawPrice ? [withRawPrice(first), withRawPrice(last)] : [first, last];
  const bounded = isOfRawPrice ? ` A bound holds the pool's price at $${figure(last.price ?? NaN)}.` : "";

  const claims = {
    "price-gap": `${who} prices ${name} at $${now} and the market at ${market}, ${apart} apart`,
    "stuck-price": isStill(start.price, end.price)
      ? `${whose} price of ${name} has stood at $${now} for ${time} while the market is at ${market}${floor}`
      : `${whose} price of ${name} has kept away from the market's for ${time}: $${now} against ${market}`,
    "price-jump": lending
      ? `A share of the market ${lending} of ${name} rose from $${due} to $${now} within ${time}, as its exchange rate went from ${figure(sharesIn(first, lending)?.rate ?? NaN)} to ${figure(sharesIn(last, lending)?.rate ?? NaN)}`
      : `${whose} price of ${name} ${found < expected ? "fell" : "rose"} from $${due} to $${now} within ${time}`,
    "supply-jump": `The supply of ${name} rose from ${due} to ${now} within ${time}`,
    "backing-short":
      expected === last.supply && found === last.backing
        ? `${name} has a backing of ${now} for a supply of ${due}`
        : `The escrow of ${name} fell from ${due} to ${now} within ${time}`,
  };
  return `${claims[rule]} (blocks ${first.block} to ${last.block}).${bounded}`;
}

/**
 * Why a source does not count, or only bounds the price.
 * @param depths of a thin exchange pool: what it has, and what it needs, USD
 */
export function flawInWords(
  flaw: Flaw,
  source: Hex,
  [has, needs]: readonly [number, number] = [0, 0],
): string {
  const pool = `The DEX pool ${source}`;
  const sentences = {
    own: `The source ${source} is the pool's own, since its oracle reads it: name another one.`,
    stale: `The feed ${source} is stale or gives no price.`,
    thin: `${pool} has a standing depth of ${dollars(has)}, less than ${dollars(needs)}.`,
    empty: `${pool} has been emptied.`,
    "sold-out": `${pool} is sold out, so it gives only an upper bound.`,
    "bought-out": `${pool} has none left to sell, so it gives only a lower bound.`,
    shallow: `${pool} has little liquidity at its price, so it gives only a range.`,
    doubted: `${pool} pays in an asset whose price is in doubt, so it gives only a range.`,
    dependent: `The source ${source} rests on a feed that the pool's own price rests on too. It can show a lost peg or a wrong rate, but not that this feed is wrong.`,
  };
  return sentences[flaw];
}
