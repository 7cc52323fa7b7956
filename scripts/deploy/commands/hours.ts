import { computeAddress, formatUnits, ZeroAddress } from "ethers";
import { io } from "../../../committee/lib/command-line/io.ts";
import { createSender, readKey } from "../../planning/chain.ts";
import { DeployError } from "../../planning/errors.ts";
import { isLocal } from "../engine/finality.ts";
import type { hoursCommand, InputOf } from "./options.ts";
import { openDeployment } from "../targets/pool/open.ts";
import type { OpenDeployment } from "../targets/pool/open.ts";
import { addressOf } from "../../planning/plan.ts";
import { explainWith } from "../engine/reverts.ts";
import { awaitScores, passHours } from "../test-chain/hours.ts";
import type { PriceRule } from "../test-chain/hours.ts";
import { calmHour } from "../test-chain/prices.ts";

type Arguments = InputOf<typeof hoursCommand>;

/** The committee and its hooks are done when the chain has been still for `stillMs`. */
const WAITING = { stillMs: 4_000, patienceMs: 60_000 };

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
  const rules = Object.entries(input.protocol.feeds).map(([symbol, feed]): [string, PriceRule] => {
    const move = args.moves[symbol];
    return [feed, (price, hour) => price * (move === undefined ? calmHour(symbol, hour) : 1 + move / 100)];
  });
  for (let left = args.hours; left > 0; left--) {
    const at = await passHours(chain.provider, sender, new Map(rules));
    const isScored = await awaitScores(deployment, at, WAITING);
    io.stdout.write(`${new Date(at * 1_000).toISOString().slice(0, 16)}Z\n`);
    await show(deployment);
    if (!isScored) throw new DeployError("No score came within a minute: look at the nodes' logs.");
  }
}

const show = async ({ plan, input, breakwater }: OpenDeployment): Promise<void> => {
  const adapter = plan.at("ICollateralAdapter", addressOf(breakwater.collateralAdapter));
  const hasSteward = addressOf(adapter) !== ZeroAddress;
  for (const { symbol, marketId, asset, feed } of breakwater.markets) {
    const [, price] = await plan.at("ReplayFeed", feed).latestRoundData();
    const [{ score }] = await breakwater.oracle.score(marketId);
    const state = hasSteward ? await adapter.collateralState(input.protocol.target, asset) : null;
    const usd = Number(formatUnits(price, 8)).toFixed(2);
    const percent = (bps: bigint) => `${(Number(bps) / 100).toFixed(2)} %`;
    const ltv = state === null ? "" : `   LTV ${percent(state.parameters.ltvBps)}`;
    io.stdout.write(
      `  ${symbol.padEnd(8)}${usd.padStart(12)} USD   score ${percent(score).padStart(7)}${ltv}\n`,
    );
  }
};
