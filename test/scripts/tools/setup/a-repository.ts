import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const SETUP = fileURLToPath(new URL("../../../../scripts/tools/setup", import.meta.url));
const FAKE_NPM = fileURLToPath(new URL("fake-npm-cli.js", import.meta.url));

const LOCKFILE = {
  packages: {
    "": { dependencies: { hardhat: "1.0.0" }, devDependencies: { tools: "1.0.0" } },
    "node_modules/onnxruntime-node": { version: "1.0.0" },
    "node_modules/hardhat": { version: "1.0.0" },
    "node_modules/tools": { version: "1.0.0", dev: true },
  },
};

/** Stands in for the build: notes what it is asked to compile, and fails where a source is broken. */
const BUILD = `
  import { appendFileSync, readFileSync } from "node:fs";
  appendFileSync("built", process.argv[2] + "\\n");
  process.exit(readFileSync("contracts/A.sol", "utf8") === "broken" ? 1 : 0);`;

/** Stands in for the generator: notes the source that it derives from, and fails where that is broken. */
const GENERATE = `
  import { appendFileSync, readFileSync } from "node:fs";
  import { recordDerived } from "./setup/derived.mjs";
  await recordDerived(() => {
    const source = readFileSync("contracts/A.sol", "utf8");
    if (source === "broken") process.exit(1);
    appendFileSync("derived", source + "\\n");
  });`;

export interface NpmCall {
  readonly command: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

export interface Outcome {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** A small repository with the set-up's own sources, three dependencies and a command that prints its Node. */
export class Repository {
  folder: string;
  #options = ["--no-contracts"];
  readonly #parent = mkdtempSync(join(tmpdir(), "breakwater-setup-"));

  constructor() {
    this.folder = join(this.#parent, "first");
    mkdirSync(this.folder);
    cpSync(SETUP, join(this.folder, "scripts", "tools", "setup"), { recursive: true });
    writeFileSync(join(this.folder, "package.json"), '{ "type": "module" }');
    writeFileSync(join(this.folder, "package-lock.json"), JSON.stringify(LOCKFILE));
    writeFileSync(join(this.folder, "command.js"), "console.log(process.argv0, ...process.argv.slice(2));");
  }

  path(...names: string[]): string {
    return join(this.folder, ...names);
  }

  /** Has the set-up compile from now on. */
  addContracts(): void {
    this.#options = [];
    for (const folder of [
      "contracts",
      "research",
      "test",
      "scripts/tools/hardhat",
      "docs/example/contracts",
    ]) {
      mkdirSync(this.path(folder), { recursive: true });
    }
    writeFileSync(this.path("hardhat.config.ts"), "");
    writeFileSync(this.path("scripts/tools/hardhat/build.ts"), BUILD);
    this.write("contracts/A.sol", "contract A {}");
  }

  /** Has the set-up derive files from the contracts, beginning with the next command. */
  addGenerator(): void {
    mkdirSync(this.path("scripts/tools/generate"));
    this.write("scripts/tools/generate/sources.sha256", "of other sources");
    this.write("scripts/tools/generate.ts", GENERATE);
  }

  write(name: string, text: string): void {
    writeFileSync(this.path(name), text);
  }

  /** Starts `run.mjs` as npm does. */
  start(options: readonly string[], env: Record<string, string> = {}, node: readonly string[] = []) {
    const args = [
      ...node,
      this.path("scripts/tools/setup/run.mjs"),
      ...this.#options,
      ...options,
      "command.js",
      "hello",
    ];
    const child = spawn(process.execPath, args, {
      cwd: this.folder,
      env: {
        ...process.env,
        npm_execpath: FAKE_NPM,
        FAKE_NPM_LOG: join(this.#parent, "calls"),
        ...env,
      },
    });
    return { child, outcome: outcomeOf(child) };
  }

  run(...how: Parameters<Repository["start"]>): Promise<Outcome> {
    return this.start(...how).outcome;
  }

  /** How npm was called until now. */
  calls(): readonly NpmCall[] {
    const log = join(this.#parent, "calls");
    if (!existsSync(log)) return [];
    const lines = readFileSync(log, "utf8").trim().split("\n");
    return lines.map((line) => JSON.parse(line) as NpmCall);
  }

  remove(): void {
    rmSync(this.#parent, { recursive: true });
  }
}

async function outcomeOf(child: ChildProcess): Promise<Outcome> {
  let stdout = "";
  let stderr = "";
  child.stdout?.on("data", (data: Buffer) => (stdout += data.toString()));
  child.stderr?.on("data", (data: Buffer) => (stderr += data.toString()));
  const code = await new Promise<number | null>((resolve) => child.once("close", resolve));
  return { code, stdout, stderr };
}
