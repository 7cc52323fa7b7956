import { NOBODY } from "../chain/logs.ts";
import type { Rpc } from "../chain/rpc.ts";
import type { View } from "../lib/calls.ts";
import type { Hex } from "../lib/hex.ts";
import type { Block, PinnedReader } from "../chain/chain-reader.ts";
import type { Cash } from "./cash.ts";
import type { Changes } from "./changes.ts";
import type { Controls } from "./controls.ts";
import type { Gauge } from "./gauge.ts";
import type { CallRules } from "./liquidators.ts";
import type { Losses } from "./losses.ts";
import type { FindTerms } from "./probes.ts";
import type { OpenPool } from "./reader.ts";
import type { ReadUsage } from "./usage.ts";

/** All that nodes and commands know of a lending protocol. Each has a folder here, and a row in protocols.ts. */
export interface Protocol {
  readonly words: ProtocolWords;
  /** Finds out whether a contract is a pool of this protocol, and what it lists; null if it is none. */
  readonly list: (pool: Hex, at: PinnedReader, named: readonly Hex[]) => Promise<Listings | null>;
  readonly openLoans: OpenPool;
  /** What one liquidation may take. */
  readonly calls: CallRules;
  /** What a loan is: all that an address holds and owes in a pool, all in one lent asset, or one collateral and one debt. */
  readonly loans: "shared" | "by-debt" | "by-pair";
  /** What a book of loans may call the protocol, besides its name in the table. */
  readonly otherNames?: RegExp;
  /** The names of a book's columns that only this protocol has. */
  readonly ownColumns?: RegExp;
  /** The liquidation bonus, if it follows from the threshold: for books that have none. */
  readonly bonusOf?: (threshold: number) => number;
  /** False where a pool's prices may count in the asset that it lends. */
  readonly countsInUsd: boolean;
  /** The gas of one change by the steward, or by the trailing caps where there is none. Without it the bill takes a plain lender's. */
  readonly changeGas?: number;
  /** The gas limits of a change and of a freeze, where they are above Aave's. `doctor` holds them against the cap on fees. */
  readonly gasLimits?: Readonly<Partial<Record<"change" | "raise", bigint>>>;
  /** Set where `openLoans` reads an `AaveBook`. The deleverager and a loan's history need one. */
  readonly hasAaveBook?: true;
  /** Set where a freeze of one asset may stop the loans against all others too. */
  readonly isFreezeOfPool?: true;
  /** Set where `controls` tell every rung of the guardian, so that nobody needs to ask its adapter. */
  readonly showsEveryRung?: true;
  /** What the pool has stopped of an asset; null where it does not say. */
  readonly stopOf: (pool: Hex, asset: Hex, at: PinnedReader) => Promise<Stop | "none" | null>;
  /** Whether the pool would let a loan be liquidated. Without it the page cannot say what a proposal does to a loan. */
  readonly healthOf?: (pool: Hex, borrower: Hex) => View<Health>;
  /** Without it `review` and the nodes see no change of this protocol's terms when they simulate a proposal. */
  readonly findTerms?: FindTerms;
  /** Without it the tab Markets shows the supply, the debt and the caps as unknown. */
  readonly readUsage?: ReadUsage;
  /** Where reserves or lenders bear a loss at once, so that neither a loan nor `writeOffs` need show it. */
  readonly readSettledLoss?: ReadSettledLoss;
  /** Without it the timeline lacks what admins change in the pool, and the restrictions are unknown. */
  readonly controls?: Controls;
  /** Without it `propose` and the web app's form can change none of its terms. */
  readonly changes?: Changes;
  /** Without it the page says that the pool's liquidations and write-offs are unknown. */
  readonly losses?: Losses;
}

export interface ProtocolWords {
  /** Such as "Aave v3 pool". */
  readonly title: string;
  /** What each stop leaves a borrower. */
  readonly stops: Readonly<Partial<Record<Stop, string>>>;
  /** What emergency orders do, where that is not what they do on Aave. */
  readonly orders?: Readonly<Partial<Record<"borrow-off" | "freeze" | "pause", string>>>;
  /** Set where a pause stops all liquidations, and no repayment or withdrawal. */
  readonly isPauseOfLiquidations?: true;
}

export type Stop = "ltv-zero" | "frozen" | "paused";

export interface Health {
  readonly isDue: boolean;
  /** Null where the pool gives no figure. */
  readonly health: number | null;
}

/** What a pool says of itself before any loan is read. */
export interface Listings {
  readonly assets: readonly Listing[];
  /** The one asset that the pool lends; it is the first of `assets`. */
  readonly lent?: Hex;
  /** A feed of that asset, where the pool reads one without having a price for it. */
  readonly lentFeed?: Hex | null;
  /** Where it is more exact than the protocol's. */
  readonly title?: string;
  /** The calls with which the DAO lifts a freeze of an asset. A word in capitals is for the DAO to fill in. */
  readonly liftOf: (asset: Hex) => readonly string[];
  /**
   * Where all freezes of a pool share a switch: whether the one that belongs to this asset alone is set. Only that one shows
   * a decision about the asset. Null where the pool does not say.
   */
  readonly isOwnSwitchSet?: ((asset: Hex, at: PinnedReader) => Promise<boolean | null>) | undefined;
  /** Why the pool may have assets that are not listed here, a sentence each. */
  readonly problems?: readonly string[];
  /** Dangers in the pool's own settings, a sentence each. `assess` flags them. */
  readonly warnings?: readonly string[];
  /** Debt that is in no loan any more, and that nobody has covered. `assess` counts it as old bad debt. */
  readonly writeOffs?: readonly WriteOff[];
  /** A contract that is older than every loan, if not the pool. */
  readonly root?: Hex;
  /** Before this moment the protocol was on no public chain, unix seconds. */
  readonly notBefore?: number;
}

export interface WriteOff {
  readonly market: Hex;
  readonly asset: Hex;
  /** NaN where it cannot be valued. Unless the protocol `countsInUsd`, it may count in the lent asset: value `tokens`. */
  readonly usd: number;
  /** In whole tokens; NaN where the pool does not say. */
  readonly tokens?: number;
}

/** The whole lent tokens that a pool wrote off in these blocks, both included; NaN if unknown. `at` is pinned to `to`. */
export type ReadSettledLoss = (
  pool: Hex,
  blocks: { readonly from: bigint; readonly to: Block; readonly rpc: Pick<Rpc, "send" | "block"> },
  at: PinnedReader,
) => Promise<number>;

export interface Listing {
  readonly asset: Hex;
  /** The price that the pool itself uses, in the unit that it counts in. */
  readonly price: Gauge;
  /** The feed, adapter or oracle that the pool asks for that price; null if it does not say. */
  readonly feed: Hex | null;
  /** The fall that makes a new loan at the highest LTV liquidatable. */
  readonly bufferBps?: number | undefined;
  /** Without it, no drain of the asset is seen. */
  readonly cash?: Cash | undefined;
  /** For an asset that cannot say what it is called. */
  readonly symbol?: string | undefined;
  /** The markets whose shares are the collateral, where a plain transfer to a market inflates them. */
  readonly shares?: readonly Shares[];
  /** Set where the pool lists it more than once, whether or not those markets back loans. */
  readonly hasSeveralMarkets?: true;
}

export interface Shares {
  readonly market: Hex;
  /** The price that the pool uses for this market's tokens. */
  readonly price: Gauge;
  /** The exchange rate: whole tokens for a share. */
  readonly rate: Gauge;
  /** The whole tokens that all shares stand for. */
  readonly supplied: Gauge;
}

export const bufferOf = (ltv: bigint, threshold: bigint): number | undefined =>
  ltv > 0n && ltv < threshold ? Number(10_000n - (10_000n * ltv) / threshold) : undefined;

/** Null for the zero address too. */
export const somebody = (address: Hex | null): Hex | null => (address === NOBODY ? null : address);
