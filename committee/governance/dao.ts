import type { PinnedRpc } from "../chain/rpc.ts";
import type { GovernorConfig } from "../config.ts";
import { feedAbi, governorAbi, timelockAbi, votesAbi } from "../lib/abi.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import type { Block, PinnedReader } from "../market/chain-reader.ts";
import { findSnapshotBlock, pastBlock } from "../market/rounds.ts";
import { readOptionalViews, view } from "../market/views.ts";
import { bravoAbi } from "./bravo.ts";
import type { GovernorHistory } from "./governor-log.ts";
import { ETHER } from "./proposals/effects/called.ts";
import type { ProposalJson } from "./proposals/snapshot.ts";
import { sum } from "./proposals/tally.ts";

/** Blocks whose pace is taken for those to come. */
const PACE_BLOCKS = 1_000n;

/** A governor's clock as seen from one block: it counts seconds, or blocks. */
export function createTimepoints(
  block: Block,
  countsSeconds: boolean,
  { reader, signal }: Pick<PinnedReader, "reader" | "signal">,
) {
  const times = new Map<bigint, Promise<bigint>>();
  /** Unix seconds of a block that is past. */
  const timeOf = (number: bigint): Promise<bigint> => {
    const known = times.get(number);
    if (known !== undefined) return known;
    const asked = pastBlock(reader, number, signal).then(({ timestamp }) => timestamp);
    times.set(number, asked);
    // What failed is asked for again.
    asked.catch(() => times.delete(number));
    return asked;
  };
  return {
    /** The clock at the block. What is before it is settled. */
    now: countsSeconds ? block.timestamp : block.number,
    timeOf,
    /** The last block that counts as of a timepoint; the timepoint is past. */
    async blockAt(timepoint: bigint): Promise<bigint> {
      if (!countsSeconds) return timepoint;
      if (timepoint >= block.timestamp) return block.number;
      const first = await findSnapshotBlock(reader, block, timepoint + 1n, signal);
      return first.number === 0n ? 0n : first.number - 1n;
    },
    /** The timepoint that a past block closes. */
    timepointOf: async (number: bigint): Promise<bigint> => (countsSeconds ? timeOf(number) : number),
    /** Unix seconds of a timepoint; of blocks to come at the pace of late ones. */
    async momentOf(timepoint: bigint): Promise<bigint> {
      if (countsSeconds) return timepoint;
      if (timepoint <= block.number) return timeOf(timepoint);
      const span = block.number < PACE_BLOCKS ? block.number : PACE_BLOCKS;
      if (span === 0n) return block.timestamp;
      const since = block.timestamp - (await timeOf(block.number - span));
      return block.timestamp + ((timepoint - block.number) * since) / span;
    },
  };
}

/** The clock that a governor names (ERC-6372); one that names none counts blocks, as governors did before. */
export async function readTimepoints(governor: Hex, block: Block, at: PinnedReader) {
  const [mode] = await readOptionalViews([view(governorAbi, governor, "CLOCK_MODE")], at);
  return createTimepoints(block, typeof mode === "string" && mode.startsWith("mode=timestamp"), at);
}

/** What a function answers with a number; null where the contract lacks it, or refuses. */
export async function readNumber(
  at: PinnedReader,
  ...asked: Parameters<typeof view>
): Promise<bigint | null> {
  const [answer] = await readOptionalViews([view(...asked)], at);
  return answer as bigint | null;
}

export interface DaoInput {
  readonly config: GovernorConfig;
  /** Blocks for which voting power must have been held to be no news. */
  readonly freshBlocks: bigint;
  readonly history: GovernorHistory;
  readonly block: Block;
  /** Reads at the block. */
  readonly at: PinnedRpc;
}

/** A DAO as it stands at a block: what all of its proposals have in common. */
export type Dao = Awaited<ReturnType<typeof readDao>>;

export async function readDao(input: DaoInput) {
  const { config, block, at } = input;
  const ask = [
    ...["timelock", "token"].map((name) => view(governorAbi, config.governor, name)),
    ...["comp", "uni"].map((name) => view(bravoAbi, config.governor, name)),
  ];
  const [timelock = null, ...tokens] = (await readOptionalViews(ask, at)).map((address) =>
    typeof address === "string" ? lowerHex(address) : null,
  );
  const token = tokens.find((one) => one !== null) ?? null;
  const treasury = config.treasury.length > 0 ? config.treasury : [timelock ?? config.governor];
  return {
    ...input,
    /** Where votes are kept; null where the governor does not say. */
    token,
    timelock,
    /** Seconds from the end of a vote that a passing proposal waits; null where no timelock says. */
    minDelay:
      timelock &&
      ((await readNumber(at, timelockAbi, timelock, "getMinDelay")) ??
        (await readNumber(at, bravoAbi, timelock, "delay"))),
    times: await readTimepoints(config.governor, block, at),
    /** Null where one of the tokens cannot be valued: a part would pass for all. */
    treasury: await readTreasury({ ...config, treasury }, at),
  };
}

type HoldingJson = NonNullable<ProposalJson["treasury"]>[number];

/** What the treasury holds of the tokens that are valued. */
async function readTreasury(
  { treasury, tokens }: GovernorConfig,
  at: PinnedRpc,
): Promise<readonly HoldingJson[] | null> {
  if (tokens.length === 0) return null;
  const holdings = await Promise.all(tokens.map((token) => readHolding(treasury, token, at)));
  return holdings.every((holding) => holding !== null) ? holdings : null;
}

async function readHolding(
  treasury: readonly Hex[],
  { address, feed }: GovernorConfig["tokens"][number],
  at: PinnedRpc,
): Promise<HoldingJson | null> {
  const isEther = address === ETHER;
  const balanceOf = async (holder: Hex): Promise<bigint | null> => {
    if (!isEther) return readNumber(at, votesAbi, address, "balanceOf", [holder]);
    const { reader, blockHash, signal } = at;
    return BigInt((await reader.send("eth_getBalance", [holder, { blockHash }], signal)) as string);
  };
  const views = [
    view(feedAbi, feed, "latestRoundData"),
    view(feedAbi, feed, "decimals"),
    view(votesAbi, address, "decimals"),
    view(votesAbi, address, "symbol"),
  ];
  const [balances, [round, feedDecimals, ownDecimals, symbol]] = await Promise.all([
    Promise.all(treasury.map(balanceOf)),
    readOptionalViews(views, at),
  ]);
  const { answer = 0n } = (round ?? {}) as { readonly answer?: bigint };
  const decimals = isEther ? 18n : ownDecimals;
  if (answer <= 0n || typeof feedDecimals !== "bigint" || typeof decimals !== "bigint") return null;
  if (!balances.every((balance) => balance !== null)) return null;
  const balance = sum(balances);
  const cents = (balance * answer * 100n) / 10n ** (decimals + feedDecimals);
  return {
    token: address,
    symbol: isEther ? "ETH" : ((symbol as string | null) ?? address),
    decimals: Number(decimals),
    balance: balance.toString(),
    valueUsd: Number(cents) / 100,
  };
}
