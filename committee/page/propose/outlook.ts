// What a proposer must know besides the effects: the votes needed, whether the account may propose, and prices in doubt.
import { ChainError } from "../../chain/errors.ts";
import { readOptionalViews } from "../../chain/views.ts";
import type { Transaction } from "../../drafts/draft.ts";
import type { ListedAsset } from "../../drafts/pool-calls.ts";
import { listDoubts } from "../../jobs/tripwires/types.ts";
import type { TripwiresState } from "../../jobs/tripwires/types.ts";
import { governorAbi } from "../../lib/abi.ts";
import type { Hex } from "../../lib/hex.ts";
import { printable } from "../../lib/words.ts";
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
    ? `This account may not propose: it has ${formatVotes(votes, decimals)} votes, and a proposer needs ${formatVotes(threshold, decimals)}. Delegate votes to it, or send the draft's link to a delegate.`
    : `The governor would refuse this proposal from this account, ${reasonOf(data)}.`;
}

const formatPrice = (usd: number): string =>
  `USD ${usd.toLocaleString("en-US", { maximumSignificantDigits: 4 })}`;

/** @param reopened the pool's own address stands for all of its assets */
export function warnOfReopening(
  pool: Hex,
  reopened: readonly ListedAsset[],
  tripwires: TripwiresState | undefined,
): string[] {
  const watched = tripwires?.assets.filter((one) => one.pool === pool) ?? [];
  const doubts = tripwires === undefined ? [] : listDoubts(tripwires).filter((one) => one.pool === pool);
  const isWhole = reopened.some(({ asset }) => asset === pool);
  const assets = isWhole && watched.length > 0 ? watched : reopened;

  return assets.flatMap(({ asset, name: symbol }) => {
    const name = printable(symbol);
    const doubt = doubts.find((one) => one.asset === asset || one.blindAssets?.includes(asset));
    const prices = doubt?.asset === asset ? doubt.prices : undefined;
    const harm = "Once it is reopened, anybody can borrow at that price.";

    if (prices !== undefined)
      return `The price of ${name} is still wrong: the pool takes ${formatPrice(prices.poolUsd)}, against ${formatPrice(prices.referenceUsd)} elsewhere. ${harm}`;
    if (doubt !== undefined)
      return `An alert on ${name} is still open, so its price may still be wrong. ${harm}`;

    const own = watched.find((one) => one.asset === asset);
    const isJudged =
      own !== undefined && !(own.isBlind ?? own.secondPrices === 0) && own.hasLostSources !== true;
    return isJudged
      ? []
      : `This node cannot tell whether the pool's price of ${name} is right: check it before the vote.`;
  });
}
