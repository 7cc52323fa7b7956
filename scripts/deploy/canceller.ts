// The section `canceller` of the parameters: the risk gate for a DAO that keeps its own governor.
import { toCancellerTerms } from "./canceller-parameters.ts";
import type { CancellerParameters, CancellerTerms } from "./canceller-parameters.ts";
import { describeGate, describeRemoval } from "./canceller-words.ts";
import { findGateDifferences, findOpenCalls, listActivation } from "./canceller-state.ts";
import type { Gate } from "./canceller-state.ts";
import type { Chain } from "./chain.ts";
import type { Cancelling } from "./core.ts";
import { findCreationBlock, findOtherProposers } from "./dao-history.ts";
import { differencesOf } from "./differences.ts";
import { CANCELLER_ROLE, readExistingDao } from "./existing-dao.ts";
import type { ExistingDao } from "./existing-dao.ts";
import { planProposalOracle } from "./governance.ts";
import type { ExemptContracts } from "./governance.ts";
import { newestAnswer } from "./listings.ts";
import type { NetworkParameters } from "./network-parameters.ts";
import { ParametersError } from "./parameters.ts";
import { addressOf } from "./plan.ts";
import type { KnownContract, Plan } from "./plan.ts";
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

  const planCanceller = (plan: Plan, breakwater: ExemptContracts): Cancelling => {
    const oracleInput = { breakwater, brake, ...reviewed.parameters.oracle };
    // The DAO registers its governor itself, so one proposal is enough, also on a live deployment.
    const { proposalOracle, exemptTargets } = planProposalOracle(plan, oracleInput, dao.timelock);
    const canceller = plan.create("RiskCanceller", [
      dao.governor,
      proposalOracle,
      dao.countsAbstentions,
      terms.settings,
      terms.limits,
      exemptTargets,
    ]);

    const timelock = plan.at("TimelockController", dao.timelock);
    const gate = { dao, terms, canceller, proposalOracle, timelock, exemptTargets };
    return toCancelling(gate, fromBlock, () => checkSection(input, parameters));
  };

  return { dao, planCanceller, listNotices: async () => [...notices, ...(await listNotices(input, dao))] };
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

  const window = parameters.risk.scoreWindow ?? findDefaultWindow(dao, known["RiskCanceller"]);
  const terms = toCancellerTerms(parameters, window);
  await refuseToReplace(input, dao, terms);

  const notices = await checkScoreWindow(chain, dao, window, reviewed.parameters.oracle.roundLength);
  return { dao, terms, notices };
}

/** A live deployment keeps its canceller, so what is fixed in it must be what the file and the DAO say. */
async function refuseToReplace(
  { reader, known, isLive }: CancellerInput,
  { governor, timelock, countsAbstentions }: ExistingDao,
  { limits }: CancellerTerms,
): Promise<void> {
  const address = known["RiskCanceller"]?.address;
  if (address === undefined || !isLive) return;

  const canceller = reader.at("RiskCanceller", address);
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
      'replace the canceller: have the DAO revoke its role, run deploy without "canceller", and then add the section again.',
  );
}

/** Without the section, the record would lose the canceller, and nodes would stop scoring while the gate is on. */
async function refuseToForgetGate({ reader, known }: CancellerInput): Promise<void> {
  const address = known["RiskCanceller"]?.address;
  if (address === undefined) return;

  const timelock = reader.at("TimelockController", await reader.at("RiskCanceller", address).timelock());
  if (!(await timelock.hasRole(CANCELLER_ROLE, address))) return;

  throw new ParametersError(
    `The parameters lack "canceller", but the canceller ${address} still holds its role. Put the section back, or have the ` +
      `DAO remove the gate first, with ${describeRemoval(timelock, address)}`,
  );
}

/** The nodes' rules compare a proposal with earlier ones, so all nodes read the governor's events from its creation on. */
async function findFromBlock(
  { chain, record, known }: CancellerInput,
  { governor, fromBlock }: CancellerParameters,
): Promise<number> {
  if (fromBlock === undefined) {
    // The record of a local chain that was started anew says nothing about this governor.
    const recorded = "RiskCanceller" in known ? record?.proposals?.governors : undefined;
    return (
      recorded?.find((one) => one.governor === governor)?.fromBlock ?? findCreationBlock(chain, governor)
    );
  }

  if (fromBlock <= (await chain.provider.getBlockNumber())) return fromBlock;
  throw new ParametersError(
    `canceller.fromBlock (${fromBlock}) is in the future: name the block in which the governor was created.`,
  );
}

async function listNotices({ chain, reader, known }: CancellerInput, dao: ExistingDao): Promise<string[]> {
  const notices: string[] = [];
  if (dao.delaySeconds < DAY) {
    notices.push(
      `The DAO's timelock waits only ${dao.delaySeconds} seconds. If nobody calls cancel in that time, a proposal that ` +
        "missed its raised quorum is executed. A delay of a day leaves time to repair a node.",
    );
  }

  const others = await findOtherProposers(chain, reader, dao);
  if (others === null)
    notices.push(
      "The endpoint does not list the proposers of the DAO's timelock. Any other than the governor bypasses the gate.",
    );
  for (const account of others ?? [])
    notices.push(`${account} also proposes to the DAO's timelock, without a vote and without the gate.`);

  const address = known["RiskCanceller"]?.address;
  const gatedAfter = address === undefined ? 0n : await reader.at("RiskCanceller", address).gatedAfter();
  const ungated = gatedAfter - dao.now - dao.votingDelay;
  if (ungated > 0n)
    notices.push(
      `Proposals of the next ${ungated} ${dao.unit} are not gated, since the voting delay was once longer.`,
    );

  return notices;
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
    fromBlock,
    oracle: addressOf(proposalOracle),
    address: addressOf(canceller),
    activation: listActivation(gate),
    explanation: describeGate(gate),
    differences: async () => [...(await findRefusal()), ...(await findGateDifferences(gate))],
    findOpenCalls: () => findOpenCalls(gate),
  };
}
