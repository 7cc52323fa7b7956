import type { EthereumProvider } from "hardhat/types/providers";
import { serveRpc } from "../../../scripts/local-chain/rpc.ts";
import { limitLogs } from "../../fixtures/fork/aNarrowEndpoint.ts";

export interface Request {
  readonly method: string;
  readonly params: readonly unknown[];
}

/** A chain of a test over HTTP on loopback. `refuse` gives the reason for which a request is refused, if any. */
export async function anEndpoint(provider: EthereumProvider) {
  const endpoint = {
    provider,
    /** Without it, the endpoint gives logs as a free one does. */
    logBlocks: undefined as number | undefined,
    asked: [] as Request[],
    refuse: (() => undefined) as (request: Request) => string | undefined | false,
  };
  const request = async (call: { method: string; params: unknown[] }): Promise<unknown> => {
    endpoint.asked.push(call);
    const reason = endpoint.refuse(call);
    if (typeof reason === "string") throw Object.assign(new Error(reason), { code: -32000 });
    if (call.method === "eth_getLogs") await limitLogs(endpoint.provider, call.params, endpoint.logBlocks);
    return endpoint.provider.request(call);
  };
  const { port, close } = await serveRpc({ request, on: () => undefined }, 0);
  return Object.assign(endpoint, { url: `http://127.0.0.1:${port}`, close });
}

export type Endpoint = Awaited<ReturnType<typeof anEndpoint>>;
