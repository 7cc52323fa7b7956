// What a stranger waits for after a clone, and what the keeper reads, at this commit beside another.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";
import { measureKeeperReads } from "./fast-fall/measure.ts";
import { median } from "./statistics.ts";

const ROOT = join(import.meta.dirname, "..", "..");

/** What `npm run bench` has added to the environment. A clone must not use this checkout's programs or caches. */
const ADDED =
  /^(?:npm_(?:package|lifecycle|execpath|node_execpath|command|config_local_prefix)|NODE_COMPILE_CACHE|INIT_CWD)/;
const OWN_PATH = (process.env["PATH"] ?? "").split(delimiter).filter((folder) => !folder.startsWith(ROOT));

type Side = "against" | "head";
type Seconds = Readonly<Record<string, number>>;

/** A clone must run as it would for a stranger. */
function listVariables(): NodeJS.ProcessEnv {
  const kept = Object.entries(process.env).filter(([name]) => !ADDED.test(name));

  return { ...Object.fromEntries(kept), PATH: OWN_PATH.join(delimiter), HARDHAT_DISABLE_TELEMETRY: "true" };
}

/** Runs a command line in a clone. Resolves with the seconds until its end, and until the first line that matches each mark. */
async function time<Mark extends string>(
  command: string,
  marks: Readonly<Record<Mark, RegExp>>,
  cwd: string,
): Promise<Record<Mark | "end", number>> {
  const env = listVariables();
  const begun = performance.now();
  const child = spawn(`(${command}) 2>&1`, { cwd, env, shell: true, stdio: ["ignore", "pipe", "inherit"] });

  const lines: { readonly text: string; readonly at: number }[] = [];
  createInterface({ input: child.stdout }).on("line", (text) => lines.push({ text, at: performance.now() }));
  const [code] = (await once(child, "close")) as [number | null];

  const fail = (why: string): never => {
    const last = lines.slice(-40).map(({ text }) => text);
    throw new Error(`"${command}" ${why} in ${cwd}. Its last lines:\n${last.join("\n")}`);
  };
  if (code !== 0) fail(`ended with the exit code ${String(code)}`);

  const reached = Object.entries<RegExp>(marks).map(([name, mark]) => {
    const at = lines.find(({ text }) => mark.test(text))?.at ?? fail(`printed no ${String(mark)}`);
    return [name, (at - begun) / 1_000];
  });

  return {
    ...(Object.fromEntries(reached) as Record<Mark, number>),
    end: (performance.now() - begun) / 1_000,
  };
}

/** The seconds until the web app of a shipped recording answers. */
async function timeRecording(cwd: string): Promise<number> {
  const begun = performance.now();
  const child = spawn("npm start -- --recording docs/recordings/black-thursday.jsonl.gz --port 0", {
    cwd,
    env: listVariables(),
    shell: true,
    detached: true,
    stdio: ["ignore", "pipe", "ignore"],
  });

  for await (const line of createInterface({ input: child.stdout })) {
    const url = /^The run stays at (\S+)/.exec(line)?.[1];
    if (url === undefined) continue;

    const { ok } = await fetch(url).finally(() => process.kill(-child.pid!));
    if (ok) return (performance.now() - begun) / 1_000;
  }

  throw new Error(`The recording did not open in ${cwd}.`);
}

/** What a visitor can see first. The other side has no excerpt, so its whole `npm start` stands beside both. */
async function measureFirstResults(commit: string, folder: string): Promise<Seconds> {
  const quick = await time("npm start -- --quick", { summary: /fees and penalties/ }, clone(commit, folder));

  return { quickStartSeconds: quick.summary, recordingSeconds: await timeRecording(clone(commit, folder)) };
}

function clone(commit: string, folder: string): string {
  rmSync(folder, { recursive: true, force: true });
  execFileSync("git", ["clone", "--quiet", "--no-checkout", ROOT, folder]);
  execFileSync("git", ["checkout", "--quiet", commit], { cwd: folder });
  return folder;
}

/** Each command starts on the machine's own Node, and fetches another if that is too old. */
async function measureCommit(side: Side, commit: string, folder: string): Promise<Seconds> {
  const demo = await time(
    "npm start",
    { firstScore: /^The first report is accepted/, summary: /fees and penalties/ },
    clone(commit, folder),
  );
  const ofDemo = {
    startToSummarySeconds: demo.summary,
    startToFirstScoreSeconds: demo.firstScore,
    ...(side === "head"
      ? await measureFirstResults(commit, folder)
      : { quickStartSeconds: demo.summary, recordingSeconds: demo.summary }),
  };
  printSeconds(ofDemo);

  // Without scopes, an auditor of the core has to wait for all tests.
  const hasScopes = existsSync(join(folder, "scripts/tools/scopes.ts"));
  const core = hasScopes ? await time("npm test -- --scope core", {}, clone(commit, folder)) : undefined;

  const tests = await time(
    "npm test",
    { installed: /^Compiling the contracts/, compiled: /^Running Solidity tests/ },
    clone(commit, folder),
  );
  const ofTests = {
    compilationSeconds: tests.compiled - tests.installed,
    installAndTestSeconds: tests.end,
    installAndTestCoreSeconds: (core ?? tests).end,
  };
  printSeconds(ofTests);

  return { ...ofDemo, ...ofTests };
}

/** Three pairs take two hours, so each figure is printed as soon as it is known. */
function printSeconds(seconds: Seconds): void {
  for (const [name, value] of Object.entries(seconds))
    process.stderr.write(`  ${name}: ${Math.round(value)}\n`);
}

/** The ratio is the median of the pairs' ratios, so it holds while the machine's speed drifts. */
function compare(pairs: readonly Readonly<Record<Side, Seconds>>[]): Record<string, object> {
  const rows = Object.keys(pairs[0]!.head).map((name): [string, object] => {
    const ratio = median(pairs.map(({ against, head }) => head[name]! / against[name]!));
    const [against, head] = (["against", "head"] as const).map((side) =>
      Math.round(median(pairs.map((pair) => pair[side][name]!))),
    );
    return [name, { against, head, ratio: Number(ratio.toFixed(2)) }];
  });

  return Object.fromEntries(rows);
}

/** @param against a commit's full hash */
export async function measureSpeed(against: string, pairCount = 3): Promise<object> {
  const head = execFileSync("git", ["rev-parse", "HEAD"], { cwd: ROOT, encoding: "utf8" }).trim();
  const commits = { against, head };
  const parent = mkdtempSync(join(tmpdir(), "breakwater-speed-"));

  try {
    const pairs: Record<Side, Seconds>[] = [];
    for (let pair = 1; pair <= pairCount; pair++) {
      const seconds = { against: {}, head: {} };
      for (const side of pair % 2 === 1 ? (["against", "head"] as const) : (["head", "against"] as const)) {
        process.stderr.write(
          `Pair ${pair} of ${pairCount}: timing fresh clones of ${commits[side].slice(0, 8)}.\n`,
        );
        seconds[side] = await measureCommit(side, commits[side], join(parent, side));
      }
      pairs.push(seconds);
    }

    // Gas is the same in every run, so one pair is enough.
    const gas = await measureKeeperReads({ against: join(parent, "against"), head: join(parent, "head") });
    return { ...compare(pairs), ...compare([gas]) };
  } finally {
    rmSync(parent, { recursive: true, force: true });
  }
}
