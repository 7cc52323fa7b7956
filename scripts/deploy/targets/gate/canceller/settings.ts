// Compares all that the DAO can set in a canceller with the parameters: its risk classes, its exempt targets and its roles.
import { dataSlice, getAddress } from "ethers";
import { nameRoleSource, toVotedStep } from "./activation.ts";
import type { Difference, Gate } from "./activation.ts";
import { eventsOf, hashOf } from "../../../checks/roles.ts";
import { differencesOf } from "../../../checks/differences.ts";
import { isOutdatedCancellerOf } from "./recognise.ts";
import { addressOf, callOf } from "../../../engine/plan.ts";

/** Those of a `TimelockController` of any version. */
const OTHER_ROLES = ["PROPOSER_ROLE", "EXECUTOR_ROLE", "TIMELOCK_ADMIN_ROLE", "DEFAULT_ADMIN_ROLE"];

export const compareSettings = async (gate: Gate): Promise<readonly Difference[]> => [
  ...(await compareClasses(gate)),
  ...(await compareExemptTargets(gate)),
  ...(await compareRoles(gate)),
];

async function compareClasses(gate: Gate): Promise<readonly Difference[]> {
  const { dao, canceller, terms } = gate;
  const changed = differencesOf(terms.settings, await canceller.riskSettings(), "risk");
  if (changed.length === 0) return [];

  const { elevatedFrom, strictFrom, elevatedQuorumBps, strictQuorumBps, scoreWindow } = terms.settings;
  const reason =
    `in votes that begin afterwards, a risk from ${elevatedFrom / 100} % needs ${elevatedQuorumBps / 10_000} times the normal quorum, ` +
    `one from ${strictFrom / 100} % ${strictQuorumBps / 10_000} times, and a score counts for ${scoreWindow} ${dao.unit}`;
  const call = callOf(canceller, "setRiskSettings", [terms.settings]);

  return [
    { sentence: changed.join("; "), steps: [toVotedStep(gate, "Change the risk classes", reason, call)] },
  ];
}

/** Every target whose exemption was ever set. A deployment without a record has no canceller that the DAO could have changed. */
async function listSetTargets({ chain, deployedIn, canceller }: Gate): Promise<readonly string[]> {
  if (deployedIn === undefined) return [];

  const source = { rpc: chain.rpc, fromBlock: deployedIn };
  const logs = await eventsOf(source, addressOf(canceller), "ExemptTargetSet(address,bool)");
  return logs.map(({ topics: [, target = ""] }) => getAddress(dataSlice(target, 12)));
}

/** A successor exempts each canceller of release 0.7.0, also one that an endpoint no longer lists. No other one may be exempt. */
async function compareExemptTargets(gate: Gate): Promise<readonly Difference[]> {
  const { reader, dao, canceller, exemptTargets } = gate;
  const found: Difference[] = [];

  for (const target of new Set([...exemptTargets, ...(await listSetTargets(gate))])) {
    const isReviewed = exemptTargets.includes(target);
    if ((await canceller.isExemptTarget(target)) === isReviewed) continue;

    const call = callOf(canceller, "setExemptTarget", [target, isReviewed]);
    if (isReviewed) {
      const step = toVotedStep(gate, `Exempt ${target}`, "the normal quorum can then switch it off", call);
      found.push({ sentence: `${target} is not exempt`, steps: [step] });
    } else if (!(await isOutdatedCancellerOf(reader, target, dao.governor))) {
      const step = toVotedStep(
        gate,
        `End the exemption of ${target}`,
        "the parameters do not exempt it",
        call,
      );
      found.push({
        sentence: `${target} is exempt, so the normal quorum can switch it off or revoke its role`,
        steps: [step],
      });
    }
  }

  return found;
}

async function compareRoles(gate: Gate): Promise<readonly Difference[]> {
  const { dao, canceller, roles } = gate;
  const found: Difference[] = [];

  for (const role of OTHER_ROLES) {
    if (role === dao.role || !(await roles.hasRole(hashOf(role), canceller))) continue;

    const call = callOf(roles, "revokeRole", [hashOf(role), addressOf(canceller)]);
    const step = toVotedStep(gate, `Revoke ${role}`, "the canceller needs no such role", call);
    found.push({ sentence: `the canceller holds ${role} in ${nameRoleSource(gate)}`, steps: [step] });
  }

  return found;
}
