import { duration } from "./words.ts";

/** Work that ends sooner says nothing. A log file gets a line as often. */
const QUIET_MS = 5_000;

export const say = (line: string): void => void process.stderr.write(`${line}\n`);

/**
 * Tells on standard error how far a long piece of work is, and how long the rest takes at the pace so far. The returned
 * function takes the units of work that are left, and what to say.
 */
export function startProgress(total: number, write = say, now = () => performance.now()) {
  const begun = now();
  let said = begun;
  return (left: number, words: string): void => {
    const time = now();
    if (time - said < QUIET_MS || left <= 0 || left >= total) return;
    said = time;
    write(`${words}; about ${duration(((time - begun) * left) / (total - left))} left.`);
  };
}
