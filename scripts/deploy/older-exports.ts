// Programs could import these from the package of an earlier release. Nothing in this repository calls them.
import type { SigningKey } from "ethers";
import { print } from "../command-line/terminal.ts";
import type { Step } from "./engine/plan.ts";
import { runSimulations, runTarget } from "./engine/run.ts";
import { askParties, showSteps } from "./engine/show.ts";
import type { Target } from "./engine/target.ts";
import type { LivePlan } from "./targets/change/steps.ts";
import { listSimulations, readChangeTarget } from "./targets/change/target.ts";
import type { AloneDeployment } from "./targets/deleverager/open.ts";
import { toDeleveragerTarget } from "./targets/deleverager/target.ts";
import type { OpenDeployment } from "./targets/pool/open.ts";
import { describeSigners, listAdminProposals, toPoolTarget } from "./targets/pool/target.ts";
import type { Deciders } from "./targets/pool/target.ts";

export { print as say } from "../command-line/terminal.ts";

export async function change(
  first: OpenDeployment,
  reopen: () => Promise<OpenDeployment>,
  key?: SigningKey,
  signer?: string,
): Promise<void> {
  const read = async (deployment: OpenDeployment): Promise<Target> => ({
    ...(await readChangeTarget(deployment, signer)),
    readAgain: async () => read(await reopen()),
  });

  await runTarget(await read(first), key);
}

export const deployAlone = (deployment: AloneDeployment, key: SigningKey | undefined): Promise<void> =>
  runTarget(toDeleveragerTarget(deployment), key);

export const rehearseChanges = (deployment: OpenDeployment, live: LivePlan): Promise<void> =>
  runSimulations({ ...deployment, simulations: listSimulations(deployment, live) });

export async function showPlan(
  deployment: OpenDeployment,
  steps: readonly Step[],
  voted: readonly Step[] = [],
): Promise<void> {
  print(describeSigners(deployment));
  await showSteps({ ...toPoolTarget(deployment), laterSteps: voted }, steps);
}

export const askOthers = (
  deployment: OpenDeployment,
  left: readonly Step[],
  account: string,
  live: Deciders = {},
): Promise<void> => askParties(deployment, listAdminProposals(deployment, left, live), left, account);
