// What weakens a gate on the DAO's own governor, although `deploy` and `check` accept it.
import { BreakwaterError } from "../../../../../committee/lib/errors.ts";
import { foreseeExecution } from "../../../../../committee/proposals/chain/execution.ts";
import { describeDoubt } from "../../../../../committee/proposals/effects/execution.ts";
import type { ProposalAction } from "../../../../../committee/proposals/snapshot.ts";
import type { Chain } from "../../../../planning/chain.ts";
import type { ExistingDao } from "../dao/check-governor.ts";
import { findOtherHolders } from "../dao/history.ts";
import { readDaoAt } from "../dao/reader.ts";
import { listSeatStrangers } from "./guardian-seat.ts";
import type { CheckedSection } from "./plan.ts";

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
  const notices = [...listRetired(input)];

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

// Nodes rate a proposal Strict unless they can follow its governor, and a DAO should learn that before it installs a gate.

const HARMLESS: ProposalAction = {
  target: "0x000000000000000000000000000000000000dead",
  value: 0n,
  signature: null,
  calldata: "0x",
  encoding: "selector",
  delegatecall: false,
};

const UNTRIED =
  "It could not be tried whether nodes can follow this governor to a proposal's execution. If they cannot, they rate every " +
  "proposal Strict. Try `review` on one of its proposals, with an endpoint that takes state overrides.";

/** A sentence if nodes would rate every proposal of the governor Strict, or if that could not be tried. Null if all is well. */
export async function findRehearsalNotice(chain: Chain, dao: ExistingDao): Promise<string | null> {
  try {
    const execution = await foreseeExecution([HARMLESS], "A harmless proposal", await readDaoAt(chain, dao));
    if (execution.verdict === "untried") return UNTRIED;

    const doubt = describeDoubt(execution);
    return doubt && `Nodes would rate every proposal of this governor Strict: even a harmless one ${doubt}.`;
  } catch (error) {
    if (error instanceof BreakwaterError) return UNTRIED;
    throw error;
  }
}
