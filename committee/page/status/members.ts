// Whether the members could act. Every requirement is asked of the same members: those that are known to run.
import { describeShortage } from "../../consensus/quorum/shortage.ts";
import type { CommitteeStatus, MemberStatus, NetworkStatus } from "./types.ts";

type Committee = Pick<CommitteeStatus, "members" | "needs" | "round">;

const GATE_UNHEARD =
  "A gate signs only when there is a proposal, so the chain does not tell whether its members run. Add --node with a member's address.";

/** @param who names the members for which `isRunning` holds */
function listShortages(
  { members, needs }: Committee,
  who: string,
  isRunning: (member: MemberStatus) => boolean,
): string[] {
  const running = members.filter((one) => !one.isSuspended && !one.isModelRetired && isRunning(one));
  const shortages = needs.flatMap(({ purpose, ...needed }) => {
    const shortage = describeShortage(running, needed);

    return shortage === null
      ? []
      : `The members that ${who} are too few for ${purpose}: it takes ${shortage}.`;
  });

  if (shortages.length > 0 || running.some(({ gas }) => gas?.paysForFreeze === true)) return shortages;

  return running.some(({ gas }) => gas === null)
    ? [
        "No gas account is known that could pay for a freeze. The DAO's record names them once it has run npx breakwater members.",
      ]
    : [`None of the members that ${who} has the gas for a freeze.`];
}

export function listMemberProblems(committee: Committee): string[] {
  if (committee.members.length === 0) return ["The DAO has not configured the committee yet."];

  const ofAll = listShortages(committee, "may sign", () => true);
  if (ofAll.length > 0) return ofAll;
  if (committee.round === null) return [GATE_UNHEARD];

  const ofSigning = listShortages(committee, "have signed a fresh report", ({ isSigning }) => isSigning);

  return ofSigning.length > 0 && committee.members.some(({ lastRound }) => lastRound === null)
    ? ["The endpoint does not give the last reports, so it is not known whether a quorum signs."]
    : ofSigning;
}

/** Being connected is all that counts for a member whose signatures are not known, as for those of a gate. */
export function addNetwork(status: CommitteeStatus, network: NetworkStatus): CommitteeStatus {
  const isGate = status.round === null;
  const isRunning = ({ member, isSigning, lastRound }: MemberStatus): boolean =>
    network.connected.includes(member) && (lastRound === null || isSigning);

  const problems = [
    ...status.problems.filter((problem) => problem !== GATE_UNHEARD),
    ...listShortages(
      status,
      isGate ? "are connected to this node" : "sign and are connected to this node",
      isRunning,
    ),
  ];

  return { ...status, network, problems: [...new Set(problems)] };
}
