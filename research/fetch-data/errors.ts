import { BreakwaterError } from "../../committee/lib/errors.ts";

export type FetchDataErrorCode =
  /** The host cannot be reached at all. */
  | "FETCH_NO_CONNECTION"
  /** The host serves nothing to this caller for now: a key, a quota, a country, a long ban. */
  | "FETCH_DENIED"
  /** A rate limit, a time-out, a failure of the host's own, an answer cut short: worth asking again. */
  | "FETCH_BUSY"
  /** The host refuses this one request. */
  | "FETCH_REFUSED"
  | "FETCH_BAD_ANSWER"
  /** The node keeps no state of that block. */
  | "FETCH_NO_HISTORY"
  | "FETCH_WRITE_FAILED";

const AGAIN: readonly FetchDataErrorCode[] = ["FETCH_NO_CONNECTION", "FETCH_BUSY", "FETCH_NO_HISTORY"];
const LASTING: readonly FetchDataErrorCode[] = ["FETCH_NO_CONNECTION", "FETCH_DENIED", "FETCH_NO_HISTORY"];

/** Data that cannot be fetched; the message says what and where in one sentence. */
export class FetchDataError extends BreakwaterError<FetchDataErrorCode> {
  /** How long the host asks to be left alone. */
  readonly waitMs: number;

  constructor(code: FetchDataErrorCode, message: string, waitMs = 0) {
    super(code, message);
    this.waitMs = waitMs;
  }

  /** Whether the same request may be answered a little later. */
  get isWorthRepeating(): boolean {
    return AGAIN.includes(this.code);
  }

  /** Whether other requests to the same source would fail alike for the rest of a run. */
  get isLasting(): boolean {
    return LASTING.includes(this.code);
  }
}
