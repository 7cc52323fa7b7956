import { spawnSync } from "node:child_process";
import { BreakwaterError } from "../../../committee/lib/errors.ts";

/** Runs `npm start` with these options and returns the JSON object that it prints. */
export function runDemo(options: readonly string[]): string {
  const command = [
    "--disable-warning=ExperimentalWarning",
    "scripts/breakwater.ts",
    "start",
    "--json",
    ...options,
  ];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, {
    encoding: "utf8",
    maxBuffer: 1 << 28,
  });
  if (status === 0) return stdout;
  const sentence = `npm start -- ${options.join(" ")} ended with exit code ${String(status)}:\n${stderr.slice(-2_000)}`;
  throw new BreakwaterError("DEMO_FAILED", sentence);
}
