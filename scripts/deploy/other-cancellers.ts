// The cancellers that gate a governor beside the planned one, and the calls that end them without freeing a proposal.
// They are read from the chain, because no file knows all of them.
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

/** The proposals under way whose quorum only the predecessor raises, and that have not reached it. */
async function listHeldAlone(
  { dao, canceller }: Gate,
  predecessor: RiskCanceller,
  { chain, reader, fromBlock }: History,
): Promise<readonly bigint[]> {
  const governor = governorAbi.at(dao.governor);
  const held: bigint[] = [];

  for (const id of await listProposalIds(chain, dao.governor, fromBlock)) {
    const state = await answerOf(reader, governor.state(id));
    const isVetoed = state === QUEUED && (await answerOf(reader, governor.proposalEta(id))) === 0n;
    if (ENDS.includes(state) || isVetoed || (await canceller.isGated(id))) continue;

    const { class: riskClass, quorumRequired } = await predecessor.proposalRisk(id);
    const hasVotes = quorumRequired > 0n && (await predecessor.quorumVotes(id)) >= quorumRequired;
    if (riskClass !== 0n && !hasVotes) held.push(id);
  }
  return held;
}
