import { readReceipt } from "../../../committee/chain/receipts.ts";
import type { Subject } from "../../../committee/keeping/hooks/actions.ts";
import { callHooks } from "../../../committee/keeping/hooks/call-hooks.ts";
import type { HookDeps } from "../../../committee/keeping/hooks/due.ts";
import { systemClock } from "../../../committee/lib/clock.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import type { Breakwater } from "../../deploy/breakwater.ts";
import { addressOf } from "../../deploy/plan.ts";
import type { LocalChain } from "../stage/chain.ts";
import { askChain } from "../stage/rpc.ts";
import type { Action } from "./result.ts";

type Contracts = Pick<Breakwater, "steward" | "guardian" | "oracle" | "markets" | "pools">;

const MAX_GAS = 15_000_000n;

/**
 * Calls steward and guardian once a round, with the node's own code; resolves to what was done, and why. The demo's nodes do
 * not call them: whatever moves a market must carry the phase's time, or two runs would differ by the seconds that a machine
 * took.
 */
export async function createHookCaller(
  { steward, guardian, oracle, markets, pools }: Contracts,
  { connection: { ethers, provider }, stamp }: Pick<LocalChain, "connection" | "stamp">,
  multicall: string,
): Promise<(round: number) => Promise<readonly Action[]>> {
  const [, anyone] = await ethers.getSigners();
  if (anyone === undefined) throw new Error("The chain has no account that could call the hooks.");
  const hooks: HookDeps = {
    contracts: {
      steward: lowerHex(addressOf(steward)),
      guardian: lowerHex(addressOf(guardian)),
      oracle: lowerHex(addressOf(oracle)),
      multicall: lowerHex(multicall),
    },
    rpc: {
      send: (method, params) => askChain(provider, method, params),
      callPending: async (tx) => {
        await stamp();
        return (await askChain(provider, "eth_call", [tx, "pending"])) as Hex;
      },
    },
    address: lowerHex(anyone.address),
    send: async ({ to, data, gas: gasLimit }, signal) => {
      await stamp();
      const sent = await anyone.sendTransaction({ to, data, gasLimit });
      const txHash = sent.hash as Hex;
      const receipt = await readReceipt(txHash, hooks.rpc, signal);
      return receipt
        ? { ...receipt, isEarlierCall: false }
        : { outcome: "pending", txHash, hashes: [txHash] };
    },
    clock: systemClock,
    maxGas: MAX_GAS,
    dryRun: false,
    signal: new AbortController().signal,
  };
  // The guardian hears what the pool stands to lose on a collateral, too; nobody acts on whole pools.
  const parts = pools.flatMap(({ marketId, symbol }) => (symbol === null ? [] : { marketId, symbol }));
  const subjects = new Map<Hex, Subject>([
    ...markets.map(({ marketId, symbol: name }) => [lowerHex(marketId), { name, kind: "price" }] as const),
    ...parts.map(({ marketId, symbol: name }) => [lowerHex(marketId), { name, kind: "pool" }] as const),
  ]);
  const subjectOf = (marketId: Hex) => subjects.get(marketId);
  return async (round) => {
    const { sent } = await callHooks([...subjects.keys()], BigInt(round), { ...hooks, subjectOf });
    const stopped = sent.find(({ outcome }) => outcome === "stopped");
    if (stopped !== undefined) throw new Error(`${stopped.act} could not be called: ${stopped.reason ?? ""}`);
    return sent.flatMap(({ actions }) =>
      actions.map(({ marketId, ...action }) => ({ market: subjectOf(marketId)?.name ?? "?", ...action })),
    );
  };
}
