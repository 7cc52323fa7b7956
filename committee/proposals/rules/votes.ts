import { castFor, forShare, lastTurn, logRamp, passes, ramp, ratio, sum, tally, topShare } from "../tally.ts";
import { LEAST_HISTORY } from "../snapshot.ts";
import type { ProposalSnapshot, ProposalVote } from "../snapshot.ts";
import { distanceTo, voteFeatures } from "../usual-votes.ts";
import { percent } from "./rule.ts";
import type { Finding, Rule } from "./rule.ts";

/** Of the votes for it, what their casters did not have before; null where it was not looked up for all of them. */
function movedShare(
  votes: readonly ProposalVote[] | null,
  then: "weightBefore" | "weightAfter",
): number | null {
  const cast = castFor(votes ?? []);
  if (cast.length === 0 || cast.some((vote) => vote[then] === null)) return null;
  return forShare(cast, (vote) => {
    const held = vote[then] ?? 0n;
    return held < vote.weight ? vote.weight - held : 0n;
  });
}

/** A tenth of the votes changes hands in any busy month; half of them decides alone. */
const MOVED = [0.1, 0.5] as const;

/** Half of what the quorum needs, to all of it: from there on new power decides without anybody's help. */
const OF_QUORUM = [0.5, 1] as const;

const span = ({ freshBlocks }: ProposalSnapshot["power"]): string =>
  `${freshBlocks === null ? "shortly" : `in the ${freshBlocks.toLocaleString("en-US")} blocks`} before voting opened`;

/** Of the votes that were cast. */
function freshVotes({ votes, power }: ProposalSnapshot): Finding | null {
  const share = movedShare(votes, "weightBefore");
  if (share === null) return null;
  return {
    severity: ramp(share, ...MOVED),
    sentence: `${percent(share)} of the votes for it were acquired ${span(power)}`,
  };
}

/** Of the power that stands ready, before anybody votes with it. */
function freshHolders({ power }: ProposalSnapshot): Finding | null {
  if (power.holders === null || power.quorum === null || power.quorum === 0n) return null;
  const gained = power.holders.filter(({ weight, weightBefore }) => weight > weightBefore);
  const fresh = sum(gained.map(({ weight, weightBefore }) => weight - weightBefore));
  const share = ratio(fresh, power.quorum);
  return {
    severity: ramp(share, ...OF_QUORUM),
    sentence: `${percent(share)} of the votes needed for a quorum changed hands ${span(power)}`,
  };
}

export const freshPower: Rule = {
  name: "fresh voting power",
  judge({ snapshot }) {
    const found = [freshVotes(snapshot), freshHolders(snapshot)].filter((finding) => finding !== null);
    return found.toSorted((a, b) => b.severity - a.severity)[0] ?? null;
  },
};

export const borrowedPower: Rule = {
  name: "borrowed voting power",
  judge({ snapshot: { votes } }) {
    const share = movedShare(votes, "weightAfter");
    if (share === null) return null;
    return {
      severity: ramp(share, ...MOVED),
      sentence: `${percent(share)} of the votes for it were given up soon after they were cast`,
    };
  },
};

/** From a quarter of the votes for it to three quarters. */
const STRANGERS = [0.25, 0.75] as const;

export const unknownDeciders: Rule = {
  name: "strangers decide",
  judge({ snapshot }) {
    const { votes, history, power } = snapshot;
    if (votes === null || history === null || history.proposals < LEAST_HISTORY) return null;
    const cast = castFor(votes);
    if (cast.length === 0 || cast.some(({ earlierVotes }) => earlierVotes === null)) return null;
    const share = forShare(cast, ({ earlierVotes, weight }) => (earlierVotes === 0 ? weight : 0n));
    const familiar = votes.filter(({ support, earlierVotes }) => support !== "for" || earlierVotes !== 0);
    const decide = passes(tally(votes), power.quorum) && !passes(tally(familiar), power.quorum);
    return {
      severity: ramp(share, ...STRANGERS) * (decide ? 1 : 0.5),
      sentence: `${percent(share)} of the votes for it come from addresses that never voted here before${decide ? ", and without them it does not pass" : ""}`,
    };
  },
};

/** A majority of the votes for it in one hand, to all of them. */
const LARGEST = [0.5, 0.95] as const;
/** Five hands hold most of the votes in many DAOs: only next to all of them says something, and half as much. */
const FIVE_LARGEST = [0.9, 1] as const;

export const concentration: Rule = {
  name: "concentration",
  judge({ snapshot: { votes } }) {
    if (votes === null || castFor(votes).length === 0) return null;
    const [one, five] = [topShare(votes, 1), topShare(votes, 5)];
    return {
      severity: Math.max(ramp(one, ...LARGEST), ramp(five, ...FIVE_LARGEST) / 2),
      sentence: `the largest voter cast ${percent(one)} of the votes for it, the five largest ${percent(five)}`,
    };
  },
};

/** The last quarter of the voting period. */
const LATE = [0.75, 1] as const;

export const lateSwing: Rule = {
  name: "late swing",
  judge({ snapshot }) {
    if (snapshot.votes === null || snapshot.votes.length === 0) return null;
    const turn = lastTurn(snapshot);
    if (turn === null) return { severity: 0, sentence: "it does not pass, so that nothing swung" };
    const from = turn.wasAgainst ? "the votes against it led" : "it lacked its quorum";
    return {
      severity: ramp(turn.at, ...LATE) * (turn.wasAgainst ? 1 : 0.5),
      sentence: `until ${percent(turn.at)} of the voting period ${from}`,
    };
  },
};

/** Voters as a share of the DAO's usual number: half of them to a tenth. */
const USUAL = [0.5, 0.1] as const;

export const thinTurnout: Rule = {
  name: "thin turnout",
  judge({ snapshot: { votes, history, observedAt, timing } }) {
    if (votes === null || votes.length === 0 || history === null) return null;
    if (history.proposals < LEAST_HISTORY || history.medianVoters === 0 || observedAt < timing.voteEnd)
      return null;
    return {
      severity: logRamp(votes.length / history.medianVoters, ...USUAL),
      sentence: `${votes.length} voted, where ${history.medianVoters} do in the median`,
    };
  },
};

export const unusualVote: Rule = {
  name: "unusual vote",
  judge({ snapshot, usual }) {
    const over = snapshot.observedAt >= snapshot.timing.voteEnd;
    const features = usual === null || !over ? null : voteFeatures(snapshot);
    if (usual === null || features === null) return null;
    const distance = distanceTo(usual, features);
    return {
      severity: ramp(distance, usual.tenth, usual.hundredth),
      sentence: `its shares, voters and course lie ${distance.toFixed(1)} from the usual vote, where a tenth of benign votes lie beyond ${usual.tenth.toFixed(1)}`,
    };
  },
};
