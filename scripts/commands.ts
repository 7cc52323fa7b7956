import { io } from "../committee/lib/command-line/io.ts";
import { readVersion } from "../committee/lib/version.ts";
import type { Runner } from "./command-line/run.ts";

type Load = () => Promise<Runner>;

/** One of the node's commands, by the first words of its command line. */
const ofNode =
  (...first: readonly string[]): Load =>
  async () => {
    const { runNodeCommand } = await import("../committee/commands/run.ts");
    return (args) => runNodeCommand([...first, ...args]);
  };

/** The one table of commands, in a clone and in the package. */
const COMMANDS: Readonly<Record<string, readonly [about: string, load: Load]>> = {
  assess: ["says what a lending pool stands to lose", async () => (await import("./assess.ts")).run],
  review: [
    "says what a governance proposal changes, and how risky it is",
    async () => (await import("./review.ts")).run,
  ],
  propose: ["turns a short file into a reviewed proposal", async () => (await import("./propose.ts")).run],
  start: [
    "plays a crisis on a local chain, guarded and unguarded",
    async () => (await import("./start.ts")).run,
  ],
  dev: [
    "runs a whole system on a local chain, to vote in and to build on",
    async () => (await import("./dev.ts")).run,
  ],
  init: [
    "writes an example project that guards a lender of your own",
    async () => (await import("./init.ts")).run,
  ],
  rehearse: [
    "tries Breakwater on a fork of your own chain, and gives a verdict",
    async () => (await import("./rehearse.ts")).run,
  ],
  keeper: ["repays protected loans for their fees", ofNode("keeper")],
  node: ["runs a node, with a seat in a committee or without", ofNode()],
  keys: ["makes the keys of a new node", ofNode("keys")],
  config: ["writes node.json for a deployment", ofNode("config")],
  doctor: ["checks what a node needs", ofNode("doctor")],
  status: ["shows whether the whole committee could act now", ofNode("status")],
  judge: [
    "compares a model with the committee, and writes its card",
    async () => (await import("./judge.ts")).run,
  ],
  verify: ["computes the scores of a report again", ofNode("verify")],
  explain: ["says why a market has its score", ofNode("explain")],
  "propose-pause": ["proposes an emergency order", ofNode("propose-pause")],
  "approve-pause": ["approves an emergency order", ofNode("approve-pause")],
  "sign-pause": ["signs an emergency order into a file", ofNode("sign-pause")],
  "send-pause": ["submits a signed emergency order", ofNode("send-pause")],
  draft: [
    "drafts the parameters of a risk gate for a DAO's governor",
    async () => (await import("./deploy.ts")).draft,
  ],
  members: [
    "writes the members' files into the parameters",
    async () => (await import("./deploy.ts")).members,
  ],
  deploy: [
    "deploys Breakwater on a lending pool, or only its risk gate",
    async () => (await import("./deploy.ts")).deploy,
  ],
  check: ["compares a live deployment with its parameters", async () => (await import("./deploy.ts")).check],
  market: ["puts a test pool on a local chain", async () => (await import("./deploy.ts")).market],
  hours: ["lets hours pass on the test pool", async () => (await import("./deploy.ts")).hours],
};

function help(): string {
  const width = Math.max(...Object.keys(COMMANDS).map((name) => name.length));
  const lines = Object.entries(COMMANDS).map(([name, [about]]) => `  ${name.padEnd(width)}  ${about}`);
  return `Usage: npx breakwater COMMAND [options]\n\n${lines.join("\n")}\n\nnpx breakwater COMMAND --help describes a command's options. --version prints the version.\n`;
}

/** Runs `npx breakwater` with these words, and resolves with its exit code. */
export async function runWords(words: readonly string[]): Promise<number> {
  const [first = "--help"] = words;
  if (["--help", "-h", "--version"].includes(first)) {
    io.stdout.write(first === "--version" ? `${readVersion()}\n` : help());
    return 0;
  }

  // Options alone start the node.
  const [name = "", ...args] = first.startsWith("-") ? ["node", ...words] : words;
  const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
  if (command === undefined) {
    io.stderr.write(`There is no command ${name}: see npx breakwater --help.\n`);
    return 2;
  }

  const [, load] = command;
  return (await load())(args);
}
