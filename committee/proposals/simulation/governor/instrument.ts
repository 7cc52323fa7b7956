// Changes a governor's code for a rehearsal: its time can be moved, and it stops where it would call an outside contract.
import { id as hashOfText } from "ethers";
import type { Hex } from "../../../lib/hex.ts";
import { toAddress } from "../../effects/observed.ts";
import { decodeWord } from "../run.ts";
import { OP, listReachableBlocks } from "./blocks.ts";
import type { CodeBlock, Instruction } from "./blocks.ts";

/** As in GovernorRehearsal.sol. Its balance is added to the block's number and time. */
export const CLOCK: Hex = `0x${hashOfText("breakwater.rehearsal.clock").slice(-40)}`;

/** No real account holds so much, so this balance marks the contracts that the governor may call. */
export const INSIDER_BALANCE = 2n ** 168n;

const STOPPED = hashOfText("breakwater.rehearsal.stopped");
/** The length of a stop's revert data: three words and a byte, which no encoded error has. As in GovernorRehearsal.sol. */
const STOP_BYTES = "61";
const CALLS: ReadonlySet<number> = new Set([OP.CALL, OP.CALLCODE, OP.DELEGATECALL, OP.STATICCALL]);

/** The call to an outside contract at which the changed code has stopped. */
export interface Stop {
  readonly target: Hex;
  /** A `proxy` delegates all of its calldata, and a `library` gets other data. */
  readonly as: "call" | "library" | "proxy";
}

/** Null if the data is that of any other revert. */
export function readStop(reverted: Hex): Stop | null {
  const target = decodeWord(reverted, 1);
  if (!reverted.startsWith(STOPPED) || target === null) return null;

  const as = (["call", "library", "proxy"] as const)[Number(decodeWord(reverted, 2))] ?? "call";
  return { target: toAddress(target), as };
}

function push(value: number): string {
  const bytes = value > 0xffff ? 3 : 2;
  return `${(0x5f + bytes).toString(16)}${value.toString(16).padStart(2 * bytes, "0")}`;
}

const jumpTo = (place: number): string => `${push(place)}56`;

/** Code that goes before a call, at this place. The stack holds the call's gas, and then its target. */
function guardCall(op: number, place: number): string {
  const isAllowed = [
    "813160a01c", // the target's balance is an insider's
    "8260081c1517", // or it is a precompile
  ].join("");
  const stop = [
    op === OP.DELEGATECALL ? "833614600101" : "6000", // the number of `Stop.as`
    `604052816020527f${STOPPED.slice(2)}600052`,
    `60${STOP_BYTES}6000fd`, // revert with the three words
  ].join("");

  return revertUnless(isAllowed, stop, place);
}

/** Code that goes after a call, at this place. It passes a stop on, so that the governor cannot catch one. */
function passStopOn(place: number): string {
  const isNoStop = `803d60${STOP_BYTES}141517`; // the call has succeeded, or its data has another length

  return revertUnless(isNoStop, "3d600060003e3d6000fd", place);
}

function revertUnless(condition: string, revert: string, place: number): string {
  // PUSH3, its operand and JUMPI take five bytes.
  const goOn = place + (condition.length + revert.length) / 2 + 5;

  return `${condition}62${goOn.toString(16).padStart(6, "0")}57${revert}5b`;
}

const readsTime = ({ op }: Instruction): boolean => op === OP.NUMBER || op === OP.TIMESTAMP;
const isCall = ({ op }: Instruction): boolean => CALLS.has(op);

/** The changed copy of a block, which will stand at this place. */
function copyBlock(code: Buffer, { instructions, end, fallsThrough }: CodeBlock, place: number): string {
  let copy = "5b";

  for (const instruction of instructions) {
    const { op, start } = instruction;
    if (isCall(instruction)) copy += guardCall(op, place + copy.length / 2);
    copy += op === OP.PC ? push(start) : code.toString("hex", start, instruction.end);
    if (isCall(instruction)) copy += passStopOn(place + copy.length / 2);
    if (readsTime(instruction)) copy += `73${CLOCK.slice(2)}3101`;
  }

  return `${copy}${fallsThrough ? jumpTo(end) : "00"}`;
}

/** The code may end in data that looks like the start of a PUSH32. */
const PADDING = "00".repeat(33);
const INVALID = 0xfe;

/**
 * Each block that reads the time or makes a call is replaced by a jump to a changed copy behind the code, so all other
 * places stay as they are. Null if a block with a call is too short to hold that jump.
 */
export function instrument(original: Hex): Hex | null {
  const code = Buffer.from(original.slice(2), "hex");
  const changed = Buffer.from(code);
  let copies = PADDING;

  for (const block of listReachableBlocks(code)) {
    const { instructions, start, end } = block;
    if (!instructions.some((one) => isCall(one) || readsTime(one))) continue;

    const place = code.length + copies.length / 2;
    const jump = `${code[start] === OP.JUMPDEST ? "5b" : ""}${jumpTo(place)}`;
    if (jump.length / 2 > end - start) {
      if (instructions.some(isCall)) return null;
      // If this reading of the time matters, the vote never ends, and the rehearsal fails.
      continue;
    }

    changed.fill(INVALID, start, end).write(jump, start, "hex");
    copies += copyBlock(code, block, place);
  }

  return `0x${changed.toString("hex")}${copies}`;
}
