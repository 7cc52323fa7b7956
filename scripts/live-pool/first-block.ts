import { ChainError } from "../../committee/chain/errors.ts";
import type { RawLog } from "../../committee/chain/logs.ts";
import { quantity } from "../../committee/chain/rpc.ts";
import type { Block } from "../../committee/chain/chain-reader.ts";
import { findSnapshotBlock } from "../../committee/chain/rounds.ts";
import { id } from "ethers";
import { hasCode } from "../command-line/chain.ts";
import type { Chain } from "../command-line/chain.ts";
import { findFirstBlockWhere } from "../events/creation.ts";
import type { KnownPool } from "./protocol.ts";

/** A chain of so few blocks is searched whole in about one request. */
const SHORT_CHAIN = 10_000n;

/** What the root contracts log when they are deployed, and seldom later: Aave's provider, Comet's proxy, Morpho Blue. */
const FIRST_EVENTS = ["OwnershipTransferred(address,address)", "Upgraded(address)", "SetOwner(address)"].map(
  (event) => id(event),
);

type Root = Pick<KnownPool, "root" | "notBefore">;
type Way = (protocol: Root, head: Block, chain: Pick<Chain, "rpc" | "signal">) => Promise<bigint | null>;

async function firstEvent(
  { root }: Root,
  from: bigint,
  to: bigint,
  { rpc, signal }: Parameters<Way>[2],
): Promise<bigint | null> {
  const filter = { address: root, topics: [FIRST_EVENTS], fromBlock: quantity(from), toBlock: quantity(to) };
  const [first] = (await rpc.send("eth_getLogs", [filter], signal)) as readonly RawLog[];
  return first === undefined ? null : BigInt(first.blockNumber);
}

/** Needs old state. Some endpoints without it say "no code" instead of refusing, so the block must have the first event too. */
const byCode: Way = async (protocol, head, chain) => {
  const existsAt = (block: bigint) => hasCode(chain.rpc, protocol.root, quantity(block), chain.signal);
  const within = await findFirstBlockWhere(existsAt, head.number);

  return within === 0n ? 0n : firstEvent(protocol, within, within, chain);
};

/** Needs an endpoint that searches all blocks at once. */
const byEvent: Way = (protocol, head, chain) => firstEvent(protocol, 0n, head.number, chain);

/** Needs only the blocks' times. */
const byDate: Way = async ({ notBefore = 0 }, head, { rpc, signal }) =>
  head.timestamp < BigInt(notBefore)
    ? 0n
    : (await findSnapshotBlock(rpc, head, BigInt(notBefore), signal)).number;

/** A block before the pool's first loan: the latest that this endpoint can show. */
export const findFirstBlock = async (...[protocol, head, chain]: Parameters<Way>): Promise<bigint> => {
  for (const way of head.number < SHORT_CHAIN ? [] : [byCode, byEvent, byDate]) {
    const found = await way(protocol, head, chain).catch((error: unknown) => {
      if (error instanceof ChainError || (error as { code?: unknown }).code === "BLOCK_MISSING") return null;
      throw error;
    });
    if (found !== null) return found;
  }
  return 0n;
};
