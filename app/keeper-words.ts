import type { DelayCause, ServiceGap, Stoppage } from "../committee/jobs/deleverager/service.ts";
import { listNames } from "./format.ts";

type Cause = DelayCause | Exclude<ServiceGap["reason"], "Blocked" | "Overdue">;

const ONLY_IN_BATCH = "the fee pays for the gas only in a batch with other loans, and that batch";

const CAUSES: Readonly<Record<Cause, (names: string) => string>> = {
  NoRoute: (names) => `it knows no way to sell ${names || "the collateral"} at a price that the fee covers`,
  NoLiquidity: (names) => `the pool cannot lend or pay out enough ${names || "of its assets"} now`,
  FlashLoansOff: (names) => `the pool has switched off flash loans of ${names || "the debt"}`,
  TooSmall: () => "the fee is too small for the gas",
  Alert: (names) => `a check of this node has raised an alert on ${names || "one of its assets"}`,
  AssetStopped: () => "one of the loan's assets is frozen, paused or switched off",
  LtvZero: (names) => `${names || "a collateral"} has an LTV of 0, and has to leave first`,
  GracePeriod: () => "the pool gives a grace period",
  Failed: () => "the repayment fails in the keeper's simulation",
  Unread: () => "the contract gives no quote for it",
  Price: (names) => `the exchange pays too little for ${names || "the collateral"}`,
  FeeCap: () => "gas is so dear that its endpoint refuses the transaction",
  FailureBudget: () => "failed repayments have used up the gas that it may risk in an hour",
  BatchOverFeeCap: () => `${ONLY_IN_BATCH} exceeds its endpoint's cap on fees`,
  BatchOverBalance: () => `${ONLY_IN_BATCH} could cost more than its account holds`,
  BatchOverBudget: () => `${ONLY_IN_BATCH} takes more gas than it may risk`,
  Unquoted: () => "many other loans are due, and this one waits for its turn",
  Crowded: () => "other due loans have taken its transactions' gas or the exchange's depth",
  NoExecutor: () => "it has not deployed its contract yet",
  Unmined: () => "its transactions get into no block, or fail there",
};

const STOPPAGES: Readonly<Record<Stoppage, string>> = {
  Starting: "It has not read the loans yet.",
  Failing: "Its last attempts ended in errors.",
  Behind: "It has not looked at the newest blocks.",
  ChainStalled: "The node gets no new blocks, so what this page shows may be old too.",
  DryRun: "It only simulates, and sends nothing.",
  NoGasMoney: "It cannot pay for gas.",
  NoRouter: "It knows no exchange to sell on.",
  FeeCap: "Gas is so dear that even one transaction exceeds its endpoint's cap on fees.",
  TipLimit: "Its endpoint takes no transaction at a tip that it may pay.",
  Unmined: "Its transactions get into no block.",
  FailureBudget: "Failed repayments have used up the gas that it may risk in an hour.",
};

/** Older recordings name no stoppage. */
export const describeStoppage = (stoppage: Stoppage | undefined): string =>
  `This node's keeper is not working now.${stoppage === undefined ? "" : ` ${STOPPAGES[stoppage]}`}`;

export function describeGap({ reason, cause = "Unmined", names }: ServiceGap): string {
  const explain = (why: Cause): string => CAUSES[why](listNames(names));

  if (reason === "Blocked")
    return `This loan is due, and this node's keeper cannot repay it: ${explain(cause)}.`;
  if (reason === "Overdue")
    return `This loan has been due for over a minute, and this node's keeper has not repaid it: ${explain(cause)}.`;
  return `This node's keeper would not repay this loan: ${explain(reason)}.`;
}
