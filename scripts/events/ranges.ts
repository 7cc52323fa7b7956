/** A first and a last block, both included. */
export type Range = readonly [from: number, to: number];

export const countBlocks = (ranges: readonly Range[]): number =>
  ranges.reduce((sum, [from, to]) => sum + to - from + 1, 0);

/** The result is in order, and no two of its ranges touch. */
export function addRange(ranges: readonly Range[], added: Range): Range[] {
  const merged: Range[] = [];

  for (const [from, to] of [...ranges, added].sort((a, b) => a[0] - b[0])) {
    const last = merged.at(-1);
    if (last === undefined || last[1] + 1 < from) merged.push([from, to]);
    else merged[merged.length - 1] = [last[0], Math.max(last[1], to)];
  }

  return merged;
}

/** The parts of a range that none of the ordered `ranges` covers, the newest first. */
export function listMissing(ranges: readonly Range[], [first, last]: Range): Range[] {
  const starts = [first, ...ranges.map(([, to]) => to + 1)];
  const ends = [...ranges.map(([from]) => from - 1), last];

  return starts
    .map((start, i): Range => [Math.max(first, start), Math.min(last, ends[i] ?? last)])
    .filter(([from, to]) => from <= to)
    .reverse();
}
