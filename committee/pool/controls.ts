// What admins change in a pool, and what they have stopped there. Each protocol has a controls.ts.
import type { PinnedReader } from "../chain/chain-reader.ts";
import type { Call } from "../lib/calls.ts";
import type { Hex } from "../lib/hex.ts";

/** The gravest first. */
export const SWITCHES = [
  "paused",
  "repay-off",
  "withdraw-off",
  "liquidation-off",
  "seize-off",
  "frozen",
  "ltv-zero",
  "borrowing-off",
  "supply-off",
  "transfer-off",
  "emode-off",
] as const;

export type Switch = (typeof SWITCHES)[number];

/** `asset` is the pool's own address where the whole pool is meant. */
export type PoolChange = { readonly asset: Hex } &
  /** `isRestated` is set where an event names every switch, changed or not. */
  (
    | { readonly setting: Switch; readonly isSet: boolean; readonly isRestated?: boolean }
    | {
        readonly setting: "ltv";
        readonly toBps: number;
        readonly fromBps?: number;
        readonly thresholdBps?: number;
      }
    /** In whole tokens, of `unit` if that is another asset. Infinity is no cap. */
    | {
        readonly setting: "supply cap" | "borrow cap";
        readonly tokens: number;
        readonly unit?: Hex;
        readonly market?: Hex;
      }
    /** `terms` may be the steward's work. `words` is followed by the asset's name. */
    | {
        readonly setting: "terms" | "other";
        readonly words: string;
        readonly eModeLtv?: Readonly<Record<"eMode" | "fromBps" | "toBps", number>>;
      }
  );

/** Integers are bigints, and addresses are in lower case. */
export type EventArguments = Readonly<Record<string, unknown>>;

export type ReadChanges = (
  args: EventArguments,
  pool: Hex,
  at: PinnedReader,
) => readonly PoolChange[] | Promise<readonly PoolChange[]>;

/** Where a term applies, if not to the asset as a whole. */
export interface Scope {
  /** Of an LTV. */
  readonly eMode?: number;
  /** Of a vault's cap: the id of one market of Morpho Blue. */
  readonly market?: Hex;
}

export interface SetSwitch {
  readonly asset: Hex;
  readonly setting: Switch;
  /** Set where the asset may have been listed that way. It then counts only if the switch is known to have been off. */
  readonly mayBeUsual?: boolean;
  /** The calls that end it, in words. Without them, those of `Listings.liftOf`. */
  readonly calls?: readonly string[];
  readonly isEndedBy?: (call: Call) => boolean;
  /** The same as calls, where they take no former value. */
  readonly lifts?: readonly Call[];
  /** Otherwise what a proposal has to set again. `restored` is an LTV that the pool itself has kept. */
  readonly zeroed?: readonly (Scope & { readonly parameter: "ltv" | "supplyCap" | "restored" })[];
  /** The addresses by which a call that sets them names the asset, if not by its token. */
  readonly namedAs?: readonly Hex[];
  /** What its lifting needs besides, and no line of a proposal does. */
  readonly leftOut?: string;
  /** Of a freeze: the switches that it stands for, and that outlast its own lifting. */
  readonly included?: readonly SetSwitch[];
  /** Set where the freeze of any other asset needs this switch too. */
  readonly isShared?: true;
}

/** One of the switches that a holding adapter sets. Without a subject it is the first bit of its kind. */
export interface HoldSwitch {
  readonly kind: number;
  readonly subject?: Hex;
  readonly isSet: boolean;
}

/** How the pool tells that such a switch was written. */
export interface HoldSwitches {
  readonly listEmitters: (pool: Hex, at: PinnedReader) => Promise<readonly Hex[]>;
  /** By each event's signature. */
  readonly events: Readonly<Record<string, (args: EventArguments) => readonly HoldSwitch[]>>;
  /** The switch as `readSwitches` calls it, if at all. */
  readonly name: (
    kind: number,
    subject: Hex,
    pool: Hex,
    at: PinnedReader,
  ) => Promise<Pick<SetSwitch, "asset" | "setting">[]>;
  /** Set where a hold stops liquidations by a grace period, which is no switch. */
  readonly givesGrace?: true;
}

export interface Controls {
  /** Where the protocol has a holding adapter. */
  readonly holdSwitches?: HoldSwitches;
  /** The contract that emits the events, if not the pool. */
  readonly findEmitter?: (pool: Hex, at: PinnedReader) => Promise<Hex>;
  /** By each event's signature. */
  readonly events: Readonly<Record<string, ReadChanges>>;
  /** Leaves out what a freeze includes. Rejects if the pool does not answer. `named` are assets that it may not list. */
  readonly readSwitches: (
    pool: Hex,
    at: PinnedReader,
    named: readonly Hex[],
  ) => Promise<readonly SetSwitch[]>;
  /** Where one call writes several switches, so that the `lifts` of one would set another again. */
  readonly joinLifts?: (
    lifts: readonly Call[],
    at: PinnedReader,
  ) => Promise<{ readonly calls: readonly Call[]; readonly repeated: readonly Repeated[] }>;
}

export const matchCalls =
  (...calls: readonly Call[]) =>
  ({ target, data }: Call): boolean =>
    calls.some((call) => call.target === target && data.startsWith(call.data));

/** A value that a setter takes although no line names it, and which may have changed by the time of the execution. */
export interface Repeated {
  /** The bits `mask` of the word at `index` in the answer to the question are `expected` now. */
  readonly question: Call;
  readonly index: number;
  readonly mask: bigint;
  readonly expected: bigint;
}
