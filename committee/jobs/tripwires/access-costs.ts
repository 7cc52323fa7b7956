// What a call reads, through whatever contracts, shows in gas: a first access to an address or to a slot of its storage costs
// more than a later one (EIP-2929). The code here is run by `eth_call`, and never deployed.
import { ChainError } from "../../chain/errors.ts";
import type { Rpc } from "../../chain/rpc.ts";
import type { Call } from "../../lib/calls.ts";
import { isHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { wordsOf } from "../../chain/views.ts";

const OP = {
  sub: "03",
  and: "16",
  balance: "31",
  pop: "50",
  mstore: "52",
  gas: "5a",
  swap: "90",
  return: "f3",
  staticcall: "fa",
};

/** Nobody reads this address: it shows what a first access and a second one cost. */
const UNTOUCHED: Hex = `0x${"c0".repeat(20)}`;

function push(value: number | string): string {
  const digits = typeof value === "number" ? value.toString(16).padStart(4, "0") : value;
  return `${(0x5f + digits.length / 2).toString(16)}${digits}`;
}

/** Leaves 0 on top of the stack if the call fails, and else what was there. */
const makeCall = ({ target, data }: Call): string[] => [
  ...(data.slice(2).match(/.{1,64}/g) ?? []).flatMap((word, i) => [
    push(word.padEnd(64, "0")),
    push(32 * i),
    OP.mstore,
  ]),
  ...[0, 0, data.length / 2 - 1, 0, target.slice(2)].map(push),
  OP.gas + OP.staticcall + OP.and,
];

/** Runs code that makes calls and stores so many words. Null where the endpoint or a call fails. */
async function run(
  code: readonly string[],
  words: number,
  rpc: Pick<Rpc, "send">,
  { blockHash, signal }: PinnedReader,
): Promise<readonly bigint[] | null> {
  const end = [push(32 * words), OP.mstore, push(32 * words + 32), push(0), OP.return];
  const data = `0x${[push(1), ...code, ...end].join("")}`;
  const answer = await rpc
    .send("eth_call", [{ data }, { blockHash }], signal, "0x", true)
    .catch((error: unknown) => {
      if (!(error instanceof ChainError)) throw error;
    });
  if (!isHex(answer, 32 * words + 32)) return null;

  const stored = wordsOf(answer);
  return stored.at(-1) === 1n ? stored.slice(0, -1) : null;
}

/** Which of the addresses the calls touch; null where the endpoint or a call fails. */
export async function touchedBy(
  calls: readonly Call[],
  addresses: readonly Hex[],
  rpc: Pick<Rpc, "send">,
  at: PinnedReader,
): Promise<readonly Hex[] | null> {
  const storeCost = (address: Hex, i: number) => [
    OP.gas + push(address.slice(2)) + OP.balance + OP.pop + OP.gas + OP.swap + OP.sub,
    push(32 * i) + OP.mstore,
  ];
  const asked = [...addresses, UNTOUCHED, UNTOUCHED];

  const costs = await run([...calls.flatMap(makeCall), ...asked.flatMap(storeCost)], asked.length, rpc, at);
  if (costs === null) return null;

  const [first = 0n, later = 0n] = costs.slice(-2);
  return first > later ? addresses.filter((_, i) => costs[i] === later) : null;
}

/** A second access saves 2,500 gas on an address and 2,000 on a slot. Shared code alone, as behind two proxies, saves less. */
const SHARED_STATE_GAS = 4_000n;

/**
 * Whether two lists of calls read the storage of a common contract, whose address need not be known: then the second costs
 * less after the first. Null where the endpoint or a call fails.
 */
export async function sharesState(
  first: readonly Call[],
  second: readonly Call[],
  rpc: Pick<Rpc, "send">,
  at: PinnedReader,
): Promise<boolean | null> {
  // The gas waits in the stack, below the flag of success.
  const measure = [
    OP.gas + OP.swap,
    ...second.flatMap(makeCall),
    OP.swap + OP.gas + OP.swap + OP.sub + push(0) + OP.mstore,
  ];

  const [alone, after] = await Promise.all([
    run(measure, 1, rpc, at),
    run([...first.flatMap(makeCall), ...measure], 1, rpc, at),
  ]);
  return alone === null || after === null ? null : (alone[0] ?? 0n) - (after[0] ?? 0n) >= SHARED_STATE_GAS;
}
