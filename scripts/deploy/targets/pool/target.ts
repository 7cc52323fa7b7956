import { join } from "node:path";
import { formatEther } from "ethers";
import type { Provider } from "ethers";
import { describeBill } from "./bill.ts";
import type { OwnBreakwater } from "./plan.ts";
import type { LendingMarket } from "./core.ts";
import { findOwnMulticall } from "../../test-chain/setup.ts";
import type { LivePlan } from "../change/steps.ts";
import { findGovernorOf } from "../gate/dao/executor.ts";
import { findSubmission, limitSteps } from "../../engine/governor-calldata.ts";
import { describeModelProposal, numberTitle } from "../change/model-proposals.ts";
import type { OpenDeployment } from "./open.ts";
import type { Step } from "../../engine/plan.ts";
import { DESCRIPTION, proposedSteps, writeProposal } from "../../engine/proposal.ts";
import { toCancellerKeys, writeRecord } from "../../engine/record.ts";

// What a first deployment and a change of a live one both do.

export const say = (line: string): void => {
  process.stdout.write(`${line}\n`);
};

/** What a record is written from. */
interface Recorded extends Pick<OpenDeployment, "plan" | "folder" | "deployer" | "fromBlock" | "isLive"> {
  readonly breakwater: OwnBreakwater;
  readonly chain: { readonly chainId: number; readonly provider: Provider };
  readonly input: {
    readonly protocol: LendingMarket;
    readonly parameters: {
      readonly reserves: Readonly<Record<string, RecordedReserve>>;
      readonly history?: readonly string[] | undefined;
    };
  };
}

type RecordedReserve = Partial<OpenDeployment["input"]["parameters"]["reserves"][string]>;

/** What a node has to know of each pool, in the form of `pools` in node.json. Without a stated depth nobody buys. */
function poolsOf(
  { protocol: { tokens, feeds, reader, target, pools: all = [target] }, parameters }: Recorded["input"],
  { pools }: OwnBreakwater,
) {
  const assets = Object.entries(parameters.reserves).map(([symbol, { depthUsd = 0, pricedBy }]) => [
    tokens[symbol],
    { feed: feeds[symbol], depthUsd, pricedBy },
  ]);
  const scored = Map.groupBy(pools, ({ pool }) => pool);
  return {
    pools: [...new Set([...scored.keys(), ...all])].map((pool) => ({
      pool,
      protocol: reader,
      assets: Object.fromEntries(assets) as object,
      markets: Object.fromEntries((scored.get(pool) ?? []).map(({ asset, marketId }) => [asset, marketId])),
    })),
  };
}

/** What a node has to know of the governor, in the form of `proposals` in node.json. */
function proposalsOf(
  { protocol }: Recorded["input"],
  { governance, canceller }: OwnBreakwater,
  fromBlock: number,
) {
  const gated = governance ?? canceller;
  if (gated === null) return {};
  const { oracle, governor, name } = gated;
  const ofCanceller = canceller && toCancellerKeys(canceller);
  const tokens = Object.entries(protocol.feeds)
    .map(([symbol, feed]) => ({ address: protocol.tokens[symbol], feed }))
    .filter(({ address }) => address !== undefined);
  return { proposals: { oracle, governors: [{ governor, name, fromBlock, tokens, ...ofCanceller }] } };
}

export const record = async ({
  plan,
  breakwater,
  folder,
  deployer,
  chain,
  fromBlock,
  isLive,
  input,
}: Recorded) => {
  const seconds = Object.entries(input.parameters.reserves).flatMap(([symbol, { secondPrices }]) =>
    secondPrices === undefined ? [] : [[input.protocol.tokens[symbol], secondPrices]],
  );
  const since = fromBlock ?? (await chain.provider.getBlockNumber());
  const multicall = await findOwnMulticall(chain.provider);
  writeRecord(
    folder,
    plan,
    breakwater,
    {
      chainId: chain.chainId,
      deployer,
      fromBlock: since,
      ...(multicall !== undefined && { multicall }),
      feeds: input.protocol.feeds,
      historyMarkets: breakwater.markets
        .filter(({ symbol }) => input.parameters.history?.includes(symbol))
        .map(({ marketId }) => marketId),
      ...poolsOf(input, breakwater),
      ...proposalsOf(input, breakwater, since),
      ...(seconds.length > 0 && { secondPrices: Object.fromEntries(seconds) as object }),
    },
    isLive,
  );
};

/** A step's gas is known for Osaka's rules. The chain can estimate only steps that need no earlier one, so these stand for all. */
async function timesUsualGas(
  open: readonly Step[],
  { provider }: OpenDeployment["chain"],
  deployer: string,
): Promise<number> {
  let [usual, asked] = [0, 0];
  for (const { by, to, data, gas } of open.slice(0, 5)) {
    const estimate = await provider.estimateGas({ from: by ?? deployer, to, data }).catch(() => null);
    if (estimate !== null) [usual, asked] = [usual + gas, asked + Number(estimate)];
  }
  return asked > 1.5 * usual ? asked / usual : 1;
}

/** @param voted The calls that the DAO's own timelock makes for a canceller. */
export const showPlan = async (
  deployment: OpenDeployment,
  steps: readonly Step[],
  voted: readonly Step[] = [],
) => {
  const { plan, chain, name, deployer, input, breakwater } = deployment;
  const open = [...steps, ...voted];
  const { admin } = input.protocol;
  const adminName = `${input.protocol.name}'s admin`;
  const nameOf = (by: string | null) =>
    by === null
      ? "anyone"
      : by === deployer
        ? "deployer"
        : by === admin
          ? adminName
          : by === breakwater.timelock.target || by === breakwater.canceller?.timelock
            ? "a vote"
            : by;
  say(
    `${name} on chain ${chain.chainId}: ${open.length} of ${plan.steps.length + voted.length} transactions are open.`,
  );
  say(`The deployer is ${deployer}, ${adminName} ${admin}.`);
  if (open.length === 0) return;
  const times = await timesUsualGas(open, chain, deployer);
  if (times !== 1)
    say(
      `This chain asks ${times.toFixed(1)} times the usual gas for the first of them. All figures assume that.`,
    );
  const width = Math.max(12, adminName.length);
  say(`  #         gas  ${"who signs".padEnd(width)}  what`);
  for (const [index, { title, gas, by }] of open.entries()) {
    const columns = [
      String(index + 1).padStart(3),
      Math.round(times * gas)
        .toLocaleString("en")
        .padStart(11),
    ];
    say(`${columns.join(" ")}  ${nameOf(by).padEnd(width)}  ${title}`);
  }
  const total = open.reduce((sum, { gas }) => sum + Math.round(times * gas), 0);
  const price = BigInt((await chain.provider.send("eth_gasPrice", [])) as string);
  say(
    `${total.toLocaleString("en")} gas, about ${formatEther(BigInt(total) * price)} of the chain's currency.`,
  );
  for (const sentence of await describeBill(deployment, price)) say(sentence);
};

/** Writes the proposal where the market's admin or the DAO is next, and names whoever else is. */
export const askOthers = async (
  deployment: OpenDeployment,
  left: readonly Step[],
  account: string,
  { proposer, governor }: Partial<Pick<LivePlan, "proposer" | "governor">> = {},
): Promise<void> => {
  const { plan, chain, folder, input, deployer } = deployment;
  const [next] = left;
  const executor = next?.by;
  if (typeof executor !== "string") return;
  const isVote = governor !== undefined && executor === deployment.breakwater.timelock.target;
  if (!isVote && executor !== proposer && executor !== input.protocol.admin) {
    const end = left.findIndex(({ by }) => by === null || by === account);
    say("These have to be sent by others first. Then run this again:");
    for (const { by, title, to, data } of left.slice(0, end === -1 ? left.length : end)) {
      say(`${by === deployer ? "the deployer " : ""}${String(by)}: ${title}\n  to ${to}\n  data ${data}`);
    }
    return;
  }
  const { contracts: others, name } = input.protocol;
  const itsGovernor = await findGovernorOf(plan, executor);
  const possible = proposedSteps(left);
  const steps = itsGovernor === undefined ? possible : await limitSteps(plan, itsGovernor, possible);
  const about = { steps, executor, chain, plan, others, now: Date.now(), ...(isVote && { governor }) };
  const description = describeModelProposal(steps) ?? DESCRIPTION;
  const submitted = isVote
    ? await findSubmission(deployment, governor, steps, (attempt) => numberTitle(description, attempt))
    : undefined;
  const tried = await writeProposal(join(folder, "proposal"), {
    ...about,
    description: submitted?.description ?? description,
    forms: submitted?.forms,
  });
  say(
    `\nThe deployer's part is over. The rest takes rights of ${isVote || executor === proposer ? "the DAO" : `${name}'s admin`} ${executor}:`,
  );
  for (const { title, reason } of steps) say(`  ${title}${reason === undefined ? "" : `: ${reason}`}`);
  say(
    `${tried} ${folder}/proposal/ has it in words, and for governors, timelocks, Safes and Aave's governance.`,
  );
  if (isVote && submitted?.progress !== undefined) {
    say(
      `The governor ${governor} has this proposal already. It ${submitted.progress}. Run this again once it is executed.`,
    );
    return;
  }
  if (itsGovernor !== undefined) {
    say(
      `Send governor.propose of calls.json to the governor ${itsGovernor}. If governor.queue is null, running this again then fills it in. Run this again once the proposal is executed${steps.length < left.length ? `: ${left.length - steps.length} more transactions follow it` : ""}.`,
    );
    return;
  }
  if (steps.length < left.length) {
    say(
      "Afterwards run this again: what is left anybody may send, and one transaction does not take it all.",
    );
  }
  say(
    isVote
      ? `Only a vote decides this: send governor.propose of calls.json to the governor ${governor}. Run this again afterwards.`
      : "An admin with a key of its own runs this command with that --key instead.",
  );
};
