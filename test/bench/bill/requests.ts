// Counts the requests of nodes with the default timing, in real time, and scales them to a day.
import { setTimeout as delay } from "node:timers/promises";
import { toQuantity } from "ethers";
import { holdingHead, serveRpc, sharingAnswers } from "../../../scripts/local-chain/rpc.ts";
import type { RpcSource } from "../../../scripts/local-chain/rpc.ts";
import { HOUR_S } from "../../../scripts/deploy/test-chain/hours.ts";
import { KEEPER } from "../../../scripts/dev/accounts.ts";
import { writeKey } from "../../../scripts/local-chain/members.ts";
import { awaitEvent, withNodes } from "./committee.ts";
import type { NodeJson } from "./committee.ts";
import type { World } from "./world.ts";

const DAY_S = 86_400;
/** Some readings come once a minute. */
const COUNTED_S = 60;
/** The chain's clock then jumps to the second half of the round. */
const LEDGER_TURN_S = 24;
/** The tripwires take the chain's pace from 1,024 blocks. */
const PAST_BLOCKS = 1_100;

/** The members in their order, with the schemes of their endpoints. The first also runs a loan keeper. */
export const SETUPS = {
  withKeeper: ["ws", "http"],
  twoEndpoints: ["ws", "http"],
  oneWebSocket: ["ws"],
  oneHttp: ["http"],
};

export type RequestFigures = Record<keyof typeof SETUPS, number>;

async function serveCounted(chain: RpcSource, schemes: readonly string[]) {
  const meter = { requests: 0 };
  const counted: RpcSource = {
    on: (event, listener) => chain.on(event, listener),
    request: (call) => {
      meter.requests++;
      return chain.request(call);
    },
  };
  const servers = await Promise.all(schemes.map(() => serveRpc(counted, 0)));

  return {
    meter,
    servers,
    rpcUrls: servers.map(({ port }, index) => `${schemes[index]!}://127.0.0.1:${port}`),
  };
}

/**
 * Counts an idle minute, and a minute with a round and a turn of the ledger.
 * @param inspect Runs in the end, while the endpoints still answer.
 */
export async function measureRequests(
  world: World,
  release: string,
  blockS: number,
  inspect?: () => Promise<void>,
): Promise<RequestFigures> {
  const { chain } = world;
  const { provider } = chain.connection;
  provider.setMaxListeners(0);
  const source = holdingHead(sharingAnswers(provider));
  const endpoints = await Promise.all(Object.values(SETUPS).map((schemes) => serveCounted(source, schemes)));

  const minePast = async (): Promise<void> => {
    await provider.request({ method: "hardhat_mine", params: [PAST_BLOCKS, blockS].map(toQuantity) });
  };

  const countMinute = async (hasRound: boolean): Promise<number[]> => {
    const before = endpoints.map(({ meter }) => meter.requests);
    const begun = performance.now();
    const hour = hasRound ? await source.hold(() => world.passHour()) : null;

    for (let second = 0; second < COUNTED_S; second += blockS) {
      const isHalfHour = hour !== null && second === LEDGER_TURN_S;
      await provider.request({ method: "evm_mine", params: isHalfHour ? [hour + HOUR_S / 2] : [] });
      await delay(Math.max(0, begun + 1_000 * (second + blockS) - performance.now()));
    }

    return endpoints.map(({ meter }, index) => meter.requests - before[index]!);
  };

  const edit = (config: NodeJson, index: number): object => ({
    chain: { ...config.chain, rpcUrls: endpoints[index]!.rpcUrls },
    ...(index === 0 && {
      deleverager: { ...config.deleverager, keeper: writeKey("keeper", KEEPER), gasFeed: world.etherFeed },
    }),
  });

  try {
    await minePast();
    await world.passHour();

    const [idle, busy] = await withNodes(world, release, edit, async (nodes) => {
      // The first minute has the nodes' start.
      await countMinute(false);
      await awaitEvent(nodes, "hooks.finished");

      return [await countMinute(false), await countMinute(true)] as const;
    });

    await minePast();
    await inspect?.();

    const daily = Object.keys(SETUPS).map((name, index) => {
      const ofRound = Math.max(0, busy[index]! - idle[index]!);
      return [name, DAY_S * (idle[index]! / COUNTED_S + ofRound / HOUR_S)] as const;
    });
    return Object.fromEntries(
      daily.map(([name, requests]) => [name, Math.round(requests)]),
    ) as RequestFigures;
  } finally {
    await Promise.all(endpoints.flatMap(({ servers }) => servers.map((server) => server.close())));
  }
}
