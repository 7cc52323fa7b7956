// Lets a chain's time move only when it is told to, so that no price expires while a slow machine or endpoint is at work.
import { MINING } from "./gas.ts";
import type { RpcSource } from "./rpc.ts";

const SETS_TIME = "evm_setNextBlockTimestamp";

/** From now on each block has the time of the one before, unless another was set for it. */
export function holdClock(provider: Pick<RpcSource, "request">): void {
  const request = provider.request.bind(provider);
  let last: Promise<unknown> = Promise.resolve();

  async function requestAndHold(call: Parameters<typeof request>[0]): Promise<unknown> {
    try {
      return await request(call);
    } finally {
      const { timestamp } = (await request({
        method: "eth_getBlockByNumber",
        params: ["latest", false],
      })) as {
        readonly timestamp: string;
      };
      await request({ method: SETS_TIME, params: [timestamp] });
    }
  }

  provider.request = (call) => {
    const movesHead = MINING.has(call.method) || call.method === "evm_revert";
    if (!movesHead && call.method !== SETS_TIME) return request(call);

    // A time that is set while a block is mined must not be overwritten afterwards.
    const turn = last.then(() => (movesHead ? requestAndHold(call) : request(call)));
    last = turn.catch(() => undefined);
    return turn;
  };
}
