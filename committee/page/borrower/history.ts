import { ZeroAddress, toQuantity } from "ethers";
import type { PinnedRpc } from "../../chain/rpc.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { answerIn, readView, readViews } from "../../chain/views.ts";
import { decodeConfiguration, poolAbi, priceOracleAbi, providerAbi } from "../../pool/aave/abi.ts";
import { askOracle } from "../../pool/oracle-views.ts";
import type { Priced } from "../../pool/reader.ts";
import { createNamer } from "../../pool/symbols.ts";
import type { Entry, Journal, Moment } from "./journal.ts";
import type { Amount, History, KeeperActivity, PastEvent } from "./types.ts";

/** Each that is listed may take a request for its time. */
const MOST_EVENTS = 20;
const MOST_KEEPERS = 3;

/** Reads what keepers and liquidators did to an address's loan in an Aave pool. It rejects where that cannot be read. */
export function createLoanHistoryReader(pool: Hex, journal: Journal) {
  const name = createNamer();
  /** A journal keeps its entries, so each is valued once. */
  const bonuses = new WeakMap<Entry, Promise<number | null>>();

  return async (user: Hex, moment: Moment): Promise<History> => {
    const { at } = moment;
    const { entries, from } = await journal.read(moment);
    const own = entries.filter(({ borrower }) => borrower === user);

    const assets = [...new Set(own.flatMap(({ collateral, debt }) => [collateral, debt]))];
    const { oracle, priced } = await readTokens(pool, assets, at);
    const tokens = await name(priced, at);
    const all = own.map((entry) => describeEntry(entry, tokens));

    const [since, events] = await Promise.all([
      journal.readTime(from, at),
      Promise.all(
        own.slice(0, MOST_EVENTS).map(async (entry) => {
          const event = describeEntry(entry, tokens);
          if (entry.deleveraged === null && !bonuses.has(entry))
            bonuses.set(entry, readBonus(entry, event, oracle, at));

          const feeUsd = (await bonuses.get(entry)) ?? event.feeUsd;

          return { ...event, feeUsd, time: await journal.readTime(event.block, at) };
        }),
      ),
    ]);

    const repayments = all.filter(({ kind }) => kind === "repayment");
    const fees = repayments.map(({ feeUsd }) => feeUsd);

    return {
      since,
      events,
      repayments: repayments.length,
      liquidations: all.length - repayments.length,
      feesUsd: fees.every((fee) => fee !== null) ? fees.reduce((sum, fee) => sum + fee, 0) : null,
    };
  };
}

/** What a liquidator took beyond what it repaid, in USD. Null where the endpoint no longer has that block's prices. */
async function readBonus(
  { block, collateral, debt }: Entry,
  { taken, repaid }: Pick<PastEvent, "taken" | "repaid">,
  oracle: Hex,
  { reader, signal }: PinnedRpc,
): Promise<number | null> {
  const readUsd = async (asset: Hex, { amount }: Amount): Promise<number> => {
    const view = priceOracleAbi.at(oracle).getAssetPrice(asset);
    const answer = await reader.send(
      "eth_call",
      [{ to: oracle, data: view.data }, toQuantity(block)],
      signal,
    );

    return (amount * Number(answerIn(view, answer))) / 1e8;
  };

  const [takenUsd, repaidUsd] = await Promise.all([readUsd(collateral, taken), readUsd(debt, repaid)]).catch(
    () => [0, 0] as const,
  );

  // A price may have moved again later in that block.
  return takenUsd > repaidUsd ? takenUsd - repaidUsd : null;
}

async function readTokens(
  pool: Hex,
  assets: readonly Hex[],
  at: PinnedRpc,
): Promise<{ readonly oracle: Hex; readonly priced: Priced[] }> {
  if (assets.length === 0) return { oracle: lowerHex(ZeroAddress), priced: [] };

  const ask = poolAbi.at(pool);
  const provider = await readView(ask.ADDRESSES_PROVIDER(), at);
  const [oracle, ...configurations] = await readViews(
    [providerAbi.at(provider).getPriceOracle(), ...assets.map((asset) => ask.getConfiguration(asset))],
    at,
  );

  const priced = await Promise.all(
    assets.map(async (asset, i) => ({
      asset,
      unit: 10n ** decodeConfiguration(configurations[i] as bigint).decimals,
      price: (await askOracle(priceOracleAbi.at(oracle).getAssetPrice(asset), at)) ?? 0n,
    })),
  );

  return { oracle, priced };
}

function describeEntry(entry: Entry, tokens: readonly Priced[]): Omit<PastEvent, "time"> {
  const { block, transaction, deleveraged } = entry;
  const findToken = (asset: Hex) => tokens.find((token) => token.asset === asset) as Priced;
  const toAmount = (units: bigint, { asset, symbol, unit }: Priced): Amount => ({
    name: symbol ?? asset,
    amount: Number(units) / Number(unit),
  });

  const debt = findToken(entry.debt);
  const repaid = toAmount(entry.repaid, debt);
  const isValued = deleveraged !== null && debt.price > 0n;

  return {
    kind: deleveraged === null ? "liquidation" : "repayment",
    block,
    transaction,
    repaid,
    taken: toAmount(entry.taken, findToken(entry.collateral)),
    feeBps: deleveraged?.feeBps ?? null,
    feeUsd: isValued ? (repaid.amount * (Number(debt.price) / 1e8) * deleveraged.feeBps) / 100_00 : null,
    healthBefore: deleveraged?.healthBefore ?? null,
    healthAfter: deleveraged?.healthAfter ?? null,
  };
}

/** Who has repaid anybody's loan through the deleverager. Rejects where that cannot be read. */
export async function readActivity(journal: Journal, moment: Moment): Promise<KeeperActivity> {
  const { entries, from } = await journal.read(moment);
  const repayments = entries.filter(({ deleveraged }) => deleveraged !== null);
  const byKeeper = [...Map.groupBy(repayments, ({ sender }) => sender)];

  const [since, latest] = await Promise.all([
    journal.readTime(from, moment.at),
    Promise.all(
      byKeeper.slice(0, MOST_KEEPERS).map(async ([keeper, own]) => ({
        keeper,
        repayments: own.length,
        lastAt: await journal.readTime((own[0] as Entry).block, moment.at),
      })),
    ),
  ]);

  return { since, keepers: byKeeper.length, repayments: repayments.length, latest };
}
