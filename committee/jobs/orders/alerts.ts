import type { Outbox } from "../../alerts/outbox.ts";
import { isOpen } from "../../consensus/orders/approvals.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Logger } from "../../lib/logger.ts";
import type { Standing } from "./standing.ts";

export interface AlertDeps {
  readonly member: number;
  readonly outbox: Pick<Outbox, "add" | "open">;
  readonly log: Pick<Logger, "warn">;
}

/** Alerts once about an open order, and ends the alert with the order. The outbox remembers what an earlier run has told. */
export function tellStanding(standing: Standing, deps: AlertDeps): void {
  const { status, counted, view, txHash } = standing;
  const { id: order, state, signers, summary, progress } = status;
  if (!isOpen(status)) {
    endAlert(order, { outcome: state, txHash }, `for ${standing.assetName} has ended. ${progress}`, deps);
    return;
  }
  if (deps.outbox.open.some(({ fields }) => fields.order === order)) return;

  // Who has signed need not be called.
  const isUrgent = !signers.includes(deps.member);
  const command = `npx breakwater approve-pause --config node.json ${order}`;
  const text = `${summary} ${isUrgent ? "To read and approve it" : "The other operators approve it with"}: ${command}`;
  const proposer = counted.find(({ isProposal }) => isProposal)?.signature.member;

  tell(
    "order.proposed",
    { order, pool: view.market.target, asset: view.market.asset, proposer, isUrgent },
    text,
    deps,
  );
}

/** The end repeats the fields by which a pager knows the alert. */
export function endAlert(order: Hex, about: object, sentence: string, deps: AlertDeps): void {
  const told = deps.outbox.open.find(({ fields }) => fields.order === order);
  if (told === undefined) return;

  const { pool, asset, isUrgent } = told.fields;
  tell(
    "order.ended",
    { order, pool, asset, isUrgent, ...about },
    `The emergency order ${order} ${sentence}`,
    deps,
  );
}

function tell(event: string, about: object, text: string, { log, outbox }: AlertDeps): void {
  log.warn({ event, ...about }, text);
  outbox.add(event, about, text);
}
