import { AbiCoder, concat } from "ethers";
import { NOBODY } from "../../chain/logs.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { EXECUTOR_CREATION_CODE } from "../../lib/bytecode.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Served } from "./reserves.ts";

/** The gas limits of the keeper's smallest transactions, under the rules of its chain. */
export interface GasNeeds {
  readonly creation: bigint;
  /** About that of one ordinary loan, whose collateral is sold in one pool. A real order is measured in its simulation. */
  readonly repayment: bigint;
}

/** An executor's first repayment is its dearest. It takes this much besides its new storage slots, which are so many. */
const REPAYMENT_GAS = 830_000n;
const REPAYMENT_SLOTS = 6n;

/** Creation code that stores nothing, and creation code that writes one new storage slot. */
const WRITES_NOTHING: Hex = "0x600160015050";
const WRITES_ONE_SLOT: Hex = "0x600160015500";

/** The transaction that creates an executor. */
export function encodeCreation({ deleverager, pool, router }: Served): Hex {
  const addresses = [deleverager, pool, router?.address ?? NOBODY];
  const args = AbiCoder.defaultAbiCoder().encode(["address", "address", "address"], addresses);
  return concat([EXECUTOR_CREATION_CODE, args]) as Hex;
}

/** Estimates with a twentieth to spare, which is enough for a creation or an approval: they cost the same in every block. */
export async function estimateGasLimit(
  call: { readonly from: Hex; readonly to?: Hex | undefined; readonly data: Hex },
  rpc: Pick<Rpc, "send">,
  signal: AbortSignal,
): Promise<bigint> {
  const gas = BigInt((await rpc.send("eth_estimateGas", [call, "latest"], signal)) as string);
  return (21n * gas) / 20n;
}

/** Asks the chain, because a new storage slot or a byte of code costs several times as much under Amsterdam's rules. */
export async function readGasNeeds(
  account: Hex,
  served: Served,
  rpc: Pick<Rpc, "send">,
  signal: AbortSignal,
): Promise<GasNeeds> {
  const estimate = (data: Hex): Promise<bigint> => estimateGasLimit({ from: account, data }, rpc, signal);
  const [creation, withSlot, withoutSlot] = await Promise.all([
    estimate(encodeCreation(served)),
    estimate(WRITES_ONE_SLOT),
    estimate(WRITES_NOTHING),
  ]);

  const slotGas = withSlot > withoutSlot ? withSlot - withoutSlot : 0n;
  return { creation, repayment: REPAYMENT_GAS + REPAYMENT_SLOTS * slotGas };
}
