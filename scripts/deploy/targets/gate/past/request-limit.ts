import { BreakwaterError } from "../../../../../committee/lib/errors.ts";
import type { Reader } from "../dao/reader.ts";

export interface RequestLimits {
  readonly total: number;
  /** Of those, for the governor's events. */
  readonly search: number;
  /** Of those, for one proposal's class, so that a flood of votes on one leaves enough for the others. */
  readonly proposal: number;
}

export const REQUEST_LIMITS: RequestLimits = { total: 6_000, search: 1_000, proposal: 500 };

class RequestLimitError extends BreakwaterError<"REQUEST_LIMIT"> {}

export interface LimitedReader extends Reader {
  readonly countSent: () => number;
  /** Whether it has held a request back. Its caller may have swallowed that error. */
  readonly hasRefused: () => boolean;
}

/** A reader that rejects every request after the first `most`. */
export function limitRequests(rpc: Reader, most: number): LimitedReader {
  let asked = 0;

  function pass<Answer>(request: () => Promise<Answer>): Promise<Answer> {
    asked += 1;
    if (asked <= most) return request();

    return Promise.reject(new RequestLimitError("REQUEST_LIMIT", `All ${most} requests are used up.`));
  }

  return {
    head: (...request) => pass(() => rpc.head(...request)),
    block: (...request) => pass(() => rpc.block(...request)),
    call: (...request) => pass(() => rpc.call(...request)),
    send: (...request) => pass(() => rpc.send(...request)),
    countSent: () => Math.min(asked, most),
    hasRefused: () => asked > most,
  };
}
