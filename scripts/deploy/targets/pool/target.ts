// The first deployment on a lending pool. A change and a replacement build on this target.
import { join } from "node:path";
import { checkBounds, refuseStuckWeights } from "../../bounds.ts";
import { RatiosError, addBaselines } from "../../../planning/calm-values.ts";
import { refuseFineSteps } from "../../checks/fine-steps.ts";
import { refuseBadBounds, refuseUnfitBounds } from "../../checks/price-bounds.ts";
import { DeployError } from "../../../planning/errors.ts";
import type { CollateralMarket } from "../../../planning/markets.ts";
import { addressOf, openSteps } from "../../../planning/plan.ts";
import type { Step } from "../../../planning/plan.ts";
import { DESCRIPTION } from "../../engine/proposal.ts";
import type { Proposal, Target } from "../../engine/target.ts";
import { describeModelProposal } from "../change/model-proposals.ts";
import type { LivePlan } from "../change/steps.ts";
import { listDaoProposals } from "../gate/proposal.ts";
import { describeBill } from "./bill.ts";
import type { OpenDeployment } from "./open.ts";
import { record } from "./record.ts";
import { MOVING_ROLES, STANDING_CUT } from "./upgrade.ts";

/** Who schedules in Breakwater's timelock once that is closed. */
export type Deciders = Partial<Pick<LivePlan, "proposer" | "governor">>;

export const describeSigners = ({ deployer, input: { protocol } }: OpenDeployment): string =>
  `The deployer is ${deployer}, ${protocol.name}'s admin ${protocol.admin}.`;

/** One proposal if the pool's admin or the DAO is next, and otherwise none. */
function listAdminProposals(
  { input: { protocol }, breakwater, folder, fromBlock }: OpenDeployment,
  steps: readonly Step[],
  { proposer, governor }: Deciders,
): readonly Proposal[] {
  const executor = steps[0]?.by;
  const isVote = governor !== undefined && executor === addressOf(breakwater.timelock);
  if (typeof executor !== "string" || !(isVote || [proposer, protocol.admin].includes(executor))) return [];

  const proposal: Proposal = {
    steps,
    executor,
    party: executor === proposer ? "the DAO" : `${protocol.name}'s admin`,
    folder: join(folder, "proposal"),
    governor: isVote ? governor : undefined,
    fromBlock,
    contracts: { ...protocol.contracts, ...breakwater.priceBounds?.contracts },
    describe: (proposed) => describeModelProposal(proposed) ?? DESCRIPTION,
  };
  return [proposal];
}

/** A DAO that keeps its own governor gets one proposal with all that its timelock can do now. */
async function listProposals(
  deployment: OpenDeployment,
  left: readonly Step[],
  deciders: Deciders,
): Promise<readonly Proposal[]> {
  const { canceller, protocol, priceBounds } = deployment.breakwater;
  const ofAdmin = listAdminProposals(deployment, left, deciders);
  if (canceller === null) return ofAdmin;

  const voted = await canceller.findOpenCalls();
  const place = { ...deployment, contracts: { ...protocol.contracts, ...priceBounds?.contracts } };

  return ofAdmin[0]?.executor === canceller.timelock
    ? listDaoProposals(place, canceller, [...voted, ...left])
    : [...ofAdmin, ...listDaoProposals(place, canceller, voted)];
}

const warnOfMove = (proposal: Proposal): Proposal => ({
  ...proposal,
  async describe(proposed) {
    const description = await proposal.describe(proposed);

    return proposed.some(({ kind }) => kind === "role") ? `${description}\n\n${MOVING_ROLES}` : description;
  },
});

export function toPoolTarget(deployment: OpenDeployment, deciders: Deciders = {}): Target {
  const { plan, folder, deployer, breakwater } = deployment;
  const { protocol, timelock, canceller } = breakwater;

  return {
    ...deployment,
    kind: "first deployment",
    steps: plan.steps,
    laterSteps: canceller?.activation ?? [],
    signers: {
      ...(canceller && { [canceller.timelock]: "a vote" }),
      [addressOf(timelock)]: "a vote",
      [protocol.admin]: `${protocol.name}'s admin`,
      [deployer]: "deployer",
    },
    advise: async (price) => [...(await describeBill(deployment, price)), ...(await deployment.advice())],
    record: () => record(deployment),
    async listProposals(left) {
      const proposals = await listProposals(deployment, left, deciders);

      return deployment.isMovingRoles ? proposals.map(warnOfMove) : proposals;
    },
    conclude: (hasSent) =>
      hasSent
        ? `Breakwater is live. ${folder}/ has the addresses and what explorers need. Now run npx breakwater check.`
        : `Everything stands as planned. ${folder}/ has the addresses.`,
  };
}

/** Refuses markets that are about to get their policies, and that are not as they were reviewed. */
export async function checkMarkets(
  { breakwater: { protocol, steward }, isMovingRoles }: OpenDeployment,
  markets: readonly CollateralMarket[],
): Promise<void> {
  try {
    await protocol.checkMarkets(await addBaselines(steward, markets));
  } catch (error) {
    if (!isMovingRoles || !(error instanceof RatiosError)) throw error;

    throw new DeployError(`${error.difference}. ${STANDING_CUT}`, error);
  }
}

/** Refuses parameters that the contracts would refuse, or that no longer fit the pool. */
export async function readPoolTarget(deployment: OpenDeployment, file: string): Promise<Target> {
  const { protocol, parameters, members } = deployment.input;
  const { markets, pools, forecasts, guarded } = deployment.breakwater;
  if (protocol.isDeployedByScript)
    throw new DeployError(`${file} is not deployed to its end: run the script that wrote it again.`);

  const policies = await openSteps(deployment.plan.steps.filter(({ kind }) => kind === "policy"));
  checkBounds(parameters, members, markets.length + pools.length + forecasts.length);
  refuseStuckWeights(parameters, members);
  await checkMarkets(deployment, policies.length > 0 ? guarded : []);
  await refuseFineSteps(deployment, markets);
  refuseUnfitBounds(deployment);
  await refuseBadBounds(deployment);

  return toPoolTarget(deployment);
}
