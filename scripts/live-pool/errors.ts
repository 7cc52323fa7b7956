import { BreakwaterError } from "../../committee/lib/errors.ts";

/** What was asked cannot be assessed; the message says what, where, and the way out. */
export class AssessError extends BreakwaterError<"CANNOT_ASSESS"> {
  constructor(message: string, cause?: unknown) {
    super("CANNOT_ASSESS", message, {}, cause);
  }
}
