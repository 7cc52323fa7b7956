import { BreakwaterError } from "../lib/errors.ts";

type ChainErrorCode =
  | "NO_ENDPOINT"
  | "WRONG_CHAIN"
  | "RPC_TIMEOUT"
  | "RPC_REFUSED"
  | "CALL_REVERTED"
  | "NO_AGREEMENT"
  | "WRONG_MEMBER"
  | "NO_MULTICALL"
  | "NO_GAS_MONEY"
  | "OVER_FEE_CAP"
  | "TIP_LIMIT";

/** Whether the endpoint has failed or asks for a pause, which is no answer. */
export const isOutage = (error: unknown): boolean =>
  error instanceof ChainError &&
  (error.code === "NO_ENDPOINT" || error.code === "RPC_TIMEOUT" || error.data["pauseMs"] !== undefined);

/** The chain cannot be read, or refuses what was sent. */
export class ChainError extends BreakwaterError<ChainErrorCode> {}
