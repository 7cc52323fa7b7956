// A DAO's past under the gate, as Markdown that also reads on a screen.
import { printable, trueOf } from "../../../../../committee/lib/words.ts";
import { table } from "../../../../report/markdown.ts";
import { describeQuorums, formatVotes, toQuorums } from "../../../../../committee/proposals/chain/quorums.ts";
import type { QuorumTerms } from "../../../../../committee/proposals/chain/quorums.ts";
import type { DaoPast } from "./read.ts";
import { TOLERATED_ONE_IN, countStoppedAsElevated, isShortAs, judge, suggestTerms } from "./verdict.ts";
import type { PastProposal, UnreadCause } from "./verdict.ts";

const LONGEST_TITLE = 40;
const LONGEST_ID = 8;
const HEAD = ["proposal", "title", "turnout", "Low", "Elevated", "Strict", "class", "under the gate"];

const NOTHING_READ =
  "The DAO's proposals could not be read, so it is unknown which of them the gate would have stopped.";

const UNREAD: Readonly<Record<UnreadCause, string>> = {
  creation: "the calls are not among the events that were read",
  past: "a class depends on all earlier proposals",
  state: "the endpoint did not serve the state or the events of that time, as an archive node would",
  simulation: "the calls could not be simulated, or the voting power could not be read",
  limit: "the limit on requests was reached",
};

const UNPROVEN: Readonly<Record<NonNullable<DaoPast["unproven"]>, string>> = {
  endpoint:
    "Not read: perhaps older proposals. Nothing proves that the endpoint has given all of the governor's events, and a pruned one leaves out old ones without an error.",
  fromBlock:
    "No scored proposal can be Low under these terms, because members read no event before canceller.fromBlock, and nothing proves that the governor had none. Set it to the block of the governor's creation.",
};

function nameProposal({ id }: PastProposal): string {
  const digits = String(id);

  return digits.length > LONGEST_ID ? `${digits.slice(0, LONGEST_ID)}…` : digits;
}

const nameAll = (proposals: readonly PastProposal[]): string => proposals.map(nameProposal).join(", ");

/** A code span shows links and markup as text. The title keeps no character that could end the span or its cell. */
function quoteTitle(title: string): string {
  const cut = title.length > LONGEST_TITLE ? `${title.slice(0, LONGEST_TITLE)}…` : title;
  const text = printable(cut)
    .replaceAll(/[`|\\<>]/g, " ")
    .trim();

  return text === "" ? "" : `\`${text}\``;
}

function describeVerdict(proposal: PastProposal, terms: QuorumTerms): string {
  const verdict = judge(proposal, terms);
  if (verdict !== "unknown") return verdict;

  if (isShortAs("Elevated", proposal, terms) === true) return "unknown: stopped unless Low";
  return isShortAs("Strict", proposal, terms) === true ? "unknown: stopped if Strict" : "unknown";
}

function toRow(proposal: PastProposal, terms: QuorumTerms, decimals: number): readonly string[] {
  const { title, turnout, base, riskClass } = proposal;
  const quorums = base && toQuorums(base, terms);
  const votes = [turnout, quorums?.Low, quorums?.Elevated, quorums?.Strict];

  return [
    nameProposal(proposal),
    title === null ? "unread" : quoteTitle(title),
    ...votes.map((count) => (count == null ? "unread" : formatVotes(count, decimals))),
    riskClass ?? "unread",
    describeVerdict(proposal, terms),
  ];
}

function summarise(proposals: readonly PastProposal[], terms: QuorumTerms): string {
  const { stopped = [], unknown = [] } = Object.groupBy(proposals, (one) => judge(one, terms));
  const judged = proposals.length - unknown.length;
  const names = stopped.length === 0 ? "" : `: ${nameAll(stopped)}`;

  return trueOf([
    judged > 0 && `The gate would have stopped ${stopped.length} of ${judged}${names}.`,
    unknown.length > 0 && `The outcome of ${unknown.length}${judged > 0 ? " more" : ""} is unknown.`,
    "More voters may turn out under a gate, and nodes with other settings may fix other classes.",
  ]).join(" ");
}

function listUnread({ proposals, gap, unproven }: DaoPast): readonly string[] {
  const ofClasses = Object.entries(UNREAD).flatMap(([cause, words]) => {
    const unread = proposals.filter((one) => one.unread === cause);
    return unread.length === 0 ? [] : `Not read: the class of ${nameAll(unread)}, because ${words}.`;
  });

  return trueOf([
    ...ofClasses,
    ofClasses.length > 0 &&
      "Beside an unread class, an older governor may give today's quorum in place of the one at the time.",
    unproven !== undefined && UNPROVEN[unproven],
    gap !== null &&
      `Not read: the events before block ${gap.before}, because ${gap.cause === "limit" ? UNREAD.limit : "the endpoint did not serve them"}. ` +
        "Older proposals may be missing, and could change the classes of later ones.",
  ]);
}

function describeProposals(past: DaoPast, terms: QuorumTerms): readonly string[] {
  const { proposals, firstBlock, lastBlock, gap, decimals, countsAbstentions } = past;
  const from = gap?.before ?? firstBlock;
  if (from > lastBlock) return [NOTHING_READ];

  const blocks = `blocks ${from} to ${lastBlock}`;
  if (proposals.length === 0)
    return [
      `The endpoint shows no executed proposal in ${blocks}, so it is unknown whether the DAO can reach these quorums.`,
    ];

  return [
    `These are the latest executed proposals in ${blocks}, with their three quorums. The turnout counts the votes in favour${countsAbstentions ? " and the abstentions" : " only"}.`,
    table(
      HEAD,
      proposals.map((one) => toRow(one, terms, decimals)),
    ),
    summarise(proposals, terms),
  ];
}

export function describePast(past: DaoPast | null, terms: QuorumTerms): string {
  if (past === null) return NOTHING_READ;

  const quorums = describeQuorums(toQuorums(past.today, terms), past.decimals);
  return [
    `As of block ${past.lastBlock}, ${quorums}.`,
    ...describeProposals(past, terms),
    ...listUnread(past),
  ].join("\n\n");
}

function describeLowering(
  { proposals, today, decimals }: DaoPast,
  terms: QuorumTerms,
  lower: QuorumTerms,
): string {
  const before = toQuorums(today, terms);
  const after = toQuorums(today, lower);
  const isPartial = proposals.some((one) => judge(one, terms) === "unknown");
  const countStopped = (tried: QuorumTerms): string =>
    `${isPartial ? "at least " : ""}${countStoppedAsElevated(proposals, tried)}`;

  return trueOf([
    `The Elevated quorum would have stopped ${countStopped(terms)} of ${proposals.length} executed proposals, which is more than 1 in ${TOLERATED_ONE_IN}.`,
    `Consider setting canceller.risk.elevatedQuorumBps to ${lower.settings.elevatedQuorumBps}, which would have stopped ${countStopped(lower)}.`,
    "That gives up protection: an attack that is only Elevated, such as a call to hostile code or a large step of an LTV, then needs",
    `${formatVotes(after.Elevated, decimals)} votes in place of ${formatVotes(before.Elevated, decimals)}.`,
    after.Elevated === after.Low &&
      "That is the normal quorum, so the gate would stop only Strict proposals.",
  ]).join(" ");
}

/** Null if no turnout speaks against the Elevated quorum. No protection is given up for proposals whose class is unread. */
export function adviseOnElevated(past: DaoPast, terms: QuorumTerms): string | null {
  const lower = suggestTerms(past.proposals, terms);
  if (lower !== null) return describeLowering(past, terms, lower);

  const atWorst = past.proposals.map((one) => ({ ...one, riskClass: one.riskClass ?? "Elevated" }));
  if (suggestTerms(atWorst, terms) === null) return null;

  return `The Elevated quorum may be too high: depending on the unread classes, it would have stopped up to ${countStoppedAsElevated(atWorst, terms)} of ${atWorst.length} executed proposals.`;
}
