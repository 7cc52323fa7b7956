import { setTimeout as delay } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { asksForHelp } from "../lib/command-line/command.ts";
import { io } from "../lib/command-line/io.ts";
import { messageOf } from "../lib/errors.ts";
import { readVersion } from "../lib/version.ts";
import { startConfigured, startKeeper } from "./start-node.ts";
import { helpFor, readCommandLine } from "./arguments.ts";
import type { Arguments, InputOf } from "./arguments.ts";
import { isMemberSetup, isUpdate } from "./config/arguments.ts";
import type { StartedNode } from "../node/follow-successors.ts";

const EXIT_UNEXPECTED = 1;
const EXIT_DIFFERENT = 1;
const EXIT_REFUSED = 2;

/** Longest time that a stop may take; whatever hangs then is cut off. */
const STOP_MS = 900;

/** Left alone, V8 lets a node's heap grow to several times what is alive in it. Neither flag limits the heap. */
const SMALL_HEAP = ["--semi-space-growth-factor=1", "--heap-growing-percent=35"];

/** Runs the node or one of the operator's commands, and resolves with the exit code. */
export const runNodeCommand = (argv: readonly string[]): Promise<number> => main(argv).catch(report);

async function main(argv: readonly string[]): Promise<number> {
  if (asksForHelp(argv)) {
    io.stdout.write(helpFor(argv));
    return 0;
  }
  if (argv[0] === "--version") {
    print(readVersion());
    return 0;
  }
  const args = readCommandLine(argv);
  if (await execute(args)) return 0;
  return args.command === "doctor" ? EXIT_REFUSED : EXIT_DIFFERENT;
}

/**
 * Runs the command to its end; resolves with whether all was well. What needs a package is imported here and not above:
 * the help and the refusal of a command line work before anything is installed.
 */
async function execute(args: Arguments): Promise<boolean> {
  switch (args.command) {
    case "keys":
      io.stdout.write(await (await import("./keys.ts")).makeKeys(args));
      return true;
    case "config":
      io.stdout.write(await configure(args));
      return true;
    case "status":
      return (await import("./status.ts")).showStatus(args, print);
    case "verify":
      return (await import("./verify.ts")).verify(args, print);
    case "explain":
      return (await import("./explain.ts")).explain(args, print);
  }
  if (args.command === "doctor" && args.model !== undefined)
    return (await import("./doctor/model/diagnose.ts")).diagnoseModel(args, print);

  // Before the packages are loaded: the heap would grow while they are, and never shrink.
  if (args.command === "run" || args.command === "keeper")
    for (const flag of SMALL_HEAP) setFlagsFromString(flag);
  if (args.command === "keeper") {
    await run(() => startKeeper(args), args.exitWhenStdinCloses);
    return true;
  }

  const { hasSeat, isGateMember, loadConfig, requireSeat } = await import("../config.ts");
  const named = loadConfig(args.config);
  if (args.command === "doctor" && args.passwordFile !== undefined)
    named.keys.passwordFile = args.passwordFile;
  const config =
    args.command === "run" ? named : await (await import("./current-config.ts")).readCurrentConfig(named);
  switch (args.command) {
    case "doctor":
      if (isGateMember(config))
        return (await import("./doctor/gate.ts")).diagnoseGate(config, args.testAlert);
      return hasSeat(config)
        ? (await import("./doctor/doctor.ts")).diagnose(config, args.testAlert)
        : (await import("./doctor/seatless.ts")).diagnoseSeatless(config, args.testAlert);
    case "propose-pause":
      await (await import("./orders/approvals.ts")).runProposePause(requireSeat(config, args.command), args);
      return true;
    case "approve-pause":
      await (await import("./orders/approvals.ts")).runApprovePause(requireSeat(config, args.command), args);
      return true;
    case "sign-pause":
      await (await import("./orders/commands.ts")).runSignPause(requireSeat(config, args.command), args);
      return true;
    case "send-pause":
      await (await import("./orders/commands.ts")).runSendPause(requireSeat(config, args.command), args);
      return true;
    case "run":
      await run(() => startConfigured(config), args.exitWhenStdinCloses);
      return true;
  }
}

async function configure(input: InputOf<"config">): Promise<string> {
  if (isUpdate(input)) return (await import("./config/update.ts")).updateConfig(input);

  return isMemberSetup(input)
    ? (await import("./config/member.ts")).configure(input)
    : (await import("./config/seatless.ts")).configureSeatless(input);
}

/** Strangers wrote some of the words: none may steer the terminal. */
function print(text: string): void {
  io.stdout.write(`${text.replaceAll(/[^\P{C}\n]/gu, "?")}\n`);
}

async function run(start: () => Promise<StartedNode>, exitWhenStdinCloses: boolean): Promise<void> {
  (await import("../lib/fast-crypto.ts")).useFastCrypto();
  const stopped = askedToStop(exitWhenStdinCloses);
  const starting = start();
  const first = await Promise.race([starting, stopped]);
  if (first !== undefined) await stopped;

  // A node that still starts is waited for only as long as a stop may take.
  const closing = starting.catch(() => undefined).then((node) => node?.close());
  await Promise.race([closing, delay(STOP_MS)]);
}

function askedToStop(exitWhenStdinCloses: boolean): Promise<void> {
  return new Promise((resolve) => {
    const stop = () => {
      resolve();
    };
    void io.waitForStop().then(stop);
    if (exitWhenStdinCloses) io.stdin.once("end", stop).once("close", stop).once("error", stop).resume();
  });
}

/** Errors that a person can mend say so in their sentence; the stack is for the others. */
function report(error: unknown): number {
  io.stderr.write(`${messageOf(error)}\n`);
  const { code, stack } = error as { readonly code?: unknown; readonly stack?: string };
  if (code === "ERR_MODULE_NOT_FOUND")
    io.stderr.write(`Install the packages: npm ci --omit=dev --loglevel=error\n`);
  if (typeof code === "string" && /^[A-Z_]+$/.test(code)) return EXIT_REFUSED;
  if (stack !== undefined) io.stderr.write(`${stack}\n`);
  return EXIT_UNEXPECTED;
}
