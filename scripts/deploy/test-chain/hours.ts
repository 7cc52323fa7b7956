import { setTimeout as delay } from "node:timers/promises";
import type { BrowserProvider } from "ethers";
import { mineUntil } from "./setup.ts";
import type { OpenDeployment } from "../targets/pool/open.ts";
import { Plan, callOf } from "../../planning/plan.ts";
import type { Sender } from "../../planning/plan.ts";
import { ROUNDS_AT_ONCE } from "./prices.ts";

export const HOUR_S = 3_600;
/** Prices are written this long before the hour is full. */
const BEFORE_S = 300;
const POLL_MS = 250;

/** A feed's price at the end of an hour, from its price before. Prices are in USD, and hours count from 1970. */
export type PriceRule = (price: number, hour: number) => number;

/**
 * Writes a price an hour into each test feed, and moves the chain to a full hour. Resolves with that hour in unix seconds.
 * @param rules by the feed's address
 * @param span in unix seconds. Prices are written for the hours after `since`, and the chain is moved at least to `until`. By
 * default one hour passes.
 */
export async function passHours(
  provider: BrowserProvider,
  sender: Sender,
  rules: ReadonlyMap<string, PriceRule>,
  { since, until = 0 }: Readonly<Partial<Record<"since" | "until", number | undefined>>> = {},
): Promise<number> {
  const now = (await provider.getBlock("latest"))?.timestamp ?? 0;
  const next = Math.ceil((now + BEFORE_S + 1) / HOUR_S);
  const first = since === undefined ? next : since / HOUR_S + 1;
  const last = Math.max(next, Math.ceil(until / HOUR_S));
  const hours = Array.from({ length: last - first + 1 }, (_, index) => first + index);
  await mineUntil(provider, last * HOUR_S - BEFORE_S);

  for (const [address, rule] of rules) {
    const feed = new Plan(provider, "prices").at("ReplayFeed", address);
    let price = Number((await feed.latestRoundData())[1]) / 1e8;

    for (let from = 0; from < hours.length; from += ROUNDS_AT_ONCE) {
      const some = hours.slice(from, from + ROUNDS_AT_ONCE);
      const answers = some.map((hour) => BigInt(Math.max(1, Math.round(1e8 * (price = rule(price, hour))))));
      const times = some.map((hour) => hour * HOUR_S - BEFORE_S);
      await sender.send({ title: `Write prices into ${address}`, ...callOf(feed, "push", [answers, times]) });
    }
  }

  await mineUntil(provider, last * HOUR_S);
  return last * HOUR_S;
}

/**
 * Waits until the committee has scored the round of this time, and no block has come for `stillMs`: by then whatever follows
 * the score has happened. Resolves with false if no score came within `patienceMs`.
 */
export async function awaitScores(
  { chain, input, breakwater }: OpenDeployment,
  time: number,
  { stillMs, patienceMs }: Readonly<Record<"stillMs" | "patienceMs", number>>,
): Promise<boolean> {
  const round = BigInt(Math.floor(time / input.parameters.oracle.roundLength));
  const isScored = async (): Promise<boolean> => {
    // The file may have a market whose listing still waits.
    const listed = await breakwater.oracle.marketIds();
    const scores = breakwater.markets.flatMap(({ marketId }) =>
      listed.includes(marketId) ? breakwater.oracle.score(marketId) : [],
    );
    return (await Promise.all(scores)).every(([record]) => record.round >= round);
  };

  let newest = -1;
  let still = 0;
  for (let waited = 0; waited < patienceMs; waited += POLL_MS) {
    const number = await chain.provider.getBlockNumber();
    still = number === newest ? still + POLL_MS : 0;
    newest = number;

    if (still >= stillMs && (await isScored())) return true;
    await delay(POLL_MS);
  }

  return isScored();
}
