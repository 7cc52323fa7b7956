import { BreakwaterError } from "../../committee/lib/errors.ts";

type EvaluationErrorCode =
  | "FORECAST_NO_ASSETS"
  | "FORECAST_NO_MODELS"
  | "FORECAST_MANIFEST_INVALID"
  | "JUDGE_REFUSED"
  | "THREAD_FAILED";

/** Models cannot be run or compared. The message says what is wrong, where, and how to mend it. */
export class EvaluationError extends BreakwaterError<EvaluationErrorCode> {}

export function refuse(message: string): never {
  throw new EvaluationError("JUDGE_REFUSED", message);
}
