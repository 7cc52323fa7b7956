// When a chain can no longer undo a deployment's transactions.
import { ChainError } from "../../../committee/chain/errors.ts";
import type { Rpc } from "../../../committee/chain/rpc.ts";
import { systemClock } from "../../../committee/lib/clock.ts";
import type { Clock } from "../../../committee/lib/clock.ts";

const FOREVER = new AbortController().signal;

/** All that waiting for finality needs of a chain. */
export interface FinalitySource {
  readonly rpc: Pick<Rpc, "send"> & { head(signal: AbortSignal): Promise<{ readonly number: bigint }> };
}

/** Of `geth --dev`. */
const DEV_CHAIN = "0x539";

/** A chain of Hardhat's or Anvil's, which may be a fork of any other, or geth's own for trials: it undoes no block by itself. */
export async function isLocal({ rpc }: FinalitySource): Promise<boolean> {
  const client = await rpc.send("web3_clientVersion", [], FOREVER).catch(() => "");
  if (/^geth\/v1\./i.test(String(client))) return (await rpc.send("eth_chainId", [], FOREVER)) === DEV_CHAIN;
  return /hardhat|edr|anvil|ganache/i.test(String(client));
}

/** Null if the endpoint names none, as on a chain without finality. */
export async function readFinalBlock({ rpc }: FinalitySource): Promise<bigint | null> {
  const block = await rpc
    .send("eth_getBlockByNumber", ["finalized", false], FOREVER)
    .catch((error: unknown) => {
      if (error instanceof ChainError && error.code !== "RPC_REFUSED") throw error;
      return null;
    });

  return block === null ? null : BigInt((block as { readonly number: string }).number);
}

/** Waits until the newest block can no longer be undone, as the chain defines it. */
export async function waitForFinality(chain: FinalitySource, clock: Clock = systemClock): Promise<void> {
  if (await isLocal(chain)) return;

  const { number } = await chain.rpc.head(FOREVER);
  while (((await readFinalBlock(chain)) ?? 0n) < number) await clock.sleep(5_000, FOREVER);
}
