import { ZeroHash } from "ethers";
import { topicOf } from "../../chain/logs.ts";
import type { RawLog } from "../../chain/logs.ts";
import { quantity } from "../../chain/rpc.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { Abi } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Block, PinnedReader } from "../../chain/chain-reader.ts";
import { pastBlock } from "../../chain/rounds.ts";
import { readView, readViews } from "../../chain/views.ts";
import { Past } from "../../pool/past.ts";
import type { Survey } from "./survey.ts";

/** A freeze that has just ended. */
export interface Lifting {
  readonly asset: Hex;
  readonly guardian: Hex;
  readonly frozen: Pick<Block, "number" | "timestamp">;
  readonly head: Block;
}

type Reader = Pick<Rpc, "send" | "head" | "block">;
type ExecutionLog = RawLog & { readonly address: string };

const rolesAbi = new Abi(["function hasRole(bytes32 role, address account) view returns (bool)"]);

/** OpenZeppelin's TimelockController. */
const timelockAbi = new Abi([
  "event CallExecuted(bytes32 indexed id, uint256 indexed index, address target, uint256 value, bytes data)",
  "function getMinDelay() view returns (uint256)",
  "function getTimestamp(bytes32 id) view returns (uint256)",
]);

/** Where the chain does not show when a lifting was decided, a vote and its timelock are taken to have lasted this long. */
const LONGEST_DECISION_SECONDS = 7 * 86_400;
/** The call that ended a freeze is looked for in so many of the newest blocks. */
const SEARCHED_BLOCKS = 100n;

/**
 * When the DAO decided to lift a freeze, in unix seconds (W6). A lifting waits in a timelock, and anybody chooses the moment
 * of its execution, so that moment says nothing. Null where the call is older than the freeze: then nobody has decided.
 */
export async function findDecision(
  lifting: Lifting,
  { plan, findRaise }: Survey,
  rpc: Reader,
  at: PinnedReader,
): Promise<number | null> {
  const { frozen, head } = lifting;

  if (findRaise !== undefined) {
    const submitted = await findRaise(frozen.number, rpc, at);
    return submitted === null ? null : Number((await pastBlock(rpc, submitted, at.signal)).timestamp);
  }

  const scheduledAt = await findSchedule(lifting, plan.pool, rpc, at).catch(() => {
    // Some endpoints refuse a search of logs without an address.
    at.signal.throwIfAborted();
    return null;
  });
  if (scheduledAt === null) return Number(head.timestamp) - LONGEST_DECISION_SECONDS;

  return scheduledAt < frozen.timestamp ? null : Number(scheduledAt);
}

/**
 * When the DAO's timelock scheduled a call on the asset or the pool that it has just executed; of several the oldest, and
 * null if there is none. Anybody can deploy a timelock and have it say anything, so only the guardian's admin counts.
 */
async function findSchedule(
  lifting: Lifting,
  pool: Hex,
  rpc: Reader,
  at: PinnedReader,
): Promise<bigint | null> {
  const { asset, guardian, frozen, head } = lifting;
  const from = head.number - SEARCHED_BLOCKS > frozen.number ? head.number - SEARCHED_BLOCKS : frozen.number;
  const query = {
    fromBlock: quantity(from),
    toBlock: quantity(head.number),
    topics: [topicOf(timelockAbi, "CallExecuted")],
  };
  const logs = (await rpc.send("eth_getLogs", [query], at.signal, null, true)) as readonly ExecutionLog[];

  const past = new Past(rpc, head, at);
  const readSchedule = async ({ address, topics, blockNumber }: ExecutionLog): Promise<bigint[]> => {
    if (!(await readView(rolesAbi.at(guardian).hasRole(ZeroHash, address), at))) return [];

    const timelock = timelockAbi.at(address);
    const before = past.at(BigInt(blockNumber) - 1n);
    const [readyAt, delay] = await readViews(
      [timelock.getTimestamp(topics[1] ?? ""), timelock.getMinDelay()],
      before,
    );

    return [readyAt - delay];
  };

  const related = logs.filter(({ data }) => data.includes(asset.slice(2)) || data.includes(pool.slice(2)));
  const times = (await Promise.all(related.map(readSchedule))).flat();

  return times.sort((a, b) => Number(a - b))[0] ?? null;
}
