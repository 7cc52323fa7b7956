// What a pool of a real size costs, in this checkout beside another commit.
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { BreakwaterError } from "../../../committee/lib/errors.ts";
import { readBook } from "../../../scripts/assess/book.ts";
import { compareScores } from "./accuracy.ts";
import { DEPTH_USD, makeUpSubject, saveMadeUpBook } from "./books.ts";
import type { SHAPES } from "./books.ts";
import type { NodeCosts } from "./node.ts";

const ROOT = join(import.meta.dirname, "../../..");

/** Makes a program write its CPU time as the last line of its standard output. */
const TELL_CPU_TIME = `data:text/javascript,process.on("exit", () => console.log(JSON.stringify(process.cpuUsage())))`;

const round = (value: number): number => Number(value.toPrecision(3));
const beside = (against: number, head: number) => ({ against, head, ratio: round(head / against) });

const run = (...words: readonly string[]): string =>
  execFileSync(process.execPath, words, { encoding: "utf8", maxBuffer: 2 ** 28, stdio: "pipe" });

/** The other commit's sources run with this checkout's packages. */
function unpack(commit: string, folder: string): string {
  const root = join(folder, "against");
  const archive = join(folder, "against.tar");
  mkdirSync(root);

  execFileSync("git", ["archive", "-o", archive, commit, "committee", "scripts", "package.json"], {
    cwd: ROOT,
  });
  execFileSync("tar", ["-xf", archive, "-C", root]);
  symlinkSync(join(ROOT, "node_modules"), join(root, "node_modules"));

  return root;
}

const runNode = (root: string, shape: keyof typeof SHAPES): NodeCosts =>
  JSON.parse(run(join(import.meta.dirname, "node.ts"), root, shape)) as NodeCosts;

/** CPU time at one depth, in milliseconds. */
function timeAssess(root: string, options: readonly string[]): number {
  const output = run(
    "--import",
    TELL_CPU_TIME,
    join(root, "scripts/breakwater.ts"),
    "assess",
    ...options,
    "--depth",
    String(DEPTH_USD),
  );
  const { user, system } = JSON.parse(output.trimEnd().split("\n").at(-1) ?? "") as NodeJS.CpuUsage;

  return Math.round((user + system) / 1_000);
}

async function measureMadeUp(against: string, folder: string): Promise<object> {
  const before = { usual: runNode(against, "usual"), large: runNode(against, "large") };
  const now = { usual: runNode(ROOT, "usual"), large: runNode(ROOT, "large") };
  const options = saveMadeUpBook(folder);

  const divide = ({ cpuMs }: NodeCosts["crisisScore"], by: NodeCosts["crisisScore"]) =>
    round(cpuMs / by.cpuMs);
  const compare = (of: (side: typeof now) => number) => ({ against: of(before), head: of(now) });
  const steps = Object.keys(now.large) as (keyof NodeCosts)[];

  return {
    crisisScoreCpuMs: beside(before.large.crisisScore.cpuMs, now.large.crisisScore.cpuMs),
    assessCpuMs: beside(timeAssess(against, options), timeAssess(ROOT, options)),
    timesTheScoreOf4000Loans: compare(({ large, usual }) => divide(large.crisisScore, usual.crisisScore)),
    timesAHopefulScore: compare(({ large }) => divide(large.crisisScore, large.hopefulScore)),
    longestBlockMs: Object.fromEntries(
      steps.map((step) => [step, compare(({ large }) => large[step].blockMs)]),
    ),
    differenceToUnfolded: await compareScores(makeUpSubject()),
  };
}

/** `assess` takes the made-up prices. A folder may also hold other tables, which are named and passed over. */
async function measureReal(against: string, file: string, prices: string): Promise<object | string> {
  let subjects;
  try {
    subjects = readBook(file, { pool: undefined, rules: undefined });
  } catch (error) {
    if (error instanceof BreakwaterError) return "is no book";
    throw error;
  }

  const options = ["--book", file, "--data", prices];
  const figures: Record<string, object> = {
    assessCpuMs: beside(timeAssess(against, options), timeAssess(ROOT, options)),
  };
  for (const subject of subjects)
    figures[subject.name] = { loans: subject.loans.length, ...(await compareScores(subject)) };

  return figures;
}

/** @param books a folder of real books, as `assess --book` reads them */
export async function measureLargePool(commit: string, books: string | undefined): Promise<object> {
  const folder = mkdtempSync(join(tmpdir(), "breakwater-bench-"));

  try {
    const against = unpack(commit, folder);
    const figures: Record<string, object | string> = { madeUp: await measureMadeUp(against, folder) };

    for (const name of books === undefined
      ? []
      : readdirSync(books).filter((one) => /\.csv(?:\.gz)?$/.test(one)))
      figures[name] = await measureReal(against, resolve(books ?? "", name), folder);

    return figures;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
