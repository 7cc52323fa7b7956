// The canceller that `canceller.replaces` names, and the calls that end it without freeing a proposal that it holds.
import { governorAbi } from "../../committee/lib/abi.ts";
import type { RiskCanceller } from "../../types/ethers-contracts/index.ts";
import { toVotedStep } from "./canceller-state.ts";
import type { Difference, Gate } from "./canceller-state.ts";
import type { Chain } from "./chain.ts";
import { listProposalIds } from "./dao-history.ts";
import { CANCELLER_ROLE } from "./existing-dao.ts";
import type { ExistingDao } from "./existing-dao.ts";
import { answerOf, orNull } from "./listings.ts";
import { ParametersError } from "./parameters.ts";
import { addressOf, callOf } from "./plan.ts";
import type { Plan } from "./plan.ts";

/** `IGovernor.ProposalState`: canceled, defeated, expired and executed. */
const ENDS: readonly (bigint | null)[] = [2n, 3n, 6n, 7n];
const QUEUED = 5n;

export interface Predecessor {
  readonly contract: RiskCanceller;
  /** One of release 0.7.0 cannot retire. It ends only with the revocation of its role. */
  readonly isOutdated: boolean;
}

/** Whether a canceller that stands has the code of release 0.7.0. */
export const isOutdated = async (canceller: RiskCanceller): Promise<boolean> =>
  (await orNull(canceller.gatedUntil())) === null;

export async function openPredecessor(
  reader: Plan,
  { governor }: ExistingDao,
  address: string,
): Promise<Predecessor> {
  const contract = reader.at("RiskCanceller", address);
  if ((await orNull(contract.gatedAfter())) !== null && (await orNull(contract.governor())) === governor)
    return { contract, isOutdated: await isOutdated(contract) };

  throw new ParametersError(
    `canceller.replaces (${address}) is no canceller of the governor ${governor}: name the one that gates it so far, or remove the key.`,
  );
}

interface History {
  readonly chain: Chain;
  readonly reader: Plan;
  readonly fromBlock: number;
}

/** What is left to do about the predecessor. */
export async function comparePredecessor(
  gate: Gate,
  { contract, isOutdated: cannotRetire }: Predecessor,
  history: History,
): Promise<readonly Difference[]> {
  if (!(await contract.isActive())) return [];

  const address = addressOf(contract);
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
