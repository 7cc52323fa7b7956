// Past blocks for a replay. Nodes search for a time from the newest block, whose number differs from run to run, so a replay
// passes other blocks than the saved run. The two blocks around that time are saved, so estimates lead to the same ones.
import { id } from "ethers";
import { quantity } from "../../committee/chain/rpc.ts";
import type { Row } from "./cache.ts";

export interface RawBlock {
  readonly number: string;
  readonly hash: string;
  readonly timestamp: string;
  readonly baseFeePerGas?: string;
}

function listHeaders(rows: readonly Row[]): RawBlock[] {
  return rows.flatMap(([, , json]) => {
    const result = (JSON.parse(json) as { readonly result?: unknown } | null)?.result;
    const isHeader = typeof result === "object" && result !== null && "parentHash" in result;

    return isHeader ? (result as unknown as RawBlock) : [];
  });
}

/** Between two blocks, time passes evenly. Before the oldest one, a block takes a second. */
function estimateTime(number: number, earlier: RawBlock | undefined, later: RawBlock): number {
  const seconds = earlier === undefined ? 1 : Number(later.timestamp) - Number(earlier.timestamp);
  const blocks = earlier === undefined ? 1 : Number(later.number) - Number(earlier.number);

  return Math.max(
    0,
    Number(later.timestamp) - Math.ceil(((Number(later.number) - number) * seconds) / blocks),
  );
}

/** Returns what gives any block up to the fork's: the saved one, or else one with an estimated time and a made-up hash. */
export function openSavedHeaders(rows: readonly Row[], forked: RawBlock): (number: number) => RawBlock {
  const headers = listHeaders(rows).toSorted((a, b) => Number(a.number) - Number(b.number));

  return (number) => {
    const earlier = headers.findLast((header) => Number(header.number) < number);
    const later =
      headers.find(
        (header) => Number(header.number) >= number && Number(header.number) < Number(forked.number),
      ) ?? forked;
    if (Number(later.number) === number) return later;

    const timestamp = quantity(estimateTime(number, earlier, later));
    return { ...later, number: quantity(number), hash: id(`estimated block ${number}`), timestamp };
  };
}
