import { pinnedAt } from "../../chain/chain-reader.ts";
import { readFees } from "../../chain/fees.ts";
import type { Roster } from "../../chain/roster.ts";
import type { NodeConfig } from "../../config.ts";
import { NOT_ESTIMATED, describeMonthlyGas, estimateOwnGas } from "../../node/bill/gas.ts";
import { describeMonthlyRequests, readBlockTime } from "../../node/bill/requests.ts";
import { mayPause } from "../../node/seatless.ts";
import type { Doctor } from "./check.ts";

/** From docs/governance.md, "What a watch costs". */
const PAUSING_WATCH = "about 40,000 for each governor, and 900 more for each day of each open vote";

/** Says what a member's jobs cost in a calm month. */
export async function diagnoseGasBill(
  { config, rpc, check }: Doctor,
  roster: Roster,
  signal: AbortSignal,
): Promise<void> {
  await check("gas a month", async () => {
    const at = pinnedAt({ rpc, contracts: config.chain, signal }, await rpc.head(signal));
    const jobs = await estimateOwnGas(config, roster, at);

    // The offer has room for twice the base fee, which is not paid.
    const { maxFeePerGas, maxPriorityFeePerGas } = await readFees(config.chain.chainId, rpc, signal);
    const words = describeMonthlyGas(
      jobs,
      Number(roster.roundLength),
      (maxFeePerGas + maxPriorityFeePerGas) / 2n,
    );

    return `${words}, or less if other nodes share these jobs. ${NOT_ESTIMATED}`;
  });
}

export async function diagnoseRequestBill(
  { config, rpc, check }: Doctor<NodeConfig>,
  signal: AbortSignal,
): Promise<void> {
  if (!("member" in config) && (await mayPause(config, rpc))) {
    await check("requests a month", () => PAUSING_WATCH);
    return;
  }

  const jobs = [
    "member" in config && "member",
    config.tripwires !== undefined && "tripwires",
    config.deleverager?.keeper !== undefined && "keeper",
    config.proposals !== undefined && "proposals",
  ] as const;
  const setup = {
    rpcUrls: config.chain.rpcUrls,
    pollMs: config.timing.pollMs,
    jobs: jobs.filter((job) => job !== false),
  };

  await check(
    "requests a month",
    () => readBlockTime(rpc, signal),
    (blockS) =>
      `${describeMonthlyRequests(setup, blockS)}. Many loans, open votes and the web app's visitors add to that`,
  );
}
