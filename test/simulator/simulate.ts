import { createHash } from "node:crypto";
import { setImmediate } from "node:timers/promises";
import type { Mined } from "./chain.ts";
import { createDice } from "./dice.ts";
import type { Violation } from "./judge.ts";
import { withSharedEthers } from "./keys.ts";
import { AT, GENESIS, ROUND_SECONDS } from "./state.ts";
import { Story } from "./story.ts";
import { World } from "./world.ts";

export interface Options {
  readonly rounds: number;
  readonly seed: number;
  readonly seconds: number;
  /** The most transactions of each kind that are replayed on the real contracts. */
  readonly replay: number;
  readonly json: boolean;
  readonly verbose: boolean;
}

/** A committee lives for so many rounds. The next one has the next seed, so that a violation is quick to play again. */
const ROUNDS_PER_SEED = 250;
const PROGRESS_MS = 60_000;

const say = (line: string): void => {
  process.stderr.write(`${line}\n`);
};

/** All that a run has found so far. */
class Run {
  readonly totals = { rounds: 0, accepted: 0, missed: 0, owed: 0 };
  readonly violations: Violation[] = [];
  readonly events: Record<string, number> = {};
  readonly trace = createHash("sha256");
  /** Of reports and of orders, taken and refused: each transaction has the same chance to be among them. */
  readonly samples = new Map<string, { seen: number; kept: (Mined & { seed: number })[] }>();
  readonly #options: Options;
  readonly #dice = createDice(0);
  readonly #startedAt = performance.now();
  #toldAt = 0;

  constructor(options: Options) {
    this.#options = options;
  }

  get seconds(): number {
    return (performance.now() - this.#startedAt) / 1_000;
  }

  get isOver(): boolean {
    const { rounds, seconds } = this.#options;
    return this.violations.length > 0 || this.totals.rounds >= rounds || this.seconds >= seconds;
  }

  async play(seed: number): Promise<void> {
    const world = new World(seed, this.#options.verbose ? say : undefined);
    const [story, { judge, chain }] = [new Story(world, seed), world];
    const noteThrown = judge.noteThrown.bind(judge);
    process.on("unhandledRejection", noteThrown);
    chain.onBlock.add((_, mined) => {
      for (const one of mined) this.#sample({ ...one, seed });
    });
    await story.begin();
    for (let played = 0; played < ROUNDS_PER_SEED && !this.isOver; played++) {
      this.#count(await story.playRound());
      await setImmediate();
      this.violations.push(...judge.violations.splice(0));
    }
    this.trace.update(judge.trace.copy().digest());
    for (const [what, times] of world.counts) this.events[what] = (this.events[what] ?? 0) + times;
    await story.end();
    await setImmediate();
    process.off("unhandledRejection", noteThrown);
  }

  #count({ accepted, owed }: { accepted: boolean; owed: boolean }): void {
    this.totals.rounds += 1;
    this.totals[accepted ? "accepted" : "missed"] += 1;
    if (owed) this.totals.owed += 1;
    if (performance.now() - this.#toldAt < PROGRESS_MS) return;
    this.#toldAt = performance.now();
    say(`${Math.round(this.seconds)} s, ${cpuSeconds()} s of CPU: ${JSON.stringify(this.totals)}`);
  }

  #sample(mined: Mined & { seed: number }): void {
    // The real chain has other blocks and no earlier report, so it cannot refuse a transaction for these reasons.
    if (["WrongBlockHash", "BlockNotPast", "StaleReport"].includes(mined.result as string)) return;
    const kind = `${mined.to === AT.oracle} ${typeof mined.result}`;
    const sample = this.samples.get(kind) ?? { seen: 0, kept: [] };
    this.samples.set(kind, sample);
    const place = sample.seen < this.#options.replay ? sample.seen : this.#dice.between(0, sample.seen);
    if (place < this.#options.replay) sample.kept[place] = mined;
    sample.seen += 1;
  }
}

const cpuSeconds = (): number => Math.round((process.cpuUsage().user + process.cpuUsage().system) / 1e6);

/** How many transactions were replayed. A difference is added to the violations. */
async function replaySamples({ samples, violations }: Run): Promise<number> {
  const sample = [...samples.values()].flatMap(({ kept }) => kept);
  if (sample.length === 0) return 0;
  const differences = await (await import("./replay.ts")).replay(sample);
  for (const [i, { seed, place }] of sample.entries()) {
    const [sentence, rounds] = [differences[i], Math.floor((place.time - GENESIS) / ROUND_SECONDS)];
    if (typeof sentence === "string") violations.push({ kind: "contracts-differ", seed, rounds, sentence });
  }
  return sample.length;
}

export async function main(options: Options): Promise<void> {
  if (!options.verbose) Error.stackTraceLimit = 0;
  const run = new Run(options);
  await withSharedEthers(async () => {
    for (let { seed } = options; !run.isOver; seed++) await run.play(seed);
  });
  const time = { seconds: Math.round(run.seconds), cpuSeconds: cpuSeconds() };
  const replayed = await replaySamples(run);
  const { totals, violations, events } = run;
  const { rounds, accepted, missed, owed } = totals;
  const trace = run.trace.digest("hex").slice(0, 16);
  const lines = options.json
    ? [JSON.stringify({ rounds, accepted, missed, violations, owed, replayed, trace, ...time, events })]
    : [
        `${rounds} rounds in ${time.seconds} s: ${accepted} accepted, ${missed} missed, ${violations.length} violation(s).`,
        `${owed} rounds owed a report. ${replayed} transactions were replayed on the real contracts.`,
      ];
  process.stdout.write(`${lines.join("\n")}\n`);
  for (const { kind, seed, rounds: played, sentence } of violations)
    say(
      `${kind}: ${sentence}\n  To play it again: npm run simulate -- --seed ${seed} --rounds ${played} --verbose`,
    );
  if (violations.length > 0) process.exitCode = 1;
}
