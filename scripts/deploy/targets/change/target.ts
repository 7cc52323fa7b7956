import type { SigningKey } from "ethers";
import { DeployError, createSender, waitForFinality } from "../../engine/chain.ts";
import type { CheckInput } from "../../checks/roles.ts";
import { checkDeployment, checkPolicy } from "../../checks/deployment.ts";
import { askParties } from "../gate/proposal.ts";
import { refuseFineSteps } from "../../checks/fine-steps.ts";
import { planLive } from "./steps.ts";
import type { LivePlan } from "./steps.ts";
import type { OpenDeployment } from "../pool/open.ts";
import { addressOf, carryOut } from "../../engine/plan.ts";
import type { Step } from "../../engine/plan.ts";
import { rehearse } from "../../engine/proposal.ts";
import { explainWith } from "../../engine/record.ts";
import { record, say, showPlan } from "../pool/target.ts";
import type { Batch } from "../../engine/timelock.ts";

export const inputOf = ({ input, chain, fromBlock = 0, ...deployment }: OpenDeployment): CheckInput => ({
  ...input,
  ...deployment,
  rpc: chain.rpc,
  fromBlock,
});

/** Shows what `check` shows; returns how many parts differ. */
async function showDifferences(deployment: OpenDeployment): Promise<number> {
  let differing = 0;
  for await (const { what, differences } of checkDeployment(inputOf(deployment))) {
    if (differences.length > 0) say(`DIFF  ${what}: ${differences.join("; ")}`);
    differing += Number(differences.length > 0);
  }
  return differing;
}

/** Takes a live deployment towards its file, as far as the key and the timelock's delay allow. */
export async function change(
  first: OpenDeployment,
  reopen: () => Promise<OpenDeployment>,
  key?: SigningKey,
  signer?: string,
): Promise<void> {
  const { admin } = first.input.protocol;
  let [deployment, differing, sent] = [first, await showDifferences(first), 0];
  for (;;) {
    const live = await planLive(inputOf(deployment), [signer, admin]);
    const { steps, waiting } = live;
    const voted = (await deployment.breakwater.canceller?.findOpenCalls()) ?? [];
    await deployment.input.protocol.checkMarkets(await withoutPolicy(deployment));
    await refuseFineSteps(deployment, await listChangedStewards(deployment));
    await rehearseChanges(deployment, live);
    if (sent === 0) await showPlan(deployment, steps, voted);
    if (sent === 0 && steps.length + voted.length > 0)
      for (const sentence of await deployment.advice()) say(sentence);
    const sender = key && createSender(key, deployment.chain, explainWith(deployment.plan));
    const before = sent;
    const onSent = ({ title }: Step) => {
      say(`done  ${String(++sent).padStart(3)} ${title}`);
    };
    if (sender !== undefined || steps.length + waiting.length === 0) await record(deployment);
    const left = sender ? await carryOut(steps, sender, onSent) : steps;
    if (sent > before) {
      await record(deployment);
      deployment = await reopen();
      continue;
    }
    const asked = left.filter(({ by }) => by !== null);
    if (asked.length + voted.length > 0 && (sender !== undefined || left[0]?.by !== null))
      await askParties(deployment, left, sender?.address ?? "", live);
    if (sender === undefined && left.length > 0)
      say(`Nothing was sent. Add --send and --key to carry out what that key may.`);
    for (const sentence of waiting) say(sentence);
    if (left.length + waiting.length + voted.length > 0) return;
    if (sent > 0) await waitForFinality(deployment.chain);
    differing = sent > 0 ? await showDifferences(deployment) : differing;
    if (differing > 0) await refuseFineSteps(deployment, deployment.breakwater.markets);
    if (differing > 0) throw new DeployError(CANNOT_MEND);
    say(`Everything stands as planned. ${deployment.folder}/ has the addresses.`);
    return;
  }
}

const CANNOT_MEND =
  "No proposal from here mends what differs above. Code and what is fixed in it take a new contract: " +
  'name a hook, adapter, ledger or deleverager in "replaces", or give the file another name for a new deployment. ' +
  "A suspended member, a role on the market that is too much and an operation that others scheduled are for the DAO to decide.";

/** The timelock's part is tried before anybody is asked for it, once the contracts, roles and bonds that it needs are there. */
export async function rehearseChanges(
  { breakwater, chain, plan }: OpenDeployment,
  { canBeTried, batches }: LivePlan,
): Promise<void> {
  if (!canBeTried) return;
  const isPolicy = ({ title }: Batch): boolean => /^(Set the policies|Let the caps)/.test(title);
  const setup = batches.filter((batch) => !isPolicy(batch)).flatMap(({ calls }) => calls);
  // One transaction does not take all policies.
  for (const { title, calls } of [{ title: "The changes", calls: [] }, ...batches.filter(isPolicy)]) {
    const tried = await rehearse(
      [...setup, ...calls],
      addressOf(breakwater.timelock),
      chain,
      explainWith(plan),
    );
    if (tried.includes("FAILS"))
      throw new DeployError(`${title} would fail in the timelock. ${tried} Correct the file.`);
    if (!tried.startsWith("Tried")) say(tried);
  }
}

/** Markets whose steward is to get another policy. A fault of one that stays holds up no other change. */
async function listChangedStewards({ breakwater: { markets, steward } }: OpenDeployment) {
  const differences = await Promise.all(
    markets.map((market) => checkPolicy("steward", steward, market.marketId, market.steward)),
  );

  return markets.filter((_, index) => differences[index]?.length !== 0);
}

/** Markets that have no policy yet, or one through another adapter. */
const withoutPolicy = async ({
  breakwater: { guarded: markets, steward, guardian },
}: OpenDeployment): Promise<OpenDeployment["breakwater"]["markets"]> => {
  const policies = await Promise.all(
    markets.map((market) => (market.steward === null ? guardian : steward).policyOf(market.marketId)),
  );
  return markets.filter((market, i) => policies[i]?.adapter !== (market.steward ?? market.guardian)?.adapter);
};
