import { basename } from "node:path";
import type { Builder } from "./build.ts";
import type { Mutant } from "./mutants.ts";
import type { Measured, Worker } from "./parent.ts";

const MINUTE_MS = 60_000;

type Test = Measured & { readonly ids: ReadonlySet<string> };

/** A test's name begins with its file. */
export const fileOf = (test: string): string => test.split(": ")[0] ?? "";

/** Tries mutants on the tests that may notice them, those first that noticed most of their source's in the least time. */
export class Judge {
  readonly #tests: readonly Test[];
  readonly #builder: Pick<Builder, "build" | "imports">;
  readonly #kills = new Map<string, number>();
  /** Whether some tests, run together, pass without any mutant. */
  readonly #sound = new Map<string, boolean>();

  constructor(tests: readonly Measured[], builder: Pick<Builder, "build" | "imports">) {
    this.#builder = builder;
    this.#tests = tests.map((test) => ({ ...test, ids: new Set(test.reached) }));
  }

  /** The test that noticed the mutant; undefined if it survives. */
  async killerOf(mutant: Mutant, worker: Pick<Worker, "ask">): Promise<string | undefined> {
    const batches = [...this.#batches(mutant)];
    for (let batch = batches.shift(); batch !== undefined; batch = batches.shift()) {
      for (const { name, reached } of batch) if (reached === undefined) this.#builder.build(name);
      const killer = await failureIn(batch, worker, mutant.id);
      if (killer === undefined) continue;
      if (await this.#isSound(batch, worker)) {
        const key = `${mutant.file} ${killer}`;
        this.#kills.set(key, (this.#kills.get(key) ?? 0) + 1);
        return killer;
      }
      // A test that fails without any mutant kills none. The others get their turn without it.
      const half = Math.floor(batch.length / 2);
      if (half > 0) batches.unshift(batch.slice(0, half), batch.slice(half));
    }
    return undefined;
  }

  async #isSound(batch: readonly Test[], worker: Pick<Worker, "ask">): Promise<boolean> {
    const key = batch.map(({ name }) => name).join("\n");
    const isSound = this.#sound.get(key) ?? (await failureIn(batch, worker)) === undefined;
    this.#sound.set(key, isSound);
    return isSound;
  }

  /**
   * The tests that reached the mutant, in growing batches, since most mutants fall at once. Then the other tests of their files,
   * whose fixtures may reach it. Then each file of Solidity tests that imports its source.
   */
  *#batches({ id, file, place }: Mutant): Generator<readonly Test[]> {
    const own = `/${basename(file, ".sol")}.`;
    const worth = ({ name, ms }: Measured): number =>
      (1 + 8 * (this.#kills.get(`${file} ${name}`) ?? 0) + (name.includes(own) ? 8 : 0)) / (ms + 50);
    const tests = this.#tests.toSorted((a, b) => worth(b) - worth(a));
    const mocha = tests.filter(({ reached }) => reached !== undefined);
    const reaching = mocha.filter(({ ids }) => ids.has(id));
    for (let from = 0, size = 1; from < reaching.length; from += size, size *= 2)
      yield reaching.slice(from, from + size);
    // No test tells that it reads a constant: any file may, those first that reach other mutants of its source.
    const files = new Set(reaching.map(({ name }) => fileOf(name)));
    const others = mocha.filter(
      ({ name, ids }) => !ids.has(id) && (place.form === "constant" || files.has(fileOf(name))),
    );
    const solidity = tests.filter(({ name, reached }) => !reached && this.#builder.imports(name, file));
    const rest = [
      ...Map.groupBy(others, ({ name }) => fileOf(name)).values(),
      ...solidity.map((test) => [test]),
    ];
    const isOwn = ([first]: readonly Test[]): number => Number(first?.name.includes(own));
    yield* rest.toSorted((a, b) => isOwn(b) - isOwn(a));
  }
}

/** The test that fails, with a mutant or without any. */
async function failureIn(
  batch: readonly Measured[],
  worker: Pick<Worker, "ask">,
  id?: string,
): Promise<string | undefined> {
  const tests = batch.map(({ name }) => name);
  const usual = batch.reduce((sum, { ms }) => sum + ms, 0);
  // A worker may die of something else than the mutant: only where a second one has no answer either was it that.
  const ask = () => worker.ask(id === undefined ? { tests } : { id, tests }, 5 * MINUTE_MS + 10 * usual);
  const reply = (await ask()) ?? (await ask());
  return reply === undefined ? `${fileOf(tests[0] ?? "")}: it did not come to an end, twice` : reply.killer;
}
