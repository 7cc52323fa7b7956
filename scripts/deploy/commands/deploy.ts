import { Wallet, computeAddress } from "ethers";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { checkBounds } from "../bounds.ts";
import { refuseFineSteps } from "../checks/fine-steps.ts";
import { DeployError, createSender, readKey, waitForFinality } from "../engine/chain.ts";
import type { deployCommand, InputOf } from "./options.ts";
import { ensureCreate2Factory } from "../engine/create2-factory.ts";
import { askParties } from "../targets/gate/proposal.ts";
import { deployAlone, isDeleveragerAlone, openAlone } from "../targets/deleverager/target.ts";
import { deployGate } from "../targets/gate/target.ts";
import { openGate } from "../targets/gate/open.ts";
import { isGateAlone, readGateParameters } from "../schemas/gate.ts";
import { change } from "../targets/change/target.ts";
import { openDeployment } from "../targets/pool/open.ts";
import type { OpenDeployment } from "../targets/pool/open.ts";
import { ParametersError, horizonProblem } from "../parameters.ts";
import { carryOut, openSteps } from "../engine/plan.ts";
import type { Step } from "../engine/plan.ts";
import { explainWith } from "../engine/record.ts";
import { replaceAlone } from "../targets/deleverager/replacement.ts";
import { replace } from "../targets/replacement/target.ts";
import { record, say, showPlan } from "../targets/pool/target.ts";

/** A horizon that nodes do not score may stay where a live deployment has it already. */
async function checkHorizon(
  { input, isLive, breakwater: { oracle } }: OpenDeployment,
  file: string,
): Promise<void> {
  const problem = horizonProblem(input.parameters);
  if (problem === null) return;
  const [first] = isLive ? await oracle.marketIds() : [];
  const live = first === undefined ? null : Number((await oracle.marketOf(first)).horizon);
  if (live !== input.parameters.oracle.horizon) throw new ParametersError(`${file}: ${problem}`);
  say(problem);
}

/** Whoever proposes with a condition has to name this contract. */
async function showCondition({ input, plan }: OpenDeployment): Promise<void> {
  const condition = plan.contracts.find(({ id }) => id === "ScoreCondition");
  if (!input.scoreCondition || condition === undefined) return;

  if ((await plan.provider.getCode(condition.address)) !== "0x")
    say(
      `ScoreCondition has the address ${condition.address}, which npx breakwater propose takes as --condition.`,
    );
}

/** Plans, and with `send` carries out what the key may sign; ends with what others have to. */
export async function main(args: InputOf<typeof deployCommand>): Promise<void> {
  const key = args.key === undefined ? undefined : await readKey(args.key, args["password-file"]);
  const signer = key && computeAddress(key);
  if (signer !== undefined && args.from !== undefined && lowerHex(args.from) !== lowerHex(signer)) {
    throw new DeployError(
      `--from names ${args.from}, and --key is the key of ${signer}: leave one of the two away.`,
    );
  }
  if (isGateAlone(args.parameters)) {
    await deployGate(
      await openGate(readGateParameters(args.parameters), args.rpc),
      args.send ? key : undefined,
    );
    return;
  }
  if (isDeleveragerAlone(args.parameters)) {
    const alone = await openAlone(args.parameters, args.rpc);
    if (!(await replaceAlone(alone, args.send ? key : undefined))) return;

    const replaced = alone.replacing === null ? alone : await openAlone(args.parameters, args.rpc);
    await deployAlone(replaced, args.send ? key : undefined);
    return;
  }
  const reopen = () => openDeployment(args.parameters, args.rpc, signer ?? args.from);
  const deployment = await reopen();
  const { plan, chain, folder } = deployment;
  for (const notice of [...deployment.notices, ...deployment.quorums]) say(notice);
  await checkHorizon(deployment, args.parameters);
  if (deployment.isLive) {
    const replaced = await replace(deployment, reopen, args.send ? key : undefined, signer);
    if (replaced !== null) await change(replaced, reopen, args.send ? key : undefined, signer);
    await showCondition(deployment);
    return;
  }
  const { protocol } = deployment.input;
  if (protocol.isDeployedByScript)
    throw new DeployError(
      `${args.parameters} is not deployed to its end: run the script that wrote it again.`,
    );
  const open = await openSteps(plan.steps);
  const { markets, pools, forecasts } = deployment.breakwater;
  const { parameters, members } = deployment.input;
  checkBounds(parameters, members, markets.length + pools.length + forecasts.length);
  await protocol.checkMarkets(
    open.some(({ title }) => title.startsWith("Set the policies")) ? deployment.breakwater.guarded : [],
  );
  await refuseFineSteps(deployment, markets);
  await showPlan(deployment, open, deployment.breakwater.canceller?.activation);
  for (const sentence of await deployment.advice()) say(sentence);
  if (open.length === 0) {
    await record(deployment);
    say(`Everything stands as planned. ${folder}/ has the addresses.`);
    await askParties(deployment, [], signer ?? "");
    await showCondition(deployment);
    return;
  }
  if (!args.send || key === undefined) {
    say(`Nothing was sent. Add --send${key === undefined ? " and --key" : ""} to carry the plan out.`);
    return;
  }
  await record(deployment);
  const sender = createSender(key, chain, explainWith(plan));
  await ensureCreate2Factory(new Wallet(key, chain.provider));
  let number = 0;
  const onSent = ({ title }: Step) => {
    say(`done  ${String(++number).padStart(3)} ${title}`);
  };
  for (;;) {
    const left = await carryOut(plan.steps, sender, onSent);
    if (left.length > 0) {
      await askParties(deployment, left, sender.address);
      await showCondition(deployment);
      return;
    }
    say("Every transaction is mined. Waiting until the chain cannot undo them.");
    await waitForFinality(chain);
    // A reorganisation may have undone some.
    if ((await openSteps(plan.steps)).length === 0) break;
  }
  say(
    `Breakwater is live. ${folder}/ has the addresses and what explorers need. Now run npx breakwater check.`,
  );
  await askParties(deployment, [], sender.address);
  await showCondition(deployment);
}
