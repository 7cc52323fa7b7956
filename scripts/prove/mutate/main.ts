import { existsSync, globSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { ProveError } from "../errors.ts";
import type { MutateOptions } from "../mutate.ts";
import { CONTRACT_TESTS } from "../../hardhat/test-files.ts";
import { ROOT } from "../solc.ts";
import { buildAll, builtOf, FOLDER, mergeAll, OURS } from "./build.ts";
import { digestOf, sampleOf } from "./mutants.ts";
import type { Mutant } from "./mutants.ts";
import { Worker } from "./parent.ts";
import type { Measured } from "./parent.ts";
import { inWords, readExplained, Results, writeExplained } from "./results.ts";
import type { Explained } from "./results.ts";
import { writePage } from "./page.ts";

/** Of the mutants that nobody showed to be equivalent. */
const GOAL = 0.95;
const MINUTE_MS = 60_000;

const print = (line: string): void => {
  process.stdout.write(`${line}\n`);
};

const changeOf = ({ file, line, original, replacement }: Mutant): string =>
  `${file}:${line} ${original} -> ${replacement}`.replaceAll(/\s+/g, " ");

async function withWorker<T>(task: "measure" | "judge", use: (worker: Worker) => Promise<T>): Promise<T> {
  const worker = new Worker(task);
  return use(worker).finally(() => {
    worker.stop();
  });
}

/**
 * What each test reaches, kept until the test, its fixtures or the mutants change. A test that fails alone on the merged
 * contracts without any mutant judges none; together all others must pass.
 */
async function measureAll(build: string, worker: Worker): Promise<readonly Measured[]> {
  const path = join(FOLDER, "reach.json");
  const known = (existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : {}) as Record<
    string,
    readonly Measured[]
  >;
  const read = (file: string): Buffer => readFileSync(join(ROOT, file));
  const fixtures = globSync("test/{fixtures,mocks,vectors}/**/*.{ts,sol,json}", { cwd: ROOT })
    .sort()
    .map(read);
  const shared = digestOf(build, ...fixtures);
  const now: Record<string, readonly Measured[]> = {};
  for (const file of globSync(CONTRACT_TESTS, { cwd: ROOT }).sort()) {
    const digest = digestOf(shared, read(file));
    const measured = known[digest] ?? (await worker.ask({ file }, 60 * MINUTE_MS))?.measured;
    if (measured === undefined) throw new ProveError(`The tests of ${file} could not be measured.`);
    now[digest] = measured;
    if (known[digest] !== undefined) continue;
    writeFileSync(path, JSON.stringify({ ...known, ...now }));
    print(`Measured ${measured.length} tests of ${file}.`);
    for (const { name, failure } of measured)
      if (failure !== undefined) print(`Left out, since it fails without any mutant: ${name} (${failure})`);
  }
  const able = Object.values(now).flatMap((tests) => tests.filter(({ failure }) => failure === undefined));
  // Kept beside them: that they pass together.
  const together = digestOf(...Object.keys(now));
  if (known[together] !== undefined) return able;
  const tests = able.filter(({ reached }) => reached).map(({ name }) => name);
  const reply = await worker.ask({ tests }, 60 * MINUTE_MS);
  if (!reply) throw new ProveError("The tests do not come to an end without any mutant.");
  if (reply.killer !== undefined)
    throw new ProveError(`Together with others this test fails without any mutant: ${reply.killer}`);
  writeFileSync(path, JSON.stringify({ ...now, [together]: [] }));
  return able;
}

/** Tries mutants on the tests that may notice them, those first that noticed most of their source's in the least time. */
class Judge {
  readonly #tests: readonly (Measured & { readonly ids: ReadonlySet<string> })[];
  readonly #kills = new Map<string, number>();

  constructor(tests: readonly Measured[]) {
    this.#tests = tests.map((test) => ({ ...test, ids: new Set(test.reached) }));
  }

  /** The test that noticed the mutant; undefined if it survives. */
  async killerOf(mutant: Mutant, worker: Worker): Promise<string | undefined> {
    const { id } = mutant;
    for (const batch of this.#batches(mutant)) {
      const tests = batch.map(({ name }) => name);
      const usual = batch.reduce((sum, { ms }) => sum + ms, 0);
      // A worker may die of something else than the mutant: only where a second one has no answer either was it that.
      const ask = () => worker.ask({ id, tests }, 5 * MINUTE_MS + 10 * usual);
      const reply = (await ask()) ?? (await ask());
      if (reply && reply.killer === undefined) continue;
      const killer = reply?.killer ?? "it did not come to an end, twice";
      const key = `${mutant.file} ${killer}`;
      this.#kills.set(key, (this.#kills.get(key) ?? 0) + 1);
      return killer;
    }
    return undefined;
  }

  /** Mocha's tests in growing batches, since most mutants fall at once; then each file of Solidity tests. */
  *#batches({ id, file, place }: Mutant): Generator<readonly Measured[]> {
    const own = `/${basename(file, ".sol")}.`;
    const worth = ({ name, ms }: Measured): number =>
      (1 + 8 * (this.#kills.get(`${file} ${name}`) ?? 0) + (name.includes(own) ? 8 : 0)) / (ms + 50);
    // No test tells that it reads a constant.
    const mocha = this.#tests
      .filter(({ reached, ids }) => reached && (ids.has(id) || place.form === "constant"))
      .toSorted((a, b) => worth(b) - worth(a));
    for (let from = 0, size = 1; from < mocha.length; from += size, size *= 2)
      yield mocha.slice(from, from + size);
    for (const test of this.#tests)
      if (!test.reached && builtOf(test.name)?.imports.includes(`${OURS}${file}`)) yield [test];
  }
}

async function tryAll(
  mutants: readonly Mutant[],
  tests: readonly Measured[],
  results: Results,
  { jobs, minutes = Infinity }: MutateOptions,
): Promise<void> {
  const until = performance.now() + minutes * MINUTE_MS;
  const judge = new Judge(tests);
  // Constants last: each may take every test, in the time of a hundred others.
  const isSlow = ({ place }: Mutant): number => Number(place.form === "constant");
  const waiting = mutants
    .filter((mutant) => results.of(mutant) === undefined)
    .toSorted((a, b) => isSlow(a) - isSlow(b));
  const total = waiting.length;
  print(`${mutants.length} mutants, ${total} to try.`);
  const judging = Array.from({ length: jobs }, () =>
    withWorker("judge", async (worker) => {
      while (performance.now() < until) {
        const mutant = waiting.shift();
        if (!mutant) break;
        const start = performance.now();
        const killer = await judge.killerOf(mutant, worker);
        const outcome = killer === undefined ? "survived" : "killed";
        results.set(mutant, outcome);
        const ms = Math.round(performance.now() - start);
        print(`${total - waiting.length}/${total} ${outcome} ${changeOf(mutant)} (${ms} ms)`);
      }
    }),
  );
  // Where one fails, the others end with their mutant.
  await Promise.all(judging).finally(() => waiting.splice(0));
}

/** Says what survives without an argument, and holds the run to its goal. */
function conclude(mutants: readonly Mutant[], results: Results, { survives }: Explained): void {
  const killed = mutants.filter((mutant) => results.of(mutant) === "killed");
  const survivors = mutants.filter((mutant) => results.of(mutant) === "survived");
  const refuted = killed.find(({ id }) => id in survives);
  if (refuted) throw new ProveError(`A test kills what is argued: ${inWords(refuted)}.`);
  for (const mutant of survivors)
    if (!(mutant.id in survives)) print(`Survives without an argument: ${mutant.id} ${changeOf(mutant)}`);
  const tried = killed.length + survivors.length;
  print(`${killed.length} of ${tried} mutants killed.`);
  if (killed.length < GOAL * tried)
    throw new ProveError(`Fewer than ${100 * GOAL} % of the mutants are killed: tests are missing.`);
}

export async function main(options: MutateOptions): Promise<void> {
  const { only = "", sample, seed, minutes, list, write } = options;
  const { mutants, sources } = mergeAll();
  const explained = readExplained();
  const ids = new Set(mutants.map(({ id }) => id));
  const outdated = Object.values(explained)
    .flatMap(Object.keys)
    .filter((id) => !ids.has(id)).length;
  if (outdated > 0) print(`${outdated} explanations speak of lines that have changed: --write deletes them.`);
  const open = mutants.filter(({ id, file }) => new RegExp(only).test(file) && !(id in explained.equivalent));
  const chosen = sample === undefined ? open : sampleOf(open, sample, seed);
  if (list) {
    chosen.forEach((mutant) => {
      print(changeOf(mutant));
    });
    return;
  }
  const results = new Results(sample !== undefined);
  if (minutes !== 0) {
    const build = buildAll(sources, print);
    const tests = await withWorker("measure", (worker) => measureAll(build, worker));
    await tryAll(chosen, tests, results, options);
  }
  if (write) {
    writeExplained(explained, mutants);
    writePage(chosen, open.length, results, explained);
    results.share(mutants);
  }
  conclude(chosen, results, explained);
}
