import { once } from "node:events";
import { availableParallelism } from "node:os";
import { parentPort, Worker } from "node:worker_threads";
import { messageOf } from "../../committee/lib/errors.ts";
import { EvaluationError } from "./errors.ts";

const MAX_THREADS = Math.min(availableParallelism(), 8);

interface ThreadOptions<Job> {
  readonly threads?: number | undefined;
  /** Called after each job. */
  readonly done?: (job: Job) => void;
}

/**
 * Has threads that run a file answer jobs, each the next one when it is ready. The answers stand in the order of the jobs,
 * whatever the number of threads. Throws EvaluationError where one fails.
 */
export async function inThreads<Job, Answer>(
  file: URL,
  workerData: unknown,
  jobs: readonly Job[],
  { threads = MAX_THREADS, done }: ThreadOptions<Job> = {},
): Promise<Answer[]> {
  const answers = new Array<Answer>(jobs.length);
  const waiting = jobs.entries();
  const drive = async (): Promise<void> => {
    const worker = new Worker(file, { workerData });
    try {
      for (const [i, job] of waiting) {
        worker.postMessage(job);
        [answers[i]] = (await once(worker, "message")) as [Answer];
        done?.(job);
      }
    } catch (error) {
      throw new EvaluationError("THREAD_FAILED", `A thread failed: ${messageOf(error)}`);
    } finally {
      await worker.terminate();
    }
  };
  await Promise.all(Array.from({ length: Math.min(threads, jobs.length) }, drive));
  return answers;
}

/** Answers the jobs of such a thread. A failure ends it. */
export function answerJobs(answer: (job: never) => unknown): void {
  parentPort?.on("message", (job: unknown) => {
    void Promise.resolve(answer(job as never)).then((reply) => parentPort?.postMessage(reply));
  });
}
