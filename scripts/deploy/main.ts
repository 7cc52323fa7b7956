import { join } from "node:path";
import { Wallet, computeAddress, formatEther, formatUnits, id as hashOfText } from "ethers";
import type { AaveOracle } from "../../types/ethers-contracts/index.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import { AAVE, adminOf } from "./aave-roles.ts";
import { DeployError, createSender, readKey, waitForFinality } from "./chain.ts";
import type { deployCommand, InputOf } from "./commands.ts";
import { ensureCreate2Factory } from "./create2-factory.ts";
import { openDeployment } from "./open.ts";
import type { OpenDeployment } from "./open.ts";
import { addressOf, carryOut, openSteps } from "./plan.ts";
import type { Step } from "./plan.ts";
import { proposedSteps, writeProposal } from "./proposal.ts";
import { explainWith, writeRecord } from "./record.ts";
import { excessiveCaps } from "./supply-caps.ts";

const say = (line: string): void => {
  process.stdout.write(`${line}\n`);
};

/** Plans, and with `send` carries out what the key may sign; ends with what others have to. */
export async function main(args: InputOf<typeof deployCommand>): Promise<void> {
  const key = args.key === undefined ? undefined : await readKey(args.key, args["password-file"]);
  const signer = key && computeAddress(key);
  if (signer !== undefined && args.from !== undefined && lowerHex(args.from) !== lowerHex(signer)) {
    throw new DeployError(
      `--from names ${args.from}, and --key is the key of ${signer}: leave one of the two away.`,
    );
  }
  const deployment = await openDeployment(args.parameters, args.rpc, signer ?? args.from);
  const { plan, chain, folder } = deployment;
  const open = await openSteps(plan.steps);
  await checkMarket(deployment, open);
  await showPlan(deployment, open);
  for (const sentence of await excessiveCaps(plan, deployment.input)) say(sentence);
  if (open.length === 0) {
    await record(deployment);
    say(`Everything stands as planned. ${folder}/ has the addresses.`);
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
      await askOthers(deployment, left, sender.address);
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
}

const record = async ({ plan, breakwater, folder, deployer, chain, fromBlock }: OpenDeployment) => {
  const since = fromBlock ?? (await chain.provider.getBlockNumber());
  writeRecord(folder, plan, breakwater, { chainId: chain.chainId, deployer, fromBlock: since });
};

/** Before the policies stand, the market must be as it was when they were reviewed; afterwards the steward moves it. */
const checkMarket = async ({ input, breakwater, plan, deployer }: OpenDeployment, open: readonly Step[]) => {
  const { timelock } = breakwater;
  const needsDeployer = open.some(({ by, to }) => by === deployer && to === timelock.target);
  const isClosed = async () =>
    (await plan.provider.getCode(addressOf(timelock))) !== "0x" &&
    !(await timelock.hasRole(hashOfText("PROPOSER_ROLE"), deployer));
  if (needsDeployer && (await isClosed())) {
    throw new DeployError(
      "This deployment is finished, and the parameters were changed since: npx breakwater check lists what differs. Let the " +
        "DAO change it through the timelock, or give the file another name to deploy anew.",
    );
  }
  if (!open.some(({ title }) => title.startsWith("Set the policies"))) return;
  const { aave } = input;
  const oracle = plan.connect<AaveOracle>(await aave.provider.getPriceOracle(), AAVE.AaveOracle);
  for (const { symbol, asset, feed, steward } of breakwater.markets) {
    const price = await oracle.getAssetPrice(asset);
    const [, answer] = await plan.at("AggregatorV3Interface", feed).latestRoundData();
    if (10n * (price > answer ? price - answer : answer - price) > price) {
      throw new DeployError(
        `The feed of ${symbol} says ${formatUnits(answer, 8)} USD and Aave's own oracle ${formatUnits(price, 8)}: correct ` +
          `reserves.${symbol}.feed.`,
      );
    }
    if (steward === null) continue;
    const [configuration] = await aave.pool.getConfiguration(asset);
    const [ltv, threshold] = [Number(configuration & 0xffffn), Number((configuration >> 16n) & 0xffffn)];
    const { ltvBps, liquidationThresholdBps } = input.parameters.reserves[symbol] ?? {};
    if (ltv === ltvBps && threshold === liquidationThresholdBps) continue;
    throw new DeployError(
      `${symbol} has an LTV of ${ltv} and a threshold of ${threshold} bps on this market, the parameters say ${String(ltvBps)} ` +
        `and ${String(liquidationThresholdBps)}: review its policies again, then correct reserves.${symbol}.`,
    );
  }
};

const showPlan = async ({ plan, chain, name, deployer, input }: OpenDeployment, open: readonly Step[]) => {
  const admin = await adminOf(input.aave, deployer);
  const nameOf = (by: string | null) =>
    by === null ? "anyone" : by === deployer ? "deployer" : by === admin ? "Aave's admin" : by;
  say(`${name} on chain ${chain.chainId}: ${open.length} of ${plan.steps.length} transactions are open.`);
  say(`The deployer is ${deployer}, Aave's admin ${admin}.`);
  if (open.length === 0) return;
  say("  #         gas  who signs     what");
  for (const [index, { title, gas, by }] of open.entries()) {
    const columns = [String(index + 1).padStart(3), Math.round(gas).toLocaleString("en").padStart(11)];
    say(`${columns.join(" ")}  ${nameOf(by).padEnd(12)}  ${title}`);
  }
  const total = open.reduce((sum, { gas }) => sum + Math.round(gas), 0);
  const price = BigInt((await chain.provider.send("eth_gasPrice", [])) as string);
  say(
    `${total.toLocaleString("en")} gas, about ${formatEther(BigInt(total) * price)} of the chain's currency.`,
  );
};

/** Writes the proposal where Aave's admin is next, and names whoever else is. */
const askOthers = async (
  deployment: OpenDeployment,
  left: readonly Step[],
  account: string,
): Promise<void> => {
  const { plan, chain, folder, input, deployer } = deployment;
  const [next] = left;
  const executor = next?.by;
  if (typeof executor !== "string") return;
  if (executor !== (await adminOf(input.aave, deployer))) {
    const end = left.findIndex(({ by }) => by === null || by === account);
    say("These have to be sent by others first. Then run this again:");
    for (const { by, title, to, data } of left.slice(0, end === -1 ? left.length : end)) {
      say(`${by === deployer ? "the deployer " : ""}${String(by)}: ${title}\n  to ${to}\n  data ${data}`);
    }
    return;
  }
  const { aave } = input;
  const others = { ACLManager: addressOf(aave.acl), PoolInstance: addressOf(aave.pool) };
  const steps = proposedSteps(left);
  const about = { steps, executor, chain, plan, others, now: Date.now() };
  const tried = await writeProposal(join(folder, "proposal"), about);
  say(`\nThe deployer's part is over. The rest takes rights of Aave's admin ${executor}:`);
  for (const { title, reason } of steps) say(`  ${title}${reason === undefined ? "" : `: ${reason}`}`);
  say(`${tried} ${folder}/proposal/ has it in words, and for governors, timelocks and Safes.`);
  if (steps.length < left.length) {
    say(
      "Afterwards run this again: what is left anybody may send, and one transaction does not take it all.",
    );
  }
  say("An admin with a key of its own runs this command with that --key instead.");
};
