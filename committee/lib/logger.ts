import { pino, stdTimeFunctions } from "pino";
import type { DestinationStream } from "pino";
import { io } from "./command-line/io.ts";
import { redact } from "./secrets.ts";

export const LOG_LEVELS = ["debug", "info", "warn", "error", "silent"] as const;
type LogLevel = (typeof LOG_LEVELS)[number];

type Write = (fields: Readonly<Record<string, unknown>>, sentence: string) => void;

/** A sentence and an object. `fields.event` is the stable name of the line. */
export interface Logger {
  readonly debug: Write;
  readonly info: Write;
  readonly warn: Write;
  readonly error: Write;
}

/** A node outlives the reader of its log. pino's own destination would hold the process at exit once that has gone. */
const standardOutput = (): DestinationStream => io.stdout.removeAllListeners("error").on("error", nothing);

/** JSON lines, one event each, on standard output unless a stream is given. No line holds a key of an endpoint. */
export function createLogger(
  level: LogLevel,
  base: Readonly<Record<string, unknown>>,
  stream: DestinationStream = standardOutput(),
): Logger {
  const hooks = { streamWrite: redact };
  const options = { level, base: { ...base }, timestamp: stdTimeFunctions.isoTime, hooks };
  return pino(options, stream);
}

const nothing = (): void => undefined;

/** Says nothing. */
export const silentLogger: Logger = { debug: nothing, info: nothing, warn: nothing, error: nothing };
