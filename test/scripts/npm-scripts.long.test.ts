import { expect } from "chai";
import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const ROOT = join(import.meta.dirname, "..", "..");
const manifest = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8")) as {
  readonly scripts: Readonly<Record<string, string>>;
};
/** All that people type: `prepare` is npm's own. */
const scripts = Object.fromEntries(Object.entries(manifest.scripts).filter(([name]) => name !== "prepare"));

/** Scripts that stand for a command of `breakwater`. */
const ALIASES: Readonly<Partial<Record<string, string>>> = {
  start: "start",
  dev: "dev",
  rehearse: "rehearse",
  assess: "assess",
  review: "review",
  propose: "propose",
  deploy: "deploy",
  "deploy:check": "check",
  "deploy:market": "market",
  "deploy:hours": "hours",
};

interface Outcome {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs command lines one after another in one process, since a process for each would take minutes. */
const RUN_EACH = `
  const { pathToFileURL } = await import("node:url");
  const { resolve } = await import("node:path");
  const outcomes = [];
  const print = process.stdout.write.bind(process.stdout);
  const exit = process.exit.bind(process);
  process.exit = () => undefined;
  for (const [i, [program, ...args]] of JSON.parse(process.argv[1]).entries()) {
    const outcome = { code: 0, stdout: "", stderr: "" };
    for (const name of ["stdout", "stderr"]) process[name].write = (text) => (outcome[name] += text);
    process.exitCode = 0;
    process.argv = [process.execPath, resolve(program), ...args];
    await import(pathToFileURL(resolve(program)) + "?" + i);
    outcome.code = process.exitCode;
    outcomes.push(outcome);
  }
  print(JSON.stringify(outcomes), () => exit(0));`;

const runEach = (cwd: string, lines: readonly (readonly string[])[]): readonly Outcome[] => {
  const args = ["--disable-warning=ExperimentalWarning", "--input-type=module", "-e", RUN_EACH];
  const stdout = execFileSync(process.execPath, [...args, JSON.stringify(lines)], { cwd, encoding: "utf8" });
  return JSON.parse(stdout) as Outcome[];
};

describe("Every npm script", () => {
  /** The sources alone: no package installed, no contract compiled, and no lockfile to install from. */
  let bare: string;
  let helps: readonly Outcome[];
  let refusals: readonly Outcome[];
  before(() => {
    bare = mkdtempSync(join(tmpdir(), "breakwater-bare-"));
    const isSource = (path: string): boolean => !/\/(?:node_modules|training|\.\w+)$|\.onnx$/.test(path);
    for (const name of ["scripts", "committee", "research", "test/bench", "test/simulator", "package.json"]) {
      cpSync(join(ROOT, name), join(bare, name), { recursive: true, filter: isSource });
    }
    const programs = Object.values(scripts).map((script) =>
      script.slice(script.search(/\S+\.ts/)).split(" "),
    );
    helps = runEach(
      bare,
      programs.map((program) => [...program, "--help"]),
    );
    refusals = runEach(
      ROOT,
      programs.map((program) => [...program, "--bogus"]),
    );
  });
  after(() => {
    rmSync(bare, { recursive: true });
  });

  for (const [i, name] of Object.keys(scripts).entries()) {
    const typed = ["start", "test"].includes(name) ? `npm ${name}` : `npm run ${name}`;
    const call = ALIASES[name] === undefined ? `${typed} --` : `npx breakwater ${ALIASES[name]}`;

    it(`helps before anything is installed, and refuses an unknown option: ${typed}`, () => {
      expect(helps[i]).to.include({ code: 0, stderr: "" });
      expect(helps[i]!.stdout).to.match(
        new RegExp(`^Usage: ${call} .*\n\n[^]+\n\nExample: ${call.replace(/ --$/, "")}\\b.*\n$`),
      );
      expect(refusals[i]).to.include({ code: 2, stdout: "" });
      expect(refusals[i]!.stderr).to.match(/^--bogus is no option of .+ --help.*\.\n$/);
    });
  }

  it("reaches its help through the set-up, which installs nothing for it", () => {
    for (const script of Object.values(scripts))
      expect(script).to.match(/^node scripts\/tools\/setup\/run\.mjs /);
    const args = [...scripts["start"]!.split(" ").slice(1), "--help"];
    const stdout = execFileSync(process.execPath, args, { cwd: bare, encoding: "utf8" });
    expect(stdout).to.match(/^Usage: npx breakwater start /);
  });
});
