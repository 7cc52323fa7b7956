// How a canceller on the chain differs from its parameters, and which calls mend that.
import type {
  ProposalOracle,
  RiskCanceller,
  TimelockController,
} from "../../types/ethers-contracts/index.ts";
import type { CancellerTerms } from "./canceller-parameters.ts";
import { hashOf } from "./check-roles.ts";
import { differencesOf } from "./differences.ts";
import { CANCELLER_ROLE } from "./existing-dao.ts";
import type { ExistingDao } from "./existing-dao.ts";
import { orNull } from "./listings.ts";
import { addressOf, callOf, stepOf } from "./plan.ts";
import type { Call, Step } from "./plan.ts";

/** A planned canceller, with everything that it works with. */
export interface Gate {
  readonly dao: ExistingDao;
  readonly terms: CancellerTerms;
  readonly canceller: RiskCanceller;
  readonly proposalOracle: ProposalOracle;
  /** The DAO's own. */
  readonly timelock: TimelockController;
  readonly exemptTargets: readonly string[];
}

/** Those of a `TimelockController` of version 4.9 or 5. */
const OTHER_ROLES = ["PROPOSER_ROLE", "EXECUTOR_ROLE", "TIMELOCK_ADMIN_ROLE", "DEFAULT_ADMIN_ROLE"];
const CALL_GAS = 60_000;

/** A call of the DAO's timelock. It is listed only while it is open. */
const toVotedStep = ({ dao }: Gate, title: string, reason: string, call: Call): Step => ({
  ...stepOf(title, dao.timelock, call, CALL_GAS, () => Promise.resolve(false)),
  reason,
});

/** The calls that switch the gate on. A canceller that is switched on again refuses `activate` once it has the role. */
export function listActivation(gate: Gate): readonly [register: Step, activate: Step, grant: Step] {
  const { dao, timelock, canceller, proposalOracle } = gate;
  const { threshold, horizon, referenceFeed } = gate.terms.event;

  return [
    toVotedStep(
      gate,
      "Register the governor in the ProposalOracle",
      "the committee can then score its proposals",
      callOf(proposalOracle, "register", [dao.governor, threshold, horizon, referenceFeed]),
    ),
    toVotedStep(
      gate,
      "Activate the canceller",
      "the gate holds for the proposals that are made afterwards",
      callOf(canceller, "activate", []),
    ),
    toVotedStep(
      gate,
      "Grant the canceller CANCELLER_ROLE",
      "it can then cancel a queued proposal that missed the quorum of its risk class",
      callOf(timelock, "grantRole", [CANCELLER_ROLE, addressOf(canceller)]),
    ),
  ];
}

/** One way in which the chain differs from the parameters. */
interface Difference {
  readonly sentence: string;
  /** The calls of the DAO's timelock that mend it. */
  readonly steps: readonly Step[];
}

async function compareActivation(gate: Gate): Promise<readonly Difference[]> {
  const [, activate, grant] = listActivation(gate);

  if (!(await gate.timelock.hasRole(CANCELLER_ROLE, gate.canceller))) {
    const sentence =
      "the gate is off, since the canceller does not hold CANCELLER_ROLE in the DAO's timelock";
    return [{ sentence, steps: [activate, grant] }];
  }
  if ((await gate.canceller.gatedAfter()) > 0n) return [];

  const sentence = "the canceller was granted CANCELLER_ROLE, but the DAO has not called activate()";
  return [{ sentence, steps: [activate] }];
}

async function compareSettings(gate: Gate): Promise<readonly Difference[]> {
  const { canceller, timelock, terms, exemptTargets } = gate;
  const found: Difference[] = [];
  const add = (sentence: string, title: string, reason: string, call: Call): void => {
    found.push({ sentence, steps: [toVotedStep(gate, title, reason, call)] });
  };

  const changed = differencesOf(terms.settings, await canceller.riskSettings(), "risk");
  if (changed.length > 0) {
    const call = callOf(canceller, "setRiskSettings", [terms.settings]);
    add(changed.join("; "), "Change the risk classes", "they hold for votes that begin afterwards", call);
  }

  for (const target of exemptTargets) {
    if (await canceller.isExemptTarget(target)) continue;

    const call = callOf(canceller, "setExemptTarget", [target, true]);
    add(`${target} is not exempt`, `Exempt ${target}`, "the normal quorum can then switch it off", call);
  }

  for (const role of OTHER_ROLES) {
    if (!(await timelock.hasRole(hashOf(role), canceller))) continue;

    const call = callOf(timelock, "revokeRole", [hashOf(role), addressOf(canceller)]);
    add(
      `the canceller holds ${role} in the DAO's timelock`,
      `Revoke ${role}`,
      "the canceller needs no such role",
      call,
    );
  }

  return found;
}

async function compareRegistration({ proposalOracle, dao, terms }: Gate): Promise<readonly string[]> {
  const { version, registered } = await proposalOracle.registrationOf(dao.governor);
  if (registered) {
    const { market } = await proposalOracle.proposalMarketOf(dao.governor, 0);
    return differencesOf(terms.event, market, "event");
  }

  const state = version === 0n ? "is not registered in" : "was retired from";
  return [`the governor ${state} the ProposalOracle, so its proposals get no score`];
}

export async function findGateDifferences(gate: Gate): Promise<readonly string[]> {
  const own = [...(await compareSettings(gate)), ...(await compareActivation(gate))];

  return [...(await compareRegistration(gate)), ...own.map(({ sentence }) => sentence)];
}

/** What the DAO's timelock has to do now. The gate is never switched on without scores, because all would be Strict. */
export async function findOpenCalls(gate: Gate): Promise<readonly Step[]> {
  if ((await orNull(gate.canceller.governor())) === null) return [];

  const { version, registered } = await gate.proposalOracle.registrationOf(gate.dao.governor);
  const [register] = listActivation(gate);
  // A governor that was retired was somebody's decision in an emergency: no file ends it in passing.
  const isRetired = version > 0n && !registered;

  const open = [...(await compareSettings(gate)), ...(isRetired ? [] : await compareActivation(gate))];
  return [...(version === 0n ? [register] : []), ...open.flatMap(({ steps }) => steps)];
}
