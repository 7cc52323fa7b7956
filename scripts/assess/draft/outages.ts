// A draft is reviewed and kept, so an outage must not look like a missing DEX pool.
import { ChainError, isOutage } from "../../../committee/chain/errors.ts";
import { isPause } from "../../../committee/chain/rpc.ts";
import { blocksOf } from "../../../committee/chain/slot.ts";
import { messageOf } from "../../../committee/lib/errors.ts";
import type { Chain } from "../../command-line/chain.ts";

export interface WatchedChain extends Chain {
  /** Throws the first outage that a request has met, or else that is among these errors. The readers swallow both. */
  throwOutage(errors: readonly unknown[]): void;
}

/** A range that is too wide is asked again in parts. A single block has none. */
const mayBeRefusal = (error: unknown, blocks: number | null): error is ChainError =>
  error instanceof ChainError &&
  (error.code === "NO_ENDPOINT" || error.code === "RPC_REFUSED") &&
  (error.data["tooMuch"] !== true || blocks === 1) &&
  !isPause(error);

/**
 * Endpoints refuse and fail in the same words. This chain takes a request for refused only if it fails twice, while the
 * endpoint answers another before and after the second try.
 */
export function watchForOutages(chain: Chain): WatchedChain {
  const { rpc: plain, signal } = chain;
  const seen: unknown[] = [];

  async function requireAnswers(): Promise<void> {
    await plain.head(signal).catch((error: unknown) => {
      throw new ChainError("NO_ENDPOINT", messageOf(error));
    });
  }

  async function askTwice<Answer>(
    request: () => Promise<Answer>,
    blocks: number | null,
    isRepeated = false,
  ): Promise<Answer> {
    try {
      return await request();
    } catch (error) {
      if (!mayBeRefusal(error, blocks)) throw error;

      await requireAnswers();
      const code = error.data["timedOut"] === true ? "RPC_TIMEOUT" : "RPC_REFUSED";
      if (isRepeated) throw new ChainError(code, error.message, error.data);

      return askTwice(request, blocks, true);
    }
  }

  const ask = <Answer>(request: () => Promise<Answer>): Promise<Answer> =>
    askTwice(request, null).catch((error: unknown) => {
      seen.push(error);
      throw error;
    });

  /** A search of logs goes on after a timeout with a smaller range, and fails by itself if that does not help. */
  const send: Chain["rpc"]["send"] = (method, params, ...rest) => {
    const request = () => plain.send(method, params, ...rest);

    return method === "eth_getLogs" ? askTwice(request, blocksOf(method, params)) : ask(request);
  };

  const rpc: Chain["rpc"] = {
    send,
    call: (...request) => ask(() => plain.call(...request)),
    block: (...request) => ask(() => plain.block(...request)),
    head: (until) => ask(() => plain.head(until)),
    close: () => undefined,
  };

  async function pin(): ReturnType<Chain["pin"]> {
    const { block, at } = await ask(() => chain.pin());

    return { block, at: { ...at, reader: rpc } };
  }

  function throwOutage(errors: readonly unknown[]): void {
    for (const error of [...seen, ...errors]) if (isOutage(error)) throw error;
  }

  return { ...chain, rpc, pin, throwOutage };
}
