// How a canceller on the chain differs from its parameters, and which calls mend that.
import { NO_EXPIRATION, guardianSeatAbi } from "../../committee/proposals/chain/find-cancellers.ts";
import type {
  GuardianSeat,
  ProposalOracle,
  RiskCanceller,
  TimelockController,
} from "../../types/ethers-contracts/index.ts";
import type { CancellerTerms } from "./canceller-parameters.ts";
import { hashOf } from "./check-roles.ts";
import { requireAnswer } from "./dao-refusal.ts";
import { differencesOf } from "./differences.ts";
import { listSeatStrangers } from "./guardian-seat.ts";
import type { SeatInput } from "./guardian-seat.ts";
import { orNull } from "./listings.ts";
import { isOn } from "./other-cancellers.ts";
import type { FoundCanceller } from "./other-cancellers.ts";
import { addressOf, callOf, stepOf } from "./plan.ts";
import type { Call, Step } from "./plan.ts";

/** A planned canceller, with everything that it works with. */
export interface Gate extends SeatInput {
  readonly terms: CancellerTerms;
  /** Or a `SeatCanceller`, which has the same functions. */
  readonly canceller: RiskCanceller;
  /** Whether the canceller stands already, and has the code of release 0.7.0. */
  readonly isOutdated: boolean;
  readonly proposalOracle: ProposalOracle;
  /** Where the canceller holds its role: the DAO's timelock, or the seat. */
  readonly roles: TimelockController;
  /** Null in a timelock with roles. */
  readonly seat: GuardianSeat | null;
  readonly exemptTargets: readonly string[];
  /** The governor's other cancellers. */
  readonly others: readonly FoundCanceller[];
  /** The only canceller that the parameters may retire. */
  readonly replaces: string | undefined;
}

/** Those of a `TimelockController` of any version. */
const OTHER_ROLES = ["PROPOSER_ROLE", "EXECUTOR_ROLE", "TIMELOCK_ADMIN_ROLE", "DEFAULT_ADMIN_ROLE"];
const CALL_GAS = 60_000;

/** A call of the DAO's timelock. It is listed only while it is open. */
const toVotedStep = ({ dao }: Gate, title: string, reason: string, call: Call): Step => ({
  ...stepOf(title, dao.timelock, call, CALL_GAS, () => Promise.resolve(false)),
  reason,
});

/** The calls that switch the gate on. A canceller that is switched on again refuses `activate` once it has the role. */
export function listActivation(
  gate: Gate,
): readonly [register: Step, activate: Step, grant: Step, ...seating: Step[]] {
  const { dao, roles, canceller, proposalOracle } = gate;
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
      `Grant the canceller ${dao.role}`,
      "it can then cancel a passed proposal that missed the quorum of its risk class",
      callOf(roles, "grantRole", [hashOf(dao.role), addressOf(canceller)]),
    ),
    ...listSeating(gate),
  ];
}

function listSeating(gate: Gate): readonly Step[] {
  const { dao, seat } = gate;
  if (seat === null) return [];

  const governor = guardianSeatAbi.at(dao.governor);
  const { data } =
    dao.kind === "venus"
      ? governor._setGuardian(addressOf(seat))
      : governor.setProposalGuardian([addressOf(seat), NO_EXPIRATION]);

  return [
    toVotedStep(
      gate,
      "Copy the governor's guardian into GuardianSeat",
      "the guardian can then go on cancelling proposals, through that contract",
      callOf(seat, "adoptGuardian", []),
    ),
    toVotedStep(
      gate,
      "Give GuardianSeat the guardian's seat",
      "the guardian and the canceller then share it",
      { to: dao.governor, data },
    ),
  ];
}

/** One way in which the chain differs from the parameters. */
interface Difference {
  readonly sentence: string;
  /** The calls of the DAO's timelock that mend it. */
  readonly steps: readonly Step[];
}

const nameRoleSource = ({ seat }: Gate): string => (seat === null ? "the DAO's timelock" : "GuardianSeat");

/** The beginning of a sentence about a canceller without its role. It says whether another one gates the governor. */
function describeAbsence({ others }: Gate): string {
  if (others.some(isOn)) return "the new canceller is off, since it";

  return others.some(({ gatesVotes }) => gatesVotes)
    ? "the DAO has retired the gate, and the new canceller"
    : "the gate is off, since the canceller";
}

async function compareActivation(gate: Gate): Promise<readonly Difference[]> {
  const { dao, roles, seat, canceller, isOutdated } = gate;
  const [, activate, grant, ...seating] = listActivation(gate);
  const isSeatMissing = seat !== null && !(await seat.isHeld());

  if (!(await roles.hasRole(hashOf(dao.role), canceller))) {
    const sentence = `${describeAbsence(gate)} does not hold ${dao.role} in ${nameRoleSource(gate)}`;
    return [{ sentence, steps: [activate, grant, ...(isSeatMissing ? seating : [])] }];
  }
  if (isSeatMissing)
    return [
      {
        sentence: "the gate is off, since GuardianSeat is not the governor's guardian",
        steps: [activate, ...seating],
      },
    ];

  if ((await canceller.gatedAfter()) === 0n)
    return [
      {
        sentence: `the canceller was granted ${dao.role}, but the DAO has not called activate()`,
        steps: [activate],
      },
    ];

  const gatedUntil = isOutdated ? 0n : await canceller.gatedUntil();
  if (gatedUntil === 0n) return [];

  const retired = gate.others.some(isOn) ? "this canceller" : "the gate";
  const sentence = `the DAO has retired ${retired}, which holds only for votes that begin by ${gatedUntil} of the governor's clock`;
  return [{ sentence, steps: [activate] }];
}

/** On Compound, the gate ends without a vote when the seat expires. */
async function compareExpiry(gate: Gate): Promise<readonly Difference[]> {
  const { dao, seat, reader } = gate;
  if (seat === null || dao.kind !== "compound" || !(await seat.isHeld())) return [];

  const view = guardianSeatAbi.at(dao.governor).proposalGuardian();
  const { expiration } = await requireAnswer(reader, dao.governor, view);
  if (expiration === NO_EXPIRATION) return [];

  const sentence = `the gate ends at the Unix time ${expiration}, when GuardianSeat loses the guardian's seat`;
  return [{ sentence, steps: listSeating(gate).slice(-1) }];
}

async function compareSettings(gate: Gate): Promise<readonly Difference[]> {
  const { dao, canceller, roles, terms, exemptTargets } = gate;
  const found: Difference[] = [];
  const add = (sentence: string, title: string, reason: string, call: Call): void => {
    found.push({ sentence, steps: [toVotedStep(gate, title, reason, call)] });
  };

  const changed = differencesOf(terms.settings, await canceller.riskSettings(), "risk");
  if (changed.length > 0) {
    const call = callOf(canceller, "setRiskSettings", [terms.settings]);
    const { elevatedFrom, strictFrom, elevatedQuorumBps, strictQuorumBps, scoreWindow } = terms.settings;
    const reason =
      `in votes that begin afterwards, a risk from ${elevatedFrom / 100} % needs ${elevatedQuorumBps / 10_000} times the normal quorum, ` +
      `one from ${strictFrom / 100} % ${strictQuorumBps / 10_000} times, and a score counts for ${scoreWindow} ${dao.unit}`;
    add(changed.join("; "), "Change the risk classes", reason, call);
  }

  for (const target of exemptTargets) {
    if (await canceller.isExemptTarget(target)) continue;

    const call = callOf(canceller, "setExemptTarget", [target, true]);
    add(`${target} is not exempt`, `Exempt ${target}`, "the normal quorum can then switch it off", call);
  }

  for (const role of OTHER_ROLES) {
    if (role === dao.role || !(await roles.hasRole(hashOf(role), canceller))) continue;

    const call = callOf(roles, "revokeRole", [hashOf(role), addressOf(canceller)]);
    add(
      `the canceller holds ${role} in ${nameRoleSource(gate)}`,
      `Revoke ${role}`,
      "the canceller needs no such role",
      call,
    );
  }

  return found;
}

async function compareOther(gate: Gate, other: FoundCanceller): Promise<readonly Difference[]> {
  const { dao, roles, seat, replaces } = gate;
  const { address, contract } = other;
  if (other.isOutdated || other.isRetired) return [];

  if (other.isActive) {
    const sentence = `the canceller ${address} is not retired`;
    if (address !== replaces)
      return [
        { sentence: `${sentence}: to retire it, set "replaces": "${address}" in "canceller"`, steps: [] },
      ];

    const reason = "it keeps its role, and goes on gating the proposals that it holds";
    const call = callOf(contract, "retire", []);
    return [{ sentence, steps: [toVotedStep(gate, `Retire the canceller ${address}`, reason, call)] }];
  }

  if (seat === null || !(await roles.hasRole(hashOf(dao.role), address))) return [];

  const reason = "it is off, and with the seat it would gate the proposals from the time without a gate";
  const call = callOf(roles, "revokeRole", [hashOf(dao.role), address]);
  const steps = [toVotedStep(gate, `Revoke the role of the canceller ${address}`, reason, call)];
  return [{ sentence: `the canceller ${address} still holds its role in GuardianSeat`, steps }];
}

const compareOthers = async (gate: Gate): Promise<readonly Difference[]> =>
  (await Promise.all(gate.others.map((other) => compareOther(gate, other)))).flat();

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
  const own = [
    ...(await compareSettings(gate)),
    ...(await compareActivation(gate)),
    ...(await compareExpiry(gate)),
    ...(await compareOthers(gate)),
  ];

  return [
    ...(await compareRegistration(gate)),
    ...own.map(({ sentence }) => sentence),
    ...(gate.seat === null ? [] : await listSeatStrangers(gate, addressOf(gate.seat))),
  ];
}

/** What the DAO's timelock has to do now. The gate is never switched on without scores, because all would be Strict. */
export async function findOpenCalls(gate: Gate): Promise<readonly Step[]> {
  if ((await orNull(gate.canceller.governor())) === null) return [];

  const { version, registered } = await gate.proposalOracle.registrationOf(gate.dao.governor);
  const [register] = listActivation(gate);
  // A governor that was retired was somebody's decision in an emergency: no file ends it in passing.
  const isRetired = version > 0n && !registered;

  const switching = isRetired ? [] : [...(await compareActivation(gate)), ...(await compareOthers(gate))];
  const open = [...(await compareSettings(gate)), ...(await compareExpiry(gate)), ...switching];
  return [...(version === 0n ? [register] : []), ...open.flatMap(({ steps }) => steps)];
}
