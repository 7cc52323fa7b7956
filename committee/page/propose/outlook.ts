// What a proposer must know besides the effects: the votes needed, and whether the account may propose.
import { ChainError } from "../../chain/errors.ts";
import { readOptionalViews } from "../../chain/views.ts";
import type { Transaction } from "../../proposing/new-proposal.ts";
import { governorAbi } from "../../lib/abi.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Dao } from "../../proposals/chain/dao.ts";
import { askAt } from "../../proposals/chain/governors/table.ts";
import { formatVotes, readQuorumBase, readVoteDecimals, toQuorums } from "../../proposals/chain/quorums.ts";
import { readPower } from "../../proposals/chain/votes.ts";
import { reasonOf } from "../../proposals/score.ts";
import type { Preview } from "./types.ts";

/** `GovernorUnexpectedProposalState` */
const WAS_PROPOSED = "0x31b75e4d";

export async function readNeeds(dao: Dao): Promise<Preview["needs"]> {
  const gate = governorAbi.at(
    dao.cancellers.find(({ isRetired }) => !isRetired)?.address ?? dao.config.governor,
  );
  const [base, decimals, [settings, limits]] = await Promise.all([
    readQuorumBase(dao),
    readVoteDecimals(dao),
    readOptionalViews([gate.riskSettings(), gate.riskLimits()], dao.at),
  ]);
  if (base === null) return null;

  const normal = String(base.normal);
  if (settings === null || limits === null) return { decimals, normal, byClass: null };

  const { Elevated, Strict } = toQuorums(base, { settings, limits });
  const byClass = {
    Low: { votes: normal, extraDelaySeconds: 0 },
    Elevated: { votes: String(Elevated), extraDelaySeconds: Number(settings.elevatedDelay) },
    Strict: { votes: String(Strict), extraDelaySeconds: Number(settings.strictDelay) },
  };
  return { decimals, normal, byClass };
}

/** Tries the very transaction, so that every rule of the governor counts. Null if it goes through. */
export async function findRefusal(transaction: Transaction, from: Hex, dao: Dao): Promise<string | null> {
  const { reader, blockHash, signal } = dao.at;

  try {
    await reader.send("eth_call", [{ from, ...transaction }, { blockHash }], signal);
    return null;
  } catch (error) {
    if (!(error instanceof ChainError) || error.code !== "CALL_REVERTED") throw error;

    const data = error.data["data"];
    return explainRefusal(typeof data === "string" ? (data as Hex) : "0x", from, dao);
  }
}

async function explainRefusal(data: Hex, from: Hex, dao: Dao): Promise<string> {
  if (data.startsWith(WAS_PROPOSED)) return "The same proposal was made before: change its text.";

  const [[terms], votes, decimals] = await Promise.all([
    dao.kind.readTerms(dao.config.governor, askAt(dao.at)),
    readPower(from, "now", dao),
    readVoteDecimals(dao),
  ]);
  const threshold = terms?.threshold ?? null;

  return votes !== null && threshold !== null && votes < threshold
    ? `This account may not propose: it has ${formatVotes(votes, decimals)} votes, and a proposer needs ${formatVotes(threshold, decimals)}. Delegate votes to it, or send the proposal's link to a delegate.`
    : `The governor would refuse this proposal from this account, ${reasonOf(data)}.`;
}
