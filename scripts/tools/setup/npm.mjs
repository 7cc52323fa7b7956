import { spawn } from "node:child_process";
import { constants } from "node:os";
import { delimiter, dirname } from "node:path";
import { SetupError } from "./common.mjs";

const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"];

/**
 * Runs a program to its end and passes signals on to it, or `options.killSignal` in their place.
 * @param {string} file
 * @param {readonly string[]} args
 * @param {import("node:child_process").SpawnOptions} options
 * @param {(child: import("node:child_process").ChildProcess) => void} [started]
 * @returns {Promise<{ code: number, interrupted: boolean }>} The exit code as a shell gives it.
 */
export function runToEnd(file, args, options, started) {
  return new Promise((resolve, reject) => {
    const child = spawn(file, args, options);
    let interrupted = false;
    const pass = (signal) => {
      interrupted = true;
      // A terminal sends Ctrl-C to the whole group; a lone signal to this process is passed on.
      if (options.killSignal !== undefined) child.kill(options.killSignal);
      else if (signal !== "SIGINT" || !process.stdin.isTTY) child.kill(signal);
    };
    for (const signal of SIGNALS) process.on(signal, pass);
    const end = () => SIGNALS.forEach((signal) => process.off(signal, pass));
    child.on("error", (error) => {
      end();
      reject(error);
    });
    child.on("close", (code, signal) => {
      end();
      resolve({ code: code ?? 128 + constants.signals[signal], interrupted });
    });
    started?.(child);
  });
}

const EVERY_MS = { screen: 500, log: 15_000 };

/** Says again and again how far a long step is: on a terminal in one line that moves, in a log with a line now and then. */
function showProgress(describe) {
  const screen = process.stderr;
  const started = Date.now();
  const timer = setInterval(
    () => {
      const line = `  ${describe()}, ${Math.round((Date.now() - started) / 1_000)} s`;
      screen.write(screen.isTTY ? `\r\x1b[K${line}` : `${line}\n`);
    },
    screen.isTTY ? EVERY_MS.screen : EVERY_MS.log,
  );
  return () => {
    clearInterval(timer);
    if (screen.isTTY) screen.write("\r\x1b[K");
  };
}

const KEPT_OUTPUT = 4_000;
const QUIET = ["--ignore-scripts", "--prefer-offline", "--loglevel=error", "--no-audit", "--no-fund"];

/**
 * Runs npm under a Node and keeps its words for a failure. Throws SetupError.
 * @param {string} node Path of the Node to run npm with.
 * @param {readonly string[]} args
 * @param {string} cwd
 * @param {() => string} describe How far it is, in a few words.
 * @param {(pid: number) => void} started Told the process that installs.
 */
export async function npm(node, args, cwd, describe, started) {
  // The npm that started this command, or else the one on the PATH.
  const cli = process.env.npm_execpath ?? "";
  const isNamed = cli.endsWith("npm-cli.js");
  const options = {
    cwd,
    stdio: ["ignore", "pipe", "pipe"],
    // npm would take long to undo what it did, and the next installation begins anew.
    killSignal: "SIGKILL",
    shell: !isNamed && process.platform === "win32",
    env: { ...process.env, PATH: `${dirname(node)}${delimiter}${process.env.PATH}` },
  };
  let output = "";
  const keep = (text) => (output = (output + text).slice(-KEPT_OUTPUT));
  const endProgress = showProgress(describe);
  const { code, interrupted } = await runToEnd(
    isNamed ? node : "npm",
    [...(isNamed ? [cli] : []), ...args, ...QUIET],
    options,
    (child) => {
      child.stdout.on("data", keep);
      child.stderr.on("data", keep);
      if (child.pid !== undefined) started(child.pid);
    },
  )
    .catch((error) => {
      throw new SetupError(`npm could not be started (${error.message}): install Node with npm.`);
    })
    .finally(endProgress);
  if (interrupted) throw new SetupError("Interrupted: the next command installs the rest.", 130);
  if (code === 0) return;
  throw new SetupError(
    `${output.trimEnd()}\nThe installation failed (npm's exit code ${code}, its words are above). ` +
      "Mend what it names (network, registry, disk space) and run the same command again.",
  );
}
