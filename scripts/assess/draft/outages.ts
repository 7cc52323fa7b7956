// A draft is reviewed and kept, so an outage must not look like a missing DEX pool.
import { ChainError, isOutage } from "../../../committee/chain/errors.ts";
import { isPause } from "../../../committee/chain/rpc.ts";
import type { Chain } from "../../command-line/chain.ts";

const mayBeRefusal = (error: unknown): error is ChainError =>
  error instanceof ChainError && error.code === "NO_ENDPOINT" && !isPause(error);

/**
 * Some endpoints refuse logs or old state in the words of an outage. This chain takes a request for refused if it fails twice,
 * while the endpoint answers another before and after the second try.
 */
export function tellRefusals(chain: Chain): Chain {
  const { rpc: plain, signal } = chain;

  async function ask<Answer>(request: () => Promise<Answer>, isRepeated = false): Promise<Answer> {
    try {
      return await request();
    } catch (error) {
      if (!mayBeRefusal(error)) throw error;

      await plain.head(signal);
      if (isRepeated) throw new ChainError("RPC_REFUSED", error.message, error.data);

      return ask(request, true);
    }
  }

  const rpc: Chain["rpc"] = {
    send: (...request) => ask(() => plain.send(...request)),
    call: (...request) => ask(() => plain.call(...request)),
    block: (...request) => plain.block(...request),
    head: (until) => plain.head(until),
    close: () => undefined,
  };

  async function pin(): ReturnType<Chain["pin"]> {
    const { block, at } = await chain.pin();

    return { block, at: { ...at, reader: rpc } };
  }

  return { ...chain, rpc, pin };
}

/** Throws the first outage among these errors, also one that a reader has wrapped in its own. */
export function throwOutage(errors: readonly unknown[]): void {
  for (const error of errors) {
    if (isOutage(error)) throw error;
    if (error instanceof Error && !(error instanceof ChainError) && isOutage(error.cause)) throw error.cause;
  }
}
