import { execFileSync, spawn } from "node:child_process";
import { chmodSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { ROOT } from "./sources.ts";

/** Texts by their paths. */
export type Files = Readonly<Record<string, string>>;

/** A new project in a folder of its own, and what is done in it, each step with its seconds. */
export class Project {
  readonly #folder: string;

  constructor(parent: string, name: string, files: Files) {
    this.#folder = join(parent, name);
    this.write({ "package.json": '{ "type": "module" }', ...files });
  }

  write(files: Files): void {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(this.#folder, path)), { recursive: true });
      writeFileSync(join(this.#folder, path), text);
      if (text.startsWith("#!")) chmodSync(join(this.#folder, path), 0o755);
    }
  }

  /** The project sees neither this repository's tools nor its settings. */
  place() {
    const path = (process.env["PATH"] ?? "")
      .split(":")
      .filter((one) => !one.startsWith(join(ROOT, "node_modules")));
    const own = [join(this.#folder, "node_modules/.bin"), dirname(process.execPath)];
    // `npm run` hands on what this repository's .npmrc says.
    const settings = {
      NODE_PATH: undefined,
      HARDHAT_CONFIG: undefined,
      npm_config_ignore_scripts: undefined,
      PATH: [...own, ...path].join(":"),
    };
    return { cwd: this.#folder, env: { ...process.env, ...settings } };
  }

  /** Starts a program with whatever it starts itself; resolves with what ends them. */
  start(program: string, ...args: readonly string[]): () => void {
    const { pid = 0 } = spawn(program, args, { ...this.place(), detached: true, stdio: "ignore" });
    return () => process.kill(-pid);
  }

  run(what: string, program: string, ...args: readonly string[]): string {
    const start = performance.now();
    const stdout = execFileSync(program, args, {
      ...this.place(),
      encoding: "utf8",
      maxBuffer: 2 ** 28,
      stdio: ["ignore", "pipe", "inherit"],
    });
    process.stdout.write(`${what}: ${Math.round((performance.now() - start) / 1_000)} s\n`);
    return stdout;
  }

  read(path: string): string {
    return readFileSync(join(this.#folder, path), "utf8");
  }

  sizeInMb(): number {
    const [kilobytes = "0"] = execFileSync("du", ["-sk", "node_modules"], {
      cwd: this.#folder,
      encoding: "utf8",
    }).split("\t");
    return Math.round(Number(kilobytes) / 1_000);
  }
}
