import { createLogger } from "../../../../committee/lib/logger.ts";
import type { RunningNode } from "../../../../committee/node/node.ts";
import { readOrder } from "../../../../committee/consensus/orders/order.ts";
import type { SignedOrder } from "../../../../committee/consensus/orders/order.ts";
import type { Store } from "../../../../committee/store/sqlite.ts";
import { TRIPWIRES_SUBJECT } from "../../../../committee/jobs/tripwires/subject.ts";
import { RULE_NAMES } from "../../../../committee/jobs/tripwires/rules.ts";
import type { TripwiresState } from "../../../../committee/jobs/tripwires/types.ts";
import { eventually, startMember } from "../../../fixtures/committee/aCommittee.ts";
import type { CommitteeChain } from "../../../fixtures/committee/aCommittee.ts";
import { hardhatEndpoint } from "../../../fixtures/committee/hardhatEndpoint.ts";
import type { Tamper } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { createMemoryHub } from "../../../fixtures/committee/memoryHub.ts";
import type { MemoryHub } from "../../../fixtures/committee/memoryHub.ts";
import { aWatchedPool } from "./aWatchedPool.ts";
import type { WatchedPool } from "./aWatchedPool.ts";

export const FIVE = [0, 1, 2, 3, 4];
export const MARK = `@${TRIPWIRES_SUBJECT} `;

export const stateOf = (node: RunningNode) => (node.status() as { tripwires: TripwiresState }).tripwires;

/** Gives each test of a suite a watched pool that mines only when told, and the means to start nodes on it. */
export function withWatchingNodes(sections?: Parameters<typeof aWatchedPool>[1]) {
  const made = {} as { world: WatchedPool; chain: CommitteeChain; hub: MemoryHub };
  const nodes: RunningNode[] = [];
  const logged: { event: string; member: number; reason?: string }[] = [];
  const proposals: SignedOrder[] = [];

  before(async () => {
    const { connection, oracle, committee, multicall, aave, guardian } = (made.world = await aWatchedPool(
      undefined,
      sections,
    ));
    const addresses = {
      oracle: oracle.target,
      committee: committee.target,
      guardian: guardian.target,
      multicall,
    };
    const feedAddresses = [aave.feeds["WBTC"], aave.feeds["WETH"]];
    made.chain = { connection, addresses, feedAddresses } as unknown as CommitteeChain;
  });
  beforeEach(async () => {
    logged.length = proposals.length = 0;
    const overhear = (_from: number, _to: number, payload: string): undefined => {
      const { order } = JSON.parse(payload.startsWith(MARK) ? payload.slice(MARK.length) : "{}") as {
        order?: string;
      };
      if (order !== undefined) proposals.push(readOrder("a message", order));
    };
    made.hub = createMemoryHub({ fault: overhear });
    await made.world.connection.ethers.provider.send("evm_setAutomine", [false]);
  });
  afterEach(async () => {
    await Promise.all(nodes.splice(0).map((node) => node.close()));
    await made.world.reset();
  });

  /** The members that have logged an event. */
  const said = (event: string) =>
    [...new Set(logged.filter((line) => line.event === event).map(({ member }) => member))].sort();
  const section = (mode = "act", more = {}) => ({
    rules: Object.fromEntries(RULE_NAMES.map((rule) => [rule, mode])),
    assets: { [made.world.link]: { exchanges: [made.world.deep.address] } },
    stageMs: 300,
    ...more,
  });
  const start = async (
    members: readonly number[],
    tripwires: object | null = section(),
    tamper?: Tamper,
    { store, ...more }: { store?: Store; page?: object; proposals?: object } = {},
  ) => {
    for (const member of members) {
      const since = logged.length;
      const write = (line: string) => logged.push({ ...(JSON.parse(line) as { event: string }), member });
      const parts = {
        ...(store && { store }),
        log: createLogger("info", {}, { write }),
        endpoints: [hardhatEndpoint(made.world.connection.provider, undefined, tamper)],
      };
      // The example's pool is a placeholder, which the tripwires would rightly say they cannot watch.
      const config = { pools: [], tripwires: tripwires ?? undefined, ...more };
      nodes.push(await startMember(made.chain, member, { hub: made.hub, config, parts }));
      const isReady = () =>
        logged.slice(since).some((line) => line.event === "tripwire.ready" && line.member === member);
      if (tripwires !== null) await eventually("the first look", isReady);
    }
  };
  /** Mines a block, and waits until these nodes have looked at it. */
  const mine = async (watching = nodes, seconds = 12): Promise<number> => {
    await made.world.connection.networkHelpers.time.increase(seconds);
    const block = await made.world.connection.ethers.provider.getBlockNumber();
    await eventually("the looks", () => watching.every((node) => stateOf(node).block === block));
    return block;
  };
  const depeg = async (watching = nodes) => {
    await made.world.deep.quote(1.2);
    const first = await mine(watching);
    await mine(watching);
    return first;
  };
  const sent = () => eventually("an order", () => said("tripwire.sent").length > 0);
  return { made, nodes, logged, proposals, said, section, start, mine, depeg, sent };
}
