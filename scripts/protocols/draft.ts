// What the reserves of all protocols but Aave have in common.
import type { PinnedReader } from "../../committee/chain/chain-reader.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { tokenAbi } from "../../committee/lib/token.ts";
import { answerAt, ask, numberOf, openFeed, unitOf } from "../../committee/pool/gauge.ts";
import type { Gauge } from "../../committee/pool/gauge.ts";
import { DOLLAR } from "../../committee/scoring/scores/pool/types.ts";
import { readListings } from "../live-pool/protocol.ts";
import type { Known, KnownPool } from "../live-pool/protocol.ts";
import { AssessError } from "../live-pool/errors.ts";
import { linkOf } from "../market-data/symbols.ts";
import type { NamedFeeds } from "../assess/draft/market.ts";
import type { Reserve } from "./aave/draft.ts";

const readGauge = async (gauge: Gauge, at: PinnedReader): Promise<number> =>
  gauge.read(await ask([gauge.calls], at));

async function readLentUsd({ oracle, symbol }: Known, at: PinnedReader, named: NamedFeeds): Promise<number> {
  const feed =
    named.findLast(({ asset }) => asset?.toLowerCase() === symbol.toLowerCase())?.value ??
    oracle.legs.find(({ quote }) => quote === "USD")?.feed;
  if (feed !== undefined) return readGauge(await openFeed(lowerHex(feed), at), at);
  if (linkOf(symbol, undefined).follows === DOLLAR) return 1;

  throw new AssessError(
    `The pool counts in ${symbol}, and reads no price of it in dollars: add --feed ${symbol}=ADDRESS.`,
  );
}

/** Each asset of a pool with its price, as a reserve that is neither collateral nor lent. */
export async function listPlainReserves(
  found: KnownPool,
  at: PinnedReader,
  named: NamedFeeds = [],
): Promise<readonly Reserve[]> {
  const known = await readListings(found, at);
  const prices = await Promise.all(found.assets.map(({ price }) => readGauge(price, at)));

  // A pool that lends one asset lists it first, and may count in it.
  const [first] = known;
  const usdPerUnit =
    found.lent === undefined || first === undefined
      ? 1
      : (await readLentUsd(first, at, named)) / (prices[0] ?? NaN);

  return Promise.all(
    known.map(async (one, place) => ({
      ...one,
      id: BigInt(place),
      decimals: Math.round(Math.log10(await unitOf(one.token, at))) || 0,
      ltvBps: 0,
      thresholdBps: 0,
      isActive: true,
      isFrozen: false,
      isLent: false,
      borrowCap: 0,
      supplyCap: 0,
      priceUsd: (prices[place] ?? NaN) * usdPerUnit || 0,
      supplied: 0,
      borrowed: 0,
      eModes: [],
      needsFeed: true,
      ...(one.token === found.lent && { whyLeftOut: "The pool lends it, and guards only its collateral." }),
    })),
  );
}

/** The whole tokens of a reserve that a contract holds. */
export async function readHeld({ token, decimals }: Reserve, holder: Hex, at: PinnedReader): Promise<number> {
  return numberOf(await answerAt(tokenAbi.at(token).balanceOf(holder), at)) / 10 ** decimals;
}
