// Runs the commands that users deploy with. They get only local URLs, never the source's.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { STILL_WORKING } from "../command-line/terminal.ts";
import { DevError } from "../local-chain/errors.ts";

const BREAKWATER = join(import.meta.dirname, "../breakwater.ts");

/** In the run's folder, which is the working directory. */
export const LOG_FILE = "setup.log";

interface ProgramOptions {
  readonly cwd?: string;
  readonly env?: NodeJS.ProcessEnv;
  /** Passes on what the program says of its progress. */
  readonly showsProgress?: boolean;
}

/** Resolves with the program's output, which also goes to the log. Rejects with its last words if it fails. */
export async function runNode(
  args: readonly string[],
  { showsProgress = false, ...options }: ProgramOptions = {},
): Promise<string> {
  const child = spawn(process.execPath, ["--disable-warning=ExperimentalWarning", ...args], options);
  const stop = (): boolean => child.kill();
  process.on("exit", stop);

  const said = { stdout: "", stderr: "" };
  for (const stream of ["stdout", "stderr"] as const)
    child[stream].setEncoding("utf8").on("data", (text: string) => (said[stream] += text));
  child.stderr.on("data", (text: string) => {
    if (showsProgress && text.endsWith(" left.\n")) process.stderr.write(text);
  });

  const [code] = (await once(child, "close")) as [number | null];
  process.off("exit", stop);
  appendFileSync(LOG_FILE, `\n$ node ${args.join(" ")}\n${said.stdout}${said.stderr}`);
  if (code === 0) return said.stdout;

  const differences = said.stdout.split("\n").filter((line) => line.startsWith("DIFF"));
  const complaints = said.stderr
    .split("\n")
    .filter((line) => line !== "" && !line.endsWith(" left.") && line !== STILL_WORKING);
  throw new DevError([...differences, ...complaints, `${resolve(LOG_FILE)} has the details.`].join("\n"));
}

export const runBreakwater = (words: readonly string[], options?: ProgramOptions): Promise<string> =>
  runNode([BREAKWATER, ...words], options);
