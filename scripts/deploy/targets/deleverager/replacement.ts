// Replaces a deleverager that was deployed alone. Its admin both appoints the successor and lets it take over.
import { join } from "node:path";
import type { SigningKey } from "ethers";
import { createSender } from "../../engine/chain.ts";
import type { AloneDeployment } from "./target.ts";
import { carryOut, openSteps } from "../../engine/plan.ts";
import { writeProposal } from "../../engine/proposal.ts";
import { explainWith, recordReplacements } from "../../engine/record.ts";
import { listAppointments, listCreations, planDeleveragerTakeover } from "../replacement/steps.ts";
import { describeReplacement } from "../replacement/words.ts";
import { say } from "../pool/target.ts";

/** Goes as far as the key allows. Resolves with whether no replacement is open. */
export async function replaceAlone(
  { replacing, folder, chain, admin }: AloneDeployment,
  key: SigningKey | undefined,
): Promise<boolean> {
  if (replacing === null) return true;

  const { plan, replacement } = replacing;
  const { description } = describeReplacement(plan, replacement);
  const steps = await openSteps([
    ...listCreations(plan, [replacement]),
    ...listAppointments(plan, replacement, admin),
    await planDeleveragerTakeover(plan, replacement),
  ]);

  say(`${description}\n`);
  for (const { title, by } of steps) say(`  ${title}, by ${by ?? "anyone"}`);
  if (key === undefined) {
    say("Nothing was sent. Add --send and --key to carry out what that key may.");
    return false;
  }

  recordReplacements(folder, { plan, replacements: [replacement] });
  const left = await carryOut(steps, createSender(key, chain, explainWith(plan)));
  if (left.length === 0) return true;

  const about = { steps: left, executor: admin, chain, plan, others: {}, now: Date.now(), description };
  const tried = await writeProposal(join(folder, "proposal"), about);
  say(`${tried} ${folder}/proposal/ has the calls of the admin ${admin}. Run this again once they are made.`);
  return false;
}
