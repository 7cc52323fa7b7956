// What a rehearsal finds. `Report` is its JSON.

export const DRILL_TITLES = {
  "calm-day": "A calm day",
  crash: "A crash",
  "tripled-price": "A tripled price",
  "stuck-feed": "A stuck feed",
  bounds: "Bounds on prices",
  holds: "A hold on a low price",
  "own-rules": "The DAO's own rules",
  rungs: "Every rung",
  proposals: "A drain and a harmless proposal",
  roles: "Taking back the roles",
  values: "Taking back the values",
  gate: "Taking back the gate",
} as const;

export type DrillName = keyof typeof DRILL_TITLES;

export const DRILL_NAMES = Object.keys(DRILL_TITLES) as [DrillName, ...DrillName[]];

/** One asset's hours in a drill. Each list begins before the first hour. */
export interface Course {
  readonly symbol: string;
  /** As multiples of the first price. */
  readonly prices: readonly number[];
  /** Null in an hour without a score. */
  readonly scoresBps: readonly (number | null)[];
  /** Null without a steward's policy. */
  readonly ltvsBps: readonly number[] | null;
  /** The restriction in force, as a place in the guardian's ladder. */
  readonly rungs: readonly number[];
}

export interface Findings {
  /** What happened, whether it was good or not. */
  readonly summary: string;
  /** Any of them fails the drill. */
  readonly failures: readonly string[];
  /** What is unprotected or unknown although the drill has not failed. The verdict repeats these sentences. */
  readonly caveats?: readonly string[];
  /** What the drill could not see, or had to assume. */
  readonly notes?: readonly string[];
  readonly table?: { readonly head: readonly string[]; readonly rows: readonly (readonly string[])[] };
  readonly courses?: readonly Course[];
  /** The table's figures, for programs. */
  readonly figures?: object;
  /** The summary is then the reason. */
  readonly isNotRun?: true;
}

export const notRun = (reason: string): Findings => ({ summary: reason, failures: [], isNotRun: true });

export type Outcome = "passed" | "failed" | "not run";

export interface DrillReport extends Omit<Findings, "isNotRun"> {
  readonly name: DrillName;
  readonly title: string;
  readonly outcome: Outcome;
}

export interface Report {
  readonly outcome: Outcome;
  readonly verdict: string;
  readonly chainId: number;
  /** `time` is in unix seconds. */
  readonly block: { readonly number: number; readonly hash: string; readonly time: number };
  readonly parameters: {
    readonly file: string;
    readonly sha256: string;
    readonly hashed: "file" | "policies";
  };
  /** The assets that cannot be moved or scored, a sentence each. */
  readonly gaps: readonly string[];
  /** What is doubtful about the loans, and what `check` warns of. */
  readonly warnings: readonly string[];
  readonly drills: readonly DrillReport[];
}
