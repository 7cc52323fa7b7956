import { AsyncLocalStorage } from "node:async_hooks";

/** A command's input and output. */
export interface Io {
  readonly stdin: NodeJS.ReadableStream;
  readonly stdout: NodeJS.WritableStream;
  readonly stderr: NodeJS.WritableStream;
  /** For a command that goes on until Ctrl-C. */
  readonly waitForStop: () => Promise<void>;
}

const given = new AsyncLocalStorage<Io>();

const waitForSignal = (): Promise<void> =>
  new Promise((resolve) => {
    const stop = (): void => {
      resolve();
    };
    process.once("SIGINT", stop).once("SIGTERM", stop);
  });

/** Those of the command that is running: the process's own, unless `runWithIo` has given it others. */
export const io: Io = {
  get stdin() {
    return (given.getStore() ?? process).stdin;
  },
  get stdout() {
    return (given.getStore() ?? process).stdout;
  },
  get stderr() {
    return (given.getStore() ?? process).stderr;
  },
  waitForStop: () => (given.getStore()?.waitForStop ?? waitForSignal)(),
};

export const runWithIo = <Result>(own: Io, command: () => Result): Result => given.run(own, command);
