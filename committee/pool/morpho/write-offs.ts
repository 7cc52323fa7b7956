// Morpho takes a loss from its lenders at once, and keeps no sum. So each loss is found by its event, and valued by the
// state before that block. Without such an event, no old state is needed.
import { zeroPadValue } from "ethers";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readAllLogs, topicOf } from "../../chain/logs.ts";
import type { LogQuery, RawLog } from "../../chain/logs.ts";
import { readOptionalView, readViews, silence, wordsOf } from "../../chain/views.ts";
import type { Hex } from "../../lib/hex.ts";
import { unitOf } from "../gauge.ts";
import { Past } from "../past.ts";
import type { ReadSettledLoss } from "../protocol.ts";
import { blueAbi, routeAbi, vaultAbi } from "./abi.ts";
import { readRoute } from "./routes.ts";
import type { Route } from "./routes.ts";
import { readVault } from "./vault.ts";

const REMOVED = topicOf(vaultAbi, "RemoveAdapter");
const ABANDONING = [REMOVED, topicOf(vaultAbi, "SetWithdrawQueue"), topicOf(routeAbi, "BurnShares")];

interface History {
  readonly vault: Hex;
  readonly past: Past;
  readonly readLogs: (query: LogQuery) => Promise<readonly RawLog[]>;
}

const addUp = async (amounts: readonly Promise<number>[]): Promise<number> =>
  (await Promise.all(amounts)).reduce((sum, amount) => sum + amount, 0);

const listBlocks = (logs: readonly RawLog[]): bigint[] => [
  ...new Set(logs.map((log) => BigInt(log.blockNumber))),
];

/** Before its creation, a vault has none. */
const readRoutes = async ({ vault, past }: History, block: bigint): Promise<readonly Route[]> =>
  (await readVault(vault, past.at(block)))?.routes ?? [];

async function readStake({ morpho, lender, ids, countedShares }: Route, id: Hex, at: PinnedReader) {
  const blue = blueAbi.at(morpho);
  const [market, { lentShares }] = await readViews([blue.market(id), blue.position(id, lender.address)], at);
  const counted = ids.includes(id) ? (countedShares?.get(id) ?? lentShares) : 0n;

  return { market, counted: Number(counted), uncounted: Number(lentShares - counted) };
}

/** What a route has stopped counting in a block, although it still stands in its name on Morpho Blue. */
async function readAbandoned(history: History, route: Route, block: bigint): Promise<number> {
  const at = history.past.at(block);
  const kept = (await readRoutes(history, block)).find(({ address }) => address === route.address);
  const later = kept ?? (await readRoute(route.address, (view) => readOptionalView(view, at)));
  if (later === null) return NaN;

  const losses = route.ids.map(async (id) => {
    const before = await readStake(route, id, history.past.at(block - 1n));
    const { market, counted, uncounted } = await readStake(kept ?? { ...later, ids: [] }, id, at);
    const shares = Math.min(before.counted, uncounted - before.uncounted);

    // A gift to the route is uncounted too, but takes nothing.
    return shares > 0 && counted !== before.counted
      ? (shares * Number(market.lentAssets)) / Number(market.lentShares)
      : 0;
  });
  return later.lender.part * (await addUp(losses));
}

/** The vault's share of the bad debt of one liquidation. */
async function readBadDebt(history: History, { topics, data, blockNumber }: RawLog): Promise<number> {
  const [, , , badDebt] = wordsOf(data as Hex);
  if (badDebt === 0n) return 0;

  const block = BigInt(blockNumber) - 1n;
  const parts = (await readRoutes(history, block)).map(async (route) => {
    const { market, counted } = await readStake(route, topics[1] as Hex, history.past.at(block));
    return counted === 0 ? 0 : (route.lender.part * counted) / Number(market.lentShares);
  });
  return Number(badDebt) * (await addUp(parts));
}

/** In the routes' markets, and in those that they have left by withdrawing. */
async function readLiquidations({ readLogs }: History, routes: readonly Route[]): Promise<readonly RawLog[]> {
  const address = routes.map(({ morpho }) => morpho);
  const lenders = [...new Set(routes.map(({ lender }) => zeroPadValue(lender.address, 32)))];
  const withdrawals = await readLogs({ address, topics: [topicOf(blueAbi, "Withdraw"), null, lenders] });

  const ids = new Set([
    ...routes.flatMap((route) => route.ids),
    ...withdrawals.map(({ topics }) => topics[1] as Hex),
  ]);
  return ids.size === 0 ? [] : readLogs({ address, topics: [topicOf(blueAbi, "Liquidate"), [...ids]] });
}

/** Bad debt on Morpho Blue, burnt shares, and markets or routes that were removed with money in them. */
export const readVaultLoss: ReadSettledLoss = async (vault, { from, to, rpc }, at) => {
  const now = await readVault(vault, at);
  if (now === null) throw silence(vaultAbi.at(vault).asset());
  if (now.unread.length > 0) return NaN;

  const readLogs = (query: LogQuery) => readAllLogs(rpc, query, from, to.number, at.signal);
  const history = { vault, past: new Past(rpc, to, at), readLogs };
  const routes = [...(now.routes ?? [])];

  for (const block of listBlocks(await readLogs({ address: vault, topics: [REMOVED] }))) {
    const before = await readVault(vault, history.past.at(block - 1n));
    if (before !== null && before.unread.length > 0) return NaN;
    routes.push(...(before?.routes ?? []));
  }

  const address = [vault, ...routes.map(({ lender }) => lender.address)];
  let lost = 0;
  for (const block of listBlocks(await readLogs({ address, topics: [ABANDONING] }))) {
    const before = await readRoutes(history, block - 1n);
    lost += await addUp(before.map((route) => readAbandoned(history, route, block)));
    routes.push(...before);
  }

  for (const log of await readLiquidations(history, routes)) lost += await readBadDebt(history, log);
  return lost / (await unitOf(now.token, at));
};
