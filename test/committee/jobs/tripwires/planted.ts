// node planted.ts FAULT: puts a fault into the tripwires, and prints the first seed on which its property fails.
import { createDice } from "../../../simulator/dice.ts";
import { plant } from "../../../simulator/planted.ts";
import type { Fault } from "../../../simulator/planted.ts";
import type { PropertyName } from "./properties.ts";

const fault = (
  foundBy: PropertyName,
  file: string,
  text: string,
  by: string,
): Fault & { foundBy: PropertyName } => ({
  foundBy,
  file: `jobs/tripwires/${file}`,
  text,
  by,
});

/** What release 0.4.0 did wrong, each as a change of one line. */
export const RELEASED_FAULTS = {
  "a feed behind the pool's adapter counts": fault("ownOracle", "own-oracle.ts", "depth > DEEPEST", "true"),
  "a pool without liquidity gives a price": fault(
    "pushedPool",
    "sources.ts",
    "if (low === high) return",
    "if (said.price > 0) return { said, flaw: null, counted: { source, price: said.price, depthUsd } }; if (false) return",
  ),
  "a sold-out pool outvotes a feed": fault(
    "soldOutPool",
    "rules.ts",
    "range?.[0] ?? price",
    "range?.[1] ?? price",
  ),
  "a second pool of a pair puts the first in doubt": fault(
    "furtherHonestSource",
    "sources.ts",
    "const isHigher =",
    "if (voices.length > 1 && voices.some(({ said }) => !agree(said.price, price))) return 1e9; const isHigher =",
  ),
  "every feed is stale after two hours": fault(
    "heartbeat",
    "trust.ts",
    "this.#heartbeats.get(feed)?.staleAfter ?? 0",
    "0",
  ),
  "a stuck price must stand still in dollars": fault(
    "depegBehindRate",
    "rules.ts",
    "marketOf(first, limits) === marketOf(now, limits)",
    "true",
  ),
  "a restart measures depth at the new price": fault(
    "restart",
    "trust.ts",
    "quotesOf(survey).map(recall)",
    "[]",
  ),
  "a lifted freeze is ordered again": fault(
    "lifting",
    "freeze-note.ts",
    "isNew || accepted.at === 0",
    "true",
  ),
  "a lifted freeze is never ordered again": fault(
    "lifting",
    "freeze-note.ts",
    "isNew || accepted.at === 0",
    "accepted.at === 0",
  ),
  "an asset without a source passes for watched": fault(
    "blindness",
    "sources.ts",
    "isBlind,\n      isLost",
    "isBlind: false, isLost",
  ),
};

const SEEDS = 40;

if (import.meta.main) {
  const planted = RELEASED_FAULTS[process.argv[2] as keyof typeof RELEASED_FAULTS];
  plant(planted);
  const { PROPERTIES } = await import("./properties.ts");
  for (let seed = 1; seed <= SEEDS; seed++) {
    const failure = await PROPERTIES[planted.foundBy](createDice(seed)).catch(
      (error: unknown) => error as Error,
    );
    if (failure === undefined) continue;
    process.stdout.write(`Seed ${seed}: ${failure.name}: ${failure.message}\n`);
    break;
  }
}
