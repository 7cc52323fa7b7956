// Splits EVM code into the stretches that it runs from top to bottom.

export const OP = {
  TIMESTAMP: 0x42,
  NUMBER: 0x43,
  PC: 0x58,
  JUMPDEST: 0x5b,
  CALL: 0xf1,
  CALLCODE: 0xf2,
  DELEGATECALL: 0xf4,
  STATICCALL: 0xfa,
} as const;

const PUSH1 = 0x60;
const PUSH32 = 0x7f;
/** STOP, JUMP, RETURN, REVERT, INVALID and SELFDESTRUCT: the next instruction is not reached from these. */
const ENDS: ReadonlySet<number> = new Set([0x00, 0x56, 0xf3, 0xfd, 0xfe, 0xff]);
/** The widest operand that can be a place in the code. */
const PLACE_BYTES = 4;

export interface Instruction {
  readonly op: number;
  /** Its place in the code, and the place of the next one. */
  readonly start: number;
  readonly end: number;
}

/** Instructions from the code's start or a JUMPDEST, up to the next JUMPDEST or to one of `ENDS`. */
export interface CodeBlock {
  readonly instructions: readonly Instruction[];
  readonly start: number;
  readonly end: number;
  /** Whether it goes on with the block at `end`. */
  readonly fallsThrough: boolean;
}

function splitIntoBlocks(code: Buffer): ReadonlyMap<number, CodeBlock> {
  const blocks = new Map<number, CodeBlock>();
  let open: Instruction[] | null = [];

  const close = (end: number, fallsThrough: boolean): void => {
    const start = open?.[0]?.start;
    if (open !== null && start !== undefined)
      blocks.set(start, { instructions: open, start, end, fallsThrough });
  };

  for (let start = 0; start < code.length;) {
    const op = code[start] ?? 0;
    const end = start + 1 + (op >= PUSH1 && op <= PUSH32 ? op - PUSH1 + 1 : 0);

    if (op === OP.JUMPDEST) {
      close(start, true);
      open = [];
    }
    open?.push({ op, start, end });
    if (ENDS.has(op)) {
      close(end, false);
      open = null;
    }
    start = end;
  }

  close(code.length, false);
  return blocks;
}

/** The blocks that can run. A compiler appends data to the code, which may look like instructions but is never jumped to. */
export function listReachableBlocks(code: Buffer): readonly CodeBlock[] {
  const blocks = splitIntoBlocks(code);
  const places = new Set([0]);

  // A set's iteration includes what is added meanwhile.
  for (const place of places) {
    const block = blocks.get(place);
    if (block?.fallsThrough === true) places.add(block.end);

    for (const { start, end } of block?.instructions ?? []) {
      const bytes = end - start - 1;
      if (bytes > 0 && bytes <= PLACE_BYTES && end <= code.length)
        places.add(code.readUIntBE(start + 1, bytes));
    }
  }

  return [...places].flatMap((place) => blocks.get(place) ?? []);
}
