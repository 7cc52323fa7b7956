import { setTimeout as delay } from "node:timers/promises";
import type { Rpc } from "../../chain/rpc.ts";

export type PacedRpc = Pick<Rpc, "send" | "block" | "call" | "head">;

const SPACING_MS = 200;
const BURST = 200;

/** Five requests a second, after a burst that is enough for a short history. */
export function paceRpc(rpc: PacedRpc, signal: AbortSignal): PacedRpc {
  let nextAt = -Infinity;

  const pace =
    <Args extends unknown[], Answer>(request: (...args: Args) => Promise<Answer>) =>
    async (...args: Args): Promise<Answer> => {
      const now = performance.now();
      nextAt = Math.max(nextAt, now - BURST * SPACING_MS) + SPACING_MS;

      if (nextAt > now) await delay(nextAt - now, undefined, { signal });
      return request(...args);
    };

  return {
    send: pace(rpc.send.bind(rpc)),
    block: pace(rpc.block.bind(rpc)),
    call: pace(rpc.call.bind(rpc)),
    head: pace(rpc.head.bind(rpc)),
  };
}
