import { BreakwaterError } from "../../committee/lib/errors.ts";

/** What the exit code of `npm start` says. */
export const EXIT = {
  ok: 0,
  failed: 1,
  usage: 2,
  badInput: 3,
  environment: 4,
  interrupted: 130,
} as const;

/** A failure whose message is one sentence for the person who ran the command: what, where, how to mend it. */
export class DemoError extends BreakwaterError<keyof typeof EXIT> {
  get exitCode(): number {
    return EXIT[this.code];
  }
}

/** The local system cannot start, or cannot do what was asked. The message says why. */
export class DevError extends BreakwaterError<"DEV_FAILED"> {
  constructor(message: string, cause?: unknown) {
    super("DEV_FAILED", message, {}, cause);
  }
}
