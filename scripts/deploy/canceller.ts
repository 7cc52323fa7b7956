// The section `canceller` of the parameters: the risk gate for a DAO that keeps its own governor.
import { id as hashOfText } from "ethers";
import { warnOfOutdatedGate } from "../../committee/lib/gate-words.ts";
import { toCancellerTerms } from "./canceller-parameters.ts";
import type { CancellerParameters, CancellerTerms } from "./canceller-parameters.ts";
import { describeEnding, describeGate } from "./canceller-words.ts";
import { findGateDifferences, findOpenCalls, listActivation } from "./canceller-state.ts";
import type { Difference, Gate } from "./canceller-state.ts";
import type { Chain } from "./chain.ts";
import type { Cancelling } from "./core.ts";
import { findCreationBlock, findOtherProposers } from "./dao-history.ts";
import { findRehearsalNotice } from "./dao-rehearsal.ts";
import { differencesOf } from "./differences.ts";
import { readExistingDao } from "./existing-dao.ts";
import type { ExistingDao } from "./existing-dao.ts";
import { planProposalOracle } from "./governance.ts";
import type { ExemptContracts } from "./governance.ts";
import { newestAnswer, orNull } from "./listings.ts";
import type { NetworkParameters } from "./network-parameters.ts";
import { compareOther, readCanceller, readCancellers, refuseSecondGate } from "./other-cancellers.ts";
import type { Cancellers, FoundCanceller } from "./other-cancellers.ts";
import { ParametersError } from "./parameters.ts";
import { addressOf } from "./plan.ts";
import type { KnownContract, Plan, RenewedContract } from "./plan.ts";
import type { DeploymentRecord } from "./record.ts";
import { checkScoreWindow, findDefaultWindow } from "./score-window.ts";

const DAY = 86_400n;

interface CancellerInput {
  readonly chain: Chain;
  readonly reader: Plan;
  readonly reviewed: Pick<NetworkParameters, "canceller" | "brake"> & {
    readonly parameters: { readonly oracle: { readonly roundLength: number; readonly maxAge: number } };
  };
  readonly record: DeploymentRecord | undefined;
  /** The recorded contracts that are on the chain. */
  readonly known: Readonly<Record<string, KnownContract>>;
  readonly isLive: boolean;
}

/** The canceller of the record, unless the parameters replace it. */
function findStanding({ known, reviewed }: CancellerInput): KnownContract | undefined {
  const recorded = known["RiskCanceller"] ?? known["SeatCanceller"];

  return recorded?.address === reviewed.canceller?.replaces ? undefined : recorded;
}

const nameCanceller = ({ kind }: ExistingDao) => (kind === "timelock" ? "RiskCanceller" : "SeatCanceller");

/** For the `Plan`: a successor takes the place of the recorded canceller, and shares the seat that the governor has. */
function listRenewed(
  input: CancellerInput,
  dao: ExistingDao,
  { seat }: Cancellers,
): Readonly<Record<string, KnownContract | RenewedContract>> {
  const replaces = input.reviewed.canceller?.replaces;
  const isSuccessor = replaces !== undefined && findStanding(input) === undefined;

  return {
    ...(isSuccessor && { [nameCanceller(dao)]: { salt: hashOfText(replaces) } }),
    ...(seat !== null && { GuardianSeat: { address: seat, constructorArguments: "", isPinned: true } }),
  };
}

/** Checks the section against the chain. Resolves with what plans the canceller; with undefined without the section. */
export async function openCanceller(input: CancellerInput) {
  const { reader, reviewed } = input;
  const { canceller: parameters, brake } = reviewed;
  if (parameters === undefined) {
    await refuseToForgetGate(input);
    return undefined;
  }

  const { dao, terms, notices } = await checkSection(input, parameters);
  if (parameters.treasuryFeed !== undefined)
    await newestAnswer(reader, parameters.treasuryFeed, "canceller.treasuryFeed");
  const fromBlock = await findFromBlock(input, parameters);

  const { replaces } = parameters;
  const cancellers = await openCancellers(input, dao);
  const standing = cancellers.found.find(({ address }) => address === findStanding(input)?.address);

  const planCanceller = (plan: Plan, breakwater: ExemptContracts): Cancelling => {
    const oracleInput = { breakwater, brake, ...reviewed.parameters.oracle };
    // The DAO registers its governor itself, so one proposal is enough, also on a live deployment.
    const { proposalOracle, exemptTargets: own } = planProposalOracle(plan, oracleInput, dao.timelock);
    // Otherwise the two cancellers would gate each other's end, and the normal quorum could remove neither.
    const outdated = cancellers.found.flatMap((one) =>
      one.isOutdated && one !== standing ? one.address : [],
    );
    const exemptTargets = [...own, ...outdated];

    const seat = dao.kind === "timelock" ? null : plan.create("GuardianSeat", [dao.governor]);
    const { settings, limits } = terms;
    const args = [
      seat ?? dao.governor,
      proposalOracle,
      dao.countsAbstentions,
      settings,
      limits,
      exemptTargets,
    ];
    const address = addressOf(plan.create(nameCanceller(dao), args));

    const planned = cancellers.found.find((one) => one.address === address);
    const others = cancellers.found.filter((one) => one !== planned);
    const isOn = planned?.isActive === true && !planned.isRetired;
    if (!isOn) refuseSecondGate(others, addressOf(proposalOracle), replaces);

    // Only a file that replaces a canceller may retire one.
    const compareOthers = async (): Promise<readonly Difference[]> => {
      const found = (await Promise.all(others.map((one) => compareOther(gate, one)))).flat();
      return isOn && replaces === undefined ? found.map((one) => ({ ...one, steps: [] })) : found;
    };

    const gate: Gate = {
      dao,
      terms,
      canceller: plan.at("RiskCanceller", address),
      isOutdated: planned?.isOutdated === true,
      proposalOracle,
      roles: plan.at("TimelockController", seat === null ? dao.timelock : addressOf(seat)),
      seat,
      exemptTargets,
      outdatedOthers: others.flatMap((one) => (one.isOutdated && one.isActive ? one.address : [])),
      compareOthers,
    };
    const formerCancellers = others.flatMap((one) => (one.isActive ? one.address : []));
    return { ...toCancelling(gate, fromBlock, () => checkSection(input, parameters)), formerCancellers };
  };

  return {
    dao,
    planCanceller,
    renewed: listRenewed(input, dao, cancellers),
    listNotices: async () => [
      ...listOutdated(cancellers, standing),
      ...notices,
      ...(await listNotices(input, dao, cancellers)),
    ],
  };
}

/** Reads the governor's cancellers, and refuses parameters that contradict them. */
async function openCancellers(input: CancellerInput, dao: ExistingDao): Promise<Cancellers> {
  const { chain, reader, reviewed, record, known } = input;
  const replaces = reviewed.canceller?.replaces;
  if (replaces !== undefined && (await readCanceller(reader, dao, replaces)) === null) {
    throw new ParametersError(
      `canceller.replaces (${replaces}) is no canceller of the governor ${dao.governor}: name the one that gates it so far, or remove the key.`,
    );
  }

  const standing = findStanding(input)?.address;
  const recorded =
    record?.proposals?.governors.flatMap(({ formerCancellers = [] }) => formerCancellers) ?? [];
  const search = { ownSeat: known["GuardianSeat"]?.address, named: [standing, replaces, ...recorded] };
  const cancellers = await readCancellers(chain, reader, dao, search);

  const { seat } = cancellers;
  if (
    seat === null ||
    standing === undefined ||
    (await reader.at("RiskCanceller", standing).roleSource()) === seat
  )
    return cancellers;
  throw new ParametersError(
    `The governor's seat is with the GuardianSeat ${seat}, which the canceller ${standing} does not use. Use the file that ` +
      `deployed that seat, or add "replaces": "${standing}" to "canceller".`,
  );
}

/** A canceller of release 0.7.0 keeps its role beside its successor, because only the DAO can tell that it holds nothing. */
function listOutdated({ found }: Cancellers, standing: FoundCanceller | undefined): readonly string[] {
  if (standing?.isOutdated === true) return [warnOfOutdatedGate(standing.address)];

  return found
    .filter(({ isOutdated, isActive }) => isOutdated && isActive)
    .map(
      ({ address }) =>
        `The earlier canceller ${address} of release 0.7.0 keeps its role, and its terms apply too. The normal quorum can revoke ` +
        "that role, which frees every proposal that only this canceller holds.",
    );
}

/** Rejects with a `ParametersError` unless a canceller with these parameters works on the DAO as it is now. */
async function checkSection(input: CancellerInput, parameters: CancellerParameters) {
  const { chain, reader, reviewed, known } = input;
  const dao = await readExistingDao(reader, parameters.governor);
  if (dao.timelock === known["TimelockController"]?.address) {
    throw new ParametersError(
      `canceller.governor uses Breakwater's own timelock, whose roles this file decides: use "governance" there.`,
    );
  }

  const window = parameters.risk.scoreWindow ?? findDefaultWindow(dao, findStanding(input));
  const terms = toCancellerTerms(parameters, window);
  await refuseToReplace(input, dao, terms);

  const notices = await checkScoreWindow(chain, dao, window, reviewed.parameters.oracle.roundLength);
  return { dao, terms, notices };
}

/** A live deployment keeps its canceller, so what is fixed in it must be what the file and the DAO say. */
async function refuseToReplace(
  input: CancellerInput,
  { governor, timelock, countsAbstentions }: ExistingDao,
  { limits }: CancellerTerms,
): Promise<void> {
  const address = findStanding(input)?.address;
  if (address === undefined || !input.isLive) return;

  const canceller = input.reader.at("RiskCanceller", address);
  const live = {
    governor: await canceller.governor(),
    timelock: await canceller.timelock(),
    countsAbstentions: await canceller.countsAbstentions(),
    limits: await canceller.riskLimits(),
  };
  const differences = differencesOf({ governor, timelock, countsAbstentions, limits }, live, "");
  if (differences.length === 0) return;

  throw new ParametersError(
    `The canceller ${address} cannot change what was fixed at its creation: ${differences.join("; ")}. Undo that change, or ` +
      `replace the canceller: add "replaces": "${address}" to "canceller".`,
  );
}

/** Without the section, the record would lose the canceller, and nodes would stop scoring while the gate is on. */
async function refuseToForgetGate(input: CancellerInput): Promise<void> {
  const { reader } = input;
  const address = findStanding(input)?.address;
  if (address === undefined) return;

  const canceller = reader.at("RiskCanceller", address);
  if (!(await canceller.isActive())) return;

  const gatedUntil = await orNull(canceller.gatedUntil());
  if (gatedUntil === null || gatedUntil === 0n) {
    const timelock = reader.at("TimelockController", await canceller.timelock());
    throw new ParametersError(
      `The parameters lack "canceller", but the canceller ${address} still holds its role. Put the section back, or have the ` +
        `DAO remove the gate first, with ${describeEnding(canceller, timelock, gatedUntil === null)}`,
    );
  }

  const { now, votingPeriod, unit } = await readExistingDao(reader, await canceller.governor());
  if (now > gatedUntil + votingPeriod) return;
  throw new ParametersError(
    `The parameters lack "canceller", but the retired canceller ${address} gates votes for ${gatedUntil + votingPeriod - now} ` +
      `more ${unit}. Put the section back until then.`,
  );
}

/** The nodes' rules compare a proposal with earlier ones, so all nodes read the governor's events from its creation on. */
async function findFromBlock(
  { chain, record, known }: CancellerInput,
  { governor, fromBlock }: CancellerParameters,
): Promise<number> {
  if (fromBlock === undefined) {
    // The record of a local chain that was started anew says nothing about this governor.
    const recorded =
      "RiskCanceller" in known || "SeatCanceller" in known ? record?.proposals?.governors : undefined;
    return (
      recorded?.find((one) => one.governor === governor)?.fromBlock ?? findCreationBlock(chain, governor)
    );
  }

  if (fromBlock <= (await chain.provider.getBlockNumber())) return fromBlock;
  throw new ParametersError(
    `canceller.fromBlock (${fromBlock}) is in the future: name the block in which the governor was created.`,
  );
}

async function listNotices(
  input: CancellerInput,
  dao: ExistingDao,
  { found, isComplete }: Cancellers,
): Promise<string[]> {
  const { chain, reader } = input;
  const address = findStanding(input)?.address;
  const notices: string[] = [];
  if (dao.delaySeconds < DAY) {
    notices.push(
      `The DAO's timelock waits only ${dao.delaySeconds} seconds. If nobody calls cancel in that time, a proposal that ` +
        "missed its raised quorum is executed. A delay of a day leaves time to repair a node.",
    );
  }

  const others = await findOtherProposers(
    chain,
    reader,
    dao,
    found.map((one) => one.address),
  );
  if (others === null)
    notices.push(
      "The endpoint does not list the proposers of the DAO's timelock. Any other than the governor bypasses the gate.",
    );
  if (!isComplete)
    notices.push(
      "The endpoint does not list the governor's cancellers. If one gates it already, do not install this gate beside it.",
    );
  for (const account of others ?? [])
    notices.push(`${account} also proposes to the DAO's timelock, without a vote and without the gate.`);

  const gatedAfter = address === undefined ? 0n : await reader.at("RiskCanceller", address).gatedAfter();
  const ungated = gatedAfter - dao.now - dao.votingDelay;
  if (ungated > 0n)
    notices.push(
      dao.kind === "venus"
        ? `Proposals of the faster types are not gated for the next ${ungated} blocks, since their voting delay is shorter.`
        : `Proposals of the next ${ungated} ${dao.unit} are not gated, since the voting delay was once longer.`,
    );

  const rehearsal = await findRehearsalNotice(chain, dao);
  return rehearsal === null ? notices : [...notices, rehearsal];
}

/** @param checkAgain `check --watch` runs for long, and the DAO may change its governor or its timelock meanwhile. */
function toCancelling(gate: Gate, fromBlock: number, checkAgain: () => Promise<unknown>): Cancelling {
  const { dao, canceller, proposalOracle } = gate;

  const findRefusal = (): Promise<readonly string[]> =>
    checkAgain().then(
      () => [],
      (error: unknown) => {
        if (error instanceof ParametersError) return [error.message];
        throw error;
      },
    );

  return {
    governor: dao.governor,
    timelock: dao.timelock,
    name: dao.name,
    isVenus: dao.kind === "venus",
    fromBlock,
    oracle: addressOf(proposalOracle),
    address: addressOf(canceller),
    activation: listActivation(gate),
    explanation: describeGate(gate),
    differences: async () => [...(await findRefusal()), ...(await findGateDifferences(gate))],
    findOpenCalls: () => findOpenCalls(gate),
  };
}
