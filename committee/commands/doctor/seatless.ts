import type { SeatlessConfig } from "../../config/seatless.ts";
import { openServer } from "../../lib/http-server.ts";
import { openRpc, probeMulticall } from "../open-rpc.ts";
import type { ChainAt } from "../open-rpc.ts";
import { diagnoseRequestBill } from "./bill.ts";
import { beginExamination, say } from "./check.ts";
import type { Check } from "./check.ts";
import { diagnoseDeleverager } from "./deleverager.ts";
import { diagnoseStoreAndPorts } from "./machine.ts";
import { diagnoseWatch } from "./proposals.ts";
import { diagnoseSending } from "./sending.ts";
import { diagnoseTripwires } from "./tripwires.ts";
import { diagnoseWebhook } from "./webhook.ts";

/** Checks what a node without a seat needs, one line each; true when it may run. Signs nothing. */
export async function diagnoseSeatless(config: SeatlessConfig, sendsTestAlert = false): Promise<boolean> {
  const { check, isWell } = beginExamination();
  const { signal } = new AbortController();
  const { page, timing } = config;

  await diagnoseStoreAndPorts(config, check, async () => {
    if (page !== undefined) await check("page", () => tryPage(page.listen));
  });

  const chain = await diagnoseChain(config, check);
  if (chain !== null) {
    const rpc = openRpc(chain, timing.rpcTimeoutMs, (line) => {
      say(`      ${line}`);
    });
    await diagnoseTripwires({ config, rpc, check, roster: { markets: [] } }, signal);
    await diagnoseWatch({ config, rpc, check }, signal);
    const actions = await diagnoseDeleverager({ config, rpc, check, keys: [] }, signal);
    await diagnoseSending({ config, rpc, check }, actions, signal);
    await diagnoseRequestBill({ config, rpc, check }, signal);
    rpc.close();
  }

  await diagnoseWebhook({ config, check }, sendsTestAlert, signal);
  return isWell();
}

/** For a node that needs no Multicall3 on the chain. */
export function diagnoseChain(config: SeatlessConfig, check: Check): Promise<ChainAt | null> {
  return check(
    "chain",
    () => probeMulticall(config.chain, config.timing.rpcTimeoutMs),
    ({ chainId, lacksMulticall }) =>
      `${chainId} on every endpoint that answers${lacksMulticall ? "; it lacks Multicall3, which each call brings along" : ""}`,
  );
}

async function tryPage(listen: string): Promise<string> {
  const server = await openServer(listen, { name: "page", key: "page.listen" }, (_request, response) =>
    response.end(),
  );
  await server.close();
  return `${listen} is free`;
}
