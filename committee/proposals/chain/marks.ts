// What a governor's events record of a proposal for its readers: its stages, and the reasons of its voters. No score uses it.
import { id } from "ethers";
import type { RawLog } from "../../chain/logs.ts";
import { fromHex, lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Fields, GovernorEvent, Mark, Stage } from "./governors/events.ts";

/** A node keeps every reason of a governor in memory. */
const MOST_REASON_BYTES = 2_000;

/** Each begins with the proposal's id. */
const STAGES: ReadonlyMap<string, Stage> = new Map([
  [id("ProposalQueued(uint256,uint256)"), "queued"],
  [id("ProposalExecuted(uint256)"), "executed"],
  [id("ProposalCanceled(uint256)"), "canceled"],
]);

function shorten(reason: string): string {
  const bytes = fromHex(reason);
  const text = bytes.subarray(0, MOST_REASON_BYTES).toString("utf8").trim();

  return bytes.length > MOST_REASON_BYTES ? `${text}…` : text;
}

export function findMark(log: RawLog, { at, proposal, vote }: GovernorEvent, fields?: Fields): Mark | null {
  const locate = (proposalId: bigint) => ({
    proposalId,
    blockNumber: at.blockNumber,
    txHash: log.transactionHash as Hex,
  });
  if (proposal !== undefined) return { ...locate(proposal.id), stage: "proposed" };

  const reason = typeof fields?.["reason"] === "string" ? shorten(fields["reason"]) : "";
  // Anybody can cast any number of votes without weight.
  if (vote !== undefined)
    return reason === "" || vote.weight === 0n ? null : { ...locate(vote.proposalId), vote, reason };

  const [topic = "", first = log.data.slice(0, 66)] = log.topics;
  const stage = STAGES.get(lowerHex(topic));
  return stage === undefined || first.length !== 66 ? null : { ...locate(BigInt(first)), stage };
}
