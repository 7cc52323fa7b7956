// The status in the words that the command and the web app share.
import { percent } from "../../lib/words.ts";
import type { CommitteeStatus, MarketStatus, MemberStatus, NetworkStatus } from "./types.ts";

export interface StatusSection {
  readonly title: string;
  readonly lines: readonly string[];
}

export const describeVerdict = ({ problems, block }: CommitteeStatus): string =>
  problems.length === 0
    ? `The committee could act at block ${block.number}.`
    : `At block ${block.number}, the committee could not act in full, or that is not known.`;

function describeSigning({ lastRound }: MemberStatus, round: number): string {
  if (lastRound === null) return "its last round is not known";
  if (lastRound === "none") return "signed none of the last 24 rounds";

  const ago = round - lastRound;
  return `signed round ${lastRound}, ${ago === 0 ? "the present one" : `${ago} before the present one`}`;
}

function describeMember(status: MemberStatus, { round, network }: CommitteeStatus): string {
  const { member, signer, isSuspended, isModelRetired, gas } = status;
  const balance = gas && Number(gas.balance).toLocaleString("en-US", { maximumSignificantDigits: 3 });

  const facts = [
    ...(isSuspended ? ["suspended"] : []),
    ...(isModelRetired ? ["its model is retired"] : []),
    ...(round === null ? [] : [describeSigning(status, round)]),
    gas === null
      ? "its gas account is not known"
      : `has ${balance} for gas${gas.paysForFreeze ? "" : ", too little for a freeze"}`,
    ...(network === undefined ? [] : [network.connected.includes(member) ? "connected" : "not connected"]),
  ];

  return `Member ${member} (${signer.slice(0, 10)}): ${facts.join("; ")}.`;
}

const describeMarket = ({ name, scoreBps, isStale }: MarketStatus): string =>
  scoreBps === null ? `${name}: no score yet.` : `${name}: ${percent(scoreBps)}${isStale ? ", stale" : ""}.`;

function describeFreezing({ name, wouldFreeze }: NetworkStatus["assets"][number]): string {
  const byCount = Map.groupBy(Object.entries(wouldFreeze), ([, count]) => count);
  const parts = [...byCount]
    .toSorted(([a], [b]) => b - a)
    .map(([count, rules]) => `${count} on ${rules.map(([rule]) => rule).join(", ")}`);

  return `${name}: ${parts.join("; ")}.`;
}

const orSay = (lines: readonly string[] | null, none: string): readonly string[] =>
  lines === null ? ["Not known."] : lines.length === 0 ? [none] : lines;

export function listSections(status: CommitteeStatus): StatusSection[] {
  const { members, quorum, round, markets, restrictions, due, network, problems } = status;

  const ofMarkets = [
    { title: "Scores", lines: markets.map(describeMarket) },
    { title: "Restrictions", lines: orSay(restrictions, "None.") },
    { title: "Due, and not done", lines: orSay(due, "Nothing.") },
  ];
  const ofNetwork = network && {
    title: `Of ${network.connected.length} connected members, how many would freeze`,
    lines: orSay(network.assets.map(describeFreezing), "This node watches no asset."),
  };

  return [
    ...(problems.length > 0 ? [{ title: "Problems", lines: problems }] : []),
    {
      title: `Members, of whom ${quorum} are a quorum`,
      lines: members.map((member) => describeMember(member, status)),
    },
    ...(round === null ? [] : [...ofMarkets, ...(ofNetwork ? [ofNetwork] : [])]),
  ];
}
