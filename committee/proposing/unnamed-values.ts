// Some setters take several values at once. Those that no line names must not be written as they are today.
import { ZeroHash, concat, getCreate2Address, keccak256 } from "ethers";
import type { PinnedRpc } from "../chain/rpc.ts";
import { readMany, readOptionalView } from "../chain/views.ts";
import { aaveEditorAbi, conditionAbi } from "../lib/abi.ts";
import { CONDITION_CREATION_CODE } from "../lib/bytecode.ts";
import type { Call } from "../lib/calls.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import type { Repeated } from "../pool/controls.ts";
import { readCodeAt } from "../proposals/chain/code.ts";
import { recognise } from "../lib/fingerprint.ts";

/** With this transaction to the usual CREATE2 factory, anybody can create a `TermsCondition` for all users of a chain. */
export const CONDITION_CREATION = {
  to: "0x4e59b44847b379578588920ca78fbf26c0b4956c",
  data: concat([ZeroHash, CONDITION_CREATION_CODE]) as Hex,
} as const;
export const SHARED_CONDITION = lowerHex(
  getCreate2Address(CONDITION_CREATION.to, ZeroHash, keccak256(CONDITION_CREATION_CODE)),
);

export const CONDITION_MISSING =
  "These calls could undo a later change: the pool's setter takes more values than the lines name, and this chain has no TermsCondition yet that would check them. With that check, the class may be lower.";

/** Without the factory, the creation would succeed and create nothing. */
export const canCreateCondition = async (at: PinnedRpc): Promise<boolean> =>
  (await readCodeAt(CONDITION_CREATION.to, at)) !== "0x";

const hasCodeOf = async (name: RegExp, address: Hex, at: PinnedRpc): Promise<boolean> =>
  name.test(recognise(await readCodeAt(address, at))?.name ?? "");

/** The first of some adapters that reads such values at the execution, and lets the executor use it on this setter. */
export async function findEditor(
  adapters: readonly Hex[],
  { setter, executor }: Readonly<Record<"setter" | "executor", Hex>>,
  at: PinnedRpc,
): Promise<Hex | undefined> {
  for (const adapter of adapters) {
    const mayEdit = await readOptionalView(aaveEditorAbi.at(adapter).mayEdit(setter, executor), at);
    if (mayEdit === true && (await hasCodeOf(/CollateralAdapter$/, adapter, at))) return adapter;
  }

  return undefined;
}

async function findCondition(named: Hex | undefined, at: PinnedRpc): Promise<Hex | undefined> {
  if (named && (await hasCodeOf(/Condition$/, named, at))) return named;

  // That address can have no other code, and this code refuses an empty call.
  const [answer] = await readMany([{ target: SHARED_CONDITION, data: "0x" }], at);
  return answer === null ? SHARED_CONDITION : undefined;
}

/** Calls that come before all others, and revert once a repeated value has changed. Null where no contract can check that. */
export async function protectRepeated(
  repeated: readonly Repeated[],
  named: Hex | undefined,
  at: PinnedRpc,
): Promise<Call[] | null> {
  if (repeated.length === 0) return [];

  const condition = await findCondition(named, at);
  if (condition === undefined) return null;

  const byWord = Map.groupBy(
    repeated,
    ({ question, index }) => `${question.target} ${question.data} ${index}`,
  );
  return [...byWord.values()].map((same) => {
    const { question, index } = same[0] as Repeated;
    const join = (part: "mask" | "expected"): bigint => same.reduce((bits, one) => bits | one[part], 0n);

    return conditionAbi
      .at(condition)
      .requireUnchanged(question.target, question.data, index, join("mask"), join("expected"));
  });
}
