// Runs npm's build of the compiler in threads that last for a whole build.
//
// Hardhat starts a process for each job, and in each of them V8 translates the compiler's 22 MB of WebAssembly again. The
// threads of one process share that work, and keep it from job to job.
import { once } from "node:events";
import { pathToFileURL } from "node:url";
import { Worker, isMainThread, parentPort, workerData } from "node:worker_threads";
import type { CompilerInput, CompilerOutput } from "hardhat/types/solidity";

interface Soljson {
  readonly cwrap: (name: string, result: string | null, args: string[]) => (...args: unknown[]) => unknown;
}

/** What a thread is started with. */
interface Start {
  readonly soljson: string;
}

/** The threads that wait for a job, by the file of their compiler. */
const idle = new Map<string, Worker[]>();

/** Rejects where the compiler crashes. That thread is not used again. */
export async function compileInThread(soljson: string, input: CompilerInput): Promise<CompilerOutput> {
  const start: Start = { soljson };
  const thread = idle.get(soljson)?.pop() ?? new Worker(new URL(import.meta.url), { workerData: start });

  thread.ref();
  thread.postMessage(JSON.stringify(input));
  const [output] = (await once(thread, "message")) as [string];

  thread.unref();
  idle.set(soljson, [...(idle.get(soljson) ?? []), thread]);
  return JSON.parse(output) as CompilerOutput;
}

/** Frees the threads' memory. */
export async function endThreads(): Promise<void> {
  const threads = [...idle.values()].flat();
  idle.clear();

  await Promise.all(threads.map((thread) => thread.terminate()));
}

async function serveJobs(file: string): Promise<void> {
  const { default: soljson } = (await import(pathToFileURL(file).href)) as { readonly default: Soljson };
  const compile = soljson.cwrap("solidity_compile", "string", ["string", "number", "number"]);
  const reset = soljson.cwrap("solidity_reset", null, []);

  parentPort?.on("message", (input: string) => {
    parentPort?.postMessage(compile(input, null, null));
    reset();
  });
}

const { soljson } = (isMainThread ? {} : (workerData ?? {})) as Partial<Start>;
if (soljson !== undefined) void serveJobs(soljson);
