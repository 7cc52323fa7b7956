import {
  castFor,
  forShare,
  larger,
  lastTurn,
  logRamp,
  measureQuorum,
  passes,
  ramp,
  ratio,
  sum,
  tally,
  topShare,
} from "../tally.ts";
import { LEAST_HISTORY } from "../snapshot.ts";
import type { ProposalSnapshot, ProposalVote } from "../snapshot.ts";
import { distanceTo, voteFeatures } from "../usual-votes.ts";
import { percent } from "./rule.ts";
import type { Finding, Rule } from "./rule.ts";

/** The part of a vote that its caster did not have at another time. */
const countMoved = ({ weight }: ProposalVote, held: bigint): bigint => larger(0n, weight - held);

/**
 * The votes for it that their casters did not have at another time, as a share of the quorum. Null where that was looked up
 * for none of them: one vote that is too recent for an answer must not hide the others.
 */
function movedShare({ votes, power }: ProposalSnapshot, then: "weightBefore" | "weightAfter"): number | null {
  const quorum = measureQuorum(power);
  const moved = castFor(votes ?? []).flatMap((vote) =>
    vote[then] === null ? [] : countMoved(vote, vote[then]),
  );

  return quorum === null || moved.length === 0 ? null : ratio(sum(moved), quorum);
}

/** A tenth of a quorum changes hands in any busy month; half of it can decide. */
const MOVED = [0.1, 0.5] as const;

/** Half of what the quorum needs, to all of it: from there on new power decides without anybody's help. */
const OF_QUORUM = [0.5, 1] as const;

/**
 * Honest votes are often concentrated, late or few. So a rule about the pattern of a vote counts only as far as votes that are
 * not known to be long held could carry it.
 */
function weighByDoubt(rule: Rule): Rule {
  const countDoubtful = (vote: ProposalVote): bigint =>
    larger(countMoved(vote, vote.weightBefore ?? 0n), countMoved(vote, vote.weightAfter ?? vote.weight));

  return {
    ...rule,
    judge(proposal) {
      const { votes, power } = proposal.snapshot;
      const finding = rule.judge(proposal);
      const quorum = measureQuorum(power);
      if (finding === null || quorum === null) return null;

      const cast = castFor(votes ?? []);
      const severity = finding.severity * ramp(ratio(sum(cast.map(countDoubtful)), quorum), ...OF_QUORUM);
      const isAgeUnread = severity > 0 && cast.some(({ weightBefore }) => weightBefore === null);

      return {
        severity,
        sentence: `${finding.sentence}${isAgeUnread ? "; how long the votes had been held was not read" : ""}`,
      };
    },
  };
}

const span = ({ freshBlocks }: ProposalSnapshot["power"]): string =>
  `${freshBlocks === null ? "shortly" : `in the ${freshBlocks.toLocaleString("en-US")} blocks`} before voting opened`;

/** Of the votes that were cast. */
function freshVotes(snapshot: ProposalSnapshot): Finding | null {
  const share = movedShare(snapshot, "weightBefore");
  if (share === null) return null;
  return {
    severity: ramp(share, ...MOVED),
    sentence: `votes for it that make ${percent(share)} of a quorum were acquired ${span(snapshot.power)}`,
  };
}

/** Of the power that stands ready, as far as it was not cast against the proposal. */
function freshHolders({ power, votes }: ProposalSnapshot): Finding | null {
  const quorum = measureQuorum(power);
  if (power.holders === null || quorum === null) return null;

  const against = new Map(
    votes?.flatMap(({ voter, support, weight }) => (support === "against" ? [[voter, weight]] : [])),
  );
  const fresh = sum(
    power.holders.map(({ holder, weight, weightBefore }) =>
      larger(0n, weight - larger(weightBefore, against.get(holder) ?? 0n)),
    ),
  );
  const share = ratio(fresh, quorum);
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
  judge({ snapshot }) {
    const share = movedShare(snapshot, "weightAfter");
    if (share === null) return null;
    return {
      severity: ramp(share, ...MOVED),
      sentence: `votes for it that make ${percent(share)} of a quorum were given up soon after they were cast`,
    };
  },
};

/** From a quarter of the votes for it to three quarters. */
const STRANGERS = [0.25, 0.75] as const;

export const unknownDeciders: Rule = weighByDoubt({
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
});

/** A majority of the votes for it in one hand, to all of them. */
const LARGEST = [0.5, 0.95] as const;
/** Five hands hold most of the votes in many DAOs: only next to all of them says something, and half as much. */
const FIVE_LARGEST = [0.9, 1] as const;

export const concentration: Rule = weighByDoubt({
  name: "concentration",
  judge({ snapshot: { votes } }) {
    if (votes === null || castFor(votes).length === 0) return null;
    const [one, five] = [topShare(votes, 1), topShare(votes, 5)];
    return {
      severity: Math.max(ramp(one, ...LARGEST), ramp(five, ...FIVE_LARGEST) / 2),
      sentence: `the largest voter cast ${percent(one)} of the votes for it, the five largest ${percent(five)}`,
    };
  },
});

/** The last quarter of the voting period. */
const LATE = [0.75, 1] as const;

export const lateSwing: Rule = weighByDoubt({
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
});

/** Voters as a share of the DAO's usual number: half of them to a tenth. */
const USUAL = [0.5, 0.1] as const;

export const thinTurnout: Rule = weighByDoubt({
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
});

export const unusualVote: Rule = weighByDoubt({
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
});
