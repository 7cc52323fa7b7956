// Turns the events of one block into liquidations, early repayments and write-offs, each at that block's prices.
import { id as hashOfText } from "ethers";
import { pastBlock } from "../../chain/rounds.ts";
import { isPause } from "../../chain/rpc.ts";
import { deleveragerAbi } from "../../lib/abi.ts";
import { BreakwaterError } from "../../lib/errors.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { ask, unitOf } from "../../pool/gauge.ts";
import type { Amount, EventBlock, Loss, LossEvent } from "../../pool/losses.ts";
import { Past } from "../../pool/past.ts";
import { PROTOCOLS } from "../../pool/protocols.ts";
import type { LossKind, StoredLoss } from "../../store/losses.ts";
import type { EntryDeps } from "./entry.ts";
import { decodeLossEvent } from "./events.ts";
import type { ChainLog, DecodedEvent } from "./events.ts";
import { makeId } from "./rows.ts";
import { listPoolSources } from "./sources.ts";
import type { PoolSource, Sources } from "./sources.ts";

export type UndatedLoss = Omit<StoredLoss, "time">;

type LoggedLoss = Omit<Loss, "kind" | "event"> & { readonly kind: LossKind; readonly log: ChainLog };

const HOUR_S = 3_600n;

/** A pool's assets and markets change seldom, so they are read at most once an hour. */
const keepForAnHour = <Answer>(
  key: string,
  { lookups, head }: EntryDeps,
  read: () => Promise<Answer>,
): Promise<Answer> => lookups.keep(key, read, head.timestamp / HOUR_S);

export async function describeLosses(
  logs: readonly ChainLog[],
  events: readonly DecodedEvent[],
  sources: Sources,
  deps: EntryDeps,
): Promise<{ readonly losses: readonly UndatedLoss[]; readonly lacksState: boolean }> {
  const { rpc, head, at } = deps;
  const number = BigInt(logs[0]?.blockNumber ?? 0);
  let lacksState = false;

  const block: EventBlock = {
    rpc,
    at: new Past(rpc, head, at).at(number),
    read: () => pastBlock(rpc, number, at.signal),
    orUnknown: (reading) =>
      reading.catch((error: unknown) => {
        // A rate limit ends the whole reading, which goes on later from this block.
        if (at.signal.aborted || isPause(error) || !(error instanceof BreakwaterError)) throw error;

        lacksState = true;
        return NaN;
      }),
  };

  const ofPools = listPoolSources(sources).map(async (source) => {
    const losses = await Promise.all([
      readLosses(source, logs, block, deps),
      readRepayments(source, events, deps),
    ]);

    return value(losses.flat(), source, block, deps);
  });
  const losses = (await Promise.all(ofPools)).flat();

  return { losses, lacksState };
}

async function readLosses(
  { pool, protocol, lossEmitters = [] }: PoolSource,
  logs: readonly ChainLog[],
  block: EventBlock,
  deps: EntryDeps,
): Promise<LoggedLoss[]> {
  const { losses } = PROTOCOLS[protocol];
  const logsByEvent = new Map<LossEvent, ChainLog>();

  for (const log of logs.filter(({ address }) => lossEmitters.includes(lowerHex(address)))) {
    const event = decodeLossEvent(log, protocol);
    if (event !== null) logsByEvent.set(event, log);
  }
  if (losses === undefined || logsByEvent.size === 0) return [];

  const reader = await keepForAnHour(`losses of ${pool}`, deps, () => losses.open(pool, deps.at));
  return (await reader.read([...logsByEvent.keys()], block)).flatMap(({ event, ...loss }) => {
    const log = logsByEvent.get(event);
    return log === undefined ? [] : { ...loss, log };
  });
}

async function readRepayments(
  { pool }: PoolSource,
  events: readonly DecodedEvent[],
  { lookups, at }: EntryDeps,
): Promise<LoggedLoss[]> {
  const toAmount = async (asset: unknown, amount: unknown): Promise<Amount> => ({
    asset: asset as Hex,
    tokens: Number(amount) / (await lookups.keep(`unit of ${String(asset)}`, () => unitOf(asset as Hex, at))),
  });

  const repayments = events.map(async ({ name, address, args, log }): Promise<LoggedLoss[]> => {
    if (name !== "Deleveraged" || (await lookups.read(deleveragerAbi.at(address).pool(), at)) !== pool)
      return [];

    const [debt, taken] = await Promise.all([
      toAmount(args["debt"], args["repaid"]),
      toAmount(args["collateral"], args["taken"]),
    ]);
    return [{ kind: "repayment", log, debt, taken: [taken] }];
  });
  return (await Promise.all(repayments)).flat();
}

/** A repayment has its entry's id. One event can be a liquidation and a write-off, and that in two vaults. */
function identify({ kind, log }: LoggedLoss, pool: Hex): string {
  const hash = kind === "repayment" ? log.blockHash : hashOfText(`${log.blockHash} ${pool} ${kind}`);

  return makeId(Number(log.blockNumber), Number(log.logIndex), hash);
}

/** A write-off belongs to the collateral too. Its event is that of the liquidation which leaves it, or comes before that. */
function listTaken(loss: LoggedLoss, all: readonly LoggedLoss[]): readonly Amount[] {
  if (loss.kind !== "write-off") return loss.taken;

  const liquidation = all.find(
    ({ kind, log }) =>
      kind === "liquidation" &&
      log.transactionHash === loss.log.transactionHash &&
      Number(log.logIndex) >= Number(loss.log.logIndex),
  );
  return liquidation?.taken ?? [];
}

/** In dollars, or in the lent token where the pool's prices may count in that. */
async function value(
  losses: readonly LoggedLoss[],
  { pool, protocol }: PoolSource,
  block: EventBlock,
  deps: EntryDeps,
): Promise<UndatedLoss[]> {
  if (losses.length === 0) return [];

  const { list, countsInUsd } = PROTOCOLS[protocol];
  const { lookups, at } = deps;
  const listings = await keepForAnHour(`assets of ${pool}`, deps, () => list(pool, at, []));
  const lent = countsInUsd ? undefined : listings?.lent;
  const unit = lent === undefined ? null : (await lookups.name(pool, lent, at)).name;

  const listAssets = (loss: LoggedLoss): Hex[] => [
    ...new Set([...listTaken(loss, losses), loss.debt].map(({ asset }) => asset)),
  ];
  const used = new Set(losses.flatMap(listAssets));
  const priced = listings?.assets.filter(({ asset }) => used.has(asset)) ?? [];
  let answers: ReturnType<typeof ask> | undefined;

  async function readPrice(asset: Hex): Promise<number> {
    const answered = await (answers ??= ask([priced.flatMap(({ price }) => price.calls)], block.at));
    const read = (one: Hex): number =>
      priced.find((listing) => listing.asset === one)?.price.read(answered) || NaN;

    return read(asset) / (lent === undefined ? 1 : read(lent));
  }

  const readWorth = async ({ asset, tokens }: Amount): Promise<number> =>
    asset === lent ? tokens : tokens * (await block.orUnknown(readPrice(asset)));

  const rows = losses.map(async (loss): Promise<UndatedLoss> => {
    const { kind, log, debt, taken, takenWorth } = loss;
    const amount = await readWorth(debt);
    const given = takenWorth ?? (await Promise.all(taken.map(readWorth))).reduce((sum, one) => sum + one, 0);
    const cost = kind === "write-off" ? 0 : given - amount;
    const isKnown = Number.isFinite(amount + cost);

    return {
      id: identify(loss, pool),
      pool,
      kind,
      block: Number(log.blockNumber),
      txHash: lowerHex(log.transactionHash),
      assets: await Promise.all(listAssets(loss).map((asset) => lookups.name(pool, asset, at))),
      unit,
      amount: isKnown ? amount : null,
      cost: isKnown ? cost : null,
    };
  });
  return Promise.all(rows);
}
