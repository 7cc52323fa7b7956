// The quorums of the three risk classes, in votes.
import { formatUnits } from "ethers";
import { readOptionalView } from "../../chain/views.ts";
import { votesAbi } from "../../lib/abi.ts";
import { readNormalQuorum } from "./canceller.ts";
import type { Dao } from "./dao.ts";
import { readPower } from "./snapshot.ts";

export const ONE_BPS = 100_00n;

export type RiskClass = "Low" | "Elevated" | "Strict";
export type Quorums = Readonly<Record<RiskClass, bigint>>;

/** What a gate raises a quorum from. */
export interface QuorumBase {
  readonly normal: bigint;
  readonly allVotes: bigint;
}

/** As the parameters or a contract give them. */
export interface QuorumTerms {
  readonly settings: Readonly<Record<"elevatedQuorumBps" | "strictQuorumBps", number | bigint>>;
  readonly limits: { readonly quorumShare: number | bigint };
}

/** As `RiskClasses.raisedQuorum` computes them. */
export function toQuorums({ normal, allVotes }: QuorumBase, { settings, limits }: QuorumTerms): Quorums {
  const ceiling = (allVotes * BigInt(limits.quorumShare)) / ONE_BPS;
  const raise = (bps: number | bigint): bigint => {
    const raised = (normal * BigInt(bps)) / ONE_BPS;
    const capped = raised < ceiling ? raised : ceiling;

    return capped > normal ? capped : normal;
  };

  return {
    Low: normal,
    Elevated: raise(settings.elevatedQuorumBps),
    Strict: raise(settings.strictQuorumBps),
  };
}

/** Of a vote with this snapshot, by default the latest. Null where the governor or its token does not say. */
export async function readQuorumBase(dao: Dao, voteStart = dao.times.now - 1n): Promise<QuorumBase | null> {
  const [normal, { totalSupply }] = await Promise.all([
    readNormalQuorum(dao.config.governor, voteStart, dao.at),
    readPower({ id: 0n, voteStart }, null, dao),
  ]);

  return normal === null || totalSupply == null ? null : { normal, allVotes: BigInt(totalSupply) };
}

/** A token without decimals, such as an NFT, has whole votes. */
export const readVoteDecimals = async ({ token, at }: Dao): Promise<number> =>
  Number((token && (await readOptionalView(votesAbi.at(token).decimals(), at))) ?? 0n);

/** Rounded down, so that a turnout just below a round quorum does not look equal to it. */
export function formatVotes(votes: bigint, decimals: number): string {
  const [whole = "0", fraction = ""] = formatUnits(votes, decimals).split(".");
  const shown = (whole === "0" ? fraction : fraction.slice(0, whole.length > 3 ? 0 : 2)).replace(/0+$/, "");

  return `${BigInt(whole).toLocaleString("en")}${shown === "" ? "" : `.${shown}`}`;
}

export const describeQuorums = ({ Low, Elevated, Strict }: Quorums, decimals: number): string =>
  `a Low proposal needs ${formatVotes(Low, decimals)} votes, an Elevated one ${formatVotes(Elevated, decimals)}, ` +
  `and a Strict one ${formatVotes(Strict, decimals)}`;

/**
 * Why no class needs more than the normal quorum; null if one does.
 * @param section The key of the parameters that has these terms.
 */
export function explainUnraised(base: QuorumBase, terms: QuorumTerms, section: string): string | null {
  if (toQuorums(base, terms).Strict > base.normal) return null;

  const { strictQuorumBps } = terms.settings;
  if ((base.normal * BigInt(strictQuorumBps)) / ONE_BPS <= base.normal)
    return `${section}.risk.strictQuorumBps (${strictQuorumBps}) adds no vote to the normal quorum, which 20000 would double`;

  const share = Number(terms.limits.quorumShare);
  return `${section}.limits.quorumShareBps (${share}) caps every quorum at ${share / 100} % of all votes, which the normal quorum reaches already`;
}
