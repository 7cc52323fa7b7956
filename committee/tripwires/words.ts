import { percent } from "../lib/words.ts";
import type { Seen } from "./readings.ts";
import type { RuleName, Trip } from "./rules.ts";

const figure = (value: number): string =>
  value.toLocaleString(
    "en-US",
    value >= 1_000 ? { maximumFractionDigits: 0 } : { maximumSignificantDigits: 4 },
  );

const span = (seconds: number): string =>
  seconds < 120 ? `${seconds} s` : `${Math.round(seconds / 60)} min`;

/** The evidence of a trip in a sentence. */
export function sentenceOf(rule: RuleName, name: string, { found, expected, evidence }: Trip<Seen>): string {
  const [first, last] = [evidence[0], evidence.at(-1)] as [Seen, Seen];
  const [now, due, time] = [figure(found), figure(expected), span(last.at - first.at)];
  const apart = percent((1e4 * Math.abs(found - expected)) / Math.max(found, expected));
  const floor = expected < (last.floor ?? 0) ? `, under the feed's floor of $${figure(last.floor ?? 0)}` : "";
  const claims = {
    "price-gap": `The pool prices ${name} at $${now} and the market at $${due}, ${apart} apart`,
    "stuck-price": `The pool's price of ${name} has stood at $${now} for ${time} while the market is at $${due}${floor}`,
    "price-jump": `The pool's price of ${name} rose from $${due} to $${now} within ${time}`,
    "supply-jump": `The supply of ${name} rose from ${due} to ${now} within ${time}`,
    "backing-short":
      expected === last.supply && found === last.backing
        ? `${name} has a backing of ${now} for a supply of ${due}`
        : `The escrow of ${name} fell from ${due} to ${now} within ${time}`,
  };
  return `${claims[rule]} (blocks ${first.block} to ${last.block}).`;
}
