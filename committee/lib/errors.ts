import { redact } from "./secrets.ts";

/**
 * The base of every error that the node raises on purpose: a literal code to branch on, the figures that explain it,
 * and one sentence that says what is wrong, where, and how to mend it. The sentence holds no key of an endpoint.
 */
export class BreakwaterError<Code extends string = string> extends Error {
  readonly code: Code;
  readonly data: Readonly<Record<string, unknown>>;

  constructor(code: Code, message: string, data: Readonly<Record<string, unknown>> = {}, cause?: unknown) {
    super(redact(message), cause === undefined ? undefined : { cause });
    this.name = new.target.name;
    this.code = code;
    this.data = data;
  }
}

type KeepingErrorCode = "NO_ROUND_IN_FORCE" | "DIGESTS_UNKNOWN" | "NO_HOOKS";

/** The ledger cannot be kept for one round; the other rounds, and the node's own, go on. */
export class KeepingError extends BreakwaterError<KeepingErrorCode> {}

/** A proposal cannot be reviewed or made. */
export class ReviewError extends BreakwaterError<"REVIEW_REFUSED"> {
  constructor(message: string, cause?: unknown) {
    super("REVIEW_REFUSED", message, {}, cause);
  }
}

/** The sentence of anything thrown, for a log line or a person: without the keys of endpoints, whoever wrote it. */
export function messageOf(error: unknown): string {
  return redact(error instanceof Error ? error.message : String(error));
}
