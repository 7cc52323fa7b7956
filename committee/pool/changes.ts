// How a proposal changes a pool's terms. Each protocol has a changes.ts.
import { MaxUint256 } from "ethers";
import type { PinnedRpc } from "../chain/rpc.ts";
import { mapView } from "../lib/calls.ts";
import type { Call, View } from "../lib/calls.ts";
import { ReviewError } from "../lib/errors.ts";
import type { Hex } from "../lib/hex.ts";
import type { Repeated, Scope, Switch } from "./controls.ts";
import type { Question } from "./probes.ts";

/** Shares count in bps, and caps in whole tokens, with 0 for no limit. */
export type Term = "ltv" | "threshold" | "bonus" | "reserveFactor" | "supplyCap" | "borrowCap";

/** One line of a proposal's text that changes the pool. */
export interface Wish extends Scope {
  /** "Line 3 of FILE", for messages. */
  readonly place: string;
  /** A symbol or an address, as it was written, or "the pool". */
  readonly asset: string;
  /** A switch is lifted with the value 0. */
  readonly parameter: Term | "restored" | "borrowing" | Switch;
  /** Bps, whole tokens, or 0 and 1. */
  readonly value: bigint;
  readonly condition: { readonly asset: string; readonly belowBps: bigint } | null;
}

/** One value that the pool must have after the calls. */
export interface Expectation {
  /** The line that asks for it. */
  readonly place: string;
  readonly what: string;
  readonly value: bigint;
  readonly questions: readonly Question[];
  readonly read: (answers: readonly (Hex | null)[]) => bigint | null;
}

export interface AssetPlan {
  readonly steps: readonly Call[];
  readonly repeated?: readonly Repeated[];
  readonly expected: readonly Expectation[];
  /** The lines that lower the pool's risk. */
  readonly tightenings: readonly Wish[];
  /** Calls that are made once, after those of all assets. */
  readonly lastSteps?: readonly Call[];
  /** What has to follow the proposal, a sentence each. */
  readonly warnings?: readonly string[];
}

export interface Place {
  readonly pool: Hex;
  readonly asset: Hex;
  /** Contracts that may hold the pool's settings, where the pool does not name that contract. */
  readonly configurators: readonly Hex[];
  /** Finds an adapter through which the proposal may change some ratios alone; see ITermsEditor. */
  readonly findEditor?: ((setter: Hex) => Promise<Hex | undefined>) | undefined;
}

/** ITermsEditor's value for a ratio that stays as it is. */
export const KEEP = MaxUint256;

export interface Changes {
  /** What `plan` takes. Any other line must lift a switch that `controls` knows. */
  readonly parameters: readonly Wish["parameter"][];
  /** The parameter that `plan` also takes within each kind of scope. */
  readonly scoped?: Readonly<Partial<Record<keyof Scope, Term>>>;
  /** The pool behind another of its contracts that users may name instead; null for any other contract. */
  readonly findPoolBehind?: (named: Hex, at: PinnedRpc) => Promise<Hex | null>;
  /** The calls that make the lines about one asset true. Rejects with a sentence that names the line. */
  readonly plan: (wishes: readonly Wish[], place: Place, at: PinnedRpc) => Promise<AssetPlan>;
  /** What stands now, in the units of a line. */
  readonly readTerms: (
    place: Omit<Place, "configurators">,
    at: PinnedRpc,
  ) => Promise<Partial<Record<Term, number>>>;
}

/** A share with 18 decimals has so many units in a basis point. */
export const WAD_PER_BPS = 10n ** 14n;

export const expectAnswer = <Answer>(
  { place }: Wish,
  what: string,
  value: bigint,
  view: View<Answer>,
  read: (answer: Answer) => bigint,
): Expectation => ({
  place,
  what,
  value,
  questions: [view],
  read: ([answer]) => mapView(view, read).decode(answer),
});

export function refuseLtvAboveThreshold({ place }: Wish, ltvBps: bigint, thresholdBps: bigint): void {
  if (ltvBps > thresholdBps)
    throw new ReviewError(
      `${place} leaves the LTV at ${Number(ltvBps) / 100} %, above the liquidation threshold of ${Number(thresholdBps) / 100} %: change both.`,
    );
}

/** In base units, on a protocol in which every cap is a number. */
export function toLimitedCap({ place, value }: Wish, decimals: bigint): bigint {
  if (value === 0n)
    throw new ReviewError(`${place} asks for no limit, which this protocol does not have: write a number.`);

  return value * 10n ** decimals;
}
