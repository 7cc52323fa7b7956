// What the voters read about the canceller.
import type { TimelockController } from "../../types/ethers-contracts/index.ts";
import type { Gate } from "./canceller-state.ts";
import { CANCELLER_ROLE } from "./existing-dao.ts";
import { addressOf, callOf } from "./plan.ts";

/** The end of a sentence, and below it the exact call that removes the gate. */
export function describeRemoval(timelock: TimelockController, canceller: string): string {
  const { to, data } = callOf(timelock, "revokeRole", [CANCELLER_ROLE, canceller]);

  return `a proposal that has only this call of revokeRole:\n\n    to ${to}\n    value 0\n    data ${data}`;
}

/** Markdown, for the description of the proposal that switches the gate on. */
export function describeGate({ dao, terms: { settings, limits }, canceller, timelock }: Gate): string {
  const address = addressOf(canceller);
  const describeClass = (name: string, fromBps: number, quorumBps: number): string =>
    `- From a risk of ${fromBps / 100} %, a proposal is ${name}, and needs ${quorumBps / 10_000} times the normal quorum.`;

  return `The DAO keeps its governor and its timelock. This proposal gives the contract RiskCanceller (${address}) the role CANCELLER_ROLE in the timelock.

## What the role allows

Breakwater's committee scores the risk of each new proposal within the first ${settings.scoreWindow} ${dao.unit} of its vote. The risk is the score plus the spread between the committee's members.

${describeClass("Elevated", settings.elevatedFrom, settings.elevatedQuorumBps)}
${describeClass("Strict", settings.strictFrom, settings.strictQuorumBps)}
- A proposal that gets no score in time is Strict too.

If a proposal passes but misses its raised quorum, anybody can have the canceller cancel it in the timelock. Somebody must do so within the timelock's delay of ${dao.delaySeconds} seconds, because the canceller adds no delay. Other voting apps still show the normal quorum.

## What the canceller can never do

- It cannot propose or execute anything, or move funds.
- It cannot cancel a proposal that reached its raised quorum. No setting can raise a quorum above ${limits.quorumBps / 10_000} times the normal one, or above ${limits.quorumShare / 100} % of all votes.
- It cannot cancel a proposal from before its activation, or an operation that another proposer scheduled.
- It cannot cancel a proposal that only switches parts of Breakwater off, or that only revokes its role.

## What it cannot prevent

Whoever can pass a proposal at the normal quorum can also remove the gate. The gate then costs an attacker a second proposal, which is public, and Breakwater's alerts warn of it.

## How to remove it

The normal quorum is always enough, whatever the committee does. Pass ${describeRemoval(timelock, address)}`;
}
