import { refuseStuckWeights } from "../../bounds.ts";
import { DeployError } from "../../../planning/errors.ts";
import type { CheckInput } from "../../checks/roles.ts";
import { checkDeployment, checkPolicy } from "../../checks/deployment.ts";
import { refuseFineSteps } from "../../checks/fine-steps.ts";
import { refuseBadBounds, refuseUnfitBounds } from "../../checks/price-bounds.ts";
import { showDifferences } from "../../engine/show.ts";
import type { Simulation, Target } from "../../engine/target.ts";
import { listLimitLifts } from "../pool/cap-limits.ts";
import { checkMarkets, toPoolTarget } from "../pool/target.ts";
import { planLive } from "./steps.ts";
import type { LivePlan } from "./steps.ts";
import type { OpenDeployment } from "../pool/open.ts";
import { addressOf } from "../../../planning/plan.ts";

export const inputOf = ({ input, chain, fromBlock = 0, ...deployment }: OpenDeployment): CheckInput => ({
  ...input,
  ...deployment,
  rpc: chain.rpc,
  events: chain.events,
  fromBlock,
});

/** What takes a live deployment towards its file, as far as the timelock's delay allows. */
export async function readChangeTarget(
  deployment: OpenDeployment,
  signer: string | undefined,
): Promise<Target> {
  const { protocol, canceller, markets, ledger, lastSteps } = deployment.breakwater;
  const { parameters, members } = deployment.input;
  // A ledger that stands keeps its caps for good, and must hold up no other change.
  if ((await ledger?.getDeployedCode()) === null) refuseStuckWeights(parameters, members);

  const live = await planLive(inputOf(deployment), [signer, protocol.admin]);
  const { waiting } = live;
  const last = live.steps.filter((step) => lastSteps.includes(step));
  const others = live.steps.filter((step) => !last.includes(step));
  const steps = [...others, ...(await listLimitLifts(deployment)), ...last];

  await checkMarkets(deployment, await listMarketsWithoutPolicy(deployment));
  await refuseFineSteps(deployment, await listChangedStewards(deployment));
  await refuseBadBounds(deployment);

  let isAsReviewed: Promise<boolean> | undefined;
  const compareOnce = () => (isAsReviewed ??= showDifferences(checkDeployment(inputOf(deployment))));

  return {
    ...toPoolTarget(deployment, live),
    kind: "change",
    steps,
    laterSteps: (await canceller?.findOpenCalls()) ?? [],
    waiting,
    simulations: listSimulations(deployment, live),
    introduce: compareOnce,
    isRecordDue: steps.length + waiting.length === 0,
    async conclude() {
      if (await compareOnce())
        return `Everything stands as planned. ${deployment.folder}/ has the addresses.`;

      await refuseFineSteps(deployment, markets);
      refuseUnfitBounds(deployment);
      throw new DeployError(CANNOT_MEND);
    },
  };
}

const CANNOT_MEND =
  "No proposal from here mends what differs above. Code and what is fixed in it take a new contract: " +
  'name a hook, adapter, ledger or deleverager in "replaces", or give the file another name for a new deployment. ' +
  "A suspended member, a role on the market that is too much and an operation that others scheduled are for the DAO to decide.";

/** The timelock's part is tried before anybody is asked for it, once the contracts, roles and bonds that it needs are there. */
export function listSimulations(
  { breakwater }: OpenDeployment,
  { canBeTried, batches }: LivePlan,
): readonly Simulation[] {
  if (!canBeTried) return [];

  const policies = batches.filter(({ kind }) => kind === "policy");
  const setup = batches.filter((batch) => !policies.includes(batch)).flatMap(({ calls }) => calls);

  // One transaction does not take all policies.
  return [{ title: "The changes", calls: [] }, ...policies].map(({ title, calls }) => ({
    title,
    executor: addressOf(breakwater.timelock),
    calls: [...setup, ...calls],
    remedy: "Correct the file.",
  }));
}

/** Markets whose steward is to get another policy. A fault of one that stays holds up no other change. */
async function listChangedStewards({ breakwater: { markets, steward } }: OpenDeployment) {
  const differences = await Promise.all(
    markets.map((market) => checkPolicy("steward", steward, market.marketId, market.steward)),
  );

  return markets.filter((_, index) => differences[index]?.length !== 0);
}

/** Markets that have no policy yet, or one through another adapter. */
const listMarketsWithoutPolicy = async ({
  breakwater: { guarded: markets, steward, guardian },
}: OpenDeployment): Promise<OpenDeployment["breakwater"]["markets"]> => {
  const policies = await Promise.all(
    markets.map((market) => (market.steward === null ? guardian : steward).policyOf(market.marketId)),
  );
  return markets.filter((market, i) => policies[i]?.adapter !== (market.steward ?? market.guardian)?.adapter);
};
