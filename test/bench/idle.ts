import { setTimeout as sleep } from "node:timers/promises";
import { SigningKey, computeAddress, id, parseEther } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import { openChainParts } from "../../committee/node/chain-parts.ts";
import { openEndpoint } from "../../committee/chain/endpoint.ts";
import type { Endpoint } from "../../committee/chain/endpoint.ts";
import { parseConfig } from "../../committee/config.ts";
import { systemClock } from "../../committee/lib/clock.ts";
import type { RunningNode } from "../../committee/node/node.ts";
import { startSeatlessNode } from "../../committee/node/seatless.ts";
import { serveRpc } from "../../scripts/local-chain/rpc.ts";
import { aWatchedPool } from "../committee/jobs/tripwires/aWatchedPool.ts";
import type { WatchedPool } from "../committee/jobs/tripwires/aWatchedPool.ts";
import { startMember } from "../fixtures/committee/aCommittee.ts";
import type { CommitteeChain } from "../fixtures/committee/aCommittee.ts";
import { BLOCKS_A_SECOND, createFastChain, createFastMiner } from "../fixtures/committee/aFastChain.ts";
import { createMemoryHub } from "../fixtures/committee/memoryHub.ts";

const DAY = 86_400;
const HOUR = 3_600;
/** The tripwires survey a pool this often. */
const SURVEY_SECONDS = 600;
const IDLE_SECONDS = 120;
/** Enough for a round or a survey to end. */
const EVENT_SECONDS = 30;
/** The tripwires take the chain's pace from 1,024 blocks. */
const PAST_BLOCKS = 1_100;

const KINDS = ["memberWithKeeper", "keeperAlone", "alertsAlone"] as const;
type Kind = (typeof KINDS)[number];
type Counts = Record<Kind, number>;

const tabulate = (count: (kind: Kind) => number): Counts =>
  Object.fromEntries(KINDS.map((kind) => [kind, count(kind)])) as Counts;

/**
 * The requests a day of nodes with the default timing, over a WebSocket, on a chain of four blocks a second on which no loan
 * is due. Two idle minutes, a survey of the pool and a round are counted, and each is scaled to a day.
 */
export async function measureIdleRequests(): Promise<object> {
  const connection = await createFastChain();
  const world = await aWatchedPool(connection);
  const miner = await createFastMiner(connection);
  miner.jump(HOUR - (miner.now() % HOUR));
  await miner.mine(PAST_BLOCKS);

  const server = await serveRpc(connection.provider, 0);
  const counts = tabulate(() => 0);
  const openCounted = (kind: Kind): readonly Endpoint[] => {
    const endpoint = openEndpoint(`ws://127.0.0.1:${server.port}`, 60_000);
    const send: Endpoint["send"] = (...request) => {
      counts[kind] += 1;
      return endpoint.send(...request);
    };
    return [Object.assign(Object.create(endpoint) as Endpoint, { send })];
  };
  const nodes = await startNodes(world, connection, openCounted);

  const countDuring = async (seconds: number): Promise<Counts> => {
    const before = { ...counts };
    const startedAt = performance.now();
    for (let block = 1; block <= seconds * BLOCKS_A_SECOND; block++) {
      await miner.mine(1);
      // At an even pace a node could always meet the same place of the tripwires' stride, and save a request by luck.
      const dueAt = startedAt + 1_000 * (block / BLOCKS_A_SECOND + Math.sin((Math.PI * block) / 30));
      await sleep(Math.max(0, dueAt - performance.now()));
    }
    return tabulate((kind) => counts[kind] - before[kind]);
  };

  await countDuring(EVENT_SECONDS);
  const idle = await countDuring(IDLE_SECONDS);
  miner.jump(SURVEY_SECONDS);
  const survey = await countDuring(EVENT_SECONDS);
  miner.jump(HOUR - (miner.now() % HOUR));
  const round = await countDuring(EVENT_SECONDS);

  await Promise.all(nodes.map((node) => node.close()));
  await server.close();

  const requestsADay = tabulate((kind) => {
    const aSecond = idle[kind] / IDLE_SECONDS;
    const ofSurvey = Math.max(0, survey[kind] - aSecond * EVENT_SECONDS);
    const ofRound = Math.max(0, round[kind] - survey[kind]);
    return Math.round((aSecond + ofSurvey / SURVEY_SECONDS + ofRound / HOUR) * DAY);
  });
  return { requestsADay, inTwoIdleMinutes: idle };
}

/** The three nodes that are counted, and four more members, so that rounds reach a quorum. */
async function startNodes(
  world: WatchedPool,
  connection: NetworkConnection,
  openCounted: (kind: Kind) => readonly Endpoint[],
): Promise<readonly RunningNode[]> {
  const { aave, multicall, oracle, committee, steward, guardian, ledger } = world;
  const keeperKey = new SigningKey(id("idle keeper"));
  await connection.networkHelpers.setBalance(computeAddress(keeperKey), parseEther("10"));
  const deleverager = {
    address: world.deleverager!.contract.target,
    keeper: "file://unused",
    gasFeed: aave.feeds["WETH"],
  };
  const tripwires = { rules: {}, assets: { [world.link]: { exchanges: [world.deep.address] } } };

  const addresses = {
    oracle: oracle.target,
    committee: committee.target,
    guardian: guardian.target,
    multicall,
  };
  const chain = {
    connection,
    addresses,
    feedAddresses: [aave.feeds["WBTC"], aave.feeds["WETH"]],
  } as unknown as CommitteeChain;
  const hub = createMemoryHub({ clock: systemClock });
  const plain = { pools: [], timing: undefined, tripwires: undefined };
  const hooks = { steward: steward.target, guardian: guardian.target, caps: undefined, gas: undefined };
  const config = {
    ...plain,
    tripwires,
    deleverager,
    hooks,
    ledger: { address: ledger.target, keep: true, history: undefined, shadow: undefined },
  };
  const nodes = [
    await startMember(chain, 0, {
      hub,
      config,
      parts: { keeperKey, endpoints: openCounted("memberWithKeeper") },
    }),
  ];
  for (const member of [1, 2, 3, 4]) nodes.push(await startMember(chain, member, { hub, config: plain }));

  const startAlone = async (kind: Kind, sections: object): Promise<RunningNode> => {
    const base = { name: kind, http: { listen: "127.0.0.1:0" }, store: ":memory:", logLevel: "silent" };
    const json = { ...base, chain: { chainId: 31_337, rpcUrls: ["http://unused"], multicall }, ...sections };
    const alone = parseConfig(json, "node.json");
    return startSeatlessNode(alone, {
      ...(await openChainParts(alone, keeperKey)),
      endpoints: openCounted(kind),
    });
  };
  nodes.push(await startAlone("keeperAlone", { deleverager }));
  nodes.push(await startAlone("alertsAlone", { tripwires, pools: [{ pool: world.pool }] }));
  return nodes;
}
