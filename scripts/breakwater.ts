#!/usr/bin/env -S node --disable-warning=ExperimentalWarning
import { existsSync } from "node:fs";
import { join } from "node:path";
import { readVersion } from "../committee/lib/version.ts";

/** The one table of commands, in a clone and in the package: what each runs, and the first words of its command line. */
const COMMANDS: Readonly<
  Record<string, readonly [about: string, load: () => Promise<unknown>, word?: string]>
> = {
  assess: ["says what a lending pool stands to lose", () => import("./assess.ts")],
  review: ["says what a governance proposal changes, and how risky it is", () => import("./review.ts")],
  propose: ["turns a short file into a reviewed proposal", () => import("./propose.ts")],
  start: ["plays a crisis on a local chain, guarded and unguarded", () => import("./start.ts")],
  dev: ["runs a whole system on a local chain, to vote in and to build on", () => import("./dev.ts")],
  init: ["writes an example project that guards a lender of your own", () => import("./init.ts")],
  rehearse: [
    "tries Breakwater on a fork of your own chain, and gives a verdict",
    () => import("./rehearse.ts"),
  ],
  keeper: ["repays protected loans for their fees", () => import("../committee/main.ts"), "keeper"],
  node: ["runs a node, with a seat in a committee or without", () => import("../committee/main.ts")],
  keys: ["makes the keys of a new node", () => import("../committee/main.ts"), "keys"],
  config: ["writes node.json for a deployment", () => import("../committee/main.ts"), "config"],
  doctor: ["checks what a node needs", () => import("../committee/main.ts"), "doctor"],
  status: ["shows whether the whole committee could act now", () => import("../committee/main.ts"), "status"],
  judge: ["compares a model with the committee, and writes its card", () => import("./judge.ts")],
  verify: ["computes the scores of a report again", () => import("../committee/main.ts"), "verify"],
  explain: ["says why a market has its score", () => import("../committee/main.ts"), "explain"],
  "propose-pause": ["proposes an emergency order", () => import("../committee/main.ts"), "propose-pause"],
  "approve-pause": ["approves an emergency order", () => import("../committee/main.ts"), "approve-pause"],
  "sign-pause": ["signs an emergency order into a file", () => import("../committee/main.ts"), "sign-pause"],
  "send-pause": ["submits a signed emergency order", () => import("../committee/main.ts"), "send-pause"],
  draft: ["drafts the parameters of a risk gate for a DAO's governor", () => import("./deploy-draft.ts")],
  members: ["writes the members' files into the parameters", () => import("./deploy-members.ts")],
  deploy: ["deploys Breakwater on a lending pool, or only its risk gate", () => import("./deploy.ts")],
  check: ["compares a live deployment with its parameters", () => import("./deploy-check.ts")],
  market: ["puts a test pool on a local chain", () => import("./deploy-market.ts")],
  hours: ["lets hours pass on the test pool", () => import("./deploy-hours.ts")],
};

function help(): string {
  const width = Math.max(...Object.keys(COMMANDS).map((name) => name.length));
  const lines = Object.entries(COMMANDS).map(([name, [about]]) => `  ${name.padEnd(width)}  ${about}`);
  return `Usage: npx breakwater COMMAND [options]\n\n${lines.join("\n")}\n\nnpx breakwater COMMAND --help describes a command's options. --version prints the version.\n`;
}

/** The first Node with everything that the commands use. */
const OLDEST = [22, 18] as const;

const words = process.argv.slice(2);
const [first = "--help"] = words;
const asksForHelp = first === "--help" || first === "-h";
// Options alone start the node.
const [name = "", ...rest] = first.startsWith("-") && !asksForHelp ? ["node", ...words] : words;
const [major = 0, minor = 0] = process.versions.node.split(".").map(Number);
const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
if (major < OLDEST[0] || (major === OLDEST[0] && minor < OLDEST[1])) {
  process.stderr.write(
    `Node ${process.versions.node} is too old: install Node ${OLDEST.join(".")} or later. Then delete node_modules and run npm install again, because npm skips some binaries on an old Node.\n`,
  );
  process.exitCode = 1;
} else if (first === "--version") {
  process.stdout.write(`${readVersion()}\n`);
} else if (command !== undefined) {
  const [, load, word] = command;
  // The chain of the demo is configured by the clone or the package, wherever the command is called.
  const config = join(import.meta.dirname, "../hardhat.config");
  process.env["HARDHAT_CONFIG"] = existsSync(`${config}.ts`) ? `${config}.ts` : `${config}.js`;
  process.argv.splice(2, Infinity, ...(word === undefined ? [] : [word]), ...rest);
  await load();
} else if (asksForHelp) {
  process.stdout.write(help());
} else {
  process.stderr.write(`There is no command ${name}: see npx breakwater --help.\n`);
  process.exitCode = 2;
}
