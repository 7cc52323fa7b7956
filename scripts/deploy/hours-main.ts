import { setTimeout as delay } from "node:timers/promises";
import { computeAddress, formatUnits } from "ethers";
import { DeployError, createSender, isLocal, readKey } from "./chain.ts";
import type { hoursCommand, InputOf } from "./commands.ts";
import { mineUntil } from "./local-chain.ts";
import { openDeployment } from "./open.ts";
import type { OpenDeployment } from "./open.ts";
import { addressOf, callOf } from "./plan.ts";
import type { Sender } from "./plan.ts";
import { explainWith } from "./record.ts";
import { calmHour } from "./test-prices.ts";

type Arguments = InputOf<typeof hoursCommand>;

const HOUR_S = 3_600;
/** Prices are written this long before the hour is full. */
const BEFORE_S = 300;
const POLL_MS = 250;
/** The committee and its hooks are done when the chain has been still for this long. */
const STILL_MS = 4_000;
const PATIENCE_MS = 60_000;

/** Lets hours pass on a test market, and says what the committee and the steward make of each. */
export async function main(args: Arguments): Promise<void> {
  const key = await readKey(args.key, args["password-file"]);
  const deployment = await openDeployment(args.parameters, args.rpc, computeAddress(key));
  const { chain, input, plan, breakwater } = deployment;
  if (!(await isLocal(chain)))
    throw new DeployError(`Chain ${chain.chainId} is no local chain: its hours pass by themselves.`);
  if ((await chain.provider.getCode(addressOf(breakwater.oracle))) === "0x")
    throw new DeployError("Breakwater is not on this market yet: run npx breakwater deploy first.");
  const unknown = Object.keys(args.moves).find((symbol) => input.protocol.feeds[symbol] === undefined);
  if (unknown !== undefined) {
    throw new DeployError(
      `${unknown} has no feed here: name ${Object.keys(input.protocol.feeds).join(", ")}.`,
    );
  }
  const sender = createSender(key, chain, explainWith(plan));
  for (let left = args.hours; left > 0; left--) {
    const at = await passHour(deployment, sender, args.moves);
    const isScored = await settle(deployment, at);
    process.stdout.write(`${new Date(at * 1_000).toISOString().slice(0, 16)}Z\n`);
    await show(deployment);
    if (!isScored) throw new DeployError("No score came within a minute: look at the nodes' logs.");
  }
}

/** Writes the prices, and moves the chain to the next full hour. */
const passHour = async (
  { chain, input, plan }: OpenDeployment,
  sender: Sender,
  moves: Arguments["moves"],
) => {
  const { provider } = chain;
  const now = (await provider.getBlock("latest"))?.timestamp ?? 0;
  const full = Math.ceil((now + BEFORE_S + 1) / HOUR_S) * HOUR_S;
  await mineUntil(provider, full - BEFORE_S);
  for (const [symbol, address] of Object.entries(input.protocol.feeds)) {
    const feed = plan.at("ReplayFeed", address);
    const [, price] = await feed.latestRoundData();
    const move = moves[symbol];
    const factor = move === undefined ? calmHour(symbol, full / HOUR_S) : 1 + move / 100;
    const answer = BigInt(Math.max(1, Math.round(Number(price) * factor)));
    await sender.send({
      title: `Write the price of ${symbol}`,
      ...callOf(feed, "push", [[answer], [full - BEFORE_S]]),
    });
  }
  await mineUntil(provider, full);
  return full;
};

/** Whether the committee has scored the round of this time; then whatever follows the score has happened, too. */
const settle = async ({ chain, input, breakwater }: OpenDeployment, at: number): Promise<boolean> => {
  const round = BigInt(Math.floor(at / input.parameters.oracle.roundLength));
  const isScored = async () => {
    const records = await Promise.all(
      breakwater.markets.map(({ marketId }) => breakwater.oracle.score(marketId)),
    );
    return records.every(([record]) => record.round >= round);
  };
  let [newest, still] = [-1, 0];
  for (let waited = 0; waited < PATIENCE_MS; waited += POLL_MS) {
    const number = await chain.provider.getBlockNumber();
    still = number === newest ? still + POLL_MS : 0;
    newest = number;
    if (still >= STILL_MS && (await isScored())) return true;
    await delay(POLL_MS);
  }
  return isScored();
};

const show = async ({ plan, input, breakwater }: OpenDeployment): Promise<void> => {
  const adapter = plan.at("ICollateralAdapter", addressOf(breakwater.collateralAdapter));
  for (const { symbol, marketId, asset, feed } of breakwater.markets) {
    const [, price] = await plan.at("ReplayFeed", feed).latestRoundData();
    const [{ score }] = await breakwater.oracle.score(marketId);
    const { parameters } = await adapter.collateralState(input.protocol.target, asset);
    const usd = Number(formatUnits(price, 8)).toFixed(2);
    const percent = (bps: bigint) => `${(Number(bps) / 100).toFixed(2)} %`;
    process.stdout.write(
      `  ${symbol.padEnd(8)}${usd.padStart(12)} USD   score ${percent(score).padStart(7)}   LTV ${percent(parameters.ltvBps)}\n`,
    );
  }
};
