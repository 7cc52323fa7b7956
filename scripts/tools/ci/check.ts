import { spawn } from "node:child_process";
import { defineCommand } from "../../../committee/lib/command-line/command.ts";
import { runCommand } from "../../command-line/run.ts";

/** With type information the linter needs about 6 GB. Near its limit, it spends most of its time collecting garbage. */
const LARGER_HEAP = ["--max-old-space-size=10240", "--max-semi-space-size=64"];

const CHECKS: readonly (readonly [string, string, ...string[]])[] = [
  ["lint", "node", ...LARGER_HEAP, "node_modules/eslint/bin/eslint.js", "."],
  ["types", "tsc", "--project", "."],
  ["types of the page", "tsc", "--project", "test/app"],
  ["format", "prettier", "--check", "--log-level", "warn", "."],
  ["guarantees", "node", "scripts/tools/docs/guarantees.ts", "--check"],
];

const command = defineCommand({
  call: "npm run check --",
  about:
    "Checks format, lint, types and generated documents, each to its end, so that one run names every fault.",
  options: {},
  example: "",
  read: () => null,
});

/** Side by side, each with its words in one piece. */
function passes([name, program, ...args]: (typeof CHECKS)[number]): Promise<boolean> {
  return new Promise((resolve) => {
    let words = "";
    const child = spawn(program, args, { stdio: ["ignore", "pipe", "pipe"] });
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (words += String(text)));
    child.on("error", (error) => (words += error.message));
    child.on("close", (code) => {
      process.stdout.write(
        `${code === 0 ? "ok    " : "FAIL  "}${name}: ${[program, ...args].join(" ")}\n${words}`,
      );
      resolve(code === 0);
    });
  });
}

async function main(): Promise<void> {
  const passed = await Promise.all(CHECKS.map(passes));
  const failed = CHECKS.filter((_, i) => !passed[i]).map(([name]) => name);
  if (failed.length === 0) return;
  process.stderr.write(`Failed: ${failed.join(", ")}. \`npm run format\` mends the format.\n`);
  process.exitCode = 1;
}

await runCommand(command, () => ({ main }));
