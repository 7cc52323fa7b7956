// The CPU time that a command takes before it does anything, as a user starts it in a clone and from the package.
import { execFileSync, spawnSync } from "node:child_process";
import { join, resolve } from "node:path";
import { median } from "./statistics.ts";

const ROOT = join(import.meta.dirname, "../..");
const RUNS = 5;

/** The example names no members, so its fault shows only once all of it has been read. */
const FAULTY = "deployments/parameters/ethereum.json";

const LINES = {
  help: { line: "--help", code: 0 },
  status: { line: `status --deployment ${FAULTY} --rpc http://127.0.0.1:1`, code: 2 },
  check: { line: `check --parameters ${FAULTY}`, code: 1 },
  review: { line: "review test/stored/0.9.0/calls.json", code: 0 },
  deployMissingFile: { line: "deploy --parameters missing.json", code: 1 },
  deployFaultyFile: { line: `deploy --parameters ${FAULTY}`, code: 1 },
};

const ENTRIES = { clone: "scripts/pack/bin.js", package: "dist/scripts/breakwater.js" };

/** With that of the processes that it starts, which only a shell can tell. */
function measureSeconds(root: string, entry: string, { line, code }: (typeof LINES)["help"]): number {
  const script = `TIMEFORMAT="%U %S"; time "$0" ${entry} ${line} > /dev/null`;
  const env = { ...process.env, NODE_COMPILE_CACHE: undefined, LC_ALL: "C" };

  const { status, stderr } = spawnSync("bash", ["-c", script, process.execPath], {
    cwd: root,
    env,
    encoding: "utf8",
  });
  if (status !== code)
    throw new Error(`"${line}" ended with the exit code ${String(status)} in ${root}:\n${stderr}`);

  const [user, system] = stderr.trimEnd().split("\n").at(-1)!.split(" ");
  return Number(user) + Number(system);
}

const round = (value: number): number => Number(value.toFixed(2));

/** The clones take turns, so that a ratio holds while the machine's speed drifts. */
function compare(roots: readonly string[], entry: string, command: (typeof LINES)["help"]): object {
  const runs = Array.from({ length: RUNS }, () => roots.map((root) => measureSeconds(root, entry, command)));
  const [cpuSeconds = 0, beside] = roots.map((_, side) => median(runs.map((run) => run[side]!)));

  return {
    cpuSeconds: round(cpuSeconds),
    ...(beside !== undefined && { beside: round(beside), ratio: round(cpuSeconds / beside) }),
  };
}

export function measureStartUp(beside: string | undefined): object {
  const roots = beside === undefined ? [ROOT] : [ROOT, resolve(beside)];
  for (const cwd of roots) execFileSync("npm", ["run", "prepare"], { cwd, stdio: "ignore" });

  const measureLines = (entry: string): object =>
    Object.fromEntries(
      Object.entries(LINES).map(([name, command]) => [name, compare(roots, entry, command)]),
    );

  return { clone: measureLines(ENTRIES.clone), package: measureLines(ENTRIES.package) };
}
