import { BreakwaterError } from "../../committee/lib/errors.ts";

/** The deployment cannot go on; the message says why, and the way out. */
export class DeployError extends BreakwaterError<"DEPLOY_REFUSED"> {
  constructor(message: string, cause?: unknown) {
    super("DEPLOY_REFUSED", message, {}, cause);
  }
}
