/** Where a run is told. Rows stay. The status stands below them until another replaces it, and only in a terminal. */
export interface Terminal {
  readonly say: (row: string) => void;
  /** An empty text removes the status. */
  readonly showStatus: (text: string) => void;
}

type Output = Pick<NodeJS.WriteStream, "write"> & Partial<Pick<NodeJS.WriteStream, "isTTY" | "columns">>;

const CLEAR_ROW = "\r\u001b[2K";
const BAR_WIDTH = 20;
/** The first rounds are slower than the others, so the time left is estimated only after these. */
const FIRST_ROUNDS = 3;

export function openTerminal(output: Output, term = process.env["TERM"]): Terminal {
  const hasStatus = output.isTTY === true && term !== "dumb";
  let status = "";

  return {
    say: (row) => {
      output.write(status === "" ? `${row}\n` : `${CLEAR_ROW}${row}\n${status}`);
    },
    showStatus: (text) => {
      if (!hasStatus || text === status) return;

      // A status that wraps could not be cleared.
      status = text.slice(0, (output.columns || 80) - 1);
      output.write(`${CLEAR_ROW}${status}`);
    },
  };
}

/** The status after some rounds, of which each ended at one of these times, in milliseconds. */
export function describeProgress(endedAt: readonly number[], rounds: number): string {
  const done = endedAt.length;
  const bar = "#".repeat(Math.round((BAR_WIDTH * done) / rounds)).padEnd(BAR_WIDTH, ".");
  const progress = `[${bar}] round ${done} of ${rounds}`;
  if (done <= FIRST_ROUNDS || done >= rounds) return progress;

  const roundMs = ((endedAt.at(-1) ?? 0) - (endedAt[FIRST_ROUNDS - 1] ?? 0)) / (done - FIRST_ROUNDS);
  const seconds = 10 * Math.ceil(((rounds - done) * roundMs) / 10_000);
  return `${progress}, about ${seconds < 100 ? `${seconds} s` : `${Math.round(seconds / 60)} min`} left`;
}
