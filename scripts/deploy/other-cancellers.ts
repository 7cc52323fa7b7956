// The cancellers that gate a governor beside the planned one. They are read from the chain, because no file knows all of
// them. A proposal that `deploy` writes frees no proposal that one of them holds, and gates none that was free.
import { getAddress } from "ethers";
import { governorAbi } from "../../committee/lib/abi.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { guardianSeatAbi, listHolders } from "../../committee/proposals/chain/find-cancellers.ts";
import { recognise } from "../../committee/proposals/fingerprint.ts";
import type { RiskCanceller } from "../../types/ethers-contracts/index.ts";
import { toVotedStep } from "./canceller-state.ts";
import type { Difference, Gate } from "./canceller-state.ts";
import type { Chain } from "./chain.ts";
import { listProposalIds } from "./dao-history.ts";
import { CANCELLER_ROLE } from "./existing-dao.ts";
import type { ExistingDao } from "./existing-dao.ts";
import { answerOf, orNull } from "./listings.ts";
import { ParametersError } from "./parameters.ts";
import { callOf } from "./plan.ts";
import type { Plan } from "./plan.ts";

/** `IGovernor.ProposalState`: canceled, defeated, expired and executed. */
const ENDS: readonly (bigint | null)[] = [2n, 3n, 6n, 7n];
const QUEUED = 5n;

const UNREAD_HISTORY =
  "may hold a proposal that was not found: name an endpoint with all logs, and as canceller.fromBlock the governor's first block";

export interface OtherCanceller {
  readonly address: string;
  readonly contract: RiskCanceller;
  /** One of release 0.7.0 cannot retire. It ends only with the revocation of its role. */
  readonly isOutdated: boolean;
  readonly isRetired: boolean;
}

export interface Cancellers {
  /** The `GuardianSeat` that holds the governor's seat now. A successor must share it, or it would switch the others off. */
  readonly seat: string | null;
  /** Those that gate the governor now. */
  readonly active: readonly OtherCanceller[];
  /** Whether the endpoint has listed all holders of the role. */
  readonly isComplete: boolean;
}

/** Whether a canceller that stands has the code of release 0.7.0. */
export const isOutdated = async (canceller: RiskCanceller): Promise<boolean> =>
  (await orNull(canceller.gatedUntil())) === null;

/** Null for anything but a canceller of this governor. */
async function readCanceller(
  reader: Plan,
  { governor }: ExistingDao,
  address: string,
): Promise<OtherCanceller | null> {
  const contract = reader.at("RiskCanceller", address);
  if ((await orNull(contract.gatedAfter())) === null || (await orNull(contract.governor())) !== governor)
    return null;

  const gatedUntil = await orNull(contract.gatedUntil());
  return { address, contract, isOutdated: gatedUntil === null, isRetired: (gatedUntil ?? 0n) > 0n };
}

export async function openPredecessor(
  reader: Plan,
  dao: ExistingDao,
  address: string,
): Promise<OtherCanceller> {
  const predecessor = await readCanceller(reader, dao, address);
  if (predecessor !== null) return predecessor;

  throw new ParametersError(
    `canceller.replaces (${address}) is no canceller of the governor ${dao.governor}: name the one that gates it so far, or remove the key.`,
  );
}

async function findSeat(reader: Plan, { governor, kind }: ExistingDao): Promise<string | null> {
  if (kind === "timelock") return null;

  const its = guardianSeatAbi.at(governor);
  const guardian =
    kind === "venus"
      ? await answerOf(reader, its.guardian())
      : (await answerOf(reader, its.proposalGuardian()))?.account;
  if (
    guardian == null ||
    recognise((await reader.provider.getCode(guardian)) as Hex)?.name !== "GuardianSeat"
  )
    return null;

  return (await reader.at("GuardianSeat", guardian).governor()) === governor ? getAddress(guardian) : null;
}

/** @param named count even if the endpoint does not list the holders of the role */
export async function readCancellers(
  { rpc }: Chain,
  reader: Plan,
  dao: ExistingDao,
  named: readonly (string | undefined)[] = [],
): Promise<Cancellers> {
  const seat = await findSeat(reader, dao);
  const source = dao.kind === "timelock" ? dao.timelock : seat;
  if (source === null) return { seat, active: [], isComplete: true };

  const { signal } = new AbortController();
  const places = { roleSource: lowerHex(source), timelock: lowerHex(dao.timelock) };
  const holders = await listHolders(places, (await rpc.head(signal)).number, { reader: rpc, signal });
  const candidates = new Set(
    [...(holders ?? []), ...named].flatMap((one) => (one === undefined ? [] : getAddress(one))),
  );

  const active: OtherCanceller[] = [];
  for (const address of candidates) {
    const canceller = await readCanceller(reader, dao, address);
    if (canceller !== null && (await canceller.contract.isActive())) active.push(canceller);
  }
  return { seat, active, isComplete: holders !== null };
}

/** The canceller that has taken over from this one; undefined if none has. */
export async function findSuccessor(
  canceller: RiskCanceller,
  others: readonly OtherCanceller[],
): Promise<string | undefined> {
  const gatedAfter = (await orNull(canceller.gatedAfter())) ?? 0n;
  if (gatedAfter === 0n) return undefined;

  for (const { address, contract, isRetired } of others)
    if (!isRetired && (await contract.gatedAfter()) > gatedAfter) return address;

  return undefined;
}

/**
 * A sentence for each canceller that still gates new votes, and that the nodes of this deployment do not score for.
 * @param oracle the deployment's `ProposalOracle`; undefined while it has none
 */
export async function listUnscored(
  { active }: Cancellers,
  { now }: ExistingDao,
  oracle: string | undefined,
): Promise<readonly string[]> {
  const sentences: string[] = [];

  for (const { address, contract, isRetired } of active) {
    const itsOracle = await contract.riskOracle();
    if (itsOracle === oracle || (isRetired && (await contract.gatedUntil()) < now)) continue;

    sentences.push(
      `The canceller ${address} takes its scores from another committee's oracle, ${itsOracle}. Keep that committee's nodes ` +
        "running beside the new ones for as long as it gates a vote, or it rates every proposal Strict, and harmless ones are cancelled. " +
        "To keep one committee, replace the canceller in the file that deployed it.",
    );
  }
  return sentences;
}

interface History {
  readonly chain: Chain;
  readonly reader: Plan;
  readonly fromBlock: number;
}

/** What is left to do about another canceller. It is read anew, since `check --watch` runs for long. */
export async function compareOther(
  gate: Gate,
  { address, contract, isOutdated: cannotRetire }: OtherCanceller,
  history: History,
): Promise<readonly Difference[]> {
  if (!(await contract.isActive())) return [];

  if (!cannotRetire) {
    if ((await contract.gatedUntil()) > 0n) return [];

    const reason = "it keeps its role, and goes on gating the proposals that it holds";
    const retire = toVotedStep(
      gate,
      `Retire the canceller ${address}`,
      reason,
      callOf(contract, "retire", []),
    );
    return [{ sentence: `the canceller ${address} is not retired`, steps: [retire] }];
  }

  const sentence = `the canceller ${address} of release 0.7.0 still holds its role`;
  if ((await orNull(gate.canceller.isActive())) !== true) return [{ sentence, steps: [] }];

  const held = await listHeldAlone(gate, contract, history);
  if (held === null) return [{ sentence: `${sentence}, and ${UNREAD_HISTORY}`, steps: [] }];
  if (held.length > 0)
    return [
      { sentence: `${sentence}, and must keep it until proposal ${held.join(", ")} is over`, steps: [] },
    ];

  const call = callOf(gate.roles, "revokeRole", [CANCELLER_ROLE, address]);
  const reason = "the new canceller gates every proposal that is still under way";
  return [
    { sentence, steps: [toVotedStep(gate, `Revoke the role of the canceller ${address}`, reason, call)] },
  ];
}

/** The proposals under way whose quorum only the predecessor raises, and that have not reached it. Null if unknown. */
async function listHeldAlone(
  { dao, canceller }: Gate,
  predecessor: RiskCanceller,
  { chain, reader, fromBlock }: History,
): Promise<readonly bigint[] | null> {
  const ids = await listProposalIds(chain, dao.governor, fromBlock);
  if (ids === null) return null;

  const governor = governorAbi.at(dao.governor);
  const held: bigint[] = [];
  for (const id of ids) {
    const state = await answerOf(reader, governor.state(id));
    const isVetoed = state === QUEUED && (await answerOf(reader, governor.proposalEta(id))) === 0n;
    if (ENDS.includes(state) || isVetoed || (await canceller.isGated(id))) continue;

    const { class: riskClass, quorumRequired } = await predecessor.proposalRisk(id);
    const hasVotes = quorumRequired > 0n && (await predecessor.quorumVotes(id)) >= quorumRequired;
    if (riskClass !== 0n && !hasVotes) held.push(id);
  }
  return held;
}
