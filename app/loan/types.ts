import type { Terms } from "../../committee/jobs/deleverager/terms.ts";
import type {
  BorrowerState,
  Clearing,
  Funds,
  LoanState,
  Offer,
  PoolOfBorrower,
} from "../../committee/page/borrower/types.ts";
import type { PageState } from "../../committee/page/types.ts";

/** All that the page knows when it draws "My loan". */
export interface Knowledge {
  readonly answer: BorrowerState;
  readonly state: PageState;
  /** Unix seconds by the node's clock. */
  readonly now: number;
  /** Why the node's last answers did not come; null where they did. */
  readonly trouble: string | null;
  /** The node has not yet read a transaction that this page has sent. */
  readonly isBehind: boolean;
  /** A simulation or its recording, which has no chain to change and has tried no proposal on its loans. */
  readonly isRun: boolean;
}

/** What the parts of a loan's view go by. */
export interface Context extends Knowledge {
  readonly inPool: PoolOfBorrower;
  /** Why the answer may no longer hold; null where it is current. */
  readonly outdated: string | null;
}

/** All that "My loan" states. `describeLoans` makes it, and the components only draw it. */
export interface LoansView {
  /** What stands above the loans: pools that could not be read. */
  readonly warnings: readonly Statement[];
  /** The least healthy first. */
  readonly loans: readonly LoanView[];
  readonly emptyPools: readonly EmptyPoolView[];
  readonly asOf: string;
}

export interface LoanView {
  readonly key: string;
  readonly sale: SaleView | null;
  readonly verdict: Verdict;
  /** What the borrower should do. */
  readonly advice: string;
  readonly remedies: RemediesView;
  /** The figures are of a reading that may no longer hold. */
  readonly isOutdated: boolean;
  /** At the pool's prices. */
  readonly health: Figure;
  /** Only while a tripwire doubts one of the loan's prices. */
  readonly referenceHealth: Figure | null;
  readonly liquidationPrice: Figure;
  readonly gauge: GaugeView | null;
  readonly protection: ProtectionView;
  /** What applies now, and is therefore never folded away. */
  readonly warnings: readonly Statement[];
  readonly holdings: readonly Holding[];
  readonly chance: ChanceView | null;
  readonly topics: readonly Topic[];
}

/** A pool in which the address owes nothing. Its terms may still stand. */
export interface EmptyPoolView {
  readonly key: string;
  readonly sale: SaleView | null;
  readonly sentence: string;
  readonly protection: ProtectionView | null;
  readonly topics: readonly Topic[];
}

/** The latest sale of collateral, by a keeper or a liquidator. */
export interface SaleView {
  readonly isLiquidation: boolean;
  readonly sentence: string;
  readonly detail: string;
  /** Of all sales by keepers, where this is not the only event. */
  readonly total: string | null;
  readonly when: string;
  /** Null in a run, which has no chain. */
  readonly evidence: { readonly chainId: number; readonly txHash: string } | null;
}

export interface RemediesView {
  readonly pool: string;
  readonly loan: LoanState;
  /** The loan is at risk, so the remedies stand before the protection. */
  readonly isUrgent: boolean;
  /** What the amount that is filled in would reach. */
  readonly targetHealth: number;
  /** Repayments first. */
  readonly offered: readonly Remedy[];
  /** Why the others are not offered, a sentence each. */
  readonly refusals: readonly string[];
}

export type RemedyKind = "repay" | "add";

/** Repaying one debt, or adding to one collateral. */
export interface Remedy extends Funds {
  readonly kind: RemedyKind;
  readonly name: string;
  readonly priceUsd: number;
  /** The largest amount in smallest units, and what sets it. */
  readonly most: bigint;
  readonly limit: "balance" | "debt" | "cap";
}

/** As the style sheet names them: green, amber, red and unknown. */
export type Tone = "Low" | "Elevated" | "Strict" | "none";

export interface Verdict {
  readonly tone: Tone;
  readonly sentence: string;
}

export interface Figure {
  readonly label: string;
  readonly value: string;
  readonly caption: string;
  /** The asset whose mark stands beside the value. */
  readonly asset?: string;
}

export interface Statement {
  /** Stands first, in bold. */
  readonly lead?: string;
  /** Where the lead links to. */
  readonly href?: string;
  readonly text: string;
  readonly kind?: "problem" | "doubt" | "note" | "soft";
}

/** An explanation that opens on demand. */
export interface Topic {
  readonly title: string;
  /** Its result in a few words, which stays in sight. */
  readonly gist?: string;
  readonly statements: readonly Statement[];
  readonly costs?: readonly Cost[];
}

export interface Cost {
  readonly who: string;
  readonly repaid: string;
  readonly cost: string;
}

export interface Holding {
  readonly side: "Collateral" | "Debt";
  readonly name: string;
  readonly value: string;
  readonly isInDoubt: boolean;
}

export interface ChanceView {
  readonly title: string;
  readonly day: string;
  readonly threeDays: string;
}

export interface GaugeView {
  /** Places on the scale, from 0 to 1. */
  readonly needle: number;
  /** The narrowest first. */
  readonly zones: readonly {
    readonly kind: "lost" | "repaid" | "rising";
    readonly end: number;
    readonly label: string;
  }[];
}

export interface ProtectionView extends Verdict {
  readonly isProtected: boolean;
  /** When repaying begins, or the first thing that prevents it. */
  readonly detail: string | null;
  /** A frozen or paused asset blocks it, and the tab Markets says since when. */
  readonly isFrozenOut: boolean;
  /** Null where the page can change nothing. */
  readonly actions: ProtectionActions | null;
}

export interface ProtectionActions {
  readonly pool: string;
  readonly deleverager: string;
  readonly canEnd: boolean;
  readonly offer: OfferView | null;
  /** Why terms cannot be signed now; null where there is an offer. */
  readonly hold: string | null;
  readonly clearings: readonly ClearingView[];
}

/** What the form for terms starts from. */
export interface OfferView {
  readonly button: string;
  /** The loan has no terms, or needs new ones. */
  readonly isNeeded: boolean;
  readonly suggested: Offer;
  readonly standing: Terms | null;
  readonly health: number;
  /** Of one repayment; null where it is unknown. */
  readonly gasUsd: number | null;
  /** What would keep keepers from the loan under new terms too. */
  readonly warnings: readonly Statement[];
}

export interface ClearingView {
  readonly clearing: Clearing;
  readonly name: string;
  readonly effect: Statement;
  /** The asset blocks the protection, and can be switched off. */
  readonly isUrgent: boolean;
}

/** What one subject adds to a loan's view. */
export interface Part {
  readonly warnings: readonly Statement[];
  readonly topics: readonly Topic[];
}
