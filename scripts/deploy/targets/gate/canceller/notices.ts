// What weakens a gate on the DAO's own governor, although `deploy` and `check` accept it.
import { warnOfOutdatedGate } from "../../../../../committee/lib/gate-words.ts";
import type { CheckedSection } from "./plan.ts";
import { findOtherHolders } from "../dao/history.ts";
import { findRehearsalNotice } from "../dao/rehearsal.ts";
import { listSeatStrangers } from "./guardian-seat.ts";

const DAY = 86_400n;

const POWERS = {
  admin: "is an admin of the DAO's timelock, and can revoke the canceller's role without a vote",
  proposer: "also proposes to the DAO's timelock, without a vote and without the gate",
  "foreign canceller":
    "is the canceller of another governor. It cannot propose, but its role in the DAO's timelock lets it cancel",
} as const;

/** @param ownSeat The `GuardianSeat` in the deployment's record. */
export async function listNotices(
  input: CheckedSection,
  ownSeat: string | undefined,
): Promise<readonly string[]> {
  const { chain, dao, cancellers } = input;
  const notices = [...listOutdated(input), ...listRetired(input)];

  if (dao.delaySeconds < DAY) {
    notices.push(
      `The DAO's timelock waits only ${dao.delaySeconds} seconds. If nobody calls cancel in that time, a proposal that ` +
        "missed its raised quorum is executed. A delay of a day leaves time to repair a node.",
    );
  }

  if (!cancellers.isComplete)
    notices.push(
      "The endpoint does not list the governor's cancellers. If one gates it already, do not install this gate beside it.",
    );

  notices.push(...(await listBypasses(input)), ...(await listUngated(input)));

  // Once the seat is in the record, `check` reports the same as a difference.
  const { seat } = cancellers;
  if (seat !== null && seat !== ownSeat) {
    for (const sentence of await listSeatStrangers(input, seat))
      notices.push(`The gate will share the seat ${seat}, but ${sentence}.`);
  }

  const rehearsal = await findRehearsalNotice(chain, dao);
  return rehearsal === null ? notices : [...notices, rehearsal];
}

/** A canceller of release 0.7.0 keeps its role beside its successor, because only the DAO can tell that it holds nothing. */
function listOutdated({ cancellers, standing }: CheckedSection): readonly string[] {
  if (standing?.isOutdated === true) return [warnOfOutdatedGate(standing.address)];

  return cancellers.found
    .filter(({ isOutdated, isActive }) => isOutdated && isActive)
    .map(
      ({ address }) =>
        `The earlier canceller ${address} of release 0.7.0 keeps its role, and its terms apply too. The normal quorum can revoke ` +
        "that role, which frees every proposal that only this canceller holds.",
    );
}

const listRetired = ({ cancellers, standing }: CheckedSection): readonly string[] =>
  cancellers.found.flatMap(({ address, gatesVotes, timeLeft }) =>
    gatesVotes && timeLeft !== null && address !== standing?.address
      ? `The retired canceller ${address} gates votes for ${timeLeft.count} more ${timeLeft.unit}.`
      : [],
  );

async function listBypasses({ chain, reader, dao }: CheckedSection): Promise<readonly string[]> {
  const others = await findOtherHolders(chain, reader, dao);
  if (others === null)
    return [
      "The endpoint does not list the proposers of the DAO's timelock, or its admins. Any other than the governor bypasses the gate.",
    ];

  return others.map(({ account, power }) => `${account} ${POWERS[power]}.`);
}

async function listUngated({ dao, standing }: CheckedSection): Promise<readonly string[]> {
  const gatedAfter = (await standing?.contract.gatedAfter()) ?? 0n;
  const ungated = gatedAfter - dao.now - dao.votingDelay;
  if (ungated <= 0n) return [];

  return [
    dao.hasProposalTypes
      ? `Proposals of the faster types are not gated for the next ${ungated} blocks, since their voting delay is shorter.`
      : `Proposals of the next ${ungated} ${dao.unit} are not gated, since the voting delay was once longer.`,
  ];
}
