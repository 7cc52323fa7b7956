import { dataLength, dataSlice } from "ethers";
import { ChainError } from "../../../committee/chain/errors.ts";
import type { Rpc } from "../../../committee/chain/rpc.ts";
import { linked, namesOfImmutables, withoutMetadata } from "../../planning/artifacts.ts";
import type { Artifact } from "../../planning/artifacts.ts";
import { findKnownFault } from "./known-faults.ts";
import type { KnownFault } from "./known-faults.ts";
import type { Plan, PlannedContract } from "../../planning/plan.ts";
import { READ_AT_CREATION } from "./read-at-creation.ts";
import released from "../released.json" with { type: "json" };

type Places = readonly { readonly start: number; readonly length: number }[];

/**
 * By release and name, the contracts whose code has changed since; `npm run generate` derives them from the releases'
 * records. `readAtCreation` has the places in the deployed code of the immutables that `READ_AT_CREATION` names.
 */
const RELEASED: Readonly<
  Record<
    string,
    Readonly<
      Record<string, Pick<Artifact, "bytecode" | "linkReferences"> & { readonly readAtCreation?: Places }>
    >
  >
> = released;

const SIGNAL = new AbortController().signal;
const OTHER_CODE = "the code is not the reviewed source's";

/** Release 0.9.0 had a subclass wherever today's contract has a last argument that switches a part on. */
function findSubclass({ artifact, code }: PlannedContract): string {
  const lastWord = BigInt(dataSlice(code, dataLength(code) - 32));

  switch (artifact.contractName) {
    case "SkillLedger":
      return lastWord === 1n ? "SkillLedger" : "SampledSkillLedger";
    case "AaveV3PauseAdapter":
      return lastWord === 0n ? "AaveV3PauseAdapter" : "AaveV3LendingPauseAdapter";
    case "CometV3PauseAdapter":
      return "CometV3SharedPauseAdapter";
    default:
      return artifact.contractName;
  }
}

function blankOut(code: string, places: Places): string {
  const bytes = Buffer.from(code.slice(2), "hex");
  for (const { start, length } of places) bytes.fill(0, start, Math.min(start + length, bytes.length));

  return `0x${bytes.toString("hex")}`;
}

/** What creation code leaves at an address, run there on the present state; null where the constructor reverts. */
async function leftBy(rpc: Pick<Rpc, "send">, address: string, code: string): Promise<string | null> {
  const overrides = { [address]: { code, state: {} } };
  try {
    return (await rpc.send("eth_call", [{ to: address, data: "0x" }, "latest", overrides], SIGNAL)) as string;
  } catch (error) {
    if (error instanceof ChainError && error.code === "CALL_REVERTED") return null;
    throw error;
  }
}

/**
 * A contract's code beside what its creation code would leave there. That compares the immutables too; what the compiler
 * appends about sources does not count. Released code, with the reviewed arguments, is no difference.
 */
export async function checkCode(
  rpc: Pick<Rpc, "send">,
  contract: PlannedContract,
  { contracts }: Plan,
): Promise<{
  readonly differences: readonly string[];
  readonly release?: string;
  readonly fault?: KnownFault | undefined;
}> {
  const { address, code, artifact } = contract;
  const live = (await rpc.send("eth_getCode", [address, "latest"], SIGNAL)) as string;
  if (live === "0x") return { differences: ["there is no code at the address"] };
  const isLive = (other: string | null, ignored: Places = []): boolean =>
    other !== null && withoutMetadata(blankOut(other, ignored)) === withoutMetadata(blankOut(live, ignored));
  const reviewed = await leftBy(rpc, address, code);
  if (isLive(reviewed)) return { differences: [] };
  // A bound cannot be created while it acts, or while its token is off its peg.
  if (reviewed === null && artifact.contractName === "PriceBound" && contract.isProvenByAddress === true)
    return { differences: [] };
  const libraries = new Map(contracts.map((one) => [one.id, one.address]));
  for (const [release, codes] of Object.entries(RELEASED)) {
    const earlier = codes[findSubclass(contract)] ?? codes[artifact.contractName];
    if (earlier === undefined) continue;
    const creation = linked({ ...artifact, ...earlier }, libraries) + code.slice(artifact.bytecode.length);
    if (isLive(await leftBy(rpc, address, creation), earlier.readAtCreation))
      return { differences: [], release, fault: findKnownFault(contract, release) };
  }
  if (reviewed === null) return { differences: ["its constructor refuses the reviewed arguments today"] };
  return { differences: codeDifferences(artifact, live, reviewed) };
}

/** Names the immutables that differ, where nothing else does. */
function codeDifferences(artifact: Artifact, live: string, reviewed: string): readonly string[] {
  if (withoutMetadata(live).length !== withoutMetadata(reviewed).length) return [OTHER_CODE];
  const names = namesOfImmutables(artifact);
  const codes = [live, reviewed].map((text) => Buffer.from(text.slice(2), "hex"));
  const changed: string[] = [];
  for (const [id, places] of Object.entries(artifact.immutableReferences)) {
    const [is, was] = codes.map((bytes) => {
      const [value] = places.map(({ start, length }) => bytes.toString("hex", start, start + length));
      for (const { start, length } of places) bytes.fill(0, start, start + length);
      return `0x${value ?? ""}`;
    });
    if (READ_AT_CREATION[artifact.contractName]?.includes(names.get(id) ?? id) === true) continue;
    if (is !== was) changed.push(`immutable ${names.get(id) ?? id} is ${is}, reviewed ${was}`);
  }
  const [a, b] = codes.map((bytes) => withoutMetadata(`0x${bytes.toString("hex")}`));
  return a === b ? changed : [...changed, OTHER_CODE];
}
