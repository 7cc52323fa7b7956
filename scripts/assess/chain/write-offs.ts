import type { Block, PinnedReader } from "../../../committee/chain/chain-reader.ts";
import type { Rpc } from "../../../committee/chain/rpc.ts";
import { BreakwaterError } from "../../../committee/lib/errors.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { withSignals } from "../../../committee/lib/signals.ts";
import { Past } from "../../../committee/pool/past.ts";
import { PROTOCOLS } from "../../../committee/pool/protocols.ts";
import type { FoundPool } from "../../../committee/pool/protocols.ts";
import type { Known } from "../../live-pool/protocol.ts";

const DAY_S = 86_400;
/** An endpoint that gives few blocks at a time must not hold up the report. */
const LONGEST_MS = 20_000;

interface ReadPool {
  readonly pool: Hex;
  readonly found: FoundPool;
  readonly known: readonly Pick<Known, "token" | "name">[];
  readonly chain: { readonly rpc: Pick<Rpc, "send" | "block"> };
}

async function readLossOfDay({ pool, found, chain: { rpc } }: ReadPool, to: Block, at: PinnedReader) {
  const { readSettledLoss } = PROTOCOLS[found.protocol];
  if (readSettledLoss === undefined) return 0;

  const timeout = AbortSignal.timeout(LONGEST_MS);
  try {
    return await withSignals([at.signal, timeout], async (signal) => {
      const from = (await new Past(rpc, to, { ...at, signal }).blockBefore(DAY_S)) + 1n;
      return readSettledLoss(pool, { from, to, rpc }, { ...at, signal });
    });
  } catch (error) {
    if (timeout.aborted || error instanceof BreakwaterError) return NaN;
    throw error;
  }
}

/** Flags for the debt that no loan shows any more. A write-off without `tokens` is among the pool's own warnings. */
export async function flagWriteOffs(read: ReadPool, block: Block, at: PinnedReader): Promise<string[]> {
  const describe = (tokens: number, asset: Hex | undefined): string => {
    const name = read.known.find(({ token }) => token === asset)?.name ?? "tokens";
    const sum = tokens.toLocaleString("en-US", { maximumSignificantDigits: 4 });

    return Number.isNaN(tokens) ? `an unknown amount of ${name}` : `${sum} ${name}`;
  };

  const flags = (read.found.writeOffs ?? []).flatMap(({ tokens, asset }) =>
    tokens === undefined ? [] : `The pool has lost ${describe(tokens, asset)}, which nobody has covered yet.`,
  );

  const lost = await readLossOfDay(read, block, at);
  if (Number.isNaN(lost)) flags.push("What the pool wrote off in the last day could not be read.");
  else if (lost > 0) flags.push(`The pool wrote off ${describe(lost, read.found.lent)} in the last day.`);

  return flags;
}
