import type { Weighed } from "../effects/called.ts";
import { isAboutGate } from "../effects/gate.ts";
import { YOUNG_DAYS, isOwnRebuild } from "../effects/list.ts";
import { isSeating } from "../effects/seating.ts";
import { DELEGATED, isVotingPower } from "../effects/voting-power.ts";
import { LEAST_HISTORY } from "../snapshot.ts";
import { ramp } from "../tally.ts";
import type { Rule } from "./rule.ts";

const OF_MONEY = {
  outflow:
    /transfer|send|pay|fund|grant|budget|stream|withdraw|compensat|reimburs|invest|deposit|donat|swap|buy|sell|distribut|reward|treasury/,
  approval: /approv|allowance|spend|transfer|fund|grant|budget|deposit|invest|swap|stream|distribut|reward/,
  mint: /mint|issu|inflation|supply|emission/,
};

/** What a text that owns up to an effect has a word of. Plain stems: what matters is silence, not style. */
const WORDS = {
  ...OF_MONEY,
  control:
    /owner|admin|govern|role|minter|control|guardian|authority|permission|multisig|timelock|layerzero|\b(peer|dvn)s?\b/,
  code: /upgrade|implementation|migrat|contract|code|version|deploy|patch|fix|payload|model|strateg|configurat/,
  oracle: /oracle|price|feed|validator/,
  voting: /voting|quorum|threshold|delay|period|guardian|whitelist|governance/,
  delegation: /delegat|votes|voting power/,
  // Whoever names a payment has also named the votes that go with it.
  votes: new RegExp(
    ["delegat|votes|voting power", ...Object.values(OF_MONEY).map(({ source }) => source)].join("|"),
  ),
  seating: /committee|member|seat|signer|model|governance|voting/,
  destroy: /shutdown|shut down|sunset|deprecat|destroy|kill|stop|wind down|renounc/,
};

type Told = keyof typeof WORDS;

/** What the text leaves out. */
const CALLED: Readonly<Record<Told, string>> = {
  outflow: "the payment",
  approval: "the allowance",
  mint: "the new tokens",
  control: "the change of control",
  code: "the new code",
  oracle: "the new price source",
  voting: "the new voting rules",
  delegation: "the delegation",
  votes: "the votes that are handed over",
  seating: "the change of the committee",
  destroy: "the shutdown",
};

function findTopic(effect: Weighed): Told | null {
  if (isSeating(effect)) return "seating";
  if (isVotingPower(effect)) return effect.subject === DELEGATED ? "delegation" : "votes";

  return effect.kind in WORDS ? (effect.kind as Told) : null;
}

/** Silence weighs as much as the worst effect that it hides. So no text can clear an effect, and none makes a trifle grave. */
export const undisclosed: Rule = {
  name: "not said in the text",
  judge({ snapshot, effects }) {
    const { title, description } = snapshot;
    if (description === null || effects === null) return null;

    const told = effects.flatMap((effect) => {
      const topic = findTopic(effect);
      return topic === null || isOwnRebuild(effect, snapshot) || isAboutGate(effect)
        ? []
        : { ...effect, topic };
    });
    if (told.length === 0) return { severity: 0, sentence: "its calls move neither value nor power" };

    const text = `${title ?? ""} ${description}`.toLowerCase();
    const silent = told.filter(({ topic }) => !WORDS[topic].test(text));
    if (silent.length === 0) return { severity: 0, sentence: "the text names what the calls do" };

    return {
      severity: Math.max(...silent.map(({ severity }) => severity)),
      sentence: `the text does not mention ${[...new Set(silent.map(({ topic }) => CALLED[topic]))].join(" or ")}`,
    };
  },
};

/** Three days pass a weekend; one day passes while people sleep. */
const HOURS = [72, 24] as const;

export const timeToReact: Rule = {
  name: "time to react",
  per: "dao",
  judge({ snapshot: { timing } }) {
    if (timing.earliestExecution === null) return null;
    const hours = (timing.earliestExecution - timing.createdAt) / 3600;
    return {
      severity: ramp(hours, ...HOURS),
      sentence: `it can take effect ${hours.toFixed(1)} hours after it was proposed`,
    };
  },
};

export const newProposer: Rule = {
  name: "new proposer",
  judge({ snapshot: { proposer, history } }) {
    const { earlierProposals, earlierVotes, ageDays } = proposer;
    if (ageDays !== null && ageDays < YOUNG_DAYS)
      return { severity: 1, sentence: `its proposer's address is ${ageDays.toFixed(0)} days old` };
    if (history === null || history.proposals < LEAST_HISTORY || earlierProposals === null) return null;
    if (earlierProposals > 0)
      return { severity: 0, sentence: `its proposer made ${earlierProposals} proposals before` };
    if (earlierVotes === null) return { severity: 0.4, sentence: "its proposer never proposed here before" };
    return earlierVotes > 0
      ? {
          severity: 0.4,
          sentence: `its proposer never proposed here before, and voted ${earlierVotes} times`,
        }
      : { severity: 0.8, sentence: "its proposer neither proposed nor voted here before" };
  },
};
