import { zeroPadValue } from "ethers";
import { ChainError } from "../../chain/errors.ts";
import { readAllLogs, readStretchesBack, topicOf } from "../../chain/logs.ts";
import type { RawLog } from "../../chain/logs.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { deleveragerAbi } from "../../lib/abi.ts";
import { Abi } from "../../lib/calls.ts";
import type { Clock } from "../../lib/clock.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { MarketError } from "../../chain/chain-reader.ts";
import { readView } from "../../chain/views.ts";
import { priceOracleAbi, providerAbi } from "../../pool/aave/abi.ts";
import type { Desk } from "./desk.ts";
import { toUsd, valueInUsd } from "./reserves.ts";
import type { Stock } from "./reserves.ts";

/** Tokens that came into the keeper's account at once. */
interface Lot {
  readonly units: bigint;
  /** What a base unit was worth when it was bought from a loan, or else when the keeper first saw it. */
  readonly unitUsd: number;
}

/** The lots that make up a balance at a block, the newest first. */
interface Holding {
  readonly block: bigint;
  readonly balance: bigint;
  readonly lots: readonly Lot[];
}

interface PurchaseDeps {
  readonly account: Hex;
  readonly rpc: Rpc;
  readonly clock: Pick<Clock, "now">;
}

const transferAbi = new Abi(["event Transfer(address indexed from, address indexed to, uint256 value)"]);
const TRANSFER = topicOf(transferAbi, "Transfer");
const DELEVERAGED = topicOf(deleveragerAbi, "Deleveraged");

/** A search for the origin of a balance ends after so many requests for logs, and is repeated after this time. */
const MOST_STRETCHES = 60;
const RETRY_MS = 60_000;
/** A token within this distance of a dollar is taken to have had the same price at the purchase. */
const DOLLAR_BAND = 0.01;

const sumUnits = (lots: readonly Lot[]): bigint => lots.reduce((sum, { units }) => sum + units, 0n);

/**
 * Finds what the keeper paid for the collateral that it holds (K6). It reads the transfers into the account backwards until
 * they explain the balance, so it needs no store, and the oldest tokens count as sold first.
 */
export class Purchases {
  readonly #deps: PurchaseDeps;
  readonly #holdings = new Map<Hex, Holding>();
  readonly #failedAt = new Map<Hex, number>();

  constructor(deps: PurchaseDeps) {
    this.#deps = deps;
  }

  /** What was bought counts at its cost, or at today's price if that is higher. Null where the cost is unknown. */
  async readHeldUsd(stock: Stock, desk: Desk, block: bigint): Promise<number | null> {
    const lots = stock.balance === 0n ? [] : await this.#findLots(stock, desk, block);
    if (lots === null) return null;

    let left = stock.balance;
    let heldUsd = 0;
    for (const { units, unitUsd } of lots) {
      const held = units < left ? units : left;
      heldUsd += Math.max(valueInUsd(held, stock), Number(held) * unitUsd);
      left -= held;
    }
    return heldUsd;
  }

  async #findLots(stock: Stock, desk: Desk, block: bigint): Promise<readonly Lot[] | null> {
    const { clock, rpc } = this.#deps;
    const { asset, balance } = stock;
    const known = this.#holdings.get(asset);
    if (known?.balance === balance) return known.lots;
    if (clock.now() - (this.#failedAt.get(asset) ?? -Infinity) < RETRY_MS) return null;

    const earlier = known !== undefined && known.block < block ? known : undefined;
    // A failure holds up purchases, so this never goes through the limited reader of a visitor.
    const own = { ...desk, at: { ...desk.at, reader: rpc } };
    const lots = await this.#readLots(stock, earlier, own, block).catch((error: unknown) => {
      if (error instanceof ChainError || error instanceof MarketError) return null;
      throw error;
    });

    if (lots === null) this.#failedAt.set(asset, clock.now());
    else this.#holdings.set(asset, { block, balance, lots });
    return lots;
  }

  /** Null where the transfers that were found do not explain the balance. */
  async #readLots(stock: Stock, earlier: Holding | undefined, desk: Desk, block: bigint) {
    const { account, rpc } = this.#deps;
    const query = { address: stock.asset, topics: [TRANSFER, null, zeroPadValue(account, 32)] };
    const lots: Lot[] = [];
    let stretches = 0;

    const search = async (from: bigint, to: bigint): Promise<boolean> => {
      for await (const { logs } of readStretchesBack(rpc, query, from, to, desk.at.signal)) {
        lots.push(...(await this.#priceTransfers(logs, stock.balance - sumUnits(lots), stock, desk)));
        if (sumUnits(lots) >= stock.balance || ++stretches >= MOST_STRETCHES) return false;
      }
      return true;
    };

    const isComplete = await search(earlier === undefined ? 0n : earlier.block + 1n, block);
    if (isComplete && earlier !== undefined) {
      if (sumUnits(lots) + earlier.balance >= stock.balance) return [...lots, ...earlier.lots];
      // A reorganisation may have moved a purchase into the blocks that were read before.
      await search(0n, earlier.block);
    }
    return sumUnits(lots) >= stock.balance ? lots : null;
  }

  /** The newest transfers, until they come to `wanted` units. A purchase shares its transaction with a repayment. */
  async #priceTransfers(
    transfers: readonly RawLog[],
    wanted: bigint,
    stock: Stock,
    desk: Desk,
  ): Promise<Lot[]> {
    const [first] = transfers;
    const last = transfers.at(-1);
    if (first === undefined || last === undefined) return [];

    const { account, rpc } = this.#deps;
    const readBeside = (address: Hex, topics: readonly (string | null)[]): Promise<readonly RawLog[]> =>
      readAllLogs(
        rpc,
        { address, topics },
        BigInt(first.blockNumber),
        BigInt(last.blockNumber),
        desk.at.signal,
      );
    const [repayments, advances] = await Promise.all([
      readBeside(desk.served.deleverager, [DELEVERAGED, null, zeroPadValue(stock.asset, 32)]),
      readBeside(stock.asset, [TRANSFER, zeroPadValue(account, 32)]),
    ]);

    const lots: Lot[] = [];
    for (const [hash, units] of sumGains(transfers.toReversed(), advances)) {
      if (sumUnits(lots) >= wanted) break;
      if (units <= 0n) continue;

      const repayment = repayments.find(({ transactionHash }) => transactionHash === hash);
      const unitUsd =
        repayment === undefined ? valueInUsd(1, stock) : await readUnitUsd(repayment, stock, desk);
      lots.push({ units, unitUsd });
    }
    return lots;
  }
}

/** What each transaction has added to the balance. Tokens that the keeper advances and gets back keep their old cost. */
function sumGains(incoming: readonly RawLog[], outgoing: readonly RawLog[]): Map<string, bigint> {
  const gains = new Map<string, bigint>();
  for (const { transactionHash, data } of incoming)
    gains.set(transactionHash, (gains.get(transactionHash) ?? 0n) + BigInt(data));

  for (const { transactionHash, data } of outgoing) {
    const gain = gains.get(transactionHash);
    if (gain !== undefined) gains.set(transactionHash, gain - BigInt(data));
  }
  return gains;
}

/** The collateral's price in a repayment. Against a debt that is no dollar, only the oracle of that block knows it. */
async function readUnitUsd(repayment: RawLog, stock: Stock, { stocks, served, at }: Desk): Promise<number> {
  const args = deleveragerAbi.parseLog(repayment)?.args;
  const debt = stocks.find(({ asset }) => asset === lowerHex(String(args?.["debt"])));

  if (args !== undefined && debt !== undefined && Math.abs(debt.priceUsd - 1) <= DOLLAR_BAND) {
    const paidUsd = valueInUsd(args["repaid"] as bigint, debt) * (1 + Number(args["fee"]) / 10_000);
    return paidUsd / Number(args["taken"]);
  }

  const then = { ...at, blockHash: repayment.blockHash as Hex };
  const oracle = await readView(providerAbi.at(served.provider).getPriceOracle(), then);
  const price = await readView(priceOracleAbi.at(oracle).getAssetPrice(stock.asset), then);
  return valueInUsd(1, { ...stock, priceUsd: toUsd(price) });
}
