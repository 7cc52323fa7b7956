import { exec, spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { promisify } from "node:util";
import { freePorts } from "../../scripts/local-chain/members.ts";

const ROOT = join(import.meta.dirname, "../..");

/** A running `breakwater dev`, known only by what it has printed. */
export interface Dev {
  readonly process: ChildProcess;
  /** Its working directory. */
  readonly folder: string;
  /** The arguments with which Node runs it. */
  readonly command: readonly string[];
  readonly pageUrl: string;
  readonly rpcUrl: string;
  readonly recordFile: string;
  /** The file that `propose` reads. */
  readonly proposalFile: string;
  /** Runs the `propose` command that it has printed, with further options. Resolves with the output. */
  propose(options?: string): Promise<string>;
  stop(): Promise<void>;
}

/**
 * Starts `breakwater dev` on free ports in a new folder, and resolves once it is ready.
 * @param checkout the sources to run, with their packages installed
 */
export async function aDev(checkout = ROOT): Promise<Dev> {
  const entry = resolve(checkout, "scripts/breakwater.ts");
  const folder = mkdtempSync(join(tmpdir(), "breakwater-dev-"));
  const [port, pagePort] = (await freePorts(2)).map(String);
  const command = [entry, "dev", "--port", port!, "--page-port", pagePort!];

  let printed = "";
  const child = spawn(process.execPath, command, { cwd: folder, detached: true });
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (printed += String(text)));

  const hasEnded = (): boolean => child.exitCode !== null || child.signalCode !== null;
  while (!printed.includes("--send\n")) {
    if (hasEnded()) throw new Error(`dev has ended before it was ready:\n${printed}`);
    await delay(200);
  }

  const findPrinted = (pattern: RegExp): string => pattern.exec(printed)![1]!;
  const proposeLine = `"${process.execPath}" "${entry}" ${findPrinted(/npx breakwater (propose .*)/)}`;

  return {
    process: child,
    folder,
    command,
    pageUrl: findPrinted(/Page +(\S+)/),
    rpcUrl: findPrinted(/Endpoint +(\S+)/),
    recordFile: join(folder, findPrinted(/Record +(\S+)/)),
    proposalFile: join(folder, findPrinted(/npx breakwater propose (\S+)/)),
    propose: async (options = "") =>
      (await promisify(exec)(`${proposeLine} ${options}`, { cwd: folder })).stdout,
    stop: async () => {
      if (!hasEnded() && child.kill()) await once(child, "exit");
      rmSync(folder, { recursive: true });
    },
  };
}
