import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { defineCommand, UsageError } from "../../../committee/lib/command-line/command.ts";
import { FOLDER, whole } from "../../../committee/lib/command-line/values.ts";
import { claimFile } from "../../command-line/claim.ts";
import { code, table } from "../../report/markdown.ts";
import { runCommand } from "../../command-line/run.ts";
import { ProveError } from "./errors.ts";

const PROOFS = ["test", "test:long", "invariants", "static", "symbolic", "snapshots", "coverage", "mutate"];

const command = defineCommand({
  call: "npm run prove:all --",
  about: `Runs the tests and every proof, or those that are named: ${PROOFS.join(", ")}.
Writes what passed, when and on which commit to proofs.md, and what each proof says to proofs/NAME.log. Takes hours. After an
interruption the same command goes on: it leaves out what has passed on this commit. A proof that fails does not stop the others.`,
  options: {
    minutes: {
      value: whole(0, Infinity),
      default: "60",
      about: "how long the sample of 300 mutants may take; 0 leaves them out",
    },
    out: { value: FOLDER, default: "reports", about: "where the report is written" },
  },
  words: "[PROOF...]",
  example: "static coverage",
  read: (values, named) => {
    const strange = named.find((name) => !PROOFS.includes(name));
    if (strange !== undefined) throw new UsageError(`${strange} is no proof`);
    return { ...values, named };
  },
});

interface Result {
  readonly command: string;
  readonly passed: boolean;
  readonly date: string;
  readonly commit: string;
  readonly minutes: number;
  readonly lastLine: string;
}

const git = (...args: readonly string[]): string => execFileSync("git", args, { encoding: "utf8" }).trim();

const CHANGED = " with changes";

const presentCommit = (): string =>
  git("rev-parse", "--short=12", "HEAD") + (git("status", "--porcelain") === "" ? "" : CHANGED);

function run(args: readonly string[], log: string): Result {
  const [start, commit, output] = [new Date(), presentCommit(), openSync(log, "w")];
  const call = `npm ${args.join(" ")}`;
  process.stderr.write(`${call}\n`);
  const { status } = spawnSync("npm", args, { stdio: ["ignore", output, output] });
  return {
    command: call,
    passed: status === 0,
    date: start.toISOString().slice(0, 10),
    commit,
    minutes: Math.ceil((Date.now() - start.getTime()) / 60_000),
    lastLine: readFileSync(log, "utf8").trim().split("\n").at(-1)?.trim() ?? "",
  };
}

function main({ minutes, out, named }: ReturnType<typeof command.read>): void {
  claimFile(
    join(out, "proofs.md"),
    (text) => text.startsWith("# Proofs\n\n|"),
    "name another folder with --out",
  );
  const folder = join(out, "proofs");
  mkdirSync(folder, { recursive: true });
  // Written as each proof ends: a run of hours loses nothing when it is interrupted.
  const kept = join(folder, "results.json");
  const results = (existsSync(kept) ? JSON.parse(readFileSync(kept, "utf8")) : {}) as Record<string, Result>;
  const hasPassed = (name: string): boolean =>
    results[name]?.passed === true &&
    results[name].commit === presentCommit() &&
    !results[name].commit.endsWith(CHANGED);
  const open = PROOFS.filter((name) => !hasPassed(name) && (name !== "mutate" || minutes > 0));
  const chosen = named.length > 0 ? named : open;
  for (const name of chosen) {
    const options = name === "mutate" ? ["--", "--sample", "300", "--minutes", String(minutes)] : [];
    results[name] = run(
      ["run", name.startsWith("test") ? name : `prove:${name}`, ...options],
      join(folder, `${name.replace(":", "-")}.log`),
    );
    writeFileSync(kept, JSON.stringify(results, undefined, 1));
    writeFileSync(join(out, "proofs.md"), `# Proofs\n\n${tableOf(Object.values(results))}\n`);
  }
  process.stderr.write(`${join(out, "proofs.md")} has the results.\n`);
  const failed = chosen.filter((name) => results[name]?.passed === false);
  if (failed.length > 0) throw new ProveError(`Failed: ${failed.join(", ")}. ${folder} has what they said.`);
}

const tableOf = (results: readonly Result[]): string =>
  table(
    ["command", "result", "date", "commit", "took", "last line"],
    results.map(({ command: call, passed, date, commit, minutes, lastLine }) => [
      code(call),
      passed ? "passed" : "**failed**",
      date,
      commit,
      `${minutes} min`,
      lastLine,
    ]),
  );

await runCommand(command, () => ({ main }));
