import { existsSync, globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { CONTRACT_TESTS } from "../../hardhat/test-files.ts";
import { ROOT } from "../solc.ts";
import { digestOf } from "./mutants.ts";
import type { Mutant } from "./mutants.ts";

const OWN = ".breakwater/prove/mutate/verdicts.json";
/** Kept with the sources: a run goes on where one on another machine stopped. */
const SHARED = "test/snapshots/mutants.json";
const EXPLAINED = join(ROOT, "test", "snapshots", "mutants-explained.json");

/** What every test may rest on, beside its own file. */
const FIXTURES = [
  "test/{fixtures,mocks,vectors}/**/*.{ts,sol,json}",
  "contracts/testing/*.ts",
  "docs/example/{contracts,test}/*",
  "test/contracts/**/*.{ts,sol}",
];

const read = (path: string): unknown => (existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : {});

const write = (path: string, content: object): void => {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, `${JSON.stringify(content, undefined, 1)}\n`);
};

export function digestOfFixtures(root = ROOT): string {
  const files = globSync(FIXTURES, { cwd: root }).filter((file) => !/\.(?:test\.ts|t\.sol)$/.test(file));
  return digestOf(...files.sort().map((file) => readFileSync(join(root, file))));
}

export type Outcome = "killed" | "survived";

/** By the mutant's id: the digest of what the verdict rests on and, for a kill, the file of the test that gave it. */
type Verdicts = Record<string, string>;

/** What became of each mutant. A kill counts until its source, its test or a fixture changes; a survival until any test does. */
export class Results {
  readonly #root: string;
  readonly #fixtures: string;
  readonly #tests: readonly string[];
  readonly #digests = new Map<string, string>();
  readonly #own: Verdicts;
  readonly #shared: Verdicts;
  readonly #isSample: boolean;

  /** `isSample`: tries for itself what was only tried on another machine. */
  constructor(isSample: boolean, root = ROOT) {
    this.#isSample = isSample;
    this.#root = root;
    this.#fixtures = digestOfFixtures(root);
    this.#tests = globSync(CONTRACT_TESTS, { cwd: root }).sort();
    this.#own = read(join(root, OWN)) as Verdicts;
    this.#shared = read(join(root, SHARED)) as Verdicts;
  }

  of(mutant: Mutant): Outcome | undefined {
    const verdict = this.#standing(mutant, !this.#isSample);
    return verdict === undefined ? undefined : verdict.includes(" ") ? "killed" : "survived";
  }

  /** @param killer the file of the test that noticed the mutant; undefined if it survived */
  set(mutant: Mutant, killer: string | undefined): void {
    this.#own[mutant.id] = this.#verdictOf(mutant, killer);
    write(join(this.#root, OWN), this.#own);
  }

  /** Writes the verdicts that still count, given here or elsewhere, for other machines. */
  share(mutants: readonly Mutant[]): void {
    const all = mutants.map((mutant) => [mutant.id, this.#standing(mutant, true)] as const);
    write(
      join(this.#root, SHARED),
      Object.fromEntries(all.filter(([, verdict]) => verdict !== undefined).sort()),
    );
  }

  #standing(mutant: Mutant, believesOthers: boolean): string | undefined {
    return [this.#own[mutant.id], believesOthers ? this.#shared[mutant.id] : undefined].find(
      (verdict) => verdict !== undefined && verdict === this.#verdictOf(mutant, verdict.split(" ")[1]),
    );
  }

  #verdictOf({ file }: Mutant, killer: string | undefined): string {
    const files = [file, ...(killer === undefined ? this.#tests : [killer])];
    const digest = digestOf(this.#fixtures, ...files.map((one) => this.#digestOf(one)));
    return killer === undefined ? digest : `${digest} ${killer}`;
  }

  #digestOf(file: string): string {
    const path = join(this.#root, file);
    const digest = this.#digests.get(file) ?? (existsSync(path) ? digestOf(readFileSync(path)) : "absent");
    this.#digests.set(file, digest);
    return digest;
  }
}

/** Mutants that no test kills, by their ids. */
type Reasons = Readonly<Record<string, { readonly change?: string; readonly reason: string }>>;

export interface Explained {
  /** No test can notice these, since nothing observable differs. */
  readonly equivalent: Reasons;
  /** A test could kill these and none should: each counts as a survivor, with its reason beside it. */
  readonly survives: Reasons;
}

export const readExplained = (): Explained => read(EXPLAINED) as Explained;

/** Writes what speaks of a mutant, beside its change: the line of any other has changed, and gave its mutants other ids. */
export function writeExplained(explained: Explained, mutants: readonly Mutant[]): void {
  const kept = Object.entries(explained).map(([kind, reasons]: [string, Reasons]) => {
    const own = mutants.flatMap((mutant) => {
      const reason = reasons[mutant.id]?.reason;
      return reason === undefined ? [] : [[mutant.id, { change: inWords(mutant), reason }] as const];
    });
    return [kind, Object.fromEntries(own)] as const;
  });
  write(EXPLAINED, Object.fromEntries(kept));
}

/** The change and its line, wherever that stands. */
export const inWords = ({ file, original, replacement, text }: Mutant): string =>
  `${file}: ${original} -> ${replacement} in ${text}`;
