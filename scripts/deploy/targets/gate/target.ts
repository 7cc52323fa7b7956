import { print } from "../../../command-line/terminal.ts";
import { showDifferences } from "../../engine/show.ts";
import type { Target } from "../../engine/target.ts";
import { listSeats } from "../../members.ts";
import { warnOfLostQuorum } from "../change/quorum.ts";
import { describeMemberRequests } from "../pool/bill.ts";
import { DeployError } from "../../../planning/errors.ts";
import { checkGate, findVotedCalls } from "./check.ts";
import type { GateDeployment } from "./open.ts";
import { recordWithoutMarkets, toCancellerKeys } from "../../engine/record.ts";
import { listDaoProposals } from "./proposal.ts";

const CANNOT_MEND =
  "No proposal from here mends what differs above, because somebody may have had a reason for it. The DAO ends a suspension " +
  "with Committee.reinstate, a retirement of its governor with ProposalOracle.register, and a stranger's role with revokeRole.";

/** Anybody creates the gate's contracts, and one proposal of the DAO switches it on or changes it. */
export function toGateTarget(gate: GateDeployment): Target {
  const { reviewed, chain, folder, plan, record, canceller } = gate;
  const { governor, name, oracle, timelock } = canceller;

  return {
    ...gate,
    kind: "first deployment",
    name: reviewed.name,
    steps: plan.steps,
    async introduce() {
      [`A risk gate for ${name}.`, ...gate.quorums, ...(await gate.listNotices())].forEach(print);
    },
    advise: async () => [
      "The nodes spend gas only while there are proposals.",
      await describeMemberRequests(chain, ["member", "proposals"]),
      `Anybody may send these, and gains no role by it. One proposal for the DAO's timelock ${timelock} then switches the gate on.`,
    ],
    record: (deployer) =>
      recordWithoutMarkets(gate, record, deployer, {
        members: reviewed.committee.members.map(({ signer }) => signer),
        seats: listSeats(reviewed.committee.members, reviewed.listedMembers),
        proposals: { oracle, governors: [{ governor, name, ...toCancellerKeys(canceller) }] },
      }),
    async listProposals() {
      const voted = await findVotedCalls(gate);
      if (voted.length === 0) return [];

      // Before the first vote everything differs, and that is no news.
      if ((await gate.committee.memberCount()) > 0n) await showDifferences(checkGate(gate));
      const seated = await gate.committee.configuration();
      warnOfLostQuorum(seated, { ...reviewed.committee, minModels: 1 }).forEach(print);
      print(
        `${folder}/deployment.json has the addresses, from which npx breakwater config writes each member's node.json.`,
      );

      return listDaoProposals({ ...gate, fromBlock: record?.fromBlock }, canceller, voted);
    },
    async conclude() {
      if (!(await showDifferences(checkGate(gate)))) throw new DeployError(CANNOT_MEND);

      return `Nothing is left to send or to propose. ${folder}/ has the addresses.`;
    },
  };
}
