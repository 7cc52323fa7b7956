import { readAllLogs, topicOf } from "../../chain/logs.ts";
import type { Rpc } from "../../chain/rpc.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Block, PinnedReader } from "../../chain/chain-reader.ts";
import { readViews, wordsOf } from "../../chain/views.ts";
import { medianOf, recentBlocks } from "../past.ts";
import { blueAbi } from "./abi.ts";
import type { Lender, Vault, VaultMarket } from "./vault.ts";

const [SUPPLY, WITHDRAW] = [topicOf(blueAbi, "Supply"), topicOf(blueAbi, "Withdraw")];

/** A market with less of all that the vault is owed is none of its markets: anybody can give it a wei in any. */
const DUST = 1e-6;

/** Shares that a lender added to a market in a block; below 0 where he took them out. */
interface Move {
  readonly id: string;
  readonly block: bigint;
  readonly lender: bigint;
  readonly shares: bigint;
  /** Whether somebody else supplied them in his name. */
  readonly isGift: boolean;
}

/** A lender of the vault, with its shares of a market now. */
type Holding = Lender & { readonly shares: bigint };

type Totals = Readonly<Record<"lentAssets" | "lentShares" | "owedAssets", bigint>>;

/**
 * The vault's part of what is lent in each market, 0 to 1, which is its part of a loss there. The median of the recent blocks
 * counts, so a lender who comes or goes for the round's block changes nothing, whether he uses the vault or not.
 * The part that a Vault V2 has of a MetaMorpho vault is that of the block alone.
 */
export async function readShares(
  { morpho, markets: listed }: Vault,
  block: Block,
  rpc: Pick<Rpc, "send">,
  at: PinnedReader,
): Promise<readonly number[]> {
  const ids = listed.map(({ id }) => id);
  if (ids.length === 0) return [];
  const blocks = recentBlocks(block);
  const query = { address: morpho, topics: [[SUPPLY, WITHDRAW], ids] };
  const logs = await readAllLogs(rpc, query, blocks.at(-1) ?? 0n, block.number, at.signal);
  const moves = logs.map(({ topics: [event, id = "", second, third], data, blockNumber }): Move => {
    const shares = wordsOf(data as Hex).at(-1) ?? 0n;
    const [lender = "0x0", added] = event === SUPPLY ? [third, shares] : [second, -shares];
    return {
      id,
      block: BigInt(blockNumber),
      lender: BigInt(lender),
      shares: added,
      isGift: lender !== second,
    };
  });
  const readMarket = async ({ id, lenders }: VaultMarket) => {
    const positions = lenders.map(({ address }) => blueAbi.at(morpho).position(id, address));

    const [totals, ...own] = await readViews([blueAbi.at(morpho).market(id), ...positions], at);
    const holdings = lenders.map((lender, i) => ({
      ...lender,
      shares: lender.countedShares ?? own[i]?.lentShares ?? 0n,
    }));
    const inMarket = moves.filter((move) => move.id === id);
    const share = shareIn(totals, holdings, inMarket, blocks);
    return { share, owed: share * Number(totals.owedAssets) };
  };
  const markets = await Promise.all(listed.map(readMarket));
  const all = markets.reduce((sum, { owed }) => sum + owed, 0);
  return markets.map(({ share, owed }) => (owed > DUST * all ? share : 0));
}

function shareIn(
  totals: Totals,
  lenders: readonly Holding[],
  moves: readonly Move[],
  blocks: readonly bigint[],
): number {
  const heldAt = (block: bigint, now: bigint, changes: readonly Move[]): number =>
    Number(changes.reduce((held, move) => (move.block > block ? held - move.shares : held), now));
  const ownAt = (block: bigint): number =>
    lenders.reduce((sum, { address, part, shares, countedShares }) => {
      const own = moves.filter(
        ({ lender, isGift }) => lender === BigInt(address) && (!isGift || countedShares === undefined),
      );
      return sum + part * heldAt(block, shares, own);
    }, 0);
  const own = medianOf(blocks.map(ownAt));
  if (own <= 0 || totals.lentAssets === 0n) return 0;
  const all = medianOf(blocks.map((block) => heldAt(block, totals.lentShares, moves)));
  // What has just been lent and borrowed is in the debt already: the vault is never owed more than it has lent.
  const borrowed = Number((totals.owedAssets * totals.lentShares) / totals.lentAssets);
  return own / Math.max(own, all, borrowed);
}
