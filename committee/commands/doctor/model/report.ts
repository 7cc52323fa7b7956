/** Prints the lines of a model's examination, and remembers whether any has failed. */
export interface Report {
  /** Prints a line for each fault, or `fact` if there is none. Returns whether there is none. */
  judge(name: string, faults: readonly string[], fact?: string): boolean;
  /** Says what was not checked, and why. */
  skip(name: string, why: string): void;
  isWell(): boolean;
}

export function beginReport(say: (line: string) => void): Report {
  let isWell = true;

  return {
    judge(name, faults, fact) {
      for (const fault of new Set(faults)) say(`FAIL  ${name}: ${fault}`);
      if (faults.length === 0 && fact !== undefined) say(`ok    ${name}: ${fact}`);

      isWell &&= faults.length === 0;
      return faults.length === 0;
    },
    skip(name, why) {
      say(`skip  ${name}: ${why}`);
    },
    isWell: () => isWell,
  };
}

/** The same report, but it prints nothing except faults. */
export const keepFaults = (report: Report): Report => ({
  judge: (name, faults) => report.judge(name, faults),
  skip: () => undefined,
  isWell: () => report.isWell(),
});
