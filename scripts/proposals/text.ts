import {
  UNKNOWN_GATE,
  conditionInWords,
  describeKnownShare,
  printable,
  sentence,
  usd,
  verdictOf,
  withRiskNames,
} from "../../committee/lib/words.ts";
import type { Review } from "./reviewer.ts";

export { verdictOf };

/** The end of a sentence, with every record that an exempt proposal still needs. */
function describeRecording(exemptions: NonNullable<Review["exemptions"]>): string {
  const what =
    exemptions.length === 1 ? "this transaction" : `all of these ${exemptions.length} transactions`;
  const calls = exemptions.map(({ to, data }) => `to ${to}, data ${data}`);

  return `once somebody sends ${what}: ${calls.join("; ")}`;
}

function gateOf({ risk, cancel, exemptions, isGateUnknown }: Review): string[] {
  if (isGateUnknown) return [`${UNKNOWN_GATE} Name --canceller, or read all of the governor's events.`];
  if (risk === null) return [];

  const recording = exemptions && describeRecording(exemptions);
  if (recording !== undefined && cancel === undefined) return [`The gate exempts its calls ${recording}`];
  if (risk.reason === "exempt") return ["The gate exempts its calls: it passes without a score."];
  return [
    `The gate has it as ${risk.class}${risk.isFinal ? "" : ", until a score fixes its class"}.`,
    ...(cancel === undefined || risk.class === "Low"
      ? []
      : [
          "The governor shows only its normal quorum. Anybody can cancel the proposal if it misses the gate's.",
        ]),
    ...(recording === undefined ? [] : [`Another canceller exempts its calls ${recording}`]),
  ];
}

function votesOf({ id, state, tally }: Review): string[] {
  const whole = (votes: string): string =>
    (BigInt(votes) / 10n ** BigInt(tally.decimals)).toLocaleString("en-US");
  const unknown = state === "pending" || tally.isUnknown ? "" : "; the quorum is not known";
  const needed = tally.needed === null ? unknown : `; the quorum is ${whole(tally.needed)}`;
  const stage = state === "unknown" ? "Its state is not known" : `It is ${state}`;
  const count = tally.isUnknown
    ? "the governor does not tell its votes"
    : `${whole(tally.for)} votes for, ${whole(tally.against)} against`;
  return id === "draft" ? [] : [`${stage}: ${count}${needed}.`];
}

/** Calls that are listed one by one. */
const MOST_CALLS = 40;

function sectionsOf(vote: Review): readonly (readonly [string, readonly string[]])[] {
  const { does, why, unchecked, conditions = [], warnings = [], notKnownYet = [], loans, calls } = vote;
  const room = (loans ?? []).map(({ pool, loans: count, dueLoans, borrowableUsd, knownBps }) => {
    const due = `Loans of ${pool} that could be liquidated at once: ${dueLoans} of ${count}.`;
    if (borrowableUsd === undefined) return `${due}${describeKnownShare(knownBps)}`;

    const change =
      borrowableUsd === 0
        ? "as much as now"
        : `${usd(Math.abs(borrowableUsd))} ${borrowableUsd < 0 ? "less" : "more"}`;
    return `${due} Borrowers could take ${change}.${describeKnownShare(knownBps)}`;
  });
  const listed = calls
    .slice(0, MOST_CALLS)
    .map(({ path, words, problems }) => [`Call ${path}: ${words}`, ...problems].join(" "));
  const more = calls.length > MOST_CALLS ? [`${calls.length - MOST_CALLS} more: --json has them all.`] : [];
  const sections = [
    ["Warnings", warnings],
    ["What it changes, the worst first", does],
    ["Not checked", unchecked],
    ["Not known yet", notKnownYet],
    ["Conditions", conditions.map(conditionInWords)],
    ["Loans", room],
    ["What raises the score", why.map(sentence)],
    ["Calls", [...listed, ...more]],
  ] as const;
  return sections.filter(([, lines]) => lines.length > 0);
}

function linesOf(vote: Review, escape: (text: string) => string) {
  const { id, dao, title, names, proposer } = vote;
  const named = (text: string): string =>
    escape(
      printable(
        withRiskNames(text, vote.conditions).replaceAll(
          /0x[0-9a-f]{40}(?:[0-9a-f]{24})?\b/g,
          (hex) => names[hex] ?? hex,
        ),
      ),
    );
  const isUnproposed = id === "draft";
  return {
    title: escape(printable(title.slice(0, 200) || "No title")),
    about: escape(
      printable(
        isUnproposed
          ? `A new proposal${dao === "Draft" ? "" : ` for ${dao}`}.`
          : `Proposal ${id} of ${dao}, by ${proposer ?? ""}.`,
      ),
    ),
    facts: [...votesOf(vote), ...gateOf(vote)],
    sections: sectionsOf(vote).map(([head, lines]) => [head, lines.map(named)] as const),
  };
}

export function asText(vote: Review): string {
  const { title, about, facts, sections } = linesOf(vote, (text) => text);
  const parts = sections.map(([head, lines]) =>
    [`${head}:`, ...lines.map((line) => `  - ${line}`)].join("\n"),
  );
  return `${[[`"${title}"`, about, ...facts].join("\n"), verdictOf(vote), ...parts].join("\n\n")}\n`;
}

/** A proposer's words make no link, picture, mention or markup in a forum. */
const escapeMarkdown = (text: string): string =>
  text
    .replaceAll(/[\\`*_[\]<>#|~&!@]/g, "\\$&")
    .replaceAll(/:\/\/|\bwww\./gi, (link) => link.replace(/[:.]/, "\\$&"));

export function asMarkdown(vote: Review): string {
  const { title, about, facts, sections } = linesOf(vote, escapeMarkdown);
  const parts = sections.map(([head, lines]) =>
    [`### ${head}`, "", ...lines.map((line) => `- ${line}`)].join("\n"),
  );
  return `${[`## Review: ${title}`, [about, ...facts].join(" "), `**${verdictOf(vote)}**`, ...parts].join("\n\n")}\n`;
}
