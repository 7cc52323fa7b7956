import type { PinnedRpc } from "../../chain/rpc.ts";
import type { Hex } from "../../lib/hex.ts";

type CodeReader = Pick<PinnedRpc, "reader" | "blockHash" | "signal">;

const codesOfReadings = new WeakMap<CodeReader, Map<Hex, Hex>>();

/** The steps of one examination ask for the same accounts, so they share the answers. */
export async function readCodeAt(address: Hex, at: CodeReader): Promise<Hex> {
  const { reader, blockHash, signal } = at;
  const codes = codesOfReadings.get(at) ?? new Map<Hex, Hex>();
  codesOfReadings.set(at, codes);

  const code =
    codes.get(address) ?? ((await reader.send("eth_getCode", [address, { blockHash }], signal)) as Hex);
  codes.set(address, code);
  return code;
}
