// What a draft has to know of a lending pool, whatever its protocol.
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
import type { ProtocolName } from "../../committee/pool/protocols.ts";
import type { Chain } from "../command-line/chain.ts";
import type { Setting } from "../command-line/values.ts";

/** An eMode in which a reserve is collateral. */
export interface EMode {
  readonly id: number;
  /** Whether new loans may rest on the reserve there. */
  readonly isOpen: boolean;
  /** Bit i is set if the reserve with the id i can be borrowed there. */
  readonly borrowable: bigint;
}

/** A reserve as it stands. Amounts are in whole tokens, and a cap of 0 is none, and a cap of 1 closes it. */
export interface Reserve extends Known {
  readonly id: bigint;
  readonly decimals: number;
  readonly ltvBps: number;
  readonly thresholdBps: number;
  readonly isActive: boolean;
  readonly isFrozen: boolean;
  readonly isLent: boolean;
  readonly borrowCap: number;
  readonly supplyCap: number;
  readonly priceUsd: number;
  readonly supplied: number;
  readonly borrowed: number;
  readonly eModes: readonly EMode[];
  /** Set where the protocol has no score of liquidity that could stand in for a price. */
  readonly needsFeed?: boolean;
  /** Why it takes no policy, in a sentence. */
  readonly whyLeftOut?: string;
  /** Why it takes no steward, in a clause. */
  readonly whyUnsteered?: string;
  /** Why its caps cannot trail although the pool's can, in a sentence. */
  readonly whyUncapped?: string | undefined;
  /** Of a vault's collateral, in the tokens that the vault lends. The steward lowers this, and no LTV. */
  readonly vaultCap?: number;
}

/** Which caps of a pool can trail usage. */
export interface CapSupport {
  readonly sides: readonly ("supply" | "borrow")[];
  /** What cannot trail and why, a sentence each. */
  readonly limits: readonly string[];
  /** The highest cap that the protocol can hold. */
  readonly mostTokens?: number;
}

export interface Market {
  readonly pool: Hex;
  readonly protocol: ProtocolName;
  readonly admin: Hex;
  readonly reserves: readonly Reserve[];
  /** The keys that name the market in the parameters. */
  readonly describe: (guarded: readonly Reserve[], capped: readonly Reserve[]) => object;
  /** The one asset that the pool lends. The parameters need its feed, although no policy guards it. */
  readonly lent?: Hex;
  /** Whether the guardian has a rung that stops only borrowing. A draft lets no score cause more than that. */
  readonly canStopBorrowing: boolean;
  /** Set where that rung stops only the assets of the section `lent`, and not all borrowing. */
  readonly choosesLent?: true;
  readonly hasDeleverager?: true;
  /** Left out where the protocol has no adapter for trailing caps. */
  readonly caps?: CapSupport;
  /** Null where prices can get bounds, and else a clause. Left out where the protocol takes none. */
  readonly whyUnbounded?: string | null;
  /** Where a change is dear, a draft keeps only so many of the highest bands. Not for a pool with eModes. */
  readonly mostBands?: number;
  /** Whether its pause adapter can take holds. */
  readonly canHold?: boolean;
  /** The strictest rung. */
  readonly ceiling: "freeze" | "pause";
}

/** What `--feed` has named. */
export type NamedFeeds = readonly Setting<Hex>[];

export type ReadMarket = (
  pool: Hex,
  found: KnownPool,
  at: PinnedReader,
  chain: Chain,
  named: NamedFeeds,
) => Promise<Omit<Market, "pool" | "protocol">>;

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
