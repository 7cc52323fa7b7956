// A process that runs the test files that mocha-pool.ts sends it, one after the other.
import { format } from "node:util";
import Mocha from "mocha";
import { useFastCrypto } from "../../../committee/lib/fast-crypto.ts";
import { closeChains, trackChains } from "./chains.ts";
import { useFixedGas } from "./fixed-gas.ts";
import type { Job, Reply } from "./mocha-pool.ts";

const show = process.stdout.write.bind(process.stdout);

let job: Job;
let runner: Mocha.Runner | undefined;
/** What the file has printed, unless that is shown at once. */
let held = "";

function hold(text: string | Uint8Array, ...rest: unknown[]): boolean {
  if (job.isAlone) show(text);
  else held += Buffer.from(text).toString();

  const done = rest.at(-1);
  if (typeof done === "function") process.nextTick(done);
  return true;
}

/** Names every test as Mocha's own reporter does, and leaves the totals to the pool. */
class ListReporter extends Mocha.reporters.Spec {
  override epilogue(): void {
    Mocha.reporters.Base.list(this.failures);
  }
}

/** Keeps only what the failed tests have printed, and their reasons. */
class QuietReporter extends Mocha.reporters.Base {
  constructor(running: Mocha.Runner) {
    super(running);

    let ofFailures = "";
    running.on("pass", () => (held = ""));
    running.on("fail", () => {
      ofFailures += held;
      held = "";
    });

    running.once("end", () => {
      held = ofFailures;
      if (this.failures.length > 0) Mocha.reporters.Base.list(this.failures);
    });
  }
}

async function runFile({ file, options, isListed, isAlone }: Job): Promise<Reply["counts"]> {
  if (!isAlone) skipStackTraces();

  const reporter = isListed ? ListReporter : QuietReporter;
  const mocha = new Mocha({ ...options, reporter, forbidOnly: !isAlone }).addFile(file);
  await mocha.loadFilesAsync();

  return new Promise((resolve) => {
    runner = mocha.run((failed) => {
      const { passes = 0, pending = 0 } = runner?.stats ?? {};
      runner = undefined;

      mocha.dispose();
      resolve({ passed: passes, failed, skipped: pending });
    });
  });
}

async function answer(): Promise<void> {
  const counts = await runFile(job).catch((error: unknown) => {
    hold(format("%s does not load:", job.file, error, "\n"));
    return { passed: 0, failed: 1, skipped: 0 };
  });
  await closeChains();

  const reply: Reply = { counts, output: held, memoryBytes: process.memoryUsage.rss() };
  held = "";
  process.send?.(reply);
}

useFixedGas();
useFastCrypto();

const { default: hre } = await import("hardhat");
const { skipStackTraces } = await import("../../local-chain/chain.ts");
trackChains(hre);

// The first connection changes chai's matchers, so a file would otherwise depend on those before it. This one sends nothing.
await hre.network.create("localhost");

process.stdout.write = hold;
process.stderr.write = hold;

// Mocha would let a rejection pass that nobody handles.
process.on("unhandledRejection", (reason) => {
  throw reason;
});
process.on("uncaughtExceptionMonitor", (error) => {
  if (process.listenerCount("uncaughtException") === 0) hold(format(error, "\n"));
});

// If the process dies in the middle of a file, this is all that tells where.
process.on("exit", () => {
  show(held);
  if (runner !== undefined)
    show(`The last test was "${runner.test?.fullTitle() ?? ""}", after ${runner.failures} failures.\n`);
});

process.on("disconnect", () => process.exit());
process.on("message", (given: Job) => {
  job = given;
  void answer();
});
