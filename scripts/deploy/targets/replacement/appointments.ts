// The calls with which a predecessor's admin appoints one successor.
import { ZeroAddress, zeroPadValue } from "ethers";
import { hashOf, roleDifferences } from "../../checks/roles.ts";
import { requireEvents } from "../../engine/events.ts";
import type { EventSource } from "../../engine/events.ts";
import { DeployError } from "../../../planning/errors.ts";
import { callOf, stepOf } from "../../../planning/plan.ts";
import type { Plan, Step } from "../../../planning/plan.ts";
import { HOOKS } from "./standing.ts";
import type { Replacement } from "./standing.ts";
import { findAddress } from "./steps.ts";

/** They let a successor announce itself, and disable its predecessor. It uses them only in `takeOver`. */
const ROLES = ["SUCCESSOR_ROLE", "DISABLER_ROLE"];
const BRAKE_ROLES = ["DISABLER_ROLE", "CANCELLER_ROLE"].map(hashOf);
const ROLE_GAS = 150_000;

interface Appointing extends EventSource {
  readonly admin: string;
  readonly brake?: string | undefined;
}

/** A successor follows only the dismissals after its creation, and anybody can create it. */
async function refuseDismissedBrake(plan: Plan, id: string, predecessor: string, source: Appointing) {
  const { brake = ZeroAddress } = source;
  const read = (contract: string, event: string) =>
    requireEvents("A replacement", source, contract, `${event}(bytes32,address,address)`);
  const [ofCreation] = await read(findAddress(plan, id), "RoleGranted");
  const revocations = await read(predecessor, "RoleRevoked");

  for (const { topics, blockNumber } of revocations) {
    const [, role = "", account] = topics;
    const isOfBrake = account === zeroPadValue(brake, 32) && BRAKE_ROLES.includes(role);
    const isFollowed = ofCreation !== undefined && BigInt(ofCreation.blockNumber) < BigInt(blockNumber);
    if (!isOfBrake || isFollowed || (await plan.at("PauseGuardian", predecessor).hasRole(role, brake)))
      continue;

    throw new DeployError(
      `The brake ${brake} was dismissed from the ${id}, and a successor would give it the role back: name another brake or none, or grant it the role again before the replacement.`,
    );
  }
}

/** Any other successor loses its appointment first, with the role that only disables. */
export async function listAppointments(
  plan: Plan,
  { replaced }: Replacement,
  source: Appointing,
): Promise<readonly Step[]> {
  const steps: Step[] = [];

  for (const id of [...HOOKS, "Deleverager"]) {
    const predecessor = replaced[id];
    if (predecessor === undefined) continue;

    await refuseDismissedBrake(plan, id, predecessor, source);

    const roles = plan.at("Committee", predecessor);
    const successor = findAddress(plan, id);
    const rivals = (await roleDifferences(source, roles, {})).filter(
      ({ role, holder }) => role === hashOf("SUCCESSOR_ROLE") && holder !== successor,
    );

    const toStep = (role: string, holder: string): Step => {
      const isGrant = holder === successor;
      const title = isGrant
        ? `Grant the old ${id}'s ${role} to the new one`
        : `Take the old ${id}'s ${role} from the outdated successor ${holder}`;
      const call = callOf(roles, isGrant ? "grantRole" : "revokeRole", [hashOf(role), holder]);
      const isDone = async (): Promise<boolean> => (await roles.hasRole(hashOf(role), holder)) === isGrant;

      return stepOf(title, source.admin, call, ROLE_GAS, isDone);
    };

    // A rival is found by its SUCCESSOR_ROLE, so an interrupted run must not have taken only that.
    steps.push(...rivals.flatMap(({ holder }) => ROLES.toReversed().map((role) => toStep(role, holder))));
    steps.push(...ROLES.map((role) => toStep(role, successor)));
  }

  return steps;
}
