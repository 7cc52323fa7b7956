import type { NetworkConnection } from "hardhat/types/network";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import { openTimeline } from "../../../../committee/page/timeline/routes.ts";
import type { TimelineDeps } from "../../../../committee/page/timeline/routes.ts";
import type { TimelineConfig } from "../../../../committee/page/timeline/sources.ts";
import type { TimelineState } from "../../../../committee/page/timeline/types.ts";
import type { ProtocolName } from "../../../../committee/pool/protocols.ts";
import { openSqliteStore } from "../../../../committee/store/sqlite.ts";
import { eventually } from "../../../fixtures/committee/aCommittee.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";

export const aPoolConfig = (pool: string, protocol: ProtocolName = "aave"): TimelineConfig["pools"] => [
  { pool: lowerHex(pool), protocol, fromBlock: 0, assets: {} },
];

export const listTitles = ({ restrictions }: TimelineState) => restrictions?.map(({ title }) => title);

/** A node's timeline on Hardhat's chain. */
export async function aTimelineReader(
  { ethers, provider }: NetworkConnection,
  config: Partial<TimelineConfig>,
  overrides: Partial<TimelineDeps> = {},
) {
  const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());
  const genesis = (await ethers.provider.getBlock(0))!.timestamp;
  const timeline = openTimeline({
    config: { pools: [], ...config, chain: { chainId: 31_337, multicall } },
    rpc: hardhatRpc(provider),
    store: openSqliteStore(":memory:"),
    log: silentLogger,
    clock: { now: () => 0 },
    listMarkets: () => [],
    readVotes: () => Promise.resolve([]),
    ...overrides,
  });

  const ask = (query = "") => timeline.routes["/api/timeline"](new URLSearchParams(query));

  /** Waits until all is read. No earlier reading counts after the minutes that it lets pass. */
  const read = async (query = "", since = genesis): Promise<TimelineState> => {
    await provider.request({ method: "evm_increaseTime", params: [180] });
    await provider.request({ method: "evm_mine" });

    await eventually("the timeline is read", async () => {
      const { completeSince, restrictions } = await ask();
      return completeSince !== null && completeSince <= since && restrictions !== null;
    });
    return ask(query);
  };

  return { ...timeline, ask, read };
}
