import { RAISE_FEE_CAP } from "../../chain/fee-cap.ts";

type Explanations = Readonly<Record<string, (names: string) => string>>;

/** Holdups that no fee overcomes. A loan with one is quoted again only after a rest. */
const LASTING = {
  AssetStopped: () => "one of its assets is frozen, paused or disabled",
  LtvZero: (names) =>
    `Aave lets no collateral leave before ${names}, whose LTV is 0, and the terms do not let a keeper take that`,
  GracePeriod: () => "the pool is in a grace period",
  Alert: (names) => `a tripwire has tripped on ${names || "one of its assets"}`,
  NoRoute: (names) =>
    `no route sells ${names}, and the keeper has no capital that may buy it: see "deleverager.router" and "deleverager.capital"`,
  CapitalLimit: (names) =>
    `no route sells ${names}, and the keeper has bought as much of it as it may, counted at cost: sell some, or raise "deleverager.capital"`,
  UnknownCost: (names) =>
    `no route sells ${names}, and the keeper buys no more because the endpoint does not show what its ${names} cost: move that out of its account, or use an endpoint with older logs and state`,
  NoLiquidity: (names) =>
    `the pool has too little ${names} to pay out: the keeper's own tokens can replace a flash loan, but not a withdrawal`,
  FlashLoansOff: (names) =>
    `the pool has switched off flash loans of ${names}: send the keeper ${names} of its own to repay with`,
  Failed: (names) => `its repayment fails in the simulation (${names})`,
  Unread: () => "the deleverager cannot quote it",
} satisfies Explanations;

/** Limits of the keeper that no fee overcomes either, but that may be gone in the next block. */
const LIMITS = {
  FeeCap: () =>
    `its repayment does not fit the endpoint's cap on fees at today's price of gas: ${RAISE_FEE_CAP}`,
  FailureBudget: () =>
    `failed repayments have used up the gas that the keeper may risk on it, so it is tried only now and then, if at all: look for deleverager.undone in the log, or raise "deleverager.failureGasPerHour"`,
} satisfies Explanations;

const ONLY_IN_BATCH = "its fee pays for the gas only in a batch with other loans, and that batch";

/** Small loans share the gas of a transaction. These limits of the keeper allow no batch that is large enough to pay. */
const BATCH_LIMITS = {
  BatchOverFeeCap: () => `${ONLY_IN_BATCH} does not fit the endpoint's cap on fees: ${RAISE_FEE_CAP}`,
  BatchOverBalance: () =>
    `${ONLY_IN_BATCH} could cost more than the keeper's account holds: send it some of the chain's currency`,
  BatchOverBudget: () =>
    `${ONLY_IN_BATCH} would put more gas at risk than the keeper may: raise "deleverager.failureGasPerHour"`,
} satisfies Explanations;

/** Holdups that end as the loan falls and its fee rises. */
const UNPAID = {
  Price: (names) => `the exchange pays too little for ${names}`,
  TooSmall: () => "its fee does not pay for the gas",
} satisfies Explanations;

/** The loan has nothing in its way but the keeper's other work. */
const QUEUED = {
  Unquoted: () => "it waits for its turn to be quoted, behind other due loans",
  Crowded: () => "other due loans have taken the transaction's gas or the exchange's depth",
  NoExecutor: () => "the keeper has not created its executor yet",
} satisfies Explanations;

const EXPLANATIONS = { ...LASTING, ...LIMITS, ...BATCH_LIMITS, ...UNPAID, ...QUEUED };

/** Why a due loan is not repaid. */
export interface Holdup {
  /** NotDue: the loan is healthy, or its owner has withdrawn consent. */
  readonly reason: keyof typeof EXPLANATIONS | "NotDue";
  /** The assets that it concerns, or the error. */
  readonly names: readonly string[];
}

export const isLasting = ({ reason }: Holdup): boolean => reason in LASTING || reason === "NotDue";
export const isBlocking = ({ reason }: Holdup): boolean =>
  reason in LASTING || reason in LIMITS || reason in BATCH_LIMITS;
export const isDueToFeeCap = ({ reason }: Holdup): boolean =>
  reason === "FeeCap" || reason === "BatchOverFeeCap";
export const isUnpaid = ({ reason }: Holdup): boolean => reason in UNPAID;

/** @param holdup null for a loan that is in the keeper's transaction */
export function explainHoldup(holdup: Holdup | null): string {
  if (holdup === null || holdup.reason === "NotDue")
    return "the keeper has got no repayment of it into a block: check its gas money and the endpoints that it sends to";

  const explain: Explanations[string] = EXPLANATIONS[holdup.reason];
  return explain(holdup.names.join(" and "));
}
