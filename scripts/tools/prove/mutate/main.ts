import { existsSync, globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ProveError } from "../errors.ts";
import type { MutateOptions } from "../mutate.ts";
import { CONTRACT_TESTS } from "../../hardhat/test-files.ts";
import { ROOT } from "../solc.ts";
import { Builder, FOLDER, mergeAll, sourcesWith } from "./build.ts";
import { conclusionOf } from "./conclusion.ts";
import type { Counts } from "./conclusion.ts";
import { fileOf, Judge } from "./judge.ts";
import { digestOf, sampleOf } from "./mutants.ts";
import type { Mutant } from "./mutants.ts";
import { Worker } from "./parent.ts";
import type { Measured } from "./parent.ts";
import { digestOfFixtures, inWords, readExplained, Results, writeExplained } from "./results.ts";
import type { Explained } from "./results.ts";
import { writePage } from "./page.ts";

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

/** What each test reaches, kept until the test, its fixtures or the mutants change. */
async function measureAll(build: string, jobs: number): Promise<readonly Measured[]> {
  const path = join(FOLDER, "reach.json");
  const known = (existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : {}) as Record<
    string,
    readonly Measured[]
  >;
  const shared = digestOf(build, digestOfFixtures());
  const files = globSync(CONTRACT_TESTS, { cwd: ROOT }).sort();
  if (files.length === 0)
    throw new ProveError("There is no test in test/contracts: nothing can judge a mutant.");
  const digests = new Map(
    files.map((file) => [file, digestOf(shared, file, readFileSync(join(ROOT, file)))]),
  );
  const kept = () => Object.fromEntries([...digests.values()].map((digest) => [digest, known[digest]]));
  const waiting = [...digests].filter(([, digest]) => known[digest] === undefined);
  const measureNext = async (worker: Worker): Promise<void> => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      const [file, digest] = next;
      const measured = (await worker.ask({ file }, 60 * MINUTE_MS))?.measured;
      if (measured === undefined) throw new ProveError(`The tests of ${file} could not be measured.`);
      known[digest] = measured;
      writeFileSync(path, JSON.stringify(kept()));
      print(`Measured ${measured.length} tests of ${file}.`);
    }
  };
  await Promise.all(Array.from({ length: jobs }, () => withWorker("measure", measureNext))).finally(() =>
    waiting.splice(0),
  );
  return Object.values(kept()).flatMap((tests) => tests ?? []);
}

async function tryAll(
  mutants: readonly Mutant[],
  judge: Judge,
  results: Results,
  { jobs, minutes = Infinity }: MutateOptions,
): Promise<void> {
  const until = performance.now() + minutes * MINUTE_MS;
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
        results.set(mutant, killer && fileOf(killer));
        const ms = Math.round(performance.now() - start);
        print(`${total - waiting.length}/${total} ${outcome} ${changeOf(mutant)} (${ms} ms)`);
      }
    }),
  );
  // Where one fails, the others end with their mutant.
  await Promise.all(judging).finally(() => waiting.splice(0));
}

/** Says what survives without an argument, and holds the run to its goal. */
function conclude(
  mutants: readonly Mutant[],
  results: Results,
  { survives }: Explained,
  of: Pick<Counts, "all" | "isSample">,
): void {
  const killed = mutants.filter((mutant) => results.of(mutant) === "killed");
  const survivors = mutants.filter((mutant) => results.of(mutant) === "survived");
  const refuted = killed.find(({ id }) => id in survives);
  if (refuted) throw new ProveError(`A test kills what is argued: ${inWords(refuted)}.`);
  for (const mutant of survivors)
    if (!(mutant.id in survives)) print(`Survives without an argument: ${mutant.id} ${changeOf(mutant)}`);
  const { line, passed } = conclusionOf({
    ...of,
    killed: killed.length,
    survived: survivors.length,
    chosen: mutants.length,
  });
  print(line);
  if (!passed) process.exitCode = 1;
}

export async function main(options: MutateOptions): Promise<void> {
  const { only = "", sample, seed, minutes, list, write } = options;
  const mutants = mergeAll();
  const explained = readExplained();
  const ids = new Set(mutants.map(({ id }) => id));
  const outdated = Object.values(explained)
    .flatMap(Object.keys)
    .filter((id) => !ids.has(id)).length;
  if (outdated > 0) print(`${outdated} explanations speak of lines that have changed: --write deletes them.`);
  const open = mutants.filter(({ id, file }) => new RegExp(only).test(file) && !(id in explained.equivalent));
  const possible = mutants.filter(({ id }) => !(id in explained.equivalent)).length;
  const chosen = sample === undefined ? open : sampleOf(open, sample, seed);
  if (list) {
    chosen.forEach((mutant) => {
      print(changeOf(mutant));
    });
    return;
  }
  const results = new Results(sample !== undefined);
  if (minutes !== 0) {
    const builder = new Builder(sourcesWith(chosen), print);
    const tests = await measureAll(builder.buildAll(), options.jobs);
    await tryAll(chosen, new Judge(tests, builder), results, options);
  }
  if (write) {
    writeExplained(explained, mutants);
    writePage(chosen, possible, results, explained);
    results.share(mutants);
  }
  if (minutes === 0 && chosen.length > 0 && chosen.some((mutant) => results.of(mutant) === undefined)) {
    const untried = chosen.filter((mutant) => results.of(mutant) === undefined).length;
    print(`${chosen.length} mutants compile. None was tried now, and ${untried} have no verdict.`);
    return;
  }
  conclude(chosen, results, explained, { all: possible, isSample: sample !== undefined && only === "" });
}
