import { io } from "../../committee/lib/command-line/io.ts";

/** `40 s`, `12 min`, `3.5 h`. */
export function duration(ms: number): string {
  const seconds = Math.ceil(ms / 1_000);
  if (seconds < 100) return `${seconds} s`;
  return seconds < 6_000 ? `${Math.round(seconds / 60)} min` : `${(seconds / 3_600).toFixed(1)} h`;
}

/** Work that ends sooner says nothing. A log file gets a line as often. */
const QUIET_MS = 5_000;

let saidAt = 0;

export function say(line: string): void {
  saidAt = performance.now();
  io.stderr.write(`${line}\n`);
}

/** Nobody should wait 15 seconds for a word, and a busy process looks at its clock late. */
const LONGEST_SILENCE_MS = 10_000;
const LOOK_MS = 500;

export const STILL_WORKING = "Still working.";

/** Runs the action, and breaks each long silence on standard error. */
export async function keepTalking<Result>(
  action: () => Promise<Result>,
  describe: () => string = () => "",
): Promise<Result> {
  saidAt = Math.max(saidAt, performance.now() - LONGEST_SILENCE_MS / 2);

  const timer = setInterval(() => {
    if (performance.now() - saidAt > LONGEST_SILENCE_MS) say(`${STILL_WORKING} ${describe()}`.trimEnd());
  }, LOOK_MS);

  try {
    return await action();
  } finally {
    clearInterval(timer);
  }
}

/** The pace is that of the last half minute: an endpoint may begin quickly, and limit requests later. */
const PACE_MS = 30_000;

/**
 * Tells on standard error how far a long piece of work is, and how long the rest takes at the present pace. The returned
 * function takes the units of work that are left, and what to say.
 */
export function startProgress(total: number, write = say, now = () => performance.now()) {
  let said = [{ time: now(), left: total }];
  return (left: number, words: string): void => {
    const time = now();
    const [since] = said;
    if (since === undefined || time - (said.at(-1)?.time ?? 0) < QUIET_MS || left <= 0 || left >= since.left)
      return;
    said = [...said.filter((one) => time - one.time < PACE_MS), { time, left }];
    write(`${words}; about ${duration(((time - since.time) * left) / (since.left - left))} left.`);
  };
}

/** A line of a command's result, on standard output. */
export function print(line: string): void {
  saidAt = performance.now();
  io.stdout.write(`${line}\n`);
}
